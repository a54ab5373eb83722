//! Queries: subqueries, joins, groups, order and limit. Each engine has its own scan.

use super::answer::Fault;
use super::choice::{Ranks, Taking};
use super::evaluate::replaced;
use super::rows::{Row, overlaid};
use super::run::{Attempt, Run, fail};
use crate::tree::{Datum, Expr, Join, Kept, Op, Order, Select, Shape};

/// The reason for a scan, which decides its locks.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'a> {
    Read(&'a Select),
    /// An `UPDATE` with its assignments, or a `DELETE` with none.
    Write(&'a [(usize, Expr)]),
}

/// A search for the rows of one table. Its expressions are bound.
pub(super) struct Scan<'a> {
    pub table: usize,
    pub filter: &'a Expr,
    pub order: &'a [Order],
    pub limit: Option<usize>,
    pub purpose: Purpose<'a>,
    /// The columns that reach the result.
    pub seen: &'a [usize],
}

impl<'s> Scan<'s> {
    pub(super) fn taking(&self, locks: bool) -> Taking<'s> {
        let Scan { table, order, limit, seen, .. } = *self;
        Taking { table: Some(table), order, limit, seen: (!locks).then_some(seen), skips: None }
    }
}

/// Lists the columns that can show in what is `kept` of some items, out of so many. A subquery may read any.
pub(super) fn seen_columns(items: &[Expr], width: usize, kept: Kept) -> Vec<usize> {
    let is_seen = |column: &usize| {
        let mut shows =
            |part: &Expr| matches!(part, Expr::Query(..)) || *part == Expr::Column(*column);
        kept != Kept::Nothing && items.iter().any(|item| item.any(&mut shows))
    };
    (0..width).filter(is_seen).collect()
}

/// The receiver of a scan's rows. It gets each before the next is locked.
pub(super) type Visit<'v, 'a> = &'v mut dyn FnMut(&mut Run<'a>, Row) -> Attempt<()>;

/// Turns the `ON` of a join into a filter on the joined table alone.
pub(super) fn join_filter(on: &Expr, left: &[Datum]) -> Expr {
    replaced(on, &|part| match part {
        Expr::Column(column) => Some(match left.get(*column) {
            Some(value) => Expr::Value(value.clone()),
            None => Expr::Column(column - left.len()),
        }),
        Expr::Apply(Op::Eq, sides) => {
            let mut sides: Vec<_> = sides.iter().map(|side| join_filter(side, left)).collect();
            if !sides[0].has_column() {
                sides.reverse();
            }
            Some(Expr::Apply(Op::Eq, sides))
        }
        _ => None,
    })
}

impl<'a> Run<'a> {
    pub(super) fn scan(&mut self, scan: &Scan, visit: Visit<'_, 'a>) -> Attempt<Ranks> {
        self.spend(1)?;
        self.check_range(scan.table, scan.filter)?;
        self.check_text_order(scan)?;
        match scan.limit {
            Some(0) => Ok(Ranks::new()),
            _ if self.is_postgres() => self.scan_postgres(scan, visit),
            _ => self.scan_innodb(scan, visit),
        }
    }

    /// Lists a table's rows in the snapshot, with the transaction's own writes.
    pub(super) fn visible(&mut self, table: usize) -> Vec<Row> {
        self.take_snapshot();
        let own = self.own();
        overlaid(own.snapshot.as_ref().unwrap_or(&self.server.rows), &own.work.writes, table)
    }

    pub(super) fn matching(&self, rows: Vec<Row>, filter: &Expr) -> Attempt<Vec<Row>> {
        let mut matching = Vec::new();
        for row in rows {
            if self.schema.holds(filter, &row)? {
                matching.push(row);
            }
        }
        Ok(matching)
    }

    /// Tells whether a row of the snapshot passed the filter when the statement began.
    pub(super) fn has_match(&mut self, table: usize, filter: &Expr) -> Attempt<bool> {
        self.once(|run| {
            let rows = run.visible(table);
            Ok(!run.matching(rows, filter)?.is_empty())
        })
    }

