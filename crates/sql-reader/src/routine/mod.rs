//! Stored functions, procedures and row triggers.
//!
//! A routine becomes the same steps as a `-- transaction:`, with the `BEGIN`, `SAVEPOINT` and `COMMIT` that its server
//! implies. `header` and `syntax` read it, and `reach` finds those that can run. `builder` lowers it, with `variables`,
//! `value`, `sql`, `handlers`, `loops`, `sums` and `cursors`. `calls` and `triggers` lay out one inside another, with `nesting`.
//! `results` has what the caller gets.

mod builder;
mod calls;
mod condition;
mod cursors;
mod handlers;
mod header;
mod loops;
mod nesting;
mod phrase;
mod reach;
mod rejected;
mod results;
mod sql;
mod sums;
mod syntax;
mod triggers;
mod unread;
mod value;
mod variables;

use faultline_kernel::text::Short;

use super::ddl::Trigger;
use super::findings::Findings;
use super::lexer::{self, Class, Lexeme, Section, spelled};
use super::uncomputed::SetupNames;
use super::{Part, Read, compound, listing, program, refuse, unmodelled};
pub(super) use builder::Builder;
use faultline_sql::tree::{Engine, Program, Recipe, Refusal, Schema, Step};
use header::{Header, Language, routine_name, title};
use phrase::{Phrase, begins, eat, is_any, name_of, unexpected, until};
pub(super) use phrase::{lexed, written};
pub(super) use results::with_results_of_reads;
pub(super) use value::query_for;

/// Returns the name of the routine that a statement creates, and the statement from its kind on.
fn defined(statement: Phrase) -> Option<(String, Phrase)> {
    let definition =
        compound::created(statement).filter(|rest| begins(rest, "FUNCTION PROCEDURE"))?;
    Some((routine_name(&mut &definition[1..]).ok()?, definition))
}

/// Tells whether a definition is that of a trigger's function, which no client can call.
fn is_for_trigger(definition: Phrase) -> bool {
    definition.iter().any(|lexeme| lexeme.is("TRIGGER"))
}

/// The parts of a routine that suggest a call of it.
pub(super) struct Outline {
    pub name: String,
    /// The names and types of the parameters that take an argument.
    pub inputs: Vec<(String, String)>,
    pub body: Vec<Lexeme>,
}

impl Outline {
    /// Returns `None` unless the statement creates a routine that a client can call.
    pub(super) fn of(statement: Phrase, engine: Engine) -> Option<Outline> {
        let Header { title, parameters, body, .. } =
            Header::read(defined(statement)?.1, engine).ok()?;
        let inputs = parameters.into_iter().filter(|parameter| parameter.is_input);
        let inputs =
            inputs.map(|input| (input.name, spelled(input.of_type).to_lowercase())).collect();
        (!is_for_trigger(statement)).then_some(Outline { name: title.to_owned(), inputs, body })
    }
}

/// A routine or a trigger's body, with its definition.
struct Routine<'l> {
    header: Header<'l>,
    definition: Phrase<'l>,
}

impl Routine<'_> {
    /// Returns the first and the last lexeme of the definition.
    fn ends(&self) -> Vec<Lexeme> {
        let end = self.definition.iter().chain(&self.header.body).max_by_key(|lexeme| lexeme.line);
        self.definition.first().into_iter().chain(end).cloned().collect()
    }
}

/// The routines of a file.
pub(super) struct Routines<'l> {
    pub text: &'l str,
    /// The lexemes of the whole file.
    lexemes: Phrase<'l>,
    setup: Phrase<'l>,
    setup_names: SetupNames,
    engine: Engine,
    definitions: Vec<(String, Phrase<'l>)>,
    /// The routines that a `-- run:` line calls.
    called: Vec<Routine<'l>>,
    /// The routines that a transaction, a routine or a trigger calls.
    nested: Vec<Routine<'l>>,
    /// The triggers that can matter, in the order in which they run.
    triggers: Vec<(Trigger<'l>, Routine<'l>)>,
    /// Statements that show the setup's reader what those read and write without saying so.
    implied: Vec<Vec<Lexeme>>,
    /// MySQL's `@name`s in nested routines and triggers, which other code may read or set.
    user_variables: Vec<String>,
    /// The header of code that is no routine.
    client: Header<'l>,
}

