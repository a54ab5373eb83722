//! What a `never` query looks at, and so which writes put it to the test.
//!
//! A write counts if it changes a column that the query reads, in a row that the query can select. Only values that no
//! call can change rule a row out: `id = 1 AND balance < 0` watches account 1, whatever its balance.

use super::Server;
use super::evaluate::replaced;
use super::rows::row_at;
use super::writable::{KnownRow, Writable, inserted_row};
use crate::tree::{Action, Datum, Expr, Never, Op, Recipe, Schema, Select, Shape, Sql};

/// The most rows of other tables that are tried beside a changed row. Beyond that, it counts as selected.
const MAX_PARTNERS: usize = 5_000;

/// A value in a condition that rules no row out.
const ANY_VALUE: Expr = Expr::Variable(0);

/// The meaning of a commit for a `never` query, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// It changes no column that the query reads.
    OtherColumns,
    /// It changes such columns, but only in rows that the query does not select.
    OtherRows,
    Watched,
}

/// The rows and columns that decide whether a `never` query finds a row.
pub struct RuleInputs {
    inputs: Vec<Input>,
    writable: Writable,
}

/// One use of a table in the query.
struct Input {
    own: Member,
    columns: Vec<usize>,
    scope: Scope,
    is_grouped: bool,
}

/// The tables of a query and of those around it, and the conditions that their rows must meet to matter.
#[derive(Clone, Default)]
struct Scope {
    members: Vec<Member>,
    /// The columns of the members, one after another, each with its member's input.
    cells: Vec<(usize, usize)>,
    /// Their columns are places in `cells`.
    conditions: Vec<Expr>,
}

#[derive(Clone, Copy)]
struct Member {
    input: usize,
    table: usize,
    /// The place of its first column in the scope's cells.
    start: usize,
    /// Whether the query can find a row without one of this table.
    is_optional: bool,
}

impl Scope {
    /// Returns the cell that an expression names. `outer` counts the cells of the enclosing queries.
    fn place(expr: &Expr, outer: usize) -> Option<usize> {
        match expr {
            Expr::Column(nth) => Some(outer + nth),
            Expr::Outer(back) => outer.checked_sub(*back),
            _ => None,
        }
    }

    /// Adds a condition. It says nothing about optional tables, unless it is the `ON` of the one that is `joined`.
    fn require(&mut self, condition: &Expr, outer: usize, joined: Option<usize>) {
        let condition = replaced(condition, &|part| {
            let place = Scope::place(part, outer)?;
            let member = self.members.iter().rfind(|member| member.start <= place)?;
            let binds = !member.is_optional || joined == Some(member.input);
            Some(if binds { Expr::Column(place) } else { ANY_VALUE })
        });
        self.conditions.push(condition);
    }
}

impl RuleInputs {
    /// Adds what a query reads, and what its subqueries do.
    fn add(&mut self, schema: &Schema, query: &Select, shape: Shape, around: &Scope) {
        let (mut scope, outer) = (around.clone(), around.cells.len());
        let joins = || query.from.iter().map(|_| None).chain(query.joins.iter().map(Some));
        for ((input, table), join) in (self.inputs.len()..).zip(query.tables()).zip(joins()) {
            let is_optional = join.is_some_and(|join| join.is_left);
            scope.members.push(Member { input, table, start: scope.cells.len(), is_optional });
            scope.cells.extend((0..schema.tables[table].columns.len()).map(|nth| (input, nth)));
        }
        let inner_joins = query.joins.iter().filter(|join| !join.is_left).map(|join| &join.on);
        for condition in inner_joins.chain([&query.filter, &query.late_filter]) {
            scope.require(condition, outer, None);
        }
        for (&own, join) in scope.members[around.members.len()..].iter().zip(joins()) {
            let mut scope = scope.clone();
            if let Some(join) = join.filter(|join| join.is_left) {
                scope.require(&join.on, outer, Some(own.input));
            }
            let is_grouped = query.group.is_some();
            self.inputs.push(Input { own, columns: Vec::new(), scope, is_grouped });
        }
        // Aggregates have a value even without rows, so the subqueries beside them always matter.
        if query.group.as_ref().is_some_and(Vec::is_empty) {
            scope.conditions.truncate(around.conditions.len());
            for member in &mut scope.members[around.members.len()..] {
                member.is_optional = true;
            }
        }
        let mut exprs = vec![&query.filter, &query.late_filter, &query.having];
        exprs.extend(query.joins.iter().map(|join| &join.on).chain(query.group.iter().flatten()));
        // Whether a row exists does not depend on what `SELECT *` shows of it.
        if shape != Shape::Exists {
            exprs.extend(query.items.iter().chain(query.order.iter().map(|order| &order.by)));
        }
        while let Some(expr) = exprs.pop() {
            match expr {
                Expr::Apply(_, parts) => exprs.extend(parts),
                Expr::Query(shape, inner) => self.add(schema, inner, *shape, &scope),
                _ => {
                    let cell = Scope::place(expr, outer).and_then(|place| scope.cells.get(place));
                    if let Some(&(input, column)) = cell {
                        self.inputs[input].columns.push(column);
                    }
                }
            }
        }
    }

