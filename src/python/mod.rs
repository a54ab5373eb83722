//! Runs a Python program from its start, with the replies that it has had, up to its next call to the outside.
//!
//! Nothing is saved but the replies. At the call, [`Paused::state`] tells whether two programs will go on
//! alike: it is a fingerprint of where the program is and of every value that it can still reach.

mod builtins;
pub mod call;
mod calls;
mod classes;
mod coverage;
mod digest;
mod exceptions;
mod expressions;
mod format;
mod generators;
mod hints;
mod host;
mod limits;
mod methods;
mod modules;
mod names;
mod nesting;
mod operators;
pub(crate) mod pasted;
mod statements;
mod value;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use ruff_python_ast::Stmt;
use ruff_text_size::TextRange;

pub use call::{Call, Data, Ending, Paused, Reply};
use generators::Consuming;
use value::{Env, Value};

/// Runs a program up to the first call without a reply. The first call of all asks for an order, and so does the
/// one after each order.
pub fn run(text: &str, replies: &[Reply]) -> Paused {
    thread_local! {
        /// The last one: it is run again and again.
        static PROGRAM: RefCell<Option<Rc<Program>>> = const { RefCell::new(None) };
    }
    let known = PROGRAM.take().filter(|program| program.text == text);
    let program = known.unwrap_or_else(|| Rc::new(Program::new(text)));
    PROGRAM.set(Some(Rc::clone(&program)));
    let mut interpreter = Interpreter::new(&program, replies);
    let paused = interpreter.serve();
    interpreter.forget();
    paused
}

struct Program {
    text: String,
    body: Result<Vec<Stmt>, SyntaxError>,
}

struct SyntaxError {
    why: String,
    line: u32,
}

impl Program {
    fn new(text: &str) -> Program {
        Program { text: text.into(), body: read(text) }
    }
}

fn read(text: &str) -> Result<Vec<Stmt>, SyntaxError> {
    if let Some(line) = nesting::too_deep(text) {
        let why = "this is nested too deeply: put parts of it into variables or functions".into();
        return Err(SyntaxError { why, line });
    }
    let parsed = ruff_python_parser::parse_module(text).map_err(|error| {
        let at = usize::from(error.location.start());
        let line = line_at(text, at);
        let rest = text.get(at..).and_then(|rest| rest.lines().next()).unwrap_or_default();
        let foreign = rest.chars().find_map(|sign| Some((sign, hints::instead_of_sign(sign)?)));
        let why = match foreign {
            Some((sign, instead)) => format!("type '{instead}' instead of '{sign}'"),
            None => error.error.to_string(),
        };
        SyntaxError { why, line }
    })?;
    Ok(parsed.into_syntax().body.into_iter().collect())
}

/// Lines count from 1.
fn line_at(text: &str, offset: usize) -> u32 {
    1 + text.bytes().take(offset).filter(|byte| *byte == b'\n').count() as u32
}

/// Why the statements that follow are not run.
#[derive(Clone)]
enum Stop<'p> {
    Raise(Value<'p>),
    Return(Value<'p>),
    Break,
    Continue,
    /// The loop over a generator was left, and so is the generator.
    Close(Box<Stop<'p>>),
    /// The next call has no reply yet.
    Pause,
    /// It would never end, so no `finally` runs either.
    Endless {
        line: u32,
        limit: limits::Limit,
    },
}

impl Stop<'_> {
    /// Whether `except`, `finally` and `__exit__` have a say.
    fn runs_cleanup(&self) -> bool {
        !matches!(self, Stop::Pause | Stop::Endless { .. })
    }
}

type Run<'p, T = Value<'p>> = Result<T, Stop<'p>>;

/// One run of a program.
///
/// Python's own stack is Rust's here, and cannot be looked at. So whatever a function still needs after it has
/// run a piece of the program, it [holds](Interpreter::hold): else two different states would count as one.
struct Interpreter<'p> {
    program: &'p Program,
    replies: &'p [Reply],
    /// The statements and expressions that are under way, from the outermost in. File 0 is the program.
    at: Vec<(u8, TextRange)>,
    /// What they have computed so far.
    held: Vec<Value<'p>>,
    /// The variables of the functions that are under way.
    scopes: Vec<Env<'p>>,
    /// Who uses the generators that are under way.
    consumers: Vec<Consuming<'p>>,
    /// The exceptions whose `except` is under way.
    handling: Vec<Value<'p>>,
    builtins: Env<'p>,
    modules: BTreeMap<&'static str, Env<'p>>,
    /// Scopes that a function refers to. They may refer to the function, and would never be freed.
    closures: Vec<Env<'p>>,
    /// See [`Interpreter::keep`].
    kept: Vec<Value<'p>>,
    /// What is being turned into text, from the outermost in.
    printing: Vec<*const ()>,
    /// Since the last reply; see [`Interpreter::spend`].
    steps: usize,
    steps_of_all: usize,
    /// Turns of loops and calls since the last reply.
    turns: usize,
    /// More than 0 while Python calls a method by itself, such as `__eq__`.
    unasked: u32,
    /// Since the last reply.
    printed: String,
    coverage: coverage::Coverage,
    /// At the call without a reply.
    paused: Option<Paused>,
}

/// How far the stacks of an [`Interpreter`] reach.
#[derive(Clone, Copy)]
struct Mark {
    at: usize,
    held: usize,
    scopes: usize,
}

impl<'p> Interpreter<'p> {
    fn mark(&self) -> Mark {
        Mark { at: self.at.len(), held: self.held.len(), scopes: self.scopes.len() }
    }

    fn reset(&mut self, mark: Mark) {
        self.at.truncate(mark.at);
        self.held.truncate(mark.held);
        self.scopes.truncate(mark.scopes);
    }

    /// Makes a value part of the state until the statement or expression under way is done.
    fn hold(&mut self, value: &Value<'p>) {
        self.held.push(value.clone());
    }

    /// The innermost line of the program.
    fn line(&self) -> u32 {
        let innermost = self.at.iter().rev().find(|(file, _)| *file == 0);
        innermost.map_or(0, |(_, range)| line_at(&self.program.text, range.start().into()))
    }
}

#[cfg(test)]
mod tests;
