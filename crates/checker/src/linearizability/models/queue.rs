//! A first-in, first-out queue.

use std::hash::Hash;
use std::marker::PhantomData;

use super::distinct::order_distinct;
use crate::linearizability::{Model, OperationId, Task};

/// An operation on a [`FifoQueue`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum QueueInput<V> {
    /// Adds a value at the back.
    Enqueue(V),
    /// Removes the value at the front, if there is one.
    Dequeue,
}

/// A queue that starts empty. `Dequeue` returns the first value, or `None` if the queue is empty; other outputs
/// are ignored.
#[derive(Clone, Copy, Debug)]
pub struct FifoQueue<V>(PhantomData<V>);

impl<V> Default for FifoQueue<V> {
    fn default() -> Self {
        FifoQueue(PhantomData)
    }
}

/// A condition on the queue's contents. The queue must be a prefix of `known` whose length `ends` allows or, if `more`
/// is set, start with all of `known`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Contents<V> {
    /// The required values, from the front of the queue. `None` matches any value.
    known: Vec<Option<V>>,
    /// Whether the queue may have exactly `n` values, for each `n` from 0 to `known.len()`.
    ends: Vec<bool>,
    /// Whether any further values may follow `known`.
    more: bool,
}

impl<V: Clone> Contents<V> {
    fn may_be_empty(&self) -> bool {
        self.ends[0] || self.more && self.known.is_empty()
    }

    /// Creates a condition in normal form, so that equivalent conditions compare equal. With `more`, clears the
    /// redundant last flag of `ends`; otherwise truncates `known` to the longest allowed length. Returns `None` if no
    /// queue meets the condition.
    fn of(mut known: Vec<Option<V>>, mut ends: Vec<bool>, more: bool) -> Option<Self> {
        if more {
            ends[known.len()] = false;
        } else {
            let last = ends.iter().rposition(|&is_end| is_end)?;
            known.truncate(last);
            ends.truncate(last + 1);
        }
        Some(Contents { known, ends, more })
    }
}

impl<V: Clone + Eq + Hash> Model for FifoQueue<V> {
    type State = Contents<V>;
    type Input = QueueInput<V>;
    type Output = Option<V>;

    fn anything(&self) -> Contents<V> {
        Contents { known: Vec::new(), ends: vec![false], more: true }
    }

    fn holds_at_first(&self, contents: &Contents<V>) -> bool {
        contents.may_be_empty()
    }

    fn before(
        &self,
        after: &Contents<V>,
        input: &QueueInput<V>,
        output: Option<&Option<V>>,
    ) -> Option<Contents<V>> {
        let Contents { known, ends, more } = after;
        match (input, output) {
            (QueueInput::Enqueue(value), _) => {
                let is_end = |end: usize| ends[end] || *more && end == known.len();
                let before = (1..ends.len()).map(|end| {
                    is_end(end) && known[end - 1].as_ref().is_none_or(|last| last == value)
                });
                Contents::of(known.clone(), before.chain([false]).collect(), *more)
            }
            (QueueInput::Dequeue, Some(None)) => {
                let nothing = Contents { known: Vec::new(), ends: vec![true], more: false };
                after.may_be_empty().then_some(nothing)
            }
            (QueueInput::Dequeue, taken) => {
                let may_find_nothing = taken.is_none() && after.may_be_empty();
                let known = [&[taken.cloned().flatten()], &known[..]].concat();
                Contents::of(known, [&[may_find_nothing], &ends[..]].concat(), *more)
            }
        }
    }

    fn only_reads(&self, input: &QueueInput<V>, output: Option<&Option<V>>) -> bool {
        matches!((input, output), (QueueInput::Dequeue, Some(None)))
    }

    fn order(&self, tasks: &[Task<'_, Self>]) -> Option<Option<Vec<OperationId>>> {
        order_distinct(tasks)
    }
}
