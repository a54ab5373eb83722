//! The expressions that a write makes the server evaluate: defaults, generated columns, checks, indexes and domains.

use super::Sieve;
use super::catalog::{Code, Runs};
use super::lexer::{Lexeme, is_any};
use super::phrase::{begins, word, words};
use super::tree::Refusal;

/// Keywords and types that a bracket can follow.
const SYNTAX: &str = "DEFAULT AS CHECK IDENTITY WHERE WITH INCLUDE AND OR NOT IN ANY ALL SOME CASE WHEN THEN ELSE \
    BETWEEN LIKE ILIKE FROM FOR TO ZONE ROW CAST varying varchar char character bit numeric decimal time timestamp \
    timestamptz interval";
/// PostgreSQL's functions, and those of common extensions, that read no table, write none and take no lock.
const HARMLESS: &str = "now current_timestamp current_time localtimestamp localtime clock_timestamp statement_timestamp \
    transaction_timestamp timezone date date_trunc date_part extract age make_date make_interval to_char to_date \
    to_timestamp nextval random uuid gen_random_uuid gen_random_bytes uuid_generate_v1 uuid_generate_v1mc \
    uuid_generate_v4 uuidv4 uuidv7 current_setting txid_current pg_current_xact_id auth.uid auth.jwt auth.role \
    coalesce nullif greatest least num_nulls num_nonnulls abs ceil ceiling floor round trunc mod power sqrt sign \
    lower upper initcap length char_length octet_length trim btrim ltrim rtrim lpad rpad left right substr substring \
    position strpos replace regexp_replace translate reverse repeat split_part concat concat_ws format unaccent \
    md5 sha256 digest encode decode to_hex to_tsvector setweight to_json to_jsonb json_typeof jsonb_typeof \
    json_build_object jsonb_build_object json_build_array jsonb_build_array jsonb_array_length jsonb_extract_path_text \
    array_length array_to_string cardinality int4range int8range numrange daterange tsrange tstzrange isempty \
    point st_point st_makepoint st_setsrid";

impl Sieve<'_> {
    /// Refuses each expression that a write to `table` evaluates, unless all its calls are known to be harmless.
    pub(super) fn judge_evaluated(&mut self, table: usize) {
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
        let is_domain = |code: &&Code| begins(code.statement, "CREATE DOMAIN|ALTER DOMAIN");
        let mut unseen: Vec<&Code> = self.catalog.code.iter().filter(is_domain).collect();
        let mut open = vec![expression];
        while let Some(phrase) = open.pop() {
            if let Some(call) = (0..phrase.len()).find_map(|nth| self.doubtful_call_at(phrase, nth))
            {
                return Some(call);
            }
            let said = [words(phrase), words(of_type)].concat();
            unseen.retain(|domain| {
                let is_named = matches!(&domain.runs, Runs::Named(name) if said.contains(name));
                open.extend(is_named.then_some(domain.statement));
                !is_named
            });
        }
        None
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
        let is_known = self.is_mysql() || HARMLESS.split(' ').any(|known| known == name);
        (is_defined || !is_known).then_some((name, phrase[nth].line))
    }
}
