//! A lesson's closing challenge: a system that is close to its cure, and a law to break there.
//!
//! `closing.txt` has one script per challenge, separated by empty lines. A script's title is the
//! lesson's id, its task is the challenge, its faults are a solution, and its `expect` names the
//! law. The page shows the number of faults as par.

use std::sync::OnceLock;

use faultline_arenas::ledger::Law;
use faultline_engine::Script;
use faultline_engine::script::Expectation;
use faultline_kernel::text::Said;

use crate::Lesson;

/// The challenges' scripts. The page gets them with `lessons.txt` instead.
const BUILT_IN: &str = if cfg!(all(target_arch = "wasm32", feature = "browser")) {
    ""
} else {
    include_str!("closing.txt")
};

static LOADED: OnceLock<&str> = OnceLock::new();

/// Keeps `closing.txt` from among `texts`. Only the first call has an effect.
pub fn load(texts: &'static str) {
    if let Some(text) = texts.split('\x0c').find_map(|file| file.strip_prefix("closing.txt\n")) {
        LOADED.get_or_init(|| text);
    }
}

pub struct Closing {
    pub text: Said,
    pub law: Law,
    pub solution: Script,
}

impl Lesson {
    /// Reads the lesson's closing challenge. Each call parses its script.
    pub fn closing(&self) -> Option<Closing> {
        let title = format!("title {}\n", self.id);
        let scripts = LOADED.get().copied().unwrap_or(BUILT_IN);
        let solution =
            Script::parse(scripts.split("\n\n").find(|text| text.starts_with(&title))?).ok()?;
        let Expectation::Law(law, _) = solution.expectations.first()?.what else { return None };
        Some(Closing { text: solution.task.text.first()?.clone(), law, solution })
    }
}
