//! A table with a column of each type, whose rows have that type's edge values.

use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql_reader::Kind;

/// The number of rows. The last has only NULLs.
pub(super) const ROWS: usize = 8;

pub(super) struct Column {
    pub name: &'static str,
    pub kind: Kind,
    pub of_type: &'static str,
    /// The values, with `|` between them. They repeat until the rows are full.
    edges: &'static str,
}

const fn column(
    name: &'static str,
    kind: Kind,
    of_type: &'static str,
    edges: &'static str,
) -> Column {
    Column { name, kind, of_type, edges }
}

const SMALL: &str = "0|1|-1|7|200|32767|-32768";
const INT: &str = "0|1|-1|7|3000000|2147483647|-2147483648";
const BIG: &str = "0|1|-1|7|4000000000|9223372036854775807|-9223372036854775808";
const MONEY: &str = "0|1|-1|2.5|-0.05|10000|999999999999999999.99";
const TEXTS: &str = r"''|'a'|'paid'|'A'|'ab'|'a%'|'7'";
const SHORT: &str = "''|'a'|'a '|'A'|'ab'|'_b'|'abc  '";
const STATES: &str = "'new'|'paid'|'done'";
const DATES: &str =
    "'2024-01-31'|'2024-02-01'|'2024-02-29'|'2023-12-31'|'1970-01-02'|'0001-01-01'|'9999-12-31'";
const TIMES: &str = "'2024-01-31 00:00:00'|'2024-01-31 09:00:00'|'2024-01-31 10:00:00'|'2024-01-31 23:59:59'|\
    '2024-02-01 00:30:00+01:00'|'2024-02-29 12:00:00'|'2037-12-31 23:59:59'";
const UUIDS: &str = "'00000000-0000-0000-0000-000000000000'|'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'|\
    '{ffffffffffffffffffffffffffffffff}'";

#[rustfmt::skip]
const OF_POSTGRES: &[Column] = &[
    column("small", Kind::SmallInt, "SMALLINT", SMALL),
    column("whole", Kind::Int, "INTEGER", INT),
    column("big", Kind::BigInt, "BIGINT", BIG),
    column("money", Kind::Decimal(0), "NUMERIC(20, 2)", MONEY),
    column("rate", Kind::Decimal(0), "NUMERIC", "0.0|1.0|1.00|3|0.00015|-9999.5|123456789"),
    column("flag", Kind::Bool, "BOOLEAN", "TRUE|FALSE"),
    column("note", Kind::Text, "TEXT", TEXTS),
    column("tag", Kind::Text, "VARCHAR(3)", SHORT),
    column("code", Kind::Char, "CHAR(3)", SHORT),
    column("token", Kind::Uuid, "UUID", UUIDS),
    column("state", Kind::Enum(0), "states", STATES),
    column("stage", Kind::Enum(0), "stages", "'paid'|'a'"),
    column("due", Kind::Date, "DATE", DATES),
    column("seen", Kind::Timestamp, "TIMESTAMP", TIMES),
    column("sent", Kind::TimestampTz, "TIMESTAMPTZ", TIMES),
    column("data", Kind::Opaque, "JSONB", "'{}'|'7'"),
];

#[rustfmt::skip]
const OF_MYSQL: &[Column] = &[
    column("whole", Kind::BigInt, "INTEGER", INT),
    column("big", Kind::BigInt, "BIGINT", BIG),
    column("stock", Kind::Unsigned, "INT UNSIGNED", "0|1|7|4294967295"),
    column("huge", Kind::Unsigned, "BIGINT UNSIGNED", "0|1|7|9223372036854775808|18446744073709551615"),
    column("money", Kind::Decimal(0), "DECIMAL(20, 2)", MONEY),
    column("rate", Kind::Decimal(0), "DECIMAL(16, 6)", "0|1|3|0.3333|0.00015|-9999.5|123456789"),
    column("note", Kind::Text, "TEXT", TEXTS),
    column("tag", Kind::Text, "VARCHAR(3)", SHORT),
    column("code", Kind::Text, "CHAR(3)", SHORT),
    column("state", Kind::Enum(0), "ENUM('new', 'paid', 'done')", STATES),
    column("stage", Kind::Enum(0), "ENUM('paid', 'a')", "'paid'|'a'"),
    column("due", Kind::Date, "DATE", DATES),
    column("seen", Kind::Timestamp, "DATETIME", TIMES),
    column("sent", Kind::Timestamp, "TIMESTAMP", TIMES),
    column("data", Kind::Opaque, "JSON", "'{}'|'7'"),
];

pub(super) const NUMBERS: [&str; 9] = [
    "0",
    "3",
    "7.",
    "2.50",
    "0.3333",
    "-2147483648",
    "2147483648",
    "9223372036854775807",
    "9223372036854775808",
];
pub(super) const QUOTED: [&str; 20] = [
    "'7'",
    "' 7 '",
    "'2.5'",
    "'4000000000'",
    "'9223372036854775806'",
    "''",
    "'a'",
    "'a '",
    "'_%'",
    "'paid'",
    "'Paid'",
    "'t'",
    "'{}'",
    "'{A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11}'",
    "'2024-01-31'",
    "'2024-02-30'",
    "'2024-1-31 9:00'",
    "'2024-01-31 10:00:00+01:00'",
    "'2024-01-31 23:30:00-01:00'",
    "'2024-01-31T10:00:00.000Z'",
];

pub(super) fn columns(engine: Engine) -> &'static [Column] {
    match engine {
        Postgres => OF_POSTGRES,
        MySql => OF_MYSQL,
    }
}

/// Writes `edges`, and `copies` with the same rows and an index on most columns.
pub(super) fn setup(engine: Engine) -> String {
    let mut sql = String::new();
    if engine == Postgres {
        sql += &format!(
            "CREATE EXTENSION \"uuid-ossp\"; CREATE TYPE states AS ENUM ({}); CREATE TYPE stages AS ENUM ('paid', 'a');",
            STATES.replace('|', ", ")
        );
    }
    let all = columns(engine);
    let definitions: Vec<String> =
        all.iter().map(|own| format!("{} {}", own.name, own.of_type)).collect();
    let row = |id: usize| {
        let value = |own: &Column| {
            if id == ROWS {
                "NULL"
            } else {
                own.edges.split('|').cycle().nth(id - 1).expect("a value")
            }
        };
        format!("({id}, {})", all.iter().map(value).collect::<Vec<_>>().join(", "))
    };
    let rows: Vec<String> = (1..=ROWS).map(row).collect();
    for table in ["edges", "copies"] {
        sql += &format!("\nCREATE TABLE {table} (id INT PRIMARY KEY, {});", definitions.join(", "));
        sql += &format!("\nINSERT INTO {table} VALUES {};", rows.join(", "));
    }
    for Column { name, .. } in all.iter().filter(|own| !["note", "data"].contains(&own.name)) {
        sql += &format!("\nCREATE INDEX by_{name} ON copies ({name});");
    }
    sql
}
