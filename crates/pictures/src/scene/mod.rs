//! The layout of the diagram, without drawing.
//!
//! A run is laid out once for a size and a zoom, up to the last step that is drawn. The layout does
//! not depend on the playhead, which moves over a still picture. Only the records of drawn steps
//! are read, so the length of a run hardly matters.
//!
//! Coordinates are pixels. The content has its own x coordinates, and [`Scene::shift`] moves it past the lanes' names.

mod ahead;
mod arrows;
mod axis;
mod badges;
mod bars;
mod blocks;
mod causes;
pub(crate) mod claims;
pub mod digits;
mod emphasis;
mod frame;
pub mod labels;
mod lanes;
mod lapsed;
mod lettering;
mod marks;
mod order;
mod phases;
mod plan;
mod postings;
mod repeats;
mod route;
mod scale;
pub mod slots;
mod space;
mod states;
mod story;
mod strip;
mod track;
pub mod wording;

#[cfg(test)]
mod tests;

use std::rc::Rc;

pub use ahead::{Flight, TimerTick};
pub use arrows::Arrow;
pub use axis::{Break, Flag, Moment, Tick};
pub use badges::KeyBadge;
pub use bars::{Bar, BarKind};
pub use blocks::{BlockKind, LaneBlock};
pub use causes::viewpoint::{AlikeRun, Viewpoint};
pub use frame::{Frame, Viewport};
pub use lanes::{Band, Lane};
pub use lapsed::lapsed_messages;
pub use lettering::{Lettering, Rank};
pub use marks::{Mark, MarkKind};
pub use phases::Phase;
pub use route::{Point, Route};
pub use scale::Scale;
pub use space::HANDLE;
pub use story::Focus;
pub use track::{Ahead, Track, duration};
pub use track::{Zoom, clock};

use faultline_arenas::simulation::Simulation;
use faultline_engine::Timeline;
use faultline_engine::words::Text;
use faultline_engine::words::narrate::shown_names;
use faultline_engine::words::text::fill;
use faultline_kernel::{NodeId, Span};

use crate::explanation::Explanation;
use frame::Rows;
use labels::{Face, Label};
use lettering::Items;
use plan::Plan;
use states::LaneStates;
use story::Story;
use wording::LAW_BROKEN;

/// The summary for screen readers. Placeholders: step, time, messages under way, timers.
const SUMMARY: Text = Text::new(
    "After step {}, at {}. Messages under way: {}. Timers running: {}.",
    "第 {} 步之后，时刻 {}。{} 条消息在途，{} 个定时器在运行。",
);
const SUMMARY_NODE: Text = Text::new("{} is {}.", "{} {}。");

/// Returns the CSS class that gives an element the colours of a node's lane.
pub fn colours(node: usize) -> String {
    format!("of-{}", node % 7)
}

/// Lists the CSS class of each node's colour. Only competing nodes have a colour; the others are [`GREY`].
pub fn palette(world: &Simulation) -> Vec<&'static str> {
    let mut own = ["of-1", "of-2", "of-3", "of-4", "of-5", "of-6", "of-7"].into_iter().cycle();
    let machines = world.machines().into_iter();
    machines.map(|it| it.competes().then(|| own.next()).flatten().unwrap_or(GREY)).collect()
}

pub const GREY: &str = "of-0";

#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub frame: Frame,
    /// The offset from the content's x coordinates to the drawing's.
    pub shift: f64,
    /// The axis ahead, in the content's coordinates.
    pub ahead: Ahead,
    /// The last step that is drawn.
    pub position: usize,
    /// The time of the last drawn step.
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
    /// The description for screen readers.
    pub summary: String,
    pub blocks: Vec<LaneBlock>,
    pub badges: Vec<KeyBadge>,
    pub phases: Vec<Phase>,
    /// Whether the scene is the figure of an explanation, which shows only the causes.
    pub is_figure: bool,
    /// The long waits, if the scene is the figure of an explanation.
    pub waits: Vec<Break>,
    track: Track,
}

/// The inputs of a layout, other than the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Sight {
    pub viewport: Viewport,
    /// The last step that is drawn.
    pub last_step: usize,
    /// The last step for which the axis keeps room.
    pub horizon: usize,
    pub focus: Focus,
    pub zoom: Zoom,
    pub folded: Vec<NodeId>,
    /// The nodes that have a lane in a bare drawing, even if they are idle.
    pub lanes: Vec<NodeId>,
    /// Whether the scene shows only messages and faults, and leaves the lanes free for the caller to paint.
    pub is_bare: bool,
    pub lettering: Lettering,
    /// Whether a bare scene keeps room for the marks of crashes within a step.
    pub has_pins: bool,
    /// An explanation, to draw only its causes. If set, all other fields but `viewport` are ignored.
    pub causes: Option<Rc<Explanation>>,
    /// An explanation whose sentences are numbered instead of the key moments.
    pub numbered: Option<Rc<Explanation>>,
}

