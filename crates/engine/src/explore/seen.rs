//! The set of worlds that a timed search has visited, each with the longest time that the adversary had left there.
//!
//! With more time an adversary can do all that it could with less. So time is no part of a fingerprint, and a world is
//! searched again only if it is reached with more time left.

use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};

use faultline_kernel::Span;

/// The mask of the bits of a [`Visit`] that hold the time. They can hold twice [`Span::LONGEST`], and leave 85 bits for
/// the fingerprint.
const TIME: u128 = (1 << 43) - 1;
const SHARDS: usize = 256;
/// The number of slots for recent visits, small enough to fit in the processor's cache.
const RECENT: usize = 1 << 14;

/// A world's fingerprint and the adversary's remaining time, packed into one integer that is never zero.
#[derive(Clone, Copy)]
pub(super) struct Visit(u128);

impl Visit {
    #[inline]
    pub(super) fn of(fingerprint: u128, time: Span) -> Visit {
        Visit(fingerprint & !TIME | (u128::from(time.as_us()) + 1).min(TIME))
    }

    /// Tells whether `slot` holds the same world with at least as much time.
    #[inline]
    fn is_covered_by(self, slot: u128) -> bool {
        slot ^ self.0 <= TIME && slot >= self.0
    }
}

/// A table of visits that all threads share. Entries are never evicted.
pub(super) struct Seen {
    shards: Vec<Mutex<Shard>>,
    bytes: AtomicUsize,
}

/// A hash table that uses open addressing with linear probing.
#[derive(Default)]
struct Shard {
    slots: Vec<u128>,
    len: usize,
}

impl Seen {
    pub(super) fn new() -> Seen {
        Seen { shards: (0..SHARDS).map(|_| Mutex::default()).collect(), bytes: 0.into() }
    }

    /// Records a visit, and returns whether the world has to be searched.
    pub(super) fn admit(&self, visit: Visit) -> bool {
        let shard = &self.shards[(visit.0 >> 64) as usize % SHARDS];
        let shard = &mut *shard.lock().unwrap_or_else(PoisonError::into_inner);
        if shard.len * 4 >= shard.slots.len() * 3 {
            let larger = vec![0; (shard.slots.len() * 2).max(8)];
            let old = std::mem::replace(&mut shard.slots, larger);
            self.bytes.fetch_add(size_of_val(&*shard.slots) - size_of_val(&*old), Relaxed);
            old.into_iter().filter(|it| *it != 0).for_each(|it| *shard.slot(it) = it);
        }
        let slot = shard.slot(visit.0);
        let before = *slot;
        *slot = before.max(visit.0);
        shard.len += usize::from(before == 0);
        !visit.is_covered_by(before)
    }

    /// Estimates the table's memory. Adds a third for the heap fragmentation that resizing leaves behind.
    pub(super) fn bytes(&self) -> usize {
        self.bytes.load(Relaxed) / 3 * 4
    }
}

impl Shard {
    fn slot(&mut self, visit: u128) -> &mut u128 {
        let last = self.slots.len() - 1;
        let mut place = (visit >> 96) as usize & last;
        while self.slots[place] != 0 && self.slots[place] ^ visit > TIME {
            place = (place + 1) & last;
        }
        &mut self.slots[place]
    }
}

/// A fixed-size cache of one thread's latest visits. A new visit evicts the one in its slot.
pub(super) struct Recent(Vec<u128>);

impl Recent {
    pub(super) const BYTES: usize = RECENT * size_of::<u128>();

    pub(super) fn new() -> Recent {
        Recent(vec![0; RECENT])
    }

    /// Records a visit, and returns whether the world has to be searched.
    #[inline]
    pub(super) fn admit(&mut self, visit: Visit) -> bool {
        let slot = &mut self.0[(visit.0 >> 72) as usize % RECENT];
        let is_new = !visit.is_covered_by(*slot);
        if is_new {
            *slot = visit.0;
        }
        is_new
    }
}
