//! A step as one or two sentences: its cause, what happened, what was sent.

use faultline_arenas::lock::event::{ASKS, DELETES};
use faultline_arenas::simulation::{Arrival, Sent, Simulation, StepRecord};
use faultline_arenas::wallet;
use faultline_arenas::wording::{MessageWords, Subject};
use faultline_kernel::text::{fill, labelled};
use faultline_kernel::{Action, Fate, TimerChange};

use super::events::event_clause;
use super::faults::{fault_clause, lost};
use super::fragments::{it, name, quoted, sentence, subject};
use super::labels::{fired_clause, phrase, send_clause, set_clause};
use super::names::spoken_names;
use crate::own_names::Renaming;
use crate::words::{Lang, Text, say};

/// Describes a step of a run by its record. `world` is any state of that run. For example:
///
/// `worker-a gets “OK” from redis: it now believes it holds the lock. It asks bank whether order 42 is paid.`
pub fn step_sentence(lang: Lang, world: &Simulation, record: &StepRecord) -> String {
    let names = &spoken_names(lang, world);
    let cause = cause_clause(lang, names, record);
    let happened = events_clause(lang, names, record);
    let first = match happened {
        None => cause,
        Some(happened) => labelled(lang, &cause, &happened),
    };
    let first = sentence(lang, &first);
    let whole = match effects_clause(lang, names, record) {
        None => first,
        Some(effects) => say(lang, "{} It {}.", "{}它{}。", &[&first, &effects]),
    };
    renamed_around_wires(world, record, whole)
}

/// Puts own names into a text about a step, but not into the wire text that it quotes.
fn renamed_around_wires(world: &Simulation, record: &StepRecord, text: String) -> String {
    let renaming = Renaming::of(world);
    if renaming.is_empty() {
        return text;
    }
    let mut wires = Vec::from_iter(record.sent.iter().map(|sent| &sent.text));
    wires.extend(record.arrived.iter().map(|arrived| &arrived.text));
    wires.extend(record.unsent.iter().map(|unsent| &unsent.words.wire));
    renaming.apply_around(text, &Vec::from_iter(wires.into_iter().map(|wire| quoted(wire))))
}

pub(super) fn cause_clause(lang: Lang, names: &[String], record: &StepRecord) -> String {
    if let Some(fault) = fault_clause(lang, names, record) {
        return fault;
    }
    if let Some(arrived) = &record.arrived {
        return arrival_clause(lang, names, arrived);
    }
    let who = acting(names, record);
    match (&record.fired, &record.command) {
        (Some(timer), _) => fired_clause(lang, &who, timer),
        (_, Some(command)) => command_clause(lang, &who, command, record),
        _ => say(lang, "Something happens at {}", "{} 上发生了一件事", &[&who]),
    }
}

pub(super) fn acting(names: &[String], record: &StepRecord) -> String {
    record.node.map_or_else(String::new, |id| name(names, id))
}

fn arrival_clause(lang: Lang, names: &[String], arrived: &Arrival) -> String {
    let (from, to) = (name(names, arrived.at.from), name(names, arrived.at.to));
    let message = quoted(&arrived.text);
    match arrived.fate {
        Fate::Handled => {
            say(lang, "{} gets {} from {}", "{0} 收到 {2} 发来的{1}", &[&to, &message, &from])
        }
        fate => {
            let why = match fate {
                Fate::NobodyThere => {
                    Text::new(", because the receiver has crashed", "，因为对方已崩溃")
                }
                Fate::AtACut => Text::new(", because the link is cut", "，因为链路已断"),
                _ => Text::new("", ""),
            };
            lost(lang, &message, &from, &to, why)
        }
    }
}

fn command_clause(lang: Lang, who: &str, command: &str, record: &StepRecord) -> String {
    let what = record.submitted.as_ref().map_or_else(|| command.into(), |what| phrase(lang, what));
    if wallet::begins_call(record) {
        return fill(
            Text::new("Someone calls {1} on {0}", "有人在 {0} 上调用“{1}”").say(lang),
            &[who, &what],
        );
    }
    match command.starts_with("submit ") {
        true => say(lang, "A customer submits {1} to {0}", "用户向 {} 提交{}", &[who, &what]),
        false => say(lang, "Someone asks {0}: “{2}”", "有人请求 {}：“{}”", &[who, &what, command]),
    }
}

/// Describes the step's events in one clause, or else reports that the step had no effect, if so.
fn events_clause(lang: Lang, names: &[String], record: &StepRecord) -> Option<String> {
    let it = if speaks_of_another(record) {
        subject(lang, &acting(names, record))
    } else {
        it(lang).into()
    };
    let clauses = event_clauses(lang, names, record, &it);
    if clauses.is_empty() {
        return ignored_clause(lang, &it, record);
    }
    Some(clauses.join(Text::new(", and ", "，").say(lang)))
}

