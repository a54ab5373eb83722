//! The data that a timeline stores for every step, so that drawing it needs no replay: times, events, messages, and
//! every change of claims, bookings and node health.

mod messages;
mod postings;
mod record;
mod scorecard;
mod under_way;

use std::rc::Rc;

use faultline_arenas::ledger::{Claim, Law, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::{Event, Health};
use faultline_kernel::{NodeId, Refusal, Span};

use super::instruction::Instruction;
use super::news::News;
use super::repeats::FreshSteps;
pub use messages::MessageLine;
pub use postings::Posting;
pub(crate) use scorecard::Scorecard;
use under_way::Traffic;
pub use under_way::UnderWay;

/// A rule whose instruction was refused when its time came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Misfire {
    pub step: u32,
    /// The line in the script; 0 if none.
    pub line: u32,
    pub instruction: Instruction,
    pub why: Refusal,
}

/// The times, events, messages and state changes of a branch, by step. Steps count from 1. A step includes the wait
/// before it, and a value stored for a step holds from the end of that step.
#[derive(Clone, Debug)]
pub struct Index {
    times: Vec<Span>,
    nodes: Vec<Option<NodeId>>,
    events: Vec<(u32, Event)>,
    remarks: Vec<(u32, Remark)>,
    /// All messages, in the order in which they were sent.
    messages: Vec<MessageLine>,
    /// Messages that left the network: the step, and the index in `messages`. In the order of
    /// leaving.
    arrivals: Vec<(u32, u32)>,
    under_way: UnderWay,
    /// Every change of `under_way`, so that it can be rebuilt for any step without a replay.
    traffic: Vec<(u32, Traffic)>,
    claims: Vec<(u32, Vec<Claim>)>,
    /// Each entry has all payments so far, so branches share the entries.
    postings: Vec<(u32, Rc<[Posting]>)>,
    /// The steps in which a node dropped a payment that it had booked.
    losses: Vec<u32>,
    healths: Vec<(u32, Vec<Health>)>,
    /// The steps at which laws broke. A law breaks again only after a recovery.
    breaks: Vec<(Law, u32)>,
    /// The steps at which a broken liveness law held again, for example because a node recovered.
    recoveries: Vec<(Law, u32)>,
    misfires: Vec<Misfire>,
    /// The steps in the middle of which a node crashed.
    mid_step_crashes: Vec<(u32, NodeId)>,
    /// The notable steps, which a summary of the run would show.
    news: Vec<(u32, News)>,
    fresh: FreshSteps,
    /// The steps that send a heartbeat or a ping.
    heartbeats: Vec<u32>,
    scorecard: Scorecard,
}

impl Index {
    pub fn len(&self) -> usize {
        self.times.len()
    }

    pub fn is_empty(&self) -> bool {
        self.times.is_empty()
    }

    /// Returns the time of `step` since the start of the run, or zero if there is no such step.
    pub fn time(&self, step: usize) -> Span {
        step.checked_sub(1).and_then(|at| self.times.get(at)).copied().unwrap_or(Span::ZERO)
    }

    pub fn node(&self, step: usize) -> Option<NodeId> {
        step.checked_sub(1).and_then(|at| self.nodes.get(at)).copied().flatten()
    }

    pub fn events(&self) -> &[(u32, Event)] {
        &self.events
    }

    /// Returns the events of the steps `first..=last`.
    pub fn events_between(&self, first: usize, last: usize) -> &[(u32, Event)] {
        between(&self.events, first, last, |(step, _)| *step)
    }

    pub fn remarks_between(&self, first: usize, last: usize) -> &[(u32, Remark)] {
        between(&self.remarks, first, last, |(at, _)| *at)
    }

    pub fn is_news(&self, step: usize) -> bool {
        self.news.binary_search_by_key(&step, |(step, _)| *step as usize).is_ok()
    }

    pub fn sends_heartbeat(&self, step: usize) -> bool {
        self.heartbeats.binary_search(&(step as u32)).is_ok()
    }

