//! Lists the parts of a statement, however deep they lie.

use super::{Action, Advisory, Busy, Command, Contention, Expr, Op, Order, Select, Source};

/// A table, and one of its columns.
pub type Place = (usize, usize);

impl Select {
    pub fn tables(&self) -> impl Iterator<Item = usize> {
        self.from.into_iter().chain(self.joins.iter().map(|join| join.table))
    }

    fn all_expressions(&self) -> impl Iterator<Item = &Expr> {
        self.expressions().into_iter().chain(self.joins.iter().map(|join| &join.on))
    }
}

impl Expr {
    /// Lists the expression and all its parts, also those in subqueries.
    pub fn parts(&self) -> Vec<&Expr> {
        let inner: Vec<&Expr> = match self {
            Expr::Apply(_, parts) => parts.iter().collect(),
            Expr::Query(_, query) => query.all_expressions().collect(),
            _ => Vec::new(),
        };
        std::iter::once(self).chain(inner.into_iter().flat_map(Expr::parts)).collect()
    }
}

impl Command {
    /// Tells whether the statement is a write, and not an `UPDATE` that only locks: `SET id = id`.
    pub(crate) fn can_change(&self) -> bool {
        let Action::Change(change) = &self.action else { return self.action.target().is_some() };
        change.set.is_empty() || change.set.iter().any(|(own, value)| *value != Expr::Column(*own))
    }

    /// Tells whether its result is meant to depend on the locks of others, or on chance.
    pub fn takes_what_is_free(&self) -> bool {
        let varies = |query: &&Select| {
            query.busy == Busy::SkipLocked || query.order.iter().any(Order::is_random)
        };
        matches!(self.action, Action::Advisory(Advisory::Lock { waits: false, .. }, _))
            || self.action.queries().iter().any(varies)
    }

    pub fn catches_contention(&self) -> bool {
        self.caught.iter().any(|prefix| Contention::is_caught_by(prefix))
    }
}

impl Action {
    /// Lists the statement's own expressions, each with the column that it is stored in.
    pub fn expressions(&self) -> Vec<(&Expr, Option<Place>)> {
        let (mut stored, mut others): (Vec<(&Expr, Option<Place>)>, Vec<&Expr>) =
            Default::default();
        match self {
            Action::Select(query) => others.extend(query.all_expressions()),
            Action::Advisory(_, name) => others.extend(name),
            Action::Insert(insert) => {
                let place = |column: &usize| Some((insert.table, *column));
                match &insert.source {
                    Source::Select(query) => others.extend(query.all_expressions()),
                    Source::Values(rows) => {
                        let all = rows.iter().flat_map(|row| row.iter().zip(&insert.columns));
                        stored.extend(all.filter_map(|(it, to)| Some((it.as_ref()?, place(to)))));
                    }
                }
                if let Some(conflict) = &insert.conflict {
                    stored.extend(conflict.set.iter().map(|(to, it)| (it, place(to))));
                    others.push(&conflict.filter);
                }
                others.extend(&insert.returning);
            }
            Action::Change(change) => {
                stored.extend(change.set.iter().map(|(to, it)| (it, Some((change.table, *to)))));
                others.push(&change.filter);
                others.extend(change.order.iter().map(|order| &order.by).chain(&change.returning));
            }
            _ => {}
        }
        stored.extend(others.into_iter().map(|expr| (expr, None)));
        stored
    }

    /// Lets a query of MySQL give all the places of its quotients, as it does to the server's own variables.
    pub fn keep_places(&mut self) {
        let Action::Select(query) = self else { return };
        for item in &mut query.items {
            if let Expr::Apply(Op::Shown(_), quotient) = item {
                *item = quotient.remove(0);
            }
        }
    }

    /// Returns the table of an `INSERT`, an `UPDATE` or a `DELETE`.
    pub fn target(&self) -> Option<usize> {
        match self {
            Action::Insert(insert) => Some(insert.table),
            Action::Change(change) => Some(change.table),
            _ => None,
        }
    }

    /// Lists the tables that the statement names.
    pub fn tables(&self) -> impl Iterator<Item = usize> {
        self.queries().into_iter().flat_map(Select::tables).chain(self.target())
    }

    /// Lists the statement's queries, from the outermost.
    pub fn queries(&self) -> Vec<&Select> {
        let mut all = match self {
            Action::Select(query) => vec![query],
            Action::Insert(insert) if let Source::Select(query) = &insert.source => vec![&**query],
            _ => Vec::new(),
        };
        for part in self.expressions().into_iter().flat_map(|(expr, _)| expr.parts()) {
            if let Expr::Query(_, query) = part {
                all.push(query);
            }
        }
        all
    }
}
