//! The errors that a routine raises, and those that its handlers name.

use super::super::lexer::{Class, Lexeme, after, spelled};
use super::phrase::{self, Phrase, begins, cut, eat, is_any, unexpected};
use super::{Read, refuse, unmodelled};
use faultline_sql::tree::Engine;

pub(super) const CASE_NOT_FOUND: &str = "20000";
pub(super) const NULL_NOT_ALLOWED: &str = "22004";
pub(super) const NO_DATA_FOUND: &str = "P0002";
pub(super) const TOO_MANY_ROWS: &str = "P0003";
/// MySQL's warning that `SELECT … INTO` has found no row.
pub(super) const NOT_FOUND: &str = "02000";
/// A function has ended without `RETURN`.
pub(super) const NO_RETURN: &str = "2F005";
/// The rank of a handler for `SQLWARNING`.
pub(super) const ANY_WARNING: u8 = 3;
const RAISE_EXCEPTION: &str = "P0001";

/// From appendix A of PostgreSQL's manual.
const POSTGRES_NAMES: [(&str, &str); 30] = [
    ("case_not_found", CASE_NOT_FOUND),
    ("cardinality_violation", "21000"),
    ("data_exception", "22000"),
    ("string_data_right_truncation", "22001"),
    ("null_value_not_allowed", NULL_NOT_ALLOWED),
    ("invalid_datetime_format", "22007"),
    ("division_by_zero", "22012"),
    ("invalid_text_representation", "22P02"),
    ("restrict_violation", "23001"),
    ("exclusion_violation", "23P01"),
    ("undefined_column", "42703"),
    ("undefined_object", "42704"),
    ("undefined_function", "42883"),
    ("undefined_table", "42P01"),
    ("query_canceled", "57014"),
    ("numeric_value_out_of_range", "22003"),
    ("invalid_parameter_value", "22023"),
    ("integrity_constraint_violation", "23000"),
    ("not_null_violation", "23502"),
    ("foreign_key_violation", "23503"),
    ("unique_violation", "23505"),
    ("check_violation", "23514"),
    ("transaction_rollback", "40000"),
    ("serialization_failure", "40001"),
    ("deadlock_detected", "40P01"),
    ("insufficient_privilege", "42501"),
    ("lock_not_available", "55P03"),
    ("raise_exception", RAISE_EXCEPTION),
    ("no_data_found", NO_DATA_FOUND),
    ("too_many_rows", TOO_MANY_ROWS),
];

/// A set of errors.
pub(super) struct Condition {
    /// The beginning of their codes; empty for all errors.
    pub prefix: String,
    /// Of a block's handlers that fit, the first with the lowest rank runs.
    pub rank: u8,
}

impl Condition {
    pub(super) fn covers(&self, state: &str) -> bool {
        state.starts_with(&self.prefix) && (state != NOT_FOUND || self.prefix == NOT_FOUND)
    }
}

fn postgres_state(name: &str) -> Read<&str> {
    match POSTGRES_NAMES.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)) {
        Some((_, state)) => Ok(state),
        None if name.len() == 5 => Ok(name),
        None => unmodelled(name),
    }
}

/// Takes the conditions after `WHEN` or `HANDLER FOR`.
pub(super) fn list(rest: &mut Phrase, engine: Engine) -> Read<Vec<Condition>> {
    let mut conditions = Vec::new();
    while conditions.is_empty() || eat(rest, "OR") || eat(rest, ",") {
        ["SQLSTATE", "VALUE", "NOT"].iter().for_each(|word| _ = eat(rest, word));
        let [name, later @ ..] = *rest else { return unexpected(rest) };
        let mut add = |prefixes: &[&str], rank| {
            conditions.extend(
                prefixes.iter().map(|&prefix| Condition { prefix: prefix.to_owned(), rank }),
            );
        };
        match (engine, name.text.to_uppercase().as_str()) {
            (Engine::Postgres, "OTHERS") => add(&[""], 0),
            (Engine::Postgres, _) if name.class == Class::Word && name.text.len() == 5 => {
                return unexpected(rest);
            }
            (Engine::Postgres, _) => {
                let state = postgres_state(&name.text).map_err(|refusal| refusal.at(name.line))?;
                add(&[state.strip_suffix("000").unwrap_or(state)], 0);
            }
            (_, "SQLEXCEPTION") => add(&[""], 2),
            (_, "FOUND") => add(&[NOT_FOUND], 2),
            // The model has one other warning, that of `INSERT IGNORE`. A block with both is refused.
            (_, "SQLWARNING") => add(&[NOT_FOUND], ANY_WARNING),
            (_, "23000") => add(&["23000", "1048", "1062", "1452"], 1),
            (_, "40001") => add(&["40001", "1213"], 1),
            (_, state) if state == NOT_FOUND || state.len() == 5 && state.starts_with("45") => {
                add(&[state], 1)
            }
            (
                _,
                number @ ("1048" | "1062" | "1205" | "1213" | "1264" | "1406" | "1452" | "3572"
                | "3819"),
            ) => add(&[number], 0),
            (_, other) => {
                return unmodelled(format!("HANDLER FOR {other}"))
                    .map_err(|refusal| refusal.at(name.line));
            }
        }
        *rest = later;
    }
    Ok(conditions)
}

