//! The backlog: the latest part of the replication stream, kept for replicas that disconnect briefly.

use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Backlog {
    bytes: VecDeque<u8>,
    size: usize,
}

impl Backlog {
    pub(super) fn of(size: usize) -> Self {
        Self { bytes: VecDeque::new(), size }
    }

    pub(super) fn append(&mut self, bytes: &[u8]) {
        let kept = &bytes[bytes.len().saturating_sub(self.size)..];
        let too_many = (self.bytes.len() + kept.len()).saturating_sub(self.size);
        self.bytes.drain(..too_many);
        self.bytes.extend(kept);
    }

    /// Returns the stream from byte `first` (counted from 1) to its latest byte, `last`. Returns `None` if `first` is
    /// no longer in the backlog, or is greater than `last + 1`.
    pub(super) fn since(&self, last: u64, first: u64) -> Option<Vec<u8>> {
        let missing = usize::try_from((last + 1).checked_sub(first)?).ok()?;
        let skipped = self.bytes.len().checked_sub(missing)?;
        Some(self.bytes.iter().skip(skipped).copied().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backlog_forgets_what_is_oldest() {
        let mut backlog = Backlog::of(4);
        backlog.append(b"abc");
        backlog.append(b"de");
        assert_eq!(backlog.since(5, 2).as_deref(), Some(&b"bcde"[..]));
        assert_eq!(backlog.since(5, 6).as_deref(), Some(&b""[..]));
        assert_eq!(backlog.since(5, 1), None, "forgotten");
        assert_eq!(backlog.since(5, 7), None, "not told yet");
        backlog.append(b"a longer text");
        assert_eq!(backlog.since(18, 15).as_deref(), Some(&b"text"[..]));
    }
}
