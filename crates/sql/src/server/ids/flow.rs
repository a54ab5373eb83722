//! Follows values through the text of a recipe. Every use that is not known to be harmless observes its value.
//!
//! Rows come in the order of an index. So a statement that takes the first of several rows, or locks them one by one,
//! observes all indexed columns of their table.

use super::classes::{Classes, Place};
use crate::server::plan::choose;
use crate::server::rows::add;
use crate::tree::{
    Action, Change, Command, Engine, Expr, Insert, Op, Program, ROW_COUNT, Recipe, Schema, Select,
    Shape, Source, Step,
};

/// The part of a query's result that is used.
#[derive(Clone, Copy, PartialEq)]
enum Use {
    /// Whether there is a row.
    Existence,
    /// The rows, in any order.
    Set,
    /// The first row, or all in their order.
    Sequence,
}

/// The columns that an expression can name.
#[derive(Clone, Copy, Default)]
struct Scope<'p> {
    outer: &'p [Place],
    row: &'p [Place],
}

struct Flow<'r> {
    schema: &'r Schema,
    classes: Classes,
    drawn: Vec<(usize, usize)>,
    call: usize,
    /// The possible origins of `LAST_INSERT_ID()`, sorted.
    last_inserts: Vec<Place>,
    /// Whether the statement's subqueries may lock, as in InnoDB's writes.
    subqueries_lock: bool,
    /// Whether a trigger has been met. Its inserts do not last in `LAST_INSERT_ID()`.
    has_triggers: bool,
}

/// Returns the classes of a recipe, and the tables and columns whose ids its calls may draw.
pub(super) fn follow(recipe: &Recipe) -> (Classes, Vec<(usize, usize)>) {
    let mut flow = Flow {
        schema: &recipe.schema,
        classes: Classes::default(),
        drawn: Vec::new(),
        call: 0,
        last_inserts: vec![Place::Constant(0)],
        subqueries_lock: false,
        has_triggers: false,
    };
    (0..recipe.schema.tables.len()).for_each(|table| flow.table(table));
    for never in &recipe.nevers {
        flow.statement(&never.query.action, Use::Existence);
    }
    for (call, program) in recipe.programs.iter().enumerate() {
        (flow.call, flow.last_inserts) = (call, vec![Place::Constant(0)]);
        flow.program(program);
    }
    (flow.classes, flow.drawn)
}

