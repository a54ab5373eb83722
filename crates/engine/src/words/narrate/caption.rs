//! The caption under the stage: the damage, then what the step changed, and last its messages.
//!
//! `Two hold the lock. worker-b has 3 of 5 grants, and now believes it holds the lock. It got “(nil)” from redis-1, …`
//!
//! The change comes from comparing the node's card before and after the step, so no protocol words its counts, commits
//! or balances. The list of steps keeps the order of cause and effect instead.

mod changes;
mod matter;

use super::labels::send_clause;
use super::steps::{
    acting, cause_clause, crash_clause, event_clauses, ignored_clause, is_told, speaks_of_another,
    timer_clauses,
};
use super::units::{it, list, name, quoted, sentence, subject};
use crate::engine::Timeline;
use crate::kernel::{Action, Fate};
use crate::protocols::simulation::{Sent, StepRecord};
use crate::words::text::{fill, labelled};
use crate::words::{Lang, Text};

/// Tells the current step of a run. `None` before the first.
pub fn caption(lang: Lang, run: &Timeline) -> Option<String> {
    let record = run.record(run.position())?;
    let (before, after) = (run.branch().world(run.position() - 1), run.world());
    let names = after.names();
    let arrived = record.arrived.as_ref().filter(|arrived| arrived.fate == Fate::Handled);
    let who = subject(lang, &acting(&names, &record));

    let mut changed = changes::counts(lang, &record, &before, after);
    changed.extend(changes::commit(lang, &record, &before, after));
    let mut changed = event_clauses(lang, &names, &record, &who, changed);
    if changed.is_empty() && arrived.is_some() {
        changed.extend(changes::on_card(lang, &who, &record, &before, after));
    }
    let money = changes::money(lang, run.setup().entry.arena, &record, &before, after);
    let is_news = !changed.is_empty() || money.is_some();
    let point = (!changed.is_empty()).then(|| joined(lang, &changed));

    let mut clauses = Vec::from_iter(matter::damage(lang, run, is_news));
    let mut effects = effects(lang, &names, &record);
    let cause = cause_clause(lang, &names, &record);
    let told = match (point, arrived) {
        (Some(point), Some(arrived)) => {
            let got = Text::new("got {} from {}", "刚收到 {1} 发来的{0}").say(lang);
            effects.insert(0, fill(got, &[quoted(&arrived.text), name(&names, arrived.at.from)]));
            point
        }
        // A fault, a timer or a customer is news itself, and comes first.
        (Some(point), None) => match point.strip_prefix(&who) {
            Some(rest) if !speaks_of_another(&record) => {
                fill(Text::new("{}; it{}", "{}；它{}").say(lang), &[cause.trim_end(), rest])
            }
            _ => labelled(lang, &cause, &point),
        },
        (None, _) => match ignored_clause(lang, it(lang), &record) {
            Some(ignored) if clauses.is_empty() => labelled(lang, &cause, &ignored),
            _ => cause,
        },
    };
    clauses.push(told + &money.unwrap_or_default());
    if !effects.is_empty() {
        clauses.push(fill(Text::new("It {}", "它{}").say(lang), &[joined(lang, &effects)]));
    }
    let sentences: Vec<String> = clauses.iter().map(|clause| sentence(lang, clause)).collect();
    Some(sentences.join(Text::new(" ", "").say(lang)))
}

/// Joins the clauses of one subject: `a, b, and c`.
fn joined(lang: Lang, clauses: &[String]) -> String {
    match (lang, clauses) {
        (Lang::En, [first @ .., last]) if !first.is_empty() => {
            format!("{}, and {last}", first.join(", "))
        }
        _ => clauses.join("，"),
    }
}

/// Lists what the node sends and sets, as clauses without their subject. A broadcast is one clause.
fn effects(lang: Lang, names: &[String], record: &StepRecord) -> Vec<String> {
    if matches!(record.step.action, Action::Crash { .. }) {
        return Vec::new();
    }
    let asker = record.arrived.as_ref().map(|arrived| arrived.at.from);
    let sent: Vec<&Sent> = record.sent.iter().filter(|sent| !is_told(record, sent)).collect();
    let broadcasts = sent.chunk_by(|one, next| {
        let say_the_same =
            one.means == next.means && (one.means.is_some() || one.text == next.text);
        say_the_same && one.at.to != next.at.to
    });
    let sends = broadcasts.map(|all| {
        let to: Vec<String> = all.iter().map(|sent| name(names, sent.at.to)).collect();
        let answers = all.len() == 1 && asker == Some(all[0].at.to);
        // The clause is worded for one receiver: “asks each of a and b for its vote”.
        let each = if lang == Lang::En && to.len() > 1 { "each of " } else { "" };
        let to = format!("{each}{}", list(lang, &to));
        send_clause(lang, &to, &all[0].text, all[0].means.as_ref(), answers)
    });
    sends.chain(timer_clauses(lang, record)).chain(crash_clause(lang, names, record)).collect()
}
