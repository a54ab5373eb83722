//! A database server as a pure state machine: statement in, replies out.
//!
//! # What it models
//! Tables with a primary key and unique keys, transactions with row locks, and everything that locks
//! are built from: `INSERT` that waits for another of the same key, conditional `UPDATE` and `DELETE`
//! with their row counts, `SELECT … FOR UPDATE` with `NOWAIT` and `SKIP LOCKED`, lock timeouts,
//! deadlock detection, sequences, and sessions whose end rolls back. It answers as PostgreSQL 15 does:
//! the same rows, counts, SQLSTATEs and messages, the same sessions waiting for the same others, woken
//! in the same order. `tests/fidelity/sql.rs` compares it with a real server and, for what a single
//! connection can see, with SQLite.
//!
//! Source: the PostgreSQL 15 manual, chapters 13 "Concurrency Control", 20.11 "Client Connection
//! Defaults" and 20.12 "Lock Management", appendix A "Error Codes"; where they are silent, the
//! behaviour of the server.
//!
//! # Isolation
//! Read committed: a statement that has waited checks the newest version of the rows that it had found.
//! Repeatable read, which is snapshot isolation: the first updater wins, and the other gets 40001.
//!
//! # Time
//! A [`Database`] holds no times. The caller provides [`Waits`], which learns when a session starts and
//! stops waiting for a lock, and calls [`Database::lock_timeout`] and [`Database::deadlock_timeout`]
//! when that has lasted too long. As in PostgreSQL, a session looks for a deadlock only after waiting
//! for `deadlock_timeout`, and the one that finds it is the victim.
//!
//! # What it does not model
//! SQL as text: a [`Statement`] is typed, and prints as SQL. Joins, expressions, defaults, foreign
//! keys, savepoints, serializable's read/write dependencies, table locks and keys that change are
//! refused with 0A000.
//!
//! It differs from PostgreSQL in three details:
//! - PostgreSQL wakes sessions that wait for a row in the order in which they came. For sessions that
//!   insert the same key, or when the row changed while several waited, the order is unspecified. Here
//!   the first is always the one that came first.
//! - When several `SELECT … FOR UPDATE` of repeatable reads queue for a row that changes, all get 40001
//!   at once. In PostgreSQL each gets it when its turn comes.
//! - `nextval` is durable at once. In PostgreSQL it is when the transaction commits (9.17, Caution).
//!
//! # Reading order
//! [`Statement`] and [`Reply`]; `table`, rows and their versions; `execute`, what a statement does;
//! `session`, waiting and waking.

mod execute;
mod session;
mod statement;
mod table;

pub use session::{Database, Replies, Session, Waits};
pub use statement::{
    Change, Condition, Isolation, Locking, Reply, SqlError, Statement, Value, Where,
};
pub use table::Table;
