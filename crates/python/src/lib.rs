//! Runs a Python program from its start, with the replies that it has had, up to its next call to the outside.
//!
//! The result depends on the replies alone. At the call, [`Paused::state`] tells whether two programs will go on
//! alike: it is a fingerprint of where the program is and of every value that it can still reach.
//!
//! The interpreter does what CPython 3.11 does, or it stops with the call `gap`, which no program can catch. Every
//! `match` on names, arguments or operands ends in a gap; an exception is raised only where CPython raises it too.
//!
//! The interpreter is our own, on ruff's parser, and one pure function: nothing is ever suspended. `foresight` saves
//! most replays of a loop. Whatever Rust keeps across a call must be held (`Interpreter::hold`), or programs that
//! differ get the same state.
//!
//! The page's program does not contain it: `faultline-python` is loaded when there is a program to run.

mod assignments;
mod attributes;
mod builtins;
mod calls;
mod classes;
mod collections;
mod comparisons;
mod coroutines;
mod coverage;
#[cfg(not(target_arch = "wasm32"))]
pub mod cpython;
mod digest;
mod exceptions;
mod expressions;
mod foresight;
mod format;
mod gaps;
mod generators;
mod hints;
mod host;
mod iteration;
mod limits;
mod long;
mod metaclasses;
mod methods;
mod modules;
mod names;
mod nesting;
mod numbers;
mod operators;
pub(crate) mod pasted;
mod program;
mod repr;
mod scopes;
mod statements;
mod strings;
mod subscripts;
mod syntax_errors;
mod table;
mod transfer;
mod value;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use ruff_text_size::TextRange;

pub use faultline_python_calls::{Call, Data, Ending, Paused, Reply};
use foresight::{Foreseen, Guesses};
use program::Program;
use scopes::Env;
use value::Value;

/// Runs a program up to the first call without a reply. The first call of all asks for an order, and so does the
/// one after each order.
pub fn run(text: &str, replies: &[Reply]) -> Paused {
    thread_local! {
        /// The last one: it is run again and again.
        static PROGRAM: RefCell<Option<(Program, Foreseen)>> = const { RefCell::new(None) };
    }
    let known = PROGRAM.take().filter(|(program, _)| program.text == text);
    let (program, mut foreseen) =
        known.unwrap_or_else(|| (Program::new(text), Foreseen::default()));
    let paused = foreseen.find(replies).cloned().unwrap_or_else(|| {
        let (last, guesses) = replay(&program, replies, Guesses::default());
        foreseen.keep(guesses, last)
    });
    PROGRAM.set(Some((program, foreseen)));
    paused
}

/// Runs a program up to the first call without a reply or a guess.
fn replay<'p>(
    program: &'p Program,
    replies: &'p [Reply],
    guesses: Guesses<'p>,
) -> (Paused, Guesses<'p>) {
    let mut interpreter = Interpreter { guesses, ..Interpreter::new(program, replies) };
    let paused = interpreter.serve();
    interpreter.forget();
    (paused, interpreter.guesses)
}

/// Why the statements that follow are not run.
enum Stop<'p> {
    Raise(Value<'p>),
    Return(Value<'p>),
    Break,
    Continue,
    Yield(Box<generators::Suspension<'p>>),
    /// The next call has no reply yet.
    Pause(Box<Paused>),
    Gap(Box<gaps::Gap>),
}

impl Stop<'_> {
    /// Whether `finally` and `__exit__` have a say.
    fn runs_cleanup(&self) -> bool {
        !matches!(self, Stop::Yield(_) | Stop::Pause(_) | Stop::Gap(_))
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
    guesses: Guesses<'p>,
    /// How the last order ended, while no other is under way.
    ended: Option<Ending>,
    /// The statements and expressions that are under way, from the outermost in, each with its file.
    at: Vec<(u8, TextRange)>,
    /// What they have computed so far.
    held: Vec<Value<'p>>,
    /// The variables of the functions that are under way.
    scopes: Vec<Env<'p>>,
    /// The exceptions that a bare `raise` would raise again.
    handling: Vec<Value<'p>>,
    /// The rest of the way to the `yield` where a generator goes on; see [`generators`].
    resuming: Vec<Value<'p>>,
    builtins: Env<'p>,
    modules: BTreeMap<&'static str, Env<'p>>,
    /// The imported names that are not simulated, each with the gap that its first use meets.
    refused: BTreeMap<&'p str, String>,
    /// The names of the functions that were called, by file and offset.
    names: BTreeMap<(u8, u32), Rc<names::Names<'p>>>,
    /// See [`Interpreter::keep`].
    kept: Vec<Value<'p>>,
    /// What is being turned into text, from the outermost in.
    printing: Vec<*const ()>,
    used: limits::Used,
    /// More than 0 while Python calls a method by itself, such as `__eq__`.
    unasked: u32,
    /// More than 0 inside a `__hash__` that a dict or set has called.
    hashing: u32,
    /// Since the last reply.
    printed: String,
    coverage: coverage::Coverage,
    /// Whether the world asks for `transfer(id)` rather than `pay(order)`.
    is_transfer: bool,
    /// The offset of the program's statement that began or returned last.
    last_statement: u32,
    /// The offset of its last `return`, after which a `finally` may have run, and the value if it is a Boolean.
    last_return: (u32, Option<bool>),
}

/// How far the stacks of an [`Interpreter`] reach.
#[derive(Clone, Copy)]
struct Mark {
    at: usize,
    held: usize,
    scopes: usize,
}

impl<'p> Interpreter<'p> {
    fn new(program: &'p Program, replies: &'p [Reply]) -> Interpreter<'p> {
        Interpreter {
            program,
            replies,
            guesses: Guesses::default(),
            ended: None,
            at: Vec::new(),
            held: Vec::new(),
            scopes: Vec::new(),
            handling: Vec::new(),
            resuming: Vec::new(),
            builtins: scopes::Scope::of_module(None, modules::BUILTINS),
            modules: BTreeMap::new(),
            refused: BTreeMap::new(),
            names: BTreeMap::new(),
            kept: Vec::new(),
            printing: Vec::new(),
            used: limits::Used::default(),
            unasked: 0,
            hashing: 0,
            printed: String::new(),
            coverage: coverage::Coverage::default(),
            is_transfer: false,
            last_statement: 0,
            last_return: (0, None),
        }
    }

    fn mark(&self) -> Mark {
        Mark { at: self.at.len(), held: self.held.len(), scopes: self.scopes.len() }
    }

    fn reset(&mut self, mark: Mark) {
        self.at.truncate(mark.at);
        if self.held.len() > mark.held {
            self.held.truncate(mark.held);
        }
        if self.scopes.len() > mark.scopes {
            self.scopes.truncate(mark.scopes);
        }
    }

    /// Makes a value part of the state until the statement or expression under way is done.
    fn hold(&mut self, value: &Value<'p>) {
        self.held.push(value.clone());
    }

    /// The innermost line of the program.
    fn line(&self) -> u32 {
        let innermost = self.at.iter().rev().find(|(file, _)| *file == modules::PROGRAM);
        innermost.map_or(0, |(_, range)| self.program.line_at(range.start().into()))
    }

    /// The file whose code is running.
    fn file(&self) -> u8 {
        self.at.last().map_or(modules::PROGRAM, |(file, _)| *file)
    }
}

#[cfg(test)]
mod tests;
