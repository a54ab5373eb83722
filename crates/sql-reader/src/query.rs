//! `SELECT`: its tables, items, groups, order and lock.

use sqlparser::ast;

use super::clauses::{Body, Clauses, sort_key};
use super::interval::unnested;
use super::kind::{Kind, Typed};
use super::lower::{Lower, lowercase, simple, table_named};
use super::tokens::WEAKER;
use super::{Read, forbid, refuse, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{Action, Busy, Engine, Expr, Join, Op, Order, Refusal, Select, Strength};

/// A column of a result, with its alias.
pub(super) type Item = (Option<String>, Typed);

fn all_of(conditions: Vec<&Expr>) -> Expr {
    match conditions[..] {
        [] => Expr::TRUE,
        [only] => only.clone(),
        _ => Expr::Apply(Op::And, conditions.into_iter().cloned().collect()),
    }
}

pub(super) fn misplaced_random() -> Refusal {
    Refusal::new(
        "A random number is modelled only as the last key of an ORDER BY with a LIMIT. Elsewhere, make it a parameter, and give each call a value.",
        "模型只支持把随机数用作 ORDER BY 的最后一项，并且要带 LIMIT。在其他地方请把它改成参数，给每次调用传一个值。",
        &[],
    )
}

/// Returns the value behind a sort key that `NULLS LAST` or an enum has led to.
fn sorted_value(key: &Expr) -> &Expr {
    match key {
        Expr::Apply(Op::IsNull | Op::Rank(_), of) => sorted_value(&of[0]),
        _ => key,
    }
}

fn has_aggregate(expr: &Expr) -> bool {
    expr.any(&mut |part| matches!(part, Expr::Apply(op, _) if op.is_aggregate()))
}

impl Lower<'_> {
    pub(super) fn top_query(&mut self, query: &ast::Query) -> Read<(Action, Vec<Kind>)> {
        let clauses = Clauses::of(query)?;
        if let Body { items: [item], from: [], filter: None, group: [], having: None, .. } =
            Body::of(clauses.body)?
            && let ast::SelectItem::UnnamedExpr(expr)
            | ast::SelectItem::ExprWithAlias { expr, alias: _ } = item
            && let ast::Expr::Function(function) = expr
            && clauses.is_bare()
        {
            if let Some(advisory) = self.advisory(function)? {
                return Ok(advisory);
            }
            self.may_sleep = lowercase(simple(&function.name)?).ends_with("sleep");
        }
        let (mut select, kinds) = self.query(query)?;
        for (item, kind) in select.items.iter_mut().zip(&kinds).filter(|_| self.is_mysql()) {
            let divides = |part: &&Expr| matches!(part, Expr::Apply(Op::Div | Op::Avg, _));
            if let Kind::Decimal(places) = kind
                && item.parts().iter().any(divides)
            {
                *item = Expr::Apply(Op::Shown(*places), vec![item.clone()]);
            }
        }
        Ok((Action::Select(select), kinds))
    }

    /// Lowers a query in a scope of its own, and returns it with the kinds of its columns.
    pub(super) fn query(&mut self, query: &ast::Query) -> Read<(Select, Vec<Kind>)> {
        self.outer.push(std::mem::take(&mut self.scope));
        let lowered = self.select(&Clauses::of(query)?);
        self.scope = self.outer.pop().unwrap_or_default();
        lowered
    }

    fn select(&mut self, clauses: &Clauses) -> Read<(Select, Vec<Kind>)> {
        let body = Body::of(clauses.body)?;
        let (from, joins) = self.from(body.from)?;
        let condition = self.filter(body.filter)?;
        let first_width = from.map_or(0, |table| self.schema.tables[table].columns.len());
        let is_late = &mut |part: &Expr| match part {
            Expr::Column(column) => *column >= first_width,
            Expr::Query(_, query) => query.is_correlated,
            _ => false,
        };
        let (late, early) = condition.conjuncts().into_iter().partition(|it| it.any(is_late));

        self.scope.allows_aggregates = true;
        let items = self.items(body.items)?;
        let order = self.order(clauses.order, &items, clauses.limit.is_some())?;
        if self.is_mysql() {
            self.scope.aliases = items
                .iter()
                .filter_map(|(alias, item)| Some((alias.clone()?, item.clone())))
                .collect();
        }
        let having = self.filter(body.having)?;
        self.scope.allows_aggregates = false;
        let mut group = Vec::new();
        for key in body.group {
            let value = self.expr_or_item(key, &items)?;
            let (key, _) =
                self.applied("GROUP BY #", vec![value]).map_err(|refusal| refusal.within(key))?;
            forbid(&[(key.has_query() || has_aggregate(&key), "GROUP BY (SELECT …)")])?;
            group.push(key);
        }
        if body.is_distinct {
            for (_, item) in &items {
                self.applied("GROUP BY #", vec![item.clone()])?;
            }
            let is_listed = |key: &Expr| items.iter().any(|(_, (item, _))| item == key);
            if !order.iter().all(|order| is_listed(&order.by) || is_listed(sorted_value(&order.by)))
            {
                return refuse(
                    "With SELECT DISTINCT, each key of ORDER BY must be in the select list. Add it there.",
                    "使用 SELECT DISTINCT 时，ORDER BY 的每一项都必须出现在查询列中。请把它加到查询列里。",
                    &[],
                );
            }
        }
        // To compare a column of the result, PostgreSQL has to give it a type.
        let (items, kinds): (Vec<Expr>, Vec<Kind>) = items
            .into_iter()
            .map(|(_, item)| {
                let is_settled = !self.is_mysql() && (body.is_distinct || group.contains(&item.0));
                if is_settled { self.settled(item) } else { item }
            })
            .unzip();
        let outputs = || items.iter().chain([&having]).chain(order.iter().map(|order| &order.by));
        let is_grouped = !group.is_empty()
            || outputs().any(has_aggregate)
            || body.having.is_some() && !self.is_mysql();
        if is_grouped {
            outputs().try_for_each(|output| self.check_grouped(output, &group))?;
        }

        let (lock, busy) = self.lock(clauses.locks)?;
        forbid(&[
            (lock.is_some() && !joins.is_empty(), "JOIN … FOR UPDATE"),
            (lock.is_some() && body.is_distinct, "DISTINCT … FOR UPDATE"),
            (lock.is_some() && !is_grouped && body.having.is_some(), "HAVING … FOR UPDATE"),
        ])?;
        if lock.is_some() && is_grouped {
            self.only_in(Engine::MySql, "COUNT / SUM … FOR UPDATE")?;
        }
        let select = Select {
            items,
            is_distinct: body.is_distinct,
            from,
            joins,
            filter: all_of(early),
            late_filter: all_of(late),
            group: is_grouped.then_some(group),
            having,
            order,
            limit: clauses.limit.map(|limit| self.limit(limit)).transpose()?,
            lock,
            busy,
            is_correlated: self.scope.is_correlated,
        };
        Ok((select, kinds))
    }

    /// Lowers a number of rows, which Prisma binds as text.
    fn limit(&mut self, rows: &ast::Expr) -> Read<usize> {
        rows.to_string()
            .trim_matches('\'')
            .parse::<u16>()
            .map_or_else(|_| self.count(rows), |rows| Ok(rows.into()))
    }

    /// Refuses a column that can differ within a group.
    fn check_grouped(&self, expr: &Expr, group: &[Expr]) -> Read<()> {
        match expr {
            _ if group.contains(expr) => Ok(()),
            Expr::Apply(op, parts) if !op.is_aggregate() => {
                parts.iter().try_for_each(|it| self.check_grouped(it, group))
            }
            Expr::Column(place) => {
                let Some(relation) = self.scope.relations.iter().rfind(|it| it.offset <= *place)
                else {
                    return Ok(());
                };
                let table = &self.schema.tables[relation.table];
                if table
                    .key()
                    .iter()
                    .all(|key| group.contains(&Expr::Column(relation.offset + key)))
                {
                    return Ok(());
                }
                refuse(
                    "The column `{}` must be in GROUP BY, or inside an aggregate.",
                    "列 `{}` 必须出现在 GROUP BY 中，或放在聚合函数里。",
                    &[&table.columns[place - relation.offset].name],
                )
            }
            _ => Ok(()),
        }
    }

    /// Adds a plain table to the scope.
    pub(super) fn relation(&mut self, factor: &ast::TableFactor) -> Read<usize> {
        let ast::TableFactor::Table {
            name,
            alias,
            args: None,
            with_hints,
            version: None,
            with_ordinality: false,
            partitions,
            json_path: None,
            sample: None,
            index_directives,
            inheritance: None,
        } = factor
        else {
            return unmodelled(format!("FROM {factor}"));
        };
        let alias = match alias {
            _ if !(with_hints.is_empty()
                && partitions.is_empty()
                && index_directives.is_empty()) =>
            {
                return unmodelled(factor);
            }
            Some(ast::TableAlias { explicit: _, name, columns, at: None })
                if columns.is_empty() =>
            {
                Some(self.stored(name))
            }
            Some(_) => return unmodelled(factor),
            None => None,
        };
        let table = table_named(self.schema, name)?;
        self.enter(table, alias, false)?;
        Ok(table)
    }

    fn from(&mut self, from: &[ast::TableWithJoins]) -> Read<(Option<usize>, Vec<Join>)> {
        use ast::JoinOperator::{CrossJoin, Inner, Left, LeftOuter};
        let (mut first, mut all) = (None, Vec::new());
        if self.is_mysql()
            && matches!(from, [only] if only.to_string().eq_ignore_ascii_case("dual"))
        {
            return Ok((first, all));
        }
        for ast::TableWithJoins { relation, joins } in from {
            let table = self.relation(relation)?;
            match first {
                None => first = Some(table),
                Some(_) => all.push(Join { table, on: Expr::TRUE, is_left: false }),
            }
            for join @ ast::Join { relation, global, join_operator } in joins {
                let table = self.relation(relation)?;
                let (on, is_left) = match join_operator {
                    ast::JoinOperator::Join(ast::JoinConstraint::On(on))
                    | Inner(ast::JoinConstraint::On(on)) => (Some(on), false),
                    Left(ast::JoinConstraint::On(on)) | LeftOuter(ast::JoinConstraint::On(on)) => {
                        (Some(on), true)
                    }
                    CrossJoin(ast::JoinConstraint::None) => (None, false),
                    _ => return unmodelled(join.to_string().trim()),
                };
                let on = self.filter(on)?;
                forbid(&[(*global, "GLOBAL JOIN"), (on.has_query(), "ON (SELECT …)")])?;
                all.push(Join { table, on, is_left });
            }
        }
        Ok((first, all))
    }

    /// Lowers a select list, or that of `RETURNING`.
    pub(super) fn items(&mut self, list: &[ast::SelectItem]) -> Read<Vec<Item>> {
        use ast::SelectItem::{ExprWithAlias, QualifiedWildcard, UnnamedExpr, Wildcard};
        let mut items = Vec::new();
        for item in list {
            let (table, options) = match item {
                UnnamedExpr(expr) => {
                    // PostgreSQL names a cast after its column, and `ORDER BY` then means the cast.
                    let name = match unnested(expr) {
                        ast::Expr::Cast { expr, .. } if !self.is_mysql() => match unnested(expr) {
                            ast::Expr::Identifier(name) => Some(self.stored(name)),
                            ast::Expr::CompoundIdentifier(parts) => {
                                parts.last().map(|name| self.stored(name))
                            }
                            _ => None,
                        },
                        _ => None,
                    };
                    items.push((name, self.expr(expr)?));
                    continue;
                }
                ExprWithAlias { expr, alias } => {
                    items.push((Some(self.stored(alias)), self.expr(expr)?));
                    continue;
                }
                Wildcard(options) => (None, options),
                QualifiedWildcard(
                    ast::SelectItemQualifiedWildcardKind::ObjectName(name),
                    options,
                ) => (Some(self.stored(simple(name)?)), options),
                _ => return unmodelled(item),
            };
            let before = items.len();
            for relation in self
                .scope
                .relations
                .iter()
                .filter(|it| table.as_ref().is_none_or(|name| *name == it.name))
            {
                for column in 0..self.schema.tables[relation.table].shown() {
                    items.push((
                        None,
                        (
                            Expr::Column(relation.offset + column),
                            self.kind_of(relation.table, column),
                        ),
                    ));
                }
            }
            self.spend(items.len() - before)?;
            if items.len() == before || *options != ast::WildcardAdditionalOptions::default() {
                return unmodelled(item);
            }
        }
        Ok(items)
    }

    /// Lowers a key of `GROUP BY` or `ORDER BY`, which may be an item's position or alias.
    fn expr_or_item(&mut self, key: &ast::Expr, items: &[Item]) -> Read<Typed> {
        let item = match unnested(key) {
            ast::Expr::Value(_) => match items.get(self.count(key)?.wrapping_sub(1)) {
                None => return unmodelled(format!("BY {key}")),
                item => item,
            },
            // GROUP BY prefers a column to an alias, and ORDER BY an alias to a column.
            ast::Expr::Identifier(name)
                if self.scope.allows_aggregates || self.column(None, name)?.is_none() =>
            {
                items.iter().find(|(alias, _)| *alias == Some(self.stored(name)))
            }
            _ => None,
        };
        match item {
            Some((_, item)) => self.copied(item),
            None => self.expr(key),
        }
    }

    pub(super) fn order(
        &mut self,
        keys: &[ast::OrderByExpr],
        items: &[Item],
        has_limit: bool,
    ) -> Read<Vec<Order>> {
        let mut order = Vec::new();
        for key in keys {
            let (expr, descends) = sort_key(key)?;
            let random = ["RANDOM()", "RAND()"].into_iter().zip(Engine::ALL);
            if let Some((name, owner)) =
                random.into_iter().find(|(name, _)| expr.to_string().eq_ignore_ascii_case(name))
            {
                self.only_in(owner, name)?;
                if !has_limit || order.len() + 1 < keys.len() {
                    return Err(misplaced_random());
                }
                order.push(Order { by: Expr::Apply(Op::Random, Vec::new()), descends });
                continue;
            }
            let value = self.expr_or_item(expr, items)?;
            let (by, kind) =
                self.applied("ORDER BY #", vec![value]).map_err(|refusal| refusal.within(expr))?;
            forbid(&[(by.has_query(), "ORDER BY (SELECT …)")])?;
            if let Some(is_first) = key.options.nulls_first {
                self.only_in(
                    Engine::Postgres,
                    if is_first { "NULLS FIRST" } else { "NULLS LAST" },
                )?;
                order.push(Order {
                    by: Expr::Apply(Op::IsNull, vec![by.clone()]),
                    descends: is_first,
                });
            }
            let by = Typing(self.schema).ranked(by, kind);
            order.push(Order { by, descends });
        }
        Ok(order)
    }

    fn lock(&mut self, locks: &[ast::LockClause]) -> Read<(Option<Strength>, Busy)> {
        let Some(lock @ ast::LockClause { lock_type, of, nonblock }) = locks.last() else {
            return Ok((None, Busy::Wait));
        };
        let of = of.as_ref().map(simple).transpose()?.map(|name| self.stored(name));
        let is_weaker = of.as_deref() == Some(WEAKER);
        let is_known =
            of.is_none_or(|of| is_weaker || self.scope.relations.iter().any(|it| it.name == of));
        if locks.len() > 1 || !is_known {
            return unmodelled(lock);
        }
        self.has_lock = true;
        let strength = match (lock_type, is_weaker) {
            (ast::LockType::Update, false) => Strength::Update,
            (ast::LockType::Update, true) => Strength::NoKeyUpdate,
            (ast::LockType::Share, false) => Strength::Share,
            (ast::LockType::Share, true) => Strength::KeyShare,
        };
        let busy = match nonblock {
            None => Busy::Wait,
            Some(ast::NonBlock::Nowait) => Busy::NoWait,
            Some(ast::NonBlock::SkipLocked) => Busy::SkipLocked,
        };
        Ok((Some(strength), busy))
    }
}
