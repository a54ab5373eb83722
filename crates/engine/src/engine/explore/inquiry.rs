//! What to ask when the user names no law: two questions, one after the other.
//!
//! Some laws say what must never happen, others what must happen in the end (Lamport, "Proving the
//! Correctness of Multiprocess Programs", 1977). The first must hold under every fault. The second
//! cannot: if the bank crashes and never restarts, no lock gets the order paid. Under the same
//! faults, a correct lock and its mistakes would all fail by that one crash.
//!
//! So what must happen in the end is asked only under faults after which others can and must
//! continue ([`Bounds::leaving_others`]): workers crash, but not all of them, or a minority of the replicas,
//! and messages are lost, duplicated or late. Pauses and cuts are left out because they may last for ever, and clock
//! faults because the gateway would give up.

use std::cmp::Ordering;

use super::{Answer, Bounds, Fault, Faults, Outcome, Question, Way};
use crate::checker::Statistics;
use crate::engine::timeline::Timeline;
use crate::kernel::NodeId;
use crate::ledger::Law;
use crate::protocols::Role;

const LEAVE_OTHERS: [Fault; 4] = [Fault::Crash, Fault::Drop, Fault::Duplicate, Fault::Delay];

/// Nodes that can take over each other's work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Team {
    pub members: Vec<NodeId>,
    /// How many of them can go on without the others.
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

/// Whether to try the last of several requests at any moment. Where replicas agree, that takes ten times as long. Where
/// statements interleave, it adds nothing.
pub fn tries_any_time(run: &Timeline) -> bool {
    let world = run.world();
    let are_several = world.commands().len() > 1 || run.awaits_second_click();
    are_several && world.nodes_as(Role::Replica).is_empty() && !world.interleaves()
}

pub fn leaves_others(fault: Fault) -> bool {
    LEAVE_OTHERS.contains(&fault)
}

impl Bounds {
    /// These bounds, with only the faults after which others can continue: as many crashes as leave enough of
    /// the team, and lost, duplicated and late messages.
    #[must_use]
    pub fn leaving_others(&self, team: &Team) -> Bounds {
        let victims: Vec<NodeId> =
            team.members.iter().copied().filter(|member| self.may_suffer(*member)).collect();
        // Those that may not crash live on anyway, so if they are enough, all others may.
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
    /// First what must never happen, then what must happen in the end, under fewer faults. One
    /// question if the other would ask nothing new.
    pub fn in_turn(self, team: &Team) -> Vec<Question> {
        let bounds = self.bounds.leaving_others(team);
        self.split(bounds)
    }

    /// Splits off the laws about the end, as a second question with these `bounds`.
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
    /// Combines the answers to several questions: broken if one is broken, else unfinished if one
    /// is unfinished. `None` if there is none.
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

/// Totals of both searches; for memory, the larger.
fn together(one: Statistics, other: Statistics) -> Statistics {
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