    /// Fills in variables and the columns of `outer` rows, and runs subqueries. They run once: the
    /// check after a wait does not run them again. Correlated ones stay until `row` is given.
    pub(super) fn bind(
        &mut self,
        expr: &Expr,
        outer: &[Datum],
        row: Option<&[Datum]>,
    ) -> Attempt<Expr> {
        let known = |value: Option<&Datum>| Expr::Value(value.cloned().unwrap_or(Datum::Null));
        Ok(match expr {
            Expr::Variable(slot) => known(self.sql.values.get(*slot)),
            Expr::Outer(back) => known(outer.get(outer.len().wrapping_sub(*back))),
            Expr::Apply(Op::LastInsertId, _) => {
                Expr::Value(Datum::whole(self.connection().last_insert_id))
            }
            Expr::Apply(op, parts) => {
                let mut bound = Vec::new();
                for part in parts {
                    match (part, self.bind(part, outer, row)?) {
                        (Expr::Query(Shape::List, _), Expr::Apply(_, list)) => bound.extend(list),
                        (_, part) => bound.push(part),
                    }
                }
                Expr::Apply(op.clone(), bound)
            }
            Expr::Query(shape, query) if row.is_some() || !query.is_correlated => {
                let outer = [outer, row.unwrap_or_default()].concat();
                let rows = match shape {
                    Shape::Exists => self.select(query, &outer, Some(1), Kept::Nothing)?,
                    Shape::List | Shape::Scalar => self.select(query, &outer, None, Kept::All)?,
                };
                match shape {
                    Shape::Exists => Expr::Value(Datum::Bool(!rows.is_empty())),
                    Shape::List => {
                        Expr::Apply(Op::In, rows.iter().map(|row| known(row.first())).collect())
                    }
                    Shape::Scalar if rows.len() > 1 => return fail(Fault::ManyRows, ""),
                    Shape::Scalar => known(rows.first().and_then(|row| row.first())),
                }
            }
            _ => expr.clone(),
        })
    }

    pub(super) fn bind_all(&mut self, exprs: &[Expr], outer: &[Datum]) -> Attempt<Vec<Expr>> {
        exprs.iter().map(|expr| self.bind(expr, outer, None)).collect()
    }

    pub(super) fn bind_order(&mut self, order: &[Order], outer: &[Datum]) -> Attempt<Vec<Order>> {
        let mut bound = Vec::new();
        for Order { by, descends } in order {
            bound.push(Order { by: self.bind(by, outer, None)?, descends: *descends });
        }
        Ok(bound)
    }

    /// Evaluates an expression that needs no row.
    pub(super) fn constant(&mut self, expr: &Expr) -> Attempt<Datum> {
        let bound = self.bind(expr, &[], None)?;
        self.schema.value(&bound, &[], &[])
    }

    /// Evaluates a bound expression, and with it the correlated subqueries that are left in it.
    fn evaluate(
        &mut self,
        expr: &Expr,
        outer: &[Datum],
        row: &[Datum],
        group: &[Row],
    ) -> Attempt<Datum> {
        if expr.has_query() {
            let bound = self.bind(expr, outer, Some(row))?;
            return self.schema.value(&bound, row, group);
        }
        self.schema.value(expr, row, group)
    }

    /// Computes a row of the result.
    pub(super) fn project(
        &mut self,
        items: &[Expr],
        outer: &[Datum],
        row: &[Datum],
        group: &[Row],
    ) -> Attempt<Row> {
        let mut values = Vec::new();
        for item in items {
            values.push(match self.evaluate(item, outer, row, group)? {
                Datum::Bool(truth) if !self.is_postgres() => Datum::whole(truth.into()),
                value => value,
            });
        }
        self.draw_uuids(values)
    }

