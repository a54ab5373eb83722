//! The layout of the diagram, without drawing.
//!
//! It reads only the visible steps and what is in flight, so the length of a run does not matter.
//! Coordinates are pixels. Horizontally, the content has its own, and [`Scene::shift`] moves it under
//! the playhead. So an item that stays visible stays equal from step to step and is not redrawn.

mod ahead;
mod arrows;
mod axis;
mod bars;
pub(crate) mod claims;
pub mod digits;
mod frame;
pub mod labels;
mod lanes;
mod marks;
mod postings;
mod scale;
pub mod slots;
mod track;

#[cfg(test)]
mod tests;

use std::rc::Rc;

pub use ahead::{Flight, TimerTick};
pub use arrows::Arrow;
pub use axis::{Break, Flag, Moment, Tick};
pub use bars::{Bar, BarKind};
pub use frame::{Frame, Viewport};
pub use lanes::{Band, Lane};
pub use marks::{Mark, MarkKind};
pub use scale::Scale;
pub use track::{Ahead, Track, duration, moment};

use crate::engine::{Index, Timeline, UnderWay};
use crate::kernel::NodeId;
use crate::protocols::simulation::Simulation;
use crate::words::diagram::{DiagramWords, diagram, fill};
use labels::{Label, Placer};

/// The class that gives an element the colours of a node's lane.
pub fn colours(node: usize) -> String {
    format!("of-{}", node % 7)
}

/// Lists the class of each node's colour. Only those who compete have one; the others are [`GREY`].
pub(crate) fn palette(world: &Simulation) -> Vec<&'static str> {
    let mut own = ["of-1", "of-2", "of-3", "of-4", "of-5", "of-6"].into_iter().cycle();
    let machines = world.machines().into_iter();
    machines.map(|it| it.competes().then(|| own.next()).flatten().unwrap_or(GREY)).collect()
}

pub(crate) const GREY: &str = "of-0";

#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub frame: Frame,
    /// Moves the content to the right.
    pub shift: f64,
    /// The axis ahead, in the content's coordinates.
    pub ahead: Ahead,
    /// The current step.
    pub position: usize,
    /// The current time.
    pub now: String,
    pub lanes: Vec<Rc<Lane>>,
    pub bands: Vec<Rc<Band>>,
    /// The lock service's records, the workers' beliefs, and what is booked where.
    pub bars: Vec<Rc<Bar>>,
    pub arrows: Vec<Rc<Arrow>>,
    pub flights: Vec<Rc<Flight>>,
    pub timers: Vec<Rc<TimerTick>>,
    pub marks: Vec<Rc<Mark>>,
    pub ticks: Vec<Rc<Tick>>,
    pub breaks: Vec<Rc<Break>>,
    pub flags: Vec<Rc<Flag>>,
    /// Marks on the axis ahead.
    pub moments: Vec<Rc<Moment>>,
    /// For screen readers.
    pub summary: String,
}

/// What every part of the layout needs.
struct Plan<'a> {
    timeline: &'a Timeline,
    index: &'a Index,
    words: &'static DiagramWords,
    frame: Frame,
    track: Track,
    ahead: Ahead,
    /// Whether the whole run is to fit.
    fit: bool,
    names: Vec<String>,
    under_way: UnderWay,
    position: usize,
}

