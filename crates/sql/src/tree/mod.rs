//! SQL after it was read: every name is resolved, and every type is checked.

mod collation;
mod contention;
mod datum;
mod likeness;
mod nested;
mod next_steps;
mod recipe;
mod refusal;
mod schema;
mod stand_in;
mod statement;
mod table_lock;
mod time;
mod walk;

use std::ops::Deref;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub use collation::Collation;
pub use contention::Contention;
pub use datum::{Datum, Decimal};
pub use likeness::{Comparer, Likeness, canonical_uuid};
pub use nested::{Enclosing, Event, Moment, Triggers};
pub use recipe::{Never, Recipe};
pub use recipe::{Program, ROW_COUNT, Step};
pub use refusal::Cause;
pub use refusal::Refusal;
pub use schema::{Column, ForeignKey, Index, Schema, Serial, Table, Type};
pub use stand_in::{Formula, Term};
pub use statement::Sql;
pub use statement::{
    Action, Advisory, Assignments, Busy, Change, Command, Conflict, Expr, Insert, Join, Kept, Op,
    Order, Returned, Select, Shape, Source, Strength, Width,
};
pub use table_lock::{TableLock, TableMode};
pub use time::{DAY, Time, Timing, YEARS};
pub use walk::Place;

/// The longest file, in bytes.
pub const MAX_SQL_BYTES: usize = 192 * 1024;
/// The most rows in a table.
pub const MAX_ROWS: usize = 100;
/// The most `-- run:` lines.
pub const MAX_CALLS: usize = 4;
/// The deepest nesting of parentheses, and of `IF`s.
pub const MAX_NESTING: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Engine {
    /// PostgreSQL 15.
    Postgres,
    /// MySQL 8.4 with InnoDB.
    MySql,
}

impl Engine {
    pub const ALL: [Engine; 2] = [Engine::Postgres, Engine::MySql];

    /// Returns the word for the engine in settings and at the end of a recipe's line.
    pub const fn id(self) -> &'static str {
        match self {
            Engine::Postgres => "postgres",
            Engine::MySql => "mysql",
        }
    }

    pub const fn name(self) -> &'static str {
        match self {
            Engine::Postgres => "PostgreSQL",
            Engine::MySql => "MySQL",
        }
    }
}

/// An isolation level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Level {
    ReadCommitted,
    RepeatableRead,
    Serializable,
}

impl Level {
    pub const ALL: [Level; 3] = [Level::ReadCommitted, Level::RepeatableRead, Level::Serializable];

    /// Returns the word for the level in settings.
    pub const fn id(self) -> &'static str {
        match self {
            Level::ReadCommitted => "read-committed",
            Level::RepeatableRead => "repeatable-read",
            Level::Serializable => "serializable",
        }
    }

    /// Returns the level as SQL writes it.
    pub const fn name(self) -> &'static str {
        match self {
            Level::ReadCommitted => "READ COMMITTED",
            Level::RepeatableRead => "REPEATABLE READ",
            Level::Serializable => "SERIALIZABLE",
        }
    }
}

/// An immutable part of a recipe, which the states of a search share.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Shared<T: Eq>(Arc<T>);

impl<T: Eq> Shared<T> {
    pub fn new(value: T) -> Self {
        Shared(Arc::new(value))
    }

    /// Returns the value for a change, unless it is shared already.
    pub fn get_mut(&mut self) -> Option<&mut T> {
        Arc::get_mut(&mut self.0)
    }

    /// Takes the value out, unless it is shared already.
    pub fn into_inner(self) -> Option<T> {
        Arc::into_inner(self.0)
    }
}

impl<T: Eq> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(Arc::clone(&self.0))
    }
}

impl<T: Eq> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Eq + Serialize> Serialize for Shared<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        T::serialize(self, serializer)
    }
}

impl<'de, T: Eq + Deserialize<'de>> Deserialize<'de> for Shared<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        T::deserialize(deserializer).map(Shared::new)
    }
}
