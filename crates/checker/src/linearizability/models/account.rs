//! A bank account.

use crate::linearizability::Model;

/// An operation on an [`Account`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AccountInput {
    /// Adds this amount.
    Deposit(u64),
    /// A withdrawal. It can complete only if the balance covers it; otherwise the history must record a failure.
    Withdraw(u64),
    /// Reads the balance.
    Balance,
}

/// An account that starts empty and is never overdrawn. `Balance` returns the amount; other outputs are ignored.
#[derive(Clone, Copy, Debug, Default)]
pub struct Account;

/// A condition on the balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Level {
    Is(i128),
    AtLeast(i128),
}

impl Model for Account {
    type State = Level;
    type Input = AccountInput;
    type Output = i64;

    fn anything(&self) -> Level {
        Level::AtLeast(0)
    }

    fn holds_at_first(&self, level: &Level) -> bool {
        matches!(level, Level::Is(0) | Level::AtLeast(0))
    }

    fn before(&self, after: &Level, input: &AccountInput, output: Option<&i64>) -> Option<Level> {
        let added = match *input {
            AccountInput::Deposit(amount) => i128::from(amount),
            AccountInput::Withdraw(amount) => -i128::from(amount),
            AccountInput::Balance => 0,
        };
        match (*after, output.map(|&seen| i128::from(seen))) {
            (Level::Is(level), Some(seen)) if *input == AccountInput::Balance => {
                (level == seen).then_some(*after)
            }
            (Level::AtLeast(level), Some(seen)) if *input == AccountInput::Balance => {
                (level <= seen).then_some(Level::Is(seen))
            }
            (Level::Is(level), _) => (level >= added).then_some(Level::Is(level - added)),
            (Level::AtLeast(level), _) => Some(Level::AtLeast((level - added).max(0))),
        }
    }

    fn only_reads(&self, input: &AccountInput, _output: Option<&i64>) -> bool {
        matches!(
            input,
            AccountInput::Deposit(0) | AccountInput::Withdraw(0) | AccountInput::Balance
        )
    }
}
