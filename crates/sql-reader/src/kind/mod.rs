//! Types every expression once, before the search.
//!
//! `table` lists the operators, functions and casts of each engine. `resolve` chooses among its rows as the servers do,
//! and refuses what it lacks. `literal` reads a constant as the type that it gets there.

mod literal;
mod resolve;
mod table;

use std::ops::Deref;

pub(super) use literal::{number_kind, time};
pub(super) use resolve::{lacking, open_type};
pub(super) use table::Context;
pub use table::{Operation, operations};
pub(super) use table::{form_of, only_owner, value_of};

use faultline_sql::tree::{Engine, Expr, Schema, Type};

/// The type of an expression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    SmallInt,
    Int,
    /// Also every signed integer of MySQL, and its conditions.
    BigInt,
    Unsigned,
    /// An exact number. MySQL shows it with so many places, and may compute with more.
    Decimal(u8),
    /// A whole `DOUBLE PRECISION`, which PostgreSQL makes of `round(integer)`.
    Double,
    Bool,
    Text,
    /// PostgreSQL's `CHAR(n)`, whose trailing spaces do not count.
    Char,
    Uuid,
    /// An enum, by its place among the schema's.
    Enum(usize),
    Date,
    Timestamp,
    TimestampTz,
    /// JSON, or a column whose type is not modelled. Its values can only be copied.
    Opaque,
    /// Quoted text, or a text that the application sends. What stands beside it decides its type.
    Quoted,
    /// The word `NULL`.
    Null,
    /// A value that fits everywhere: an argument that is NULL, or one that is not computed.
    Any,
}

pub(super) type Typed = (Expr, Kind);

impl Kind {
    /// Returns the kind of a condition: MySQL has no booleans.
    pub(super) fn truth(engine: Engine) -> Kind {
        if engine == Engine::MySql { Kind::BigInt } else { Kind::Bool }
    }

    /// Drops the places of a decimal and the identity of an enum, as the table does.
    fn family(self) -> Kind {
        match self {
            Kind::Decimal(_) => Kind::Decimal(0),
            Kind::Enum(_) => Kind::Enum(0),
            other => other,
        }
    }

    pub(super) fn places(self) -> u8 {
        if let Kind::Decimal(places) = self { places } else { 0 }
    }

    pub(super) fn is_integer(self) -> bool {
        matches!(self, Kind::SmallInt | Kind::Int | Kind::BigInt | Kind::Unsigned)
    }

    pub(super) fn is_number(self) -> bool {
        self.is_integer() || matches!(self, Kind::Decimal(_) | Kind::Double)
    }

    pub(super) fn is_time(self) -> bool {
        matches!(self, Kind::Date | Kind::Timestamp | Kind::TimestampTz)
    }

    pub(super) fn is_text(self) -> bool {
        matches!(self, Kind::Text | Kind::Char | Kind::Quoted)
    }

    /// Tells whether a value has no type of its own yet.
    pub(super) fn is_open(self) -> bool {
        matches!(self, Kind::Quoted | Kind::Null | Kind::Any)
    }

    /// Names the kind for a message.
    fn name(self) -> &'static str {
        match self {
            Kind::SmallInt => "SMALLINT",
            Kind::Int => "INTEGER",
            Kind::BigInt => "BIGINT",
            Kind::Unsigned => "UNSIGNED",
            Kind::Decimal(_) => "DECIMAL",
            Kind::Double => "DOUBLE PRECISION",
            Kind::Bool => "BOOLEAN",
            Kind::Text => "TEXT",
            Kind::Char => "CHAR",
            Kind::Uuid => "UUID",
            Kind::Enum(_) => "ENUM",
            Kind::Date => "DATE",
            Kind::Timestamp => "TIMESTAMP",
            Kind::TimestampTz => "TIMESTAMPTZ",
            Kind::Opaque => "JSON",
            Kind::Quoted => "'…'",
            Kind::Null | Kind::Any => "NULL",
        }
    }
}

/// The rules of typing for a schema's engine, enums and collation.
pub(crate) struct Typing<'s>(pub(crate) &'s Schema);

impl Deref for Typing<'_> {
    type Target = Schema;

    fn deref(&self) -> &Schema {
        self.0
    }
}

impl Typing<'_> {
    pub(super) fn kind(&self, of_type: &Type) -> Kind {
        let is_mysql = self.engine == Engine::MySql;
        match of_type {
            Type::Integer { min: 0, .. } if is_mysql => Kind::Unsigned,
            Type::Integer { max, .. } if is_mysql || *max > i32::MAX.into() => Kind::BigInt,
            Type::Integer { max, .. } if *max > i16::MAX.into() => Kind::Int,
            Type::Integer { .. } => Kind::SmallInt,
            Type::Decimal { digits: Some((_, places)), .. } if is_mysql => Kind::Decimal(*places),
            Type::Decimal { .. } => Kind::Decimal(0),
            Type::Bool => Kind::Bool,
            Type::Char { .. } if !is_mysql => Kind::Char,
            Type::Text { .. } | Type::Char { .. } => Kind::Text,
            Type::Uuid => Kind::Uuid,
            Type::Enum(labels) => {
                let place = self.enums.iter().position(|(_, known)| known == labels);
                place.map_or(Kind::Opaque, Kind::Enum)
            }
            Type::Date => Kind::Date,
            Type::Timestamp { has_zone: true } if !is_mysql => Kind::TimestampTz,
            Type::Timestamp { .. } => Kind::Timestamp,
            Type::Opaque => Kind::Opaque,
        }
    }
}
