//! Turns the spellings that servers print back into those that people write.

use super::catalog::Catalog;
use super::lexer::{Class, Lexeme, after};
use super::phrase::{Phrase, after_any, begins, compose, group, name, skip, word};

const TEXT_TYPES: &str = "character varying|varchar|text|bpchar|jsonb|json|uuid";
/// Clauses that state a default, or that say only how something is stored.
const IDLE: &str = "NOT DEFERRABLE|INITIALLY IMMEDIATE|MATCH SIMPLE|USING btree|\
    TABLESPACE pg_default|WITHOUT OIDS";

impl Catalog<'_> {
    pub(super) fn respelled(&self, lexemes: &[Lexeme]) -> Phrase {
        let (mut plain, mut rest) = (Phrase::new(), lexemes);
        while let [first, later @ ..] = rest {
            rest = if let Some(later) = self.after_idle(plain.last(), rest) {
                later
            } else if let Some((list, later)) = array_test(rest) {
                let template = if first.is("=") { " IN ({})" } else { " NOT IN ({})" };
                plain.extend(compose(first, template, &[&self.respelled(list)]));
                later
            } else if let Some(([zone, .., now, _, _], later)) =
                after(rest, "timezone").and_then(group)
                && zone.text.eq_ignore_ascii_case("utc")
                && now.is("now")
            {
                plain.extend(compose(first, " now()", &[]));
                later
            } else {
                let is_type = plain.last().is_some_and(|cast| cast.is("::"));
                plain.push(Lexeme {
                    class: if is_type { Class::Word } else { first.class },
                    ..first.clone()
                });
                later
            };
        }
        plain
    }

    /// Passes a cast, a prefix or a clause that changes no value.
    fn after_idle<'l>(&self, before: Option<&Lexeme>, rest: &'l [Lexeme]) -> Option<&'l [Lexeme]> {
        let is_one_of = |name: &str, names: &str| names.split('|').any(|known| known == name);
        match rest {
            [cast, target @ ..] if cast.is("::") => {
                before.filter(|value| value.class == Class::Text || value.is("NULL"))?;
                let named = name(target)
                    .filter(|(name, _)| self.labels(name).is_some() || is_one_of(name, TEXT_TYPES));
                after_any(target, TEXT_TYPES)
                    .or(named.map(|(_, later)| later))
                    .filter(|later| !begins(later, "(|["))
            }
            [_, text, ..] if text.class == Class::Text => {
                after_any(rest, "_utf8mb4|_utf8mb3|_utf8|_latin1|_ascii")
            }
            [collate, later @ ..] if collate.is("COLLATE") => name(later)
                .filter(|(name, _)| is_one_of(name, "default|pg_catalog.default"))
                .map(|(_, later)| later),
            [visible, later @ ..] if visible.is("VISIBLE") => before
                .filter(|key| key.is(")"))
                .map(|_| later)
                .filter(|later| later.is_empty() || begins(later, ",|)"))
                .filter(|_| self.is_mysql),
            [schema, dot, ..] if dot.is(".") => {
                is_one_of(&word(schema)?, "pg_catalog|extensions").then(|| &rest[2..])
            }
            _ => after_any(rest, "INCLUDE|WITH").and_then(group).map(|(_, later)| later),
        }
    }
}

/// Removes the clauses of a definition that have no effect here.
pub(super) fn without_idle_clauses(mut rest: &[Lexeme]) -> Phrase {
    let mut kept = Phrase::new();
    while let [first, later @ ..] = skip(rest, IDLE) {
        kept.push(first.clone());
        rest = later;
    }
    kept
}

/// Finds the list in `= ANY (ARRAY[…])`, which is how PostgreSQL prints `IN`.
fn array_test(lexemes: &[Lexeme]) -> Option<(&[Lexeme], &[Lexeme])> {
    let (inner, later) = group(after_any(lexemes, "= ANY|<> ALL")?)?;
    let (list, cast) = group(after(skip(inner, "("), "ARRAY")?)?;
    let is_plain =
        cast.iter().all(|lexeme| [")", "::", "text", "[", "]"].contains(&lexeme.text.as_str()));
    (is_plain && !list.iter().any(|lexeme| lexeme.is("ARRAY"))).then_some((list, later))
}
