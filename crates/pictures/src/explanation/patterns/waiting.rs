//! Patterns in which a node waits for another node that will not answer.

use faultline_engine::words::Text;
use faultline_kernel::{Action, NodeId, Span};
use faultline_protocols::card::{Item, LockState};
use faultline_protocols::ledger::Claimed;
use faultline_protocols::lock::event::WAITS;

use super::{Damage, Outline};
use crate::faults::ShownFault;
use crate::key_moments::KeyKind;

/// Lists the waits for locks when the law breaks, each as `[waiter, holder, server]`.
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
    // Remove waits that lack a predecessor or a successor, until only cycles are left.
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
        let mut requests = facts.heard(server, 1, damage.step).into_iter();
        let grant = requests
            .find(|request| facts.line(*request).from == holder)
            .and_then(|request| facts.reply(request));
        grant.into_iter().for_each(|grant| outline.draw_message(grant));
        if !waiters.contains(&waiter) {
            waiters.push(waiter);
        }
    }
    faultline_kernel::sorted::sort(&mut waiters);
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
    fault: &ShownFault,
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
    // Lists the nodes whose claim of these `kinds` about `gone` began before the fault ended and
    // still holds, and the step at which each claim began.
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
        tell_held_lock(damage, outline, *server, gone, *grant);
        return Some(headline(
            "The lock at {} still belongs to {}, which {}",
            "{} 上的锁仍在 {} 名下，可它{}",
            &servers,
        ));
    }
    if is_back {
        return None;
    }
    // Skip replies, as they do not show that anybody waits for the node. A store sends little but replies.
    let mut unheard: Vec<usize> = index.sent_between(1, damage.step).collect();
    unheard.retain(|message| {
        let line = facts.line(*message);
        line.to == gone
            && line.ended.is_none_or(|(step, _)| step as usize > fault.step)
            && index.arrival(facts.sent(*message)).is_none_or(|request| {
                request.from != gone || facts.is_store(gone) && !facts.is_store(line.from)
            })
            && (!facts.is_store(line.from) || facts.is_store(gone))
    });
    let origin = |step| damage.lineage(step).pop();
    let request = *unheard.iter().min_by_key(|message| {
        (
            origin(facts.sent(**message)) != origin(damage.step),
            facts.is_outside(facts.line(**message).from),
        )
    })?;
    let text = facts.about(
        request,
        "{1} sends {0} to {2}, and gets no answer",
        "{1} 向 {2} 发出{0}，没有得到响应",
        &[],
    );
    outline.say(facts.sent(request), KeyKind::Decision, &text);
    outline.draw_message(request);
    Some(headline(
        "{} gets no answer from {}, which {}",
        "{} 等不到 {} 的响应：它{}",
        &[facts.line(request).from],
    ))
}

/// Finds a lock that has been on record for most of the run, for a running worker that does not believe that it holds it.
pub(super) fn for_an_orphaned_lock(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let (facts, index) = (damage.facts, damage.facts.index);
    let claims = index.claims(damage.step);
    let records: Vec<_> = Claimed::OnRecord.among(claims).collect();
    let [record] = records[..] else { return None };
    let is_orphan = |step| {
        index.claims(step).contains(record)
            && Claimed::Believed.among(index.claims(step)).next().is_none()
    };
    let halfway = index.first_after(Span::ms(index.time(damage.step).as_ms() / 2)).min(damage.step);
    let have_ended = damage
        .all_faults()
        .iter()
        .all(|fault| !fault.lasts() || facts.end_of(fault).is_some_and(|end| end < halfway));
    if !damage.account.law.is_of_the_end || !have_ended || !(halfway..=damage.step).all(is_orphan) {
        return None;
    }
    let grant = (1..=halfway).rfind(|step| !index.claims(step - 1).contains(record))?;
    tell_held_lock(damage, outline, record.lane, record.whose, grant);
    Some(facts.say(
        "The lock at {} still belongs to {}, which does not know that",
        "{} 上的锁仍在 {} 名下，它自己却不知道",
        &[facts.name(record.lane), facts.name(record.whose)],
    ))
}

/// Describes the `grant` of a lock, and the next worker's unsuccessful request for that lock.
fn tell_held_lock(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
    server: NodeId,
    holder: NodeId,
    grant: usize,
) {
    let facts = damage.facts;
    outline.tell(grant);
    facts.index.sent_between(grant, grant).for_each(|answer| outline.draw_message(answer));
    let refused = (grant..damage.step)
        .find(|step| facts.event(*step, &[&WAITS]).is_some_and(|event| event.node != holder));
    let mut requests = facts.heard(server, grant + 1, damage.step).into_iter();
    if let Some(refused) = refused {
        outline.tell(refused);
        damage.trigger(refused).into_iter().for_each(|asked| outline.draw_step(asked));
    } else if let Some(request) = requests.find(|request| facts.line(*request).from != holder) {
        outline.draw_message(request);
    }
}
