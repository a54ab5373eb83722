//! Gives a transaction's arguments to positional placeholders, where that has only one reading.

use super::super::Findings;
use super::super::lexer::{self, Class, Lexeme, Section};
use super::super::program::signature;
use super::{Engine, Origins, Read};
use faultline_sql::tree::Refusal;

/// A positional placeholder's number, and the column in `column = ?`.
type Slot = (usize, Option<String>);

fn slots(statement: &[Lexeme]) -> Vec<Slot> {
    let places = (0..statement.len()).filter(|place| statement[*place].is_positional());
    let slot = |(nth, place): (usize, usize)| {
        let column = match &statement[..place] {
            [.., column, sign] if sign.is("=") => lexer::word(column),
            _ => None,
        };
        (statement[place].text.parse().unwrap_or(nth), column)
    };
    (1..).zip(places).map(slot).collect()
}

/// Tells whether slots and parameters pair up, and no name suggests another order.
fn pair_up(slots: &[Slot], parameters: &[String]) -> bool {
    let fits = |(number, column): &Slot| {
        let is_alike = |name: &String| {
            column.as_ref().is_some_and(|column| name.ends_with(column) || column.starts_with(name))
        };
        parameters
            .get(number.wrapping_sub(1))
            .is_some_and(|own| is_alike(own) || !parameters.iter().any(is_alike))
    };
    slots.iter().all(fits)
        && (1..=parameters.len()).all(|number| slots.iter().any(|slot| slot.0 == number))
}

fn unbound(statement: &[Lexeme]) -> Refusal {
    let mut slots = slots(statement);
    slots.sort_by_key(|slot| slot.0);
    slots.dedup_by_key(|slot| slot.0);
    let mut names: Vec<String> = Vec::new();
    for (number, column) in slots {
        let name = column.map(|column| format!(":{column}")).filter(|name| !names.contains(name));
        names.push(name.unwrap_or(format!(":value{number}")));
    }
    Refusal::new(
        "The placeholders of this statement need values. End this line with a comment like `-- values: {}`. Each can be a constant, an argument, or an expression such as `:balance - 80`.",
        "这条语句的占位符需要值。请在这一行末尾加上注释，形如 `-- values: {}`。每个值可以是常量、事务的参数，或 `:balance - 80` 这样的表达式。",
        &[&names.join(", ")],
    )
    .at(statement.last().map_or(0, |last| last.line))
}

/// Binds or refuses every positional placeholder below a directive.
pub(super) fn bind(lexemes: &mut [Lexeme], origins: &Origins, engine: Engine) -> Read<()> {
    let mut findings = Findings::default();
    for part in lexemes.chunk_by_mut(|_, next| !matches!(next.class, Class::Directive(_))) {
        let lines = part[0].line..=part[part.len() - 1].line + 1;
        let [head @ Lexeme { class: Class::Directive(_), .. }, body @ ..] = part else { continue };
        let mut statements = lexer::statements(body);
        statements.retain(|statement| statement.iter().any(Lexeme::is_positional));
        let Some(first) = statements.first() else { continue };
        let is_transaction = head.class == Class::Directive(Section::Transaction);
        let parameters = if is_transaction { signature(head, engine)?.1 } else { Vec::new() };
        let slots = slots(first);
        // Beside comments `-- values:`, a statement without one is more likely an oversight.
        let has_comments =
            origins.values.iter().chain(&origins.stray_values).any(|line| lines.contains(line));
        let is_mixed = first
            .iter()
            .any(|lexeme| lexeme.class == Class::Variable && parameters.contains(&lexeme.text));
        if statements.len() > 1 || is_mixed || has_comments || !pair_up(&slots, &parameters) {
            for statement in statements {
                findings.take::<()>(Err(unbound(statement)), 0);
            }
            continue;
        }
        for (lexeme, (number, _)) in
            body.iter_mut().filter(|lexeme| lexeme.is_positional()).zip(slots)
        {
            lexeme.text.clone_from(&parameters[number - 1]);
        }
    }
    findings.verdict()
}