    /// Tells how far the difference between the committed rows of two servers concerns the rule.
    pub fn reach(&self, before: &Server, after: &Server) -> Reach {
        let mut reach = Reach::OtherColumns;
        for input in &self.inputs {
            let keys = before.rows.keys().chain(after.rows.keys());
            for key in keys.filter(|key| key.table == input.own.table) {
                let (row, is_kept) = match [before, after].map(|server| row_at(&server.rows, key)) {
                    [Some(old), Some(new)] if input.columns.iter().any(|&n| old[n] != new[n]) => {
                        (self.writable.lasting(&before.schema, key.table, old), true)
                    }
                    [Some(old), None] => {
                        (self.writable.lasting(&before.schema, key.table, old), false)
                    }
                    [None, Some(new)] => {
                        (self.writable.lasting_in_new(&before.schema, key.table, new), false)
                    }
                    _ => continue,
                };
                if self.selects(input, row, is_kept, before) {
                    return Reach::Watched;
                }
                reach = Reach::OtherRows;
            }
        }
        reach
    }

    /// Tells whether a row can meet the conditions, together with some rows of the other tables.
    fn selects(&self, input: &Input, row: KnownRow, is_kept: bool, server: &Server) -> bool {
        let Input { own, scope, .. } = input;
        let places = own.start..own.start + row.len();
        let mut cells = vec![None; scope.cells.len()];
        cells.splice(places.clone(), row);
        // For a row that comes or goes, `amount < 0` is the test itself, and only `account = 1` selects.
        let is_verdict = |condition: &Expr| {
            !is_kept
                && !input.is_grouped
                && !matches!(condition, Expr::Apply(Op::Eq | Op::In, _))
                && condition.any(&mut |part| matches!(part, Expr::Column(n) if places.contains(n)))
        };
        let is_possible = |cells: &KnownRow| {
            let truth = |condition| truth(&server.schema, condition, cells, &is_verdict);
            scope.conditions.iter().all(|condition| truth(condition) != Some(false))
        };
        let partners: Vec<&Member> = (scope.members.iter())
            .filter(|other| other.input != own.input && !other.is_optional)
            .filter(|other| !self.writable.inserts_into(other.table))
            .collect();
        let mut open = vec![(cells, &partners[..])];
        for _ in 0..MAX_PARTNERS {
            let Some((cells, partners)) = open.pop() else { return false };
            if !is_possible(&cells) {
                continue;
            }
            let [next, later @ ..] = partners else { return true };
            let rows = server.rows.iter().filter(|(key, _)| key.table == next.table);
            for row in rows.filter_map(|(_, row)| row.as_ref()) {
                let mut cells = cells.clone();
                let lasting = self.writable.lasting(&server.schema, next.table, row);
                cells.splice(next.start..next.start + row.len(), lasting);
                open.push((cells, later));
            }
        }
        true
    }
}

/// Tells whether a condition holds. `None` if that depends on a value that is not known, or on a part that `is_open`.
fn truth(
    schema: &Schema,
    condition: &Expr,
    cells: &[Option<Datum>],
    is_open: &dyn Fn(&Expr) -> bool,
) -> Option<bool> {
    if let Expr::Apply(op @ (Op::And | Op::Or), parts) = condition {
        let decisive = Some(*op == Op::Or);
        let parts: Vec<_> = parts.iter().map(|part| truth(schema, part, cells, is_open)).collect();
        return match parts.contains(&decisive) {
            true => decisive,
            false => (!parts.contains(&None)).then_some(*op == Op::And),
        };
    }
    let is_unknown = condition.any(&mut |part| match part {
        Expr::Column(place) => cells.get(*place).is_none_or(Option::is_none),
        Expr::Variable(_) | Expr::Outer(_) | Expr::Query(..) => true,
        Expr::Value(_) | Expr::Apply(..) => false,
    });
    if is_unknown || is_open(condition) {
        return None;
    }
    let row: Vec<Datum> = cells.iter().map(|cell| cell.clone().unwrap_or(Datum::Null)).collect();
    schema.holds(condition, &row).ok()
}

impl Recipe {
    /// Lists the `never` queries that only a committed write can test, each with what it reads. The others look for an
    /// `INSERT` that reports the damage, which need not run.
    pub fn rules_to_test(&self) -> Vec<(&Never, RuleInputs)> {
        let mut rules = Vec::new();
        for never in &self.nevers {
            let mut writes = (0..self.calls()).flat_map(|call| self.writes(call));
            if let Action::Select(query) = &never.query.action
                && !writes.any(|(_, sql)| self.reports_to(never, &sql))
            {
                let mut inputs = RuleInputs { inputs: Vec::new(), writable: Writable::of(self) };
                inputs.add(&self.schema, query, Shape::Exists, &Scope::default());
                rules.push((never, inputs));
            }
        }
        rules
    }

    /// Tells whether a call was tested only if it commits a change in some order.
    pub fn must_write(&self, call: usize) -> bool {
        !self.programs[call].is_declined
            && self.writes(call).any(|(_, sql)| sql.command.can_change() && !self.forbids(&sql))
    }

    /// Tells whether a statement inserts a row that a `never` query finds by itself. Then it is meant not to run.
    pub fn forbids(&self, sql: &Sql) -> bool {
        self.nevers.iter().any(|never| self.reports_to(never, sql))
    }

    fn reports_to(&self, never: &Never, sql: &Sql) -> bool {
        let (Action::Insert(insert), Action::Select(query)) =
            (&sql.command.action, &never.query.action)
        else {
            return false;
        };
        let row = inserted_row(&self.schema, insert);
        let holds = |test: &Expr| truth(&self.schema, test, &row, &|_| false) == Some(true);
        query.tables().eq([insert.table])
            && query.group.is_none()
            && [&query.filter, &query.late_filter].into_iter().all(holds)
    }
}
