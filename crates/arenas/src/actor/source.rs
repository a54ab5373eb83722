//! The text of a program that an actor interprets, and the actor's place in it.

use crate::wording::Phrase;

/// The SQL or Python that a node runs.
#[derive(Clone, Debug)]
pub struct Source {
    pub title: Phrase,
    /// Each line with its number in the file.
    pub lines: Vec<(u32, String)>,
}

/// A node's place in its [`Source`].
#[derive(Clone, Debug)]
pub struct Cursor {
    /// The line's number in the file.
    pub line: u32,
    /// Whether that line has yet to run.
    pub is_ready: bool,
    /// The name and value of each Python variable. SQL variables are in each step's `Trail` instead.
    pub values: Vec<(String, String)>,
}
