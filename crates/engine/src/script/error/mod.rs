//! Mistakes in scripts: where, what, and what to write instead.

mod message;

use std::fmt;
use std::ops::Range;

use faultline_arenas::settings::{LogsError, SettingError};
use faultline_kernel::text::Lang;
use faultline_kernel::time::SpanError;

use crate::own_names::NameError;

/// A mistake in a script's text, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The line number, counted from 1.
    pub line: u32,
    /// The columns of the mistake, in characters from 1. The end is exclusive.
    pub columns: Range<u32>,
    /// The kind of mistake, with its details.
    pub kind: ErrorKind,
}

/// A non-empty list of errors, sorted by line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptErrors(pub Vec<ScriptError>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    TooLarge {
        bytes: usize,
    },
    TooManyLines,
    Expected {
        want: Want,
        /// The word that was found, or an empty string at the end of a line. The name of a part, question or choice
        /// includes its brackets.
        found: String,
    },
    /// The line should end before this word.
    Extra {
        word: String,
    },
    Unknown {
        name: Name,
        word: String,
        known: Vec<String>,
        nearest: Option<String>,
    },
    Setting(SettingError),
    OwnName(NameError),
    Logs(LogsError),
    Time(SpanError),
    Number {
        word: String,
        least: u64,
        most: u64,
    },
    Repeated {
        /// The repeated setting, or the repeated name with its brackets.
        what: String,
        /// The line of the first occurrence.
        first: u32,
    },
    /// A line belongs further up.
    Misplaced {
        section: Section,
        after: Section,
    },
    /// The line must come directly below one that begins with `line`. Also used for mistakes in a lesson's Fix it.
    Follows {
        line: &'static str,
    },
    NoRun,
    /// The script has a program, but its protocol does not run programs.
    NoProgram,
    /// The script gives logs, but its protocol cannot start from them.
    NoLogs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Want {
    Title,
    Protocol,
    Setting,
    Value,
    Number,
    Seed,
    Time,
    SignedTime,
    Node,
    Verb,
    /// The arrow `->`.
    Arrow,
    /// The arrow `->` or `<->`.
    AnyArrow,
    /// A position, such as `#2`.
    Ordinal,
    Instruction,
    Timer,
    Until,
    Expectation,
    Verdict,
    Charged,
    Times,
    Account,
    Amount,
    /// 16 hexadecimal digits.
    Fingerprint,
    /// The subject of a question, such as `charges`.
    Question,
    Law,
    /// The change that a cure makes, such as `set fencing on`.
    Change,
    OwnName,
}

/// The kind of thing that a word was expected to name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Name {
    Protocol,
    Setting,
    Node,
    Verb,
    Law,
    /// A built-in instruction, or a command of the protocol.
    Instruction,
    Order,
    Account,
    Question,
    /// Our name of a machine, a customer or a request.
    Nameable,
    Replica,
}

/// A section of a script. Sections must appear in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Section {
    Title,
    Run,
    Settings,
    Rules,
    Moves,
    Expectations,
}

impl fmt::Display for ErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Lang::En))
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Range { start, end } = self.columns;
        if end > start + 1 {
            write!(f, "line {}, columns {start}-{}: {}", self.line, end - 1, self.kind)
        } else {
            write!(f, "line {}, column {start}: {}", self.line, self.kind)
        }
    }
}

impl fmt::Display for ScriptErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, error) in self.0.iter().enumerate() {
            let newline = if at == 0 { "" } else { "\n" };
            write!(f, "{newline}{error}")?;
        }
        Ok(())
    }
}

impl std::error::Error for ScriptError {}

impl std::error::Error for ScriptErrors {}
