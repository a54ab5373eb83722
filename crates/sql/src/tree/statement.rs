//! Statements and expressions. Tables, columns and variables are known by their numbers.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use faultline_kernel::Rare;
use serde::{Deserialize, Serialize};

use super::{Datum, Enclosing, Formula, Level, Shared, TableLock, Triggers, Type};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Expr {
    Value(Datum),
    /// A place in the row. The rows of joined tables follow each other, and so do an upsert's old
    /// and proposed row.
    Column(usize),
    /// A place in the rows of the enclosing queries, counted back from the end, from 1.
    Outer(usize),
    Variable(usize),
    Apply(Op, Vec<Expr>),
    Query(Shape, Box<Select>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Op {
    And,
    Or,
    Not,
    IsNull,
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
    In,
    Add,
    Sub,
    Mul,
    Div,
    /// PostgreSQL's division of integers, which drops the rest.
    IntDiv,
    Rem,
    /// The check that a result fits the type in which the server computes it.
    Fit(Width),
    /// A decimal of MySQL as text would show it, with so many places.
    Places(u8),
    /// A quotient of MySQL as its client gets it, rounded to so many places.
    Shown(u8),
    Neg,
    Abs,
    /// A text and a pattern, in which this character escapes the next.
    Like(Option<char>),
    /// The check that a text beside a `CHAR` has no trailing space, which would count for `TEXT` and not for `VARCHAR`.
    Unpadded,
    /// The place of a label among these.
    Rank(Vec<String>),
    /// The label at a place among these.
    Label(Vec<String>),
    /// The number of characters in a text.
    Length,
    Lower,
    Upper,
    /// A value that is not modelled, and that nothing reads. The operands are its inputs.
    StandIn(Shared<Formula>),
    Round(u8),
    Concat,
    Coalesce,
    Greatest,
    Least,
    /// Pairs of a condition and its result, then the result of `ELSE`.
    Case,
    Cast(Type),
    /// A time, plus months, plus seconds.
    Shift,
    AddDays,
    SubDays,
    LastInsertId,
    Count,
    CountDistinct,
    Sum,
    Avg,
    Min,
    Max,
    /// A sort key that puts rows in any order.
    Random,
}

/// The type in which a server computes with whole numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Width {
    SmallInt,
    Int,
    BigInt,
    Unsigned,
    /// `DOUBLE PRECISION`, as far as it is exact.
    Double,
}

impl Op {
    pub fn compares(&self) -> bool {
        matches!(self, Op::Eq | Op::Ne | Op::Lt | Op::Le | Op::Gt | Op::Ge)
    }

    pub fn is_aggregate(&self) -> bool {
        matches!(self, Op::Count | Op::CountDistinct | Op::Sum | Op::Avg | Op::Min | Op::Max)
    }
}

impl Expr {
    pub const TRUE: Expr = Expr::Value(Datum::Bool(true));
    pub const NULL: Expr = Expr::Value(Datum::Null);

    /// Tests the expression and its parts, but nothing inside a subquery.
    pub fn any(&self, test: &mut dyn FnMut(&Expr) -> bool) -> bool {
        test(self)
            || matches!(self, Expr::Apply(_, parts) if parts.iter().any(|part| part.any(test)))
    }

    pub fn has_column(&self) -> bool {
        self.any(&mut |part| matches!(part, Expr::Column(_)))
    }

    pub fn has_query(&self) -> bool {
        self.any(&mut |part| matches!(part, Expr::Query(..)))
    }

    /// Lists the conditions that `AND` joins.
    pub fn conjuncts(&self) -> Vec<&Expr> {
        match self {
            Expr::Apply(Op::And, parts) => parts.iter().flat_map(Expr::conjuncts).collect(),
            _ => vec![self],
        }
    }
}

/// The use of a subquery's rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Shape {
    Scalar,
    Exists,
    /// The list of an `IN`.
    List,
}

/// PostgreSQL's row locks, weakest first. InnoDB has `Share` and `Update`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Strength {
    KeyShare,
    Share,
    NoKeyUpdate,
    Update,
}

/// A statement's reaction to a locked row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Busy {
    Wait,
    NoWait,
    SkipLocked,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    pub by: Expr,
    pub descends: bool,
}

