//! Messages that have arrived or were lost.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_engine::{Index, MessageLine};
use faultline_kernel::{Action, Fate, NodeId, Span};

use super::Plan;
use super::labels::{Label, Rect};
use super::lettering::Rank;
use super::route::Route;
use super::wording::MESSAGE;

/// A terse message with its meaning, as in `EN (miss)`.
const GLOSSED: Text = Text::new("{} ({})", "{}（{}）");
const ARRIVED: Text = Text::new("arrived", "已送达");
const DROPPED: Text = Text::new("lost on its way", "途中丢失");
const NOBODY_THERE: Text = Text::new("lost: the receiver had crashed", "丢失：接收方已崩溃");
const AT_A_CUT: Text = Text::new("lost: the link was cut", "丢失：链路已断开");

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// The message's index in [`Index::messages`](faultline_engine::Index::messages).
    pub number: u32,
    pub from: NodeId,
    pub to: NodeId,
    pub sent: usize,
    /// The step at which the message arrived or was lost.
    pub step: usize,
    /// The message's fate. The arrow ends in a cross unless this is [`Fate::Handled`].
    pub fate: Fate,
    /// Whether the message is a duplicate.
    pub is_copy: bool,
    pub start: (f64, f64),
    pub end: (f64, f64),
    pub label: Option<Label>,
    pub text: String,
    /// An explanation of `text`, if that is terse.
    pub gloss: Option<Text>,
    /// The description for screen readers: sender, receiver, text and fate.
    pub name: String,
    /// The line as drawn: it stops at the edges of bars.
    pub route: Route,
    /// The area of the drag handle that the message has while it is under way. It covers no text.
    pub handle: Rect,
    pub colour: &'static str,
    pub rank: Rank,
    /// Whether the message answers a request from its receiver.
    pub is_reply: bool,
    /// Whether a fault's tag names the message, because it was lost, delayed or duplicated.
    pub is_tagged: bool,
    /// Whether a cut, a slow wire or a delay has held the message up.
    pub is_late: bool,
    /// Whether this message's arrival alone breaks a law. False for the last of several votes.
    pub does_harm: bool,
    /// Whether the message is a heartbeat that changes nothing. Such an arrow gets no label.
    pub(super) is_idle: bool,
    /// The step that sent the message, or for a reply the step that sent its request.
    pub(super) round: usize,
    pub(super) short: String,
}

/// The fraction of its way at which a lost message's arrow ends.
const LOST_AT: f64 = 0.62;
/// The travel time from which a message counts as late. Only a fault makes a message this slow.
const LATE: Span = Span::s(2);

/// Lays out the messages that end in the drawn steps or leave the visible area. Labels are added later.
#[inline(never)]
pub(super) fn ended(plan: &Plan<'_>) -> Vec<Arrow> {
    let (index, last) = (plan.index, plan.track.last_drawn());
    let drawn = plan.track.steps().skip(1).filter(|(_, step)| plan.track.has(*step));
    let ends = drawn.flat_map(|(_, step)| index.arrivals_between(step, step));
    let later = index.arrivals_between(last + 1, plan.position).iter();
    let passing = later
        .filter(|(_, number)| plan.track.has(index.messages()[*number as usize].sent as usize));
    ends.chain(passing)
        .filter(|(_, number)| plan.draws_message(*number))
        .filter_map(|(step, number)| arrow(plan, *number, *step as usize))
        .collect()
}

/// Finds the request that a message answers. Between two nodes, requests and replies take turns.
fn request_of<'i>(index: &'i Index, line: &MessageLine) -> Option<&'i MessageLine> {
    let before = |line: &MessageLine| {
        index.arrival(line.sent as usize).filter(|before| before.from == line.to)
    };
    let turns = std::iter::successors(before(line), |line| before(line)).take(64).count();
    if turns % 2 == 1 { before(line) } else { None }
}

