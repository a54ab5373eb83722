//! Accounts that are changed and read together.

use crate::linearizability::Model;

/// An operation on [`Accounts`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AccountsInput {
    /// Adds each amount to the account with the same index. Any further accounts stay unchanged.
    Add(Vec<i64>),
    /// Reads all balances at once.
    Read,
}

/// Accounts that start with these balances. `Read` returns all of them; other outputs are ignored.
#[derive(Clone, Debug)]
pub struct Accounts(pub Vec<i64>);

impl Model for Accounts {
    /// The required balances, or `None` if any are allowed.
    type State = Option<Vec<i64>>;
    type Input = AccountsInput;
    type Output = Vec<i64>;

    fn anything(&self) -> Self::State {
        None
    }

    fn holds_at_first(&self, balances: &Self::State) -> bool {
        balances.as_ref().is_none_or(|balances| *balances == self.0)
    }

    fn before(
        &self,
        after: &Self::State,
        input: &AccountsInput,
        output: Option<&Vec<i64>>,
    ) -> Option<Self::State> {
        match (input, after) {
            (AccountsInput::Add(parts), Some(after)) => {
                let mut before = after.clone();
                before.iter_mut().zip(parts).for_each(|(balance, part)| *balance -= part);
                Some(Some(before))
            }
            (AccountsInput::Read, Some(after)) if output.is_some_and(|seen| seen != after) => None,
            (AccountsInput::Read, None) => Some(output.cloned()),
            _ => Some(after.clone()),
        }
    }

    fn only_reads(&self, input: &AccountsInput, _output: Option<&Vec<i64>>) -> bool {
        *input == AccountsInput::Read
    }
}
