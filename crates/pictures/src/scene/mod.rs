//! The layout of the diagram, without drawing.
//!
//! It reads the records of the drawn steps only, so the length of a run hardly matters.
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
mod lettering;
mod marks;
mod postings;
mod route;
mod scale;
pub mod slots;
mod story;
mod strip;
mod track;

#[cfg(test)]
mod legibility;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod truths;
#[cfg(test)]
mod wording_tests;

use std::rc::Rc;

pub use ahead::{Flight, TimerTick};
pub use arrows::Arrow;
pub use axis::{Break, Flag, Moment, Tick};
pub use bars::{Bar, BarKind};
pub use frame::{Frame, Viewport};
pub use lanes::{Band, Lane};
#[doc(hidden)]
pub use lettering::Rank;
pub use marks::{Mark, MarkKind};
#[doc(hidden)]
pub use route::Route;
pub use scale::Scale;
#[doc(hidden)]
pub use story::Focus;
#[doc(hidden)]
pub use track::clock;
pub use track::{Ahead, Track, duration, moment};

use crate::engine::{Index, MessageLine, Timeline, UnderWay};
use crate::kernel::NodeId;
use crate::protocols::card::Machine;
use crate::protocols::simulation::{Simulation, StepRecord};
use crate::words::diagram::{DiagramWords, diagram, fill};
use labels::{Placer, Rect};
use lettering::Items;

/// The class that gives an element the colours of a node's lane.
pub fn colours(node: usize) -> String {
    format!("of-{}", node % 7)
}

/// Lists the class of each node's colour. Only those who compete have one; the others are [`GREY`].
#[doc(hidden)]
pub fn palette(world: &Simulation) -> Vec<&'static str> {
    let mut own = ["of-1", "of-2", "of-3", "of-4", "of-5", "of-6", "of-7"].into_iter().cycle();
    let machines = world.machines().into_iter();
    machines.map(|it| it.competes().then(|| own.next()).flatten().unwrap_or(GREY)).collect()
}

#[doc(hidden)]
pub const GREY: &str = "of-0";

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
    track: Track,
}

/// What every part of the layout needs.
struct Plan<'a> {
    timeline: &'a Timeline,
    index: &'a Index,
    words: &'static DiagramWords,
    frame: Frame,
    track: Track,
    ahead: Ahead,
    focus: &'a Focus,
    /// The areas of bars and bands.
    covered: Vec<Rect>,
    machines: Vec<Machine>,
    palette: Vec<&'static str>,
    names: Vec<String>,
    under_way: UnderWay,
    position: usize,
}

impl<'a> Plan<'a> {
    fn new(
        timeline: &'a Timeline,
        viewport: &Viewport,
        focus: &'a Focus,
        frame: Frame,
        track: Track,
    ) -> Plan<'a> {
        let (world, position) = (timeline.world(), timeline.position());
        Plan {
            timeline,
            index: timeline.index(),
            words: diagram(viewport.lang),
            frame,
            ahead: Ahead { start: track.end() + frame.nearest(), width: frame.future() },
            track,
            focus,
            covered: Vec::new(),
            machines: world.machines(),
            palette: palette(world),
            names: world.names(),
            under_way: timeline.under_way(position),
            position,
        }
    }

    fn record(&self, step: usize) -> Option<Rc<StepRecord>> {
        self.timeline.branch().cached_record(step)
    }

    fn colour(&self, node: NodeId) -> &'static str {
        self.palette.get(node.index()).unwrap_or(&GREY)
    }

    /// Returns the sender's colour, or else the receiver's.
    fn colour_of_message(&self, line: &MessageLine) -> &'static str {
        self.colour(if self.colour(line.from) == GREY { line.to } else { line.from })
    }

    fn rank(&self, step: usize) -> Rank {
        if self.focus.has(step) {
            Rank::InFocus
        } else if self.index.makes_news(step) {
            Rank::News
        } else if self.track.is_dense {
            Rank::Background
        } else {
            Rank::Other
        }
    }

    /// Returns half the height of the bar or band at a point of a lane, or 0.
    fn cover(&self, (x, y): (f64, f64)) -> f64 {
        let on_lane = self.covered.iter().filter(|area| (area.centre().1 - y).abs() < 0.1);
        let here = on_lane.filter(|area| area.x - 0.1 <= x && x <= area.x + area.w + 2.1);
        here.map(|area| area.h / 2.0).fold(0.0, f64::max)
    }

    fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    fn now(&self) -> String {
        clock(self.words.lang, self.timeline.now())
    }

    /// The left edge of the visible part.
    fn left(&self) -> f64 {
        self.track.end() - self.frame.past()
    }

    /// The right edge of the visible part.
    fn right(&self) -> f64 {
        self.track.end() + self.frame.width - self.frame.playhead - 4.0
    }
}

impl Scene {
    /// The layout at the timeline's current step.
    pub fn of(timeline: &Timeline, viewport: &Viewport) -> Scene {
        Scene::focused(timeline, viewport, &Focus::default())
    }

