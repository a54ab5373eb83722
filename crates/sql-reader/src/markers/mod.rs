//! Adds `-- transaction:` and `-- run:` lines to a paste that has none.
//!
//! This is guesswork, so `read` never does it: the user accepts the offer, and its notes name each guess.
//! `layout` finds the transaction, `positional` names its `?` and `$1`, and `examples` chooses the arguments.

mod examples;
mod layout;
mod notes;
mod positional;
mod usage;

use faultline_kernel::text::{Lang, Text};

use super::lexer::{self, Class, Lexeme, Section, is_any};
use super::{Findings, ddl, dump, paste, read, routine};
use examples::Argument;
use faultline_sql::tree::{Engine, MAX_SQL_BYTES, Recipe};

type Statement<'l> = &'l [Lexeme];

/// The most lines that are broken in two. The text is read again for each.
const MOST_BREAKS: usize = 20;

const INVITATION: Text = Text::new(
    "This SQL has no `-- transaction:` or `-- run:` line, so nothing says what runs at the same time.",
    "这段 SQL 没有 `-- transaction:` 和 `-- run:` 标记，无法知道哪些语句要并发执行。",
);
const ACCEPT: Text = Text::new("Add the markers", "添加标记");
const ADDED: Text = Text::new("Markers added. Check these first:", "已添加标记。请先检查：");

/// A paste with markers. Every statement and comment of the paste is still in it.
pub struct Marked {
    pub text: String,
    /// The guesses to check, and what is still missing.
    pub notes: Vec<String>,
    /// The edits, each with the number of its line in `text`.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "the command line prints them"))]
    pub edits: Vec<(usize, String)>,
    refusals: usize,
}

impl Marked {
    /// Marks a paste for the engine that refuses less of it. `None` if it has markers, or nothing to run.
    pub fn of(paste: &str, lang: Lang) -> Option<Marked> {
        let calls = |line: &str| {
            line.starts_with(['-', '#'])
                && lexer::directive(line).is_some_and(|(section, _)| section != Section::Never)
        };
        if paste.len() > MAX_SQL_BYTES || paste.lines().map(str::trim).any(calls) {
            return None;
        }
        let all = Engine::ALL.into_iter().filter_map(|engine| mark(paste, engine, lang));
        all.min_by_key(|marked| marked.refusals)
    }

    /// Writes a line each for the invitation, its button, the notes' title and the notes; then a blank one, and the text.
    pub fn for_page(&self, lang: Lang) -> String {
        let words = [INVITATION, ACCEPT, ADDED].map(|words| words.say(lang)).join("\n");
        format!("{words}\n{}\n\n{}", self.notes.join("\n"), self.text)
    }
}

/// A paste while it is edited. An item of `lines` may grow to several lines, so the lexemes' numbers stay valid.
struct Draft {
    lines: Vec<String>,
    engine: Engine,
    lang: Lang,
    notes: Vec<String>,
}

fn mark(paste: &str, engine: Engine, lang: Lang) -> Option<Marked> {
    dump::check_engine(paste, engine).ok()?;
    let lines = paste.lines().map(str::to_owned).collect();
    let mut draft = Draft { lines, engine, lang, notes: Vec::new() };
    for _ in 0..MOST_BREAKS {
        let (plain, origins) =
            paste::cleaned(&dump::as_sql(&draft.lines.join("\n")).ok()?, engine).ok()?;
        let lexemes = super::respelled(&lexer::lexemes(&plain, engine).ok()?, engine);
        let never = lexemes.iter().position(|lexeme| matches!(lexeme.class, Class::Directive(_)));
        let (lexemes, rules) = lexemes.split_at(never.unwrap_or(lexemes.len()));
        let statements = lexer::statements(lexemes);
        let start = layout::start(&statements, &origins);
        if draft.make_room(lexemes, &statements, start)? {
            continue;
        }
        let (setup, body) = statements.split_at(start);
        let calls = match layout::routine(setup, body, engine) {
            Some(routine) => draft.call_routine(&routine, setup, body)?,
            None => draft.mark_transaction(setup, body, &origins)?,
        };
        match rules.first() {
            Some(rule) => draft.line(rule.line)?.insert_str(0, &format!("{calls}\n")),
            None => draft.lines.push(format!("\n{calls}")),
        }
        return Some(draft.finish(paste));
    }
    None
}

