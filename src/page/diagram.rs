//! Draws a [`Scene`] as SVG, with a dock of tools below it.
//!
//! Every item is a component with its layout as properties. So a step redraws only the items that it
//! changed and moves the others with one `transform`.

mod axis;
mod dock;
mod flight;
mod history;
mod item;
mod lane;
mod shapes;
mod size;
#[cfg(test)]
mod tests;

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::run::Run;
use super::selection::Selection;
use super::state::Act;
use crate::protocols::simulation::Health;
use crate::scene::slots::Slots;
use crate::scene::{Bar, Focus, Scene, Viewport};
use crate::words::Lang;
use crate::words::diagram::{DiagramWords, diagram};
use axis::BreakItem;
use dock::DockProps;
use flight::{FlightItem, TimerItem};
use history::{ArrowItem, BandItem, BarItem, BarText, FlagItem, MarkItem};
use item::{Item, drawn, list};
use lane::LaneHead;
use shapes::px;
pub use size::use_size;

/// Compared by language, so that components are not redrawn.
#[derive(Clone, Copy)]
struct Words(&'static DiagramWords);

impl PartialEq for Words {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

impl std::ops::Deref for Words {
    type Target = DiagramWords;

    fn deref(&self) -> &DiagramWords {
        self.0
    }
}

#[derive(Properties, PartialEq)]
pub struct DiagramProps {
    pub timeline: Run,
    pub lang: Lang,
    /// Of its place at first, in pixels.
    pub size: (i32, i32),
    pub fit: bool,
    #[prop_or_default]
    pub selected: Option<Selection>,
    /// All other steps are faded.
    #[prop_or_default]
    pub causes: Option<Vec<usize>>,
    pub act: Callback<Act>,
}

/// Shared by everything that can be selected.
#[derive(Clone, PartialEq)]
struct Acts {
    act: Callback<Act>,
    /// Whether the last selection was by keyboard: then the dock takes the focus.
    by_key: Rc<Cell<bool>>,
}

impl Acts {
    /// Handles a click or tap.
    fn select(&self, selection: Selection) {
        self.by_key.set(false);
        self.act.emit(Act::Select(Some(selection)));
    }

    /// On Enter or Space.
    fn on_key(&self, selection: Selection) -> Callback<KeyboardEvent> {
        let acts = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            if shapes::activates(&event) {
                acts.by_key.set(true);
                acts.act.emit(Act::Select(Some(selection.clone())));
            }
        })
    }
}

thread_local! {
    static DIAGRAMS: Cell<u32> = const { Cell::new(0) };
}

/// Keeps the ids of several diagrams apart.
fn prefix() -> AttrValue {
    let number = DIAGRAMS.with(|count| count.replace(count.get() + 1));
    AttrValue::from(format!("diagram{number}"))
}

/// The elements that show bars, arrows, marks, timers and messages in flight.
#[derive(Default)]
struct Elements {
    bars: Slots,
    arrows: Slots,
    marks: Slots,
    timers: Slots,
    flights: Slots,
}

/// Keys of the elements of a scene.
struct Keys {
    bars: Vec<usize>,
    arrows: Vec<usize>,
    marks: Vec<usize>,
    timers: Vec<usize>,
    flights: Vec<usize>,
}

impl Elements {
    fn show(&mut self, scene: &Scene) -> Keys {
        Keys {
            bars: self.bars.assign(scene.bars.iter().map(|bar| bar.number()).collect()),
            arrows: self
                .arrows
                .assign(scene.arrows.iter().map(|arrow| arrow.number.into()).collect()),
            marks: self.marks.assign(scene.marks.iter().map(|mark| mark.step as u64).collect()),
            timers: self.timers.assign(scene.timers.iter().map(|tick| tick.number()).collect()),
            flights: self
                .flights
                .assign(scene.flights.iter().map(|flight| flight.number.into()).collect()),
        }
    }
}

