//! Estimates the memory use of a changing collection.

/// An estimate of the total memory that a collection of values uses.
///
/// A value's size can change while it is stored, because shared memory is counted for the values that remain. So
/// removing a value subtracts the average size, and the total is zero when no value is left.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct MemoryUse {
    many: usize,
    bytes: usize,
}

impl MemoryUse {
    pub(super) fn add(&mut self, bytes: usize) {
        self.many += 1;
        self.bytes += bytes;
    }

    pub(super) fn take(&mut self) {
        self.bytes -= self.bytes / self.many.max(1);
        self.many = self.many.saturating_sub(1);
    }

    pub(super) fn bytes(self) -> usize {
        self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn when_none_is_left_nothing_is_held() {
        let mut held = MemoryUse::default();
        [7, 1, 100].into_iter().for_each(|bytes| held.add(bytes));
        assert_eq!(held.bytes(), 108);
        held.take();
        assert_eq!(held.bytes(), 72);
        held.take();
        held.take();
        assert_eq!(held.bytes(), 0);
        held.take();
        assert_eq!(held.bytes(), 0, "there was none to take");
    }
}
