//! Calls of the file's routines. A function runs before the expression that calls it, which then names its result.

use super::super::kind::{Kind, Typed};
use super::super::lexer::{Lexeme, ROW_COUNT_NAME, after};
use super::super::program::reads_row_count;
use super::builder::{Builder, RESULT};
use super::condition::NOT_FOUND;
use super::header::{Header, Language};
use super::nesting::has_effect;
use super::phrase::{
    Phrase, begins, cut, eat, is_any, list, mentions, name_of, path, unexpected, variable, written,
};
use super::reach::Invocation;
use super::results::RESULTS;
use super::syntax::{Query, Statement, flattened};
use super::unread::{Needed, has_table};
use super::variables::COUNT;
use super::{Read, Routine, refuse, unmodelled};
use faultline_sql::tree::{Datum, Expr, Level, Op, ROW_COUNT, Refusal, Step};

/// The results of a call by their names: the value of `RETURN`, or the `OUT` parameters.
type Outputs = Vec<(String, usize)>;

/// The variable that tells whether a function with `RETURNS TABLE` has returned a row.
pub(super) const HAS_ROW: &str = "RETURN QUERY";

/// Names the variable for a column of that row.
pub(super) fn returned(column: &str) -> String {
    format!("RETURN {column}")
}

/// Tells whether what follows the start of an expression may never be evaluated.
fn is_lazy(start: Phrase) -> bool {
    // For each open parenthesis or `CASE`: whether it stops at the part that decides, and whether a part has ended.
    let mut open = vec![(false, false)];
    for (nth, lexeme) in start.iter().enumerate() {
        if is_any(lexeme, "( CASE") {
            open.push((nth > 0 && is_any(&start[nth - 1], "COALESCE IFNULL IF"), false));
        } else if is_any(lexeme, ") END") {
            open.pop();
        } else if let Some((chooses, is_lazy)) = open.last_mut() {
            *is_lazy =
                if lexeme.is(",") { *chooses } else { *is_lazy || is_any(lexeme, "AND OR THEN") };
        }
    }
    open.iter().any(|(_, is_lazy)| *is_lazy)
}

impl<'b> Builder<'b> {
    /// Runs the functions that an expression calls, as a statement of their own. Returns it with their results.
    pub(crate) fn with_results(&mut self, value: Phrase, is_needed: bool) -> Read<Vec<Lexeme>> {
        if !self.routines.is_called_in(value) {
            return Ok(value.to_vec());
        }
        let start = self.enter_statement();
        let plain = self.with_one_snapshot(|builder| builder.hoisted(value, is_needed, false))?;
        self.leave_statement(start, Level::ReadCommitted).map(|()| plain)
    }

    /// Runs the routines that a statement calls, and lets `finish` lower what is left of it.
    pub(crate) fn with_calls(
        &mut self,
        sql: Phrase,
        keeps: bool,
        finish: impl FnOnce(&mut Self, Phrase) -> Read<()>,
    ) -> Read<()> {
        let call = self.routines.invocation(sql);
        let Some(call) = call.filter(|_| begins(sql, "CALL SELECT INSERT UPDATE DELETE")) else {
            return finish(self, sql);
        };
        if begins(sql, "CALL") {
            let start = if self.is_postgres() { self.enter_statement() } else { None };
            self.call_procedure(&call)?;
            return self.leave_statement(start, Level::ReadCommitted);
        }
        let start = self.enter_statement();
        let plain = self.with_one_snapshot(|builder| match call.before {
            [select, items @ .., from]
                if select.is("SELECT") && from.is("FROM") && !mentions(items, "FROM") =>
            {
                builder.select_from(items, &call, keeps)
            }
            _ => {
                let rows = cut(sql, "VALUES").map_or(0, |(_, rows)| list(rows, ",").len());
                builder.hoisted(
                    sql,
                    keeps || !begins(sql, "SELECT") || mentions(sql, "FROM WHERE"),
                    begins(sql, "UPDATE DELETE") || rows > 1,
                )
            }
        })?;
        finish(self, &plain)?;
        self.leave_statement(start, Level::Serializable)
    }

