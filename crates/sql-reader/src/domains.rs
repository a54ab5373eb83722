//! Domains, and other types that can reject a value although the model does not check it.

use super::ddl::name;
use super::lexer::{Lexeme, after, is_any, spelled, word};
use faultline_sql::tree::Refusal;

/// The words of a type that has few values.
const NARROW: &str = "CHECK NOT UNSIGNED ZEROFILL TINYINT SMALLINT INT2 MEDIUMINT YEAR BIT";
/// The types whose brackets hold a limit.
const SIZED: &str = "DECIMAL DEC NUMERIC FIXED FLOAT REAL DOUBLE PRECISION BINARY VARBINARY VARBIT ENUM SET \
    CHAR CHARACTER NCHAR BPCHAR VARCHAR NVARCHAR VARYING";

/// Lists the definitions of the domains and types that `phrase` names, and of those that they name.
fn definitions<'l>(setup: &[&'l [Lexeme]], phrase: &'l [Lexeme]) -> Vec<&'l [Lexeme]> {
    let defined = |statement: &&'l [Lexeme]| {
        let starts = ["CREATE DOMAIN", "ALTER DOMAIN", "CREATE TYPE"];
        name(starts.iter().find_map(|start| after(statement, start))?)
    };
    let mut unseen: Vec<_> = setup.iter().filter_map(defined).collect();
    let (mut open, mut found) = (vec![phrase], Vec::new());
    while let Some(phrase) = open.pop() {
        let says = |name: &str| {
            phrase.iter().filter_map(word).any(|word| name.rsplit('.').next() == Some(&word))
        };
        for (_, definition) in unseen.extract_if(.., |(name, _)| says(name)) {
            open.push(definition);
            found.push(definition);
        }
    }
    found
}

/// Tells whether a type has a check, a size or a small range.
pub(super) fn limits_values(setup: &[&[Lexeme]], of_type: &[Lexeme]) -> bool {
    definitions(setup, of_type).into_iter().chain([of_type]).any(|phrase| {
        phrase.iter().any(|word| is_any(word, NARROW))
            || phrase.windows(2).any(|pair| is_any(&pair[0], SIZED) && pair[1].is("("))
    })
}

/// Tells whether a type is a domain with a `CHECK` or `NOT NULL`, or is built on one.
pub(super) fn has_constraint(setup: &[&[Lexeme]], of_type: &[Lexeme]) -> bool {
    definitions(setup, of_type).into_iter().flatten().any(|word| is_any(word, "CHECK NOT"))
}

/// Tells whether a type is a domain with `NOT NULL` and without a default.
pub(super) fn forbids_null(setup: &[&[Lexeme]], of_type: &[Lexeme]) -> bool {
    let words = definitions(setup, of_type).concat();
    words.windows(2).any(|pair| after(pair, "NOT NULL").is_some())
        && !words.iter().any(|word| word.is("DEFAULT"))
}

/// Refuses a value for the column or variable `target`.
pub(super) fn may_reject(target: &str, of_type: &[Lexeme]) -> Refusal {
    Refusal::new(
        "The model cannot tell whether the value for `{}` fits the type `{}`, so the server may reject it. Use a plain type such as INT, DECIMAL(12, 2) or TEXT, and write its limit as a CHECK of the table or as an IF.",
        "模型无法判断写入 `{}` 的值是否符合类型 `{}`，数据库可能会拒绝这个值。请改用 INT、DECIMAL(12, 2)、TEXT 等基本类型，并把限制写成表上的 CHECK 或 IF 判断。",
        &[target, spelled(of_type).trim()],
    )
}
