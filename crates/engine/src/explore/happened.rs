//! Counts the events that a search has covered. A search proves nothing about situations that it never reached.
//!
//! So an answer says in how many steps nodes restarted, leaders changed, or banks said no. `make mutants` shows which
//! missing rules a search would notice.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use faultline_arenas::event::{Event, Happening, Verb};
use faultline_kernel::{Action, Step};

/// The numbers of restarts and events in the steps that a search has computed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Happened {
    /// The number of restarts after a crash.
    pub restarts: u64,
    /// The count of each kind of event that happened at least once.
    pub events: Vec<(&'static Verb, u64)>,
}

/// Counters of restarts and events, shared by the threads of a search.
#[derive(Debug)]
pub(super) struct EventCounters {
    restarts: AtomicU64,
    events: Vec<(&'static Verb, AtomicU64)>,
}

impl EventCounters {
    pub(super) fn of(verbs: &[&'static Verb]) -> EventCounters {
        let events = verbs.iter().map(|verb| (*verb, AtomicU64::new(0))).collect();
        EventCounters { restarts: AtomicU64::new(0), events }
    }

    pub(super) fn count(&self, step: &Step, happenings: &[Happening]) {
        if matches!(step.action, Action::Restart(_)) {
            self.restarts.fetch_add(1, Relaxed);
        }
        for happening in happenings {
            let Happening::Event(Event { verb, .. }) = happening else { continue };
            if let Some((_, count)) = self.events.iter().find(|(it, _)| std::ptr::eq(*it, *verb)) {
                count.fetch_add(1, Relaxed);
            }
        }
    }

    pub(super) fn read(&self) -> Happened {
        let events = self.events.iter().map(|(verb, count)| (*verb, count.load(Relaxed)));
        Happened {
            restarts: self.restarts.load(Relaxed),
            events: events.filter(|(_, count)| *count > 0).collect(),
        }
    }
}

impl Happened {
    /// Adds up the counts of several threads. Each slice has the number of restarts, followed by a count for each verb.
    pub(super) fn of<'c>(
        verbs: &[&'static Verb],
        counts: impl Iterator<Item = &'c [u64]>,
    ) -> Happened {
        let one = |counts: &[u64]| {
            let events = verbs.iter().copied().zip(counts[1..].iter().copied());
            Happened { restarts: counts[0], events: events.filter(|it| it.1 > 0).collect() }
        };
        counts.map(one).fold(Happened::default(), Happened::and)
    }

    /// Adds the counts of another search to these.
    #[must_use]
    pub fn and(mut self, other: Happened) -> Happened {
        self.restarts += other.restarts;
        for (verb, count) in other.events {
            match self.events.iter_mut().find(|(known, _)| std::ptr::eq(*known, verb)) {
                Some((_, sum)) => *sum += count,
                None => self.events.push((verb, count)),
            }
        }
        self
    }
}