impl Sight {
    /// Shows all of a run up to a step.
    pub fn up_to(last_step: usize, viewport: Viewport) -> Sight {
        Sight {
            viewport,
            last_step,
            horizon: last_step,
            focus: Focus::default(),
            zoom: Zoom::Whole,
            folded: Vec::new(),
            lanes: Vec::new(),
            is_bare: false,
            lettering: Lettering::Usual,
            has_pins: true,
            causes: None,
            numbered: None,
        }
    }
}

impl Scene {
    /// Lays out a run up to its current step, with a lane for each node in the order of their ids.
    pub fn of(timeline: &Timeline, viewport: &Viewport) -> Scene {
        let (frame, last_step) = (every_lane(timeline, viewport), timeline.position());
        let zoom = if viewport.fit { Zoom::Whole } else { Zoom::up_to(last_step, frame.length()) };
        let horizon = if viewport.fit { timeline.len() } else { last_step };
        Scene::framed(
            timeline,
            &Sight { horizon, zoom, ..Sight::up_to(last_step, *viewport) },
            frame,
        )
    }

    /// Lays out a run up to its current step, on an axis that is shared with other runs and ends at the right edge.
    pub fn beside(timeline: &Timeline, viewport: &Viewport, scale: &Scale) -> Scene {
        let (frame, last_step) = (every_lane(timeline, viewport), timeline.position());
        let track = scale.track(timeline, last_step, Zoom::Whole, frame.reach());
        Scene::planned(Plan::new(timeline, &Sight::up_to(last_step, *viewport), frame, track))
    }

    /// Lays out a run as `sight` specifies, regardless of its playhead.
    pub fn in_sight(timeline: &Timeline, sight: &Sight) -> Scene {
        let mut frame = every_lane(timeline, &sight.viewport);
        if !frame.is_strip {
            if let Some(explanation) = &sight.causes {
                return causes::scene(timeline, explanation, sight.viewport);
            }
            let lanes = order::lanes(timeline, if sight.is_bare { &sight.lanes } else { &[] });
            let rows = if sight.is_bare {
                Rows::even(lanes)
            } else {
                order::by_traffic(timeline, lanes, sight.folded.clone())
            };
            let names = shown_names(sight.viewport.lang, timeline.world());
            frame = Frame::of(&sight.viewport, timeline, &rows, &names);
        }
        Scene::framed(timeline, sight, frame)
    }

    /// Lays out `timeline` and the whole of `earlier` on the same axis. The scene of `earlier` comes first.
    #[inline(never)]
    pub fn compared(earlier: &Timeline, timeline: &Timeline, sight: &Sight) -> [Scene; 2] {
        let names = [earlier, timeline].map(|run| run.world().names());
        let shown = [earlier, timeline].map(|run| shown_names(sight.viewport.lang, run.world()));
        let order = order::shared_lanes(timeline, earlier);
        let frame = |run: &Timeline| {
            let own_names = run.world().names();
            let nodes =
                order.iter().filter_map(|name| own_names.iter().position(|own| own == name));
            let lanes: Vec<_> = nodes.map(|node| NodeId(node as u8)).collect();
            let is_folded = |node: &NodeId| {
                sight
                    .folded
                    .iter()
                    .any(|own| names[1].get(own.index()) == run.world().names().get(node.index()))
            };
            let folded: Vec<_> = lanes.iter().copied().filter(is_folded).collect();
            Frame::of(&sight.viewport, run, &order::by_traffic(run, lanes, folded), &shown.concat())
        };
        let length = frame(timeline).length();
        let scale = Scale::up_to(&[(earlier, earlier.len()), (timeline, sight.last_step)], length);
        let scene = |run, last_step, zoom| {
            let track = scale.track(run, last_step, zoom, length);
            Scene::planned(Plan::new(
                run,
                &Sight::up_to(last_step, sight.viewport),
                frame(run),
                track,
            ))
        };
        let later = scene(timeline, sight.last_step, sight.zoom);
        let (from, to) = later.track.shares;
        [scene(earlier, earlier.len(), Zoom::Shares(from, to)), later]
    }

    fn framed(timeline: &Timeline, sight: &Sight, frame: Frame) -> Scene {
        let (focus, length) = (&sight.focus, frame.length());
        let story = Story::of_run(timeline, sight.horizon, focus, length);
        let zoom = if frame.is_strip { Zoom::Whole } else { sight.zoom };
        let mut places = story.places(focus, length);
        if sight.is_bare {
            let factor = length / places[places.len() - 1].1.max(1.0);
            places.iter_mut().for_each(|(_, x)| *x *= factor);
        }
        let track = Track::new(places, story, sight.last_step, zoom, length);
        Scene::planned(Plan::new(timeline, sight, frame, track))
    }

