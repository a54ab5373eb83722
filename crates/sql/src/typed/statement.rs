//! Statements and replies; statements print as SQL.

use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    Null,
    Integer(i64),
    Text(String),
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Text(text.into())
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Value {
        Value::Integer(number)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.write_str("NULL"),
            Value::Integer(number) => number.fmt(f),
            Value::Text(text) => write!(f, "'{}'", text.replace('\'', "''")),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Isolation {
    /// It sees what was committed before the statement.
    ReadCommitted,
    /// It sees what was committed before the transaction's first statement.
    RepeatableRead,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Condition {
    Is(&'static str, Value),
    Less(&'static str, i64),
    In(&'static str, Vec<Value>),
}

/// All must hold.
pub type Where = Vec<Condition>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    To(&'static str, Value),
    Plus(&'static str, i64),
}

/// How `SELECT` locks the rows that it finds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Locking {
    No,
    /// `FOR UPDATE`: waits for rows that others have locked.
    ForUpdate,
    /// `FOR UPDATE NOWAIT`: fails on them.
    NoWait,
    /// `FOR UPDATE SKIP LOCKED`: leaves them out.
    SkipLocked,
    /// The same with `LIMIT 1`: the first row that nobody has locked.
    First,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Statement {
    /// `BEGIN`
    Begin(Isolation),
    /// `COMMIT`
    Commit,
    Rollback,
    /// In milliseconds; 0 means to wait for ever.
    SetLockTimeout(u64),
    /// `nextval`, which no rollback undoes.
    NextValue(&'static str),
    /// `INSERT` of one row, every column given.
    Insert(&'static str, Vec<Value>),
    /// `SELECT` of whole rows.
    Select(&'static str, Where, Locking),
    /// `UPDATE`
    Update(&'static str, Vec<Change>, Where),
    /// `DELETE`
    Delete(&'static str, Where),
}

fn listed(values: &[Value]) -> String {
    values.iter().map(Value::to_string).collect::<Vec<_>>().join(", ")
}

struct Conditions<'a>(&'a Where);

impl fmt::Display for Conditions<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (nth, condition) in self.0.iter().enumerate() {
            f.write_str(if nth == 0 { " WHERE " } else { " AND " })?;
            match condition {
                Condition::Is(column, value) => write!(f, "{column} = {value}")?,
                Condition::Less(column, number) => write!(f, "{column} < {number}")?,
                Condition::In(column, values) => write!(f, "{column} IN ({})", listed(values))?,
            }
        }
        Ok(())
    }
}

impl fmt::Display for Statement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Statement::Begin(Isolation::ReadCommitted) => f.write_str("BEGIN"),
            Statement::Begin(Isolation::RepeatableRead) => {
                f.write_str("BEGIN ISOLATION LEVEL REPEATABLE READ")
            }
            Statement::Commit => f.write_str("COMMIT"),
            Statement::Rollback => f.write_str("ROLLBACK"),
            Statement::SetLockTimeout(ms) => write!(f, "SET lock_timeout = {ms}"),
            Statement::NextValue(sequence) => write!(f, "SELECT nextval('{sequence}')"),
            Statement::Insert(table, values) => {
                write!(f, "INSERT INTO {table} VALUES ({})", listed(values))
            }
            Statement::Select(table, conditions, locking) => {
                write!(f, "SELECT * FROM {table}{}", Conditions(conditions))?;
                f.write_str(match locking {
                    Locking::No => "",
                    Locking::ForUpdate => " FOR UPDATE",
                    Locking::NoWait => " FOR UPDATE NOWAIT",
                    Locking::SkipLocked => " FOR UPDATE SKIP LOCKED",
                    Locking::First => " LIMIT 1 FOR UPDATE SKIP LOCKED",
                })
            }
            Statement::Update(table, changes, conditions) => {
                write!(f, "UPDATE {table} SET ")?;
                for (nth, change) in changes.iter().enumerate() {
                    f.write_str(if nth == 0 { "" } else { ", " })?;
                    match change {
                        Change::To(column, value) => write!(f, "{column} = {value}")?,
                        Change::Plus(column, number) => {
                            write!(f, "{column} = {column} + {number}")?;
                        }
                    }
                }
                Conditions(conditions).fmt(f)
            }
            Statement::Delete(table, conditions) => {
                write!(f, "DELETE FROM {table}{}", Conditions(conditions))
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SqlError {
    /// 23505: another row has this key.
    UniqueViolation(String),
    /// 23502: the primary key is missing.
    NotNullViolation(&'static str, &'static str),
    /// 55P03: a row of this table is locked, and the statement does not wait.
    RowLocked(&'static str),
    /// 55P03: the lock timeout is over.
    LockTimeout,
    /// 40P01: a deadlock.
    Deadlock,
    /// 40001: another transaction has updated the row since this one began.
    ConcurrentUpdate,
    /// 40001: another transaction has deleted the row since this one began.
    ConcurrentDelete,
    /// 25P02: a statement of this transaction has failed before.
    InFailedTransaction,
    /// 25P03: the session has been idle in a transaction for too long; its connection is closed.
    IdleInTransaction,
    /// 42P01: there is no such table.
    UndefinedTable(&'static str),
    /// 42703: there is no such column.
    UndefinedColumn(&'static str),
    /// 0A000: not modelled.
    NotSupported(&'static str),
}

impl SqlError {
    pub const fn sqlstate(&self) -> &'static str {
        match self {
            SqlError::UniqueViolation(_) => "23505",
            SqlError::NotNullViolation(..) => "23502",
            SqlError::RowLocked(_) | SqlError::LockTimeout => "55P03",
            SqlError::Deadlock => "40P01",
            SqlError::ConcurrentUpdate | SqlError::ConcurrentDelete => "40001",
            SqlError::InFailedTransaction => "25P02",
            SqlError::IdleInTransaction => "25P03",
            SqlError::UndefinedTable(_) => "42P01",
            SqlError::UndefinedColumn(_) => "42703",
            SqlError::NotSupported(_) => "0A000",
        }
    }
}

impl fmt::Display for SqlError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SqlError::UniqueViolation(constraint) => {
                write!(f, "duplicate key value violates unique constraint \"{constraint}\"")
            }
            SqlError::NotNullViolation(table, column) => write!(
                f,
                "null value in column \"{column}\" of relation \"{table}\" violates not-null \
                 constraint"
            ),
            SqlError::RowLocked(table) => {
                write!(f, "could not obtain lock on row in relation \"{table}\"")
            }
            SqlError::LockTimeout => f.write_str("canceling statement due to lock timeout"),
            SqlError::Deadlock => f.write_str("deadlock detected"),
            SqlError::ConcurrentUpdate => {
                f.write_str("could not serialize access due to concurrent update")
            }
            SqlError::ConcurrentDelete => {
                f.write_str("could not serialize access due to concurrent delete")
            }
            SqlError::InFailedTransaction => f.write_str(
                "current transaction is aborted, commands ignored until end of transaction block",
            ),
            SqlError::IdleInTransaction => {
                f.write_str("terminating connection due to idle-in-transaction timeout")
            }
            SqlError::UndefinedTable(table) => write!(f, "relation \"{table}\" does not exist"),
            SqlError::UndefinedColumn(column) => write!(f, "column \"{column}\" does not exist"),
            SqlError::NotSupported(what) => write!(f, "{what} is not modelled"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    /// The command's name, and how many rows it affected.
    Done(&'static str, Option<u64>),
    Rows(Vec<Vec<Value>>),
    Error(SqlError),
}

/// Prints as the server's command tag, or as its error.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done("INSERT", Some(count)) => write!(f, "INSERT 0 {count}"),
            Reply::Done(tag, Some(count)) => write!(f, "{tag} {count}"),
            Reply::Done(tag, None) => f.write_str(tag),
            Reply::Rows(rows) => {
                write!(f, "SELECT {}", rows.len())?;
                rows.iter().try_for_each(|row| write!(f, " ({})", listed(row)))
            }
            Reply::Error(error) => write!(f, "ERROR {}: {error}", error.sqlstate()),
        }
    }
}
