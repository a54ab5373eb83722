//! Who holds the lock according to its server. Servers tell when that changes.

use super::{ORDER, call, event};
use crate::kernel::NodeId;
use crate::ledger::{Claim, Claimed, Score};
use crate::protocols::actor::{Actor, Cx};

/// For the laws, and the bars on the diagram.
pub(super) fn report(server: NodeId, holder: Option<NodeId>, score: &mut Score) {
    let claim = |whose| Claim { lane: server, kind: Claimed::OnRecord, whose };
    score.claims.extend(holder.map(claim));
}

/// The holder has changed, if it has, and not because its lease is over.
pub(super) fn changes(before: Option<NodeId>, now: Option<NodeId>, cx: &mut Cx<impl Actor>) {
    match (before, now) {
        (Some(holder), None) => deletes(holder, cx),
        (_, Some(holder)) if before != now => grants(holder, cx),
        _ => {}
    }
}

/// The first in a queue may have gone, for this reason, and the next one has its turn.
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

/// The holder's lease is over, and the lock is free.
pub(super) fn expires(holder: NodeId, cx: &mut Cx<impl Actor>) {
    cx.happens(call::EXPIRE.asked(holder, vec![holder.0.into()]));
    cx.happens(call::EXPIRE.done(holder, vec![]));
    cx.happens(event::EXPIRES.of([ORDER.into()]));
}

/// Somebody has ended the holder's lock.
pub(super) fn deletes(holder: NodeId, cx: &mut Cx<impl Actor>) {
    cx.happens(event::DELETES.of([ORDER.into(), holder.into()]));
}
