//! What is still to come: messages in flight and running timers.

use faultline_arenas::simulation::FlightView;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_engine::{Instruction, Trigger};
use faultline_kernel::{Action, InFlight, NodeId, Refusal, Span};

use super::Plan;
use super::arrows::{door, route};
use super::labels::{Label, Rect};
use super::route::Route;
use super::space::HANDLE;
use super::wording::{ARRIVES_IN, MESSAGE};

/// Placeholders: node, title, name in scripts, time left.
const TIMER: Text = Text::new("{}: {} (timer {}), in {}", "{}：{}（定时器 {}），还剩 {}");
const REQUEST: Text = Text::new("a request comes", "请求到来");

#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message's index in [`Index::messages`](faultline_engine::Index::messages).
    pub number: u32,
    /// The message's position in its link's queue.
    pub at: InFlight,
    /// The time until the message arrives.
    pub remaining: Span,
    pub text: String,
    /// An explanation of `text`, if that is terse.
    pub gloss: Option<Text>,
    /// `Ok` if the message can be delivered now, or else the reason why not.
    pub deliverable: Result<(), Refusal>,
    /// Whether the link delivers in order, and thus never delivers a message twice.
    pub fifo: bool,
    pub start: (f64, f64),
    /// The message's current position.
    pub now: (f64, f64),
    /// The point at which the message will arrive.
    pub end: (f64, f64),
    pub label: Option<Label>,
    /// The description for screen readers.
    pub name: String,
    /// The line as drawn. It ends early if the message waits at a cut or at a paused node.
    pub route: Route,
    pub colour: &'static str,
    /// Whether the line is drawn. It is hidden if a lane is missing, or while a repeated message is held up.
    pub is_drawn: bool,
    pub sent: usize,
    pub is_at_cut: bool,
    pub(super) short: String,
}

