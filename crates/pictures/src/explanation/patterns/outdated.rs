//! Patterns in which a node acts on stale information.

use faultline_engine::explain::why::with_later_arrival;
use faultline_protocols::card::Machine;
use faultline_protocols::ledger::Claimed;

use super::{Damage, Outline};
use crate::explanation::facts::RunFacts;
use crate::key_moments::KeyKind;

/// The limit on a node's requests that are replayed later, and on its requests between an answer and its action.
const MOST_QUESTIONS: usize = 3;

/// Finds an answer that another step made stale, and a later decisive request by the answer's receiver.
pub(super) fn old_answer(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    // Replicas exchange votes, which do not go stale.
    if damage.account.law.is_of_the_end || facts.machines.contains(&Machine::Replica) {
        return None;
    }
    let act = damage.requests().pop()?;
    let effect = facts.handled(act)?;
    let mut changes = damage.decisive.iter().rev().filter(|step| **step < effect).take(2);
    let (answer, change) =
        changes.find_map(|change| Some((outdated_by(damage, *change, act)?, *change)))?;
    outline.tell(change);
    outline.tell(effect);
    for last in [Some(act), facts.arrival(change)].into_iter().flatten() {
        tell_exchange(damage, outline, answer, last);
    }
    let (given, acted) = (facts.sent(answer), facts.sent(first_request(facts, answer, act)?));
    let (en, zh) = if given >= change {
        (
            "{2} acted on the answer {0}, which was out of date when {1} gave it",
            "{2} 依据的是{0}，可 {1} 给出这个结果时，它就已经过时",
        )
    } else if acted > change && facts.index.time(given) < facts.index.time(acted) {
        (
            "{2} acted on the answer {0}, which was {3} old and no longer true",
            "{2} 依据的{0}是 {3}前的结果，已经过时",
        )
    } else {
        (
            "{2} acted on the answer {0}, which was no longer true when its {4} arrived",
            "{2} 依据的是{0}，可它的{4}到达时，这个结果已经过时",
        )
    };
    Some(facts.about(answer, en, zh, &[&facts.time_between(given, acted), &facts.label(act)]))
}

/// Finds a stale answer that the sender of `act` received. A replay in which that node asks only after the step
/// `change` must confirm it: the answer differs, the node acts differently, and the law holds.
fn outdated_by(damage: &Damage<'_>, change: usize, act: usize) -> Option<usize> {
    let facts = damage.facts;
    let (client, server) = (facts.line(act).from, facts.index.node(change)?);
    // A cache holds only a copy, so changing it makes no answer stale.
    if facts.machines[server.index()] == Machine::Cache {
        return None;
    }
    let questions = |facts: &RunFacts<'_>, first, last| {
        let mut heard = facts.heard(server, first, last);
        heard.retain(|message| facts.line(*message).from == client);
        heard
    };
    let sent_by = |facts: &RunFacts<'_>, first, last| -> Vec<String> {
        let own = facts
            .index
            .sent_between(first, last)
            .filter(|message| facts.line(*message).from == client);
        own.map(|message| facts.label(message)).collect()
    };
    questions(facts, 1, change - 1).into_iter().rev().take(MOST_QUESTIONS).find_map(|moved| {
        let (asked, law) = (facts.handled(moved)?, damage.account.law);
        let replay = with_later_arrival(facts.run, law, asked as u32, change as u32)?;
        let replay = RunFacts::new(&replay, facts.lang);
        let later = questions(&replay, replay.handled(moved)?, replay.run.len());
        questions(facts, asked, facts.sent(act)).into_iter().zip(later).find_map(|(old, new)| {
            let answer = facts.reply(old)?;
            let is_outdated = facts.content(old)?.text == replay.content(new)?.text
                && questions(facts, facts.sent(answer) + 1, facts.sent(act)).len()
                    <= MOST_QUESTIONS
                && last_like(facts, answer, act) == Some(answer)
                && facts.label(answer) != replay.label(replay.reply(new)?);
            let heard = replay.handled(replay.reply(new)?)?;
            let reaction = sent_by(facts, facts.handled(answer)?, facts.sent(act));
            (is_outdated && !sent_by(&replay, heard, replay.run.len()).starts_with(&reaction))
                .then_some(answer)
        })
    })
}

