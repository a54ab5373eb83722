//! Draws the parts of the timeline that do not change when the playhead moves.

use std::rc::Rc;

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::Fate;
use faultline_pictures::key_moments::KeyKind;
use faultline_pictures::scene::labels::Rect;
use faultline_pictures::scene::{
    Arrow, Bar, BarKind, BlockKind, KeyBadge, LaneBlock, Mark, MarkKind, Rank, Scene,
};
use yew::prelude::*;

use super::shapes::{
    curve, disc, number, path, plate, rectangle, shift, text, tip, tone, unread, way,
};
use super::target::TimelineTarget;
use crate::player::drag::held::FaultSource;

const UNFOLD: Text =
    Text::new("{} steps are folded here. Click to see them.", "这里折叠了 {} 步。点击查看。");

/// A layer of the drawing, listed bottom to top. After the playhead, lines are dimmed strongly,
/// texts slightly, and margins not at all.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Layer {
    Lines,
    Texts,
    Margins,
}

#[derive(Properties)]
pub(super) struct FigureProps {
    pub(super) scene: Rc<Scene>,
    pub(super) layer: Layer,
    pub(super) lang: Lang,
    /// The numbers of the messages that are faded, because a held fault would prevent them.
    #[prop_or_default]
    pub(super) lapsed: Vec<u32>,
    /// Whether the figure shows the player's run rather than the run that it is compared with.
    pub(super) is_own: bool,
}

/// Ignores `lang`, because a change of it also creates a new scene.
impl PartialEq for FigureProps {
    fn eq(&self, other: &FigureProps) -> bool {
        Rc::ptr_eq(&self.scene, &other.scene)
            && self.layer == other.layer
            && self.lapsed == other.lapsed
    }
}

#[component]
pub(super) fn Figure(props: &FigureProps) -> Html {
    let parts = match (props.layer, props.scene.frame.is_strip) {
        (Layer::Lines, false) => props.lines(),
        (Layer::Texts, false) => props.texts(),
        (Layer::Margins, false) => props.margins(),
        (Layer::Texts, true) => props.strip(),
        (_, true) => Vec::new(),
    };
    html! { <g transform={shift(props.scene.shift, 0.0)}>{ parts }</g> }
}

/// Draws a list with each item keyed by its index. Without keys, Yew matches items from the end, so
/// appending an item would update them all.
pub(super) fn each<T>(items: impl IntoIterator<Item = T>, draw: impl FnMut(T) -> Html) -> Html {
    numbered(&mut items.into_iter().map(draw))
}

fn numbered(drawn: &mut dyn Iterator<Item = Html>) -> Html {
    html! { <g>{ drawn.enumerate().map(|(key, drawn)| html! { <g {key}>{ drawn }</g> }).collect::<Html>() }</g> }
}

impl FigureProps {
    fn lines(&self) -> Vec<Html> {
        let (scene, frame) = (&self.scene, &self.scene.frame);
        let lanes = scene.lanes.iter().filter(|lane| frame.has(lane.node));
        let folds = scene.breaks.iter().filter(|fold| !fold.is_repeat);
        vec![
            each(lanes, |lane| {
                path("diagram-lane", way((-8.0, lane.line), (frame.width, lane.line)))
            }),
            each(&scene.phases, |phase| {
                let (from, to, y) = (phase.from + 3.0, phase.to - 3.0, phase.label.room.centre().1);
                path(
                    "diagram-phase",
                    way((from, y + 5.0), (from, y)) + &way((from, y), (to, y)) + "v5",
                )
            }),
            each(&scene.badges, |badge| self.badge_line(badge)),
            if scene.is_figure { self.measures() } else { Html::default() },
            each(&scene.bars, |one| bar(one)),
            each(folds, |fold| {
                let area = Rect {
                    x: fold.x - fold.w / 2.0,
                    y: frame.top,
                    w: fold.w,
                    h: frame.axis - frame.top,
                };
                let name = fill(UNFOLD.say(self.lang), &[fold.hidden.to_string()]);
                let class = classes!("diagram-gap", fold.is_opaque.then_some("diagram-opaque"));
                TimelineTarget::Folded(fold.step - fold.hidden - 1, fold.step).area(
                    class,
                    &name,
                    rectangle("", &area, 0.0),
                )
            }),
            each(&scene.arrows, |arrow| self.of_arrow(arrow, shaft(arrow))),
            each(scene.flights.iter().filter(|flight| flight.is_drawn), |flight| {
                let (route, whole) = (&flight.route, curve(&flight.route));
                let drawn = [
                    path("diagram-reach", whole.clone()),
                    path("diagram-to-go", whole),
                    tip(route),
                    unread(route, if flight.is_at_cut { f64::MIN } else { flight.end.0 }),
                ];
                TimelineTarget::Arrow(flight.number).area(
                    classes!("diagram-arrow", flight.colour),
                    &flight.name,
                    Html::from_iter(drawn),
                )
            }),
        ]
    }

