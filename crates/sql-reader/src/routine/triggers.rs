//! Lays out a statement's row triggers behind it. The server says when they are due, and for which row.

use super::super::ddl::{Trigger, is_harmless};
use super::super::kind::Kind;
use super::super::lexer::spelled;
use super::super::listing;
use super::builder::Builder;
use super::phrase::{Phrase, list, mentions};
use super::syntax::flattened;
use super::unread::Needed;
use super::variables::Record;
use super::{Read, Routine, unmodelled};
use faultline_sql::tree::{Action, Command, Datum, Event, Expr, Moment, Step, Table, Triggers};

/// The start of the names of PostgreSQL's own triggers that check a foreign key. They are sorted among the others.
const KEY_CHECK: &str = "RI_ConstraintTrigger_c_";

/// The row that a trigger runs for.
#[derive(Clone)]
pub(super) struct TriggerRow {
    /// The step of its statement.
    statement: usize,
    pub table: usize,
    event: Event,
    is_before: bool,
    old: Vec<usize>,
    new: Vec<usize>,
}

/// A moment of an event, with its triggers.
type Due<'b> = (Event, Moment, Vec<&'b (Trigger<'b>, Routine<'b>)>);

impl<'b> Builder<'b> {
    /// Lists the triggers that a statement can fire.
    pub(super) fn due(&self, action: &Action) -> Vec<Due<'b>> {
        let (table, own, set) = match action {
            Action::Insert(insert) => (
                insert.table,
                Some(Event::Insert),
                insert.conflict.as_ref().map_or(&[][..], |upsert| &upsert.set),
            ),
            Action::Change(change) => {
                (change.table, change.set.is_empty().then_some(Event::Delete), &change.set[..])
            }
            _ => return Vec::new(),
        };
        let table = &self.schema.tables[table];
        let columns: Vec<&str> =
            set.iter().map(|(column, _)| table.columns[*column].name.as_str()).collect();
        let mut due = Vec::new();
        for event in own.into_iter().chain((!set.is_empty()).then_some(Event::Update)) {
            for moment in [Moment::Before, Moment::BeforeKeys, Moment::After] {
                let fires = |(trigger, routine): &&(Trigger, Routine)| {
                    trigger.table_name == table.name
                        && self.moment_of(trigger, table) == moment
                        && trigger.is_for(event.keyword())
                        && (event != Event::Update
                            || columns.iter().any(|column| trigger.watches(column)))
                        && trigger.is_in_force(self.context.setup_line)
                        && (self.context.setup_line.is_none()
                            || !self.routines.only_checks(trigger, routine))
                };
                due.push((event, moment, self.routines.triggers.iter().filter(fires).collect()));
            }
        }
        due.retain(|(.., triggers): &Due| !triggers.is_empty());
        due
    }

    fn moment_of(&self, trigger: &Trigger, table: &Table) -> Moment {
        let has_checks = self.is_postgres() && !table.foreign_keys.is_empty();
        match trigger.is_before() {
            true => Moment::Before,
            false if has_checks && trigger.name.as_str() < KEY_CHECK => Moment::BeforeKeys,
            false => Moment::After,
        }
    }

    /// Lowers the triggers of the statement at a step, which a run without them jumps over.
    pub(super) fn add_triggers(&mut self, statement: usize, due: Vec<Due<'b>>) -> Read<()> {
        let tables: Vec<usize> =
            self.commands(statement).take(1).flat_map(|own| own.action.tables()).collect();
        let Some(&table) = tables.last().filter(|_| !due.is_empty()) else { return Ok(()) };
        let (over, mut all) = (self.jump(), Vec::new());
        for (event, moment, triggers) in due {
            let is_before = moment == Moment::Before;
            let (entry, first) = (self.steps.len(), self.variables.len());
            let [old, new] =
                [("old", Event::Insert), ("new", Event::Delete)].map(|(name, lacks)| {
                    let columns =
                        &self.schema.tables[table].columns[..self.schema.tables[table].shown()];
                    // PostgreSQL has both rows, of which one may be NULL.
                    let columns = if event != lacks || self.is_postgres() { columns } else { &[] };
                    let slots = columns.iter().map(|column| {
                        self.add(&format!("{name}.{}", column.name), Some(column.of_type.clone()))
                    });
                    slots.collect::<Vec<_>>()
                });
            for (name, _) in &mut self.names.variables[first..] {
                name.clear();
            }
            let row = TriggerRow { statement, table, event, is_before, old, new };
            for (nth, (trigger, routine)) in triggers.iter().enumerate() {
                let start = self.steps.len();
                self.run_trigger(trigger, routine, &row, &tables)?;
                let sets_row = |(_, step): &(u32, Step)| matches!(step, Step::Assign(slot, _) if row.new.contains(slot));
                if !is_before
                    && nth + 1 < triggers.len()
                    && self.steps[start..].iter().any(sets_row)
                {
                    // The next trigger would get the row as it was stored.
                    return unmodelled("AFTER TRIGGER … NEW.column := …");
                }
            }
            self.push(Step::Resume(statement, is_before.then(|| row.new.clone())));
            let is_local = |slot: &usize| !self.variables[*slot].name.starts_with('@');
            let locals = (first..self.variables.len()).filter(is_local).collect();
            let names: Vec<&str> =
                triggers.iter().map(|(trigger, _)| trigger.name.as_str()).collect();
            let TriggerRow { old, new, .. } = row;
            all.push(Triggers { event, moment, names: names.join(", "), entry, old, new, locals });
        }
        self.land(&[over]);
        if let Step::Send(command, _) = &mut self.steps[statement].1
            && let Some(Command { triggers, .. }) = command.get_mut()
        {
            *triggers = all;
        }
        Ok(())
    }

    fn run_trigger(
        &mut self,
        trigger: &Trigger,
        routine: &Routine,
        row: &TriggerRow,
        tables: &[usize],
    ) -> Read<()> {
        let (clash, body) =
            routine.header.read_body(self.schema.engine, self.context.user.as_ref())?;
        let statements = flattened(&body);
        let rows = ["old".to_owned(), "new".to_owned()];
        let needed = Needed::of(&statements, rows.iter().chain(&self.routines.user_variables));
        let Some((mut callee, caller)) = self.lend(routine, needed)? else { return Ok(()) };
        (callee.names.clash, callee.row) = (clash, Some(row.clone()));
        callee.context.busy.extend(tables);
        let ends =
            [trigger.statement[0].clone(), trigger.statement[trigger.statement.len() - 1].clone()];
        callee.listing.extend(listing(self.routines.text, &ends));
        for (name, slots) in rows.into_iter().zip([&row.old, &row.new]) {
            for &slot in slots {
                callee.names.variables[slot].0.clone_from(&callee.variables[slot].name);
            }
            callee.records.extend((!slots.is_empty()).then_some(Record { name, is_row: true }));
        }
        let (schema, table) =
            trigger.table_name.rsplit_once('.').unwrap_or(("public", &trigger.table_name));
        let facts = [
            ("tg_op", row.event.keyword()),
            ("tg_when", if row.is_before { "BEFORE" } else { "AFTER" }),
            ("tg_level", "ROW"),
            ("tg_name", &trigger.name),
            ("tg_table_name", table),
            ("tg_table_schema", schema),
        ];
        let facts = facts.map(|(name, value)| {
            (name.to_owned(), (Datum::Text(value.to_owned()), Some(Kind::Text)))
        });
        callee.names.arguments.extend(facts.into_iter().filter(|_| self.is_postgres()));
        let mut lower = || {
            if let condition @ [first, ..] = trigger.condition() {
                callee.line = first.line;
                let misses = callee.test(condition)?;
                callee.returns.extend(misses);
            }
            callee.begin(Vec::new(), &statements)?;
            callee.run_body(&body)
        };
        let lowered = lower().map_err(|refusal| refusal.at(trigger.line));
        self.take_back(callee, caller, lowered)
    }

    /// Lowers PostgreSQL's `RETURN` of a row. Only a `BEFORE` trigger's counts: NULL skips the row.
    pub(super) fn return_row(&mut self, row: &TriggerRow, value: Phrase) -> Read<()> {
        let is_delete = row.event == Event::Delete;
        let (returns_old, returns_new) =
            match spelled(value).to_uppercase().replace(' ', "").as_str() {
                "NEW" => (false, !is_delete),
                "OLD" => (row.event != Event::Insert, false),
                "NULL" => (false, false),
                "COALESCE(NEW,OLD)" | "CASEWHENTG_OP='DELETE'THENOLDELSENEWEND" => {
                    (is_delete, !is_delete)
                }
                _ => return unmodelled(format!("RETURN {}", spelled(value))),
            };
        if row.is_before && !returns_old && !returns_new {
            self.push(Step::Resume(row.statement, None));
        } else if row.is_before && returns_old && !is_delete {
            for (&old, &new) in row.old.iter().zip(&row.new) {
                self.push(Step::Assign(new, Expr::Variable(old)));
            }
        }
        Ok(())
    }

    /// Decides a condition on `TG_OP` and the like, so that a branch for another event or table need not fit this one.
    pub(super) fn decided(&mut self, condition: Phrase) -> Option<bool> {
        let is_fact = |part: Phrase| mentions(part, "TG_OP TG_WHEN TG_TABLE_NAME");
        if self.row.is_none() || !is_fact(condition) {
            return None;
        }
        let is_split = !mentions(condition, "OR BETWEEN");
        let mut decided = Some(true);
        for part in if is_split { list(condition, "AND") } else { vec![condition] } {
            let value = self.computed(part).ok().filter(|(value, _)| {
                is_fact(part) && !value.any(&mut |inner| matches!(inner, Expr::Variable(_)))
            });
            match value.and_then(|(value, _)| self.schema.compute(&value, &[]).ok()?.truth()) {
                Some(true) => {}
                Some(false) => return Some(false),
                None => decided = None,
            }
        }
        decided
    }

    /// Passes over a value that is not modelled, if it goes into an unread column of `NEW`. Tells whether it did.
    pub(super) fn passes_over(&mut self, slot: usize, value: Phrase) -> Read<bool> {
        let column = self.row.as_ref().and_then(|row| {
            let nth = row.new.iter().position(|own| *own == slot)?;
            Some(&self.schema.tables[row.table].columns[nth])
        });
        let takes_any =
            matches!(self.names.variables[slot].1, Kind::Text | Kind::Char | Kind::Opaque);
        let is_passed = column.is_some_and(|column| column.is_unread)
            && takes_any
            && is_harmless(value)
            && !mentions(self.routines.setup, "DOMAIN")
            && self.computed(value).and_then(|value| self.converted(slot, value)).is_err();
        if is_passed {
            self.check_unread(value)?;
            self.push(Step::Assign(slot, Expr::Value(Datum::Text("…".to_owned()))));
        }
        Ok(is_passed)
    }
}