/// Collects the steps that the lesson's current part and "Why?" talk about.
fn focus(run: &Run, causes: Option<&Vec<usize>>) -> Focus {
    let part = run.lecture().filter(|lecture| lecture.is_on_its_way()).map(|lecture| {
        let end = lecture.target() + 1;
        // The prologue, Fix it and the last part show a whole run, and tell no steps.
        if lecture.number() == 0 || lecture.is_at_fix() || lecture.ends() {
            end..end
        } else {
            end - lecture.steps()..end
        }
    });
    Focus { part, named: causes.cloned().unwrap_or_default() }
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let words = Words(diagram(props.lang));
    // The dock takes its part of the place, so that it covers no lane.
    let room = use_node_ref();
    let (width, height) = use_size(&room, props.size);
    let (lang, fit) = (props.lang, props.fit);
    let viewport = Viewport { width: width.into(), height: height.into(), lang, fit };
    let shown = (props.timeline.clone(), viewport, props.causes.clone());
    let scene = use_memo(shown, |(run, viewport, causes)| {
        Scene::focused(&run.look(), viewport, &focus(run, causes.as_ref()))
    });
    let slider = axis::use_slider(&scene, &props.act, words);
    let elements = use_mut_ref(Elements::default);
    let keys = elements.borrow_mut().show(&scene);
    let prefix = use_memo((), |()| prefix());
    let by_key = use_memo((), |()| Rc::new(Cell::new(false)));
    let acts = Acts { act: props.act.clone(), by_key: Rc::clone(&by_key) };
    let place = use_node_ref();
    dock::use_focus(&place, &acts, &props.selected);
    let (frame, id) = (scene.frame, (*prefix).clone());
    let below = DockProps {
        timeline: props.timeline.clone(),
        scene: Rc::clone(&scene),
        words,
        acts: acts.clone(),
        id: id.clone(),
        selected: props.selected.clone(),
    };
    let summary = format!("{id}-summary");
    let plot = format!("url(#{id}-plot)");
    let shift = shapes::shift(scene.shift, 0.0);
    let named = scene.lanes.iter().filter(|lane| frame.has(lane.node) && frame.gutter > 0.0);
    let heads = named.map(|lane| {
        let selected = props.selected == Some(Selection::Node(lane.node));
        let id = format!("{id}-n{}", lane.node.0).into();
        let (lane, acts) = (Rc::clone(lane), acts.clone());
        // A head does not change when the playhead moves.
        let frame = frame.ended(0.0);
        drawn(lane.node.0, Item::LaneHead(LaneHead { lane, frame, selected, words, id, acts }))
    });
    html! {
        <>
            <div class="diagram" ref={room}>
                <p id={summary.clone()} class="diagram-summary">{ scene.summary.clone() }</p>
                <svg
                    class={classes!("diagram-drawing", frame.is_strip.then_some("diagram-strip"))}
                    width={px(frame.width)}
                    height={px(frame.height)}
                    viewBox={format!("0 0 {} {}", px(frame.width), px(frame.height))}
                    role="group"
                    aria-label={words.title}
                    aria-describedby={summary}
                >
                    { shapes::definitions(&id, &frame) }
                    { axis::ground(&scene, words) }
                    <g clip-path={plot}>
                        <g class="diagram-content" transform={shift}>
                            { content(&scene, &keys, &acts, props, &id, words) }
                            if !frame.is_strip {
                                { axis::times(&scene) }
                                { under_way(&scene, &keys, &acts, props.selected.as_ref(), &id, words) }
                            }
                        </g>
                    </g>
                    { axis::knob(&scene, &props.act) }
                    { slider }
                    { list(heads) }
                </svg>
            </div>
            { dock::dock(&below, &place) }
        </>
    }
}