    /// Returns a step's x coordinate in the drawing.
    pub fn x(&self, step: usize) -> f64 {
        self.track.x(step) + self.shift
    }

    /// Returns the fractional step at an x coordinate of the drawing.
    pub fn step_at(&self, x: f64) -> f64 {
        self.track.step_at(x - self.shift)
    }

    /// Tells whether the user needs zoom and folding: the run is too long for its width, or they are in use.
    pub fn is_crowded(&self) -> bool {
        /// The least width for each message, in pixels.
        const ROOMY: f64 = 20.0;
        self.track.messages as f64 * ROOMY > self.frame.length()
            || self.track.shares != (0.0, 1.0)
            || self.frame.lanes().any(|node| self.frame.is_folded(node))
            || self.breaks.iter().any(|fold| fold.hidden > 0)
    }

    /// Lays out the label of a message whose arrow has none, in the drawing's coordinates.
    pub fn label_on_demand(&self, number: u32) -> Option<Label> {
        let arrows =
            self.arrows.iter().map(|arrow| (arrow.number, &arrow.label, &arrow.short, arrow.route));
        let flights = self
            .flights
            .iter()
            .map(|flight| (flight.number, &flight.label, &flight.short, flight.route));
        let (.., text, route) =
            arrows.chain(flights).find(|(own, label, ..)| *own == number && label.is_none())?;
        let ((x, y), w) = (route.at(0.5), labels::width(text, Face::Strong) + 4.0);
        Some(Label::at(
            text.clone(),
            Face::Strong,
            (x + self.shift + 8.0).min(self.frame.width - w),
            y,
        ))
    }

    /// Returns the length that a fault would have, if its `block` ended at an x coordinate of the drawing.
    pub fn length_at(&self, run: &Timeline, block: &LaneBlock, x: f64) -> Span {
        /// The distance beyond the run's end that adds the fault's length once more.
        const DOUBLING: f64 = 60.0;
        let time = |step: usize| run.index().time(step.min(self.position)).as_us() as f64;
        let (step, start) = (self.step_at(x), time(block.steps.0));
        let (before, after) = (time(step as usize), time(step as usize + 1));
        let beyond = (x - self.x(self.position)).max(0.0) / DOUBLING;
        let end = before + (after - before) * step.fract() + beyond * (time(block.steps.1) - start);
        track::rounded(end - start).max(Span::ms(1)).min(Span::LONGEST)
    }

    /// Returns the zoom that magnifies by `factor`, and moves the content at x coordinate `from` to `to`.
    pub fn zoomed(&self, factor: f64, from: f64, to: f64) -> Zoom {
        const FEWEST_STEPS: f64 = 4.0;
        let ((left, right), length) = (self.track.shares, self.frame.length());
        let steps = self.track.step_at(length) - self.track.step_at(0.0);
        let width = (right - left) / factor.min((steps / FEWEST_STEPS).max(1.0));
        if width > 0.999 {
            return Zoom::Whole;
        }
        let share = |x: f64| left + (x - self.shift) / length * (right - left);
        let start = share(from) - (to - self.shift) / length * width;
        // Keep some of the drawn steps visible.
        let start = start.min(share(self.frame.playhead) - width / 2.0).clamp(0.0, 1.0 - width);
        Zoom::Shares(start, start + width)
    }

    fn planned(mut plan: Plan<'_>) -> Scene {
        let mut items = items(&mut plan);
        let begun = phases::begun(&plan);
        let badges =
            if phases::suffice(&plan, &begun) { Vec::new() } else { badges::badges(&plan, &items) };
        let (mut flags, mut phases) = (axis::flags(&plan, &badges), Vec::new());
        if plan.frame.is_strip {
            strip::label(&plan, &mut flags, &mut items.marks);
        } else {
            let mut space = lettering::label(&plan, &mut items, &badges);
            phases = phases::label(&mut space, &begun);
            for arrow in &mut items.arrows {
                arrow.handle = space.handle(&arrow.route);
            }
        }
        Scene { phases, ..Scene::assembled(plan, items, badges, flags) }
    }

    fn assembled(plan: Plan<'_>, items: Items, badges: Vec<KeyBadge>, flags: Vec<Flag>) -> Scene {
        let Items { blocks, bars, arrows, flights, timers, marks } = items;
        let is_figure = plan.causes.is_some();
        let lanes = lanes::lanes(&plan);
        let (ticks, breaks) = if is_figure { (Vec::new(), Vec::new()) } else { axis::ticks(&plan) };
        Scene {
            shift: plan.frame.start(),
            ahead: plan.ahead,
            position: plan.position,
            now: plan.now(),
            summary: summary(&plan, &lanes, flights.len(), timers.len()),
            bands: blocks.iter().filter_map(Band::of).map(Rc::new).collect(),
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
            blocks,
            badges,
            phases: Vec::new(),
            is_figure,
            waits: Vec::new(),
            frame: plan.frame,
            track: plan.track,
        }
    }
}