    fn texts(&self) -> Vec<Html> {
        let scene = &self.scene;
        vec![
            each(&scene.blocks, |block| {
                of_block(block, rectangle("diagram-solid", &block.area, 4.0))
            }),
            each(
                scene.bars.iter().filter(|bar| bar.label.is_some()),
                |bar| html! { <g class={classes!("diagram-on-bar", look(bar))}>{ plate("diagram-bar-text", &bar.label) }</g> },
            ),
            each(scene.arrows.iter().filter(|arrow| arrow.label.is_some()), |arrow| {
                self.of_arrow(arrow, plate("diagram-wire", &arrow.label))
            }),
            each(scene.flights.iter().filter(|flight| flight.label.is_some()), |flight| {
                let class = classes!("diagram-arrow", "diagram-under-way", flight.colour);
                TimelineTarget::Arrow(flight.number).area(
                    class,
                    &flight.name,
                    plate("diagram-wire", &flight.label),
                )
            }),
            each(&scene.blocks, |block| of_block(block, plate("diagram-block-text", &block.label))),
            each(scene.marks.iter().filter(|mark| mark.has_sign || mark.label.is_some()), |mark| {
                self.mark(mark, mark.has_sign)
            }),
        ]
    }

    fn margins(&self) -> Vec<Html> {
        let (scene, frame) = (&self.scene, &self.scene.frame);
        vec![
            rectangle(
                "diagram-gutter",
                &Rect { x: -scene.shift, y: 0.0, w: frame.gutter, h: frame.height },
                0.0,
            ),
            if scene.is_figure { self.flags() } else { Html::default() },
            each(&scene.phases, |phase| plate("diagram-phase-name", &Some(phase.label.clone()))),
            each(&scene.badges, |badge| {
                let drawn = html! {
                    <>
                        { number(badge.number, badge.at) }{ " " }
                        if badge.label.as_ref().is_some_and(|label| label.room.y > badge.at.1) {
                            { plate("diagram-title", &badge.label) }
                        } else if let Some(label) = badge.label.as_ref().filter(|label| label.x < badge.at.0) {
                            // Widths are estimated, so a title before its number is aligned at its end.
                            <text class="diagram-title" text-anchor="end" transform={shift(badge.at.0 - 13.0, label.y)}>{ &label.text }</text>
                        } else {
                            { text("diagram-title", &badge.label) }
                        }
                    </>
                };
                let wrap = if self.is_own { TimelineTarget::button } else { TimelineTarget::area };
                let name = format!("{} {}: {}", badge.number, badge.title, badge.sentence);
                wrap(
                    TimelineTarget::KeyMoment(badge.step),
                    classes!("diagram-key", tone(badge.kind)),
                    &name,
                    drawn,
                )
            }),
        ]
    }

    fn flags(&self) -> Html {
        each(&self.scene.flags, |flag| {
            TimelineTarget::Step(flag.step).area(
                classes!("diagram-flag"),
                &flag.name,
                plate("diagram-flag-text", &flag.label),
            )
        })
    }

    /// Draws the lengths of a figure's long waits, and a line below the name of each broken law.
    #[inline(never)]
    fn measures(&self) -> Html {
        let (mut drawn, y) = (Vec::new(), self.scene.frame.axis + 5.0);
        for wait in &self.scene.waits {
            let (from, to) = (wait.x - wait.w / 2.0 + 1.0, wait.x + wait.w / 2.0 - 1.0);
            drawn.push(path(
                "diagram-wait",
                way((from, y - 4.0), (from, y)) + &way((from, y), (to, y)) + "v-4",
            ));
            drawn.push(plate("diagram-time", &wait.label));
        }
        for flag in self.scene.flags.iter().filter(|flag| flag.label.is_some()) {
            drawn.push(path("diagram-pole diagram-wrong", way((flag.x, 20.0), (flag.x, y))));
        }
        Html::from_iter(drawn)
    }