    pub(super) fn select(
        &mut self,
        query: &Select,
        outer: &[Datum],
        most: Option<usize>,
        kept: Kept,
    ) -> Attempt<Vec<Row>> {
        if let Some(table) = query.from {
            self.refuse_late_subquery(table, &query.filter, Purpose::Read(query))?;
        }
        let filter = self.bind(&query.filter, outer, None)?;
        let late_filter = self.bind(&query.late_filter, outer, None)?;
        let having = self.bind(&query.having, outer, None)?;
        // A subquery in the select list runs for the first row: in InnoDB after that row is locked.
        let mut items = query.items.clone();
        if let Some(table) = query.from.filter(|_| self.is_postgres() && query.lock.is_some())
            && self.has_match(table, &filter)?
        {
            items = self.bind_all(&items, outer)?;
        }
        let order = self.bind_order(&query.order, outer)?;
        let limit = query.limit.into_iter().chain(most).min();
        // Only then can the scan stop at the limit, and leave later rows unlocked.
        let is_direct = query.joins.is_empty()
            && query.group.is_none()
            && !query.is_distinct
            && late_filter == Expr::TRUE
            && having == Expr::TRUE;

        let mut width = query.from.map_or(0, |table| self.schema.tables[table].columns.len());
        let mut rows = match query.from {
            Some(table) => {
                let (order, limit, kept) = if is_direct {
                    (&order[..], limit, kept)
                } else {
                    (&[][..], None, Kept::Nothing)
                };
                let (purpose, seen) =
                    (Purpose::Read(query), &seen_columns(&query.items, width, kept));
                self.collect(&Scan { table, filter: &filter, order, limit, purpose, seen }, kept)?
            }
            None => self.matching(vec![Row::default()], &filter)?,
        };
        for join in &query.joins {
            rows = self.join(query, join, &rows, outer)?;
            width += self.schema.tables[join.table].columns.len();
        }
        let mut passed = Vec::new();
        for row in rows {
            if self.evaluate(&late_filter, outer, &row, &[])?.truth() == Some(true) {
                passed.push(row);
            }
        }

        let (nulls, late_order) =
            (vec![Datum::Null; width], if is_direct { &[][..] } else { &order });
        let mut result: Vec<(Vec<Datum>, Row)> = Vec::new();
        let groups = self.grouped(query, passed, outer)?;
        if !groups.is_empty() {
            items = self.bind_all(&items, outer)?;
        }
        for group in groups {
            let first = group.first().map_or(nulls.as_slice(), |row| row);
            if self.evaluate(&having, outer, first, &group)?.truth() != Some(true) {
                continue;
            }
            let row = self.project(&items, outer, first, &group)?;
            let mut is_new = true;
            for (_, earlier) in result.iter().filter(|_| query.is_distinct) {
                is_new &= !self.schema.same_rows(earlier, &row)?;
            }
            if is_new {
                result.push((self.schema.sort_keys(late_order, first, &group)?, row));
            }
        }
        if is_direct {
            return Ok(result
                .into_iter()
                .map(|(_, row)| row)
                .take(limit.unwrap_or(usize::MAX))
                .collect());
        }
        let seen = Vec::from_iter(0..if kept == Kept::Nothing { 0 } else { items.len() });
        let taking = Taking { order: &order, limit, seen: Some(&seen), ..Taking::default() };
        let (sorted, mut result) = (self.schema.sorted(result, &order)?, Vec::new());
        let ranks = self.take_rows(sorted, taking, &mut |_, row| {
            result.push(row);
            Ok(true)
        })?;
        self.arrange(&mut result, &ranks, kept, taking)?;
        Ok(result)
    }

    fn collect(&mut self, scan: &Scan, kept: Kept) -> Attempt<Vec<Row>> {
        let mut rows = Vec::new();
        let ranks = self.scan(scan, &mut |run, row| {
            rows.push(row);
            run.spend(1)
        })?;
        self.arrange(&mut rows, &ranks, kept, scan.taking(false))?;
        Ok(rows)
    }

    fn join(
        &mut self,
        query: &Select,
        join: &Join,
        rows: &[Row],
        outer: &[Datum],
    ) -> Attempt<Vec<Row>> {
        let (table, on) = (join.table, self.bind(&join.on, outer, None)?);
        let mut joined = Vec::new();
        for left in rows {
            let (filter, purpose) = (&join_filter(&on, left), Purpose::Read(query));
            let scan = Scan { table, filter, order: &[], limit: None, purpose, seen: &[] };
            let mut found = self.collect(&scan, Kept::All)?;
            if found.is_empty() && join.is_left {
                found.push(vec![Datum::Null; self.schema.tables[table].columns.len()].into());
            }
            joined.extend(found.iter().map(|right| Row::from([&left[..], right].concat())));
        }
        Ok(joined)
    }

    /// Splits rows into groups. Without grouping, every row is a group.
    fn grouped(
        &mut self,
        query: &Select,
        rows: Vec<Row>,
        outer: &[Datum],
    ) -> Attempt<Vec<Vec<Row>>> {
        let by = match &query.group {
            None => return Ok(rows.into_iter().map(|row| vec![row]).collect()),
            Some(by) if by.is_empty() => return Ok(vec![rows]),
            Some(by) => self.bind_all(by, outer)?,
        };
        let (mut keys, mut groups): (Vec<Row>, Vec<Vec<Row>>) = (Vec::new(), Vec::new());
        'rows: for row in rows {
            let key = self.project(&by, outer, &row, &[])?;
            for (known, group) in keys.iter().zip(&mut groups) {
                if self.schema.same_rows(known, &key)? {
                    group.push(row);
                    continue 'rows;
                }
            }
            keys.push(key);
            groups.push(vec![row]);
        }
        Ok(groups)
    }
}