fn every_lane(timeline: &Timeline, viewport: &Viewport) -> Frame {
    let lanes: Vec<_> = timeline.world().world().node_ids().collect();
    Frame::of(viewport, timeline, &Rows::even(lanes), &shown_names(viewport.lang, timeline.world()))
}

/// Lays out what lies among the lanes: bars and blocks, then the lines that end at them. Texts get the room that is left.
fn items(plan: &mut Plan<'_>) -> Items {
    let (has_lanes, states, mut bars) = (!plan.frame.is_strip, LaneStates::of(plan), Vec::new());
    if has_lanes && !plan.is_bare {
        bars = states.among(plan, postings::postings(plan), bars::bars(plan));
        bars.retain(|bar| plan.frame.heads_lane(bar.lane) && plan.is_in_sight(&bar.area()));
        if let Some(causes) = plan.causes {
            causes.trim(plan, &mut bars);
        }
    }
    plan.covered =
        bars.iter().filter(|bar| bar.h == plan.frame.bar_height()).map(Bar::area).collect();
    let blocks = blocks::blocks(plan);
    let mut arrows = if has_lanes { arrows::ended(plan) } else { Vec::new() };
    if has_lanes {
        emphasis::weigh(plan, &mut arrows);
    }
    let (mut flights, timers) = ahead::ahead(plan);
    flights.retain(|flight| plan.draws_message(flight.number));
    if has_lanes && arrows.len() <= lettering::MOST_LABELLED {
        let under_way = flights.iter_mut().take(ahead::DETAILED).map(|flight| &mut flight.route);
        let mut earlier = Vec::new();
        for route in arrows.iter_mut().map(|arrow| &mut arrow.route).chain(under_way) {
            *route = route.avoiding(&earlier);
            earlier.push(*route);
        }
    }
    let mut marks = marks::marks(plan, (&arrows, &flights));
    marks.retain(|mark| (plan.left()..plan.right()).contains(&mark.at.0));
    for (step, texts) in states.money {
        if let Some(mark) = marks.iter_mut().find(|mark| mark.step == step && !mark.kind.is_fault())
        {
            mark.texts = texts;
            mark.is_money = true;
        }
    }
    for arrow in &mut arrows {
        arrow.is_tagged = marks.iter().any(|mark| mark.message == Some(arrow.number));
    }
    let mut items = Items { blocks, bars, arrows, flights, timers, marks };
    if plan.is_bare {
        items.timers.clear();
        items.marks.retain(|mark| mark.kind.is_fault());
        let frame = plan.frame;
        // Reserve the lanes for marks, but leave room for a label between two lanes.
        let h = frame.bar_height().min(frame.lane - labels::LINE - 1.0).max(0.0);
        plan.covered.extend(frame.lanes().map(|node| labels::Rect {
            x: 0.0,
            y: frame.bar(node) + (frame.bar_height() - h) / 2.0,
            w: frame.width,
            h,
        }));
    }
    if plan.is_bare && plan.has_pins {
        let frame = plan.frame;
        for (_, step) in plan.track.steps().skip(1) {
            if let (Some(node), count @ 1..) =
                (plan.index.node(step), plan.timeline.crash_points(step).len())
            {
                let (x, y) =
                    (plan.track.x(step) - Frame::PIN / 2.0, frame.pins(node) - Frame::PIN / 2.0);
                plan.covered.push(labels::Rect {
                    x,
                    y,
                    w: Frame::PIN * count as f64,
                    h: Frame::PIN,
                });
            }
        }
    }
    items
}

fn shared<T>(items: Vec<T>) -> Vec<Rc<T>> {
    items.into_iter().map(Rc::new).collect()
}

fn summary(plan: &Plan<'_>, lanes: &[Lane], flights: usize, timers: usize) -> String {
    let now = plan.now();
    let counts = [&plan.position.to_string(), &now, &flights.to_string(), &timers.to_string()];
    let mut text = fill(SUMMARY.say(plan.lang), &counts.map(String::as_str));
    for lane in lanes {
        if let Some(state) = lane.state {
            text.push(' ');
            text.push_str(&fill(SUMMARY_NODE.say(plan.lang), &[&lane.name, state]));
        }
    }
    for (law, step) in plan.index.standing_breaks(plan.position) {
        text.push(' ');
        let breach = plan.say(plan.timeline.as_it_stands(*law).breach);
        text.push_str(&fill(LAW_BROKEN.say(plan.lang), &[step.to_string(), breach]));
    }
    text
}