impl Flow<'_> {
    fn columns(&self, table: usize) -> Vec<Place> {
        (0..self.schema.tables[table].columns.len())
            .map(|column| Place::Column(table, column))
            .collect()
    }

    fn table(&mut self, number: usize) {
        let (table, row) = (&self.schema.tables[number], &self.columns(number));
        let scope = Scope { outer: &[], row };
        for (column, &place) in table.columns.iter().zip(row) {
            self.classes.join(place, Place::of_type(&column.of_type));
            self.copy(&column.default, scope, place);
        }
        self.observe(table.checks.iter().map(|(_, check)| check), scope);
        self.observe(table.indexes.iter().filter_map(|index| index.filter.as_ref()), scope);
        for foreign in &table.foreign_keys {
            let (parent, key) = self.schema.referenced(foreign);
            self.classes.join(row[foreign.column], Place::Column(parent, key));
        }
    }

    fn program(&mut self, program: &Program) {
        let (call, scope) = (self.call, Scope::default());
        self.classes.join(Place::Variable(call, ROW_COUNT), Place::Observed);
        // Each jump's target, with an origin of `LAST_INSERT_ID()` at the jump.
        let mut jumps = Vec::new();
        for (nth, (_, step)) in program.steps.iter().enumerate() {
            for &(_, origin) in jumps.iter().filter(|(target, _)| *target == nth) {
                add(&mut self.last_inserts, origin);
            }
            match step {
                Step::Send(command, into) => {
                    if !command.caught.is_empty() {
                        // The call goes on after an insert that fails.
                        jumps.extend(self.last_inserts.iter().map(|origin| (nth + 1, *origin)));
                    }
                    self.observe_rows(command);
                    let used = if into.is_empty() { Use::Set } else { Use::Sequence };
                    self.subqueries_lock = command.enclosing.is_some();
                    for (value, slot) in
                        self.statement(&command.action, used).into_iter().cycle().zip(into)
                    {
                        self.classes.join(value, Place::Variable(call, *slot));
                    }
                }
                Step::Assign(slot, value) => self.copy(value, scope, Place::Variable(call, *slot)),
                Step::Unless(condition, target) => {
                    self.observe([condition], scope);
                    jumps.extend(self.last_inserts.iter().map(|origin| (*target, *origin)));
                }
                Step::Lock(name) | Step::Unlock(name) => self.observe([name], scope),
                Step::Output(values) => _ = self.origins(values, scope),
                Step::Return
                | Step::Report(_)
                | Step::Autocommit(_)
                | Step::Mutex
                | Step::Enter
                | Step::Leave
                | Step::Resume(..)
                | Step::Refuse(_) => {}
            }
        }
    }

    /// Notes that triggers can do anything with a statement's rows.
    fn observe_rows(&mut self, command: &Command) {
        for triggers in &command.triggers {
            let slots = triggers.old.iter().chain(&triggers.new);
            let columns = command.action.target().map(|table| self.columns(table));
            let variables = slots.map(|slot| Place::Variable(self.call, *slot));
            for place in variables.chain(columns.into_iter().flatten()).collect::<Vec<_>>() {
                self.classes.join(place, Place::Observed);
            }
            self.has_triggers = true;
        }
    }

    /// Returns the origins of the result's columns.
    fn statement(&mut self, action: &Action, used: Use) -> Vec<Place> {
        self.subqueries_lock |= self.schema.engine == Engine::MySql
            && matches!(action, Action::Insert(_) | Action::Change(_));
        match action {
            Action::Select(query) => return self.select(query, &[], used),
            Action::Insert(insert) => return self.insert(insert),
            Action::Change(change) => return self.change(change),
            Action::Advisory(_, name) => self.observe(name, Scope::default()),
            Action::Begin { .. }
            | Action::SetTransaction { .. }
            | Action::SetLockTimeout { .. }
            | Action::SetSession(_)
            | Action::Commit
            | Action::Rollback
            | Action::Savepoint(_)
            | Action::RollbackTo(_)
            | Action::Release(_)
            | Action::LockTables { .. } => {}
        }
        vec![Place::Observed]
    }

    fn insert(&mut self, insert: &Insert) -> Vec<Place> {
        let Insert { table: number, columns, source, conflict, returning } = insert;
        let (table, row) = (&self.schema.tables[*number], &self.columns(*number));
        let mut given = Vec::new();
        match source {
            Source::Select(query) => {
                given.extend(columns.iter().zip(self.select(query, &[], Use::Sequence)))
            }
            Source::Values(rows) => {
                for (column, value) in rows.iter().flat_map(|values| columns.iter().zip(values)) {
                    given.extend(
                        value.as_ref().map(|value| (column, self.origin(value, Scope::default()))),
                    );
                }
            }
        }
        given.retain(|(_, value)| *value != Place::Null);
        for &(column, value) in &given {
            self.store(*number, *column, value);
        }
        if let Some(conflict) = conflict {
            let scope = Scope { outer: &[], row: &row.repeat(2) };
            self.update(*number, &conflict.set, scope);
            self.observe([&conflict.filter], scope);
        }
        if table.has_hidden_key {
            add(&mut self.drawn, (*number, table.shown()));
        }
        if let Some(serial) = &table.serial {
            let is_given = given.iter().any(|(column, _)| **column == serial.column);
            if !is_given
                && !self.has_triggers
                && conflict.is_none()
                && matches!(source, Source::Values(_))
            {
                self.last_inserts.clear();
            }
            add(&mut self.last_inserts, row[serial.column]);
            add(&mut self.drawn, (*number, serial.column));
        }
        self.origins(returning, Scope { outer: &[], row })
    }

    fn change(&mut self, change: &Change) -> Vec<Place> {
        let Change { table, set, filter, order, limit: _, returning } = change;
        let scope = Scope { outer: &[], row: &self.columns(*table) };
        self.observe(order.iter().map(|order| &order.by).chain([filter]), scope);
        self.scan_in_order(*table, filter);
        self.update(*table, set, scope);
        if set.is_empty() {
            (0..scope.row.len()).for_each(|column| self.free_value(*table, column));
        }
        self.origins(returning, scope)
    }

    fn update(&mut self, table: usize, set: &[(usize, Expr)], scope: Scope) {
        for (column, value) in set.iter().filter(|(column, value)| *value != Expr::Column(*column))
        {
            let value = self.origin(value, scope);
            self.store(table, *column, value);
            self.free_value(table, *column);
        }
    }

    /// Notes a write. An explicit id can collide with a drawn one, or move the counter.
    fn store(&mut self, table: usize, column: usize, value: Place) {
        self.classes.join(Place::Column(table, column), value);
        if self.schema.tables[table].serial.as_ref().is_some_and(|serial| serial.column == column) {
            self.classes.join(Place::Column(table, column), Place::Observed);
        }
    }

    /// Notes that a value goes. If a unique one is used again, an old snapshot finds two rows for it.
    fn free_value(&mut self, table: usize, column: usize) {
        let mut secondary = self.schema.tables[table].indexes.iter().skip(1);
        if secondary.any(|index| index.is_unique && index.depends_on(column)) {
            self.scan_in_order(table, &Expr::TRUE);
        }
    }

    /// Notes a scan whose order matters, unless it finds at most one row.
    fn scan_in_order(&mut self, number: usize, filter: &Expr) {
        let table = &self.schema.tables[number];
        if !choose(table, filter).is_one_key() {
            for column in table.indexes.iter().flat_map(|index| &index.columns) {
                self.classes.join(Place::Column(number, *column), Place::Observed);
            }
        }
    }

    fn select(&mut self, query: &Select, outer: &[Place], used: Use) -> Vec<Place> {
        let is_one_group = query.group.as_ref().is_some_and(Vec::is_empty);
        let picks = used == Use::Sequence || used == Use::Set && query.limit.is_some();
        let is_ordered = picks && !is_one_group || query.lock.is_some() || self.subqueries_lock;
        let joined = query.joins.iter().map(|join| (join.table, &Expr::TRUE));
        let mut row = Vec::new();
        for (table, filter) in
            query.from.map(|table| (table, &query.filter)).into_iter().chain(joined)
        {
            row.extend(self.columns(table));
            if is_ordered {
                self.scan_in_order(table, filter);
            }
        }
        let scope = Scope { outer, row: &row };
        self.observe([&query.filter, &query.late_filter, &query.having], scope);
        self.observe(query.joins.iter().map(|join| &join.on), scope);
        self.observe(query.order.iter().map(|order| &order.by), scope);
        self.origins(query.group.as_deref().unwrap_or_default(), scope);
        self.origins(&query.items, scope)
    }

    fn copy(&mut self, expr: &Expr, scope: Scope, target: Place) {
        let value = self.origin(expr, scope);
        self.classes.join(value, target);
    }

    fn observe<'e>(&mut self, exprs: impl IntoIterator<Item = &'e Expr>, scope: Scope) {
        exprs.into_iter().for_each(|expr| self.copy(expr, scope, Place::Observed));
    }

    fn origins(&mut self, exprs: &[Expr], scope: Scope) -> Vec<Place> {
        exprs.iter().map(|expr| self.origin(expr, scope)).collect()
    }

    /// Returns the place that an expression copies its value from; [`Place::Observed`] if it computes one.
    fn origin(&mut self, expr: &Expr, scope: Scope) -> Place {
        let known = |place: Option<&Place>| place.copied().unwrap_or(Place::Observed);
        match expr {
            Expr::Value(value) => Place::of(value),
            Expr::Column(column) => known(scope.row.get(*column)),
            Expr::Outer(back) => known(scope.outer.get(scope.outer.len().wrapping_sub(*back))),
            Expr::Variable(slot) => Place::Variable(self.call, *slot),
            Expr::Query(shape, query) => {
                let used = if *shape == Shape::Exists { Use::Existence } else { Use::Set };
                let items = self.select(query, &[scope.outer, scope.row].concat(), used);
                if used == Use::Set { known(items.first()) } else { Place::Observed }
            }
            Expr::Apply(op, parts) => {
                let parts = self.origins(parts, scope);
                self.apply(op, &parts)
            }
        }
    }

    fn apply(&mut self, op: &Op, parts: &[Place]) -> Place {
        let classes = &mut self.classes;
        let mut join =
            |one, others: &[Place]| others.iter().for_each(|other| classes.join(one, *other));
        match (op, parts) {
            (Op::LastInsertId, []) => {
                // Columns sort before the constant.
                join(self.last_inserts[0], &self.last_inserts);
                return self.last_inserts[0];
            }
            (Op::Cast(target), [value]) if Place::of_type(target) != Place::Observed => {
                join(Place::of_type(target), parts);
                return *value;
            }
            (Op::Eq | Op::Ne | Op::In, [value, others @ ..]) => join(*value, others),
            (Op::IsNull | Op::Count | Op::CountDistinct, _) => {}
            _ => join(Place::Observed, parts),
        }
        Place::Observed
    }
}
