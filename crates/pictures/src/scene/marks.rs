//! Marks: what a step did at a node.

use faultline_arenas::Role;
use faultline_arenas::card::Machine;
use faultline_arenas::simulation::{Event, StepRecord};
use faultline_engine::By;
use faultline_engine::run::partition::{self, Partition};
use faultline_engine::words::stage::CLOCK;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, stage};
use faultline_kernel::{Action, InFlight, Jump, NodeId, Span};

use super::labels::Label;
use super::lanes::factor;
use super::wording::STEP_AT;
use super::{Arrow, Flight, Plan, Rank};

const LOST: Text = Text::new("lost", "丢失");
const ON_DISK: Text = Text::new("{} (on disk)", "{}（已落盘）");
const BY_HAND: Text = Text::new("by hand", "手动");
pub(super) const CRASH: Text = Text::new("crash", "崩溃");
const ABOUT_TO_CRASH: Text = Text::new("about to crash", "即将崩溃");
const RESTART: Text = Text::new("restart", "重启");
const PAUSE: Text = Text::new("pause", "暂停");
const RESUME: Text = Text::new("resume", "恢复");
const CLOCK_SKEW: Text = Text::new("clock ×{}", "时钟 ×{}");
const CUT: Text = Text::new("cut → {}", "断开 → {}");
const HEAL: Text = Text::new("heal → {}", "恢复连接 → {}");
const DELAYED: Text = Text::new("{} later", "延迟 {}");
const DOUBLED: Text = Text::new("duplicated", "已重复");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Handled,
    Fired,
    /// A command from outside.
    Asked,
    Crash,
    Pause,
    /// A node restarted or resumed.
    Start,
    /// A clock was changed.
    Clock,
    Link,
    Message,
}

impl MarkKind {
    pub fn is_fault(self) -> bool {
        !matches!(self, MarkKind::Handled | MarkKind::Fired | MarkKind::Asked)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub step: usize,
    pub kind: MarkKind,
    /// Whether the user chose the step.
    pub by_hand: bool,
    /// Whether the step's event broke a law, or matches such an event for the same payment, like
    /// the first of two charges.
    pub is_telling: bool,
    /// Whether the step broke a law.
    pub is_wrong: bool,
    pub at: (f64, f64),
    /// A short label, if there is room.
    pub label: Option<Label>,
    /// The description for screen readers.
    pub name: String,
    pub colour: &'static str,
    /// Whether the mark has a round sign, which shows a broken law or a fault without a block.
    pub has_sign: bool,
    /// Whether the step changes a balance or has a remark.
    pub is_money: bool,
    /// The number of the message that the step's fault hits.
    pub message: Option<u32>,
    pub rank: Rank,
    /// The candidate labels, longest first.
    pub(super) texts: Vec<String>,
}

impl Mark {
    /// Returns whether the mark's label is bold. Bold labels are placed first.
    pub fn is_bold(&self) -> bool {
        self.has_sign || self.is_telling || self.is_money
    }

