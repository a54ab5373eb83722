//! A register with compare-and-set.

use std::hash::Hash;
use std::marker::PhantomData;

use crate::linearizability::Model;

/// An operation on a [`Register`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RegisterInput<V> {
    /// Reads the value.
    Read,
    /// Replaces the value. `None` empties the register.
    Write(Option<V>),
    /// Replaces the first value with the second. It can complete only if the register holds the first value; otherwise
    /// the history must record a failure.
    Cas(Option<V>, Option<V>),
}

/// A register that starts as `None`. `Read` returns the value; other outputs are ignored.
#[derive(Clone, Copy, Debug)]
pub struct Register<V>(PhantomData<V>);

impl<V> Default for Register<V> {
    fn default() -> Self {
        Register(PhantomData)
    }
}

impl<V: Clone + Eq + Hash> Model for Register<V> {
    /// The required value, or `None` if any is allowed.
    type State = Option<Option<V>>;
    type Input = RegisterInput<V>;
    type Output = Option<V>;

    fn anything(&self) -> Self::State {
        None
    }

    fn holds_at_first(&self, held: &Self::State) -> bool {
        held.as_ref().is_none_or(Option::is_none)
    }

    fn before(
        &self,
        after: &Self::State,
        input: &RegisterInput<V>,
        output: Option<&Option<V>>,
    ) -> Option<Self::State> {
        let (before, left) = match input {
            RegisterInput::Read => (output, output),
            RegisterInput::Write(value) => (None, Some(value)),
            RegisterInput::Cas(old, new) => (Some(old), Some(new)),
        };
        let fits = left.is_none_or(|left| after.as_ref().is_none_or(|after| after == left));
        fits.then(|| if left.is_none() { after.clone() } else { before.cloned() })
    }

    fn only_reads(&self, input: &RegisterInput<V>, _output: Option<&Option<V>>) -> bool {
        match input {
            RegisterInput::Read => true,
            RegisterInput::Write(_) => false,
            RegisterInput::Cas(old, new) => old == new,
        }
    }
}