impl Order {
    pub(crate) fn is_random(&self) -> bool {
        matches!(self.by, Expr::Apply(Op::Random, _))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Join {
    pub table: usize,
    pub on: Expr,
    pub is_left: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Select {
    pub items: Vec<Expr>,
    pub is_distinct: bool,
    pub from: Option<usize>,
    pub joins: Vec<Join>,
    /// The part of `WHERE` that a scan of the first table can test.
    pub filter: Expr,
    /// The part of `WHERE` that needs joined tables or correlated subqueries.
    pub late_filter: Expr,
    /// `None` if rows are not grouped; empty if aggregates make one group of them.
    pub group: Option<Vec<Expr>>,
    pub having: Expr,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    pub lock: Option<Strength>,
    pub busy: Busy,
    /// Whether the query names a column of an enclosing one.
    pub is_correlated: bool,
}

impl Select {
    /// Makes a query without a table, or any other clause.
    pub fn of(items: Vec<Expr>) -> Select {
        Select {
            items,
            is_distinct: false,
            from: None,
            joins: Vec::new(),
            filter: Expr::TRUE,
            late_filter: Expr::TRUE,
            group: None,
            having: Expr::TRUE,
            order: Vec::new(),
            limit: None,
            lock: None,
            busy: Busy::Wait,
            is_correlated: false,
        }
    }

    /// Lists the expressions of all clauses but `ON`.
    pub fn expressions(&self) -> Vec<&Expr> {
        let mut all = vec![&self.filter, &self.late_filter, &self.having];
        all.extend(&self.items);
        all.extend(self.group.as_deref().unwrap_or_default());
        all.extend(self.order.iter().map(|order| &order.by));
        all
    }
}

/// Columns with their new values.
pub type Assignments = Vec<(usize, Expr)>;

#[derive(Serialize, Deserialize)]
pub enum Source {
    /// Rows in which `None` is `DEFAULT`.
    Values(Vec<Vec<Option<Expr>>>),
    Select(Box<Select>),
}

/// `ON CONFLICT`, `INSERT IGNORE` or `ON DUPLICATE KEY UPDATE`.
#[derive(Serialize, Deserialize)]
pub struct Conflict {
    /// The unique index to look at; `None` for all.
    pub index: Option<usize>,
    /// Empty to do nothing.
    pub set: Assignments,
    pub filter: Expr,
}

#[derive(Serialize, Deserialize)]
pub struct Insert {
    pub table: usize,
    pub columns: Vec<usize>,
    pub source: Source,
    pub conflict: Option<Conflict>,
    pub returning: Vec<Expr>,
}

/// An `UPDATE`, or a `DELETE` if `set` is empty.
#[derive(Serialize, Deserialize)]
pub struct Change {
    pub table: usize,
    pub set: Assignments,
    pub filter: Expr,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    /// In MySQL, the values of `@name := …`, which are computed from the old rows.
    pub returning: Vec<Expr>,
}

/// A call on a lock that has a name instead of a row.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Advisory {
    Lock { waits: bool, ends_with_transaction: bool },
    Unlock,
}

#[derive(Serialize, Deserialize)]
pub enum Action {
    Begin {
        level: Option<Level>,
        takes_snapshot: bool,
        /// `None` unless the statement says `READ ONLY` or `READ WRITE`.
        is_read_only: Option<bool>,
    },
    SetTransaction {
        level: Option<Level>,
        is_read_only: Option<bool>,
    },
    /// A limit on each wait for a lock; 0 for none. A local one ends with the transaction.
    SetLockTimeout {
        millis: u32,
        is_local: bool,
    },
    SetSession(Level),
    Commit,
    Rollback,
    Savepoint(String),
    RollbackTo(String),
    Release(String),
    LockTables {
        locks: Vec<TableLock>,
        waits: bool,
    },
    Select(Select),
    /// The call, and the parts of the lock's name.
    Advisory(Advisory, Vec<Expr>),
    Insert(Insert),
    Change(Change),
}

/// The rows of a result that its reader keeps.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kept {
    /// At most their number.
    Nothing,
    /// All, in any order.
    All,
    /// The only one, by an `INTO` for which a second is an error.
    Only,
    /// The first, by any other `INTO`.
    First,
    /// The last, by MySQL's `@name := …`, where each row replaces the values of the one before.
    Last,
    /// One after another, by a cursor.
    Sequence,
    /// One after another, by a loop that only adds them up.
    Terms,
}

impl Kept {
    pub(crate) fn is_cursor(self) -> bool {
        matches!(self, Kept::Sequence | Kept::Terms)
    }
}

/// A statement of a file, with gaps for the values of variables.
#[derive(Serialize, Deserialize)]
pub struct Command {
    pub line: u32,
    /// Pieces of the text, each with the variable that follows it.
    pub text: Vec<(String, Option<usize>)>,
    pub action: Action,
    /// Whether its transaction looks at `ROW_COUNT()` further down.
    pub is_counted: bool,
    /// Whether this is MySQL's own `SELECT … INTO @name`: no row changes nothing, and two are an error.
    pub sets_user_variables: bool,
    pub kept: Kept,
    /// The statement's place in its transaction. A line can have several statements.
    pub step: Option<usize>,
    /// Whether these are rows of a dump, which may come before their parents.
    pub is_restored: bool,
    /// The beginnings of the error codes that a routine handles. After the statement comes one step
    /// for its success, then one for each of these.
    pub caught: Vec<String>,
    pub enclosing: Option<Enclosing>,
    /// A number that it shares with the statements that have its snapshot at read committed too: those inside one statement
    /// of MySQL, or in a `STABLE` function of PostgreSQL.
    pub snapshot_group: Option<usize>,
    pub triggers: Vec<Triggers>,
    /// Whether it runs as its tables' owner, in a `SECURITY DEFINER` routine.
    pub runs_as_owner: bool,
    /// Whether its rows are among the results of a call that only reads.
    pub is_returned: bool,
    /// Whether its one value is the condition of an `IF`.
    pub is_condition: bool,
}

impl Command {
    pub fn new(line: u32, text: Vec<(String, Option<usize>)>, action: Action) -> Command {
        Command {
            line,
            text,
            action,
            is_counted: false,
            sets_user_variables: false,
            kept: Kept::All,
            step: None,
            is_restored: false,
            caught: Vec::new(),
            enclosing: None,
            snapshot_group: None,
            triggers: Vec::new(),
            runs_as_owner: false,
            is_returned: false,
            is_condition: false,
        }
    }
}

/// Over the same tables, the text decides the action.
impl PartialEq for Command {
    fn eq(&self, other: &Self) -> bool {
        self.line == other.line && self.text == other.text
    }
}

impl Eq for Command {}

impl Hash for Command {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.line, &self.text).hash(state);
    }
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)
    }
}

