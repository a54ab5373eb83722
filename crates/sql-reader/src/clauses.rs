//! Takes `sqlparser`'s queries apart, and refuses every clause that is not modelled.

use sqlparser::ast;

use super::{Read, forbid, refuse, unmodelled};

/// A query's body, and the clauses after it that are modelled.
pub(super) struct Clauses<'q> {
    pub body: &'q ast::SetExpr,
    pub order: &'q [ast::OrderByExpr],
    pub limit: Option<&'q ast::Expr>,
    pub locks: &'q [ast::LockClause],
}

impl<'q> Clauses<'q> {
    pub(super) fn of(query: &'q ast::Query) -> Read<Self> {
        let ast::Query {
            with,
            body,
            order_by,
            limit_clause,
            fetch,
            locks,
            for_clause,
            settings,
            format_clause,
            pipe_operators,
        } = query;
        forbid(&[
            (with.is_some(), "WITH"),
            (for_clause.is_some(), "FOR"),
            (settings.is_some(), "SETTINGS"),
            (format_clause.is_some(), "FORMAT"),
            (!pipe_operators.is_empty(), "|>"),
        ])?;
        let order = match order_by {
            None => &[][..],
            Some(ast::OrderBy {
                kind: ast::OrderByKind::Expressions(order),
                interpolate: None,
            }) => order,
            Some(other) => return unmodelled(other),
        };
        // Prisma and Hibernate write an offset even if it skips nothing.
        let is_zero = |offset: &ast::Expr| offset.to_string().trim_matches('\'') == "0";
        let limit = match limit_clause {
            None => None,
            Some(ast::LimitClause::LimitOffset { limit, offset, limit_by })
                if limit_by.is_empty() && offset.iter().all(|offset| is_zero(&offset.value)) =>
            {
                limit.as_ref()
            }
            Some(ast::LimitClause::OffsetCommaLimit { offset, limit }) if is_zero(offset) => {
                Some(limit)
            }
            Some(other) => return unmodelled(other.to_string().trim()),
        };
        let limit = match fetch {
            None => limit,
            Some(ast::Fetch { with_ties: false, percent: false, quantity: Some(rows) })
                if limit.is_none() =>
            {
                Some(rows)
            }
            Some(other) => return unmodelled(other),
        };
        Ok(Clauses { body, order, limit, locks })
    }

    pub(super) fn is_bare(&self) -> bool {
        self.order.is_empty() && self.limit.is_none() && self.locks.is_empty()
    }
}

/// The clauses of a query's body that are modelled.
pub(super) struct Body<'q> {
    pub is_distinct: bool,
    pub items: &'q [ast::SelectItem],
    pub from: &'q [ast::TableWithJoins],
    pub filter: Option<&'q ast::Expr>,
    pub group: &'q [ast::Expr],
    pub having: Option<&'q ast::Expr>,
}

impl<'q> Body<'q> {
    pub(super) fn of(body: &'q ast::SetExpr) -> Read<Self> {
        let ast::SetExpr::Select(select) = body else { return unmodelled(body) };
        let ast::Select {
            select_token: _,
            optimizer_hints,
            distinct,
            select_modifiers,
            top,
            top_before_distinct: _,
            projection,
            exclude,
            into,
            from,
            lateral_views,
            prewhere,
            selection,
            connect_by,
            group_by,
            cluster_by,
            distribute_by,
            sort_by,
            having,
            named_window,
            qualify,
            window_before_qualify: _,
            value_table_mode,
            flavor,
        } = &**select;
        if into.is_some() {
            return refuse(
                "INTO needs variables. Put a colon before each name, as in `INTO :balance`.",
                "INTO 后面必须是变量。请在每个名字前加冒号，例如 `INTO :balance`。",
                &[],
            );
        }
        forbid(&[
            (!optimizer_hints.is_empty(), "/*+ … */"),
            (matches!(distinct, Some(ast::Distinct::On(_))), "DISTINCT ON"),
            (select_modifiers.is_some(), "SELECT SQL_…"),
            (top.is_some(), "TOP"),
            (projection.is_empty(), "SELECT FROM"),
            (exclude.is_some(), "EXCLUDE"),
            (!lateral_views.is_empty(), "LATERAL VIEW"),
            (prewhere.is_some(), "PREWHERE"),
            (!connect_by.is_empty(), "CONNECT BY"),
            (!cluster_by.is_empty(), "CLUSTER BY"),
            (!distribute_by.is_empty(), "DISTRIBUTE BY"),
            (!sort_by.is_empty(), "SORT BY"),
            (!named_window.is_empty(), "WINDOW"),
            (qualify.is_some(), "QUALIFY"),
            (value_table_mode.is_some(), "SELECT AS"),
            (!matches!(flavor, ast::SelectFlavor::Standard), "FROM … SELECT"),
        ])?;
        let group = match group_by {
            ast::GroupByExpr::Expressions(group, modifiers) if modifiers.is_empty() => group,
            _ => return unmodelled(group_by),
        };
        let is_distinct = matches!(distinct, Some(ast::Distinct::Distinct));
        Ok(Body {
            is_distinct,
            items: projection,
            from,
            filter: selection.as_ref(),
            group,
            having: having.as_ref(),
        })
    }
}

/// Returns the expression of a sort key, and whether it descends.
pub(super) fn sort_key(key: &ast::OrderByExpr) -> Read<(&ast::Expr, bool)> {
    let ast::OrderByExpr {
        expr,
        options: ast::OrderByOptions { sort, nulls_first: _ },
        with_fill: None,
    } = key
    else {
        return unmodelled(key);
    };
    match sort {
        None | Some(ast::OrderBySort::Asc) => Ok((expr, false)),
        Some(ast::OrderBySort::Desc) => Ok((expr, true)),
        Some(ast::OrderBySort::Using(_)) => unmodelled(key),
    }
}
