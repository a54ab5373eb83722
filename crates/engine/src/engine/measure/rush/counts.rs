//! Adds up the dots of a row.

use super::{Dot, Kind};
use crate::kernel::Span;
use crate::ledger::Cents;
use crate::sorted;

/// The customers of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    pub kind: Kind,
    pub customers: usize,
    /// The money that their harm concerns.
    pub cost: Cents,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The kinds that occur, in their order.
    pub counters: Vec<Counter>,
    /// The median of the waits for an answer, and their 99th percentile. An endless one is `None`.
    pub waits: Option<[Option<Span>; 2]>,
    /// The same two among the customers who got an answer.
    pub waits_of_answered: [Option<Span>; 2],
    /// The number of customers who never get an answer.
    pub endless_waits: usize,
    /// The runs in which two held the lock, without damage.
    pub near_misses: usize,
    /// The messages and payments of those who are no longer under way.
    messages: u64,
    payments: u64,
}

impl Counts {
    /// Counts customers who have arrived: at a time, or without one in the end.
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
            if kind != Kind::UnderWay {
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

    pub fn customers(&self, kind: Kind) -> usize {
        let counter = self.counters.iter().find(|counter| counter.kind == kind);
        counter.map_or(0, |counter| counter.customers)
    }

    pub fn total(&self) -> usize {
        self.counters.iter().map(|counter| counter.customers).sum()
    }

    /// Lists the counters of the red dots.
    pub fn harmed(&self) -> impl Iterator<Item = &Counter> {
        self.counters.iter().filter(|counter| counter.kind.is_harm())
    }

    /// Returns the messages for each payment, in tenths.
    pub fn tenths_of_messages(&self) -> Option<u64> {
        (10 * self.messages + self.payments / 2).checked_div(self.payments)
    }
}