impl Draft {
    fn line(&mut self, number: u32) -> Option<&mut String> {
        self.lines.get_mut((number as usize).checked_sub(1)?)
    }

    /// Reads the tables and rows that `body` needs, as far as they can be read.
    fn tables(&self, setup: &[Statement], body: &[Statement]) -> Recipe {
        let mut lexemes = Vec::new();
        for statement in setup {
            lexemes.extend_from_slice(statement);
            lexemes.push(Lexeme { class: Class::Sign, text: ";".into(), ..statement[0].clone() });
        }
        ddl::setup(
            &routine::Routines::uncalled(&lexemes, self.engine),
            body,
            self.engine,
            &mut Findings::default(),
        )
    }

    /// Puts the marker above `body`, and returns the lines that call it.
    fn mark_transaction(
        &mut self,
        setup: &[Statement],
        body: &[Statement],
        origins: &paste::Origins,
    ) -> Option<String> {
        let (first, name) = (*body.first()?, usage::transaction_name(body)?);
        let named = self.name_placeholders(body)?;
        let named: Vec<Statement> = named.iter().map(Vec::as_slice).collect();
        let (recipe, parameters) = (self.tables(setup, &named), usage::parameters(&named));
        let marker = format!("-- transaction: {name}({})\n", parameters.join(", "));
        let top = self.top_of(first, setup.last().copied(), origins);
        self.line(top)?.insert_str(0, &marker);
        self.note_extent(body);
        let untyped: Vec<_> = parameters.into_iter().map(|name| (name, String::new())).collect();
        let ignored = ddl::IgnoredReference::all(setup, &named, self.engine);
        let arguments = examples::arguments(&untyped, Class::Variable, &named, &recipe, &ignored);
        let calls = self.calls(&name, &arguments);
        self.note_unused_reads(body);
        self.note_missing(setup, body, &recipe);
        Some(calls)
    }

    /// Turns the paste's own calls of a routine into markers and its other queries into comments. Returns the lines that make them two.
    fn call_routine(
        &mut self,
        routine: &routine::Outline,
        setup: &[Statement],
        demo: &[Statement],
    ) -> Option<String> {
        let (calls, looks): (Vec<Statement>, Vec<Statement>) =
            demo.iter().partition(|statement| layout::is_example(statement, setup, self.engine));
        for number in looks.iter().flat_map(|look| look[0].line..=look[look.len() - 1].line) {
            self.line(number)?.insert_str(0, "-- ");
        }
        let body = lexer::statements(&routine.body);
        let recipe = self.tables(setup, &body);
        for call in &calls {
            for number in call[0].line + 1..=call[call.len() - 1].line {
                let more = std::mem::take(self.line(number)?);
                self.line(call[0].line)?.extend([" ", more.trim()]);
            }
            self.line(call[0].line)?.insert_str(0, "-- run: ");
        }
        self.note(notes::ROUTINE, &[&routine.name]);
        let ignored = ddl::IgnoredReference::all(setup, &body, self.engine);
        let more = match calls[..] {
            [] => self.calls(
                &routine.name,
                &examples::arguments(&routine.inputs, Class::Word, &body, &recipe, &ignored),
            ),
            [only] => format!("{}\n", self.line(only[0].line)?),
            _ => String::new(),
        };
        self.note_missing(setup, &body, &recipe);
        Some(more)
    }

    fn calls(&mut self, name: &str, arguments: &[Argument]) -> String {
        self.note_examples(arguments);
        let call = |nth: usize| {
            let values: Vec<_> = arguments.iter().map(|argument| &*argument.values[nth]).collect();
            format!("-- run: {name}({})\n", values.join(", "))
        };
        call(0) + &call(1)
    }

    fn finish(mut self, paste: &str) -> Marked {
        let text = self.lines.join("\n").trim_end().to_owned() + "\n";
        let refusals = read(&text, self.engine).err().map_or(Vec::new(), |first| first.each());
        self.note_refusals(&refusals);
        let is_new = |line: &str| !line.is_empty() && paste.lines().all(|old| old != line);
        let edits = (1..).zip(text.lines()).filter(|(_, line)| is_new(line));
        let edits = edits.map(|(number, line)| (number, line.to_owned())).collect();
        Marked { text, notes: self.notes, edits, refusals: refusals.len() }
    }
}
