//! What a single-threaded object does, told backwards.

use std::hash::Hash;

use super::{OperationId, Task};

/// An object, told backwards: what must hold before an operation so that something else holds after it.
///
/// ```
/// use faultline_checker::linearizability::{History, Model, Verdict, check};
///
/// /// Returns how often it was called.
/// struct Counter;
///
/// impl Model for Counter {
///     /// How often it must have been called; `None` if that does not matter.
///     type State = Option<u64>;
///     type Input = ();
///     type Output = u64;
///
///     fn anything(&self) -> Option<u64> {
///         None
///     }
///
///     fn holds_at_first(&self, count: &Option<u64>) -> bool {
///         count.is_none_or(|count| count == 0)
///     }
///
///     fn before(&self, after: &Option<u64>, (): &(), output: Option<&u64>) -> Option<Option<u64>> {
///         match (after, output) {
///             (Some(after), Some(output)) if after != output => None,
///             (None, None) => Some(None),
///             (&Some(count), _) | (None, Some(&count)) => Some(Some(count.checked_sub(1)?)),
///         }
///     }
/// }
///
/// let mut history = History::default();
/// let (one, other) = (history.invoke(("key", ())), history.invoke(("key", ())));
/// history.complete(one, 2);
/// history.complete(other, 1);
/// assert_eq!(check(&Counter, &history), Verdict::Linearizable(vec![other, one]));
/// ```
pub trait Model {
    /// What must hold of the object at some moment: a condition, not a value.
    type State: Clone + Eq + Hash;
    type Input: Clone + Eq + Hash;
    type Output: Clone + Eq + Hash;

    /// The condition that every state meets.
    fn anything(&self) -> Self::State;

    /// Whether a new object meets the condition.
    fn holds_at_first(&self, state: &Self::State) -> bool;

    /// The weakest condition under which the operation can return `output` and leave `after` true. `None` if
    /// there is none. Without an output, any will do.
    fn before(
        &self,
        after: &Self::State,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Option<Self::State>;

    /// Whether the operation never changes the object. This makes the search shorter.
    fn only_reads(&self, _input: &Self::Input, _output: Option<&Self::Output>) -> bool {
        false
    }

    /// A shortcut that needs no search: `Some(None)` if there is no order, `None` if it cannot tell.
    fn order(&self, _tasks: &[Task<'_, Self>]) -> Option<Option<Vec<OperationId>>>
    where
        Self: Sized,
    {
        None
    }
}