    /// Draws the line from a key moment's number to its step. For an expiry or a broken law, the
    /// line crosses all lanes.
    fn badge_line(&self, badge: &KeyBadge) -> Html {
        let (frame, (x, y)) = (&self.scene.frame, badge.target);
        if self.scene.is_figure {
            return match badge.kind {
                KeyKind::Expiry => path(
                    "diagram-pole diagram-across diagram-fault",
                    way((x, frame.top), (x, frame.axis)),
                ),
                _ => path("diagram-stems", way(badge.at, badge.target)),
            };
        }
        let crosses = matches!(badge.kind, KeyKind::Expiry | KeyKind::Damage);
        let [from, bend, top] = [badge.at, (badge.at.0, frame.top - 4.0), (x, frame.top + 2.0)];
        let d = [
            way(from, bend),
            way(bend, top),
            way(top, (x, if crosses { frame.axis } else { y.max(top.1) })),
        ]
        .concat();
        html! { <path class={classes!("diagram-pole", tone(badge.kind), crosses.then_some("diagram-across"))} {d} /> }
    }

    fn of_arrow(&self, arrow: &Arrow, drawn: Html) -> Html {
        let weight = match arrow.rank {
            _ if arrow.is_tagged || arrow.is_late => Some("diagram-fault diagram-bold"),
            _ if self.scene.is_figure => None,
            Rank::Key if !arrow.is_reply => Some("diagram-bold"),
            Rank::Background => Some("diagram-minor diagram-routine"),
            _ => arrow.is_reply.then_some("diagram-minor"),
        };
        let class = classes!(
            "diagram-arrow",
            arrow.colour,
            weight,
            arrow.does_harm.then_some("diagram-wrong"),
            self.lapsed.contains(&arrow.number).then_some("diagram-lapsed")
        );
        let is_hit = arrow.is_tagged || arrow.fate == Fate::Dropped;
        let drawn =
            if is_hit { handle(FaultSource::Arrow(arrow.number as usize), drawn) } else { drawn };
        TimelineTarget::Arrow(arrow.number).area(class, &arrow.name, drawn)
    }

    fn mark(&self, mark: &Mark, has_sign: bool) -> Html {
        let is_fault = has_sign && mark.kind.is_fault();
        let class = classes!(
            "diagram-mark",
            mark.colour,
            mark.is_bold().then_some("diagram-telling"),
            is_fault.then_some("diagram-fault"),
            mark.is_wrong.then_some("diagram-wrong"),
        );
        let is_lost = self
            .scene
            .arrows
            .iter()
            .any(|arrow| arrow.step == mark.step && arrow.fate == Fate::Dropped);
        let mut labels = (self.scene.bars.iter().map(|bar| &bar.label))
            .chain(self.scene.blocks.iter().map(|block| &block.label))
            .chain(self.scene.arrows.iter().map(|arrow| &arrow.label))
            .chain(self.scene.flights.iter().map(|flight| &flight.label))
            .flatten();
        let is_on_text = labels.any(|label| label.room.overlaps(&Rect::around(mark.at, 1.0, 1.0)));
        let glyph = match mark.kind {
            _ if is_lost => "M-3.2-3.2l6.4 6.4m0-6.4l-6.4 6.4",
            MarkKind::Crash => "M0-4.6V-.4M-2.7-2.7a3.9 3.9 0 1 0 5.4 0",
            MarkKind::Pause => "M-2-3.2V3.2M2-3.2V3.2",
            MarkKind::Start => "M-2-3.4L3.4 0L-2 3.4Z",
            MarkKind::Clock => "M0-4V0L3 2",
            MarkKind::Link => "M-5 0H-3M3 0H5M1.4-4L-1.4 4",
            MarkKind::Message => "M-4.2-3H4.2V3H-4.2ZL0 .6L4.2-3",
            _ => "M0-4.2V1M0 3.9v.2",
        };
        let drawn = html! {
            <>
                { plate("diagram-said", &mark.label) }
                if has_sign {
                    <g transform={shift(mark.at.0, mark.at.1)}><g class="diagram-sign"><circle r="8" /><path d={glyph} /></g></g>
                } else if !is_on_text {
                    { disc("diagram-dot", mark.at, 2.2) }
                }
            </>
        };
        let drawn = if is_fault && mark.kind != MarkKind::Start {
            handle(FaultSource::Step(mark.step), drawn)
        } else {
            drawn
        };
        TimelineTarget::Step(mark.step).area(class, &mark.name, drawn)
    }

