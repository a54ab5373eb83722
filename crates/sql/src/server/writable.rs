//! The values that the calls of a recipe can write, as far as its text shows.

use crate::tree::{Action, Datum, Expr, Insert, Op, Place, Program, Recipe, Schema, Source, Step};

/// A row in which `None` is a value that can depend on the order of the statements.
pub(super) type KnownRow = Vec<Option<Datum>>;

#[derive(Default)]
pub(super) struct Writable {
    /// The columns that an update or a trigger sets, each with its new value if that is fixed.
    updates: Vec<(Place, Option<Datum>)>,
    /// The tables that get new rows.
    growing: Vec<usize>,
    /// The columns for which an insert has no fixed value.
    computed: Vec<Place>,
}

impl Writable {
    pub(super) fn of(recipe: &Recipe) -> Writable {
        let mut writable = Writable::default();
        for program in &recipe.programs {
            writable.add(&recipe.schema, program);
        }
        writable
    }

    fn add(&mut self, schema: &Schema, program: &Program) {
        let arguments = arguments(schema, program);
        for command in program.commands() {
            let (table, set) = match &command.action {
                Action::Change(change) => (change.table, &change.set[..]),
                Action::Insert(insert) => {
                    self.growing.push(insert.table);
                    let computed = given(insert)
                        .filter(|(_, value)| fixed(schema, value, &arguments).is_none());
                    self.computed.extend(computed.map(|(column, _)| (insert.table, column)));
                    (insert.table, insert.conflict.as_ref().map_or(&[][..], |upsert| &upsert.set))
                }
                _ => continue,
            };
            for (column, value) in set.iter().filter(|(own, value)| *value != Expr::Column(*own)) {
                self.updates.push(((table, *column), fixed(schema, value, &arguments)));
            }
            for triggers in &command.triggers {
                let set =
                    (0..).zip(&triggers.new).filter(|(_, slot)| times_set(program, **slot) > 0);
                self.updates.extend(set.map(|(column, _)| ((table, column), None)));
            }
        }
    }

    pub(super) fn inserts_into(&self, table: usize) -> bool {
        self.growing.contains(&table)
    }

    /// Returns those values of a row that no update can change.
    pub(super) fn lasting(&self, schema: &Schema, table: usize, row: &[Datum]) -> KnownRow {
        let lasts = |column: usize, value: &Datum| {
            let mut updates = self.updates.iter().filter(|(place, _)| *place == (table, column));
            updates.all(|(_, new)| {
                new.as_ref().is_some_and(|new| schema.collated(new) == schema.collated(value))
            })
        };
        (0..).zip(row).map(|(column, value)| lasts(column, value).then(|| value.clone())).collect()
    }

    /// Returns those values of an inserted row that neither its insert nor an update could have made different.
    pub(super) fn lasting_in_new(&self, schema: &Schema, table: usize, row: &[Datum]) -> KnownRow {
        let mut row = self.lasting(schema, table, row);
        for (_, column) in self.computed.iter().filter(|(own, _)| *own == table) {
            row[*column] = None;
        }
        row
    }
}

/// Returns the fixed values of an insert's last row, among them its defaults.
pub(super) fn inserted_row(schema: &Schema, insert: &Insert) -> KnownRow {
    let table = &schema.tables[insert.table];
    let mut row: KnownRow =
        table.columns.iter().map(|column| fixed(schema, &column.default, &[])).collect();
    if let Some(serial) = &table.serial {
        row[serial.column] = None;
    }
    for (column, value) in given(insert) {
        row[column] = fixed(schema, value, &[]);
    }
    row
}

/// Lists the values that an insert names, each after its column.
fn given(insert: &Insert) -> impl Iterator<Item = (usize, &Expr)> {
    let rows: Vec<Vec<Option<&Expr>>> = match &insert.source {
        Source::Values(rows) => {
            rows.iter().map(|row| row.iter().map(Option::as_ref).collect()).collect()
        }
        Source::Select(query) => vec![query.items.iter().map(Some).collect()],
    };
    let cells = rows.into_iter().flat_map(|row| insert.columns.iter().zip(row));
    cells.filter_map(|(column, value)| Some((*column, value?)))
}

/// Computes a value that is the same in every order.
fn fixed(schema: &Schema, value: &Expr, arguments: &[Option<Datum>]) -> Option<Datum> {
    let varies = value.any(&mut |part| match part {
        Expr::Value(_) => false,
        Expr::Variable(slot) => arguments.get(*slot).is_none_or(Option::is_none),
        Expr::Apply(op, _) => *op == Op::LastInsertId || op.is_aggregate(),
        Expr::Column(_) | Expr::Outer(_) | Expr::Query(..) => true,
    });
    if varies { None } else { schema.compute(value, arguments).ok() }
}

/// Finds the variables that a call sets once, before it does anything else. A routine keeps its arguments so.
fn arguments(schema: &Schema, program: &Program) -> KnownRow {
    let mut known = vec![None; program.variables.len()];
    for (_, step) in &program.steps {
        let Step::Assign(slot, value) = step else { break };
        if times_set(program, *slot) == 1 {
            known[*slot] = fixed(schema, value, &known);
        }
    }
    known
}

fn times_set(program: &Program, slot: usize) -> usize {
    let sets = |(_, step): &&(u32, Step)| match step {
        Step::Assign(own, _) => *own == slot,
        Step::Send(_, into) => into.contains(&slot),
        _ => false,
    };
    program.steps.iter().filter(sets).count()
}
