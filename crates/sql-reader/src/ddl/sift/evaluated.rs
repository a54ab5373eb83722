//! The expressions that a write makes the server evaluate: defaults, generated columns, checks, indexes and domains.

use super::super::super::uncomputed::is_built_in;
use super::Sieve;
use super::catalog::{Code, Runs};
use super::lexer::{Lexeme, is_any};
use super::phrase::{begins, behind, name, word, words};
use faultline_sql::tree::{Engine, Refusal};

/// Keywords and types that a bracket can follow.
const SYNTAX: &str = "DEFAULT AS CHECK IDENTITY WHERE WITH INCLUDE AND OR NOT IN ANY ALL SOME CASE WHEN THEN ELSE \
    BETWEEN LIKE ILIKE FROM FOR TO ZONE ROW CAST varying varchar char character bit numeric decimal time timestamp \
    timestamptz interval";

/// Tells whether computing a value reads no table, takes no lock and draws no id.
pub(crate) fn is_harmless(value: &[Lexeme]) -> bool {
    let is_safe = |name: &Lexeme| {
        word(name).is_none_or(|name| Engine::ALL.iter().any(|&engine| is_built_in(&name, engine)))
            || is_any(name, SYNTAX)
            || is_any(name, "VALUES ARRAY DISTINCT")
    };
    let is_foreign =
        |it: &[Lexeme]| it[1].is(".") && it[3].is("(") && !is_any(&it[0], "pg_catalog public");
    !value.iter().any(|word| {
        is_any(word, "SELECT nextval last_insert_id pg_notify INSERT UPDATE DELETE COMMIT")
    }) && value.windows(2).all(|pair| !pair[1].is("(") || is_safe(&pair[0]))
        && !value.windows(4).any(is_foreign)
}

impl Sieve<'_> {
    /// Refuses each expression that a write to `table` evaluates, unless all its calls are known to be harmless.
    pub(super) fn judge_evaluated(&mut self, table: usize, used: &[&[Lexeme]]) {
        let (draft, usage) = (&self.catalog.tables[table], &self.usages[table]);
        if usage.inserts.is_empty() && usage.assigned.is_empty() {
            return;
        }
        let mut calls = Vec::new();
        for field in draft.fields.iter().filter(|field| !self.findings.is_spoiled(&field.name.text))
        {
            let is_left_out = usage.inserts.iter().any(|given| !given.contains(&field.name.text));
            if is_left_out || field.has("AS (") {
                calls.extend(self.doubtful_call(&field.options.concat(), &field.of_type));
            } else if !usage.inserts.is_empty() || usage.assigned.contains(&field.name.text) {
                calls.extend(self.doubtful_check(&field.of_type));
            }
        }
        for statement in used.iter().filter(|it| self.catalog.tables_in(it).contains(&table)) {
            for cast in statement.split(|it| is_any(it, ":: AS")).skip(1) {
                let length = name(cast).map_or(0, |(_, rest)| cast.len() - rest.len());
                calls.extend(self.doubtful_check(&cast[..length]));
            }
        }
        // A constraint that binds is never passed over.
        for constraint in &draft.constraints {
            let body = &constraint.body;
            if !begins(body, "FOREIGN") && !self.catalog.binds(table, constraint, self.usages) {
                let start = body.iter().position(|lexeme| lexeme.is("(")).unwrap_or(0);
                calls.extend(self.doubtful_call(&body[start..], &[]));
            }
        }
        self.findings.refusals.extend(calls.iter().map(|(name, line)| {
            Refusal::new(
                "A write to `{}` can call `{}`, whose effects are not modelled. Remove the call here, and put any reads and writes of it into the transaction.",
                "写入表 `{}` 时可能调用 `{}`，而模型无法模拟它的作用。请删掉这里的调用；如果它会读写数据，请把这些语句直接写进事务。",
                &[&draft.name, name],
            )
            .at(*line)
        }));
    }

    /// Finds the name and line of a call that may have effects, also in the domains that are named.
    fn doubtful_call(&self, expression: &[Lexeme], of_type: &[Lexeme]) -> Option<(String, u32)> {
        let domains = self.domains_of(&[expression, of_type].concat());
        let mut phrases = std::iter::once(expression).chain(domains);
        phrases
            .find_map(|phrase| (0..phrase.len()).find_map(|nth| self.doubtful_call_at(phrase, nth)))
    }

    /// Finds such a call in the checks that a value of a type meets. A value that is given needs no default.
    fn doubtful_check(&self, of_type: &[Lexeme]) -> Option<(String, u32)> {
        let mut checks = self.domains_of(of_type).into_iter().filter_map(|it| behind(it, "CHECK"));
        checks.find_map(|check| self.doubtful_call(check, &[]))
    }

    /// Lists the definitions of the domains that a phrase names, and of those that they name.
    fn domains_of(&self, phrase: &[Lexeme]) -> Vec<&[Lexeme]> {
        let is_domain = |code: &&Code| begins(code.statement, "CREATE DOMAIN|ALTER DOMAIN");
        let mut unseen: Vec<&Code> = self.catalog.code.iter().filter(is_domain).collect();
        let (mut open, mut found) = (vec![words(phrase)], Vec::new());
        while let Some(said) = open.pop() {
            let is_named =
                |it: &mut &Code| matches!(&it.runs, Runs::Named(name) if said.contains(name));
            for domain in unseen.extract_if(.., is_named) {
                open.push(words(domain.statement));
                found.push(domain.statement);
            }
        }
        found
    }

    fn doubtful_call_at(&self, phrase: &[Lexeme], nth: usize) -> Option<(String, u32)> {
        if !begins(&phrase[nth + 1..], "(") || is_any(&phrase[nth], SYNTAX) {
            return None;
        }
        let own = word(&phrase[nth])?;
        let schema = match &phrase[..nth] {
            [.., cast] if cast.is("::") => return None,
            [.., schema, dot] if dot.is(".") => word(schema),
            _ => None,
        };
        let name = match schema.as_deref() {
            None | Some("public" | "pg_catalog" | "extensions") => own.clone(),
            Some(schema) => format!("{schema}.{own}"),
        };
        let routine = Runs::Named(own);
        let is_defined = self.catalog.code.iter().any(|code| code.runs == routine);
        // MySQL allows only its built-in functions in these places.
        let is_known = self.is_mysql() || is_built_in(&name, Engine::Postgres);
        (is_defined || !is_known).then_some((name, phrase[nth].line))
    }
}
