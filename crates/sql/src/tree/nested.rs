//! Code that runs inside a statement: its row triggers, and in MySQL its functions.

use serde::{Deserialize, Serialize};

use super::{Action, Level, Source};

/// A change of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    Insert,
    Update,
    Delete,
}

impl Event {
    pub const fn keyword(self) -> &'static str {
        match self {
            Event::Insert => "INSERT",
            Event::Update => "UPDATE",
            Event::Delete => "DELETE",
        }
    }
}

/// The time at which a trigger runs for a row.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Moment {
    Before,
    /// After the change, but before PostgreSQL checks the row's foreign keys.
    BeforeKeys,
    After,
}

/// The triggers that a statement fires at one moment of one event, as steps of its call.
#[derive(Serialize, Deserialize)]
pub struct Triggers {
    pub event: Event,
    pub moment: Moment,
    /// Their names, in the order in which they run.
    pub names: String,
    /// Their first step.
    pub entry: usize,
    /// The variables for the columns of `OLD` and `NEW`.
    pub old: Vec<usize>,
    pub new: Vec<usize>,
    /// All their variables, which do not last from one row to the next.
    pub locals: Vec<usize>,
}

/// The statement of MySQL that a function or a trigger runs in. It opens all their tables, and so decides how they lock.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Enclosing {
    /// The routine that has the inner statement.
    pub routine: String,
    /// The tables that each of its routines either writes, locks for update, or does not use.
    pub written: Vec<usize>,
    /// The lowest level at which it takes shared locks on what it reads.
    pub shares_from: Option<Level>,
    /// Whether the inner statement is the query of an `IF`, a `SET` or a `RETURN`.
    pub is_expression: bool,
}

impl Action {
    /// Returns the lowest level at which a statement of MySQL takes shared locks on what it reads.
    pub fn shares_from(&self) -> Level {
        match self {
            Action::Insert(insert) if matches!(insert.source, Source::Values(_)) => {
                Level::ReadCommitted
            }
            Action::Change(change) if change.set.is_empty() => Level::ReadCommitted,
            Action::Insert(_) | Action::Change(_) => Level::RepeatableRead,
            _ => Level::Serializable,
        }
    }
}
