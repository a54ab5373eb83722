//! The sequential specification of an object, written as weakest preconditions.

use std::hash::Hash;

use super::{OperationId, Task};

/// The sequential specification of an object. It works backwards: given a condition that must hold after an operation,
/// it returns the condition that must hold before.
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
    /// A condition that the object's value must meet at some moment.
    type State: Clone + Eq + Hash;
    /// An operation, with its arguments.
    type Input: Clone + Eq + Hash;
    /// The result that an operation returns.
    type Output: Clone + Eq + Hash;

    /// Returns the condition that every value meets.
    fn anything(&self) -> Self::State;

    /// Returns whether a new object meets the condition `state`.
    fn holds_at_first(&self, state: &Self::State) -> bool;

    /// Returns the weakest condition under which the operation can return `output` and leave `after` true, or `None` if
    /// that is impossible. If `output` is `None`, the operation may return anything.
    fn before(
        &self,
        after: &Self::State,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Option<Self::State>;

    /// Returns whether the operation never changes the object. Knowing this shortens the search.
    fn only_reads(&self, _input: &Self::Input, _output: Option<&Self::Output>) -> bool {
        false
    }

    /// Tries to order the operations without a search. Returns `Some(None)` if there is no valid order, and `None` if
    /// the search must decide.
    fn order(&self, _tasks: &[Task<'_, Self>]) -> Option<Option<Vec<OperationId>>>
    where
        Self: Sized,
    {
        None
    }
}
