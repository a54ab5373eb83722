//! Typed tables and statements as the server takes them, and its answers as typed replies.

use super::{Change, Condition, Isolation, Locking, Reply, SqlError, Statement, Table, Value};
use crate::server::Fault;
use crate::tree::{
    self, Action, Busy, Column, Expr, Index, Insert, Op, Schema, Select, Source, Strength, Type,
};
use crate::{Answer, Datum, Engine, Level, Sql};

const BIGINT: Type = Type::Integer { min: i64::MIN as i128, max: i64::MAX as i128 };

pub(super) fn schema(tables: &[Table]) -> Schema {
    Schema {
        dates: Vec::new(),
        enums: Vec::new(),
        has_table_locks: false,
        engine: Engine::Postgres,
        collation: tree::Collation::Exact,
        timing: Default::default(),
        tables: tables.iter().map(table).collect(),
    }
}

fn table(table: &Table) -> tree::Table {
    let has_hidden_key = !table.has_primary_key();
    let key = if has_hidden_key { table.columns.len() } else { 0 };
    let column = |(nth, name): (usize, &&str)| Column {
        name: (*name).to_owned(),
        of_type: Type::Opaque,
        is_required: nth == key,
        default: Expr::NULL,
        is_stamped: false,
        is_unread: false,
    };
    let index = |column, suffix: &str| Index {
        name: format!("{}_{suffix}", table.name),
        columns: vec![column],
        is_unique: true,
        ..Index::default()
    };
    let unique = table.unique.iter().filter_map(|name| {
        let column = position(table, name).ok().filter(|column| *column != key)?;
        Some(index(column, &format!("{name}_key")))
    });
    let names = table.columns.iter().chain(has_hidden_key.then_some(&"ctid"));
    tree::Table {
        name: table.name.to_owned(),
        columns: names.enumerate().map(column).collect(),
        has_hidden_key,
        indexes: std::iter::once(index(key, "pkey")).chain(unique).collect(),
        ..tree::Table::default()
    }
}

fn position(table: &Table, name: &'static str) -> Result<usize, SqlError> {
    table.columns.iter().position(|it| *it == name).ok_or(SqlError::UndefinedColumn(name))
}

fn find<'t>(tables: &'t [Table], name: &'static str) -> Result<(usize, &'t Table), SqlError> {
    tables.iter().enumerate().find(|it| it.1.name == name).ok_or(SqlError::UndefinedTable(name))
}

pub(super) fn value(datum: &Datum) -> Value {
    match datum {
        Datum::Number(number) => Value::Integer(number.units as i64),
        Datum::Text(text) => Value::Text(text.clone()),
        _ => Value::Null,
    }
}

fn constant(value: &Value) -> Expr {
    Expr::Value(match value {
        Value::Null => Datum::Null,
        Value::Integer(number) => Datum::whole((*number).into()),
        Value::Text(text) => Datum::Text(text.clone()),
    })
}

fn apply(op: Op, table: &Table, column: &'static str, value: &Value) -> Result<Expr, SqlError> {
    Ok(Expr::Apply(op, vec![Expr::Column(position(table, column)?), constant(value)]))
}

fn filter(table: &Table, conditions: &[Condition]) -> Result<Expr, SqlError> {
    let test = |condition: &Condition| match condition {
        Condition::Is(column, value) => apply(Op::Eq, table, column, value),
        Condition::Less(column, limit) => apply(Op::Lt, table, column, &Value::Integer(*limit)),
        Condition::In(column, values) => {
            let is = values.iter().map(|value| apply(Op::Eq, table, column, value));
            Ok(Expr::Apply(Op::Or, is.collect::<Result<_, _>>()?))
        }
    };
    Ok(Expr::Apply(Op::And, conditions.iter().map(test).collect::<Result<_, _>>()?))
}

fn assignment(table: &Table, change: &Change) -> Result<(usize, Expr), SqlError> {
    let (Change::To(column, _) | Change::Plus(column, _)) = change;
    let value = match change {
        _ if table.unique.contains(column) => {
            return Err(SqlError::NotSupported("an UPDATE of a key"));
        }
        Change::To(_, value) => constant(value),
        Change::Plus(_, by) => Expr::Apply(
            Op::Cast(BIGINT),
            vec![apply(Op::Add, table, column, &Value::Integer(*by))?],
        ),
    };
    Ok((position(table, column)?, value))
}