    /// Runs the functions in a phrase from left to right, and puts their results in their places.
    fn hoisted(&mut self, phrase: Phrase, is_needed: bool, is_per_row: bool) -> Read<Vec<Lexeme>> {
        let (mut outside, mut rest, mut calls) = (Vec::new(), phrase, Vec::new());
        while let Some(call) = self.routines.invocation(rest) {
            outside.extend_from_slice(call.before);
            rest = call.after;
            calls.push(call);
        }
        outside.extend_from_slice(rest);
        let (mut plain, is_per_row) = (Vec::new(), is_per_row || has_table(&outside));
        for call in calls {
            let (start, at) = (self.steps.len(), &phrase[phrase.len() - call.after.len() - 1]);
            plain.extend_from_slice(call.before);
            let outputs = self.call_function(&call, &|_| is_needed);
            let is_pure = |builder: &Self| builder.commands(start).next().is_none();
            if (is_per_row || mentions(&plain, "UPDATE")) && (outputs.is_err() || !is_pure(self)) {
                return refuse(
                    "`{}` would run for each row here, which is not modelled. Call it first, and keep its result in a variable.",
                    "`{}` 在这里会对每一行各执行一次，模型不支持。请先单独调用它，把结果存进变量。",
                    &[&call.name],
                );
            }
            let acts = self.commands(start).any(|command| has_effect(&command.action))
                || self.steps[start..].iter().any(|(_, step)| *step == Step::Return);
            let is_filtered = mentions(&plain, "SELECT")
                && mentions(&outside, "WHERE HAVING LIMIT OFFSET FETCH")
                && !mentions(&plain, "WHERE");
            let is_alone = matches!(&outside[..], [select] if select.is("SELECT"));
            if !is_alone
                && self.routines.nested(&call.name).is_some_and(|it| it.header.returns_rows)
            {
                return unmodelled(format!("{}(…) RETURNS TABLE / SETOF", call.name));
            } else if acts && self.is_postgres() && mentions(call.after, "BETWEEN") {
                // PostgreSQL calls it for each bound.
                return unmodelled(format!("{}(…) BETWEEN", call.name));
            } else if acts && (is_filtered || is_lazy(&plain)) {
                return refuse(
                    "`{}` may be skipped in this expression. Give it an IF of its own.",
                    "这个表达式不一定会执行 `{}`。请把它单独写成一个 IF。",
                    &[&call.name],
                );
            }
            let mut result = match outputs?[..] {
                [] => written("NULL", &[], call.line),
                [(_, slot)] => vec![self.named(slot, at)],
                _ => return unmodelled(format!("{}(…) RETURNS TABLE / RECORD", call.name)),
            };
            result[0].follows_space = plain.last().is_some_and(|last| !last.is("("));
            plain.extend(result);
        }
        Ok([&plain, rest].concat())
    }

    /// Turns `SELECT items FROM f(…)` into a query of the function's results, without a table.
    fn select_from(&mut self, items: Phrase, call: &Invocation, keeps: bool) -> Read<Vec<Lexeme>> {
        let alias = match after(call.after, "AS").unwrap_or(call.after) {
            [] => Some(call.name.clone()),
            [alias] => name_of(alias),
            _ => return unmodelled(format!("FROM {}(…) {}", call.name, call.after[0].text)),
        };
        let is_whole = mentions(items, "*") || matches!(items, [only] if name_of(only) == alias);
        let is_wanted = |name: &str| {
            keeps && (is_whole || items.iter().filter_map(name_of).any(|own| own == name))
        };
        let mut outputs = self.call_function(call, &is_wanted)?;
        let has_row = outputs
            .pop_if(|(name, _)| name == HAS_ROW)
            .map(|(_, slot)| self.named(slot, &call.before[0]));
        if outputs.is_empty() {
            return Ok(written("SELECT NULL", &[], call.line));
        }
        let mut columns = Vec::new();
        for mut item in list(items, ",") {
            let at = &item[0];
            if name_of(at) == alias && begins(&item[1..], ".") {
                item = &item[2..];
            }
            let (is_all, name) = (eat(&mut item, "*"), item.first().and_then(name_of));
            let is_meant = |own: &String| {
                is_all || name.as_ref() == Some(own) || name == alias && outputs.len() == 1
            };
            let before = columns.len();
            for (name, slot) in outputs.iter().filter(|(name, _)| is_meant(name) && item.len() <= 1)
            {
                columns.push(written(
                    &format!(" {{}} AS \"{name}\""),
                    &[&[self.named(*slot, at)]],
                    at.line,
                ));
            }
            if columns.len() == before {
                return unexpected(item);
            }
        }
        let comma = written(",", &[], call.line);
        let template = if has_row.is_some() { "SELECT {} WHERE {}" } else { "SELECT {}" };
        Ok(written(template, &[&columns.join(&comma[..]), has_row.as_slice()], call.line))
    }

