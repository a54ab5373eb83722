//! A lesson's closing challenge: a system that is close to its cure, and a law to break there.
//!
//! `closing.txt` has one script per challenge, separated by empty lines. A script's title is the
//! lesson's id, its task is the challenge, its faults are a solution, and its `expect` names the
//! law. The page shows the number of faults as par.

use faultline_engine::Script;
use faultline_engine::script::Expectation;
use faultline_kernel::text::Said;
use faultline_protocols::ledger::Law;

use crate::Lesson;

const SCRIPTS: &str = include_str!("closing.txt");

pub struct Closing {
    pub text: Said,
    pub law: Law,
    pub solution: Script,
}

impl Lesson {
    /// Reads the lesson's closing challenge. Each call parses its script.
    pub fn closing(&self) -> Option<Closing> {
        let title = format!("title {}\n", self.id);
        let solution =
            Script::parse(SCRIPTS.split("\n\n").find(|text| text.starts_with(&title))?).ok()?;
        let Expectation::Law(law, _) = solution.expectations.first()?.what else { return None };
        Some(Closing { text: solution.task.text.first()?.clone(), law, solution })
    }
}
