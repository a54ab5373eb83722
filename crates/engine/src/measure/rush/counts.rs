//! Adds up the outcomes of the customers in one row of a rush hour.

use faultline_arenas::ledger::Cents;
use faultline_kernel::{Span, sorted};

use super::{Dot, DotKind};

/// The totals for all customers with the same kind of outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    pub kind: DotKind,
    pub customers: usize,
    /// The amount of money that is affected by the harm to these customers.
    pub cost: Cents,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// One counter for each kind of outcome that occurs, sorted by kind.
    pub counters: Vec<Counter>,
    /// The median and the 99th percentile of the wait for an answer, once any customer has an outcome. An inner `None`
    /// is an endless wait.
    pub waits: Option<[Option<Span>; 2]>,
    /// The median and the 99th percentile of the wait, among the customers who got an answer.
    pub waits_of_answered: [Option<Span>; 2],
    /// The number of customers who never get an answer.
    pub endless_waits: usize,
    /// The number of runs that broke a law without damage, as when two workers held the lock.
    pub near_misses: usize,
    /// The number of messages for the customers who have an outcome. `payments` covers the same customers.
    messages: u64,
    payments: u64,
}

impl Counts {
    /// Counts the outcomes at time `now`, or the final outcomes if it is `None`. `dots` are the customers who have
    /// arrived.
    pub fn of(dots: &[Dot], now: Option<Span>) -> Counts {
        let (mut counts, mut waits) = (Counts::default(), Vec::new());
        for dot in dots {
            let kind = dot.kind(now);
            let place = counts.counters.partition_point(|counter| counter.kind < kind);
            if counts.counters.get(place).is_none_or(|counter| counter.kind != kind) {
                counts.counters.insert(place, Counter { kind, customers: 0, cost: Cents(0) });
            }
            counts.counters[place].customers += 1;
            if kind.is_harm() {
                counts.counters[place].cost.0 += dot.cost;
            }
            if kind != DotKind::UnderWay {
                waits.extend(dot.wait);
                counts.endless_waits += usize::from(dot.wait.is_none());
                counts.near_misses += usize::from(dot.is_near_miss);
                counts.messages += u64::from(dot.messages);
                counts.payments += u64::from(dot.payments);
            }
        }
        sorted::sort(&mut waits);
        let percentiles = |among: usize| {
            [50, 99].map(|nth| {
                waits.get((among * nth).div_ceil(100).checked_sub(1)?).copied().map(Span::us)
            })
        };
        let all = waits.len() + counts.endless_waits;
        counts.waits = (all > 0).then(|| percentiles(all));
        counts.waits_of_answered = percentiles(waits.len());
        counts
    }

    pub fn customers(&self, kind: DotKind) -> usize {
        let counter = self.counters.iter().find(|counter| counter.kind == kind);
        counter.map_or(0, |counter| counter.customers)
    }

    pub fn total(&self) -> usize {
        self.counters.iter().map(|counter| counter.customers).sum()
    }

    /// Lists the counters of harmed customers, who are shown as red dots.
    pub fn harmed(&self) -> impl Iterator<Item = &Counter> {
        self.counters.iter().filter(|counter| counter.kind.is_harm())
    }

    /// Returns the average number of messages per payment, times ten and rounded.
    pub fn tenths_of_messages(&self) -> Option<u64> {
        (10 * self.messages + self.payments / 2).checked_div(self.payments)
    }
}
