//! Reads a file of SQL, and lowers it to the tree.
//!
//! `paste` removes what terminals and logs add, `lexer` makes lexemes, and `program` finds the
//! statements among them. `sqlparser` parses each. Its structs are taken apart field by field, so a
//! clause that is not modelled is refused and cannot be overlooked.
//!
//! The tree has names and types resolved, so the page's program needs no parser: the built-in files are stored
//! as trees, and the program `faultline-sql` is loaded for any other text.

mod clauses;
mod clock;
mod collation;
mod column;
mod common_tables;
mod comparison;
mod compound;
mod concatenation;
mod control;
mod ddl;
mod default_calls;
mod dialect;
mod domains;
mod dump;
mod expr;
mod findings;
mod formula;
mod function;
mod guarded;
mod identifier;
mod interval;
mod kind;
mod lexer;
mod lower;
mod markers;
mod mysql_forms;
mod paste;
mod program;
mod query;
mod routine;
mod spellings;
mod stores;
mod table_lock;
mod tokens;
mod typo;
mod uncomputed;
mod write;

use faultline_kernel::text::Short;
use faultline_sql::tree::{
    Action, Cause, Datum, Engine, Kept, MAX_CALLS, MAX_SQL_BYTES, Never, Program, Recipe, Refusal,
    Schema, Shared, Sql,
};

use findings::Findings;
pub use kind::{Kind, Operation, operations};
use lexer::{Class, Lexeme, Section};
use lower::Names;
pub use markers::Marked;
use routine::Routines;

type Read<T> = Result<T, Refusal>;

fn refuse<T>(en: &str, zh: &str, values: &[&str]) -> Read<T> {
    Err(Refusal::new(en, zh, values))
}

fn unmodelled<T>(sql: impl std::fmt::Display) -> Read<T> {
    Err(Refusal::unmodelled(&sql.to_string()))
}

/// Refuses the first of the named clauses that is present.
fn forbid(clauses: &[(bool, &str)]) -> Read<()> {
    clauses.iter().find(|(is_present, _)| *is_present).map_or(Ok(()), |(_, name)| unmodelled(name))
}

/// Refuses `sql` unless the file is read for `owner`.
fn only_in(owner: Engine, engine: Engine, sql: &str) -> Read<()> {
    if owner == engine {
        return Ok(());
    }
    refuse(
        "{0} has no `{1}`. End every line of this statement with `-- {2}`, and add a statement for {0} whose lines end with `-- {3}`.",
        "{0} 没有 `{1}`。请在这条语句的每一行末尾加上 `-- {2}`，再为 {0} 另写一条，每行都以 `-- {3}` 结尾。",
        &[engine.name(), sql, owner.id(), engine.id()],
    )
    .map_err(|refusal| refusal.because(Cause::Rejected))
}

/// A directive, and the lexemes up to the next.
struct Part<'l> {
    section: Section,
    head: &'l Lexeme,
    body: &'l [Lexeme],
}

/// Reads a whole file for one engine.
pub fn read(text: &str, engine: Engine) -> Result<Recipe, Refusal> {
    let (text, lexemes, origins) = lexed(text, engine).map_err(|refusal| {
        // The other engine's quotes may not even split into lexemes here.
        let other = if engine == Engine::MySql { Engine::Postgres } else { Engine::MySql };
        match lexed(text, other).ok().and_then(|(_, own, _)| dialect::foreign(&own, engine)) {
            Some(reason) if !refusal.is_for_other_engine => refusal.leaving_out(reason),
            _ => refusal,
        }
    })?;
    let foreign = dialect::foreign(&lexemes, engine);
    if engine == Engine::MySql && foreign.is_none() {
        dialect::check_defaults(&lexemes)?;
    }
    match recipe(&text, &lexemes, &origins, engine) {
        Ok(recipe) => Ok(Recipe { foreign, ..recipe }),
        Err(refusal) => Err(match foreign {
            Some(reason) => refusal.leaving_out(reason),
            None => refusal,
        }),
    }
}

