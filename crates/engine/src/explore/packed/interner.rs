//! Interning: stores each distinct value once, and identifies it by a number.

use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hash, Hasher};

use faultline_kernel::Fingerprint;

/// A fast hasher for keys that the search generates itself. Maps that use it are never iterated.
#[derive(Default)]
pub(super) struct FastHasher(u64);

impl Hasher for FastHasher {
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

pub(super) type FastMap<K, V> = HashMap<K, V, BuildHasherDefault<FastHasher>>;

/// Estimates the memory of a map, which has 8 slots for every 7 entries and one control byte per slot.
pub(super) fn bytes_of<K, V>(map: &FastMap<K, V>) -> usize {
    map.capacity() * (size_of::<(K, V)>() + 1) * 8 / 7
}

/// Estimates the extra work, in cached steps, for a value whose encoding has `length` bytes. The first 1,024 are free.
fn bulk(length: usize) -> u64 {
    length.saturating_sub(1024) as u64 / 8
}

/// The identifier of a value in an [`Interner`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Interned {
    /// The value's index in its table.
    pub(super) number: u32,
    /// The value's hash, which is the same in the tables of all threads.
    pub(super) hash: u64,
}

/// An interning table: two values get the same number if and only if they are equal.
pub(super) struct Interner<T> {
    numbers: FastMap<u64, u32>,
    values: Vec<T>,
    heap: usize,
    /// The [`bulk`] of the largest value.
    pub(super) most_bulk: u64,
    /// The sum of the [`bulk`] of the values in all calls of `intern`, including repeated values.
    pub(super) bulk: u64,
}

impl<T: Eq + Hash> Interner<T> {
    pub(super) fn new() -> Self {
        Interner { numbers: FastMap::default(), values: Vec::new(), heap: 0, most_bulk: 0, bulk: 0 }
    }

    /// Interns a value, and returns its identifier. `heap` estimates the memory that the value points to directly.
    pub(super) fn intern(&mut self, value: T, heap: impl FnOnce(&T) -> usize) -> Interned {
        let (fingerprint, length) = Fingerprint::with_length(&value);
        self.bulk += bulk(length);
        self.most_bulk = self.most_bulk.max(bulk(length));
        let mut hash = fingerprint.0 as u64;
        while let Some(&number) = self.numbers.get(&hash) {
            if *self.get(number) == value {
                return Interned { number, hash };
            }
            hash = mix(hash);
        }
        let number = self.values.len() as u32;
        // The length of the encoding approximates the memory behind nested pointers.
        self.heap += heap(&value) + length;
        self.numbers.insert(hash, number);
        self.values.push(value);
        Interned { number, hash }
    }

    #[inline]
    pub(super) fn get(&self, number: u32) -> &T {
        &self.values[number as usize]
    }

    pub(super) fn bytes(&self) -> usize {
        bytes_of(&self.numbers) + size_of_val(&*self.values) + self.heap
    }
}