impl<'l> Routines<'l> {
    pub(super) fn uncalled(setup: Phrase<'l>, engine: Engine) -> Self {
        Routines {
            text: "",
            lexemes: setup,
            setup,
            setup_names: SetupNames::of(setup),
            engine,
            definitions: lexer::statements(setup).into_iter().filter_map(defined).collect(),
            called: Vec::new(),
            nested: Vec::new(),
            triggers: Vec::new(),
            implied: Vec::new(),
            user_variables: Vec::new(),
            client: Header { language: Language::Client, ..Header::default() },
        }
    }

    pub(super) fn read(
        text: &'l str,
        lexemes: Phrase<'l>,
        setup: Phrase<'l>,
        parts: &[Part],
        engine: Engine,
    ) -> Read<Self> {
        let mut routines = Routines { text, lexemes, ..Routines::uncalled(setup, engine) };
        let of = |section| parts.iter().filter(move |part| part.section == section);
        let (mut taken, mut transactions) = (Vec::new(), Vec::new());
        for part in of(Section::Transaction) {
            refuse_definitions(part.body)?;
            transactions.extend(lexer::statements(part.body));
            taken.extend(program::signature(part.head, engine).map(|(name, _)| name));
        }
        let marked = taken.len();
        for (name, _) in
            of(Section::Run).filter_map(|part| routines.invoked(part.head)).collect::<Vec<_>>()
        {
            if !taken.contains(&name)
                && !taken[..marked].contains(&name.to_lowercase())
                && let Some(routine) = routines.routine(&name)?
            {
                if routine.header.is_for_trigger {
                    return Err(
                        Refusal::unmodelled("RETURNS TRIGGER").at(routine.definition[0].line)
                    );
                }
                routines.called.push(routine);
                taken.push(name);
            }
        }
        // A trigger has to run if only a `never` query reads what it sets.
        transactions.extend(of(Section::Never).flat_map(|part| lexer::statements(part.body)));
        routines.reach(&transactions)?;
        let inner = routines.inner().flat_map(|routine| &routine.header.body);
        routines.user_variables =
            inner.filter(|it| it.is_user_variable).filter_map(name_of).collect();
        let definitions = routines.definitions.iter().map(|(_, definition)| *definition);
        let names: Vec<&str> = definitions.filter(|it| !is_for_trigger(it)).map(title).collect();
        if taken.is_empty() && of(Section::Transaction).next().is_none() && !names.is_empty() {
            return refuse(
                "Nothing calls a routine. Add a line `-- run: name(values)` for each client. The file has: {}.",
                "没有调用任何函数或存储过程。请为每个客户端加一行 `-- run: 名字(参数值)`。文件里有：{}。",
                &[&names.join(", ")],
            );
        }
        Ok(routines)
    }

    /// Splits a `-- run:` line into the name and what follows it. No server reads that line, so its name needs no quotes.
    fn invoked(&self, head: &Lexeme) -> Option<(String, Vec<Lexeme>)> {
        let lexemes = lexed(&head.text, head.line, self.engine).ok()?;
        let mut rest = *lexer::statements(lexer::marked_call(&lexemes).0).first()?;
        ["SELECT * FROM", "SELECT", "CALL"].iter().any(|words| eat(&mut rest, words));
        let name = routine_name(&mut rest).ok()?;
        let alike = self.definitions.iter().filter(|(known, _)| known.eq_ignore_ascii_case(&name));
        let meant = alike.min_by_key(|(known, _)| *known != name).map(|(known, _)| known.clone());
        Some((meant.unwrap_or(name), rest.to_vec()))
    }

    pub(super) fn called(&self) -> impl Iterator<Item = &str> {
        self.called.iter().map(|routine| routine.header.title)
    }

    pub(super) fn called_definitions(&self) -> impl Iterator<Item = (&str, Phrase<'l>)> {
        self.called.iter().map(|routine| (routine.header.name.as_str(), routine.definition))
    }

