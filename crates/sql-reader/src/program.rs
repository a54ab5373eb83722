//! A transaction's body: its statements, and what the client does between them.

use sqlparser::ast;

use super::findings::Findings;
use super::kind::Kind;
use super::lexer::{self, Class, Lexeme, ROW_COUNT_NAME, Section, after, is_any, spelled};
use super::lower::{self, Lower};
use super::routine::Routines;
use super::{Read, only_in, refuse, routine, tokens, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{
    Action, Datum, Decimal, Engine, Expr, Kept, MAX_NESTING, Program, ROW_COUNT, Refusal, Schema,
    Select, Step,
};

/// The most statements and branches in a transaction.
const MAX_STEPS: usize = 200;

pub(super) fn too_long() -> Refusal {
    Refusal::new(
        "A transaction can have at most {} statements. Keep those of the race.",
        "一个事务最多只能有 {} 条语句。请只保留与竞态有关的部分。",
        &[&MAX_STEPS.to_string()],
    )
}

/// Splits the `name(a, b)` of a directive. The parentheses may be missing.
fn call(head: &Lexeme, engine: Engine) -> Option<(String, Vec<Vec<Lexeme>>)> {
    let lexemes = lexer::lexemes(&head.text, engine).ok()?;
    let is_run = head.class == Class::Directive(Section::Run);
    let lexemes = if is_run { lexer::marked_call(&lexemes).0 } else { &lexemes };
    let inner = match lexer::statements(lexemes)[..] {
        [[_]] => &[],
        [[_, open, inner @ .., close]] if open.is("(") && close.is(")") => inner,
        _ => return None,
    };
    let items = inner.split(|lexeme| lexeme.is(",")).filter(|_| !inner.is_empty());
    let name = lexemes.first().filter(|name| name.class == Class::Word)?;
    Some((name.text.to_lowercase(), items.map(<[Lexeme]>::to_vec).collect()))
}

/// Reads the name and the parameters of a `-- transaction:` line.
pub(super) fn signature(head: &Lexeme, engine: Engine) -> Read<(String, Vec<String>)> {
    let found = call(head, engine).and_then(|(name, items)| {
        let mut parameters = Vec::new();
        for item in &items {
            let [Lexeme { class: Class::Word | Class::Variable, text, .. }] = &item[..] else {
                return None;
            };
            parameters.push(Some(text.to_lowercase()).filter(|name| !parameters.contains(name))?);
        }
        Some((name, parameters))
    });
    found.ok_or_else(|| {
        Refusal::new(
            "Write a name and its parameters here, as in `-- transaction: withdraw(account, amount)`.",
            "这里应当写事务名和参数，例如 `-- transaction: withdraw(account, amount)`。",
            &[],
        )
        .at(head.line)
    })
}

/// Reads the name and the arguments of a `-- run:` line.
pub(super) fn invocation(head: &Lexeme, engine: Engine) -> Read<(String, Vec<Datum>)> {
    let literal = |item: &Vec<Lexeme>| match &item[..] {
        [Lexeme { class: Class::Text | Class::Quoted('"'), text, .. }] => {
            Some(Datum::Text(text.clone()))
        }
        [word] if word.is("NULL") => Some(Datum::Null),
        [word] if word.is("TRUE") || word.is("FALSE") => Some(Datum::Bool(word.is("TRUE"))),
        _ => Decimal::parse(&spelled(item)).map(Datum::Number),
    };
    let found = call(head, engine)
        .and_then(|(name, items)| Some((name, items.iter().map(literal).collect::<Option<_>>()?)));
    found.ok_or_else(|| {
        Refusal::new(
            "Write a call with numbers or quoted text here, as in `-- run: withdraw('alice', 80)`. Only the word `declined` may follow.",
            "这里应当写一次调用，参数是数字或带引号的文本，例如 `-- run: withdraw('alice', 80)`。后面只能跟 `declined` 一个词。",
            &[],
        )
        .at(head.line)
    })
}

/// An `IF` whose end has not come yet.
struct OpenIf {
    line: u32,
    /// The step that tests the current branch; `None` in the `ELSE`.
    test: Option<usize>,
    /// The jumps at the ends of earlier branches.
    exits: Vec<usize>,
}

struct Builder<'b> {
    /// The steps and variables so far, among them those of routines and triggers.
    code: routine::Builder<'b>,
    open_ifs: Vec<OpenIf>,
}

