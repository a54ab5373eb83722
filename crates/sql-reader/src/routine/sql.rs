//! The SQL in a routine: what it sends, what `INTO` keeps, and what it leaves in `FOUND` and `ROW_COUNT`.

use super::super::kind::Kind;
use super::super::lexer::{Class, ROW_COUNT_NAME, after, spelled};
use super::super::lower;
use super::builder::Builder;
use super::calls::HAS_ROW;
use super::condition::{ANY_WARNING, NO_DATA_FOUND, NOT_FOUND, TOO_MANY_ROWS};
use super::header::Language;
use super::phrase::{Phrase, begins, cut, is_any, list, mentions, name_of, written};
use super::syntax::Query;
use super::variables::COUNT;
use super::{Read, refuse, unmodelled};
use faultline_sql::tree::{
    Action, Column, Command, Datum, Expr, Insert, Kept, Level, Op, ROW_COUNT, Select, Shared, Step,
};

pub(super) fn number(value: i128) -> Expr {
    Expr::Value(Datum::whole(value))
}

/// Applies `op` to the count of the last statement, and a number.
fn count(op: Op, value: i128) -> Expr {
    Expr::Apply(op, vec![Expr::Variable(ROW_COUNT), number(value)])
}

/// Returns the name that an item of a select list gives its column, unless it is `*`.
fn label(item: Phrase) -> Option<String> {
    match item {
        [.., before, last] if before.class != Class::Sign || is_any(before, ") .") => {
            name_of(last).or_else(|| name_of(&item[0]).filter(|_| last.is(")")))
        }
        _ => item.first().and_then(name_of),
    }
}

impl<'b> Builder<'b> {
    pub(super) fn lowered(&mut self, sql: Phrase) -> Read<(Command, Vec<Kind>)> {
        let sql = self.resolved(sql)?;
        let (mut command, kinds) = lower::command(self.schema, &self.names, &sql, None)?;
        command.action.keep_places();
        // Printed as `5`, the value of a NUMERIC would be divided like an integer.
        if self.is_postgres() && mentions(&sql, "/") {
            for nth in 1..command.text.len() {
                if command.text[nth - 1]
                    .1
                    .is_some_and(|slot| self.names.variables[slot].1 == Kind::Decimal(0))
                {
                    command.text[nth].0.insert_str(0, "::numeric");
                }
            }
        }
        Ok((command, kinds))
    }

    /// Sends a statement that the routine does not spell out. No handler gets its errors.
    pub(super) fn imply(&mut self, sql: &str) -> Read<()> {
        let (mut command, _) = self.lowered(&written(sql, &[], self.line))?;
        (command.step, command.snapshot_group) =
            (Some(self.steps.len()), self.context.stable_group);
        command.runs_as_owner = self.context.runs_as_owner;
        self.push(Step::Send(Shared::new(command), Vec::new()));
        Ok(())
    }

    /// Sends a statement with its triggers, and leads its errors to their handlers.
    pub(crate) fn push_statement(&mut self, mut command: Command, into: Vec<usize>) -> Read<()> {
        let due = self.due(&command.action);
        let start = if due.is_empty() { None } else { self.enter_statement() };
        let (step, mut catches) = (self.steps.len(), self.catches());
        let ignores = matches!(&command.action, Action::Insert(Insert { conflict: Some(conflict), .. }) if conflict.set.is_empty());
        if ignores && catches.iter().any(|(condition, ..)| condition.rank == ANY_WARNING) {
            return unmodelled("INSERT IGNORE + SQLWARNING");
        }
        catches.retain(|(condition, ..)| condition.prefix != NOT_FOUND);
        command.caught = catches.iter().map(|(condition, ..)| condition.prefix.clone()).collect();
        command.step = Some(step);
        command.kept = match command.kept {
            _ if into.is_empty() && command.is_returned => Kept::All,
            _ if into.is_empty() => Kept::Nothing,
            Kept::All if command.sets_user_variables => Kept::Only,
            Kept::All => Kept::First,
            kept => kept,
        };
        self.inherit(&mut command)?;
        self.push(Step::Send(Shared::new(command), into));
        if !catches.is_empty() {
            let success = self.jump();
            let entries: Vec<usize> = catches.iter().map(|_| self.jump()).collect();
            for ((_, depth, nth), entry) in catches.into_iter().zip(entries) {
                self.land(&[entry]);
                if !self.is_postgres() {
                    self.count_fixed(-1)?;
                }
                self.handle(depth, nth)?;
            }
            self.land(&[success]);
        }
        self.add_triggers(step, due)?;
        self.leave_statement(start, Level::ReadCommitted)
    }

    /// Sends a statement, and leads its first row into variables.
    pub(super) fn send(&mut self, command: Command, kinds: &[Kind], into: Vec<usize>) -> Read<()> {
        if !into.is_empty() && into.len() != kinds.len() {
            return Err(lower::uneven_into(into.len(), kinds.len()));
        }
        let sources = self.sources(&command.action);
        self.push_statement(command, into.clone())?;
        for (nth, (slot, kind)) in into.into_iter().zip(kinds).enumerate() {
            let source = sources.get(nth).copied().flatten();
            if source
                .is_none_or(|column| self.variables[slot].of_type.as_ref() != Some(&column.of_type))
            {
                self.assign(slot, (Expr::Variable(slot), *kind))?;
            }
        }
        Ok(())
    }

