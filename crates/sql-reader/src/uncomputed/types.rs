//! The names of types, also of those that are not modelled, and the constants that fit them.

use std::collections::BTreeSet;
use std::net::IpAddr;

use faultline_kernel::text::Short;

use super::super::ddl::{group, items, name};
use super::super::lexer::{Class, Lexeme, after, is_any, spelled, unexpected, word};
use super::super::{Read, refuse};
use faultline_sql::tree::{Engine, Refusal};

/// Types that take the same constants.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum TypeFamily {
    Integer,
    Fraction,
    Bool,
    Date,
    TimeOfDay,
    Interval,
    Json,
    Uuid,
    Address,
    Array,
    /// Text, and the types whose constants are not checked.
    Other,
}

const NAMES: [(TypeFamily, &str); 10] = [
    (
        TypeFamily::Integer,
        "int integer tinyint smallint mediumint bigint int2 int4 int8 serial smallserial bigserial serial2 serial4 \
        serial8 signed unsigned year",
    ),
    (TypeFamily::Fraction, "decimal dec numeric fixed float float4 float8 real double"),
    (TypeFamily::Bool, "bool boolean"),
    (TypeFamily::Date, "date datetime timestamp timestamptz"),
    (TypeFamily::TimeOfDay, "time timetz"),
    (TypeFamily::Interval, "interval"),
    (TypeFamily::Json, "json jsonb"),
    (TypeFamily::Uuid, "uuid"),
    (TypeFamily::Address, "inet"),
    (
        TypeFamily::Other,
        "char character nchar bpchar varchar nvarchar text tinytext mediumtext longtext name enum set bit varbit \
        binary varbinary blob tinyblob mediumblob longblob bytea money cidr macaddr macaddr8 xml jsonpath \
        tsvector tsquery int4range int8range numrange daterange tsrange tstzrange int4multirange int8multirange \
        nummultirange datemultirange tsmultirange tstzmultirange point line lseg box path polygon circle linestring \
        multipoint multilinestring multipolygon geometrycollection oid xid xid8 pg_lsn regclass regconfig regtype \
        record void anyelement citext hstore ltree cube geometry geography vector halfvec",
    ),
];
/// The phrases that can follow a type's first word.
const MODIFIERS: &str = "VARYING|PRECISION|WITH TIME ZONE|WITHOUT TIME ZONE|UNSIGNED|SIGNED|ZEROFILL|BINARY|ARRAY|\
    INVISIBLE|YEAR|MONTH|DAY|HOUR|MINUTE|SECOND|TO";
/// The phrases that can follow it with one more word.
const SETTINGS: &str = "CHARACTER SET|CHARSET|COLLATE|SRID|COMPRESSION|STORAGE";
/// The words of PostgreSQL's intervals, without a plural's `s`.
const INTERVAL_WORDS: &str = "us usec usecond microsecond ms msec msecond millisecond s sec second m min minute h hr hour \
    d day w week mon month y yr year dec decade c cent century centuries mil millennium millennia ago";
const POSTGRES_TIMES: &str = "now today tomorrow yesterday epoch infinity -infinity";

/// The types and functions that a setup defines, or names with their schema as a dump of some tables does.
#[derive(Default)]
pub(crate) struct SetupNames(BTreeSet<String>);

impl SetupNames {
    pub(crate) fn of(setup: &[Lexeme]) -> SetupNames {
        let defines =
            |pair: &&[Lexeme]| is_any(&pair[0], "TYPE DOMAIN TABLE VIEW FUNCTION EXISTS .");
        SetupNames(setup.windows(2).filter(defines).filter_map(|pair| word(&pair[1])).collect())
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.0.contains(name)
    }

    /// Passes the name of a type, or refuses it if there is no such type.
    pub(crate) fn after_type_name<'l>(&self, sql: &'l [Lexeme]) -> Read<&'l [Lexeme]> {
        let Some((name, rest)) = name(sql) else { return unexpected(sql) };
        let has_schema = sql.len() - rest.len() > 1;
        if has_schema || TypeFamily::named(&name).is_some() || self.has(&name) {
            return Ok(rest);
        }
        Err(Refusal::new(
            "The type `{}` is unknown. Check its spelling, add its CREATE TYPE, or write TEXT in its place.",
            "无法识别类型 `{}`。请检查拼写、补上它的 CREATE TYPE，或者改用 TEXT。",
            &[&Short(&sql[0].text).to_string()],
        )
        .at(sql[0].line))
    }

    /// Refuses anything but one whole type.
    pub(crate) fn check_type(&self, of_type: &[Lexeme]) -> Read<()> {
        let mut rest = self.after_type_name(of_type)?;
        while !rest.is_empty() {
            let behind = |phrases: &str| phrases.split('|').find_map(|phrase| after(rest, phrase));
            let sizes = group(rest).filter(|(list, _)| items(list).iter().all(|n| n.len() <= 1));
            let setting = behind(SETTINGS).and_then(|value| value.get(1..));
            match sizes.map(|(_, later)| later).or(setting).or(behind(MODIFIERS)) {
                Some(later) => rest = later,
                None => return unexpected(rest),
            }
        }
        Ok(())
    }
}

