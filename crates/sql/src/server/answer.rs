//! Answers of the server, with the codes and messages of the real ones.

use std::fmt;

use faultline_kernel::text::{Lang, fill};

use super::rows::Row;
use crate::tree::{Contention, Datum, Engine, Refusal};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The command's tag, and the number of rows if it wrote.
    Done(&'static str, Option<u64>),
    Rows(Vec<Vec<Datum>>),
    Failed(Failure),
    /// The model cannot say what a real server does. The transaction is rolled back.
    Refused(Refusal),
    /// The statement stops until the call has run these triggers.
    Fires(Box<Fired>),
}

/// The triggers that are due for one row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fired {
    pub names: String,
    /// Their place among those of the statement.
    pub(crate) nth: usize,
    pub(crate) old: Option<Row>,
    pub(crate) new: Option<Row>,
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done(tag, None) => f.write_str(tag),
            Answer::Done(tag, Some(count)) => write!(f, "{tag} {count}"),
            Answer::Rows(rows) => match rows.as_slice() {
                [] => f.write_str("(0 rows)"),
                [row] if row.len() == 1 => row[0].fmt(f),
                _ => rows.iter().enumerate().try_for_each(|(nth, row)| {
                    write!(f, "{}({})", if nth == 0 { "" } else { ", " }, listed(row))
                }),
            },
            Answer::Failed(failure) => failure.fmt(f),
            Answer::Refused(refusal) => f.write_str(&refusal.say(Lang::En)),
            Answer::Fires(fired) => write!(f, "TRIGGER {}", fired.names),
        }
    }
}

pub(super) fn listed(values: &[Datum]) -> String {
    values.iter().map(Datum::to_string).collect::<Vec<_>>().join(", ")
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Fault {
    Deadlock,
    /// A deadlock in `GET_LOCK`, which does not roll the transaction back.
    UserLockDeadlock,
    ConcurrentUpdate,
    ConcurrentDelete,
    Dependencies,
    Duplicate,
    Null,
    Check,
    NoParent,
    Busy,
    LockTimeout,
    Aborted,
    ManyRows,
    UpsertedTwice,
    OutOfRange,
    UnsignedOverflow,
    TooLong,
    NotInEnum,
    NoSavepoint,
    ManyRowsInto,
    ReadOnly,
    TableBusy,
    Overflow,
    NotUuid,
}

/// An error of the server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Failure {
    pub(super) engine: Engine,
    pub(crate) fault: Fault,
    /// The column, constraint or table that the message names.
    pub(crate) subject: String,
}

impl Failure {
    /// Returns PostgreSQL's SQLSTATE, or MySQL's error number.
    pub fn code(&self) -> &'static str {
        self.wording().0
    }

    pub fn is_deadlock(&self) -> bool {
        Contention::of(self.code()) == Some(Contention::Deadlock)
    }

    /// Tells whether this is PostgreSQL's 40001.
    pub fn is_serialization(&self) -> bool {
        Contention::of(self.code()) == Some(Contention::Serialization)
    }

    fn wording(&self) -> (&'static str, &'static str) {
        let either =
            |postgres, mysql| if self.engine == Engine::Postgres { postgres } else { mysql };
        match self.fault {
            Fault::Deadlock => either(
                ("40P01", "deadlock detected"),
                ("1213", "Deadlock found when trying to get lock; try restarting transaction"),
            ),
            Fault::UserLockDeadlock => {
                ("3058", "Deadlock found when trying to get user-level lock")
            }
            Fault::ConcurrentUpdate => {
                ("40001", "could not serialize access due to concurrent update")
            }
            Fault::ConcurrentDelete => {
                ("40001", "could not serialize access due to concurrent delete")
            }
            Fault::Dependencies => (
                "40001",
                "could not serialize access due to read/write dependencies among transactions",
            ),
            Fault::Duplicate => either(
                ("23505", "duplicate key value violates unique constraint \"{}\""),
                ("1062", "Duplicate entry for key '{}'"),
            ),
            Fault::Null => either(
                ("23502", "null value in column \"{}\" violates not-null constraint"),
                ("1048", "Column '{}' cannot be null"),
            ),
            Fault::Check => either(
                ("23514", "new row violates check constraint \"{}\""),
                ("3819", "Check constraint '{}' is violated."),
            ),
            Fault::NoParent => either(
                ("23503", "insert or update on table \"{}\" violates foreign key constraint"),
                ("1452", "Cannot add or update a child row: a foreign key constraint fails"),
            ),
            Fault::Busy => either(
                ("55P03", "could not obtain lock on row in relation \"{}\""),
                ("3572", "Statement aborted because lock(s) could not be acquired immediately"),
            ),
            Fault::TableBusy => ("55P03", "could not obtain lock on relation \"{}\""),
            Fault::LockTimeout => either(
                ("55P03", "canceling statement due to lock timeout"),
                ("1205", "Lock wait timeout exceeded; try restarting transaction"),
            ),
            Fault::Aborted => (
                "25P02",
                "current transaction is aborted, commands ignored until end of transaction block",
            ),
            Fault::ManyRows => either(
                ("21000", "more than one row returned by a subquery used as an expression"),
                ("1242", "Subquery returns more than 1 row"),
            ),
            Fault::ReadOnly => either(
                ("25006", "cannot execute {} in a read-only transaction"),
                ("1792", "Cannot execute statement in a READ ONLY transaction."),
            ),
            Fault::ManyRowsInto => ("1172", "Result consisted of more than one row"),
            Fault::UpsertedTwice => {
                ("21000", "ON CONFLICT DO UPDATE command cannot affect row a second time")
            }
            Fault::OutOfRange => either(
                ("22003", "numeric value out of range"),
                ("1264", "Out of range value for column '{}'"),
            ),
            Fault::UnsignedOverflow => ("1690", "BIGINT UNSIGNED value is out of range"),
            Fault::Overflow => {
                either(("22003", "{} out of range"), ("1690", "BIGINT value is out of range"))
            }
            Fault::NotUuid => ("22P02", "invalid input syntax for type uuid"),
            Fault::TooLong => either(
                ("22001", "value too long for column \"{}\""),
                ("1406", "Data too long for column '{}'"),
            ),
            Fault::NotInEnum => either(
                ("22P02", "invalid input value for enum"),
                ("1265", "Data truncated for column '{}'"),
            ),
            Fault::NoSavepoint => either(
                ("3B001", "savepoint \"{}\" does not exist"),
                ("1305", "SAVEPOINT {} does not exist"),
            ),
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (code, message) = self.wording();
        write!(f, "ERROR {code}: {}", fill(message, &[self.subject.as_str()]))
    }
}
