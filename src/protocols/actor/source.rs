//! The text of a program that an actor interprets, and the actor's place in it.

use crate::protocols::wording::Phrase;

/// The SQL or Python that a node runs.
#[derive(Clone, Debug)]
pub struct Source {
    pub(crate) title: Phrase,
    /// Each line with its number in the file.
    pub(crate) lines: Vec<(u32, String)>,
}

/// A node's place in its [`Source`].
#[derive(Clone, Debug)]
pub struct Cursor {
    /// The line's number in the file.
    pub(crate) line: u32,
    /// Whether that line has yet to run.
    pub(crate) is_ready: bool,
    /// The variables of Python: name and value. Those of SQL are in each step's `Trail`.
    pub(crate) values: Vec<(String, String)>,
}