/// Lowers a transaction for one call, with its arguments in place.
pub(super) fn program(
    schema: &Schema,
    routines: &Routines,
    body: &[Lexeme],
    arguments: Vec<(String, Datum)>,
) -> Read<Program> {
    routine::with_results_of_reads(|keeps_results| {
        let mut code = routine::Builder::for_client(schema, routines);
        if keeps_results {
            code.keep_results();
        }
        lowered(code, body, arguments.clone())
    })
}

fn lowered(
    mut code: routine::Builder,
    body: &[Lexeme],
    arguments: Vec<(String, Datum)>,
) -> Read<Program> {
    let (schema, routines) = (code.schema, code.routines);
    let marked = body.iter().filter(|name| name.class == Class::Variable);
    code.names.marked = marked.map(|name| name.text.clone()).collect();
    code.names.arguments =
        arguments.into_iter().map(|(name, value)| (name, (value, None))).collect();
    code.names.variables[ROW_COUNT].1 = Kind::BigInt;
    code.names.shared_lines = super::stores::shared_lines(schema, body);
    code.listing = super::listing(routines.text, body);
    let (mut builder, mut items) = (Builder { code, open_ifs: Vec::new() }, 0);
    let (mut rest, mut findings) = (body, Findings::default());
    while let Some(first) = rest.first() {
        let only_closes =
            first.is(";") || after(rest, "END IF").is_some() && !builder.open_ifs.is_empty();
        items += usize::from(!only_closes);
        if items > MAX_STEPS {
            findings.refusals.push(too_long().at(first.line));
            break;
        }
        let depth = builder.open_ifs.len();
        rest = findings
            .take(builder.item(rest), first.line)
            .unwrap_or_else(|| builder.pass(rest, depth));
    }
    findings.verdict()?;
    let Builder { code, open_ifs } = builder;
    let steps = &code.steps;
    if let Some(open) = open_ifs.last() {
        return Err(Refusal::new(
            "This IF has no END IF. Add it after the last statement of the branch.",
            "这个 IF 缺少 END IF。请把它加在分支的最后一条语句之后。",
            &[],
        )
        .at(open.line));
    }
    let sends = |test: fn(&Action) -> bool| {
        steps
            .iter()
            .any(|(_, step)| matches!(step, Step::Send(command, _) if test(&command.action)))
    };
    let begins = sends(|it| matches!(it, Action::Begin { .. }))
        || steps.iter().any(|it| it.1 == Step::Autocommit(false));
    if !sends(|_| true) {
        return refuse(
            "This transaction has no statements. Put them below its marker.",
            "这个事务没有任何语句。请把语句写在它的标记下方。",
            &[],
        );
    } else if begins && !sends(|it| matches!(it, Action::Commit | Action::Rollback)) {
        return refuse(
            "This transaction never ends. Add COMMIT.",
            "这个事务没有结束。请加上 COMMIT。",
            &[],
        );
    }
    Ok(code.finish(body.iter().any(reads_row_count)))
}

/// The clauses that people add to a statement, and that cannot begin one.
const CLAUSES: [&str; 11] = [
    "FOR UPDATE",
    "FOR SHARE",
    "FOR NO KEY UPDATE",
    "LOCK IN SHARE MODE",
    "WHERE",
    "AND",
    "ORDER BY",
    "LIMIT",
    "RETURNING",
    "ON CONFLICT",
    "ON DUPLICATE KEY",
];

pub(super) fn reads_row_count(lexeme: &Lexeme) -> bool {
    lexeme.is("FOUND") || lexeme.class == Class::Variable && lexeme.text == ROW_COUNT_NAME
}

/// Tells whether `ROW_COUNT()` can be read in `rest` before another write has replaced it.
fn is_count_read(rest: &[Lexeme]) -> bool {
    let mut may_branch = false;
    for statement in lexer::statements(rest) {
        may_branch |= statement
            .iter()
            .any(|it| ["IF", "ELSE", "ELSIF", "ELSEIF"].iter().any(|word| it.is(word)));
        if statement.iter().any(reads_row_count) {
            return true;
        } else if !may_branch
            && ["INSERT", "UPDATE", "DELETE"].iter().any(|word| statement[0].is(word))
        {
            break;
        }
    }
    false
}

/// The settings of MySQL that people look at while they try a transaction.
const SETTINGS: &str = "autocommit transaction_isolation transaction_read_only innodb_lock_wait_timeout sql_mode time_zone version";