impl Flight {
    /// Returns the area of the message's drag handle, which all texts avoid.
    pub fn handle(&self) -> Rect {
        Rect::around(if self.is_at_cut { self.route.end } else { self.end }, HANDLE, HANDLE)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TimerTick {
    pub node: NodeId,
    /// The timer's name in scripts.
    pub timer: String,
    pub title: String,
    /// The action that fires the timer now.
    pub fire: Action,
    pub held: Option<Refusal>,
    /// The time until the timer fires.
    pub remaining: Span,
    /// The point at which the timer will fire.
    pub at: (f64, f64),
    pub label: Option<Label>,
    /// The description for screen readers.
    pub name: String,
}

impl TimerTick {
    /// Returns an FNV-style hash of the node and the timer's name, unique in practice.
    pub fn number(&self) -> u64 {
        let hash = |hash: u64, byte| hash.wrapping_mul(0x0100_0000_01b3) ^ u64::from(byte);
        self.timer.bytes().fold(u64::from(self.node.0), hash)
    }
}

/// The minimum distance between two click targets on a lane.
const APART: f64 = 27.0;

/// The number of messages in flight that are drawn in detail. Further messages are plain lines.
pub(super) const DETAILED: usize = 24;

/// An item that still needs its place on the lane.
enum Due {
    Flight(FlightView),
    Timer(TimerTick),
}

/// Lays out the messages in flight and the running timers, the soonest first.
pub(super) fn ahead(plan: &Plan<'_>) -> (Vec<Flight>, Vec<TimerTick>) {
    let mut due: Vec<(Span, NodeId, Due)> = Vec::new();
    let mut expect = |remaining, node, what| {
        let at = due.partition_point(|(r, n, _)| (*r, *n) <= (remaining, node));
        due.insert(at, (remaining, node, what));
    };
    let flights = plan.world.flights();
    let under_way = plan.timeline.under_way(plan.position);
    flights.into_iter().for_each(|view| expect(view.remaining, view.at.to, Due::Flight(view)));
    running(plan)
        .chain(begins(plan))
        .for_each(|tick| expect(tick.remaining, tick.node, Due::Timer(tick)));

    let mut taken = vec![f64::MIN; plan.names.len()];
    let (mut flights, mut timers) = (Vec::new(), Vec::new());
    for (remaining, node, due) in due {
        let Some(last) = taken.get_mut(node.index()) else { continue };
        let x = plan.ahead.x(remaining).max(*last + APART).round();
        *last = x;
        match due {
            Due::Flight(view) => flights.extend(
                under_way
                    .number(view.at)
                    .and_then(|number| flight(plan, view, number, x, flights.len())),
            ),
            Due::Timer(tick) => timers.push(TimerTick { at: (x, tick.at.1), ..tick }),
        }
    }
    (flights, timers)
}

fn running(plan: &Plan<'_>) -> impl Iterator<Item = TimerTick> {
    let world = &plan.world;
    plan.nodes().flat_map(move |node| {
        let up = world.health(node) == Some(faultline_arenas::simulation::Health::Up);
        world.timers(node).into_iter().map(move |timer| {
            let left = plan.duration(timer.remaining);
            let title = plan.phrase(&timer.title);
            TimerTick {
                node,
                name: fill(TIMER.say(plan.lang), &[plan.name(node), &title, &timer.name, &left]),
                title,
                timer: timer.name,
                fire: timer.fire,
                held: (!up).then_some(Refusal::NotUp(node)),
                remaining: timer.remaining,
                at: (0.0, plan.frame.line(node)),
                label: None,
            }
        })
    })
}

/// Lists the scheduled requests as timers before the first step, when there is nothing else to show.
fn begins(plan: &Plan<'_>) -> impl Iterator<Item = TimerTick> {
    let commands = plan.timeline.world().commands();
    let rules = if plan.position == 0 { plan.timeline.rules() } else { &[] };
    rules.iter().filter_map(move |rule| {
        let (Trigger::At(remaining), Instruction::Do(Action::Command(nth))) =
            (&rule.trigger, &rule.instruction)
        else {
            return None;
        };
        let command = commands.get(usize::from(*nth))?;
        let (node, text) = (command.node, &command.text);
        let label = plan.phrase(&plan.timeline.world().command_label(*nth));
        Some(TimerTick {
            node,
            name: format!("{} · {label}", plan.name(node)),
            timer: text.clone(),
            title: REQUEST.say(plan.lang).to_owned(),
            fire: Action::Command(*nth),
            held: None,
            remaining: *remaining,
            at: (0.0, plan.frame.line(node)),
            label: None,
        })
    })
}

fn flight(plan: &Plan<'_>, view: FlightView, number: u32, x: f64, nth: usize) -> Option<Flight> {
    let line = plan.index.messages().get(number as usize)?;
    let (from, to) = (plan.frame.line(view.at.from), plan.frame.line(view.at.to));
    let (start, here) = (plan.track.x(line.sent as usize), plan.track.end());
    let part = if x > start { (here - start) / (x - start) } else { 1.0 };
    let said = [plan.name(view.at.from), plan.name(view.at.to), &view.text];
    let left = fill(ARRIVES_IN.say(plan.lang), &[&plan.duration(view.remaining)]);
    let may_wait = nth < DETAILED && view.remaining.is_zero();
    let door = may_wait.then(|| door(plan, line, plan.position)).flatten();
    let is_at_cut = plan.world.cuts().contains(&(line.from, line.to));
    let end = if is_at_cut {
        (x.min(start + APART), from + (to - from) * 0.85)
    } else {
        (door.unwrap_or(x), to)
    };
    Some(Flight {
        route: route(plan, line, end),
        is_at_cut,
        colour: plan.colour_of_message(line),
        short: plan.phrase(&view.short),
        is_drawn: plan.has_lanes(line)
            && (view.deliverable.is_ok() || !plan.track.repeats.has(line.sent as usize)),
        sent: line.sent as usize,
        number,
        at: view.at,
        remaining: view.remaining,
        deliverable: view.deliverable,
        fifo: view.fifo,
        start: (start, from),
        now: (here, from + (to - from) * part),
        end: (x, to),
        label: None,
        name: format!("{} · {left}", fill(MESSAGE.say(plan.lang), &said)),
        text: view.text,
        gloss: view.gloss,
    })
}
