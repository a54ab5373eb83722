//! Trials in words: the faults, and what became of the order.

use faultline_arenas::ledger::Settlement;
use faultline_arenas::trial::Column;

use super::narrate::{payment_outcome, protocol_title, setting, span};
use super::text::{fill, labelled};
use super::{Lang, Text};
use crate::catalog::Arena;
use crate::measure::costs::{Cost, LockCost};
use crate::measure::trials::{Candidate, Ending, Fate};

/// Returns the protocol's title, and a list of the settings that differ from the recommended ones.
pub fn candidate(lang: Lang, candidate: &Candidate) -> (String, String) {
    let title = protocol_title(lang, candidate.entry.arena, candidate.entry.id).to_owned();
    let set = candidate.set.iter().map(|it| setting(lang, it));
    (title, set.collect::<Vec<_>>().join(Text::new("; ", "；").say(lang)))
}

/// Describes a trial's outcome, such as `charged twice`. Names the broken law if the payment itself looks fine.
pub fn ending(lang: Lang, arena: &Arena, ending: &Ending) -> String {
    let (outcome, is_bad) = payment_outcome(lang, arena, &ending.payment);
    match (ending.fate, ending.broken) {
        (Fate::Stuck, _) => {
            let stuck = match ending.payment.settlement {
                _ if is_bad || ending.payment.times() == 0 => Text::new("stuck: {}", "卡住：{}"),
                Settlement::Open | Settlement::GivenUp => Text::new(
                    "stuck: {}, but the customer is not told",
                    "卡住：{}，但用户没有得到结果",
                ),
                _ => Text::new("stuck: {}, but others still wait", "卡住：{}，但仍有人在等待"),
            };
            fill(stuck.say(lang), &[outcome])
        }
        (Fate::Broken, Some(law)) if !is_bad => law.breach.say(lang).to_owned(),
        _ => outcome,
    }
}

/// Formats a cost with its column's title, such as `messages: 4N`.
pub fn labelled_cost(lang: Lang, column: &Column, of: &Cost) -> String {
    labelled(lang, column.title.say(lang), &cost(lang, of))
}

pub fn cost(lang: Lang, cost: &Cost) -> String {
    match cost {
        Cost::Lock(cost) => lock_cost(lang, *cost),
        Cost::Counts(counts) => by_banks(counts),
        Cost::Time(time) => span(lang, *time),
        Cost::Count(count) => count.to_string(),
        Cost::Times(times) => match (times.first(), times.last()) {
            (Some(first), Some(last)) if !last.is_zero() => {
                let range = Text::new("{} to {}", "{} 到 {}").say(lang);
                fill(range, &[&span(lang, *first), &span(lang, *last)])
            }
            _ => Text::new("not locked", "不锁定").say(lang).to_owned(),
        },
    }
}

/// Formats the counts for 2, 3, … banks as a formula such as `3N + 1`. Lists the counts if they are not linear.
fn by_banks(counts: &[usize]) -> String {
    let Some([two, three]) = counts.first_chunk().map(|them| them.map(|it| it as i64)) else {
        return String::new();
    };
    let (each, rest) = (three - two, 3 * two - 2 * three);
    let line = |(banks, count): (i64, &usize)| *count as i64 == each * banks + rest;
    if !(2..).zip(counts).all(line) {
        return counts.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    }
    let each = match each {
        0 => return rest.to_string(),
        1 => "N".to_owned(),
        _ => format!("{each}N"),
    };
    match rest {
        0 => each,
        1.. => format!("{each} + {rest}"),
        _ => format!("{each} − {}", -rest),
    }
}

/// Formats a lock's cost, such as `1.7 ms, 1 request, 2 messages`.
fn lock_cost(lang: Lang, cost: LockCost) -> String {
    let counted = |count: usize, one: Text, several: Text| {
        fill(if count == 1 { one } else { several }.say(lang), &[&count.to_string()])
    };
    let asked = Text::new("{} requests", "{} 次请求");
    let requests = counted(cost.requests, Text::new("{} request", asked.zh), asked);
    let sent = Text::new("{} messages", "{} 条消息");
    let messages = counted(cost.messages, Text::new("{} message", sent.zh), sent);
    let comma = Text::new(", ", "，").say(lang);
    [span(lang, cost.time), requests, messages].join(comma)
}