impl<'a> Plan<'a> {
    fn of(timeline: &'a Timeline, viewport: &Viewport) -> Plan<'a> {
        let frame = Frame::of(viewport, timeline.world());
        let past = frame.past() - frame::MARGIN;
        let track = Track::of(timeline.index(), timeline.position(), past, viewport.fit);
        let frame = if track.is_whole { frame.with_run(track.end()) } else { frame };
        Plan::on(timeline, viewport, frame, track)
    }

    fn on(timeline: &'a Timeline, viewport: &Viewport, frame: Frame, track: Track) -> Plan<'a> {
        let names = timeline.world().names();
        let (index, position) = (timeline.index(), timeline.position());
        let ahead = Ahead { start: track.end() + frame.nearest(), width: frame.future() };
        let under_way = timeline.under_way(position);
        let words = diagram(viewport.lang);
        let fit = viewport.fit;
        Plan { timeline, index, words, frame, track, ahead, fit, names, under_way, position }
    }

    fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    /// The left edge of the visible part.
    fn left(&self) -> f64 {
        self.track.end() - self.frame.past()
    }

    /// Removes a label that the edge would cut off.
    fn keep_whole(&self, label: &mut Option<Label>) {
        let right = self.right() + 4.0;
        if label
            .as_ref()
            .is_some_and(|it| it.room.x < self.left() - 4.0 || it.room.x + it.room.w > right)
        {
            *label = None;
        }
    }

    /// The right edge of the visible part.
    fn right(&self) -> f64 {
        self.track.end() + self.frame.width - self.frame.playhead - 4.0
    }
}

impl Scene {
    /// The layout at the timeline's current step.
    pub fn of(timeline: &Timeline, viewport: &Viewport) -> Scene {
        Scene::planned(Plan::of(timeline, viewport))
    }

    /// The layout of the run so far, on an axis that it shares with others and that ends at the right edge.
    pub fn beside(timeline: &Timeline, viewport: &Viewport, scale: &Scale) -> Scene {
        let frame = Frame::of(viewport, timeline.world());
        let track = scale.track(timeline, frame.reach());
        Scene::planned(Plan::on(timeline, viewport, frame.ended(track.end()), track))
    }

    fn planned(plan: Plan<'_>) -> Scene {
        let mut placer = Placer::default();
        let (marks, arrows) = history(&plan, &mut placer);
        let bars = [postings::postings(&plan), bars::bars(&plan)].concat();
        let (flights, timers) = ahead::ahead(&plan, &mut placer);
        let lanes = lanes::lanes(&plan);
        let (ticks, breaks) = axis::ticks(&plan);
        Scene {
            shift: plan.frame.playhead - plan.track.end(),
            ahead: plan.ahead,
            position: plan.position,
            now: moment(plan.timeline.now()),
            summary: summary(&plan, &lanes, flights.len(), timers.len()),
            bands: shared(lanes::bands(&plan)),
            flags: shared(axis::flags(&plan)),
            moments: shared(axis::moments(&plan)),
            lanes: shared(lanes),
            bars: shared(bars),
            arrows: shared(arrows),
            flights: shared(flights),
            timers: shared(timers),
            marks: shared(marks),
            ticks: shared(ticks),
            breaks: shared(breaks),
            frame: plan.frame,
        }
    }
}

/// The past, step by step, so that later labels do not move earlier ones. Where the whole run is to fit, there
/// is no room for every label, so what broke a law comes first.
fn history(plan: &Plan<'_>, placer: &mut Placer) -> (Vec<Mark>, Vec<Arrow>) {
    let mut pending = arrows::ended(plan).into_iter().peekable();
    let telling = marks::telling(plan);
    let first = if plan.fit { &telling[..] } else { &[] };
    let mut marks: Vec<Mark> =
        first.iter().filter_map(|step| marks::mark(plan, *step, true, placer)).collect();
    let mut arrows = Vec::new();
    for (_, step) in plan.track.steps() {
        if !first.contains(&step) {
            marks.extend(marks::mark(plan, step, telling.contains(&step), placer));
        }
        while let Some(mut arrow) = pending.next_if(|arrow| arrow.step <= step) {
            arrow.label = arrows::label(plan, &arrow, &arrows, placer);
            arrows.push(arrow);
        }
    }
    let left = plan.left();
    marks.retain(|mark| mark.at.0 > left - 24.0);
    arrows.retain(|arrow: &Arrow| arrow.end.0 > left - 24.0);
    marks.iter_mut().for_each(|mark| plan.keep_whole(&mut mark.label));
    arrows.iter_mut().for_each(|arrow| plan.keep_whole(&mut arrow.label));
    (marks, arrows)
}

fn shared<T>(items: Vec<T>) -> Vec<Rc<T>> {
    items.into_iter().map(Rc::new).collect()
}

fn summary(plan: &Plan<'_>, lanes: &[Lane], flights: usize, timers: usize) -> String {
    let words = plan.words;
    let now = moment(plan.timeline.now());
    let counts = [&plan.position.to_string(), &now, &flights.to_string(), &timers.to_string()];
    let mut text = fill(words.summary, &counts.map(String::as_str));
    for lane in lanes {
        if let Some(state) = lane.state {
            text.push(' ');
            text.push_str(&fill(words.summary_node, &[&lane.name, state]));
        }
    }
    for (law, step) in plan.index.breaks() {
        if *step as usize <= plan.position {
            text.push(' ');
            let breach = words.breach(*law);
            text.push_str(&fill(words.summary_break, &[&step.to_string(), breach]));
        }
    }
    text
}
