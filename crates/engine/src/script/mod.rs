//! Scripts: runs as text that a person can read and edit. Scenario files, links, golden tests and
//! counterexamples all use it.
//!
//! `docs/scripts.md` describes the language. Begin with [`Script::parse`] and [`Script::play`].
//!
//! A run is saved as a script: its setup, rules that wait for a time or an event, and moves. The editor and the session
//! hold the same text. A script that is no longer valid for its protocol opens in the editor, with the error.

#[cfg(not(target_arch = "wasm32"))]
mod aftermath;
mod cure;
mod error;
mod expectation;
pub mod fix_it;
mod layout;
mod log_lines;
mod moves;
mod name_lines;
mod names;
mod omission;
mod parse;
mod perform;
mod phrase;
mod print;
mod program;
mod replay_line;
mod sequel;
mod show;
mod spelling;
mod task;
mod try_kind;
mod variation;
mod view;
mod vocabulary;
mod words;

use std::str::FromStr;

use faultline_arenas::ledger::{Cents, Law, PaymentId, Verdict};
use faultline_kernel::NodeId;
use faultline_kernel::text::Said;

use crate::catalog::{Entry, Setup};
use crate::run::instruction::{Move, Rule};
use crate::run::timeline::Timeline;

pub(crate) use cure::changed;
pub use cure::{Change, Cure};
pub use error::{ErrorKind, Name, ScriptError, ScriptErrors, Section, Want};
pub use fix_it::{Fix, FixIt, FixableScript};
pub use layout::{Owner, Statement};
pub use log_lines::log_lines;
pub use names::PartNames;
pub use omission::Omission;
pub use perform::{Found, Halt, LawReport, Performance, Unmet, judge};
pub use show::Show;
pub use spelling::words;
pub use task::{About, Choice, Part, Question, Task};
pub use try_kind::TryKind;
pub use variation::{Variation, VariationUse};
pub use view::View;
pub use vocabulary::{Vocabulary, nearest};

pub const MOST_BYTES: usize = 256 * 1024;

pub const MOST_LINES: usize = 10_000;

/// A value with its line number in the script. Comparisons ignore the line.
#[derive(Clone, Debug)]
pub struct Lined<T> {
    /// The line number, counted from 1, or 0 if the value does not come from a script's text.
    pub line: u32,
    pub what: T,
}

impl<T: PartialEq> PartialEq for Lined<T> {
    fn eq(&self, other: &Self) -> bool {
        self.what == other.what
    }
}

impl<T: Eq> Eq for Lined<T> {}

/// An `expect` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expectation {
    Law(Law, Verdict),
    /// An event happens exactly `times` times, or at least once if that is `None`.
    Happens {
        node: NodeId,
        verb: &'static str,
        times: Option<u32>,
    },
    Charged(PaymentId, u32),
    Balance(String, Cents),
    /// The first 64 bits of the final world's fingerprint.
    Fingerprint(u64),
}

/// A run as text: a setup, faults, moves and expectations.
///
/// `Display` prints it without comments, blank lines, the names of parts, Fix it and further runs.
/// Comparisons ignore line numbers.
#[derive(Clone, Debug)]
pub struct Script {
    /// The title, as a single line; may be empty.
    pub title: Said,
    /// The texts and the challenge that make the script a lesson. They are empty in a plain script.
    pub task: Task,
    /// The protocol, its settings and the seed.
    pub setup: Setup,
    /// The instructions that wait for a time or an event, such as `when worker-a acquires pause worker-a 40s`.
    pub rules: Vec<Rule>,
    /// The lines that drive the run, in order, such as `play until quiet`.
    pub moves: Vec<Lined<Move>>,
    /// The `expect` lines, which are checked after the last move.
    pub expectations: Vec<Lined<Expectation>>,
}

impl PartialEq for Script {
    fn eq(&self, other: &Script) -> bool {
        let same = |(one, other): (&Rule, &Rule)| {
            (one.trigger, &one.instruction, one.lasts)
                == (other.trigger, &other.instruction, other.lasts)
        };
        self.title == other.title
            && self.task == other.task
            && self.setup == other.setup
            && self.rules.len() == other.rules.len()
            && self.rules.iter().zip(&other.rules).all(same)
            && self.moves == other.moves
            && self.expectations == other.expectations
    }
}

impl Eq for Script {}

impl Script {
    /// Reads a script for a built-in protocol. Reports up to a hundred mistakes at once.
    pub fn parse(text: &str) -> Result<Script, ScriptErrors> {
        Script::parse_with(text, &[])
    }

    /// Reads a script whose `run` line may also name one of your `own` protocols. They take
    /// precedence over built-in ones of the same name. `cure run` knows only the built-in ones.
    pub fn parse_with(text: &str, own: &[&'static Entry]) -> Result<Script, ScriptErrors> {
        parse::parse(text, None, own).map(|(read, _)| read.script)
    }

    /// Parses a script and replaces its setup with `setup`, to play the same faults with another setting or protocol.
    /// The script's own `run`, `set` and `seed` must still be valid.
    pub fn parse_in(text: &str, setup: &Setup) -> Result<Script, ScriptErrors> {
        parse::parse(text, Some(setup), &[setup.entry]).map(|(read, _)| read.script)
    }

    /// Creates a script, without expectations, that reproduces `timeline` up to its current step.
    pub fn of(timeline: &Timeline, title: &str) -> Script {
        let (setup, rules) = (timeline.setup().clone(), timeline.rules().to_vec());
        let mut script = Script::new(setup, rules, timeline.moves(timeline.position()));
        script.title = title.split_whitespace().collect::<Vec<_>>().join(" ").as_str().into();
        script.with_line_numbers()
    }

    /// Numbers the lines, by printing the script and reading it back.
    pub(crate) fn with_line_numbers(self) -> Script {
        Script::parse_with(&self.to_string(), &[self.setup.entry]).unwrap_or(self)
    }

    /// Makes a script without texts or expectations.
    pub fn new(setup: Setup, rules: Vec<Rule>, moves: Vec<Move>) -> Script {
        let moves = moves.into_iter().map(|what| Lined { line: 0, what }).collect();
        let (title, task, expectations) = (Said::default(), Task::default(), Vec::new());
        Script { title, task, setup, rules, moves, expectations }
    }
}

impl FromStr for Script {
    type Err = ScriptErrors;

    fn from_str(text: &str) -> Result<Script, ScriptErrors> {
        Script::parse(text)
    }
}