impl TypeFamily {
    pub(super) fn named(name: &str) -> Option<TypeFamily> {
        let found = NAMES.iter().find(|(_, names)| names.split(' ').any(|known| known == name));
        found.map(|&(family, _)| family)
    }

    fn of(of_type: &[Lexeme], engine: Engine) -> TypeFamily {
        match of_type.first().and_then(word).and_then(|name| TypeFamily::named(&name)) {
            _ if of_type.iter().any(|lexeme| is_any(lexeme, "[ ARRAY")) => TypeFamily::Array,
            Some(TypeFamily::Bool) if engine == Engine::MySql => TypeFamily::Integer,
            family => family.unwrap_or(TypeFamily::Other),
        }
    }

    /// Refuses a constant that a column or a variable of this type does not take. Any other value passes.
    pub(crate) fn check_constant(
        value: &[Lexeme],
        (target, of_type): (&str, &[Lexeme]),
        engine: Engine,
    ) -> Read<()> {
        use TypeFamily::{Bool, Date, Fraction, Integer, Other, TimeOfDay};
        let (family, is_mysql) = (TypeFamily::of(of_type, engine), engine == Engine::MySql);
        let mut bare = value.iter().filter(|lexeme| !is_any(lexeme, "( ) - +"));
        let Some(constant) = bare.next() else { return Ok(()) };
        let is_truth = is_any(constant, "TRUE FALSE");
        let fits = match (constant.class, bare.next()) {
            (Class::Text, None) => family.takes_text(&constant.text, engine),
            (Class::Text, Some(cast)) if cast.is("::") && bare.count() == 1 => {
                TypeFamily::of(&value[value.len() - 1..], engine).takes_text(&constant.text, engine)
            }
            (_, None) if is_truth && !is_mysql => matches!(family, Bool | Other),
            (class, None) if is_truth || class == Class::Number => match family {
                Date => is_mysql && matches!(constant.text.len(), 8 | 14),
                TimeOfDay => is_mysql,
                _ => matches!(family, Integer | Fraction | Other),
            },
            _ => true,
        };
        if fits {
            return Ok(());
        }
        refuse(
            "{} does not fit `{}`, whose type is {}. Check the order of the values, or write it in that type’s usual form.",
            "{} 不能写入 `{}`，它的类型是 {}。请检查各个值的顺序，或者改用该类型的标准写法。",
            &[&Short(&spelled(value)).to_string(), target, &spelled(of_type)],
        )
        .map_err(|refusal| refusal.at(constant.line))
    }

    /// Tells whether a quoted literal is known to be a value of this family.
    pub(crate) fn takes_text(self, text: &str, engine: Engine) -> bool {
        let (text, is_postgres) = (text.trim(), engine == Engine::Postgres);
        let is_among = |words: &str| words.split(' ').any(|word| word.eq_ignore_ascii_case(text));
        match self {
            TypeFamily::Integer if is_postgres => text.parse::<i128>().is_ok(),
            TypeFamily::Integer | TypeFamily::Fraction => {
                text.parse::<f64>().is_ok_and(|number| is_postgres || number.is_finite())
            }
            TypeFamily::Bool => is_among("t true y yes on 1 f false n no off 0"),
            TypeFamily::Date => begins_with_date(text) || is_postgres && is_among(POSTGRES_TIMES),
            TypeFamily::TimeOfDay => {
                text.trim_start_matches('-').starts_with(|digit: char| digit.is_ascii_digit())
                    || is_postgres && is_among("now")
            }
            TypeFamily::Interval => !is_postgres || is_interval(text),
            TypeFamily::Json => serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok(),
            TypeFamily::Uuid => {
                let digits = text.replace(['-', '{', '}'], "");
                digits.len() == 32 && u128::from_str_radix(&digits, 16).is_ok()
            }
            TypeFamily::Address => {
                text.split('/').next().is_some_and(|host| host.parse::<IpAddr>().is_ok())
            }
            TypeFamily::Array => text.starts_with(['{', '[']) && text.ends_with('}'),
            TypeFamily::Other => true,
        }
    }
}

/// Tells whether a text has a number, and only units as its words. ISO 8601 writes them as letters after a `P`.
fn is_interval(text: &str) -> bool {
    let is_unit = |word: &str| {
        INTERVAL_WORDS.split(' ').any(|unit| matches!(word.strip_prefix(unit), Some("" | "s")))
    };
    let has_units = match text.strip_prefix('P') {
        Some(iso) => iso.chars().all(|sign| !sign.is_alphabetic() || "YMWDTHS".contains(sign)),
        None => text
            .to_lowercase()
            .split(|sign: char| !sign.is_alphabetic())
            .all(|word| word.is_empty() || is_unit(word)),
    };
    has_units && text.contains(|sign: char| sign.is_ascii_digit())
}

/// Tells whether a text begins with year, month and day. Dumps of MySQL may have zeros for them.
fn begins_with_date(text: &str) -> bool {
    let numbers = text.split(['-', '/', '.', ' ', 'T']).take(3).map_while(|part| part.parse().ok());
    matches!(numbers.collect::<Vec<u32>>()[..], [_, 0..=12, 0..=31] | [10_000_101..=99_991_231, ..])
}