/// Tells whether a statement only shows settings, as in `SELECT @@autocommit`. It locks nothing and takes no snapshot.
fn shows_settings(statement: &[Lexeme]) -> bool {
    let is_setting = |item: &[Lexeme]| {
        let [sign, name] = item else { return false };
        let bare = name.text.trim_start_matches("session.").trim_start_matches("global.");
        sign.is("@") && name.sigil == '@' && SETTINGS.split(' ').any(|known| known == bare)
    };
    after(statement, "SELECT").is_some_and(|list| list.split(|sign| sign.is(",")).all(is_setting))
}

impl Builder<'_> {
    /// Reads one statement or one part of an `IF`, and returns what follows it.
    fn item<'l>(&mut self, lexemes: &'l [Lexeme]) -> Read<&'l [Lexeme]> {
        let (first, line) = (&lexemes[0], lexemes[0].line);
        self.code.line = line;
        if first.is(";") {
            return Ok(&lexemes[1..]);
        } else if first.is("IF") {
            if self.open_ifs.len() == MAX_NESTING {
                return Err(tokens::too_deep());
            }
            return self.branch(OpenIf { line, test: None, exits: Vec::new() }, lexemes);
        }
        if let Some(clause) = CLAUSES.iter().find(|clause| after(lexemes, clause).is_some()) {
            return refuse(
                "A semicolon ends the statement before `{0}`. Move it behind that clause.",
                "`{0}` 前面的分号提前结束了语句。请把分号移到这个子句之后。",
                &[clause],
            );
        }
        let after_end = after(lexemes, "END IF");
        if after_end.is_none() && !["ELSE", "ELSIF", "ELSEIF"].iter().any(|word| first.is(word)) {
            let is_end =
                |nth: &usize| lexemes[*nth].is(";") || after(&lexemes[*nth..], "END IF").is_some();
            let (statement, rest) =
                lexemes.split_at((0..lexemes.len()).find(is_end).unwrap_or(lexemes.len()));
            return self.statement(statement, rest).map(|()| rest);
        }
        let Some(mut open) =
            self.open_ifs.pop().filter(|open| open.test.is_some() || after_end.is_some())
        else {
            return refuse(
                "This {} has no IF. Add one, or remove it.",
                "这个 {} 没有对应的 IF。请补上 IF，或者删掉它。",
                &[&first.text],
            );
        };
        if let Some(rest) = after_end {
            open.exits.into_iter().chain(open.test).for_each(|jump| self.land(jump));
            return Ok(rest);
        }
        open.exits.push(self.code.steps.len());
        self.code.steps.push((line, Step::Unless(Expr::NULL, 0)));
        open.test.take().into_iter().for_each(|jump| self.land(jump));
        if first.is("ELSE") {
            self.open_ifs.push(open);
            return Ok(&lexemes[1..]);
        }
        self.branch(open, lexemes)
    }

    /// Passes an item that was refused, but keeps its `IF` and its variables, so that no refusal follows from it.
    /// `depth` is the number of `IF`s that were open before it.
    fn pass<'l>(&mut self, lexemes: &'l [Lexeme], depth: usize) -> &'l [Lexeme] {
        let is_end =
            |&nth: &usize| lexemes[nth].is(";") || after(&lexemes[nth..], "END IF").is_some();
        let mut item = &lexemes[..(1..lexemes.len()).find(is_end).unwrap_or(lexemes.len())];
        if let Some(then) = place_of_then(item) {
            item = &item[..=then];
        }
        let has_if = !item[0].is("END")
            && (item[0].is("IF")
                || item[item.len() - 1].is("THEN") && item.iter().any(|word| word.is("IF")));
        while self.open_ifs.len() < depth + usize::from(has_if) {
            self.open_ifs.push(OpenIf {
                line: item[0].line,
                test: Some(self.code.steps.len()),
                exits: Vec::new(),
            });
            self.code.steps.push((item[0].line, Step::Unless(Expr::NULL, 0)));
        }
        for (nth, lexeme) in item.iter().enumerate() {
            if lexeme.class == Class::Variable
                || nth > 1 && item[nth - 1].is("INTO") && item[0].is("SELECT")
            {
                _ = declare(&mut self.code, lexeme, Kind::Any);
            }
        }
        &lexemes[item.len()..]
    }

    /// Makes a jump lead to the next step.
    fn land(&mut self, jump: usize) {
        let next = self.code.steps.len();
        if let (_, Step::Unless(_, target)) = &mut self.code.steps[jump] {
            *target = next;
        }
    }

    /// Reads `IF … THEN` or `ELSIF … THEN`.
    fn branch<'l>(&mut self, open: OpenIf, lexemes: &'l [Lexeme]) -> Read<&'l [Lexeme]> {
        let Some(then) = place_of_then(lexemes) else {
            return refuse(
                "This IF has no THEN. Add it after the condition.",
                "这个 IF 缺少 THEN。请把它加在条件之后。",
                &[],
            );
        };
        let condition = self.parsed(&lexemes[1..then])?;
        let condition = self.client().condition(&condition)?;
        self.open_ifs.push(OpenIf { test: Some(self.code.steps.len()), ..open });
        self.code.steps.push((lexemes[0].line, Step::Unless(condition, 0)));
        Ok(&lexemes[then + 1..])
    }

    fn client(&self) -> Lower<'_> {
        Lower { is_client: true, ..Lower::new(self.code.schema, &self.code.names) }
    }

    /// Parses an expression, after the functions that it calls have run.
    fn parsed(&mut self, lexemes: &[Lexeme]) -> Read<ast::Expr> {
        tokens::expression(&self.code.with_results(lexemes, true)?, self.code.schema.engine)
    }

    fn value(&mut self, lexemes: &[Lexeme]) -> Read<(Expr, Kind)> {
        let expr = self.parsed(lexemes)?;
        self.client().expr(&expr)
    }

    fn statement(&mut self, statement: &[Lexeme], rest: &[Lexeme]) -> Read<()> {
        if shows_settings(statement) && !is_count_read(rest) {
            return only_in(Engine::MySql, self.code.schema.engine, &spelled(statement));
        }
        let step = match self.own_step(statement)? {
            Some(step) => step,
            None if let [variable, sign, value @ ..] =
                after(statement, "SET").unwrap_or(statement)
                && variable.class == Class::Variable
                && is_any(sign, "= :=") =>
            {
                if value.iter().any(|word| word.is("SELECT")) {
                    let query = routine::query_for(value, variable.is_user_variable)?;
                    return send(&mut self.code, &query, &[variable], rest);
                }
                let (value, kind) = self.value(value)?;
                Step::Assign(declare(&mut self.code, variable, kind)?, value)
            }
            None => {
                let (statement, targets) = without_into(statement);
                return send(&mut self.code, &statement, &targets, rest);
            }
        };
        self.code.push(step);
        Ok(())
    }

    /// Reads a statement that stands for what the application does by itself.
    fn own_step(&mut self, statement: &[Lexeme]) -> Read<Option<Step>> {
        let is_literal = |it: &Lexeme| {
            it.class != Class::Word || ["TRUE", "FALSE", "NULL"].iter().any(|word| it.is(word))
        };
        let raises =
            after(statement, "RAISE EXCEPTION").or(after(statement, "SIGNAL SQLSTATE")).is_some();
        // A missing semicolon must not let these swallow the next statement.
        let swallows = statement.iter().any(|it| {
            ["SELECT", "INSERT", "UPDATE", "DELETE", "COMMIT", "ELSE"]
                .iter()
                .any(|word| it.is(word))
        });
        if raises && !swallows {
            self.code.note_error();
            return Ok(Some(Step::Return));
        } else if let Some(value) = after(statement, "RETURN")
            && value.iter().all(is_literal)
        {
            if self.code.keeps_results() && !value.is_empty() {
                let row = value.split(|lexeme| lexeme.is(",")).map(|item| Ok(self.value(item)?.0));
                let row = row.collect::<Read<_>>()?;
                self.code.push(Step::Output(row));
            }
            return Ok(Some(Step::Return));
        } else if let Some(name) = after(statement, "CALL redis_lock") {
            return Ok(Some(Step::Lock(self.value(name)?.0)));
        } else if let Some(name) = after(statement, "CALL redis_unlock") {
            return Ok(Some(Step::Unlock(self.value(name)?.0)));
        } else if let Some(name) =
            after(statement, "CALL mutex_lock").or(after(statement, "CALL mutex_unlock"))
        {
            return self.value(name).map(|_| Some(Step::Mutex));
        } else if let Some(value @ [_]) = after(statement, "SET autocommit =") {
            only_in(Engine::MySql, self.code.schema.engine, "SET autocommit")?;
            let is_on = value[0].text == "1" || is_any(&value[0], "ON TRUE");
            if is_on || value[0].text == "0" || is_any(&value[0], "OFF FALSE") {
                return Ok(Some(Step::Autocommit(is_on)));
            }
        }
        Ok(None)
    }
}

