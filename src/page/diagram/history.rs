//! The past: bands, bars, arrows, marks and flags.

use std::rc::Rc;

use yew::prelude::*;

use super::Acts;
use super::shapes::{curve, near, pill, px, shift, text, tip, unread, way};
use crate::kernel::Fate;
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::protocols::simulation::Health;
use crate::scene::{Arrow, Band, Bar, BarKind, Flag, Mark, MarkKind, Rank};

#[derive(PartialEq)]
pub(super) struct BandItem {
    pub(super) band: Rc<Band>,
    pub(super) id: AttrValue,
}

impl BandItem {
    pub(super) fn draw(&self) -> Html {
        let band = &self.band;
        let (class, fill) = match band.health {
            Health::Down => ("diagram-band diagram-band-down", None),
            _ => ("diagram-band diagram-band-paused", Some(format!("url(#{}-paused)", self.id))),
        };
        html! {
            <rect {class} x={px(band.x)} y={px(band.y)} width={px(band.w.max(0.0))} height={px(band.h)} rx="4" {fill} />
        }
    }
}

#[derive(PartialEq)]
pub(super) struct BarItem {
    pub(super) bar: Rc<Bar>,
}

impl BarItem {
    pub(super) fn draw(&self) -> Html {
        let bar = &self.bar;
        let class = classes!("diagram-bar", "diagram-holder", look(bar));
        let (y, h) = (px(bar.y), px(bar.h));
        html! {
            <g {class}>
                <title>{ bar.name.clone() }</title>
                if let Some(end) = bar.expected {
                    <rect class="diagram-expected" x={px(bar.x + bar.w)} y={y.clone()} height={h.clone()}
                        width={px((end - bar.x - bar.w).max(0.0))} rx="3" />
                }
                <rect class="diagram-bar-ground" x={px(bar.x)} {y} width={px(bar.w.max(1.0))} height={h}
                    rx="4" />
            </g>
        }
    }
}

/// Lists the classes that a bar shares with its text.
fn look(bar: &Bar) -> Classes {
    let kind = match bar.kind {
        BarKind::Record => "diagram-record",
        BarKind::Belief => "diagram-belief",
        BarKind::Doubt => "diagram-doubt",
        BarKind::Booked => "diagram-booked",
        BarKind::Promised => "diagram-promised",
    };
    classes!(kind, bar.colour)
}

#[derive(PartialEq)]
pub(super) struct BarText {
    pub(super) bar: Rc<Bar>,
}

impl BarText {
    /// Draws the text above the arrows. Without a text there is an empty element: Yew 0.23 may put one that
    /// comes later beside a neighbour that has moved away, and fails.
    pub(super) fn draw(&self) -> Html {
        let bar = &self.bar;
        let Some(label) = &bar.label else { return html! { <g /> } };
        html! { <g class={look(bar)}>{ text(label, "diagram-bar-text") }</g> }
    }
}

#[derive(PartialEq)]
pub(super) struct ArrowItem {
    pub(super) arrow: Rc<Arrow>,
    pub(super) selected: bool,
    /// It is no cause of what is explained.
    pub(super) faded: bool,
    pub(super) acts: Acts,
}

fn emphasis(rank: Rank) -> Option<&'static str> {
    match rank {
        Rank::InFocus | Rank::News => None,
        Rank::Other => Some("diagram-minor"),
        Rank::Background => Some("diagram-minor diagram-routine"),
    }
}

impl ArrowItem {
    pub(super) fn draw(&self) -> Html {
        let ArrowItem { arrow, selected, faded, acts } = self;
        let is_lost = arrow.fate != Fate::Handled;
        let route = &arrow.route;
        let class = classes!(
            "diagram-arrow",
            arrow.colour,
            emphasis(arrow.rank),
            is_lost.then_some("diagram-lost"),
            arrow.is_copy.then_some("diagram-copy"),
            selected.then_some("diagram-on"),
            faded.then_some("diagram-faded"),
        );
        let onclick = {
            let (acts, step) = (acts.clone(), arrow.step);
            Callback::from(move |_| acts.select(Selection::Step(step)))
        };
        let d = curve(route, 0.0, 1.0);
        html! {
            <g {class} {onclick}>
                <title>{ arrow.name.clone() }</title>
                <path class="diagram-reach" d={d.clone()} />
                <path class="diagram-shaft" {d} />
                { unread(route, arrow.end.0) }
                if is_lost {
                    <path class="diagram-cross" transform={shift(arrow.end.0, route.end.1)} d="M-3-3l6 6m0-6l-6 6" />
                } else {
                    { tip(route, if route.end == arrow.end { 2.0 } else { 0.0 }) }
                }
                { pill(&arrow.label) }
            </g>
        }
    }
}

