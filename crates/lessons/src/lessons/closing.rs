//! A lesson's closing challenge: a system that is close to its cure, and a law to break there.
//!
//! `closing.txt` has a script for each, with an empty line between two. Its title is the lesson's id, its task the
//! challenge, its faults a solution, and its `expect` the law. The number of its faults is the par that the page shows.

use super::Lesson;
use crate::engine::Script;
use crate::engine::script::Expectation;
use crate::ledger::Law;
use crate::text::Said;

const SCRIPTS: &str = include_str!("closing.txt");

pub struct Closing {
    pub text: Said,
    pub law: Law,
    pub solution: Script,
}

impl Lesson {
    /// Reads the lesson's closing challenge. Each call parses its script.
    #[doc(hidden)]
    pub fn closing(&self) -> Option<Closing> {
        let title = format!("title {}\n", self.id);
        let solution =
            Script::parse(SCRIPTS.split("\n\n").find(|text| text.starts_with(&title))?).ok()?;
        let Expectation::Law(law, _) = solution.expectations.first()?.what else { return None };
        Some(Closing { text: solution.task.text.first()?.clone(), law, solution })
    }
}