fn arrow(plan: &Plan<'_>, number: u32, step: usize) -> Option<Arrow> {
    let line = plan.index.messages().get(number as usize).filter(|line| plan.has_lanes(line))?;
    let (record, request) = (plan.record(step)?, request_of(plan.index, line));
    let arrival = record.arrived.as_ref()?;
    let (sent, fate) = (line.sent as usize, arrival.fate);
    let (from, to) = (plan.frame.line(line.from), plan.frame.line(line.to));
    let way = if matches!(fate, Fate::Handled | Fate::NobodyThere) { 1.0 } else { LOST_AT };
    let became = match fate {
        Fate::Handled => ARRIVED.say(plan.lang),
        Fate::Dropped => DROPPED.say(plan.lang),
        Fate::NobodyThere => NOBODY_THERE.say(plan.lang),
        Fate::AtACut => AT_A_CUT.say(plan.lang),
    };
    let meaning = arrival.gloss.map(|gloss| plan.say(gloss)).filter(|text| !text.is_empty());
    let glossed =
        meaning.map(|meaning| fill(GLOSSED.say(plan.lang), &[arrival.text.trim_end(), &meaning]));
    let said =
        [plan.name(line.from), plan.name(line.to), glossed.as_ref().unwrap_or(&arrival.text)];
    let end = (plan.track.x(step), from + (to - from) * way);
    let door = (way == 1.0).then(|| door(plan, line, step)).flatten();
    let (short, took) =
        (plan.phrase(&arrival.short), plan.index.time(step).minus(plan.index.time(sent)));
    let is_late = fate == Fate::Handled && door.is_none() && took >= LATE;
    let breaks =
        plan.index.breaks().iter().any(|(law, at)| *at as usize == step && !law.is_of_the_end);
    Some(Arrow {
        number,
        from: line.from,
        to: line.to,
        sent,
        step,
        fate,
        is_copy: line.nth_send.is_none(),
        start: (plan.track.x(sent), from),
        end,
        route: route(plan, line, (door.unwrap_or(end.0), end.1)),
        handle: Rect::around(end, 0.0, 0.0),
        colour: plan.colour_of_message(line),
        rank: plan.rank(step),
        is_reply: request.is_some(),
        is_tagged: false,
        is_idle: false,
        is_late,
        does_harm: breaks && plan.index.causes(step).len() == 1,
        round: request.map_or(sent, |request| request.sent as usize),
        short: if is_late { format!("{short} +{}", plan.duration(took)) } else { short },
        label: None,
        text: arrival.text.clone(),
        gloss: arrival.gloss,
        name: format!("{} · {became}", fill(MESSAGE.say(plan.lang), &said)),
    })
}

/// Draws a straight line from the step that sent a message to `end`.
pub(super) fn route(plan: &Plan<'_>, line: &MessageLine, end: (f64, f64)) -> Route {
    let end = plan.viewer.map_or(end, |viewer| viewer.end_of(plan, line, end));
    let start = (plan.track.x(line.sent as usize), plan.frame.line(line.from));
    if line.from == line.to {
        let y = start.1 - plan.cover(start, -1.0).max(plan.cover(end, -1.0));
        return Route::straight((start.0, y), (end.0, y));
    }
    let (way, most) = ((end.1 - start.1).signum(), (end.1 - start.1).abs() * 0.45);
    let [leaves, enters] =
        [(start, way), (end, -way)].map(|(at, side)| way * plan.cover(at, side).min(most));
    Route::straight((start.0, start.1 + leaves), (end.0, end.1 - enters))
}

/// Returns the x coordinate at which a message reached a paused node, if it did so by step `until`.
/// From there on, the message waits unread.
pub(super) fn door(plan: &Plan<'_>, line: &MessageLine, until: usize) -> Option<f64> {
    let (index, sent) = (plan.index, line.sent as usize);
    let latency = plan.record(sent)?.sent.get(usize::from(line.nth_send?))?.latency;
    let next = index.first_after(index.time(sent) + latency);
    if next > until || !index.is_paused(line.to, next - 1) {
        return None;
    }
    let link = (line.from, line.to);
    let mut log = plan.timeline.branch().log()[..next].iter().enumerate().rev();
    let was_held_up = log.find_map(|(before, entry)| match entry.step.action {
        Action::Delay(at, _) if (at.from, at.to) == link && before >= sent => Some(true),
        Action::Cut(from, to) if (from, to) == link => Some(true),
        Action::Heal(from, to) if (from, to) == link => Some(false),
        _ => None,
    });
    let (from, to) = (plan.track.x(next - 1), plan.track.x(next));
    let furthest = if plan.causes.is_some() { 14.0 } else { f64::MAX };
    (was_held_up != Some(true)).then_some(from + ((to - from) * 0.7).min(furthest))
}