fn recipe(
    text: &str,
    lexemes: &[Lexeme],
    origins: &paste::Origins,
    engine: Engine,
) -> Read<Recipe> {
    let is_directive = |lexeme: &Lexeme| matches!(lexeme.class, Class::Directive(_));
    let (mut setup, mut parts) = (&lexemes[..0], Vec::new());
    for chunk in lexemes.chunk_by(|_, next| !is_directive(next)) {
        match chunk[0].class {
            Class::Directive(section) => {
                parts.push(Part { section, head: &chunk[0], body: &chunk[1..] })
            }
            _ => setup = chunk,
        }
    }
    let routines = Routines::read(text, lexemes, setup, &parts, engine)?;
    require_sections(&parts, routines.called().next().is_some())?;
    let mut used: Vec<&[Lexeme]> =
        parts.iter().flat_map(|part| lexer::statements(part.body)).collect();
    used.extend(routines.statements());
    let (mut findings, mut later) = (Findings::default(), Findings::default());
    let mut recipe = ddl::setup(&routines, &used, engine, &mut findings);
    let calls = add_calls(&mut recipe, text, &parts, &routines, &mut later);
    later.take(calls, 0);
    routines.add_setup_triggers(&mut recipe, &mut later);
    let definitions = routines.other_setup();
    let definitions = lexer::statements(&definitions);
    ddl::policies(&definitions, &recipe, &mut findings);
    let names = Names::default();
    for part in parts.iter().filter(|part| part.section == Section::Never) {
        recipe.nevers.extend(later.take(never(&recipe.schema, &names, part), part.head.line));
    }
    for part in parts.iter().filter(|part| part.section == Section::Transaction) {
        later.take(origins.note_gaps(part.body, &mut recipe), part.head.line);
    }
    clock::settle(&mut recipe, names.timing.get(), used.iter().copied().flatten().chain(setup));
    let locks_tables = recipe.commands().any(|it| matches!(it.action, Action::LockTables { .. }));
    recipe.schema_mut().has_table_locks = locks_tables;
    stores::note_stand_ins(&mut recipe);
    recipe.passed_over.extend(routines.example_notes());
    later.take(collation::settle(&mut recipe, setup, &lexemes[setup.len()..]), 0);
    findings.add_unless_following(later, &used);
    findings.verdict()?;
    ddl::slips(setup, &definitions, &used, engine)?;
    ddl::guards(&definitions, &used, &mut recipe)?;
    Ok(recipe)
}

/// Lowers the transactions, each for its calls. Fails if the directives themselves cannot be read.
fn add_calls(
    recipe: &mut Recipe,
    text: &str,
    parts: &[Part],
    routines: &Routines,
    findings: &mut Findings,
) -> Read<()> {
    let of = |section| parts.iter().filter(move |part| part.section == section);
    let engine = recipe.engine();
    let mut transactions: Vec<(String, Vec<String>, &Part)> = Vec::new();
    for part in of(Section::Transaction) {
        let (name, parameters) = program::signature(part.head, engine)?;
        if transactions.iter().any(|known| known.0 == name) {
            return Err(lower::defined_twice(&name).at(part.head.line));
        }
        transactions.push((name, parameters, part));
    }
    let names: Vec<&str> =
        transactions.iter().map(|known| known.0.as_str()).chain(routines.called()).collect();
    findings.take(refuse_lost_calls(text, parts, &names), 0);
    let mut was_run = vec![false; transactions.len()];
    let has_calls = of(Section::Run).next().is_some();
    let implied = if has_calls { Vec::new() } else { default_calls::twice_each(&transactions)? };
    let implied: Vec<Part> =
        implied.iter().map(|head| Part { section: Section::Run, head, body: &[] }).collect();
    for part in of(Section::Run).chain(&implied) {
        refuse_strays(part)?;
        let line = lexer::lexemes(&part.head.text, engine).unwrap_or_default();
        let (_, is_declined) = lexer::marked_call(&line);
        if let Some(program) = routines.program(&recipe.schema, part.head).transpose() {
            let program = program.map(|program| Program { is_declined, ..program });
            recipe.programs.extend(findings.take(program, part.head.line));
            continue;
        }
        let (name, values) = program::invocation(part.head, engine)?;
        let nth = transaction_of(&name, values.len(), &transactions, &names)
            .map_err(|it| it.at(part.head.line))?;
        let (_, parameters, transaction) = &transactions[nth];
        let shown: Vec<String> = values.iter().map(Datum::to_string).collect();
        let arguments = parameters.iter().cloned().zip(values).collect();
        was_run[nth] = true;
        let program = program::program(&recipe.schema, routines, transaction.body, arguments);
        let Some(program) = findings.take(program, transaction.head.line) else { continue };
        let title = format!("{name}({})", shown.join(", "));
        recipe.programs.push(Program { title, is_declined, ..program });
    }
    for ((name, parameters, part), _) in
        transactions.iter().zip(was_run).filter(|(_, was_run)| !was_run)
    {
        let arguments = parameters.iter().map(|name| (name.clone(), Datum::Null)).collect();
        findings
            .take(program::program(&recipe.schema, routines, part.body, arguments), part.head.line);
        recipe.unused.push((part.head.line, name.clone()));
    }
    Ok(())
}

