//! What the adversary may do, and how often.

use std::fmt;

pub use faultline_arenas::fault::Fault;
pub use faultline_arenas::timeouts::Timeouts;
use faultline_kernel::{NodeId, Span};

use crate::catalog::Setup;
use crate::own_code::program::longest_timer;

/// A number of faults for each kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Faults([u8; Fault::ALL.len()]);

impl Faults {
    /// Zero faults of every kind.
    pub const NONE: Faults = Faults([0; Fault::ALL.len()]);

    /// Sets the number for one kind of fault.
    #[must_use]
    pub const fn with(mut self, fault: Fault, most: u8) -> Faults {
        self.0[fault as usize] = most;
        self
    }

    /// Returns the number for one kind of fault.
    pub const fn of(self, fault: Fault) -> u8 {
        self.0[fault as usize]
    }

    /// Caps the number of each kind at `most`. The total may still be higher.
    #[must_use]
    pub fn at_most(self, most: u8) -> Faults {
        Faults(self.0.map(|one| one.min(most)))
    }

    /// Adds the fault that a turn has cost, if any.
    pub(super) fn and(self, cost: BudgetCost) -> Faults {
        match cost {
            BudgetCost::Fault(fault) => self.with(fault, self.of(fault).saturating_add(1)),
            BudgetCost::Nothing | BudgetCost::Timer => self,
        }
    }

    /// Lists the kinds of fault whose count is not zero.
    pub(crate) fn kinds(self) -> impl Iterator<Item = Fault> + Clone {
        Fault::ALL.into_iter().filter(move |fault| self.of(*fault) > 0)
    }

    /// Adds up the numbers of all kinds, to at most 255.
    pub fn total(self) -> u8 {
        self.0.iter().fold(0, |total, one| total.saturating_add(*one))
    }
}

impl fmt::Display for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut said = false;
        for fault in self.kinds() {
            let (count, (one, several)) = (self.of(fault), fault.words());
            f.write_str(if said { ", " } else { "" })?;
            write!(f, "{count} {}", if count == 1 { one } else { several })?;
            said = true;
        }
        if said { Ok(()) } else { f.write_str("no fault") }
    }
}

/// The kind of search: with or without time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Way {
    /// A search without clocks: any message may arrive next, and any timer may fire.
    Asynchronous {
        /// The maximum number of timers that fire in a run.
        timers: u16,
    },
    /// A search in which messages and timers occur when they are due, unless a fault interferes.
    Timed {
        /// The maximum number of faults in a run, of all kinds together.
        faults: u8,
    },
}

/// The limits of a search. Its result only holds within them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bounds {
    /// The search's treatment of time: timed or asynchronous.
    pub way: Way,
    /// The maximum number of faults of each kind in one run.
    pub faults: Faults,
    /// The nodes that may crash, pause or have a wrong clock, or `None` if all nodes may.
    pub victims: Option<Vec<NodeId>>,
    /// The maximum number of messages in flight. The search cuts off runs that exceed it.
    pub under_way: u16,
    /// The period from the start of a timed search in which faults may begin and end. After it, a fault ends only if
    /// nothing else can happen.
    pub within: Span,
    /// Whether the last request is also tried at every moment, in runs with at most one fault. Otherwise all requests
    /// come at the start.
    pub any_time: bool,
}

impl Bounds {
    /// The default limit on messages in flight. Without a limit, the retries of a node that nobody hears would make the
    /// search infinite.
    pub const UNDER_WAY: u16 = 12;

    /// The default period for faults, in which a pause can outlast a lease of 30 seconds.
    pub const WITHIN: Span = Span::s(60);

    /// Allows at most `faults` faults of processes, links and messages, and none of clocks.
    pub fn timed(faults: u8) -> Bounds {
        let of_clocks = |fault| matches!(fault, Fault::Jump | Fault::Skew);
        let allow = |allowed: Faults, fault| allowed.with(fault, faults);
        let faults_of = Fault::ALL.into_iter().filter(|fault| !of_clocks(*fault));
        Bounds {
            way: Way::Timed { faults },
            faults: faults_of.fold(Faults::NONE, allow),
            victims: None,
            under_way: Bounds::UNDER_WAY,
            within: Bounds::WITHIN,
            any_time: false,
        }
    }

    /// Allows any order of events, at most `timers` timers to fire, and no fault.
    pub fn asynchronous(timers: u16) -> Bounds {
        Bounds {
            way: Way::Asynchronous { timers },
            faults: Faults::NONE,
            victims: None,
            under_way: u16::MAX,
            within: Bounds::WITHIN,
            any_time: false,
        }
    }

    /// Returns a value for [`Bounds::within`] with which a fault can outlast every time-out.
    ///
    /// Takes a [`Setup`] or its [`Settings`](faultline_arenas::settings::Settings). The timers of a Python program are
    /// included only if a setup is passed.
    pub fn outlasting(timeouts: &impl Timeouts) -> Span {
        let longest = timeouts.longest_timeout();
        (longest + longest).max(Span::s(20))
    }