/// Lowers a statement whose first row goes into `targets`.
fn send(
    code: &mut routine::Builder,
    statement: &[Lexeme],
    targets: &[&Lexeme],
    rest: &[Lexeme],
) -> Read<()> {
    let has_calls = code.routines.is_called_in(statement);
    if has_calls && statement[0].is("CALL") && is_count_read(rest) {
        return unmodelled("CALL … ROW_COUNT()");
    }
    let is_returned = code.keeps_results() && targets.is_empty();
    code.with_calls(statement, !targets.is_empty() || is_returned, |code, statement| {
        let (mut command, kinds) = lower::command(code.schema, &code.names, statement, None)?;
        command.is_counted = is_count_read(rest);
        command.is_returned = is_returned && matches!(command.action, Action::Select(_));
        command.sets_user_variables = targets.iter().any(|target| target.is_user_variable);
        if command.sets_user_variables {
            command.action.keep_places();
        }
        if targets.iter().any(|target| target.is_implied) {
            command.kept = Kept::Last;
        }
        if !targets.is_empty() && targets.len() != kinds.len() {
            return Err(lower::uneven_into(targets.len(), kinds.len()));
        }
        let into = targets.iter().zip(kinds).map(|(target, kind)| declare(code, target, kind));
        let into: Vec<usize> = into.collect::<Read<_>>()?;
        // The query of a function's result needs no further turn of the server.
        let is_known = |item: &Expr| matches!(item, Expr::Variable(_) | Expr::Value(_));
        match &command.action {
            Action::Select(query)
                if has_calls
                    && !command.is_counted
                    && *query == Select::of(query.items.clone())
                    && query.items.iter().all(is_known) =>
            {
                into.into_iter()
                    .zip(&query.items)
                    .for_each(|(slot, item)| code.push(Step::Assign(slot, item.clone())));
                if is_returned {
                    code.push(Step::Output(query.items.clone()));
                }
                Ok(())
            }
            _ => code.push_statement(command, into),
        }
    })
}

