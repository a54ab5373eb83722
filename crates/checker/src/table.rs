//! The states that a search has seen: fingerprints with small values.

/// Marks an empty slot; see [`key`].
const EMPTY: u128 = 0;

/// The maximum load factor, as numerator and denominator.
const FULL: (usize, usize) = (4, 5);

/// How many fingerprints fit a cache line.
const LINE: usize = 4;

#[derive(Clone, Copy)]
#[repr(align(64))]
struct Line([u128; LINE]);

/// A hash table from fingerprints to small values, with open addressing and linear probing (Knuth, *The
/// Art of Computer Programming* 3, section 6.4, algorithm L), a cache line at a time.
///
/// A fingerprint is already a good hash: its low bits, scaled to the size of the table, select its line.
/// Scaling preserves order, so growing the table reads and writes memory sequentially. It also allows sizes
/// other than powers of two, so the table grows by only 50%. With 128 bits, the probability of a collision
/// among 10⁹ states is below 2⁻⁶⁸.
pub(super) struct Table<V> {
    lines: Vec<Line>,
    values: Vec<[V; LINE]>,
    len: usize,
}

/// A line, and a slot in it.
type Slot = (usize, usize);

impl<V: Copy + Default> Table<V> {
    pub(super) fn new() -> Table<V> {
        Table::of_lines(4)
    }

    fn of_lines(lines: usize) -> Table<V> {
        let values = vec![[V::default(); LINE]; lines];
        Table { lines: vec![Line([EMPTY; LINE]); lines], values, len: 0 }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn bytes(&self) -> usize {
        self.lines.len() * (size_of::<Line>() + size_of::<[V; LINE]>())
    }

    /// Prefetches the lines of some fingerprints, so that their cache misses overlap. The values read
    /// are useless, but must be used or the compiler drops the reads.
    pub(super) fn prefetch<'a>(wanted: impl Iterator<Item = (&'a Table<V>, u128)>)
    where
        V: 'a,
    {
        let read = |(table, one): (&Table<V>, u128)| table.lines[table.first(key(one))].0[0] as u64;
        std::hint::black_box(wanted.map(read).fold(0, std::ops::BitXor::bitxor));
    }

    pub(super) fn contains(&self, fingerprint: u128) -> bool {
        self.find(key(fingerprint)).is_ok()
    }

    pub(super) fn get(&self, fingerprint: u128) -> Option<V> {
        self.find(key(fingerprint)).ok().map(|(line, place)| self.values[line][place])
    }

    /// Inserts `value` under `fingerprint` and returns the previous value, if any.
    pub(super) fn put(&mut self, fingerprint: u128, value: V) -> Option<V> {
        let key = key(fingerprint);
        match self.find(key) {
            Ok((line, place)) => Some(std::mem::replace(&mut self.values[line][place], value)),
            Err(free) => {
                self.fill(free, key, value);
                if self.len * FULL.1 > self.lines.len() * LINE * FULL.0 {
                    self.grow();
                }
                None
            }
        }
    }

    /// Returns the line at which probing for `key` starts.
    fn first(&self, key: u128) -> usize {
        ((u64::from(key as u32) * self.lines.len() as u64) >> 32) as usize
    }

    /// Returns `Ok` with the slot that holds `key`, or `Err` with the free slot where it belongs.
    fn find(&self, key: u128) -> Result<Slot, Slot> {
        let mut line = self.first(key);
        loop {
            for (place, &found) in self.lines[line].0.iter().enumerate() {
                if found == key {
                    return Ok((line, place));
                }
                if found == EMPTY {
                    return Err((line, place));
                }
            }
            line = if line + 1 == self.lines.len() { 0 } else { line + 1 };
        }
    }

    fn fill(&mut self, (line, place): Slot, key: u128, value: V) {
        self.lines[line].0[place] = key;
        self.values[line][place] = value;
        self.len += 1;
    }

    fn grow(&mut self) {
        let larger = Table::of_lines(self.lines.len() + self.lines.len() / 2);
        let old = std::mem::replace(self, larger);
        for (line, values) in old.lines.iter().zip(&old.values) {
            for (&key, &value) in line.0.iter().zip(values).filter(|(key, _)| **key != EMPTY) {
                if let Err(free) = self.find(key) {
                    self.fill(free, key, value);
                }
            }
        }
    }
}

/// Returns the key under which `fingerprint` is stored. Zero marks an empty slot, so fingerprint 0 is stored as 1.
fn key(fingerprint: u128) -> u128 {
    fingerprint.max(1)
}

#[cfg(test)]
mod tests {
    use faultline_kernel::Fingerprint;

    use super::*;

    #[test]
    fn it_holds_what_was_put_in_and_nothing_else() {
        let mut table = Table::new();
        let fingerprint = |n: u32| Fingerprint::of(&n).0;
        for n in 0..10_000 {
            assert_eq!(table.put(fingerprint(n), n), None);
        }
        for n in 0..10_000 {
            assert_eq!(table.put(fingerprint(n), 2 * n), Some(n));
            assert_eq!(table.get(fingerprint(n)), Some(2 * n));
        }
        assert_eq!(table.len(), 10_000);
        assert!(!(10_000..20_000).any(|n| table.contains(fingerprint(n))));
        assert!(table.bytes() <= 10_000 * 20 * 2);
    }

    #[test]
    fn a_fingerprint_of_zero_is_one_like_any_other() {
        let mut table = Table::new();
        assert!(!table.contains(0));
        assert_eq!(table.put(0, ()), None);
        assert!(table.contains(0));
        assert_eq!(table.len(), 1);
    }

    /// Probing wraps round the end of the table.
    #[test]
    fn fingerprints_with_one_place_do_not_hide_each_other() {
        let mut table = Table::new();
        for n in 0..100 {
            assert_eq!(table.put((n << 64) + u128::from(u32::MAX), n), None);
        }
        for n in 0..100 {
            assert_eq!(table.get((n << 64) + u128::from(u32::MAX)), Some(n));
        }
    }
}
