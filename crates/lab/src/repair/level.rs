//! Turns a level of Repair the code into a request for the worker.

use faultline_engine::words::Text;
use faultline_engine::words::repair::CHECKS;
use faultline_lessons::levels::Level;

use super::{RepairAsk, fix};

impl RepairAsk {
    /// Creates the request to judge `program` as a solution to `level`.
    pub fn for_level(number: u32, level: &Level, program: &str) -> RepairAsk {
        let mut ask = RepairAsk::new(number, program, level.language);
        if level.is_transfer() {
            ask.calls = level.calls.into();
            ask.no_refusals = !level.has_refusals;
        } else if let Some(lesson) = faultline_lessons::find(level.lesson) {
            ask.lesson = lesson.source.to_string();
        }
        ask
    }
}

/// Lists the titles of a level's checks, as its reports will have them.
pub fn check_titles(level: &Level) -> Vec<Text> {
    let [no_faults, _, one_fault, two_faults] = CHECKS;
    if !level.is_transfer() {
        fix::CHECKS.into()
    } else if level.has_refusals {
        CHECKS.into()
    } else {
        vec![no_faults, one_fault, two_faults]
    }
}
