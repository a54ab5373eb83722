//! The index and the ranges that a scan uses. The choice goes by rule; real servers choose by cost.

use std::cmp::Ordering;

use super::evaluate::satisfies;
use super::rows::add;
use super::run::Attempt;
use crate::tree::{Datum, Expr, MAX_ROWS, Op, Refusal, Schema, Table};

/// A condition that an index can answer: a column, a comparison, and values without columns.
type Test<'e> = (usize, &'e Op, &'e [Expr]);

/// Splits a comparison of something with values that have no columns.
fn as_comparison(condition: &Expr) -> Option<(&Expr, &Op, &[Expr])> {
    let Expr::Apply(op @ (Op::Eq | Op::In | Op::Lt | Op::Le | Op::Gt | Op::Ge), parts) = condition
    else {
        return None;
    };
    let (subject, values) = parts.split_first()?;
    (!values.iter().any(Expr::has_column)).then_some((subject, op, values))
}

pub(super) fn as_test(condition: &Expr) -> Option<Test<'_>> {
    let (Expr::Column(column), op, values) = as_comparison(condition)? else { return None };
    Some((*column, op, values))
}

/// An index, with the equalities on its first columns and the bounds on the next.
#[derive(Default)]
pub(super) struct Choice<'e> {
    pub index: usize,
    equal: Vec<&'e [Expr]>,
    bounds: Vec<Test<'e>>,
    is_exact: bool,
}

impl Choice<'_> {
    /// Tells whether the scan looks up a single value of a unique key.
    pub(super) fn is_one_key(&self) -> bool {
        self.is_exact && self.equal.iter().all(|values| matches!(values, [one] if !one.has_query()))
    }
}

/// Prefers a whole unique key, then more equalities, then bounds, then the earlier index.
pub(super) fn choose<'e>(table: &Table, filter: &'e Expr) -> Choice<'e> {
    let tests: Vec<_> = filter.conjuncts().into_iter().filter_map(as_comparison).collect();
    let merit = |choice: &Choice| (choice.is_exact, choice.equal.len(), !choice.bounds.is_empty());
    let mut best = Choice::default();
    for (number, index) in table.indexes.iter().enumerate().filter(|it| it.1.covers(filter)) {
        let mut choice = Choice { index: number, ..Choice::default() };
        for column in &index.columns {
            let on_column = tests.iter().filter(|test| index.has_as(*column, test.0));
            let Some(equal) = on_column.clone().find(|test| matches!(test.1, Op::Eq | Op::In))
            else {
                choice.bounds = on_column.map(|&(_, op, values)| (*column, op, values)).collect();
                break;
            };
            choice.equal.push(equal.2);
        }
        choice.is_exact = index.is_unique && choice.equal.len() == index.columns.len();
        if merit(&choice) > merit(&best) {
            best = choice;
        }
    }
    best
}

pub(super) struct Plan {
    pub index: usize,
    /// One range for each, in order. Empty if no row can match, so that nothing is read or locked.
    pub prefixes: Vec<Vec<Datum>>,
    /// The length of every prefix.
    pub depth: usize,
    /// Bounds on the column after the prefix.
    pub bounds: Vec<(Op, Datum)>,
    /// Whether every prefix is a whole unique key.
    pub is_exact: bool,
}

impl Plan {
    pub(super) fn new(schema: &Schema, table: usize, filter: &Expr) -> Attempt<Plan> {
        let Choice { index, equal, bounds, is_exact } = choose(&schema.tables[table], filter);
        let constant = |expr| schema.value(expr, &[], &[]).map(|value| schema.collated(&value));
        let prefixes = vec![Vec::new()];
        let mut plan = Plan { index, prefixes, depth: equal.len(), bounds: Vec::new(), is_exact };
        for values in equal {
            let mut longer = Vec::new();
            for value in values {
                let value = constant(value)?;
                for prefix in plan.prefixes.iter().filter(|_| value != Datum::Null) {
                    add(&mut longer, [prefix.as_slice(), std::slice::from_ref(&value)].concat());
                }
                if longer.len() > MAX_ROWS {
                    return Err(Refusal::unmodelled("IN (1, …, 101)").into());
                }
            }
            plan.prefixes = longer;
        }
        for (_, op, values) in bounds {
            let bound = constant(&values[0])?;
            if matches!(bound, Datum::Uuid(..)) {
                return Err(Refusal::unmodelled(&format!("… < {bound}")).into());
            }
            plan.bounds.push((op.clone(), bound));
        }
        let mut is_impossible = plan.bounds.iter().any(|(_, value)| *value == Datum::Null);
        for condition in filter.conjuncts() {
            is_impossible |= !condition.has_column() && !schema.holds(condition, &[])?;
        }
        if is_impossible {
            plan.prefixes.clear();
        }
        Ok(plan)
    }

    pub(super) fn scans_everything(&self) -> bool {
        self.depth == 0 && self.bounds.is_empty()
    }

    /// Places an index entry before, in or after the range of `prefix`. The index's end is after.
    pub(super) fn side(&self, entry: &[Datum], prefix: &[Datum]) -> Ordering {
        let Some(head) = entry.get(..prefix.len()).filter(|_| !entry.is_empty()) else {
            return Ordering::Greater;
        };
        let Some(next) = entry.get(prefix.len()).filter(|_| head == prefix) else {
            return head.cmp(prefix);
        };
        let mut side = Ordering::Equal;
        for (op, bound) in &self.bounds {
            let is_missed = !satisfies(op, next.cmp(bound));
            if *next == Datum::Null || is_missed && matches!(op, Op::Gt | Op::Ge) {
                return Ordering::Less;
            } else if is_missed {
                side = Ordering::Greater;
            }
        }
        side
    }
}
