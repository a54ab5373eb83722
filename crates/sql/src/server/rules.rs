//! What a `never` query looks at, and so which writes put it to the test.

use super::Server;
use crate::tree::{Action, Datum, Expr, Never, Place, Recipe, Schema, Select, Shape, Sql};

/// The tables and columns that decide whether a `never` query finds a row.
#[derive(Debug, Default)]
pub struct RuleInputs {
    tables: Vec<usize>,
    columns: Vec<Place>,
}

impl RuleInputs {
    /// Adds what a query reads. `outer` has the columns of the enclosing queries.
    fn add(&mut self, schema: &Schema, query: &Select, shape: Shape, outer: &[Place]) {
        self.tables.extend(query.tables());
        let columns =
            |table: usize| (0..schema.tables[table].columns.len()).map(move |nth| (table, nth));
        let row: Vec<Place> = query.tables().flat_map(columns).collect();
        let mut exprs = vec![&query.filter, &query.late_filter, &query.having];
        exprs.extend(query.joins.iter().map(|join| &join.on).chain(query.group.iter().flatten()));
        // Whether a row exists does not depend on what `SELECT *` shows of it.
        if shape != Shape::Exists {
            exprs.extend(query.items.iter().chain(query.order.iter().map(|order| &order.by)));
        }
        while let Some(expr) = exprs.pop() {
            match expr {
                Expr::Column(nth) => self.columns.extend(row.get(*nth)),
                Expr::Outer(back) => self.columns.extend(outer.iter().rev().nth(back - 1)),
                Expr::Apply(_, parts) => exprs.extend(parts),
                Expr::Query(shape, inner) => {
                    self.add(schema, inner, *shape, &[outer, &row].concat())
                }
                Expr::Value(_) | Expr::Variable(_) => {}
            }
        }
    }

    /// Tells whether the rule sees other rows, or other values, among the committed ones of the two servers.
    pub fn differ(&self, before: &Server, after: &Server) -> bool {
        !self.values(before).eq(self.values(after))
    }

    fn values<'s>(&self, server: &'s Server) -> impl Iterator<Item = (usize, Vec<&'s Datum>)> {
        let rows = server.rows.iter().filter(|(key, _)| self.tables.contains(&key.table));
        rows.filter_map(|(key, row)| {
            let (row, read) = (row.as_ref()?, self.columns.iter());
            let values = read.filter(|(table, _)| *table == key.table).map(|(_, nth)| &row[*nth]);
            Some((key.table, values.collect()))
        })
    }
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
                let mut inputs = RuleInputs::default();
                inputs.add(&self.schema, query, Shape::Exists, &[]);
                rules.push((never, inputs));
            }
        }
        rules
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
        let mut row = vec![Datum::Null; self.schema.tables[insert.table].columns.len()];
        for stored in sql.command.action.expressions() {
            if let (Expr::Value(value), Some((_, column))) = stored {
                row[column] = value.clone();
            }
        }
        let holds = |test: &Expr| self.schema.holds(test, &row).unwrap_or(false);
        query.tables().eq([insert.table])
            && query.group.is_none()
            && [&query.filter, &query.late_filter].into_iter().all(holds)
    }
}
