//! Mistakes in scripts: where, what, and what to write instead.

mod message;

use std::fmt;
use std::ops::Range;

use crate::kernel::time::SpanError;
use crate::protocols::settings::SettingError;
use crate::text::Lang;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// Counted from 1.
    pub line: u32,
    /// In characters, from 1; the end is not included.
    pub columns: Range<u32>,
    pub kind: ErrorKind,
}

/// In the order of lines; never empty.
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
        /// Empty at the end of a line. The name of a part, question or choice stands in its brackets.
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
    Time(SpanError),
    Number {
        word: String,
        least: u64,
        most: u64,
    },
    Repeated {
        /// A setting, or a name in its brackets.
        what: String,
        /// The line that has it first.
        first: u32,
    },
    /// A line belongs further up.
    Misplaced {
        section: Section,
        after: Section,
    },
    /// It belongs directly below such a line, or Fix it needs one.
    Follows {
        line: &'static str,
    },
    NoRun,
    /// The protocol has workers of its own.
    NoProgram,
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
    /// `->`.
    Arrow,
    /// `->` or `<->`.
    AnyArrow,
    /// `#2`.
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
    /// What a script can ask.
    Question,
    Law,
    /// What a cure does.
    Change,
}

/// What a word should name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Name {
    Protocol,
    Setting,
    Node,
    Verb,
    Law,
    /// Also a command of the protocol.
    Instruction,
    Order,
    Account,
    Question,
}

/// In the order of a script.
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