    /// Lowers a query whose rows the function returns, and keeps the one row that its caller can take.
    pub(super) fn keep_returned(&mut self, query: &Query) -> Read<()> {
        let (has_row, rows) = (self.implicit(HAS_ROW), Expr::Variable(ROW_COUNT));
        let second_row = Refusal::unmodelled("RETURN QUERY … 2 ROWS + INTO");
        self.refuse_if(Expr::Variable(has_row), second_row.clone());
        self.query(&Query {
            into: self.header.outputs().map(returned).collect(),
            ..query.clone()
        })?;
        let more_than =
            |least| Expr::Apply(Op::Gt, vec![rows.clone(), Expr::Value(Datum::whole(least))]);
        self.refuse_if(more_than(1), second_row);
        self.assign(has_row, (more_than(0), Kind::Bool))
    }

    /// Brings a variable of a routine that has returned into scope, under a name that no other can have.
    fn named(&mut self, slot: usize, place: &Lexeme) -> Lexeme {
        self.names.variables[slot].0 = format!("#{slot}");
        variable(&self.names.variables[slot].0, place)
    }

    fn callee(&self, call: &Invocation, is_function: bool) -> Read<&'b Routine<'b>> {
        match self.routines.nested(&call.name) {
            Some(routine)
                if routine.header.is_function == is_function && !routine.header.is_for_trigger =>
            {
                Ok(routine)
            }
            _ => refuse(
                "`{}` cannot be called so. Use CALL for a procedure, SELECT for a function, and CREATE TRIGGER for a trigger’s function.",
                "不能这样调用 `{}`。存储过程请用 CALL，函数请用 SELECT，触发器函数请用 CREATE TRIGGER。",
                &[&call.name],
            ),
        }
    }