/// Finds the last message with the sender and label of `answer` that a node received before it sent `request`.
fn last_like(facts: &RunFacts<'_>, answer: usize, request: usize) -> Option<usize> {
    let mut heard = facts.heard(facts.line(request).from, 1, facts.sent(request)).into_iter();
    heard.rfind(|other| {
        facts.line(*other).from == facts.line(answer).from
            && facts.label(*other) == facts.label(answer)
    })
}

/// Finds the message with which a node begins to act on `answer`: its next message on the same wire as `last`.
fn first_request(facts: &RunFacts<'_>, answer: usize, last: usize) -> Option<usize> {
    let wire = |message| (facts.line(message).from, facts.line(message).to);
    let mut later = facts.index.sent_between(facts.handled(answer)?, facts.sent(last));
    later.find(|message| wire(*message) == wire(last))
}

/// Adds `answer`, or the matching answer that the sender of `last` received, to the outline. Also draws that node's
/// first reaction, and its last message to another server before `last`, such as an early unlock.
fn tell_exchange(damage: &Damage<'_>, outline: &mut Outline<'_>, answer: usize, last: usize) {
    let facts = damage.facts;
    let Some(own) = last_like(facts, answer, last) else { return };
    if own == answer || damage.all_faults().is_empty() && damage.second_holder().is_none() {
        let text = facts.about(own, "{1} answers {2}: {0}", "{1} 回答 {2}：{0}", &[]);
        outline.say(facts.sent(own), KeyKind::Premise, &text);
    }
    let first = first_request(facts, own, last).unwrap_or(last);
    let aside = (first..last).rfind(|message| {
        let (line, main) = (facts.line(*message), facts.line(last));
        own != answer && line.from == main.from && line.to != main.to
    });
    [own, first].into_iter().chain(aside).for_each(|message| outline.draw_message(message));
}

/// Finds a worker that still believes it holds a lock that the server has taken away.
pub(super) fn lost_lock(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let (facts, index) = (damage.facts, damage.facts.index);
    let (second, (won, lost)) = (damage.second_holder()?, damage.lock_won_and_lost()?);
    let (holder, rival) = (index.node(won)?, index.node(second)?);
    outline.tell(lost);
    outline.tell(second);
    Some(facts.say(
        "{} took itself for the holder, but its lock was gone from {}, and {} got it",
        "{} 以为自己持有锁，可它在 {} 上的锁已经没了，{} 拿到了锁",
        &[facts.name(holder), facts.name(index.node(lost)?), facts.name(rival)],
    ))
}

/// Finds a step leading to the damage in which a leader acts although a later term already has a leader.
pub(super) fn old_leader(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let (facts, index) = (damage.facts, damage.facts.index);
    let leaders = |step: usize| {
        index.claims(step).iter().filter_map(|claim| match claim.kind {
            Claimed::Leads(term) if claim.lane == claim.whose => Some((term, claim.lane)),
            _ => None,
        })
    };
    let last_steps =
        damage.decisive.iter().rev().flat_map(|step| [Some(*step), damage.trigger(*step)]);
    let (step, old, new) = last_steps.flatten().find_map(|step| {
        let old = leaders(step).find(|(_, node)| Some(*node) == index.node(step))?;
        Some((step, old.1, leaders(step).max().filter(|new| new.0 > old.0)?))
    })?;
    if damage.account.law.is_of_the_end {
        return None;
    }
    outline.tell((1..=step).rfind(|step| leaders(step - 1).all(|leader| leader != new))?);
    outline.tell(step);
    Some(facts.say(
        "{} went on as if it were in charge, after {} had taken over",
        "{1} 已经接手，{0} 却仍以为由自己做主",
        &[facts.name(old), facts.name(new.1)],
    ))
}