    /// Counts the consecutive repetitive steps that end at `step`: heartbeats, polls and retries that resemble earlier
    /// ones.
    pub fn repeats(&self, step: usize) -> usize {
        self.fresh.repeats(step)
    }

    /// Returns whether a step is notable, or sends a message whose arrival is notable.
    pub fn makes_news(&self, step: usize) -> bool {
        let sent = &self.messages[self.sent_between(step, step)];
        let mut arrivals = sent.iter().filter_map(|line| line.ended);
        self.is_news(step) || arrivals.any(|(at, _)| self.is_news(at as usize))
    }

    pub fn is_paused(&self, node: NodeId, step: usize) -> bool {
        since(&self.healths, step).get(node.index()) == Some(&Health::Paused)
    }

    /// Returns the first step that happens later than `time`.
    pub fn first_after(&self, time: Span) -> usize {
        self.times.partition_point(|at| *at <= time) + 1
    }

    /// Returns whether a node ever takes a step, is sent a message, or starts with a claim.
    pub fn takes_part(&self, node: NodeId) -> bool {
        self.nodes.contains(&Some(node))
            || self.messages.iter().any(|line| line.to == node)
            || self.claims(0).iter().any(|claim| claim.lane == node)
    }

    pub fn under_way(&self) -> &UnderWay {
        &self.under_way
    }

    pub fn claims(&self, step: usize) -> &Vec<Claim> {
        since(&self.claims, step)
    }

    pub fn claim_changes(&self) -> &[(u32, Vec<Claim>)] {
        &self.claims
    }

    pub fn posting_changes(&self) -> &[(u32, Rc<[Posting]>)] {
        &self.postings
    }

    /// Lists the steps among `first..=last` in which a node dropped a payment, as a replica does from its log.
    pub fn losses_between(&self, first: usize, last: usize) -> &[u32] {
        between(&self.losses, first, last, |step| *step)
    }

    pub fn health_changes(&self) -> &[(u32, Vec<Health>)] {
        &self.healths
    }

    pub fn broken_at(&self, law: Law) -> Option<u32> {
        self.breaks.iter().find(|(known, _)| *known == law).map(|(_, step)| *step)
    }

    pub fn breaks(&self) -> &[(Law, u32)] {
        &self.breaks
    }

    /// Lists the laws that are still broken at `step`, each with the step that broke it.
    pub fn standing_breaks(&self, step: usize) -> impl Iterator<Item = &(Law, u32)> {
        self.breaks.iter().filter(move |(law, broken)| {
            let since = *broken as usize..=step;
            let mends =
                |(mended, at): &(Law, u32)| mended == law && since.contains(&(*at as usize));
            !since.is_empty() && !self.recoveries.iter().any(mends)
        })
    }

    /// Returns the score at the last step.
    pub(crate) fn score(&self) -> &Score {
        &self.scorecard.score
    }

    pub(super) fn mid_step_crashes(&self) -> &[(u32, NodeId)] {
        &self.mid_step_crashes
    }

    /// Returns the node that crashed in the middle of a step.
    pub fn crashed_in(&self, step: usize) -> Option<NodeId> {
        Some(between(&self.mid_step_crashes, step, step, |(step, _)| *step).first()?.1)
    }

    pub fn misfires(&self) -> &[Misfire] {
        &self.misfires
    }

    /// Returns the notable steps, which a summary of the run would show, in order.
    pub fn news(&self) -> &[(u32, News)] {
        &self.news
    }
}

/// Returns the value that holds after `step`. `changes` must begin with an entry for step 0.
fn since<T>(changes: &[(u32, T)], step: usize) -> &T {
    let after = changes.partition_point(|(since, _)| *since as usize <= step);
    &changes[after.max(1) - 1].1
}

fn between<T>(all: &[T], first: usize, last: usize, step: impl Fn(&T) -> u32) -> &[T] {
    let start = all.partition_point(|one| (step(one) as usize) < first);
    let end = all.partition_point(|one| step(one) as usize <= last);
    all.get(start..end).unwrap_or(&[])
}
