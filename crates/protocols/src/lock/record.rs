//! Reports who holds the lock according to its server, and emits events when the holder changes.

use faultline_arenas::actor::{Actor, Cx};
use faultline_arenas::ledger::{Claim, Claimed, Score};
use faultline_arenas::lock::{ORDER, call, event};
use faultline_kernel::NodeId;

/// Adds the holder that `server` has on record to the score, for the laws and the timeline's bars.
pub(super) fn report(server: NodeId, holder: Option<NodeId>, score: &mut Score) {
    let claim = |whose| Claim { lane: server, kind: Claimed::OnRecord, whose };
    score.claims.extend(holder.map(claim));
}

/// Emits a grant or a deletion if the holder has changed. Not to be used when a lease expires.
pub(super) fn changes(before: Option<NodeId>, now: Option<NodeId>, cx: &mut Cx<impl Actor>) {
    match (before, now) {
        (Some(holder), None) => deletes(holder, cx),
        (_, Some(holder)) if before != now => grants(holder, cx),
        _ => {}
    }
}

/// Emits events if the head of a lock's queue has changed: calls `goes` for the old holder, to report why
/// it left, and then reports the grant to the new one.
pub(super) fn advances<A: Actor>(
    before: Option<NodeId>,
    now: Option<NodeId>,
    goes: fn(NodeId, &mut Cx<A>),
    cx: &mut Cx<A>,
) {
    if before != now {
        before.into_iter().for_each(|holder| goes(holder, cx));
        now.into_iter().for_each(|holder| grants(holder, cx));
    }
}

pub(super) fn grants(holder: NodeId, cx: &mut Cx<impl Actor>) {
    cx.happens(event::GRANTS.of([ORDER.into(), holder.into()]));
}

/// Emits the events for the expiry of `holder`'s lease.
pub(super) fn expires(holder: NodeId, cx: &mut Cx<impl Actor>) {
    cx.happens(call::EXPIRE.asked(holder, vec![holder.0.into()]));
    cx.happens(call::EXPIRE.done(holder, vec![]));
    cx.happens(event::EXPIRES.of([ORDER.into()]));
}

/// Emits the event for the deletion of `holder`'s lock, whoever requested it.
pub(super) fn deletes(holder: NodeId, cx: &mut Cx<impl Actor>) {
    cx.happens(event::DELETES.of([ORDER.into(), holder.into()]));
}
