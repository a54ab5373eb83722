//! PostgreSQL's unique indexes that have a `WHERE`, or a column in `lower()` or `upper()`.

use sqlparser::ast;

use super::super::clauses::sort_key;
use super::super::lower::{Lower, Names};
use super::super::{Read, refuse};
use super::Definitions;
use faultline_sql::tree::{Engine, Expr, Op, Schema, Type};

/// Drops the casts to text that a dump puts around columns.
fn uncast(expr: Expr) -> Expr {
    match expr {
        Expr::Apply(Op::Cast(Type::Text { .. }), mut parts) if parts[0].has_column() => {
            uncast(parts.remove(0))
        }
        Expr::Apply(op, parts) => Expr::Apply(op, parts.into_iter().map(uncast).collect()),
        other => other,
    }
}

/// Lowers the `WHERE` of an index, or that of an `ON CONFLICT` which names one.
pub(in super::super) fn index_filter(
    schema: &Schema,
    names: &Names,
    (table, alias): (usize, Option<String>),
    condition: &ast::Expr,
) -> Read<Expr> {
    let mut lower = Lower::new(schema, names);
    lower.enter(table, alias, false)?;
    let filter = uncast(lower.condition(condition)?);
    let varies = |part: &Expr| matches!(part, Expr::Value(it) if it.relative().is_some());
    if filter.has_query() || filter.parts().into_iter().any(varies) {
        return refuse(
            "The WHERE of an index can have neither a query nor the current time. Test a column of the row, such as a state.",
            "索引的 WHERE 里不能有查询，也不能用当前时间。请改为判断本行的某一列，例如状态。",
            &[],
        );
    }
    Ok(filter)
}

/// Tells whether an index is unique, and more than a list of columns.
pub(super) fn is_computed(create: &ast::CreateIndex) -> bool {
    let is_plain = |part: &ast::IndexColumn| matches!(part.column.expr, ast::Expr::Identifier(_));
    create.unique && (create.predicate.is_some() || !create.columns.iter().all(is_plain))
}

impl Definitions {
    pub(super) fn add_computed_index(
        &mut self,
        table: usize,
        name: Option<&ast::Ident>,
        create: &ast::CreateIndex,
    ) -> Read<()> {
        if self.schema.engine == Engine::MySql {
            return refuse(
                "MySQL has no index with WHERE, and its indexes on expressions are not modelled. Use a plain UNIQUE: it passes over rows with NULL, and by default ignores case.",
                "MySQL 没有带 WHERE 的索引，模型也不支持它的表达式索引。请改用普通的 UNIQUE：含 NULL 的行不参与比较，默认也不区分大小写。",
                &[],
            );
        }
        let (names, mut columns, mut cased) = (Names::of_setup(), Vec::new(), Vec::new());
        let mut lower = Lower::new(&self.schema, &names);
        lower.enter(table, None, false)?;
        for part in &create.columns {
            match lower.expr(sort_key(&part.column)?.0).map(|(expr, _)| uncast(expr)) {
                Ok(Expr::Column(column)) => columns.push(column),
                Ok(Expr::Apply(op @ (Op::Lower | Op::Upper), of))
                    if let [Expr::Column(column)] = of[..] =>
                {
                    columns.push(column);
                    cased.push((column, op));
                }
                Err(refusal) if matches!(part.column.expr, ast::Expr::Identifier(_)) => {
                    return Err(refusal);
                }
                _ => {
                    return refuse(
                        "A unique index on `{}` is not modelled, only on columns, `lower()` and `upper()`. Keep the value in a column of its own.",
                        "模型不支持建在 `{}` 上的唯一索引，只支持列、`lower()` 和 `upper()`。请把这个值单独存成一列。",
                        &[&part.to_string()],
                    );
                }
            }
        }
        let filter = create.predicate.as_ref();
        let filter = filter.map(|it| index_filter(&self.schema, &names, (table, None), it));
        let filter = filter.transpose()?;
        let index = self.add_index(table, name, columns, true);
        (index.cased, index.filter) = (cased, filter);
        Ok(())
    }
}
