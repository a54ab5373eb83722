//! The programs that wait to be judged. The newest comes first, and each has a time limit.

use faultline_engine::fix::Grade;
use faultline_engine::words::Text;

use super::{RepairAsk, RepairJob, RepairReport, translations};
use crate::json;
use crate::message::Topic;

/// The most work on one program, in milliseconds. A search limits its states, but a program can make each state slow.
const MOST_MS: f64 = 20_000.0;
/// The most that one slice counts, so that a computer's sleep does not use up a program's time.
const LONGEST_SLICE_MS: f64 = 10_000.0;

const TOO_SLOW: Text =
    Text::new("Cannot tell: the checks take too long.", "无法判断：检查耗时太长。");
const SIMPLIFY: Text = Text::new(
    "Look for a long loop, or a counter that keeps growing.",
    "请检查是否有很长的循环，或不断增长的计数器。",
);

#[derive(Default)]
pub(crate) struct RepairQueue {
    pending: Vec<PendingRepair>,
}

struct PendingRepair {
    ask: RepairAsk,
    /// The job, once it has had its first slice.
    job: Option<Box<dyn RepairJob>>,
    spent_ms: f64,
    /// The number of passed checks in the last report.
    reported: Option<u32>,
}

impl RepairQueue {
    pub(crate) fn ask(&mut self, ask: &RepairAsk) {
        self.pending.retain(|pending| pending.ask.number != ask.number);
        if !ask.cancels {
            self.pending.push(PendingRepair {
                ask: ask.clone(),
                job: None,
                spent_ms: 0.0,
                reported: None,
            });
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.pending.is_empty()
    }

    /// Works for `slice_ms`. Returns a report after a job's first slice, after a check has passed, and at the end.
    pub(crate) fn work(&mut self, clock: &dyn Fn() -> f64, slice_ms: f64) -> Option<String> {
        let PendingRepair { ask, job, spent_ms, reported } = self.pending.last_mut()?;
        let begun = clock();
        let job = job.get_or_insert_with(|| ask.begin());
        while job.go_on() && clock() - begun < slice_ms {}
        *spent_ms += (clock() - begun).min(LONGEST_SLICE_MS);
        let mut report = RepairReport { topic: Topic::Repair, number: ask.number, ..job.report() };
        if report.grade.is_none() && *spent_ms >= MOST_MS {
            report.grade = Some(Grade::Undecided);
            report.headline = translations(TOO_SLOW);
            report.sentence = translations(SIMPLIFY);
        }
        if report.grade.is_some() {
            self.pending.pop();
        } else if reported.replace(report.passed) == Some(report.passed) {
            return None;
        }
        Some(json::write(&report))
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use std::cell::Cell;

    use faultline_arenas::program::Language;

    use super::*;
    use crate::Runner;
    use crate::message::FromWorker;

    const KEYED: &str =
        "def transfer(id):\n    north.debit(id)\n    south.credit(id)\n    return True\n";

    fn ask(number: u32, program: &str) -> String {
        RepairAsk { no_refusals: true, ..RepairAsk::new(number, program, Language::Python) }.write()
    }

    /// Returns all reports on `asks`. Each look at the clock takes `tick_ms`.
    fn reports(asks: &[String], tick_ms: f64) -> Vec<RepairReport> {
        let (mut runner, now, mut reports) = (Runner::default(), Cell::new(0.0), Vec::new());
        for ask in asks {
            assert_eq!(runner.ask(ask), None);
        }
        while runner.is_busy() {
            let text = runner.work(|| now.replace(now.get() + tick_ms));
            if let Some(FromWorker::Repair(report)) = text.as_deref().and_then(FromWorker::read) {
                reports.push(report);
            }
        }
        reports
    }

    fn grades(reports: &[RepairReport]) -> Vec<(u32, Grade)> {
        reports.iter().filter_map(|report| Some((report.number, report.grade?))).collect()
    }

    #[test]
    fn each_passed_check_is_reported_once() {
        let reports = reports(&[ask(1, KEYED)], 30.0);
        let running = reports.iter().filter(|report| report.grade.is_none());
        assert!(running.map(|report| report.passed).is_sorted_by(|earlier, later| earlier < later));
        assert!(reports.iter().any(|report| report.passed == 2));
        assert_eq!(grades(&reports), [(1, Grade::Holds)]);
    }

    #[test]
    fn a_request_replaces_or_cancels_only_its_own_number() {
        let asks = [ask(1, KEYED), ask(2, ""), ask(3, KEYED), ask(1, "def"), RepairAsk::cancel(3)];
        assert_eq!(grades(&reports(&asks, 0.0)), [(1, Grade::Broken), (2, Grade::Broken)]);
    }

    #[test]
    fn a_slow_or_huge_program_is_undecided_and_the_next_is_judged() {
        let asks = [ask(1, "def"), ask(2, KEYED), ask(3, &KEYED.repeat(9_000))];
        assert_eq!(
            grades(&reports(&asks, 5_000.0)),
            [(3, Grade::Undecided), (2, Grade::Undecided), (1, Grade::Broken)]
        );
    }
}
