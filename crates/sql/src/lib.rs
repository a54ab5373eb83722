//! PostgreSQL 15 and MySQL 8.4 (InnoDB) as pure state machines, and the files of SQL that run on them.
//!
//! The crate `faultline-sql-reader` turns a file into a [`Recipe`]. The recipe starts a [`Server`], and a [`Call`] for each of
//! its `-- run:` lines. Both are plain values, so a search can copy and compare them. The caller decides
//! who runs next, who wakes, who is the victim of a deadlock, and which row comes first where SQL leaves that open.
//!
//! # What is modelled
//! - Read committed, repeatable read and serializable, as each engine has them: snapshots, row locks,
//!   PostgreSQL's read/write dependencies, InnoDB's gap locks, and savepoints.
//! - `SELECT` with aggregates, `GROUP BY`, `HAVING`, `DISTINCT`, `ORDER BY`, `LIMIT`, subqueries and the
//!   locking clauses. Ties and `ORDER BY random()` take any row: see `server::choice`. Plain reads may have inner and left joins, and correlated subqueries.
//! - The operators, functions and casts that the reader's `operations` lists for each engine, with its types, ranges and rounding.
//! - `INSERT`, `UPDATE` and `DELETE`, with `RETURNING` and each engine's upserts. MySQL counts the rows
//!   that changed, as its command line does. With the wallet's `row-count matched` it counts as JDBC does.
//! - Placeholders, MyBatis' XML, and the logs of ORMs, which become plain SQL first.
//! - Functions, procedures and row triggers in PL/pgSQL, SQL and MySQL, with their variables, handlers, calls and loops, and MySQL's cursors.
//! - Exclusive advisory locks, `GET_LOCK`, and PostgreSQL's `LOCK TABLE`.
//! - Tables in either dialect: integers, exact decimals, text, enums, booleans, times, serials, defaults,
//!   `CHECK`, indexes, and unique and foreign keys, also PostgreSQL's deferred foreign keys, and its unique
//!   indexes with a `WHERE`, `lower()` or `upper()`.
//! - Dumps and migrations as the setup. What cannot affect the transactions is passed over: see the reader's `ddl::sift`.
//! - `NOW()` and `CURRENT_DATE` with intervals, compared wherever the real clock makes no difference.
//! - Random UUIDs as stand-ins. They can be stored, and tested for equality.
//! - `READ ONLY`, `lock_timeout`, `innodb_lock_wait_timeout`, `pg_sleep` and `SLEEP`.
//!
//! # What is refused
//! Everything else is a [`Refusal`] with its name and line, because a wrong verdict is worse than none:
//! - statement triggers, policies that can bind a call, PostgreSQL's cursors, views, `WITH` beyond the reader's `common_tables`, `UNION`, `MERGE`, MySQL's `LOCK TABLES`, DDL after the setup, read
//!   uncommitted, floating point, and clauses that only the other engine has;
//! - changes of a primary key or of one that a foreign key refers to, and deletes from a table that a foreign key refers to, so all cascades;
//! - joins that lock or write, and correlated subqueries in writes and locking reads;
//! - in MySQL's writes and locking reads, a comparison of a column without an index with a subquery;
//! - InnoDB's locking scans whose locks depend on the plan, such as ranges of a secondary index;
//! - results that depend on the clock, or on the order of random UUIDs;
//! - results that depend on a comparison that is not known, such as the order of `ann` and `Bob`: see `tree::likeness`.
//!
//! The limits are [`MAX_SQL_BYTES`], [`MAX_ROWS`], [`MAX_CALLS`] and `MAX_NESTING`.
//!
//! # Where real servers can differ
//! - They choose an index by cost, and the model by rule: see [`Server::assumed_indexes`]. In
//!   PostgreSQL's serializable level, another plan can fail other transactions with 40001.
//! - A statement that takes several rows locks, writes and numbers them in the order of a key. Indexes, and so gap locks, order text by code point.
//! - InnoDB purges old index entries later, and ends a cycle through both `GET_LOCK` and row locks only
//!   by a timeout. It can grant a lock out of the order of arrival.
//! - MySQL pads the result of `COALESCE` and `CASE` with zeros, and skips more `AUTO_INCREMENT` numbers
//!   after `INSERT … SELECT`. Without its binary log, an `UPDATE` that changes nothing can still write.
//!
//! `tests/fidelity/transactions/mod.rs` compares the model with real servers.
//!
//! # Typed statements
//! The lock and queue protocols talk to the same [`Server`] through a [`Database`]. It takes a typed
//! [`Statement`], which prints as SQL, at PostgreSQL's read committed or repeatable read, and adds
//! sequences. What it cannot run gets 0A000.
//!
//! A [`Database`] holds no times. The caller provides [`Waits`], which learns when a session starts and
//! stops waiting for a lock, and calls [`Database::lock_timeout`] and [`Database::deadlock_timeout`]
//! when that has lasted too long. As in PostgreSQL, a session looks for a deadlock only after waiting
//! for `deadlock_timeout`, and the one that finds it is the victim.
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
//! `tree`, what a file becomes; `client`; `server`, then its `postgres` and `innodb`; `serial`; `spelling`; `typed`.

mod client;
mod serial;
mod server;
pub mod spelling;
pub mod tree;
mod typed;

pub use client::{Call, Ending, Finding, Next, Outcome};
pub use client::{Check, Lookup, Trail};
pub use serial::{Anomaly, Endings, OtherResult, SerialOrders};
pub use server::{
    Abort, Answer, Candidate, Failure, OtherLock, RowView, Server, Session, TableView,
};
pub use server::{
    Committed, Executed, Race, RaceKind, Reach, RuleInputs, SqlHistory, Unhashed, UnobservedIds,
};
pub use tree::{
    Contention, Datum, Decimal, Engine, Level, MAX_CALLS, MAX_ROWS, MAX_SQL_BYTES, Never, Recipe,
    Refusal, Sql,
};
pub use typed::{
    Change, Condition, Database, Isolation, Locking, Replies, Reply, SqlError, Statement, Table,
    Value, Waits, Where,
};

impl faultline_kernel::Dated for Database {}
