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
    /// The money that a broken law has cost them.
    pub cost: Cents,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The kinds that occur, in their order.
    pub counters: Vec<Counter>,
    /// The median of the waits for an answer, and their 99th percentile.
    pub waits: Option<(Span, Span)>,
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
            if matches!(kind, Kind::Broken(_)) {
                counts.counters[place].cost.0 += dot.cost;
            }
            if kind != Kind::UnderWay {
                waits.extend(dot.wait);
                counts.near_misses += usize::from(dot.is_near_miss);
                counts.messages += u64::from(dot.messages);
                counts.payments += u64::from(dot.payments);
            }
        }
        sorted::sort(&mut waits);
        let percentile = |nth: usize| {
            Some(Span::us(*waits.get((waits.len() * nth).div_ceil(100).checked_sub(1)?)?))
        };
        counts.waits = percentile(50).zip(percentile(99));
        counts
    }

    pub fn customers(&self, kind: Kind) -> usize {
        let counter = self.counters.iter().find(|counter| counter.kind == kind);
        counter.map_or(0, |counter| counter.customers)
    }

    pub fn total(&self) -> usize {
        self.counters.iter().map(|counter| counter.customers).sum()
    }

    /// Lists the counters of the broken laws, the most serious first.
    pub fn broken(&self) -> impl Iterator<Item = &Counter> {
        self.counters.iter().filter(|counter| matches!(counter.kind, Kind::Broken(_)))
    }

    /// Returns the messages for each payment, in tenths.
    pub fn tenths_of_messages(&self) -> Option<u64> {
        (10 * self.messages + self.payments / 2).checked_div(self.payments)
    }
}
