//! Splits a search into a safety question and a liveness question, for when the user names no law.
//!
//! Safety laws say what must never happen, and liveness laws what must happen in the end (Lamport, "Proving the
//! Correctness of Multiprocess Programs", 1977). Safety must hold under every fault. Liveness cannot: if the bank
//! crashes and never restarts, no lock gets the order paid. That one crash would make correct and faulty locks fail
//! alike.
//!
//! So liveness is checked only under faults after which other nodes can and must continue ([`Bounds::leaving_others`]).
//! Some but not all workers may crash, or a minority of the replicas, and messages may be lost, duplicated or late.
//! Pauses, cuts and slow wires are left out because they may last for ever, and clock faults because the gateway would
//! give up.

use std::cmp::Ordering;

use faultline_arenas::Role;
use faultline_arenas::ledger::Law;
use faultline_checker::Statistics;
use faultline_kernel::NodeId;

use super::{Answer, Bounds, Fault, Faults, Outcome, Question, Way};
use crate::run::timeline::Timeline;

const LEAVE_OTHERS: [Fault; 4] = [Fault::Crash, Fault::Drop, Fault::Duplicate, Fault::Delay];

/// Nodes that can take over each other's work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Team {
    pub members: Vec<NodeId>,
    /// The minimum number of members that are needed to make progress.
    pub enough: usize,
}

impl Team {
    pub fn of(run: &Timeline) -> Team {
        let voters =
            [Role::Replica, Role::Acceptor].map(|role| run.world().nodes_as(role)).concat();
        if voters.is_empty() {
            Team { members: run.world().nodes_as(Role::Worker), enough: 1 }
        } else {
            Team { enough: voters.len() / 2 + 1, members: voters }
        }
    }
}

/// Tells whether a search should try the last of several requests at every moment. It should not with replicas, where
/// that takes ten times as long, or with interleaved statements, where it adds no runs.
pub fn tries_any_time(run: &Timeline) -> bool {
    let world = run.world();
    let are_several = world.commands().len() > 1 || run.awaits_second_click();
    are_several && world.nodes_as(Role::Replica).is_empty() && !world.interleaves()
}

pub fn leaves_others(fault: Fault) -> bool {
    LEAVE_OTHERS.contains(&fault)
}

impl Bounds {
    /// Restricts these bounds to the faults that `team` must tolerate: crashes that leave enough members running, and
    /// lost, duplicated and late messages.
    #[must_use]
    pub(crate) fn leaving_others(&self, team: &Team) -> Bounds {
        let victims: Vec<NodeId> =
            team.members.iter().copied().filter(|member| self.may_suffer(*member)).collect();
        // If enough members are exempt from faults, the others may crash any number of times.
        let spare = team.members.len().saturating_sub(team.enough);
        let crashes = match victims.len() {
            0 => 0,
            some if some <= spare => u8::MAX,
            _ => u8::try_from(spare).unwrap_or(u8::MAX),
        };
        let keep = |kept: Faults, fault| kept.with(fault, self.faults.of(fault));
        let faults = LEAVE_OTHERS.into_iter().fold(Faults::NONE, keep);
        let faults = faults.with(Fault::Crash, faults.of(Fault::Crash).min(crashes));
        let way = match self.way {
            Way::Timed { faults: all } => Way::Timed { faults: all.min(faults.total()) },
            without_time @ Way::Asynchronous { .. } => without_time,
        };
        let dies = faults.of(Fault::Crash) > 0;
        let who = if dies { Some(victims) } else { self.victims.clone() };
        Bounds { way, faults, victims: who, ..*self }
    }
}

impl Question {
    /// Splits the question in two: first the safety laws, then the liveness laws under fewer faults. Returns a single
    /// question if a second would check nothing new.
    pub fn in_turn(self, team: &Team) -> Vec<Question> {
        let bounds = self.bounds.leaving_others(team);
        self.split(bounds)
    }

    /// Moves the liveness laws into a second question with these `bounds`.
    pub(super) fn split(self, bounds: Bounds) -> Vec<Question> {
        let laws = self.laws.iter().copied();
        let (in_the_end, never): (Vec<Law>, Vec<Law>) = laws.partition(|law| law.is_of_the_end);
        let none = matches!(self.bounds.way, Way::Timed { faults: 0 });
        if in_the_end.is_empty() || matches!(self.bounds.way, Way::Asynchronous { .. }) || none {
            return vec![self];
        }
        let last = Question { bounds, laws: in_the_end, ..self.clone() };
        if never.is_empty() { vec![last] } else { vec![Question { laws: never, ..self }, last] }
    }
}

impl Answer {
    /// Combines the answers to several questions. The result is broken if any answer is broken, and otherwise
    /// unfinished if any is unfinished. Returns `None` if `answers` is empty.
    pub fn of_all(answers: Vec<Answer>) -> Option<Answer> {
        answers.into_iter().reduce(Answer::and)
    }

    fn and(self, next: Answer) -> Answer {
        let rank = |answer: &Answer| match answer.outcome {
            Outcome::Holds => 0,
            Outcome::Unfinished(_) => 1,
            Outcome::Broken(_) => 2,
        };
        let (one, other) = (self.progress, next.progress);
        let progress = super::Progress {
            faults: one.faults.max(other.faults),
            any_time: one.any_time || other.any_time,
            statistics: together(one.statistics, other.statistics),
        };
        let (outcome, proved) = match rank(&next).cmp(&rank(&self)) {
            Ordering::Greater => (next.outcome, next.proved),
            Ordering::Equal => (self.outcome, self.proved.min(next.proved)),
            Ordering::Less => (self.outcome, self.proved),
        };
        Answer { outcome, proved, progress, happened: self.happened.and(next.happened) }
    }
}

/// Adds up the statistics of two searches, but takes the maximum of their depth and of their memory.
pub(super) fn together(one: Statistics, other: Statistics) -> Statistics {
    Statistics {
        distinct: one.distinct + other.distinct,
        generated: one.generated + other.generated,
        outside: one.outside + other.outside,
        followed: one.followed + other.followed,
        frontier: one.frontier + other.frontier,
        depth: one.depth.max(other.depth),
        bytes: one.bytes.max(other.bytes),
    }
}
