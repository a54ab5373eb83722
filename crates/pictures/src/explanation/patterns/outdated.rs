//! A node acts on what was true once.

use super::{Damage, Outline};
use crate::engine::why::{Part, with_later_arrival};
use crate::explanation::facts::RunFacts;
use crate::key_moments::KeyKind;
use crate::ledger::{Claimed, Law};

/// Finds an answer that another step made untrue, and a later decisive request of the node that got it.
pub(super) fn old_answer(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let (answer, change, act) = damage.account.links.iter().rev().find_map(|link| {
        let Part::Before(change) = link.part else { return None };
        let question = facts.arrival(link.step as usize)?;
        let answer = facts.reply(question)?;
        let (asker, heard) = (facts.line(answer).to, facts.handled(answer)?);
        let later = damage.decisive.iter().filter(|step| **step > change as usize);
        let act = later
            .filter_map(|step| facts.arrival(*step))
            .find(|act| facts.line(*act).from == asker && facts.sent(*act) >= heard)?;
        // Asked after the change, the same question must get another answer.
        let replay = with_later_arrival(facts.run, damage.account.law, link.step, change)?;
        let replay = RunFacts::new(&replay, facts.lang);
        let fresh = replay.reply(question).map(|fresh| replay.label(fresh));
        (fresh? != facts.label(answer)).then_some((answer, change as usize, act))
    })?;
    let (given, server) = (facts.sent(answer), facts.line(answer).from);
    let text = facts.about(answer, "{1} answers {2}: {0}", "{1} 回答 {2}：{0}", &[]);
    outline.say(given, KeyKind::Premise, &text);
    outline.draw_message(answer);
    outline.tell(change);
    for last in [facts.arrival(change), Some(act)].into_iter().flatten() {
        draw_exchange(facts, outline, answer, last);
    }
    outline.draw_message(act);
    Some(if facts.sent(act) > change && facts.line(act).to == server {
        facts.about(
            answer,
            "{2} acted on the answer {0}, which was {3} old and no longer true",
            "{2} 依据的{0}是 {3}前的结果，已经过时",
            &[&facts.time_between(given, facts.sent(act))],
        )
    } else {
        facts.about(
            answer,
            "{2} acted on the answer {0}, which was no longer true when its {3} arrived",
            "{2} 依据的是{0}，可它的{3}到达时，这个结果已经过时",
            &[&facts.label(act)],
        )
    })
}

/// Draws an answer like `answer` that the sender of `last` has got, and the last request that it sent in between.
fn draw_exchange(facts: &RunFacts<'_>, outline: &mut Outline<'_>, answer: usize, last: usize) {
    let (client, server) = (facts.line(last).from, facts.line(answer).from);
    let is_alike = |other: &usize| {
        facts.line(*other).from == server && facts.label(*other) == facts.label(answer)
    };
    if let Some(own) = facts.heard(client, 1, facts.sent(last)).into_iter().rfind(is_alike) {
        outline.draw_message(own);
        let mut requests = facts.heard(server, facts.sent(own) + 1, facts.sent(last)).into_iter();
        if let Some(request) = requests.rfind(|request| facts.line(*request).from == client) {
            outline.draw_message(request);
        }
    }
}

/// Finds a worker that goes on believing in a lock that its server has taken away.
pub(super) fn lost_lock(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let (facts, index) = (damage.facts, damage.facts.index);
    if damage.account.law != Law::AT_MOST_ONE_HOLDER {
        return None;
    }
    let acquired = damage.decisive[0];
    let (holder, rival) = (index.node(acquired)?, index.node(damage.step)?);
    let has = |kind: Claimed, step| {
        kind.among(index.claims(step)).filter(|claim| claim.whose == holder).count()
    };
    let lost = (1..damage.step)
        .rfind(|step| has(Claimed::OnRecord, *step) < has(Claimed::OnRecord, step - 1))?;
    if holder == rival || has(Claimed::Believed, damage.step) == 0 {
        return None;
    }
    outline.tell(acquired);
    outline.tell(lost);
    Some(facts.say(
        "{} took itself for the holder, but its lock was gone from {}, and {} got it",
        "{} 以为自己持有锁，可它在 {} 上的锁已经没了，{} 拿到了锁",
        &[facts.name(holder), facts.name(index.node(lost)?), facts.name(rival)],
    ))
}