    /// Finds the table's column behind each column of a result, where there is one.
    fn sources(&self, action: &Action) -> Vec<Option<&'b Column>> {
        let (tables, items): (Vec<usize>, _) = match action {
            Action::Select(select) => (
                select.from.into_iter().chain(select.joins.iter().map(|join| join.table)).collect(),
                &select.items,
            ),
            Action::Insert(insert) => (vec![insert.table], &insert.returning),
            Action::Change(change) => (vec![change.table], &change.returning),
            _ => return Vec::new(),
        };
        let columns = || tables.iter().flat_map(|&table| &self.schema.tables[table].columns);
        items
            .iter()
            .map(|item| if let Expr::Column(place) = item { columns().nth(*place) } else { None })
            .collect()
    }

    /// Names the columns of a statement's result.
    pub(super) fn labels_of(&self, sql: Phrase, action: &Action) -> Read<Vec<String>> {
        let sources = self.sources(action);
        let items = cut(sql, "RETURNING").map_or(&sql[1..], |(_, items)| items);
        let items = list(cut(items, "FROM WHERE").map_or(items, |(items, _)| items), ",");
        let is_star = |item: &Phrase| item.last().is_some_and(|last| last.is("*"));
        if items.iter().filter(|item| is_star(item)).count() > 1 {
            return unmodelled("SELECT a.*, b.* INTO");
        }
        let width = (sources.len() + 1).saturating_sub(items.len());
        let labels = items
            .iter()
            .flat_map(|item| if is_star(item) { vec![None; width] } else { vec![label(item)] });
        let named = |(label, source): (Option<String>, Option<&Column>)| {
            label.or(source.map(|column| column.name.clone())).unwrap_or_default()
        };
        Ok(labels.zip(sources).map(named).collect())
    }

    /// Finds the variables of an `INTO`. A `RECORD` takes the `labels` of the columns.
    pub(super) fn targets(
        &mut self,
        into: &[String],
        labels: impl FnOnce(&Self) -> Read<Vec<String>>,
    ) -> Read<Vec<usize>> {
        let record = if let [name] = into { self.record(name) } else { None };
        let Some(is_row) = record.map(|record| record.is_row) else {
            return into.iter().map(|name| self.target(name)).collect();
        };
        let (name, earlier, mut slots) = (&into[0], self.fields(&into[0]), Vec::new());
        if is_row {
            return Ok(earlier);
        }
        for field in labels(self)? {
            let slot = self.implicit(&format!("{name}.{field}"));
            // Of two columns with one name, the first counts.
            slots.push(if slots.contains(&slot) {
                self.implicit(&format!("{name}.{}", slots.len()))
            } else {
                slot
            });
        }
        if !earlier.is_empty() && earlier != slots {
            self.names.reshaped.push(name.clone());
        }
        Ok(slots)
    }

    /// Sets `FOUND` and `ROW_COUNT`, if the routine reads them.
    pub(super) fn count(&mut self, rows: Expr) -> Read<()> {
        if self.header.language == Language::PlPgSql && self.needed.has("found") {
            let slot = self.implicit("found");
            self.assign(slot, (Expr::Apply(Op::Gt, vec![rows.clone(), number(0)]), Kind::Bool))?;
        }
        if self.needed.has(ROW_COUNT_NAME) {
            let slot = self.implicit(COUNT);
            self.assign(slot, (rows, Kind::BigInt))?;
        }
        Ok(())
    }

    pub(super) fn count_fixed(&mut self, rows: i128) -> Read<()> {
        self.count(number(rows))
    }

    /// Tells whether a query asks for one value of a unique key.
    fn finds_one(&self, select: &Select) -> bool {
        let is_fixed = |column: &usize| {
            select.filter.conjuncts().iter().any(|test| {
                matches!(test, Expr::Apply(Op::Eq, sides) if sides[0] == Expr::Column(*column) && !sides[1].has_column())
            })
        };
        let mut indexes = select.from.iter().flat_map(|&table| &self.schema.tables[table].indexes);
        indexes.any(|index| {
            index.is_unique && index.covers(&select.filter) && index.columns.iter().all(is_fixed)
        })
    }

    pub(super) fn query(&mut self, query: &Query) -> Read<()> {
        if query.is_returned && query.into.is_empty() && self.needed.has(HAS_ROW) {
            return self.keep_returned(query);
        }
        let was_discarded = self.context.is_discarded;
        self.context.is_discarded |= self.discards(query);
        let keeps = !query.into.is_empty() || self.returns(query);
        let lowered = self.with_calls(&query.sql, keeps, |builder, sql| {
            builder.plain_query(&Query { sql: sql.to_vec(), ..query.clone() })
        });
        self.context.is_discarded = was_discarded;
        lowered
    }

    /// Lowers a statement that calls no routine.
    fn plain_query(&mut self, query: &Query) -> Read<()> {
        let is_postgres = self.is_postgres();
        if query.is_output() {
            let values = query.output_values()?.into_iter();
            values.clone().try_for_each(|value| self.check_unread(value))?;
            if self.returns(query) {
                let row = values.map(|value| Ok(self.computed(value)?.0)).collect::<Read<_>>()?;
                self.push(Step::Output(row));
            }
            return self.count_fixed(if is_postgres { 1 } else { -1 });
        } else if let (Some(value), [name]) = (query.bare_items(), &query.into[..])
            && !self.needs_server(value)
            && cut(value, ", AS").is_none()
            && !query.is_returned
            && self.record(name).is_none()
        {
            self.set(name, value)?;
            return self.count_fixed(1);
        } else if begins(&query.sql, "LOCK") {
            let (command, _) = self.lowered(&query.sql)?;
            return self.send(command, &[], Vec::new());
        } else if !begins(&query.sql, "SELECT INSERT UPDATE DELETE") {
            return self.control(&query.sql);
        }
        let is_select = begins(&query.sql, "SELECT");
        let (mut command, kinds) = self.lowered(&query.sql).or_else(|refusal| {
            let plainer = if self.returns(query) { None } else { self.without_unread_items(query) };
            plainer.and_then(|sql| self.lowered(&sql).ok()).ok_or(refusal)
        })?;
        let into = self.targets(&query.into, |it| it.labels_of(&query.sql, &command.action))?;
        let keeps = !into.is_empty();
        command.is_returned = is_select && self.returns(query);
        command.sets_user_variables = keeps && !is_postgres;
        // `@name := …` and `RETURN QUERY` take any number of rows.
        let keeps_one = keeps && !query.keeps_last_row && !query.is_returned;
        let forbids_more =
            query.is_strict || keeps_one && !is_select && self.header.language != Language::Sql;
        if query.keeps_last_row {
            command.kept = Kept::Last;
        } else if forbids_more {
            command.kept = Kept::Only;
        }
        command.is_counted = !is_postgres && !is_select && self.needed.has(ROW_COUNT_NAME);
        // PL/pgSQL fetches only the rows that it needs, and so locks no others.
        if let Action::Select(select) = &mut command.action
            && is_postgres
            && keeps
            && !query.is_returned
            && select.lock.is_some()
            && !self.finds_one(select)
        {
            let most = 1 + usize::from(query.is_strict);
            match select.limit {
                None => command.text.push((format!(" LIMIT {}", select.limit.insert(most)), None)),
                Some(limit) if limit > most => {
                    return unmodelled(format!("INTO … LIMIT {limit} FOR UPDATE"));
                }
                Some(_) => {}
            }
        }
        self.send(command, &kinds, into)?;
        self.count(match (is_select, keeps_one) {
            (true, true) => count(Op::Least, 1),
            (true, false) if !is_postgres => number(-1),
            _ => Expr::Variable(ROW_COUNT),
        })?;
        if query.is_strict {
            self.raise_if(count(Op::Eq, 0), NO_DATA_FOUND)?;
        }
        if forbids_more {
            self.raise_if(count(Op::Gt, 1), TOO_MANY_ROWS)?;
        }
        if keeps_one && self.catches().iter().any(|(condition, ..)| condition.covers(NOT_FOUND)) {
            self.raise_if(count(Op::Eq, 0), NOT_FOUND)?;
        }
        Ok(())
    }

    /// Lowers a statement that begins, shapes or ends a transaction.
    fn control(&mut self, sql: Phrase) -> Read<()> {
        if let Some([value]) = after(sql, "SET autocommit =")
            && !self.is_atomic()
        {
            self.push(Step::Autocommit(value.text != "0" && !is_any(value, "OFF FALSE")));
            return self.count_fixed(0);
        }
        // `imply` lowers it again, and a timeout must count once.
        let timing = self.names.timing.get();
        let (command, _) = self.lowered(sql)?;
        self.names.timing.set(timing);
        let has_handlers = self.frames.iter().any(|frame| !frame.block.handlers.is_empty());
        if matches!(command.action, Action::SetLockTimeout { .. }) && self.is_postgres() {
            self.imply(&spelled(sql))
        } else if !self.is_atomic() {
            self.imply(&spelled(sql))?;
            self.count_fixed(0)
        } else if matches!(command.action, Action::Commit | Action::Rollback)
            && self.header.language == Language::PlPgSql
            && !self.context.is_in_statement
            && !has_handlers
        {
            self.imply(&spelled(sql))?;
            self.imply("BEGIN")
        } else {
            refuse(
                "`{}` is not modelled here, where the routine runs inside one transaction. Remove it.",
                "例程在这里处于同一个事务之内，模型不支持 `{}`。请删掉它。",
                &[&spelled(sql)],
            )
        }
    }
}
