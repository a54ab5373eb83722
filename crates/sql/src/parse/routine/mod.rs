//! Stored functions and procedures that a `-- run:` line calls.
//!
//! A routine becomes the same steps as a `-- transaction:`, with the `BEGIN`, `SAVEPOINT` and `COMMIT`
//! that its server implies. `header` and `syntax` read it. `builder` lowers it, with `variables`,
//! `value`, `sql` and `handlers`.

mod builder;
mod condition;
mod handlers;
mod header;
mod phrase;
mod sql;
mod syntax;
mod unread;
mod value;
mod variables;

use faultline_kernel::text::Short;

use super::lexer::{self, Lexeme, Section, spelled};
use super::tree::{Engine, Program, Refusal, Schema};
use super::{Part, Read, compound, listing, program, refuse, unmodelled};
use header::{Header, routine_name, title};
use phrase::{Phrase, begins, eat, is_any, lexed, name_of, unexpected, until};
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

/// Splits a `-- run:` line into the name and what follows it.
fn invoked(head: &Lexeme, engine: Engine) -> Option<(String, Vec<Lexeme>)> {
    let lexemes = lexed(&head.text, head.line, engine).ok()?;
    let mut rest = *lexer::statements(&lexemes).first()?;
    ["SELECT * FROM", "SELECT", "CALL"].iter().any(|words| eat(&mut rest, words));
    Some((routine_name(&mut rest).ok()?, rest.to_vec()))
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

/// The routines of a file.
pub(super) struct Routines<'l> {
    setup: Phrase<'l>,
    definitions: Vec<(String, Phrase<'l>)>,
    /// Those that a `-- run:` line calls, each with its definition.
    called: Vec<(Header<'l>, Phrase<'l>)>,
}

impl<'l> Routines<'l> {
    pub(super) fn uncalled(setup: Phrase<'l>) -> Self {
        let definitions = lexer::statements(setup).into_iter().filter_map(defined).collect();
        Routines { setup, definitions, called: Vec::new() }
    }

    pub(super) fn read(setup: Phrase<'l>, parts: &[Part], engine: Engine) -> Read<Self> {
        let mut routines = Routines::uncalled(setup);
        let of = |section| parts.iter().filter(move |part| part.section == section);
        let mut taken = Vec::new();
        for part in of(Section::Transaction) {
            routines.refuse_calls(part.body)?;
            taken.extend(program::signature(part.head, engine).map(|(name, _)| name));
        }
        for (name, _) in of(Section::Run).filter_map(|part| invoked(part.head, engine)) {
            if !taken.contains(&name)
                && let Some(definition) = routines.definition(&name)?
            {
                let header = Header::read(definition, engine)
                    .map_err(|refusal| refusal.at(definition[0].line))?;
                routines.called.push((header, definition));
                taken.push(name);
            }
        }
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

    fn names(&self) -> impl Iterator<Item = &str> {
        self.definitions.iter().map(|(name, _)| name.as_str())
    }

    pub(super) fn called(&self) -> impl Iterator<Item = &str> {
        self.called.iter().map(|(header, _)| header.title)
    }

    pub(super) fn called_definitions(&self) -> impl Iterator<Item = (&str, Phrase<'l>)> {
        self.called.iter().map(|(header, definition)| (header.name.as_str(), *definition))
    }

    /// Lists the text of the called routines, which decides what the setup must keep.
    pub(super) fn statements(&self) -> impl Iterator<Item = Phrase<'_>> {
        self.called.iter().flat_map(|(header, _)| {
            let types = header.parameters.iter().map(|parameter| parameter.of_type);
            types.filter(|of_type| !of_type.is_empty()).chain(lexer::statements(&header.body))
        })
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

    /// Refuses a routine's call or definition inside a transaction or another routine.
    fn refuse_calls(&self, body: Phrase) -> Read<()> {
        for words in body.windows(3).filter(|words| words[2].is("(") && !words[0].is("INTO")) {
            let name = name_of(&words[1]).unwrap_or_default();
            let refusal = if is_any(&words[0], "FUNCTION PROCEDURE") {
                refuse(
                    "Define `{0}` above the first `-- transaction:` line. It needs no such line: `-- run: {0}(…)` calls it.",
                    "请在第一行 `-- transaction:` 之前定义 `{0}`。它不需要这样的标记：用 `-- run: {0}(…)` 即可调用。",
                    &[&words[1].text],
                )
            } else if self.names().any(|known| known == name) {
                refuse(
                    "A call of `{0}` is not modelled here. Call it with `-- run: {0}(…)`, or put its statements in this place.",
                    "模型不支持在这里调用 `{0}`。请用 `-- run: {0}(…)` 调用它，或把它的语句直接写在这里。",
                    &[&words[1].text],
                )
            } else {
                continue;
            };
            return refusal.map_err(|refusal| refusal.at(words[1].line));
        }
        Ok(())
    }

    /// Tells whether a statement of the setup only calls a routine that a `-- run:` line calls too.
    fn is_example(&self, mut statement: Phrase) -> bool {
        ["SELECT * FROM", "SELECT", "CALL"].iter().any(|words| eat(&mut statement, words))
            && routine_name(&mut statement)
                .is_ok_and(|name| self.called.iter().any(|it| it.0.name == name))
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
                    self.called.iter().all(|(header, _)| header.name != name)
                })
            {
                kept.extend_from_slice(statement);
            }
        }
        kept
    }

    /// Lowers a `-- run:` line; `None` if it calls no routine.
    pub(super) fn program(
        &self,
        schema: &Schema,
        text: &str,
        run: &Lexeme,
    ) -> Read<Option<Program>> {
        let Some((name, call)) = invoked(run, schema.engine) else { return Ok(None) };
        let Some((header, definition)) = self.called.iter().find(|(header, _)| header.name == name)
        else {
            return Ok(None);
        };
        let mut rest = &call[..];
        let arguments = if eat(&mut rest, "(") { until(&mut rest, ")") } else { Ok(&call[..0]) };
        let arguments = arguments.map_err(|refusal| refusal.at(run.line))?;
        if !rest.is_empty() {
            return unexpected(rest);
        }
        let values = header.values(arguments).map_err(|refusal| refusal.at(run.line))?;
        self.refuse_calls(&header.body)?;
        let mut program = builder::program(schema, self.setup, header, &values)
            .map_err(|refusal| refusal.at(definition[0].line))?;
        program.title = format!("{}({})", header.title, spelled(arguments));
        let end = definition.iter().chain(&header.body).max_by_key(|lexeme| lexeme.line);
        let ends: Vec<Lexeme> = definition.first().into_iter().chain(end).cloned().collect();
        program.listing = listing(text, &ends);
        Ok(Some(program))
    }
}
