//! Refuses the statements that PL/pgSQL rejects, although their meaning would be clear.

use super::super::lexer::spelled;
use super::Read;
use super::phrase::{Phrase, begins, find, name_of};
use super::syntax::{Body, Statement, flattened};
use faultline_sql::tree::Refusal;

pub(super) fn check(lexemes: Phrase, body: &Body) -> Read<()> {
    let statements = flattened(body);
    for statement in &statements {
        if let Statement::Sql(query) = statement
            && query.into.is_empty()
            && !query.is_returned
            && !query.is_performed
            && (begins(&query.sql, "SELECT") || find(&query.sql, "RETURNING").is_some())
        {
            return Err(Refusal::new(
                "PL/pgSQL fails at `{}`, as the result has no destination. Add INTO, or write PERFORM in place of SELECT.",
                "PL/pgSQL 会在 `{}` 处报错，因为结果没有去处。请加上 INTO，或把 SELECT 改成 PERFORM。",
                &[&spelled(&query.sql[..query.sql.len().min(4)])],
            )
            .at(query.sql[0].line));
        }
    }
    for pair in lexemes.windows(2).filter(|pair| pair[1].is("CONSTANT")) {
        let Some(name) = name_of(&pair[0]) else { continue };
        let sets = |statement: &&&Statement| match statement {
            Statement::Assign(target, _) => *target == name,
            Statement::Sql(query) => query.into.contains(&name),
            _ => false,
        };
        let declares = |statement: &&&Statement| matches!(statement, Statement::Declare(own, _) if *own == name);
        // Each declaration gives it its value once.
        if statements.iter().filter(sets).count() > statements.iter().filter(declares).count() {
            return Err(Refusal::new(
                "`{}` is declared CONSTANT, and is assigned to. Remove one of the two.",
                "`{}` 声明为 CONSTANT，却又被赋值。请去掉其中之一。",
                &[&name],
            )
            .at(pair[0].line));
        }
    }
    Ok(())
}
