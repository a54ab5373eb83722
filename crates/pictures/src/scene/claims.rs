//! Compares the nodes' claims to find false beliefs, for both the timeline and the stage.

use faultline_arenas::ledger::{Cents, Claim, Claimed, PaymentId};
use faultline_engine::Index;
use faultline_kernel::NodeId;

/// A claim, judged against all others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClaimStatus {
    /// The lock service records the node as the holder.
    OnRecord,
    Believes,
    /// A worker believes that it holds the lock, but is wrong or is not the only worker to believe so.
    BelievesBut(Contradiction),
    /// A bank waits for a decision.
    InDoubt,
    Reserved,
    /// A bank has done its part, and can still undo that part.
    Undoable,
    /// A worker has this task.
    WorksOn(PaymentId),
    /// A worker has this task, and so does the given other worker.
    BothWorkOn(PaymentId, NodeId),
    /// A replica recognises a leader, possibly itself, in this term.
    Leads(u32),
    /// A node believes that it leads this term, but the given node has taken over.
    Replaced(u32, NodeId),
    /// A balance.
    Shows(Cents),
    /// A stale copy of a balance, and the current balance.
    ShowsBut(Cents, Cents),
}

impl ClaimStatus {
    /// Returns the claim as its own node sees it, without what contradicts it.
    pub(crate) fn unjudged(self) -> ClaimStatus {
        match self {
            ClaimStatus::BelievesBut(_) => ClaimStatus::Believes,
            ClaimStatus::BothWorkOn(task, _) => ClaimStatus::WorksOn(task),
            ClaimStatus::Replaced(term, _) => ClaimStatus::Leads(term),
            ClaimStatus::ShowsBut(balance, _) => ClaimStatus::Shows(balance),
            status => status,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Contradiction {
    OnRecord(NodeId),
    Nobody,
    Also(NodeId),
    LeaseOver,
}

/// A judged claim: the node that makes it, the node that it is about, and its status.
pub(crate) type Content = (NodeId, NodeId, ClaimStatus);

/// Tells from the first changes of a run's claims whether a service keeps the lock.
pub(crate) fn is_served(index: &Index) -> bool {
    let mut first = index.claim_changes().iter().take(64);
    first.any(|(_, claims)| Claimed::OnRecord.among(claims).next().is_some())
}

/// Judges the claims of one moment. `served` says whether a service keeps the lock.
pub(crate) fn contents(claims: &[Claim], served: bool) -> Vec<Content> {
    let content = |claim: &Claim| {
        let says = match claim.kind {
            Claimed::OnRecord => ClaimStatus::OnRecord,
            Claimed::Believed => contradiction(claims, claim.lane, served)
                .map_or(ClaimStatus::Believes, ClaimStatus::BelievesBut),
            Claimed::InDoubt => ClaimStatus::InDoubt,
            Claimed::Reserved => ClaimStatus::Reserved,
            Claimed::Undoable => ClaimStatus::Undoable,
            Claimed::WorksOn(task) => works_on(claims, claim, task),
            Claimed::Leads(term) => leads(claims, claim, term),
            Claimed::Shows(balance) => shows(claims, claim, balance),
            Claimed::Held | Claimed::Breaks(_) => return None,
        };
        Some((claim.lane, claim.whose, says))
    };
    claims.iter().filter_map(content).collect()
}

fn works_on(claims: &[Claim], claim: &Claim, task: PaymentId) -> ClaimStatus {
    let mut others = claim.kind.among(claims).filter(|other| other.lane != claim.lane);
    others
        .next()
        .map_or(ClaimStatus::WorksOn(task), |other| ClaimStatus::BothWorkOn(task, other.lane))
}

/// Judges a claim of leadership. Only an outdated leader is marked as replaced, not its followers.
fn leads(claims: &[Claim], claim: &Claim, term: u32) -> ClaimStatus {
    let replaces = |other: &&Claim| match other.kind {
        Claimed::Leads(later) => later > term || later == term && other.whose != claim.whose,
        _ => false,
    };
    match claims.iter().find(replaces) {
        Some(other) if claim.lane == claim.whose => ClaimStatus::Replaced(term, other.whose),
        _ => ClaimStatus::Leads(term),
    }
}

fn shows(claims: &[Claim], claim: &Claim, balance: Cents) -> ClaimStatus {
    let original = claims.iter().find_map(|it| match it.kind {
        Claimed::Shows(original) if it.lane == claim.whose => Some(original),
        _ => None,
    });
    let differs = original.filter(|original| *original != balance);
    differs.map_or(ClaimStatus::Shows(balance), |original| ClaimStatus::ShowsBut(balance, original))
}

/// Finds what contradicts a worker's belief that it holds the lock.
/// A service's record overrides the worker's own lease. Without a service, two believers contradict each other.
fn contradiction(claims: &[Claim], worker: NodeId, served: bool) -> Option<Contradiction> {
    let is_on_record =
        |worker: NodeId| Claimed::OnRecord.among(claims).any(|record| record.whose == worker);
    if served && !is_on_record(worker) {
        let other = Claimed::OnRecord.among(claims).next();
        return Some(
            other.map_or(Contradiction::Nobody, |record| Contradiction::OnRecord(record.whose)),
        );
    }
    let believers = Claimed::Believed.among(claims).map(|claim| claim.lane);
    let mut others = believers.filter(|other| *other != worker);
    if let Some(other) = others.find(|other| !served || is_on_record(*other)) {
        return Some(Contradiction::Also(other));
    }
    let holds = Claimed::Held.among(claims).any(|claim| claim.lane == worker);
    (!served && !holds).then_some(Contradiction::LeaseOver)
}
