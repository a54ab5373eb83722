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
/// Further such functions of either engine, which a transaction or a trigger may call for a value.
const HARMLESS_IN_VALUES: &str = "values array distinct if ifnull convert json_object json_array json_set json_insert \
    json_replace json_remove json_extract json_unquote json_merge_patch json_array_append jsonb_set jsonb_insert \
    jsonb_strip_nulls row_to_json array_append date_format date_add date_sub unix_timestamp from_unixtime utc_timestamp \
    sysdate curdate rand sha1 sha2 hex inet_aton inet6_aton inet_client_addr uuid_to_bin exp ln pow";

/// Tells whether computing a value reads no table, takes no lock and draws no id.
pub(in crate::parse) fn is_harmless(value: &[Lexeme]) -> bool {
    let is_safe = |name: &Lexeme| {
        word(name).is_none()
            || [SYNTAX, HARMLESS, HARMLESS_IN_VALUES].iter().any(|all| is_any(name, all))
    };
    let is_foreign =
        |it: &[Lexeme]| it[1].is(".") && it[3].is("(") && !is_any(&it[0], "pg_catalog public");
    !value.iter().any(|word| is_any(word, "SELECT nextval INSERT UPDATE DELETE COMMIT"))
        && value.windows(2).all(|pair| !pair[1].is("(") || is_safe(&pair[0]))
        && !value.windows(4).any(is_foreign)
}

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