/// The options of `RAISE … USING` and `SIGNAL … SET`.
const OPTIONS: &str = "MESSAGE DETAIL HINT ERRCODE COLUMN CONSTRAINT DATATYPE TABLE SCHEMA MESSAGE_TEXT MYSQL_ERRNO \
    CLASS_ORIGIN SUBCLASS_ORIGIN CONSTRAINT_NAME SCHEMA_NAME TABLE_NAME COLUMN_NAME";

/// Lists the values that a `RAISE`, `SIGNAL` or `RESIGNAL` reports.
pub(super) fn reported(sentence: Phrase) -> Read<Vec<Phrase>> {
    let has_level = begins(&sentence[1..], "DEBUG LOG INFO NOTICE WARNING EXCEPTION");
    let rest = &sentence[1 + usize::from(has_level)..];
    let (head, options) = cut(rest, "USING SET").unwrap_or((rest, &[]));
    let is_text = |lexeme: &Lexeme| matches!(lexeme.class, Class::Text | Class::Body);
    let mut values = Vec::new();
    if head.first().is_some_and(is_text) {
        values = phrase::list(head, ",");
        if let Some(stray) = values[0].iter().position(|lexeme| !is_text(lexeme)) {
            return unexpected(&head[stray..]);
        }
        let gaps = values[0].iter().map(|text| text.text.replace("%%", "").matches('%').count());
        if gaps.sum::<usize>() != values.len() - 1 {
            return refuse(
                "RAISE needs one value for each `%` of its text. Check the values, and the commas between them.",
                "RAISE 文本里的每个 `%` 都需要恰好一个值。请检查各个值，以及它们之间的逗号。",
                &[],
            );
        }
    } else if after(head, "SQLSTATE VALUE").or(after(head, "SQLSTATE")).unwrap_or(head).len() > 1 {
        return unexpected(head);
    }
    for option in phrase::list(options, ",") {
        match option {
            [name, sign, _, ..] if is_any(name, OPTIONS) && is_any(sign, "= :=") => {
                values.push(&option[2..])
            }
            _ => return unexpected(option),
        }
    }
    Ok(values)
}

/// Reads the SQLSTATE of a `RAISE`, `SIGNAL` or `RESIGNAL`; `None` if it raises an error again.
pub(super) fn raised(sentence: Phrase) -> Read<Option<String>> {
    let rest = after(&sentence[1..], "EXCEPTION").unwrap_or(&sentence[1..]);
    let is_postgres = begins(sentence, "RAISE");
    let given = after(rest, "SQLSTATE VALUE").or(after(rest, "SQLSTATE"));
    let state = match given.or_else(|| cut(rest, "ERRCODE")?.1.get(1..)) {
        Some([state, ..]) if is_postgres && state.is("SQLSTATE") => return Ok(None),
        // The classes below 03 are not errors.
        Some([state, ..]) if state.class != Class::Word && state.text.as_str() >= "03" => {
            &state.text
        }
        None if sentence.len() == 1 || begins(sentence, "RESIGNAL") => return Ok(None),
        None if is_postgres => match rest {
            [name, ..] if name.class == Class::Word && !name.is("USING") => &name.text,
            _ => RAISE_EXCEPTION,
        },
        _ => return unmodelled(spelled(sentence)),
    };
    Ok(Some(postgres_state(state)?.to_owned()))
}
