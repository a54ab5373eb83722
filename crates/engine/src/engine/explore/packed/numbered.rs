//! Numbers for values that come up again and again.

use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hash, Hasher};

use crate::kernel::Fingerprint;

/// A hasher for keys that the search makes itself. No such map is ever iterated.
#[derive(Default)]
pub(super) struct Quick(u64);

impl Hasher for Quick {
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64((*byte).into()));
    }

    #[inline]
    fn write_u32(&mut self, word: u32) {
        self.write_u64(word.into());
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.0 = mix(self.0 ^ word);
    }

    #[inline]
    fn finish(&self) -> u64 {
        self.0
    }
}

/// Spreads the bits of a word by a folded multiplication.
#[inline]
pub(super) fn mix(word: u64) -> u64 {
    let wide = u128::from(word ^ 0x243f_6a88_85a3_08d3) * 0x9e37_79b9_7f4a_7c15;
    wide as u64 ^ (wide >> 64) as u64
}

pub(super) type Map<K, V> = HashMap<K, V, BuildHasherDefault<Quick>>;

/// Estimates the memory of a map: it has 8 slots for every 7 entries, and a byte beside each.
pub(super) fn bytes_of<K, V>(map: &Map<K, V>) -> usize {
    map.capacity() * (size_of::<(K, V)>() + 1) * 8 / 7
}

/// Estimates the work that a value of so many bytes takes beyond an ordinary one, in steps that are looked up.
fn bulk(length: usize) -> u64 {
    length.saturating_sub(1024) as u64 / 8
}

/// The name of a value in a [`Numbered`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Name {
    /// The value's place in this table.
    pub(super) number: u32,
    /// The value's hash, which is the same in the tables of all threads.
    pub(super) hash: u64,
}

/// A table in which equal values, and only those, have equal numbers.
pub(super) struct Numbered<T> {
    numbers: Map<u64, u32>,
    values: Vec<T>,
    heap: usize,
    /// The [`bulk`] of the largest value.
    pub(super) most_bulk: u64,
    /// The [`bulk`] of all values, each as often as it was named.
    pub(super) bulk: u64,
}

impl<T: Eq + Hash> Numbered<T> {
    pub(super) fn new() -> Self {
        Numbered { numbers: Map::default(), values: Vec::new(), heap: 0, most_bulk: 0, bulk: 0 }
    }

    /// Names a value. `heap` estimates the memory that it points to directly.
    pub(super) fn name(&mut self, value: T, heap: impl FnOnce(&T) -> usize) -> Name {
        let (fingerprint, length) = Fingerprint::with_length(&value);
        self.bulk += bulk(length);
        self.most_bulk = self.most_bulk.max(bulk(length));
        let mut hash = fingerprint.0 as u64;
        while let Some(&number) = self.numbers.get(&hash) {
            if *self.get(number) == value {
                return Name { number, hash };
            }
            hash = mix(hash);
        }
        let number = self.values.len() as u32;
        // What lies behind further pointers shows only in the length of its encoding.
        self.heap += heap(&value) + length;
        self.numbers.insert(hash, number);
        self.values.push(value);
        Name { number, hash }
    }

    #[inline]
    pub(super) fn get(&self, number: u32) -> &T {
        &self.values[number as usize]
    }

    pub(super) fn bytes(&self) -> usize {
        bytes_of(&self.numbers) + size_of_val(&*self.values) + self.heap
    }
}