/// Reads tables and their rows alone, for a server that [`read_statement`] drives.
pub fn read_setup(text: &str, engine: Engine) -> Result<Recipe, Refusal> {
    let mut recipe = ddl::whole(&lexer::statements(&lexed(text, engine)?.1), engine)?;
    recipe.schema_mut().has_table_locks = true;
    Ok(recipe)
}

/// Reads one statement without variables, over the tables of `recipe`.
pub fn read_statement(recipe: &Recipe, text: &str) -> Result<Sql, Refusal> {
    match lexer::statements(&lexed(text, recipe.engine())?.1)[..] {
        [statement] => {
            let (command, _) = lower::command(&recipe.schema, &Names::default(), statement, None)?;
            Ok(Sql::new(&Shared::new(command), &[]))
        }
        _ => refuse("Write exactly one statement.", "请只写一条语句。", &[]),
    }
}

fn lexed(text: &str, engine: Engine) -> Read<(String, Vec<Lexeme>, paste::Origins)> {
    if text.len() > MAX_SQL_BYTES {
        return refuse(
            "The file is longer than {} KiB. Keep only the tables and statements of the race, as with `pg_dump -t TABLE` or `mysqldump DATABASE TABLE`.",
            "文件超过了 {} KiB。请只保留与竞态有关的表和语句，例如用 `pg_dump -t 表名` 或 `mysqldump 库名 表名` 导出。",
            &[&(MAX_SQL_BYTES / 1024).to_string()],
        );
    }
    dump::check_engine(text, engine)?;
    let (text, origins) = paste::cleaned(&dump::as_sql(text)?, engine)?;
    let mut lexemes = lexer::lexemes(&text, engine)?;
    origins.complete(&mut lexemes, engine)?;
    Ok((text, respelled(&lexemes, engine), origins))
}

/// Writes an engine's own forms as the rest of the reader knows them.
fn respelled(lexemes: &[Lexeme], engine: Engine) -> Vec<Lexeme> {
    match engine {
        Engine::Postgres => common_tables::inlined(&guarded::unwrapped(lexemes)),
        Engine::MySql => mysql_forms::respelled(lexemes),
    }
}

fn require_sections(parts: &[Part], calls_routine: bool) -> Read<()> {
    let of = |section| parts.iter().filter(move |part| part.section == section);
    if of(Section::Transaction).next().is_none() && !calls_routine {
        return refuse(
            "No transaction is marked. Put a line such as `-- transaction: withdraw(amount)` above its statements.",
            "还没有标记任何事务。请在事务的语句上方加一行，例如 `-- transaction: withdraw(amount)`。",
            &[],
        );
    }
    let Some(extra) = of(Section::Run).nth(MAX_CALLS) else { return Ok(()) };
    let most: &[&str] = &[&MAX_CALLS.to_string()];
    Err(Refusal::new(
        "A file can have at most {} `-- run:` lines. Keep the calls that compete.",
        "一个文件最多只能有 {} 行 `-- run:`。请只保留会相互竞争的调用。",
        most,
    )
    .at(extra.head.line))
}

