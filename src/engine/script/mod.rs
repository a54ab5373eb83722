//! Scripts: runs as text that a person can read and edit. Scenario files, links, golden tests and
//! counterexamples all use it.
//!
//! One statement a line, in this order; only `run` is required:
//!
//! ```text
//! title The lock that expired               the rest of the line
//! zh 过期的锁                                the text above, in another language: `zh` or `en`
//! teaser Two workers charge, Alice pays twice.
//!                                           for the list of lessons; the page then begins with the damage
//! task Who pays, and how often?             what to do, shown with the run; may have several lines
//!
//! run lock/redis                            arena/protocol
//! set fencing off                           a setting of the protocol
//! seed 7                                    for latencies and random waits [default: 1];
//!                                           `least`: always the least value
//! challenge an_order_is_charged_once        others may try to break this law, with faults of their own
//! challenge cure                            others are to cure it: find the settings with which every law holds
//!
//! at 0s submit order 42                     rules: at a time since the start,
//! when worker-a acquires pause worker-a 40s     or right after an event
//! when bank charges #2 crash bank           `#2`: the second time
//!
//! play until quiet                          moves: let the run play …
//! play until worker-a acquires #2
//! play until 60s                            a time since the start
//! play 30s                                  from here
//! play 12 steps
//! +1.5s deliver worker-a -> bank #2         … or do something by hand, after a wait
//! say Now two workers may charge.           stop, and say what this moment means
//! note Ask who has seen this.               for whoever speaks
//! ask believers                             ask what comes next: see below
//!
//! cure set fencing on                       the same faults again, with this change; also `cure run lock/none`,
//!                                           `cure restart 10s` after crashes, and `cure at 5s resume worker-a`
//! play until quiet                          from here on, moves and texts are about the cured run
//! say The bank refuses the older token.
//!
//! expect an_order_is_charged_once broken    or holds, undecided
//! expect worker-a acquires 2 times          without a number: at least once
//! expect order 42 charged 2 times
//! expect balance alice 400.00
//! expect fingerprint 0123456789abcdef       of the last world
//! ```
//!
//! Instructions, for rules and moves alike:
//!
//! ```text
//! deliver worker-a -> bank       drop worker-a -> bank #2       a message in flight [default: #1]
//! duplicate worker-a -> bank     delay worker-a -> bank 3s
//! fire worker-a retry            fire worker-a #1               a timer by name or by number
//! submit order 42                                               a command of the protocol
//! crash redis [keeping 2] [10s]  restart redis                  keeping the first 2 unsynced writes
//! crash transfers sending 1      when it would send its second message from now
//! pause worker-a [40s]           resume worker-a
//! jump redis +10s                jump redis -10s                changes the time of day
//! skew worker-a 2000 [30s]                                      a clock's rate in thousandths
//! cut worker-a -> redis [5s]     heal worker-a -> redis         `<->`: both directions
//! elapse 10s                                                    only lets time pass
//! ```
//!
//! A protocol that runs a program, such as `lock/python`, finds it at the end: after a line `program`, all is the
//! program's, as it stands.
//!
//! A question is about the moment of the next one, or about the end of the run. Its answer is computed:
//!
//! ```text
//! ask charges                                how often the order is charged
//! ask charges How often does Alice pay?      the same in your own words
//! ask balance alice                          what is in an account
//! ask total                                  what is in all accounts together
//! ask believers      ask holder              who believes they hold the lock; who has it on record
//! ask in-doubt       ask reserved            which banks wait for a decision; which have set money aside
//! ask done           ask leaders             which banks have done their part; who takes itself for the leader
//! ask cached                                 the balance in the cache
//! ask reads          ask proposals           how often the database was read; how often replicas have proposed
//! ask notified       ask believer-count      how many workers the lock service notifies; how many believe they hold it
//! ```
//!
//! Or the author writes the choices, and marks the right ones. If none is right, it is a poll:
//!
//! ```text
//! ask What would you do first?
//! choice Try again
//! right Ask the bank what has happened
//! ```
//!
//! Lines that are indented below `say`, `note`, `zh` or `en` belong to its text; an empty line begins a paragraph.
//!
//! A time after `pause`, `crash`, `cut` or `skew` is how long it lasts. A `#` starts a comment, except
//! before a digit (`#2`) and in a text. What can only mean the same is read so: `Run：lock/redis`,
//! `set fencing=off`, `worker-a → bank`, `for 40 seconds`. Printing a [`Script`] drops comments and blank lines; a link
//! keeps the original text.

mod cure;
mod error;
mod expectation;
mod parse;
mod perform;
mod phrase;
mod print;
mod program;
mod spelling;
mod task;
mod view;
mod vocabulary;
mod words;

pub use cure::{Change, Cure};
pub use error::{ErrorKind, Name, ScriptError, ScriptErrors, Section, Want};
pub use perform::{Found, Halt, LawReport, Performance, Unmet, judge};
pub use spelling::words;
pub use task::{About, Choice, Part, Question, Task};
pub use view::View;
pub use vocabulary::{Vocabulary, nearest};

use std::str::FromStr;

use super::instruction::{Move, Rule};
use super::timeline::Timeline;
use crate::catalog::{Entry, Setup};
use crate::kernel::NodeId;
use crate::ledger::{Cents, Law, PaymentId, Verdict};
use crate::text::Said;

pub const MOST_BYTES: usize = 256 * 1024;

pub const MOST_LINES: usize = 10_000;

/// Something and its line in the script. Comparisons ignore the line.
#[derive(Clone, Debug)]
pub struct Lined<T> {
    /// Counted from 1; 0 if it is in no line.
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
    /// `None`: at least once.
    Happens {
        node: NodeId,
        verb: &'static str,
        times: Option<u32>,
    },
    Charged(PaymentId, u32),
    Balance(String, Cents),
    /// The first 64 bits.
    Fingerprint(u64),
}

/// A run as text: a setup, faults, moves and expectations.
///
/// `Display` prints it without comments and blank lines. Comparisons ignore line numbers.
#[derive(Clone, Debug)]
pub struct Script {
    /// One line; may be empty.
    pub title: Said,
    pub task: Task,
    pub setup: Setup,
    pub rules: Vec<Rule>,
    pub moves: Vec<Lined<Move>>,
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
        parse::parse(text, None, own)
    }

    /// Reads a script for another setup than it names: the same faults with another setting or
    /// protocol. The script's own `run`, `set` and `seed` must still be valid.
    pub fn parse_in(text: &str, setup: &Setup) -> Result<Script, ScriptErrors> {
        parse::parse(text, Some(setup), &[setup.entry])
    }

    /// The script that leads to the current step of a timeline. It expects nothing.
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