fn select(from: Option<usize>, width: usize, filter: Expr, locking: Locking) -> Action {
    Action::Select(Select {
        from,
        filter,
        limit: (locking == Locking::First).then_some(1),
        lock: (locking != Locking::No).then_some(Strength::Update),
        busy: match locking {
            Locking::No | Locking::ForUpdate => Busy::Wait,
            Locking::NoWait => Busy::NoWait,
            Locking::SkipLocked | Locking::First => Busy::SkipLocked,
        },
        ..Select::of((0..width).map(Expr::Column).collect())
    })
}

pub(super) fn sql(tables: &[Table], statement: &Statement) -> Result<Sql, SqlError> {
    let change = |name, changes: &[Change], conditions| {
        let (table, of) = find(tables, name)?;
        let set = changes.iter().map(|it| assignment(of, it)).collect::<Result<_, _>>()?;
        let (filter, order, returning) = (filter(of, conditions)?, Vec::new(), Vec::new());
        Ok(Action::Change(tree::Change { table, set, filter, order, limit: None, returning }))
    };
    let action = match statement {
        Statement::Begin(isolation) => {
            let level = (*isolation == Isolation::RepeatableRead).then_some(Level::RepeatableRead);
            Action::Begin { level, takes_snapshot: false, is_read_only: None }
        }
        Statement::Commit => Action::Commit,
        Statement::Rollback => Action::Rollback,
        // The server only takes its snapshot.
        Statement::NextValue(_) | Statement::SetLockTimeout(_) => {
            select(None, 0, Expr::TRUE, Locking::No)
        }
        Statement::Insert(name, values) => {
            let (table, of) = find(tables, name)?;
            if values.len() != of.columns.len() {
                return Err(SqlError::NotSupported("an INSERT without every column"));
            }
            let source = Source::Values(vec![values.iter().map(|it| Some(constant(it))).collect()]);
            let columns = (0..values.len()).collect();
            Action::Insert(Insert { table, columns, source, conflict: None, returning: Vec::new() })
        }
        Statement::Select(name, conditions, locking) => {
            let (table, of) = find(tables, name)?;
            select(Some(table), of.columns.len(), filter(of, conditions)?, *locking)
        }
        Statement::Update(_, changes, _) if changes.is_empty() => {
            return Err(SqlError::NotSupported("an UPDATE without a change"));
        }
        Statement::Update(name, changes, conditions) => change(name, changes, conditions)?,
        Statement::Delete(name, conditions) => change(name, &[], conditions)?,
    };
    Ok(Sql::implied(action, &statement.to_string(), 0))
}

pub(super) fn reply(
    tables: &[Table],
    statement: &Statement,
    answer: Answer,
) -> Result<Reply, SqlError> {
    let failure = match answer {
        Answer::Done(tag, count) => return Ok(Reply::Done(tag, count)),
        Answer::Rows(rows) => {
            return Ok(Reply::Rows(
                rows.iter().map(|row| row.iter().map(value).collect()).collect(),
            ));
        }
        Answer::Refused(_) | Answer::Fires(_) => {
            return Err(SqlError::NotSupported("this statement"));
        }
        Answer::Failed(failure) => failure,
    };
    Err(match (failure.fault, statement) {
        (Fault::Duplicate, _) => SqlError::UniqueViolation(failure.subject),
        (Fault::Null, Statement::Insert(name, _)) => {
            SqlError::NotNullViolation(name, find(tables, name)?.1.columns[0])
        }
        (Fault::Busy, Statement::Select(name, ..)) => SqlError::RowLocked(name),
        (Fault::LockTimeout, _) => SqlError::LockTimeout,
        (Fault::Deadlock, _) => SqlError::Deadlock,
        (Fault::ConcurrentUpdate, _) => SqlError::ConcurrentUpdate,
        (Fault::ConcurrentDelete, _) => SqlError::ConcurrentDelete,
        (Fault::OutOfRange, _) => SqlError::NotSupported("a sum beyond bigint"),
        _ => SqlError::NotSupported("this statement"),
    })
}