#[derive(PartialEq)]
pub(super) struct MarkItem {
    pub(super) mark: Rc<Mark>,
    pub(super) selected: bool,
    /// It is no cause of what is explained.
    pub(super) faded: bool,
    pub(super) acts: Acts,
}

impl MarkItem {
    pub(super) fn draw(&self) -> Html {
        let MarkItem { mark, selected, faded, acts } = self;
        let (x, y) = mark.at;
        let class = classes!(
            "diagram-mark",
            mark.colour,
            emphasis(mark.rank).filter(|_| !mark.is_telling),
            mark.is_telling.then_some("diagram-telling"),
            mark.kind.is_fault().then_some("diagram-fault"),
            mark.is_wrong.then_some("diagram-wrong"),
            selected.then_some("diagram-on"),
            faded.then_some("diagram-faded"),
        );
        let onclick = {
            let (acts, step, selected) = (acts.clone(), mark.step, *selected);
            Callback::from(move |_| {
                if selected {
                    acts.act.emit(Act::Seek(step));
                } else {
                    acts.select(Selection::Step(step));
                }
            })
        };
        html! {
            <g {class} {onclick} transform={shift(x, y)}>
                <title>{ mark.name.clone() }</title>
                <circle class="diagram-hit" r="10" />
                { near(&mark.label, mark.at, "diagram-said") }
                { glyph(mark) }
            </g>
        }
    }
}

/// Draws a mark around 0 0.
fn glyph(mark: &Mark) -> Html {
    let own = |class: &'static str, d: &'static str| html! { <path {class} {d} /> };
    let sign = |d: &'static str| {
        html! {
            <g class="diagram-sign">
                <circle r="8.5" />
                <path {d} />
                if mark.by_hand {
                    <circle class="diagram-hand" r="10.5" />
                }
            </g>
        }
    };
    match mark.kind {
        MarkKind::Crash => sign("M0-4.6V-.4M-2.7-2.7a3.9 3.9 0 1 0 5.4 0"),
        MarkKind::Pause => sign("M-2-3.2V3.2M2-3.2V3.2"),
        MarkKind::Start => sign("M-2-3.4L3.4 0L-2 3.4Z"),
        MarkKind::Clock => sign("M0-4V0L3 2"),
        MarkKind::Link => sign("M-5 0H-3M3 0H5M1.4-4L-1.4 4"),
        MarkKind::Message => sign("M-4.2-3H4.2V3H-4.2ZL0 .6L4.2-3"),
        _ if mark.is_wrong => sign("M0-4.2V1M0 3.9v.2"),
        // A bar keeps its middle for its text: a dot on its edge shows where the mark's word belongs.
        _ if mark.cover > 0.0 => mark.label.as_ref().map_or_else(Html::default, |label| {
            let cy = (label.room.centre().1 - mark.at.1).clamp(-mark.cover, mark.cover);
            html! { <circle class="diagram-dot" cy={px(cy)} r="2.2" /> }
        }),
        _ if mark.rank == Rank::Background => html! { <circle class="diagram-dot" r="1.5" /> },
        _ if mark.is_durable && mark.label.is_some() => {
            own("diagram-ring", "M-4.5-3a4.5 2 0 0 1 9 0v6a4.5 2 0 0 1-9 0zm0 0a4.5 2 0 0 0 9 0")
        }
        MarkKind::Handled => html! { <circle class="diagram-dot" r="2.2" /> },
        MarkKind::Fired => {
            own("diagram-ring", "M-4.5 0a4.5 4.5 0 0 1 9 0a4.5 4.5 0 0 1-9 0M0-2.4V0l1.8 1.2")
        }
        MarkKind::Asked => own("diagram-dot", "M-4-4.5L4.5 0L-4 4.5Z"),
    }
}

#[derive(PartialEq)]
pub(super) struct FlagItem {
    pub(super) flag: Rc<Flag>,
    pub(super) axis: f64,
    pub(super) acts: Acts,
}

impl FlagItem {
    pub(super) fn draw(&self) -> Html {
        let FlagItem { flag, axis, acts } = self;
        let x = flag.x;
        let onclick = {
            let (acts, step) = (acts.clone(), flag.step);
            Callback::from(move |_| acts.select(Selection::Step(step)))
        };
        html! {
            <g class="diagram-flag" {onclick}>
                <title>{ flag.name.clone() }</title>
                <path d={way((x, 1.0), (x, *axis))} />
                if let Some(label) = &flag.label {
                    <g transform={shift(x, 0.0)}>
                        <rect class="diagram-flag-cloth" x={px(label.room.x - x)} y={px(label.room.y)} rx="3"
                            width={px(label.room.w)} height="17" />
                        { near(&flag.label, (x, 0.0), "diagram-flag-text") }
                    </g>
                }
            </g>
        }
    }
}