    /// Lists the routines and triggers that run within other code.
    fn inner(&self) -> impl Iterator<Item = &Routine<'l>> {
        self.nested.iter().chain(self.triggers.iter().map(|(_, routine)| routine))
    }

    fn nested(&self, name: &str) -> Option<&Routine<'l>> {
        self.nested.iter().find(|routine| routine.header.name == name)
    }

    /// Tells whether the routine of this name runs within other code.
    pub(super) fn reaches(&self, name: &str) -> bool {
        self.inner().any(|routine| routine.header.name == name)
    }

    pub(super) fn runs(&self, trigger: &Trigger) -> bool {
        self.triggers.iter().any(|(known, _)| known.is(trigger))
    }

    /// Lists the text of all that can run, which decides what the setup must keep.
    pub(super) fn statements(&self) -> impl Iterator<Item = Phrase<'_>> {
        let written =
            self.called.iter().chain(self.inner()).flat_map(|Routine { header, .. }| {
                let types = header.parameters.iter().map(|parameter| parameter.of_type);
                let statements = lexer::statements(&header.body).into_iter();
                let parts = statements.flat_map(|it| it.split(|word| word.is("LOOP")));
                types.chain(parts).filter(|part| !part.is_empty())
            });
        let conditions = self.triggers.iter().map(|(trigger, _)| trigger.condition());
        written
            .chain(conditions.filter(|it| !it.is_empty()))
            .chain(self.implied.iter().map(Vec::as_slice))
    }

    fn routine(&self, name: &str) -> Read<Option<Routine<'l>>> {
        let Some(definition) = self.definition(name)? else { return Ok(None) };
        let mut header = Header::read(definition, self.engine)
            .map_err(|refusal| refusal.at(definition[0].line))?;
        let place = |phrase: Phrase| self.setup.element_offset(&phrase[0]);
        let statements = lexer::statements(self.setup).into_iter();
        for statement in statements.filter(|it| place(it) > place(definition)) {
            // A trigger's function may be dropped after the setup's rows have fired it.
            if !header.is_for_trigger && header.may_be_dropped_by(statement) {
                return Err(Refusal::new(
                    "`{}` is called, but this statement may drop it. Remove the statement, or move it above the definition.",
                    "`{}` 会被调用，但这条语句可能会把它删除。请删掉这条语句，或把它移到定义之前。",
                    &[header.title],
                )
                .at(statement[0].line));
            }
            header.alter(statement).map_err(|refusal| refusal.at(statement[0].line))?;
        }
        Ok(Some(Routine { header, definition }))
    }

    /// Finds the last definition of a name, which must have replaced the others.
    fn definition(&self, name: &str) -> Read<Option<Phrase<'l>>> {
        let types = |definition: Phrase| {
            let mut rest = &definition[1..];
            let parameters = routine_name(&mut rest)
                .and_then(|_| header::parameters(&mut rest))
                .unwrap_or_default();
            parameters
                .iter()
                .map(|parameter| spelled(parameter.of_type).to_lowercase())
                .collect::<Vec<_>>()
        };
        let mut all = self.definitions.iter().filter(|(known, _)| known == name);
        let Some(&(_, last)) = all.next_back() else { return Ok(None) };
        let may_be_skipped = lexer::after(&last[1..], "IF NOT EXISTS").is_some();
        if all.any(|(_, earlier)| may_be_skipped || types(earlier) != types(last)) {
            return Err(super::lower::defined_twice(title(last)).at(last[0].line));
        }
        Ok(Some(last))
    }

    /// Tells whether a statement of the setup only calls a routine that a `-- run:` line calls too.
    fn is_example(&self, mut statement: Phrase) -> bool {
        ["SELECT * FROM", "SELECT", "CALL"].iter().any(|words| eat(&mut statement, words))
            && routine_name(&mut statement)
                .is_ok_and(|name| self.called.iter().any(|it| it.header.name == name))
            && eat(&mut statement, "(")
            && until(&mut statement, ")").is_ok()
            && !phrase::mentions(statement, "FROM ,")
    }

    /// Says which calls in the setup do not run.
    pub(super) fn example_notes(&self) -> impl Iterator<Item = Refusal> {
        let examples = lexer::statements(self.setup).into_iter().filter(|it| self.is_example(it));
        examples.map(|call| {
            Refusal::new(
                "Passed over in the setup: the example `{}` in line {}. If the calls need its rows, insert them.",
                "初始化部分已略过示例调用 `{}`（第 {} 行）。如果后面的调用需要它产生的数据，请直接插入这些行。",
                &[&Short(&spelled(call)).to_string(), &call[0].line.to_string()],
            )
        })
    }

    /// Returns the setup without the routines that are called, and their examples.
    pub(super) fn other_setup(&self) -> Vec<Lexeme> {
        let (mut kept, mut rest) = (Vec::new(), self.setup);
        while !rest.is_empty() {
            let statement;
            (statement, rest) = rest.split_at(rest.len().min(compound::statement_length(rest) + 1));
            if !self.is_example(statement)
                && defined(statement).is_none_or(|(name, _)| {
                    self.called.iter().all(|routine| routine.header.name != name)
                })
            {
                kept.extend_from_slice(statement);
            }
        }
        kept
    }

    /// Lowers a `-- run:` line; `None` if it calls no routine.
    pub(super) fn program(&self, schema: &Schema, run: &Lexeme) -> Read<Option<Program>> {
        let Some((name, call)) = self.invoked(run) else { return Ok(None) };
        let Some(routine) = self.called.iter().find(|routine| routine.header.name == name) else {
            return Ok(None);
        };
        let (header, mut rest) = (&routine.header, &call[..]);
        let arguments = if eat(&mut rest, "(") { until(&mut rest, ")") } else { Ok(&call[..0]) };
        let arguments = arguments.map_err(|refusal| refusal.at(run.line))?;
        let user = match rest {
            [] => None,
            [word, user] if word.is("AS") && user.class == Class::Text => Some(user),
            _ => return unexpected(rest),
        };
        let values = header.values(arguments).map_err(|refusal| refusal.at(run.line))?;
        refuse_definitions(&header.body)?;
        let program = with_results_of_reads(|keeps_results| {
            let listing = listing(self.text, &routine.ends());
            builder::program(schema, self, header, &values, user, listing, keeps_results)
        })
        .map_err(|refusal| refusal.at(routine.definition[0].line))?;
        Ok(Some(Program { title: format!("{}({})", header.title, spelled(arguments)), ..program }))
    }

    /// Gives the statements of the setup their triggers.
    pub(super) fn add_setup_triggers(&self, recipe: &mut Recipe, findings: &mut Findings) {
        for command in std::mem::take(&mut recipe.setup) {
            let (mut builder, line) = (Builder::for_client(&recipe.schema, self), command.line);
            (builder.line, builder.context.setup_line) = (line, Some(line));
            // Nobody is signed in while the setup runs.
            builder.context.user = written("NULL", &[], line).pop();
            if builder.due(&command.action).is_empty() {
                recipe.setup.push(command);
            } else if let Some(command) = command.into_inner()
                && findings.take(builder.push_statement(command, Vec::new()), line).is_some()
                && let program = builder.finish(false)
                && let Some((_, Step::Send(command, _))) = program.steps.get(1)
            {
                recipe.setup.push(command.clone());
                recipe.setup_programs.push(program);
            }
        }
    }
}

/// Refuses a routine's definition inside a transaction or another routine.
fn refuse_definitions(body: Phrase) -> Read<()> {
    let is_definition =
        |words: &&[Lexeme]| is_any(&words[0], "FUNCTION PROCEDURE") && words[2].is("(");
    let Some([_, name, _]) = body.windows(3).find(is_definition) else { return Ok(()) };
    Err(Refusal::new(
        "Define `{0}` above the first `-- transaction:` line. It needs no such line: `-- run: {0}(…)` calls it.",
        "请在第一行 `-- transaction:` 之前定义 `{0}`。它不需要这样的标记：用 `-- run: {0}(…)` 即可调用。",
        &[&name.text],
    )
    .at(name.line))
}
