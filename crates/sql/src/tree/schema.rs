//! Tables, as they are at the end of the setup.

use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

use super::{Collation, Datum, Engine, Expr, Op, Place, Timing};

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schema {
    pub engine: Engine,
    /// The collation of all text columns.
    pub collation: Collation,
    pub tables: Vec<Table>,
    /// The names and labels of the enums. One that a column spells out has no name.
    pub enums: Vec<(String, Vec<String>)>,
    /// The timing of all calls and `never` queries.
    pub timing: Timing,
    /// The lines and texts of the fixed times that may meet the clock, for a refusal to point at.
    pub dates: Vec<(u32, String)>,
    /// Whether a statement may be `LOCK TABLE`. Without that, no table lock waits, so none is kept.
    pub has_table_locks: bool,
}

impl Schema {
    /// Lists the columns of all tables, in ascending order.
    pub fn places(&self) -> impl Iterator<Item = Place> {
        let tables = self.tables.iter().enumerate();
        tables.flat_map(|(nth, table)| (0..table.shown()).map(move |column| (nth, column)))
    }

    /// Returns the column that a foreign key refers to.
    pub fn referenced(&self, key: &ForeignKey) -> Place {
        (key.parent, self.tables[key.parent].indexes[key.index].columns[0])
    }

    /// Names a column with its table, such as `accounts.balance`.
    pub fn name_of(&self, (table, column): Place) -> String {
        format!("{}.{}", self.tables[table].name, self.tables[table].columns[column].name)
    }
}

/// A search hashes every state, and all its states have the same tables.
impl Hash for Schema {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.engine.hash(state);
    }
}

#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Table {
    pub name: String,
    pub columns: Vec<Column>,
    /// Whether the last column is a row number that stands in for a missing primary key.
    pub has_hidden_key: bool,
    /// The primary key, then the secondary indexes.
    pub indexes: Vec<Index>,
    pub checks: Vec<(String, Expr)>,
    pub foreign_keys: Vec<ForeignKey>,
    pub serial: Option<Serial>,
    /// Whether a trigger runs before each update, even one that is passed over. PostgreSQL locks the row for it.
    pub has_update_trigger: bool,
    /// Whether a trigger runs before each insert, and so may fill in a column.
    pub has_insert_trigger: bool,
}

impl Table {
    /// Names a row for a sentence, such as `accounts (id 1, balance 30)`.
    pub(crate) fn name_row(&self, values: &[Datum]) -> String {
        let cells = self.columns.iter().zip(values);
        let cells: Vec<_> =
            cells.map(|(column, value)| format!("{} {value}", column.name)).collect();
        format!("{} ({})", self.name, cells.join(", "))
    }

    pub fn key(&self) -> &[usize] {
        self.indexes.first().map_or(&[], |index| &index.columns)
    }

    /// Counts the columns that `SELECT *` shows.
    pub fn shown(&self) -> usize {
        self.columns.len() - usize::from(self.has_hidden_key)
    }
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Column {
    pub name: String,
    pub of_type: Type,
    pub is_required: bool,
    pub default: Expr,
    /// `ON UPDATE CURRENT_TIMESTAMP`.
    pub is_stamped: bool,
    /// Whether its values decide nothing: no statement and no constraint reads them.
    pub is_unread: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Type {
    Bool,
    Integer {
        min: i128,
        max: i128,
    },
    /// `digits` are the precision and the scale; PostgreSQL's plain `NUMERIC` has none.
    Decimal {
        digits: Option<(u8, u8)>,
        is_unsigned: bool,
    },
    Text {
        max_chars: Option<usize>,
    },
    /// Text that is stored without its trailing spaces.
    Char {
        length: usize,
    },
    Enum(Vec<String>),
    Timestamp {
        /// Whether it is kept in UTC: PostgreSQL’s `TIMESTAMPTZ`, and MySQL’s `TIMESTAMP`.
        has_zone: bool,
    },
    Date,
    /// Any value, stored as it is: JSON, or a column of a typed table.
    Opaque,
    /// Text in which all spellings of a UUID are one.
    Uuid,
}

#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Index {
    pub name: String,
    pub columns: Vec<usize>,
    pub is_unique: bool,
    /// The columns that it has in `lower()` or `upper()`.
    pub cased: Vec<(usize, Op)>,
    /// The condition that its rows meet, if it is partial.
    pub filter: Option<Expr>,
}

impl Index {
    /// Tells whether the index has every row, with the values as they are.
    pub fn is_plain(&self) -> bool {
        self.cased.is_empty() && self.filter.is_none()
    }

    pub fn case_of(&self, column: usize) -> Option<&Op> {
        self.cased.iter().find(|(cased, _)| *cased == column).map(|(_, op)| op)
    }

    /// Tells whether `expr` is what the index has of one of its columns.
    pub(crate) fn has_as(&self, column: usize, expr: &Expr) -> bool {
        match (self.case_of(column), expr) {
            (Some(case), Expr::Apply(op, of)) => op == case && of[..] == [Expr::Column(column)],
            (case, _) => case.is_none() && *expr == Expr::Column(column),
        }
    }

    /// Tells whether a column decides a row's entry, or whether it has one.
    pub(crate) fn depends_on(&self, column: usize) -> bool {
        let is_tested = |filter: &Expr| filter.any(&mut |part| *part == Expr::Column(column));
        self.columns.contains(&column) || self.filter.as_ref().is_some_and(is_tested)
    }

    /// Tells whether the index has every row that meets `condition`, because that repeats its own.
    pub fn covers(&self, condition: &Expr) -> bool {
        let mut own = self.filter.iter().flat_map(Expr::conjuncts);
        own.all(|part| condition.conjuncts().contains(&part))
    }
}

/// A column that refers to a unique column of the table `parent`.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignKey {
    pub column: usize,
    pub parent: usize,
    /// The parent's index of that column.
    pub index: usize,
    /// Whether PostgreSQL looks for the parent, and locks it, only at `COMMIT`.
    pub is_deferred: bool,
}

/// A column that numbers its rows: `SERIAL`, `IDENTITY` or `AUTO_INCREMENT`.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Serial {
    pub column: usize,
    pub start: i128,
    /// Whether a given value moves the counter, and NULL and 0 ask for the next: `AUTO_INCREMENT`.
    pub follows: bool,
    /// `GENERATED ALWAYS`.
    pub forbids_values: bool,
}