    fn call_function(
        &mut self,
        call: &Invocation,
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Read<Outputs> {
        let (routine, start) = (self.callee(call, true)?, self.steps.len());
        let header = &routine.header;
        let mut names: Vec<&str> = header.outputs().collect();
        let has_columns = !names.is_empty();
        if !has_columns
            && !header.result_type.is_empty()
            && (header.returns_one || header.returns_rows)
        {
            names.push(&header.name);
        }
        // The number of its rows is a result, too.
        let is_counted = header.returns_rows
            && match self.is_client() {
                true => self.routines.lexemes.iter().any(reads_row_count),
                false => self.needed.has("found") || self.needed.has(ROW_COUNT_NAME),
            };
        let first = names.first().copied().filter(|_| is_counted);
        names.retain(|name| is_wanted(name));
        names.extend(first.filter(|_| names.is_empty()));
        let keeps_row = header.returns_rows && !names.is_empty();
        if keeps_row && (!has_columns || mentions(&header.body, "NEXT")) {
            return unmodelled(format!("{}(…) RETURNS SETOF / RETURN NEXT", call.name));
        }
        let variable = |name: &&str| match (keeps_row, has_columns) {
            (true, _) => returned(name),
            (_, true) => (*name).to_owned(),
            _ => RESULT.to_owned(),
        };
        let mut wanted: Vec<String> = names.iter().map(variable).collect();
        wanted.extend(keeps_row.then(|| HAS_ROW.to_owned()));
        let group = self.snapshot_group.filter(|_| header.is_stable);
        let mut outputs = self.run(routine, call, &wanted, group)?;
        for ((own, slot), name) in outputs.iter_mut().zip(names) {
            self.variables[*slot].name =
                if has_columns { name.to_owned() } else { format!("{name}()") };
            name.clone_into(own);
        }
        let draws = |table: usize| self.schema.tables[table].serial.is_some();
        if mentions(self.routines.lexemes, "LAST_INSERT_ID")
            && !self.context.is_in_statement
            && self.commands(start).any(|command| command.action.target().is_some_and(draws))
            && !mentions(&header.body, "LAST_INSERT_ID")
        {
            // MySQL restores that value when the function ends.
            return unmodelled("FUNCTION … INSERT + LAST_INSERT_ID()");
        }
        Ok(outputs)
    }

    fn call_procedure(&mut self, call: &Invocation) -> Read<()> {
        let routine = self.callee(call, false)?;
        let header = &routine.header;
        if !call.after.is_empty() {
            return unexpected(call.after);
        } else if mentions(&header.body, "INTO")
            && self.catches().iter().any(|(condition, ..)| condition.covers(NOT_FOUND))
        {
            return unmodelled("HANDLER FOR NOT FOUND + CALL");
        }
        let mut targets = Vec::new();
        for (parameter, mut value) in header.parameters.iter().zip(header.values(call.arguments)?) {
            if parameter.is_output
                && !begins(value, "NULL")
                && let Ok(name) = path(&mut value)
            {
                targets.push((parameter.name.clone(), self.target(&name)?));
            }
        }
        let mut wanted: Vec<String> = targets.iter().map(|(name, _)| name.clone()).collect();
        let counts = !self.is_postgres() && self.needed.has(ROW_COUNT_NAME);
        wanted.extend(counts.then(|| ROW_COUNT_NAME.to_owned()));
        let outputs = self.run(routine, call, &wanted, None)?;
        for (nth, (_, slot)) in outputs.into_iter().enumerate() {
            let value = (Expr::Variable(slot), self.names.variables[slot].1);
            match targets.get(nth) {
                Some((_, target)) => self.assign(*target, value)?,
                None => self.count(Expr::Apply(
                    Op::Greatest,
                    vec![value.0, Expr::Value(Datum::whole(0))],
                ))?,
            }
        }
        Ok(())
    }

    /// Lowers a call, and returns the variables with the `wanted` names.
    fn run(
        &mut self,
        routine: &Routine,
        call: &Invocation,
        wanted: &[String],
        stable_group: Option<usize>,
    ) -> Read<Outputs> {
        let header = &routine.header;
        let (clash, mut body) = header.read_body(self.schema.engine, self.context.user.as_ref())?;
        if header.language == Language::Sql
            && let Some((_, Statement::Sql(last))) = body.last_mut()
        {
            last.is_returned = header.returns_rows;
            last.into = if last.is_returned { Vec::new() } else { header.result_names(wanted) };
        }
        let statements = flattened(&body);
        // The results of a MySQL procedure go to the client.
        let sends = self.keeps_results() && !self.is_postgres() && !header.is_function;
        let results = sends.then(|| RESULTS.to_owned());
        let needed = Needed::of(
            &statements,
            wanted.iter().chain(&self.routines.user_variables).chain(&results),
        );
        let arguments = self.arguments(header, call, &needed)?;
        let Some((mut callee, caller)) = self.lend(routine, needed)? else {
            return Ok(wanted.iter().map(|name| (name.clone(), self.add("", None))).collect());
        };
        callee.names.clash = clash;
        callee.context.stable_group = callee.context.stable_group.or(stable_group);
        let lowered = callee.begin(arguments, &statements).and_then(|()| callee.run_body(&body));
        let slot = |name: &String| callee.slot(if name == ROW_COUNT_NAME { COUNT } else { name });
        let slots: Vec<_> = wanted.iter().map(slot).collect();
        self.take_back(callee, caller, lowered)?;
        let output = |(name, slot): (&String, Option<usize>)| match slot {
            Some(slot) => Ok((name.clone(), slot)),
            None => unmodelled(format!("… := {}(…) RETURNS RECORD", call.name)),
        };
        wanted.iter().zip(slots).map(output).collect()
    }

    /// Computes the arguments that a routine needs, and runs the queries in the others.
    fn arguments(
        &mut self,
        header: &Header,
        call: &Invocation,
        needed: &Needed,
    ) -> Read<Vec<Option<Typed>>> {
        let mut arguments = Vec::new();
        for (parameter, value) in header.parameters.iter().zip(header.values(call.arguments)?) {
            arguments.push(if !parameter.is_input {
                None
            } else if needed.has(&parameter.name) || header.is_strict {
                let value = self.value_apart(value)?;
                Some(if self.is_client() { self.as_sent(value) } else { value })
            } else {
                self.output(value).map(|()| None)?
            });
        }
        for (value, _) in arguments.iter().flatten().filter(|_| header.is_strict) {
            let is_null = Expr::Apply(Op::IsNull, vec![value.clone()]);
            self.refuse_if(is_null, Refusal::unmodelled("STRICT + NULL"));
        }
        Ok(arguments)
    }

    /// Lowers an expression so that a later one does not replace its result.
    fn value_apart(&mut self, value: Phrase) -> Read<Typed> {
        if !self.needs_server(value) {
            return self.computed(value);
        }
        let (value, kind): (Expr, Kind) = self.value(value, None)?;
        let slot = self.hidden("(argument)".to_owned());
        self.assign(slot, (value, kind))?;
        Ok((Expr::Variable(slot), kind))
    }
}