/// The past.
fn content(
    scene: &Scene,
    keys: &Keys,
    acts: &Acts,
    props: &DiagramProps,
    id: &AttrValue,
    words: Words,
) -> Html {
    let step = chosen_step(props.selected.as_ref());
    let is_faded = |step| props.causes.as_ref().is_some_and(|causes| !causes.contains(&step));
    let frame = scene.frame;
    let bands = |health| {
        list(scene.bands.iter().filter(|band| band.health == health).map(|band| {
            let key = format!("{}-{}", band.node.0, band.since);
            drawn(key, Item::Band(BandItem { band: Rc::clone(band), id: id.clone() }))
        }))
    };
    let band_texts = scene.bands.iter().filter_map(|band| {
        let class =
            if band.health == Health::Down { "diagram-down-text" } else { "diagram-paused-text" };
        Some(shapes::text(band.label.as_ref()?, class))
    });
    let bars = |item: fn(Rc<Bar>) -> Item| {
        list(scene.bars.iter().zip(&keys.bars).map(|(bar, key)| drawn(*key, item(Rc::clone(bar)))))
    };
    let breaks =
        scene.breaks.iter().filter(|gap| gap.is_opaque || !frame.is_strip).enumerate().map(
            |(nth, gap)| {
                let (gap, acts) = (Rc::clone(gap), acts.clone());
                drawn(nth, Item::Break(BreakItem { gap, axis: frame.axis, words, acts }))
            },
        );
    let arrows = scene.arrows.iter().zip(&keys.arrows).map(|(arrow, key)| {
        let selected = step == Some(arrow.step);
        drawn(
            *key,
            Item::Arrow(ArrowItem {
                arrow: Rc::clone(arrow),
                selected,
                faded: is_faded(arrow.step),
                acts: acts.clone(),
            }),
        )
    });
    let flags = scene.flags.iter().map(|flag| {
        drawn(
            flag.step,
            Item::Flag(FlagItem { flag: Rc::clone(flag), axis: frame.axis, acts: acts.clone() }),
        )
    });
    let marks = scene.marks.iter().zip(&keys.marks).map(|(mark, key)| {
        let selected = step == Some(mark.step);
        let (mark, faded) = (Rc::clone(mark), is_faded(mark.step));
        drawn(*key, Item::Mark(MarkItem { mark, selected, faded, acts: acts.clone() }))
    });
    html! {
        <>
            { bands(Health::Paused) }
            { bars(|bar| Item::Bar(BarItem { bar })) }
            { bands(Health::Down) }
            { list(breaks) }
            { list(flags) }
            if !frame.is_strip { { axis::playhead(scene) } }
            { list(arrows) }
            <g class="diagram-texts">{ bars(|bar| Item::BarText(BarText { bar })) }</g>
            <g class="diagram-texts">{ list(band_texts) }</g>
            { list(marks) }
        </>
    }
}

fn chosen_step(selected: Option<&Selection>) -> Option<usize> {
    match selected {
        Some(Selection::Step(step)) => Some(*step),
        _ => None,
    }
}

/// Messages in flight and running timers.
fn under_way(
    scene: &Scene,
    keys: &Keys,
    acts: &Acts,
    selected: Option<&Selection>,
    id: &AttrValue,
    words: Words,
) -> Html {
    let timers = scene.timers.iter().zip(&keys.timers);
    let timers = timers.filter(|(tick, _)| scene.frame.has(tick.node)).map(|(tick, key)| {
        let name = Selection::Timer { node: tick.node, name: tick.timer.clone() };
        let id = format!("{id}-t{}-{}", tick.node.0, tick.timer).into();
        let (tick, acts) = (Rc::clone(tick), acts.clone());
        drawn(*key, Item::Timer(TimerItem { tick, selected: selected == Some(&name), acts, id }))
    });
    let flights = scene.flights.iter().zip(&keys.flights).map(|(flight, key)| {
        let selected = selected == Some(&Selection::Message(flight.number));
        let id = format!("{id}-m{}", flight.number);
        html! {
            <FlightItem key={*key} flight={Rc::clone(flight)} {selected} ahead={scene.ahead}
                {words} acts={acts.clone()} {id} />
        }
    });
    html! {
        <>
            { list(timers) }
            { list(flights) }
        </>
    }
}