    /// Allows at most `most` faults of this kind.
    #[must_use]
    pub fn with(mut self, fault: Fault, most: u8) -> Bounds {
        self.faults = self.faults.with(fault, most);
        self
    }

    /// Tells whether `node` may crash, pause or have a wrong clock.
    pub fn may_suffer(&self, node: NodeId) -> bool {
        self.victims.as_ref().is_none_or(|victims| victims.contains(&node))
    }

    pub(super) fn budget(&self) -> Budget {
        let (faults, timers) = match self.way {
            Way::Asynchronous { timers } => (self.faults.total(), timers),
            Way::Timed { faults } => (faults, 0),
        };
        Budget {
            faults,
            of_kind: self.faults.at_most(faults),
            timers,
            time: self.within,
            faults_end: false,
        }
    }
}

impl Timeouts for Setup {
    fn longest_timeout(&self) -> Span {
        self.settings.longest_timeout().max(longest_timer(self))
    }
}

/// The faults, timers and time that the adversary has left. The budget is part of the search state, since it decides
/// what can still happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Budget {
    /// The number of faults left, of all kinds together.
    faults: u8,
    of_kind: Faults,
    timers: u16,
    /// The remaining time in which faults can begin and end.
    time: Span,
    /// Whether every fault must end before `time` runs out.
    pub(super) faults_end: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum BudgetCost {
    /// An ordinary step, or the end of a fault.
    Nothing,
    Fault(Fault),
    /// A timer that the adversary fires in an asynchronous search.
    Timer,
}

impl Budget {
    #[inline]
    pub(super) fn allows(&self, cost: BudgetCost, times: u16) -> bool {
        match cost {
            BudgetCost::Nothing => true,
            BudgetCost::Fault(fault) => u16::from(self.of_kind.of(fault)) >= times,
            BudgetCost::Timer => self.timers >= times,
        }
    }

    /// Tells whether the budget covers both costs together.
    pub(super) fn allows_both(&self, one: BudgetCost, other: BudgetCost) -> bool {
        match (one, other) {
            (BudgetCost::Fault(_), BudgetCost::Fault(_)) if self.faults < 2 => false,
            _ if one == other => self.allows(one, 2),
            _ => self.allows(one, 1) && self.allows(other, 1),
        }
    }

    #[inline]
    pub(super) fn is_over(&self) -> bool {
        self.time.is_zero()
    }

    /// Tells whether an active fault may continue while `wait` passes.
    #[inline]
    pub(super) fn lets_fault_last(&self, wait: Span) -> bool {
        !self.faults_end || wait < self.time
    }

    #[inline]
    pub(super) fn time(&self) -> Span {
        self.time
    }

    #[inline]
    pub(super) fn has_faults(&self) -> bool {
        self.faults > 0
    }

    /// Returns the faults that are left, in all and by kind, for a fingerprint.
    #[inline]
    pub(super) fn faults(&self) -> (u8, u64) {
        (self.faults, u64::from_le_bytes(self.of_kind.0))
    }

    /// Returns the budget after the time `by` has passed. If no fault can begin or end any more, the time and the
    /// faults are set to zero, so that equivalent states are equal.
    pub(super) fn elapse(self, by: Span, has_open_fault: impl FnOnce() -> bool) -> Budget {
        let time = self.time.minus(by);
        if time.is_zero() || (self.faults == 0 && !has_open_fault()) {
            return Budget { faults: 0, of_kind: Faults::NONE, time: Span::ZERO, ..self };
        }
        Budget { time, ..self }
    }

    /// Deducts `cost`, or returns `None` if the budget does not cover it. Caps each kind of fault at the remaining
    /// total, so that budgets that allow the same faults are equal.
    #[inline]
    pub(super) fn spend(self, cost: BudgetCost) -> Option<Budget> {
        if !self.allows(cost, 1) {
            return None;
        }
        Some(match cost {
            BudgetCost::Nothing => self,
            BudgetCost::Timer => Budget { timers: self.timers - 1, ..self },
            BudgetCost::Fault(fault) => {
                let faults = self.faults.saturating_sub(1);
                let of_kind = self.of_kind.with(fault, self.of_kind.of(fault) - 1);
                Budget { faults, of_kind: of_kind.at_most(faults), ..self }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_are_said_as_one_would() {
        assert_eq!(Faults::NONE.to_string(), "no fault");
        let faults = Faults::NONE.with(Fault::Drop, 1).with(Fault::Crash, 2);
        assert_eq!(faults.to_string(), "2 crashes, 1 drop");
    }

    #[test]
    fn a_budget_pays_for_a_kind_and_for_all_together() {
        let budget = Bounds::timed(2).with(Fault::Crash, 1).budget();
        let (crash, pause) = (BudgetCost::Fault(Fault::Crash), BudgetCost::Fault(Fault::Pause));
        let after = budget.spend(crash).expect("one crash");
        assert_eq!(after.spend(crash), None);
        let empty = after.spend(pause).expect("one more fault");
        assert!(Fault::ALL.iter().all(|fault| empty.spend(BudgetCost::Fault(*fault)).is_none()));
        assert_eq!(Some(empty), budget.spend(pause).and_then(|budget| budget.spend(crash)));
    }
}
