//! Judges a repaired program in the worker: a transfer by its four checks, and any other level as a lesson's fix.
//!
//! A report is text in both languages, so the page needs none of the judging code.

mod fix;
mod level;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod level_tests;
mod queue;
mod transfer;

use faultline_arenas::program::{Language, Program};
use faultline_engine::fix::Grade;
use faultline_engine::words::text::with_plain_line_ends;
use faultline_engine::words::{Lang, Text};
use serde::{Deserialize, Serialize};

use crate::json;
use crate::message::Topic;

pub use level::check_titles;
pub(crate) use queue::RepairQueue;

/// A request to judge a program. It replaces only a pending request with the same number.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RepairAsk {
    topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    cancels: bool,
    pub number: u32,
    pub program: String,
    /// The value of a transfer's setting `calls`; empty for all calls.
    pub calls: String,
    /// Whether a transfer is judged only against banks that never refuse.
    pub no_refusals: bool,
    /// The script of the lesson that the program is to fix; empty for a transfer.
    pub lesson: String,
}

impl RepairAsk {
    pub fn new(number: u32, program: &str, language: Language) -> RepairAsk {
        RepairAsk {
            topic: Topic::Repair,
            needs_python: language == Language::Python,
            needs_sql: language == Language::Sql,
            number,
            program: program.to_owned(),
            ..RepairAsk::default()
        }
    }

    /// Writes the request to drop the job `number` without a report.
    pub fn cancel(number: u32) -> String {
        RepairAsk { topic: Topic::Repair, cancels: true, number, ..RepairAsk::default() }.write()
    }

    pub fn write(&self) -> String {
        json::write(self)
    }

    fn begin(&self) -> Box<dyn RepairJob> {
        let text = with_plain_line_ends(&self.program);
        // Calls that are recorded below a program would be judged in place of its source.
        let ask = RepairAsk { program: Program::anew(&text).source().to_owned(), ..self.clone() };
        if ask.lesson.is_empty() { transfer::begin(&ask) } else { fix::begin(&ask) }
    }
}

/// A text in each language, in the order of [`Lang::ALL`].
pub type Translations = [String; Lang::ALL.len()];

fn both(say: impl Fn(Lang) -> String) -> Translations {
    Lang::ALL.map(say)
}

fn translations(text: Text) -> Translations {
    both(|lang| text.say(lang).to_owned())
}

/// The progress or the result of a program's checks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RepairReport {
    pub topic: Topic,
    pub number: u32,
    /// The titles of the checks, in order.
    pub checks: Vec<Translations>,
    /// The number of checks that have passed. The next one is running, has failed, or is undecided.
    pub passed: u32,
    /// The verdict, or `None` while a check is running.
    pub grade: Option<Grade>,
    /// Whether a pass comes with a flaw that costs no money, such as a deadlock.
    pub has_warning: bool,
    /// Whether a failure was found by a check that 0.2.0 lacked, so that a stored program may have passed then.
    pub needs_corrected_check: bool,
    pub headline: Translations,
    /// The cause of a failure, or the meaning of a pass; may be empty.
    pub sentence: Translations,
    /// The cost, bounds and assumptions of a pass, one paragraph each.
    pub notes: Vec<Translations>,
    /// The script of the run that fails or, for a pass, of the run without faults.
    pub run: Option<String>,
    /// The name of the law that `run` breaks.
    pub law: Option<String>,
    pub lines: Vec<LineMark>,
}

/// A line that the failing run passed through.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineMark {
    pub line: u32,
    pub is_blamed: bool,
    /// A note on what happened at the line, such as `times out`; may be empty.
    pub note: Translations,
}

/// The judging of one program.
trait RepairJob {
    /// Works for one time slice. Returns whether there is more to do.
    fn go_on(&mut self) -> bool;

    /// Reports the progress or the result. The caller adds the topic and the number.
    fn report(&self) -> RepairReport;
}

/// A report is a job that needs no work.
impl RepairJob for RepairReport {
    fn go_on(&mut self) -> bool {
        false
    }

    fn report(&self) -> RepairReport {
        self.clone()
    }
}

/// Judges a program without a time limit, and returns the last report.
#[cfg(not(target_arch = "wasm32"))]
pub fn judge(ask: &RepairAsk) -> RepairReport {
    let mut job = ask.begin();
    while job.go_on() {}
    RepairReport { topic: Topic::Repair, number: ask.number, ..job.report() }
}