    /// Returns whether the mark is a fault or a broken law, which a strip shows even without a label.
    pub(crate) fn is_sign(&self) -> bool {
        self.is_wrong || self.kind.is_fault()
    }
}

/// Lays out the marks of the drawn steps, without labels yet.
pub(super) fn marks(plan: &Plan<'_>, messages: Messages<'_>) -> Vec<Mark> {
    let damaging_steps = damaging_steps(plan);
    let steps = match plan.frame.is_strip {
        true => super::strip::steps(plan),
        false => {
            plan.track.steps().map(|(_, step)| step).filter(|step| plan.draws_step(*step)).collect()
        }
    };
    steps
        .into_iter()
        .filter_map(|step| mark(plan, step, damaging_steps.contains(&step), messages))
        .collect()
}

/// The drawn messages, on which delays and duplications are marked.
type Messages<'a> = (&'a [Arrow], &'a [Flight]);

/// Lists the steps that broke a law, and the other steps with the same event, such as both charges of an order.
fn damaging_steps(plan: &Plan<'_>) -> Vec<usize> {
    let events = plan.track.steps().flat_map(|(_, step)| plan.index.events_between(step, step));
    let events: Vec<_> = events.collect();
    let breaks: Vec<_> = plan.index.breaks().iter().map(|(_, step)| *step).collect();
    let broke = events.iter().filter(|(step, _)| breaks.contains(step));
    // An event's first number identifies the payment.
    let what = |event: &Event| (event.node, event.verb.name, event.numbers.first().copied());
    let broke: Vec<_> = broke.map(|(_, event)| what(event)).collect();
    let same = events
        .iter()
        .filter(|(step, event)| broke.contains(&what(event)) && plan.index.is_news(*step as usize));
    let same = same.map(|(step, _)| *step as usize);
    let mut steps: Vec<_> = same.collect();
    steps.dedup();
    steps
}

/// Creates a step's mark. Returns `None` if the step affects no visible node or message, or is shown elsewhere.
fn mark(plan: &Plan<'_>, step: usize, is_telling: bool, messages: Messages<'_>) -> Option<Mark> {
    let record = plan.record(step)?;
    let entry = plan.timeline.branch().log().get(step.checked_sub(1)?)?;
    let by_hand = matches!(entry.by, By::Hand { .. });
    let is_wrong = plan
        .index
        .standing_breaks(plan.position.max(step))
        .any(|(_, broken)| *broken as usize == step);
    let log = plan.timeline.branch().log();
    let (kind, node, said) = match partition::at(log, step, &plan.machines) {
        // A planned crash is marked at the step where it happens.
        None if plan.timeline.strikes_at(step).is_some_and(|at| at <= plan.position) => {
            return None;
        }
        None => mark_content(plan, &record)?,
        // All cuts of a partition share one mark.
        Some(_) if step + 1 < partition::gesture(log, step).end && !is_wrong => return None,
        Some((cuts, Partition([smaller, _]))) => {
            let said = if cuts { stage::PARTITION } else { stage::RECONNECT };
            (MarkKind::Link, Ok(smaller[0]), Some(said.say(plan.lang).to_lowercase()))
        }
    };
    let lanes = node.map_or_else(|at| [at.from, at.to], |node| [node; 2]);
    // The block of a slow wire stands for its delays.
    if !lanes.iter().all(|node| plan.frame.has(*node)) || node.is_err() && entry.by == By::Director
    {
        return None;
    }
    let message = node.err().and_then(|at| plan.timeline.under_way(step - 1).number(at));
    let x = plan.track.x(step);
    let at = match node {
        Ok(node) => (x, plan.frame.line(node)),
        Err(at) => on_the_way(plan, x, message, messages)
            .unwrap_or((x, plan.frame.line(at.from).midpoint(plan.frame.line(at.to)))),
    };
    let is_customer = node.is_ok_and(|it| plan.timeline.world().role(it) == Some(Role::Gateway));
    let is_durable = record.forced && !is_customer && !record.events.is_empty();
    let on_disk = match &said {
        Some(said) if is_durable => Some(fill(ON_DISK.say(plan.lang), &[said])),
        _ => None,
    };
    // A coordinator's write is the decision itself.
    let decides = node.is_ok_and(|it| plan.machines.get(it.index()) == Some(&Machine::Coordinator));
    let last = record.events.iter().skip(1).last().map(|it| plan.say(it.label()));
    let named = message
        .and_then(|number| Some(format!("“{}” {}", plan.short(number as usize)?, said.as_ref()?)));
    let decision = if decides { on_disk.clone() } else { None };
    let texts = [named, decision, said.clone(), last];
    let (texts, said) = (texts.into_iter().flatten().collect(), on_disk.or(said));
    let time = super::clock(plan.lang, plan.index.time(step));
    let mut name = fill(STEP_AT.say(plan.lang), &[&step.to_string(), &time]);
    for part in [Some(step_description(plan, &record)), said]
        .into_iter()
        .flatten()
        .filter(|s| !s.is_empty())
    {
        name.push_str(" · ");
        name.push_str(&part);
    }
    if by_hand {
        name.push_str(&format!(" · {}", BY_HAND.say(plan.lang)));
    }

    Some(Mark {
        step,
        kind,
        by_hand,
        is_telling,
        is_wrong,
        at,
        label: None,
        name,
        colour: plan.colour(lanes[0]),
        has_sign: is_wrong || matches!(kind, MarkKind::Message | MarkKind::Clock),
        is_money: false,
        message,
        rank: plan.rank(step),
        texts,
    })
}

/// A mark's kind, target (`Ok` for a node, `Err` for a message) and text.
type MarkContent = (MarkKind, Result<NodeId, InFlight>, Option<String>);

fn mark_content(plan: &Plan<'_>, record: &StepRecord) -> Option<MarkContent> {
    let (kind, at, said) = of_the_action(plan, record)?;
    if record.crashed_mid_step().is_none() {
        return Some((kind, at, said));
    }
    let said: Vec<String> = said.into_iter().chain([CRASH.say(plan.lang).into()]).collect();
    Some((MarkKind::Crash, at, Some(said.join(" · "))))
}

fn of_the_action(plan: &Plan<'_>, record: &StepRecord) -> Option<MarkContent> {
    let to = |node: NodeId| [plan.name(node).to_string()];
    let fault = |kind, node, said: String| Some((kind, Ok(node), Some(said)));
    match record.step.action {
        Action::Drop(at) => Some((MarkKind::Message, Err(at), Some(LOST.say(plan.lang).into()))),
        Action::Elapse => None,
        Action::Deliver(at) => {
            record.rule.map(|_| (MarkKind::Handled, Ok(at.to), events(plan, record)))
        }
        Action::Fire { node, .. } => {
            let said = events(plan, record)
                .or_else(|| record.fired.as_ref().map(|timer| plan.phrase(&timer.title())));
            Some((MarkKind::Fired, Ok(node), said))
        }
        Action::Command(_) => {
            let said =
                events(plan, record).or_else(|| Some(plan.phrase(record.submitted.as_ref()?)));
            Some((MarkKind::Asked, Ok(record.node?), said))
        }
        Action::Crash { node, .. } => fault(MarkKind::Crash, node, CRASH.say(plan.lang).into()),
        Action::CrashSending { node, .. } => {
            fault(MarkKind::Clock, node, ABOUT_TO_CRASH.say(plan.lang).into())
        }
        Action::Restart(node) => fault(MarkKind::Start, node, RESTART.say(plan.lang).into()),
        Action::Pause(node) => fault(MarkKind::Pause, node, PAUSE.say(plan.lang).into()),
        Action::Resume(node) => fault(MarkKind::Start, node, RESUME.say(plan.lang).into()),
        Action::Jump(node, jump) => {
            fault(MarkKind::Clock, node, fill(CLOCK.say(plan.lang), &[&jump_text(plan, jump)]))
        }
        Action::Skew(node, rate) => {
            fault(MarkKind::Clock, node, fill(CLOCK_SKEW.say(plan.lang), &[&factor(rate)]))
        }
        Action::Cut(a, b) => fault(
            MarkKind::Link,
            a,
            fill(CUT.say(plan.lang), &to(b).each_ref().map(|s| s.as_str())),
        ),
        Action::Heal(a, b) => fault(
            MarkKind::Link,
            a,
            fill(HEAL.say(plan.lang), &to(b).each_ref().map(|s| s.as_str())),
        ),
        Action::Delay(at, by) if at.is_every() => {
            let said = if by.is_zero() { stage::FAST_TO } else { stage::SLOW_TO };
            let said = fill(&said.say(plan.lang).to_lowercase(), &to(at.to));
            fault(MarkKind::Link, at.from, said)
        }
        Action::Delay(at, by) => {
            let said = fill(DELAYED.say(plan.lang), &[&plan.duration(by)]);
            Some((MarkKind::Message, Err(at), Some(said)))
        }
        Action::Duplicate(at) => {
            Some((MarkKind::Message, Err(at), Some(DOUBLED.say(plan.lang).into())))
        }
    }
}

/// Formats a clock jump, such as `+10 s`.
fn jump_text(plan: &Plan<'_>, jump: Jump) -> String {
    let (sign, span): (_, Span) = match jump {
        Jump::Forward(span) => ('+', span),
        Jump::Back(span) => ('−', span),
    };
    format!("{sign}{}", plan.duration(span))
}

/// Joins the labels of a step's events. Returns `None` if there are no events.
fn events(plan: &Plan<'_>, record: &StepRecord) -> Option<String> {
    let verbs: Vec<_> = record.events.iter().map(|event| plan.say(event.label())).collect();
    (!verbs.is_empty()).then(|| verbs.join(" · "))
}

/// Names a step's node, and the rule that ran or the timer that fired.
fn step_description(plan: &Plan<'_>, record: &StepRecord) -> String {
    let node = record.node.map_or("", |node| plan.name(node));
    match (&record.fired, record.rule) {
        (Some(timer), _) => labelled(plan.lang, node, &plan.phrase(&timer.title())),
        (None, Some(rule)) => labelled(plan.lang, node, rule),
        (None, None) => node.to_string(),
    }
}

/// Finds the point on a message's line at which to mark a fault, if that line is drawn.
fn on_the_way(
    plan: &Plan<'_>,
    x: f64,
    number: Option<u32>,
    (arrows, flights): Messages<'_>,
) -> Option<(f64, f64)> {
    let ended = arrows.iter().map(|arrow| (arrow.number, arrow.route));
    let mut all = ended.chain(flights.iter().map(|flight| (flight.number, flight.route)));
    let (_, route) = all.find(|(own, _)| Some(*own) == number && !plan.frame.is_strip)?;
    // The sign must stay off the lane of a viewer, who does not know of the fault.
    if plan.viewer.is_some() {
        return Some(route.at(if route.end.0 <= x { 1.0 } else { 0.55 }));
    }
    // At the very start of the line, the sender's bars would hide the sign.
    // In the figure of Why?, the mark has a number, which must stay left of the next.
    let least = if plan.causes.is_some() { 0.0 } else { 0.3 };
    Some(route.at(route.part_before(x).max(least)))
}
