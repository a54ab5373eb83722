//! Mistakes in scripts: where, what, and what to write instead.

use std::fmt;
use std::ops::Range;

use crate::kernel::time::SpanError;
use crate::protocols::settings::SettingError;
use crate::text::Short;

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

impl Want {
    const fn phrase(self) -> &'static str {
        match self {
            Want::Title => "its text",
            Want::Protocol => "a protocol, such as lock/none",
            Want::Setting => "the name of a setting",
            Want::Value => "the setting's value",
            Want::Number => "a number",
            Want::Seed => "a seed: a whole number below 2^64, or least",
            Want::Time => "a time, such as 40s, 250ms or 1.5s",
            Want::SignedTime => "a time with a sign: +10s sets the clock forward, -10s back",
            Want::Node => "the name of a node",
            Want::Verb => "what the node does, such as acquires",
            Want::Arrow => "an arrow with spaces around it: worker-a -> bank",
            Want::AnyArrow => "-> for one direction or <-> for both, with spaces around it",
            Want::Ordinal => "a position such as #2",
            Want::Instruction => "what to do, such as crash worker-a or drop worker-a -> bank",
            Want::Timer => "the name of a timer, or #1 for the node's first",
            Want::Until => {
                "how long to play: 30s, 12 steps, until 60s, until worker-a acquires or until quiet"
            }
            Want::Expectation => {
                "what to expect: a law, an event such as worker-a acquires, or the word order, balance or fingerprint"
            }
            Want::Verdict => "holds, broken or undecided",
            Want::Charged => "the word charged, as in: expect order 42 charged 1 time",
            Want::Times => "the word times",
            Want::Account => "whose account, such as alice",
            Want::Amount => "an amount of money, such as 400.00",
            Want::Fingerprint => "16 hexadecimal digits",
            Want::Question => "what to ask, such as charges or balance alice",
            Want::Law => "the name of a law, such as an_order_is_charged_once",
            Want::Change => "what cures it: set fencing on, run lock/redis or restart 12s",
        }
    }
}

impl Name {
    /// Singular and plural.
    const fn words(self) -> (&'static str, &'static str) {
        match self {
            Name::Protocol => ("protocol", "protocols"),
            Name::Setting => ("setting", "settings"),
            Name::Node => ("node", "nodes"),
            Name::Verb => ("verb", "verbs"),
            Name::Law => ("law", "laws"),
            Name::Instruction => ("instruction", "instructions"),
            Name::Order => ("order", "orders"),
            Name::Account => ("account", "accounts"),
            Name::Question => ("question", "questions"),
        }
    }
}

impl Section {
    const fn phrase(self) -> &'static str {
        match self {
            Section::Title => "the title",
            Section::Run => "the 'run' line",
            Section::Settings => "settings ('set', 'seed')",
            Section::Rules => "rules ('at', 'when')",
            Section::Moves => "moves ('play', 'deliver' and so on)",
            Section::Expectations => "expectations ('expect')",
        }
    }
}

impl fmt::Display for ErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(text) = self.about_fix_it() {
            return f.write_str(text.en);
        }
        match self {
            ErrorKind::TooLarge { bytes } => write!(
                f,
                "the script has {bytes} bytes, and the limit is {}",
                super::MOST_BYTES
            ),
            ErrorKind::TooManyLines => {
                write!(f, "the script has more than {} lines, which is the limit", super::MOST_LINES)
            }
            ErrorKind::Expected { want, found } if found.is_empty() => {
                write!(f, "the line is incomplete; add {}", want.phrase())
            }
            ErrorKind::Expected { want: Want::Title, found } if found.starts_with('[') => {
                write!(f, "{} is not a valid name; begin with a letter, and use only a-z, 0-9 and -", Short(found))
            }
            ErrorKind::Expected { want, found } => {
                write!(f, "'{}' is not valid here; write {}", Short(found), want.phrase())
            }
            ErrorKind::Extra { word } => write!(
                f,
                "nothing more is expected here; remove '{0}', or start a comment with '# '",
                Short(word)
            ),
            ErrorKind::Unknown { name, word, known, nearest } => {
                let (one, many) = name.words();
                write!(f, "there is no {one} '{}'.", Short(word))?;
                if let Some(nearest) = nearest {
                    write!(f, " Did you mean '{nearest}'?")?;
                    if *name == Name::Protocol {
                        return Ok(());
                    }
                }
                if known.is_empty() {
                    write!(f, " There are no {many} here; remove the line")
                } else {
                    write!(f, " The {many} are: {}", known.join(", "))
                }
            }
            ErrorKind::Setting(error) => write!(f, "{error}"),
            ErrorKind::Time(error) => write!(f, "{error}"),
            ErrorKind::Number { word, least, most } => {
                write!(f, "'{}' is not valid here; write a number from {least} to {most}", Short(word))
            }
            ErrorKind::Repeated { what, first } if what.starts_with('[') => {
                write!(f, "line {first} already has the name {}; choose another", Short(what))
            }
            ErrorKind::Repeated { what, first } => {
                write!(f, "line {first} already sets '{what}'; remove one of the two")
            }
            ErrorKind::Misplaced { section, after } => write!(
                f,
                "{} must come before {}; move the line up",
                section.phrase(),
                after.phrase()
            ),
            ErrorKind::NoProgram => f.write_str(
                "this protocol runs no program; write 'run lock/python', or remove everything from here on",
            ),
            ErrorKind::Follows { line } => {
                write!(f, "this belongs directly below a line that begins with '{line}'; move it there")
            }
            ErrorKind::NoRun => f.write_str(
                "the script does not say what to run; start with a line such as 'run lock/none' (only a title and a task may come first)",
            ),
        }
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
