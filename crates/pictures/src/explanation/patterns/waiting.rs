//! A node waits for one that will not answer.

use super::{Damage, Outline};
use crate::faults::RunFault;
use crate::kernel::{Action, NodeId};
use crate::key_moments::KeyKind;
use crate::ledger::Claimed;
use crate::protocols::card::{Item, LockState};
use crate::words::Text;

/// Lists who waits for a lock when the law breaks, each with the lock's holder and its server.
fn queued(damage: &Damage<'_>) -> Vec<[NodeId; 3]> {
    let world = damage.facts.run.branch().world(damage.step);
    let mut queued = Vec::new();
    for server in world.world().node_ids() {
        let card = world.card(server).unwrap_or_default();
        for item in card.memory.iter().chain(&card.disk) {
            if let Item::Lock(LockState { holder: Some(holder), waiting, .. }) = item {
                queued.extend(waiting.iter().map(|waiter| [*waiter, *holder, server]));
            }
        }
    }
    queued
}

/// Finds a cycle of nodes that wait for each other's locks.
pub(super) fn deadlock(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let (facts, mut waits) = (damage.facts, queued(damage));
    // Only cycles are left once every wait has one before it and one after it.
    for _ in 0..waits.len() {
        let all = waits.clone();
        waits.retain(|[waiter, holder, _]| {
            waiter != holder
                && all.iter().any(|next| next[0] == *holder)
                && all.iter().any(|previous| previous[1] == *waiter)
        });
    }
    if waits.is_empty() || !damage.account.law.is_of_the_end {
        return None;
    }
    let mut waiters = Vec::new();
    for [waiter, holder, server] in waits {
        let mut requests = facts.heard(server, 1, damage.step).into_iter();
        if let Some(request) = requests.rfind(|request| facts.line(*request).from == waiter) {
            let names = [facts.name(waiter), facts.name(holder)];
            let text = facts.say(
                "{} asks, and is left waiting for {}",
                "{} 发出请求，之后一直在等 {}",
                &names,
            );
            outline.say(facts.handled(request)?, KeyKind::Holder, &text);
        }
        if !waiters.contains(&waiter) {
            waiters.push(waiter);
        }
    }
    crate::sorted::sort(&mut waiters);
    Some(facts.say(
        "Deadlock: {} wait for each other",
        "死锁：{} 互相等待",
        &[&facts.list(&waiters)],
    ))
}

/// Finds a crashed or paused node that others need: for its decision, its lock, or its answer.
pub(super) fn for_a_machine_that_is_gone(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    if !damage.account.law.is_of_the_end {
        return None;
    }
    damage.faults.iter().rev().find_map(|fault| waiting_after(damage, fault, outline))
}

fn waiting_after(
    damage: &Damage<'_>,
    fault: &RunFault,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let (facts, index) = (damage.facts, damage.facts.index);
    let is_back = facts.end_of(fault).is_some_and(|end| end <= damage.step);
    let (gone, state) = match fault.action {
        Action::Crash { node, .. } if is_back => {
            (node, Text::new("has crashed and restarted", "已经崩溃重启过"))
        }
        Action::Crash { node, .. } => (node, Text::new("is down", "已经宕机")),
        Action::Pause(node) if !is_back => (node, Text::new("is paused", "一直暂停着")),
        _ => return None,
    };
    let headline = |en, zh, nodes: &[NodeId]| {
        facts.say(en, zh, &[&facts.list(nodes), facts.name(gone), state.say(facts.lang)])
    };
    // The lanes that have had such a claim about the node ever since it was away, each with the claim's first step.
    let claiming = |kinds: &[Claimed]| -> (Vec<NodeId>, Vec<usize>) {
        let mut claims = index.claims(damage.step).clone();
        claims.retain(|claim| {
            claim.whose == gone && claim.lane != gone && kinds.contains(&claim.kind)
        });
        claims.dedup_by_key(|claim| claim.lane);
        let since = |claim| (1..=damage.step).rfind(|step| !index.claims(step - 1).contains(claim));
        let claims = claims.iter().filter_map(|claim| Some((claim.lane, since(claim)?)));
        claims.filter(|(_, since)| facts.end_of(fault).is_none_or(|end| *since < end)).unzip()
    };
    let (banks, promises) = claiming(&[Claimed::InDoubt, Claimed::Reserved, Claimed::Undoable]);
    if !banks.is_empty() {
        for step in promises {
            outline.tell(step);
            index.sent_between(step, step).for_each(|vote| outline.draw_message(vote));
        }
        return Some(headline(
            "{} must wait for a decision from {}, which {}",
            "{} 只能等 {} 的决定，可它{}",
            &banks,
        ));
    }
    let (servers, grants) = claiming(&[Claimed::OnRecord]);
    if let (Some(server), Some(grant)) = (servers.first(), grants.first()) {
        outline.tell(*grant);
        let later = facts.heard(*server, fault.step.max(*grant) + 1, damage.step);
        if let Some(request) = later.into_iter().find(|request| facts.line(*request).from != gone) {
            let refusal = facts.reply(request).filter(|reply| facts.handled(*reply).is_some());
            outline.draw_message(request);
            outline.tell(facts.handled(refusal.unwrap_or(request))?);
        }
        return Some(headline(
            "The lock at {} still belongs to {}, which {}",
            "{} 上的锁仍在 {} 名下，可它{}",
            &servers,
        ));
    }
    if is_back {
        return None;
    }
    // A reply to the node is no sign that anybody waits for it.
    let mut unheard: Vec<usize> = index.sent_between(1, damage.step).collect();
    unheard.retain(|message| {
        let line = facts.line(*message);
        line.to == gone
            && line.ended.is_none_or(|(step, _)| step as usize > fault.step)
            && index.arrival(facts.sent(*message)).is_none_or(|request| request.from != gone)
    });
    let request =
        *unheard.iter().min_by_key(|message| facts.is_outside(facts.line(**message).from))?;
    let text = facts.about(
        request,
        "{1} sends {0} to {2}, and gets no answer",
        "{1} 向 {2} 发出{0}，没有得到响应",
        &[],
    );
    outline.say(facts.sent(request), KeyKind::Decision, &text);
    outline.draw_message(request);
    Some(headline(
        "{} needs an answer from {}, which {}",
        "{} 需要 {} 的响应，可它{}",
        &[facts.line(request).from],
    ))
}
