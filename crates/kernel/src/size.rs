//! Estimates how much memory a world takes, for searches that hold many. In searches of five locks, on
//! one thread and on two, the estimate was 0.8 to 1.15 times the real size.

use std::sync::Arc;

/// The size of a heap block's header. Most allocators, including glibc's, add a header and round the size up.
const HEAD: usize = 8;
const STEP: usize = 16;
const LEAST: usize = 32;

const fn block(bytes: usize) -> usize {
    let whole = (bytes + HEAD).next_multiple_of(STEP);
    if whole < LEAST { LEAST } else { whole }
}

/// Estimates the size in bytes of the heap block of a vector with `len` elements.
pub(super) const fn row<T>(len: usize) -> usize {
    if len == 0 { 0 } else { block(len * size_of::<T>()) }
}

/// A value that worlds share and that is cheap to clone: a protocol's memory, disk content, message or timer.
pub trait Shared: Clone {
    /// Estimates one owner's share of the value's heap memory, in bytes. The shares add up to the total if all owners
    /// are counted at the same time. That is nearly so, as worlds that share much are created and dropped together.
    fn share(&self) -> usize;
}

/// Adds half of the value's size for the memory behind its own pointers, which cannot be inspected. That factor matched
/// the measurements best.
impl<T: ?Sized> Shared for Arc<T> {
    fn share(&self) -> usize {
        let (counts, bytes) = (2 * size_of::<usize>(), size_of_val(&**self));
        (block(counts + bytes) + bytes / 2) / Arc::strong_count(self)
    }
}