    /// Lays out the current step, with room and labels first for the steps in `focus`.
    #[doc(hidden)]
    pub fn focused(timeline: &Timeline, viewport: &Viewport, focus: &Focus) -> Scene {
        let frame = Frame::of(viewport, timeline, focus.part.is_some());
        let (index, position) = (timeline.index(), timeline.position());
        let past = frame.past() - frame::MARGIN;
        let track = match viewport.fit {
            // A strip is a slider, so its scale stays from one part of a lesson to the next.
            _ if frame.is_strip => Track::fitted(index, position, past, &Focus::default()),
            true => Track::fitted(index, position, past, focus),
            false => Track::of(index, position, past, false),
        };
        let frame = if track.is_whole { frame.with_run(track.end()) } else { frame };
        Scene::planned(Plan::new(timeline, viewport, focus, frame, track))
    }

    /// Finds the step nearest to a place in the drawing.
    #[doc(hidden)]
    pub fn step_at(&self, x: f64) -> usize {
        self.track.step_at(x - self.shift)
    }

    /// The layout of the run so far, on an axis that it shares with others and that ends at the right edge.
    pub fn beside(timeline: &Timeline, viewport: &Viewport, scale: &Scale) -> Scene {
        let frame = Frame::of(viewport, timeline, false);
        let track = scale.track(timeline, frame.reach());
        Scene::planned(Plan::new(
            timeline,
            viewport,
            &Focus::default(),
            frame.ended(track.end()),
            track,
        ))
    }

    fn planned(mut plan: Plan<'_>) -> Scene {
        let mut placer = Placer::default();
        let mut flags = axis::flags(&plan, &mut placer);
        let Items { bands, bars, arrows, flights, timers, mut marks } =
            items(&mut plan, &flags, placer);
        if plan.frame.is_strip {
            strip::label(&plan, &mut flags, &mut marks);
        }
        let lanes = lanes::lanes(&plan);
        let (ticks, breaks) = axis::ticks(&plan);
        Scene {
            shift: plan.frame.playhead - plan.track.end(),
            ahead: plan.ahead,
            position: plan.position,
            now: plan.now(),
            summary: summary(&plan, &lanes, flights.len(), timers.len()),
            bands: shared(bands),
            flags: shared(flags),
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
            track: plan.track,
        }
    }
}

/// Among more arrows than these, neither bows nor labels find room.
const MOST_LABELLED: usize = 300;

/// Lays out what lies among the lanes: bars, then the lines that end at them, then texts in the room that is left.
fn items(plan: &mut Plan<'_>, flags: &[Flag], mut placer: Placer) -> Items {
    let mut bands = lanes::bands(plan);
    let mut bars = Vec::new();
    if !plan.frame.is_strip {
        bars = postings::postings(plan);
        bars.extend(bars::bars(plan));
    }
    plan.covered = bars.iter().map(Bar::area).chain(bands.iter().map(Band::area)).collect();
    let mut arrows = if plan.frame.is_strip { Vec::new() } else { arrows::ended(plan) };
    let (mut flights, timers) = ahead::ahead(plan);
    let is_detailed = !plan.frame.is_strip && arrows.len() <= MOST_LABELLED;
    if is_detailed {
        let under_way = flights.iter_mut().take(ahead::DETAILED).map(|it| &mut it.route);
        let mut earlier = Vec::new();
        for route in arrows.iter_mut().map(|it| &mut it.route).chain(under_way) {
            *route = route.avoiding(&earlier);
            earlier.push(*route);
        }
    }
    let mut marks = marks::marks(plan, (&arrows, &flights));
    let left = plan.left() - 24.0;
    bands.retain(|band| band.x + band.w > left);
    bars.retain(|bar| bar.x + bar.w > left);
    arrows.retain(|arrow| arrow.end.0 > left);
    marks.retain(|mark| mark.at.0 > left);
    let mut items = Items { bands, bars, arrows, flights, timers, marks };
    lettering::label_bars(plan, &mut items, flags, &mut placer);
    if is_detailed {
        lettering::label_the_rest(plan, &mut items, placer);
    }
    items
}

fn shared<T>(items: Vec<T>) -> Vec<Rc<T>> {
    items.into_iter().map(Rc::new).collect()
}

fn summary(plan: &Plan<'_>, lanes: &[Lane], flights: usize, timers: usize) -> String {
    let words = plan.words;
    let now = plan.now();
    let counts = [&plan.position.to_string(), &now, &flights.to_string(), &timers.to_string()];
    let mut text = fill(words.summary, &counts.map(String::as_str));
    for lane in lanes {
        if let Some(state) = lane.state {
            text.push(' ');
            text.push_str(&fill(words.summary_node, &[&lane.name, state]));
        }
    }
    for (law, step) in plan.index.standing_breaks(plan.position) {
        text.push(' ');
        let breach = words.breach(plan.timeline.as_it_stands(*law));
        text.push_str(&fill(words.summary_break, &[&step.to_string(), breach]));
    }
    text
}
