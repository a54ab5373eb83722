//! Finds the `FOR` loops that only add up their rows, so that a search need not try their orders.

use super::super::lexer::Class;
use super::phrase::{Phrase, is_any, mentions, name_of};
use super::syntax::{Body, Statement, flattened};

/// The words before a parenthesis that call nothing with an effect.
const PURE: &str = "COALESCE ABS ROUND LEAST GREATEST IN AND OR NOT";

fn names_any(phrase: Phrase, names: &[&String]) -> bool {
    phrase.iter().filter_map(name_of).any(|name| names.contains(&&name))
}

/// Tells whether each turn only does `sum := sum + …` or `- …`, with terms and conditions that no other turn changes.
pub(super) fn only_adds(body: &Body, row: &[String]) -> bool {
    let statements = flattened(body);
    let sums = statements.iter().filter_map(|statement| match statement {
        Statement::Assign(sum, _) => Some(sum),
        _ => None,
    });
    let sums: Vec<&String> = sums.collect();
    let is_fixed = |value: Phrase| {
        let calls = |[name, open]: &[_; 2]| {
            is_any(open, "(") && name.class != Class::Sign && !is_any(name, PURE)
        };
        !names_any(value, &sums)
            && !mentions(value, "SELECT WITH ||")
            && !value.iter().any(|part| part.is_positional())
            && !value.array_windows().any(calls)
    };
    statements.iter().all(|statement| match statement {
        Statement::Assign(sum, value) if let [own, sign, term @ ..] = &value[..] => {
            name_of(own).as_ref() == Some(sum)
                && !row.contains(sum)
                && is_any(sign, "+ -")
                && is_fixed(term)
        }
        Statement::If(branches, _, operand) => {
            is_fixed(operand) && branches.iter().all(|(test, _)| is_fixed(test))
        }
        _ => false,
    })
}

/// Tells whether the variables of a loop's `row` are the routine's own, and `later` code ignores the last row in them.
pub(super) fn is_forgotten(row: &[String], whole: Phrase, later: Phrase) -> bool {
    let declarations = &whole[..whole.iter().take_while(|word| !word.is("BEGIN")).count()];
    let is_declared = |name: &String| {
        declarations
            .array_windows()
            .any(|[before, own]| is_any(before, "DECLARE ;") && name_of(own).as_ref() == Some(name))
    };
    row.iter().all(is_declared) && !names_any(later, &Vec::from_iter(row))
}