/// Returns the slot of a variable that gets a value of `kind`.
fn declare(code: &mut routine::Builder, variable: &Lexeme, kind: Kind) -> Read<usize> {
    let name = &variable.text;
    if code.names.arguments.iter().any(|(parameter, _)| parameter == name) {
        return refuse(
            "`{}` is a parameter and cannot change. Choose another name.",
            "`{}` 是参数，不能再赋值。请换一个名字。",
            &[&variable.spelling()],
        );
    }
    let slot = code.names.variables.iter().position(|(known, _)| known == name);
    let slot = slot.unwrap_or_else(|| code.add(name, None));
    if slot == ROW_COUNT {
        return unmodelled("INTO ROW_COUNT()");
    }
    // The client sends a value back as a literal: a number with a sign, and text without a type.
    let sent = match (kind, code.schema.engine) {
        (Kind::Unsigned, _) => Kind::BigInt,
        (Kind::SmallInt, _) => Kind::Int,
        (Kind::Text | Kind::Enum(_), Engine::Postgres) => Kind::Quoted,
        (Kind::Quoted | Kind::Enum(_), Engine::MySql) => Kind::Text,
        _ => kind,
    };
    let known = &mut code.names.variables[slot].1;
    *known = Typing(code.schema)
        .common(*known, sent)
        .map_err(|refusal| refusal.within(variable.spelling()))?;
    Ok(slot)
}

/// Finds a statement's first `THEN` outside a `CASE`.
fn place_of_then(lexemes: &[Lexeme]) -> Option<usize> {
    let mut cases = 0;
    lexemes.iter().take_while(|lexeme| !lexeme.is(";")).position(|lexeme| {
        cases += i32::from(lexeme.is("CASE")) - i32::from(lexeme.is("END"));
        cases == 0 && lexeme.is("THEN")
    })
}

/// Takes `INTO :a, :b` out of a statement, and returns the variables.
fn without_into(statement: &[Lexeme]) -> (Vec<Lexeme>, Vec<&Lexeme>) {
    let (mut kept, mut targets, mut rest) = (Vec::new(), Vec::new(), statement);
    while let [first, later @ ..] = rest {
        rest = later;
        let mut continues = targets.is_empty() && first.is("INTO");
        let found = targets.len();
        while let (true, [target @ Lexeme { class: Class::Variable, .. }, later @ ..]) =
            (continues, rest)
        {
            targets.push(target);
            continues = matches!(later, [comma, next, ..] if comma.is(",") && next.class == Class::Variable);
            rest = &later[usize::from(continues)..];
        }
        if targets.len() == found {
            kept.push(first.clone());
        }
    }
    (kept, targets)
}
