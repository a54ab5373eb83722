//! Diagnoses a run in which the user's program breaks a law: finds the faults and the lines that caused the breach.

use faultline_arenas::Role;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::event::{CALLS_BANK, CALLS_REDIS, CHARGES, DELETES, EXPIRES, GRANTS};
use faultline_kernel::{Action, NodeId, Span};

use crate::Timeline;
use crate::own_code::program::{Raised, denial, exception, last_exception, line_of};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Diagnosis {
    pub faults: Vec<InjectedFault>,
    /// The fate of the first lock before the law broke.
    pub lock: LockFate,
    /// The first call that ended without an answer: its line, and the name of its timer.
    pub unanswered: Option<(u32, String)>,
    /// What made the gateway ask for a second charge, if no fault did.
    pub retry: Option<Retry>,
    pub flaw: Flaw,
}

/// A way in which `pay` fails after the bank has charged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Retry {
    Raised(Raised),
    /// `pay` returned `False` after this line.
    NotPaid(u32),
}

/// A fault in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InjectedFault {
    Lost(NodeId, NodeId),
    Late(NodeId, NodeId),
    Duplicate(NodeId, NodeId),
    Cut(NodeId, NodeId),
    Crash(NodeId),
    Pause(NodeId),
    Clock(NodeId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LockFate {
    NeverTaken,
    Held,
    Expired,
    Released,
    /// A worker other than the holder deleted the lock.
    Stolen,
    /// Redis crashed and then granted the lock to another worker.
    Forgotten,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Flaw {
    /// One of the two charges had no idempotency key. Holds the line of the last charge without a key.
    NoKey(u32),
    /// The second charge, at this line, used a different idempotency key.
    OtherKey(u32),
    /// The charges carry fencing tokens, but the question at this line, whether the order is paid, does not.
    ReadWithoutToken(u32),
    /// The second charge, at this line, came after the bank had forgotten the key.
    KeyForgotten(u32),
    /// The second charge, at this line, waited for a long lease until the bank had forgotten the key.
    LeaseOutlivesKey(u32),
    /// `pay` returned after this line, but the order is not charged. The other order is.
    SharedByOrders(u32),
    /// `pay` returned after this line, but the order is not charged.
    ReturnsUnpaid(u32),
    /// The lock that this line took is never free again.
    EndlessLock(u32),
    /// The call in this line has no time-out.
    Hangs(u32),
    /// The bank refuses this line's idempotency key, because it was used before with different parameters.
    KeyReused(u32),
    Raises(Raised),
    /// The order stays open, because no attempt of `pay` gets past this line.
    NeverDone(u32),
}

/// Finds the last step up to the breach of `law` in which a server handled a request from `line`.
pub(super) fn last_request_from(run: &Timeline, law: Law, line: u32) -> Option<usize> {
    let end = run.index().broken_at(law).map_or(run.len(), |step| step as usize);
    (1..=end).rfind(|step| RunToBreach { run, end }.caller(*step) == Some(line))
}

/// Diagnoses a run that breaks `law`. Returns `None` if the run has no Python program or no flaw is identified.
pub(super) fn diagnose(run: &Timeline, law: Law) -> Option<Diagnosis> {
    let program = super::program_of(run)?;
    let end = run.index().broken_at(law).map_or(run.len(), |step| step as usize);
    let past = RunToBreach { run, end };
    let lock = past.lock();
    let flaw = if law == Law::AN_ORDER_IS_CHARGED_ONCE {
        past.second_charge()?
    } else if law == Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES {
        let line = line_of(run, run.index().arrival(end)?.sent as usize);
        let line = line.or_else(|| {
            (1..).zip(program.source().lines()).find(|it| it.1.contains("def pay")).map(|it| it.0)
        })?;
        match past.steps(CHARGES.name).next() {
            Some(_) => Flaw::SharedByOrders(line),
            None => Flaw::ReturnsUnpaid(line),
        }
    } else if law == Law::EVERY_ORDER_IS_SETTLED {
        past.standstill()?
    } else {
        return None;
    };
    let faults = past.faults();
    let retry =
        if faults.is_empty() && law == Law::AN_ORDER_IS_CHARGED_ONCE { past.retry() } else { None };
    Some(Diagnosis { faults, lock, unanswered: past.unanswered(), retry, flaw })
}

/// A run up to the step that breaks the law.
struct RunToBreach<'r> {
    run: &'r Timeline,
    end: usize,
}

impl RunToBreach<'_> {
    /// Lists the steps that have the event `verb`.
    fn steps(&self, verb: &str) -> impl DoubleEndedIterator<Item = usize> {
        let events = self.run.index().events_between(1, self.end).iter();
        events.filter(move |(_, event)| event.verb.name == verb).map(|(step, _)| *step as usize)
    }

    /// Returns the program line that sent the request which a server handles in `step`.
    fn caller(&self, step: usize) -> Option<u32> {
        let sent = self.run.index().arrival(step)?.sent as usize;
        let events = self.run.index().events_between(sent, sent).iter();
        events.filter_map(|(_, event)| event.number("line")).next_back().map(|line| line as u32)
    }

    fn faults(&self) -> Vec<InjectedFault> {
        // The director's delays belong to a slow wire, which is one fault.
        let given = self
            .run
            .branch()
            .log()
            .iter()
            .take(self.end)
            .filter(|entry| entry.by != crate::By::Director);
        let actions = given.map(|entry| entry.step.action);
        let fault = |action| match action {
            Action::Drop(at) => Some(InjectedFault::Lost(at.from, at.to)),
            Action::Delay(at, by) if !by.is_zero() => Some(InjectedFault::Late(at.from, at.to)),
            Action::Duplicate(at) => Some(InjectedFault::Duplicate(at.from, at.to)),
            Action::Cut(from, to) => Some(InjectedFault::Cut(from, to)),
            Action::Crash { node, .. } | Action::CrashSending { node, .. } => {
                Some(InjectedFault::Crash(node))
            }
            Action::Pause(node) => Some(InjectedFault::Pause(node)),
            Action::Jump(node, _) | Action::Skew(node, _) => Some(InjectedFault::Clock(node)),
            _ => None,
        };
        actions.filter_map(fault).collect()
    }

    fn lock(&self) -> LockFate {
        let events = self.run.index().events_between(1, self.end).iter();
        let mut events = events.skip_while(|(_, event)| *event.verb != GRANTS);
        let Some((_, granted)) = events.next() else { return LockFate::NeverTaken };
        let holder = granted.number("node");
        let fate = events.find_map(|(step, event)| match event.verb {
            verb if *verb == EXPIRES => Some(LockFate::Expired),
            verb if *verb == GRANTS && event.number("node") != holder => Some(LockFate::Forgotten),
            verb if *verb == DELETES => {
                let by = self.run.index().arrival(*step as usize).map(|it| u64::from(it.from.0));
                Some(if by == holder { LockFate::Released } else { LockFate::Stolen })
            }
            _ => None,
        });
        let redis = self.run.world().nodes_as(Role::Server);
        let has_crashed =
            redis.iter().any(|node| self.faults().contains(&InjectedFault::Crash(*node)));
        // If Redis did not crash, the second grant was for a lock with a different name.
        fate.filter(|fate| has_crashed || *fate != LockFate::Forgotten).unwrap_or(LockFate::Held)
    }

    fn unanswered(&self) -> Option<(u32, String)> {
        (1..=self.end).find_map(|step| {
            let name = self.run.record(step)?.fired.as_ref()?.name.clone();
            let is_failure =
                ["timeout", "reset", "refused", "server-error"].iter().any(|it| name.contains(it));
            if is_failure { Some((line_of(self.run, step)?, name)) } else { None }
        })
    }

    fn retry(&self) -> Option<Retry> {
        (self.steps(CHARGES.name).next()?..self.end).find_map(|step| {
            let not_paid = || Some(Retry::NotPaid(denial(self.run, step)?.line));
            exception(self.run, step).map(Retry::Raised).or_else(not_paid)
        })
    }

    fn second_charge(&self) -> Option<Flaw> {
        let has_key = |step| {
            let record = self.run.record(step);
            record.is_some_and(|it| it.arrived.as_ref().is_some_and(|it| it.text.contains(" key=")))
        };
        if let Some(line) = self.unfenced_read() {
            return Some(Flaw::ReadWithoutToken(line));
        }
        let forgets = |step| self.run.record(step).is_some_and(|it| it.rule == Some("forget"));
        match self.steps(CHARGES.name).rev().take(2).find(|step| !has_key(*step)) {
            Some(step) => self.caller(step).map(Flaw::NoKey),
            None if !(1..self.end).any(forgets) => self.caller(self.end).map(Flaw::OtherKey),
            None if self.has_waited_for_a_lease() => {
                self.caller(self.end).map(Flaw::LeaseOutlivesKey)
            }
            None => self.caller(self.end).map(Flaw::KeyForgotten),
        }
    }

    /// Finds the line in which the second of two fenced charges had asked the bank without its token.
    /// With it, the bank would have refused the first charge, which came after that question.
    fn unfenced_read(&self) -> Option<u32> {
        let request = |step| Some(self.run.record(step)?.arrived.as_ref()?.text.clone());
        let sender = |step| Some(self.run.index().arrival(step)?.from);
        let token = |step| request(step)?.split_once(" fence=")?.1.parse::<u64>().ok();
        let first = self.steps(CHARGES.name).rfind(|step| *step < self.end)?;
        let asked = (1..self.end).rfind(|step| {
            sender(*step) == sender(self.end)
                && request(*step).is_some_and(|text| text.starts_with("GET /orders/"))
        })?;
        let would_fence = asked < first && token(first)? < token(self.end)?;
        if would_fence && token(asked).is_none() { self.caller(asked) } else { None }
    }

    /// Tells whether a lease that expired has lasted for most of the run.
    fn has_waited_for_a_lease(&self) -> bool {
        let time = |step| self.run.index().time(step);
        self.steps(EXPIRES.name).any(|end| {
            let granted = self.steps(GRANTS.name).rfind(|step| *step < end);
            let lease = granted.map_or(Span::ZERO, |step| time(end).minus(time(step)));
            lease + lease > time(self.end)
        })
    }

    fn standstill(&self) -> Option<Flaw> {
        let refuses_key = |step: &usize| {
            self.run
                .record(*step)
                .is_some_and(|it| it.sent.iter().any(|it| it.text.starts_with("4xx key")))
        };
        if let Some(step) = (1..=self.end).find(refuses_key) {
            return self.caller(step).map(Flaw::KeyReused);
        }
        let ended = self.steps(EXPIRES.name).chain(self.steps(DELETES.name)).max();
        let granted = self.steps(GRANTS.name).next_back().filter(|step| Some(*step) > ended);
        let worker_steps =
            (1..=self.end).rev().filter_map(|step| Some((step, line_of(self.run, step)?)));
        // A call hangs if its worker has not crashed, but takes no further step while the run continues.
        let mut calls = self.steps(CALLS_BANK.name).chain(self.steps(CALLS_REDIS.name));
        let hangs = calls.find(|step| {
            let node = self.run.index().node(*step);
            let is_last = worker_steps
                .clone()
                .all(|(later, _)| later <= *step || self.run.index().node(later) != node);
            let has_crashed =
                node.is_some_and(|node| self.faults().contains(&InjectedFault::Crash(node)));
            is_last && !has_crashed && *step + 2 < self.end
        });
        let line = |step| {
            self.run
                .index()
                .events_between(step, step)
                .iter()
                .rev()
                .find_map(|it| it.1.number("line"))
        };
        (hangs.and_then(line).map(|line| Flaw::Hangs(line as u32)))
            .or_else(|| granted.and_then(|step| self.caller(step)).map(Flaw::EndlessLock))
            .or_else(|| last_exception(self.run).map(Flaw::Raises))
            .or_else(|| worker_steps.clone().next().map(|(_, line)| Flaw::NeverDone(line)))
    }
}
