//! The values that a log shows for a statement's placeholders.

use super::{Engine, begins_like, is_among, scanner};
use faultline_sql::tree::{Datum, Decimal};

/// Each placeholder's number or name, and its value unless the log's spelling is unknown.
pub(super) type Bound = Vec<(String, Option<Datum>)>;

pub(super) fn numbered<T>(values: impl IntoIterator<Item = T>) -> Vec<(String, T)> {
    (1u32..).map(|number| number.to_string()).zip(values).collect()
}

/// Splits a list in brackets. Ruby, Python and JSON escape quotes as MySQL does.
fn items(list: &str) -> Vec<&str> {
    let inner = list
        .trim()
        .strip_prefix(['[', '(', '{'])
        .and_then(|rest| rest.strip_suffix([']', ')', '}']));
    scanner::items(inner.unwrap_or_default(), Engine::MySql)
}

/// Reads `[["id", 1], ["LIMIT", 1]]`.
pub(super) fn rails(list: &str) -> Bound {
    numbered(items(list).into_iter().map(|pair| value(items(pair).get(1)?)))
}

/// Reads Prisma's `[1,"a"]`, and SQLAlchemy's `(1, 'a')` or `{'id': 1}`.
pub(super) fn collection(list: &str) -> Bound {
    if !list.trim().starts_with('{') {
        return numbered(items(list).into_iter().map(value));
    }
    let pairs = items(list).into_iter().filter_map(|pair| pair.split_once(": "));
    pairs.map(|(name, text)| (name.trim_matches('\'').to_owned(), value(text))).collect()
}

/// Reads `[1] as [BIGINT] - [7]`, or the newer `(1:BIGINT) <- [7]`.
pub(super) fn hibernate(binding: &str) -> Option<Bound> {
    let (head, text) = binding.split_once("- [")?;
    let mut words =
        head.split(['[', ']', '(', ')', ':', ' ']).filter(|word| !["", "as"].contains(word));
    let (number, of_type) = (words.next()?, words.next()?);
    Some(vec![(number.to_owned(), java(text.strip_suffix(']')?, of_type))])
}

/// Reads `7(Long), null, a, b(String)`.
pub(super) fn mybatis(list: &str) -> Bound {
    let (mut values, mut item) = (Vec::new(), String::new());
    for piece in list.strip_prefix(' ').unwrap_or(list).split(", ") {
        item += piece;
        match item.strip_suffix(')').and_then(|typed| typed.rsplit_once('(')) {
            Some((text, "String")) => values.push(Some(Datum::Text(text.to_owned()))),
            Some((text, of_type)) => values.push(java(text, of_type)),
            None if item == "null" => values.push(Some(Datum::Null)),
            None => {
                item += ", ";
                continue;
            }
        }
        item.clear();
    }
    numbered(values)
}

fn java(text: &str, of_type: &str) -> Option<Datum> {
    const TEXTS: &str = "CHAR VARCHAR NVARCHAR LONGVARCHAR CLOB ENUM NAMED_ENUM UUID JSON";
    if text != "null" && is_among(of_type, TEXTS) {
        Some(Datum::Text(text.to_owned()))
    } else {
        value(text)
    }
}

fn value(text: &str) -> Option<Datum> {
    match text {
        "nil" | "null" | "None" => Some(Datum::Null),
        "true" | "True" => Some(Datum::Bool(true)),
        "false" | "False" => Some(Datum::Bool(false)),
        "\"[FILTERED]\"" => None,
        _ if text.starts_with(['"', '\'']) => {
            unescaped(text[1..].strip_suffix(&text[..1])?).map(Datum::Text)
        }
        _ if begins_like(text, "0000-00-00") => Some(Datum::Text(text.to_owned())),
        _ => number(text.trim_start_matches("Decimal('").trim_end_matches("')")),
    }
}

/// Reads a number, also as Ruby prints a `BigDecimal`: `0.2e2`.
fn number(text: &str) -> Option<Datum> {
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let mut number = Decimal::parse(digits)?;
    let scale = i32::from(number.scale) - i32::from(exponent.parse::<i8>().ok()?);
    number.units = (scale..0).try_fold(number.units, |units, _| units.checked_mul(10))?;
    number.scale = scale.max(0) as u8;
    (scale <= 30).then_some(Datum::Number(number))
}

fn unescaped(text: &str) -> Option<String> {
    let (mut plain, mut letters) = (String::new(), text.chars());
    while let Some(letter) = letters.next() {
        plain.push(match letter {
            '\\' => letters.next().filter(char::is_ascii_punctuation)?,
            _ => letter,
        });
    }
    Some(plain)
}