    /// Draws the compact form of the timeline: one horizontal line, with a leader line to each label.
    fn strip(&self) -> Vec<Html> {
        let (scene, y) = (&self.scene, self.scene.frame.rail());
        let marks = scene.marks.iter().map(|mark| (mark.at.0, &mark.label));
        let mut stems = String::new();
        for (x, label) in marks.chain(scene.flags.iter().map(|flag| (flag.x, &flag.label))) {
            let Some(label) = label else { continue };
            // The leader line of a label that was moved sideways runs parallel to the rail.
            let aside = x.max(label.room.x + 2.0).min(label.room.x + label.room.w - 2.0);
            let [bend, end] = [5.0, 11.0].map(|by: f64| y + by.copysign(label.room.y - y));
            for pair in [(x, y), (x, bend), (aside, bend), (aside, end)].windows(2) {
                stems += &way(pair[0], pair[1]);
            }
        }
        vec![
            path("diagram-rail", way((0.0, y), (scene.frame.length(), y))),
            path("diagram-stems", stems),
            each(&scene.blocks, |block| {
                of_block(block, rectangle("diagram-solid", &block.area, 3.0))
            }),
            self.flags(),
            each(&scene.marks, |mark| self.mark(mark, mark.is_wrong || mark.kind.is_fault())),
        ]
    }
}

/// Wraps the drawing of a fault, so that it can be picked up.
fn handle(source: FaultSource, drawn: Html) -> Html {
    html! { <g data-fault={source.code()}>{ drawn }</g> }
}

/// Lists the classes that a bar shares with its text.
fn look(bar: &Bar) -> Classes {
    let kind = match bar.kind {
        BarKind::Doubt => Some("diagram-doubt"),
        BarKind::Promised => Some("diagram-promised"),
        BarKind::Record | BarKind::Belief | BarKind::Booked => None,
    };
    classes!(kind, bar.colour)
}

fn bar(bar: &Bar) -> Html {
    let area = Rect { x: bar.x, y: bar.y, w: bar.w.max(1.0), h: bar.h };
    let rest = bar.expected.map(|end| Rect { x: bar.x + bar.w, w: end - bar.x - bar.w, ..area });
    html! {
        <g class={classes!("diagram-bar", "diagram-holder", look(bar))}>
            <title>{ &bar.name }</title>
            { rest.map(|rest| rectangle("diagram-expected", &rest, 4.0)) }
            { rectangle("diagram-bar-ground", &area, 4.0) }
        </g>
    }
}

/// Wraps a block's shape or label. A click on a fault's block counts as a click on its lane.
fn of_block(block: &LaneBlock, drawn: Html) -> Html {
    let class = match block.kind {
        BlockKind::Repeat => {
            return TimelineTarget::Folded(block.steps.0, block.steps.1).area(
                classes!("diagram-repeat"),
                &block.name,
                drawn,
            );
        }
        BlockKind::Crash => "diagram-block diagram-down",
        BlockKind::Pause | BlockKind::Link => "diagram-block diagram-fault",
    };
    html! { <g {class} data-fault={FaultSource::Step(block.steps.0).code()}><title>{ &block.name }</title>{ drawn }</g> }
}

fn shaft(arrow: &Arrow) -> Html {
    let (route, is_lost) = (&arrow.route, arrow.fate != Fate::Handled);
    let class =
        if is_lost || arrow.is_copy { "diagram-shaft diagram-dashed" } else { "diagram-shaft" };
    // Offset the cross so that it does not overlap the block of a crashed node.
    let y = route.end.1
        - 5f64.copysign(arrow.end.1 - arrow.start.1) * f64::from(arrow.fate == Fate::NobodyThere);
    let end = match is_lost {
        true => {
            html! { <path class="diagram-cross" transform={shift(arrow.end.0, y)} d="M-4-4l8 8m0-8l-8 8" /> }
        }
        false => tip(route),
    };
    Html::from_iter([
        path("diagram-reach", curve(route)),
        path(class, curve(route)),
        unread(route, arrow.end.0),
        end,
    ])
}
