//! Row-level security. Policies are not modelled, so they are passed over only where they cannot bind a call.
//!
//! Source: the PostgreSQL 15 manual, 5.8 "Row Security Policies".

use super::Findings;
use super::catalog::{Catalog, Code, Runs};
use super::lexer::{Lexeme, is_phrase};
use super::phrase::{after_any, begins, behind, has, name, skip};
use faultline_sql::tree::{Recipe, Refusal};

impl Code<'_> {
    pub(super) fn is_row_security(&self) -> bool {
        self.title.starts_with("CREATE POLICY") || self.switch().is_some()
    }

    /// Returns `ENABLE`, `DISABLE`, `FORCE` or `NO FORCE`, if the code sets that.
    fn switch(&self) -> Option<String> {
        self.title.to_uppercase().strip_suffix(" ROW LEVEL SECURITY").map(str::to_owned)
    }
}

/// Refuses the policies on each table that a call uses with other rights than the owner's, unless one lets everybody do all.
pub(crate) fn policies(setup: &[&[Lexeme]], recipe: &Recipe, findings: &mut Findings) {
    if !setup.iter().any(|statement| has(statement, "ROW LEVEL SECURITY")) {
        return;
    }
    let catalog = Catalog::of(setup, recipe.engine());
    for (number, table) in recipe.schema.tables.iter().enumerate() {
        let Some(runs) = catalog.table(&table.name).map(Runs::With) else { continue };
        let all: Vec<&Code> = catalog
            .code
            .iter()
            .filter(|code| code.runs == runs && code.is_row_security())
            .collect();
        let is_on = |on: &str, off: &str| {
            let last =
                all.iter().filter_map(|code| code.switch()).rfind(|set| set == on || set == off);
            last.is_some_and(|set| set == on)
        };
        let binds_owner = is_on("FORCE", "NO FORCE");
        let mut commands =
            recipe.commands().filter(|command| binds_owner || !command.runs_as_owner);
        let is_open = all.iter().any(|policy| allows_all(policy.statement, setup))
            && all.iter().all(|policy| !has(policy.statement, "AS RESTRICTIVE"));
        if is_on("ENABLE", "DISABLE")
            && !is_open
            && commands.any(|command| command.action.tables().any(|used| used == number))
        {
            findings.refusals.extend(all.iter().map(|code| may_bind(code, &table.name)));
        }
    }
}

/// Tells whether a statement creates a policy for all roles, commands and rows, which the setup then leaves alone.
fn allows_all(policy: &[Lexeme], setup: &[&[Lexeme]]) -> bool {
    let named = |statement| Some(name(behind(statement, "POLICY")?)?.0);
    let mut later = setup.iter().filter(|statement| statement[0].line > policy[0].line);
    let clauses = behind(policy, "ON")
        .and_then(name)
        .map(|(_, rest)| skip(rest, "AS PERMISSIVE|FOR ALL|TO public"));
    let check = clauses.and_then(|clauses| after_any(clauses, "USING ( true )"));
    check.is_some_and(|check| check.is_empty() || is_phrase(check, "WITH CHECK ( true )"))
        && !later.any(|statement| {
            begins(statement, "DROP POLICY|ALTER POLICY") && named(statement) == named(policy)
        })
}

fn may_bind(code: &Code, table: &str) -> Refusal {
    Refusal::new(
        "`{}` on `{}` is not modelled. Remove it: policies do not bind the table’s owner. If they bind your calls, add their conditions to each WHERE.",
        "模型不支持表 `{1}` 上的 `{0}`。请删掉它：表的所有者不受策略限制。如果你的调用受其限制，请把策略的条件加进每个 WHERE。",
        &[&code.title, table],
    )
    .at(code.statement[0].line)
}