/// Refuses a comment that was probably meant as a `-- run:` line. Without that call, there may be no race.
fn refuse_lost_calls(text: &str, parts: &[Part], known: &[&str]) -> Read<()> {
    for (number, line) in (1..).zip(text.lines()) {
        let Some(comment) = line.trim().strip_prefix(['-', '#']) else { continue };
        let Some((before, arguments)) = comment.split_once('(') else { continue };
        let words: Vec<&str> =
            before.split([' ', '-', ':', '：']).filter(|it| !it.is_empty()).collect();
        let is_known = |name: &&str| known.iter().any(|it| it.eq_ignore_ascii_case(name));
        if let Some(name) = words.last().copied().filter(is_known)
            && words.len() <= 3
            && arguments
                .trim_end_matches(lexer::DECLINED)
                .trim_end_matches([';', ' '])
                .ends_with(')')
            && parts.iter().all(|part| part.head.line != number)
        {
            return Err(Refusal::new(
                "This comment looks like a call. Write `-- run: {}({}`, or remove it.",
                "这行注释看起来像一次调用。请写成 `-- run: {}({}`，或者删掉它。",
                &[name, &Short(arguments).to_string()],
            )
            .at(number));
        }
    }
    Ok(())
}

fn refuse_strays(run: &Part) -> Read<()> {
    if let Some(stray) = run.body.iter().find(|lexeme| !lexeme.is(";")) {
        return Err(Refusal::new(
            "This statement belongs to no transaction. Move it above the `-- run:` lines.",
            "这条语句不属于任何事务。请把它移到 `-- run:` 之前。",
            &[],
        )
        .at(stray.line));
    }
    Ok(())
}

/// Finds the transaction that a `-- run:` line calls. `names` has the routines too.
fn transaction_of(
    name: &str,
    values: usize,
    known: &[(String, Vec<String>, &Part)],
    names: &[&str],
) -> Read<usize> {
    let Some(nth) = known.iter().position(|known| known.0 == name) else {
        return refuse(
            "There is no transaction `{}`. The file has: {}.",
            "没有名为 `{}` 的事务。文件里有：{}。",
            &[&Short(name).to_string(), &names.join(", ")],
        );
    };
    if known[nth].1.len() != values {
        return refuse(
            "`{}({})` needs one argument for each parameter, but gets {}.",
            "`{}({})` 的每个参数都需要一个值，但这里给了 {} 个。",
            &[name, &known[nth].1.join(", "), &values.to_string()],
        );
    }
    Ok(nth)
}

fn listing(text: &str, body: &[Lexeme]) -> Vec<(u32, String)> {
    let Some((first, last)) = body.first().zip(body.last()) else { return Vec::new() };
    let lines =
        (1..).zip(text.lines()).filter(|(number, _)| (first.line..=last.line).contains(number));
    lines
        .filter(|(_, line)| !line.trim().is_empty())
        .map(|(number, line)| (number, line.to_owned()))
        .collect()
}

fn never(schema: &Schema, names: &Names, part: &Part) -> Read<Never> {
    let is_never_true = |pair: &&[Lexeme]| {
        ["=", "<>", "!="].iter().any(|sign| pair[0].is(sign)) && pair[1].is("NULL")
    };
    if let Some(pair) = part.body.windows(2).find(is_never_true) {
        return Err(Refusal::new(
            "A comparison with NULL is never true, so it finds no row. Write IS NULL or IS NOT NULL.",
            "与 NULL 比较永远不为真，所以查不到任何行。请写 IS NULL 或 IS NOT NULL。",
            &[],
        )
        .at(pair[1].line));
    }
    if let [statement] = lexer::statements(part.body)[..]
        && !part.head.text.is_empty()
    {
        let (mut command, _) = lower::command(schema, names, statement, None)?;
        command.kept = Kept::Nothing;
        if matches!(&command.action, Action::Select(query) if query.lock.is_none()) {
            return Ok(Never {
                name: part.head.text.clone(),
                line: command.line,
                query: Shared::new(command),
            });
        }
    }
    refuse(
        "`-- never:` needs a name, and below it exactly one SELECT without a locking clause.",
        "`-- never:` 后面需要一个名字，下面需要恰好一条不加锁的 SELECT。",
        &[],
    )
}
