//! Patterns in which a node mistakes a missing answer for a failure.

use faultline_kernel::Action;
use faultline_protocols::ledger::Claimed;

use super::{Damage, Outline};
use crate::key_moments::KeyKind;

/// Finds a time-out that leads to the damage, although the request that it waited for had its decisive effect.
pub(super) fn taken_for_failure(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    // The lock should make a retry safe, so with two holders the lock is to blame.
    if damage.account.law.is_of_the_end || damage.second_holder().is_some() {
        return None;
    }
    let lineages: Vec<_> = damage.deeds().into_iter().map(|step| damage.lineage(step)).collect();
    let (timeout, request, effect) = lineages.iter().rev().flatten().find_map(|timeout| {
        let timer = facts.run.record(*timeout)?.fired.clone()?;
        let (set, node) = (damage.trigger(*timeout)?, facts.index.node(*timeout)?);
        let repeats = |request: usize| {
            let mut sent = facts.index.sent_between(*timeout, *timeout);
            sent.any(|again| facts.label(again) == facts.label(request))
        };
        lineages.iter().filter(|lineage| !lineage.contains(timeout)).find_map(|lineage| {
            let mut messages = lineage.iter().filter_map(|step| facts.arrival(*step));
            let request = messages.find(|message| facts.line(*message).from == node)?;
            let (sent, peer) = (facts.sent(request), facts.line(request).to);
            let mut heard = facts.heard(node, sent + 1, *timeout).into_iter();
            let has_failed = damage
                .faults
                .iter()
                .any(|fault| matches!(fault.action, Action::Crash { node, .. } if node == peer));
            let is_unanswered = sent < *timeout
                && !has_failed
                && (sent == set && !timer.ends_lease || repeats(request))
                && heard.all(|message| facts.line(message).from != peer);
            is_unanswered.then_some((*timeout, request, lineage[0]))
        })
    })?;
    let waited = facts.time_between(facts.sent(request), timeout);
    let text = facts.about(
        request,
        "{1} has had no answer to {0} for {3}",
        "{1} 等了 {3}，{0}仍没有响应",
        &[&waited],
    );
    outline.say(timeout, KeyKind::Expiry, &text);
    outline.tell(effect);
    let consequence = lineages.iter().find(|lineage| lineage.contains(&timeout))?;
    outline.tell(consequence[0]);
    // The answer may come from a later step than the one that handles the request.
    let line = facts.line(request);
    let mut later = facts.index.sent_between(facts.handled(request)?, damage.step);
    let answer = later.find(|message| {
        facts.line(*message).from == line.to && facts.line(*message).to == line.from
    });
    let reaction = facts.index.sent_between(timeout, timeout).next();
    for message in [Some(request), answer, reaction].into_iter().flatten() {
        outline.draw_message(message);
    }
    let (en, zh) = if effect < timeout {
        (
            "{1} took silence for failure, but {2} had acted on its {0}",
            "{1} 把没有响应当成了失败，其实 {2} 收到了它的{0}，也已着手执行",
        )
    } else {
        (
            "{1} took silence for failure, but {2} still acted on its {0}",
            "{1} 把没有响应当成了失败，可 {2} 之后还是处理了它的{0}",
        )
    };
    Some(facts.about(request, en, zh, &[]))
}

/// Finds a task that is handed to a second worker while the first still has it, and that both finish.
pub(super) fn slow_is_not_dead(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let [.., one, other] = damage.requests()[..] else { return None };
    let workers = [one, other].map(|request| facts.line(request).from);
    let task = |worker, step| {
        let mut claims = facts.index.claims(step).iter();
        claims
            .find(|claim| claim.lane == worker && matches!(claim.kind, Claimed::WorksOn(_)))
            .map(|claim| claim.kind)
    };
    let shared = task(workers[1], facts.sent(other))?;
    let again = (1..damage.step)
        .find(|step| workers.iter().all(|worker| task(*worker, *step) == Some(shared)))?;
    let second = facts.index.node(again)?;
    let first = workers.into_iter().find(|worker| *worker != second)?;
    if task(workers[0], facts.sent(one)) != Some(shared) {
        return None;
    }
    outline.draw_step((1..again).rfind(|step| task(first, step - 1) != Some(shared))?);
    outline.tell(again);
    Some(facts.say(
        "{} was given a task that {} still had, and both did it",
        "{1} 手里的任务又被交给了 {0}，两个都执行了",
        &[facts.name(second), facts.name(first)],
    ))
}
