//! Collects the refusals of a file, so that all are told at once.

use faultline_kernel::text::Lang;

use super::Read;
use super::lexer::{Lexeme, word};
use faultline_sql::tree::{Cause, Refusal};

#[derive(Default)]
pub(super) struct Findings {
    pub refusals: Vec<Refusal>,
    /// The tables and columns whose definitions were refused.
    pub spoiled: Vec<String>,
}

/// Lists the variables after the `INTO` of a query.
fn filled_by(statement: &[Lexeme]) -> impl Iterator<Item = &str> {
    let query = statement.iter().skip_while(|it| !it.is("SELECT") && !it.is("RETURNING"));
    let targets = query.skip_while(|it| !it.is("INTO")).skip(1);
    let targets = targets.take_while(|it| !it.is("FROM") && !it.is("FOR") && !it.is(";"));
    targets.filter(|it| !it.is(",")).map(|it| it.text.as_str())
}

impl Findings {
    /// Returns what was read, or notes its refusal.
    pub(super) fn take<T>(&mut self, read: Read<T>, line: u32) -> Option<T> {
        read.map_err(|refusal| self.refusals.extend(refusal.at(line).each())).ok()
    }

    pub(super) fn is_spoiled(&self, name: &str) -> bool {
        self.spoiled
            .iter()
            .any(|spoiled| spoiled == name || spoiled.rsplit('.').next() == Some(name))
    }

    /// Tells whether a refusal of this statement may only follow from that of a definition.
    pub(super) fn follows(&self, statement: &[Lexeme]) -> bool {
        statement.iter().filter_map(word).any(|name| self.is_spoiled(&name))
    }

    /// Adds the refusals of `statements` that stand on their own.
    pub(super) fn add_unless_following(&mut self, later: Findings, statements: &[&[Lexeme]]) {
        // A variable that is filled from a refused column has no true type either.
        let spoiled = statements.iter().filter(|statement| self.follows(statement));
        let filled: Vec<&str> = spoiled.flat_map(|statement| filled_by(statement)).collect();
        for refusal in later.refusals {
            let is_there =
                |statement: &[Lexeme]| statement.iter().any(|lexeme| lexeme.line == refusal.line);
            let follows = |statement: &[Lexeme]| {
                self.follows(statement)
                    || refusal.cause == Cause::MixedTypes
                        && statement.iter().any(|it| filled.contains(&it.text.as_str()))
            };
            if !statements.iter().any(|statement| is_there(statement) && follows(statement)) {
                self.refusals.push(refusal);
            }
        }
    }

    /// Fails with all refusals in the order of their lines, if there are any. A missing table is told once.
    pub(super) fn verdict(mut self) -> Read<()> {
        self.refusals.sort_by_key(|refusal| refusal.line);
        let mut distinct: Vec<Refusal> = Vec::new();
        for refusal in self.refusals {
            let text = refusal.say(Lang::En);
            let is_one_cause = matches!(refusal.cause, Cause::MissingTable | Cause::SchemaTooLarge);
            if !distinct.iter().any(|known| {
                (is_one_cause || known.line == refusal.line) && known.say(Lang::En) == text
            }) {
                distinct.push(refusal);
            }
        }
        let mut all = distinct.into_iter();
        let Some(mut first) = all.next() else { return Ok(()) };
        first.further = all.collect();
        Err(first)
    }
}