/// Lists the step's events. Only the first gets the subject.
pub(super) fn event_clauses(
    lang: Lang,
    names: &[String],
    record: &StepRecord,
    subject: &str,
) -> Vec<String> {
    let mut clauses = Vec::new();
    for event in &record.events {
        let who = if clauses.is_empty() { subject } else { "" };
        let clause = event_clause(lang, names, event, who).trim_start().to_string();
        clauses.push(match whose_lock(lang, names, record, event.verb.name) {
            Some(aside) => format!("{clause}{aside}"),
            None => clause,
        });
    }
    clauses
}

/// Tells whether the cause's subject is not the acting node, so that "it" would be ambiguous. Examples: "A customer
/// submits order 42 to gateway", "lock:order:42 expires at redis".
fn speaks_of_another(record: &StepRecord) -> bool {
    record.command.is_some()
        || record.fired.as_ref().is_some_and(|timer| timer.subject == Subject::Thing)
}

/// Returns a remark that names the request's sender, if the step deleted another worker's lock.
fn whose_lock(lang: Lang, names: &[String], record: &StepRecord, verb: &str) -> Option<String> {
    let from = record.arrived.as_ref()?.at.from;
    let event =
        record.events.iter().find(|event| event.verb.name == verb && verb == DELETES.name)?;
    let theirs = event.number("node")? != u64::from(from.0);
    theirs.then(|| {
        say(lang, ", though the request came from {}", "，而请求来自 {}", &[&name(names, from)])
    })
}

pub(super) fn ignored_clause(lang: Lang, it: &str, record: &StepRecord) -> Option<String> {
    let done_nothing =
        record.sent.is_empty() && record.changes.is_empty() && record.timers.is_empty();
    let words = match record.rule? {
        _ if matches!(record.step.action, Action::Restart(_)) => return None,
        // The phone keeps the page for later, which none of its fields shows.
        "on_second_link" => return None,
        "on_pay_while_busy" => Text::new("{} is already busy", "{}正忙着"),
        _ if !done_nothing => return None,
        "ignore" => Text::new("{} has nothing more to do about it", "{}不必再做什么"),
        _ => Text::new("that changes nothing", "没有任何变化"),
    };
    Some(fill(words.say(lang), &[it]))
}

/// Tells whether an event already describes this message: "gateway asks worker-a to pay order 42".
fn is_described_by_event(record: &StepRecord, sent: &Sent) -> bool {
    let mut asks = record.events.iter().filter(|event| *event.verb == ASKS);
    asks.any(|event| event.number("node") == Some(sent.at.to.into()))
}

/// Describes the messages that the step sent, the timers that it set, and any crash in mid-step.
fn effects_clause(lang: Lang, names: &[String], record: &StepRecord) -> Option<String> {
    let asker = record.arrived.as_ref().map(|arrived| arrived.at.from);
    let sends =
        record.sent.iter().filter(|sent| !is_described_by_event(record, sent)).map(|sent| {
            let answers = asker == Some(sent.at.to);
            let to = name(names, sent.at.to);
            send_clause(lang, &to, &sent.text, sent.means.as_ref(), answers)
        });
    let mut effects = Vec::new();
    if !matches!(record.step.action, Action::Crash { .. }) {
        effects.extend(sends.chain(timer_clauses(lang, record)));
    }
    effects.extend(crash_clause(lang, names, record));
    (!effects.is_empty()).then(|| effects.join(Text::new(", and ", "，并").say(lang)))
}

/// Lists the timers that were set and are worth saying, as clauses without their subject.
pub(super) fn timer_clauses(lang: Lang, record: &StepRecord) -> impl Iterator<Item = String> {
    record.timers.iter().filter_map(move |(timer, change)| match change {
        TimerChange::Set(after) => set_clause(lang, timer, *after),
        TimerChange::Cancelled => None,
    })
}

/// Returns the clause that reports a crash in mid-step. The caller adds the node's name.
pub(super) fn crash_clause(lang: Lang, names: &[String], record: &StepRecord) -> Option<String> {
    if record.crashed_saving {
        return Some(say(lang, "crashes before it saves to disk", "在落盘之前崩溃", &[]));
    }
    let unsent = record.unsent.iter().map(|unsent| {
        let MessageWords { wire, means, .. } = &unsent.words;
        send_clause(lang, &name(names, unsent.to), wire, means.as_ref(), false)
    });
    let unsent: Vec<String> = unsent.collect();
    let all = unsent.join(Text::new(" and ", "、").say(lang));
    (!unsent.is_empty()).then(|| say(lang, "crashes before it {}", "没来得及{}就崩溃了", &[&all]))
}