/// The row that a statement's triggers hand back to it; `None` if it is to skip the row.
pub type Returned = Option<Arc<[Datum]>>;

/// One statement, ready to run. It prints on one line, with its values in place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sql {
    pub command: Shared<Command>,
    /// The values by variable; NULL for those that the statement does not use.
    pub values: Arc<[Datum]>,
    /// `None` unless the statement is sent again, to go on after its triggers.
    pub returned: Rare<Option<Returned>>,
    /// Whether it is part of a statement that commits by itself.
    pub(crate) is_autocommit: Rare<bool>,
}

impl Sql {
    /// Fills the variables that `command` uses. One that was never set is NULL.
    pub fn new(command: &Shared<Command>, variables: &[Option<Datum>]) -> Sql {
        let mut values = vec![Datum::Null; variables.len()];
        for slot in command.text.iter().filter_map(|(_, slot)| *slot) {
            if let Some(Some(value)) = variables.get(slot) {
                values[slot] = value.clone();
            }
        }
        let (command, values) = (command.clone(), values.into());
        Sql { command, values, returned: Rare(None), is_autocommit: Rare(false) }
    }

    /// Makes a statement that the file does not spell out.
    pub fn implied(action: Action, text: &str, line: u32) -> Sql {
        let text = vec![(text.to_owned(), None)];
        Sql::new(&Shared::new(Command::new(line, text, action)), &[])
    }

    /// Makes the `BEGIN` that the statement in `line` implies.
    pub fn begin(line: u32) -> Sql {
        let action = Action::Begin { level: None, takes_snapshot: false, is_read_only: None };
        Sql::implied(action, "BEGIN", line)
    }

    pub fn line(&self) -> u32 {
        self.command.line
    }

    /// Names the kind of statement. `ROLLBACK TO` is not `ROLLBACK`.
    pub fn keyword(&self) -> &'static str {
        match &self.command.action {
            Action::Begin { .. } => "BEGIN",
            Action::SetTransaction { .. }
            | Action::SetLockTimeout { .. }
            | Action::SetSession(_) => "SET",
            Action::Commit => "COMMIT",
            Action::Rollback => "ROLLBACK",
            Action::Savepoint(_) => "SAVEPOINT",
            Action::RollbackTo(_) => "ROLLBACK TO",
            Action::Release(_) => "RELEASE",
            Action::LockTables { .. } => "LOCK",
            Action::Select(_) | Action::Advisory(..) => "SELECT",
            Action::Insert(_) => "INSERT",
            Action::Change(change) if change.set.is_empty() => "DELETE",
            Action::Change(_) => "UPDATE",
        }
    }

    /// Tells whether the statement has begun already, and goes on after its triggers.
    pub fn goes_on(&self) -> bool {
        self.returned.0.is_some()
    }

    /// Tells whether the statement takes rows by `ORDER BY random()`.
    pub fn is_random(&self) -> bool {
        let mut parts =
            self.command.action.expressions().into_iter().flat_map(|(expr, _)| expr.parts());
        parts.any(|part| matches!(part, Expr::Apply(Op::Random, _)))
    }

    pub fn sets_lock_timeout(&self) -> bool {
        matches!(self.command.action, Action::SetLockTimeout { .. })
    }

    /// Tells whether the statement is an `INSERT`, an `UPDATE` or a `DELETE`.
    pub fn writes(&self) -> bool {
        matches!(self.command.action, Action::Insert(_) | Action::Change(_))
    }
}

impl fmt::Display for Sql {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (piece, slot) in &self.command.text {
            f.write_str(piece)?;
            if let Some(value) = slot.and_then(|slot| self.values.get(slot)) {
                f.write_str(&value.literal())?;
            }
        }
        Ok(())
    }
}
