//! Requests pending verdicts from the worker, one at a time.

use faultline_lab::fix::FixAsk;
use faultline_lab::message::{FromWorker, Topic};
use faultline_player::base::jobs::{Job, WorkerNews};

use super::attempts::{Attempt, Subject};
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;

/// The page's side of the trial that the worker runs.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Judging {
    pub(super) job: Option<Job>,
    case: Option<Case>,
    /// The number of states that the search has visited so far.
    pub(super) states: u64,
    /// Whether the worker could not be started. Nothing is asked then until the learner tries again.
    pub(super) has_failed: bool,
}

/// An attempt whose last round is being judged.
#[derive(Clone, PartialEq)]
struct Case {
    subject: Subject,
    attempt: Attempt,
}

impl RunScreen {
    /// Requests the next pending verdict of the open Fix it, starting with the fix on the stage.
    pub(crate) fn judge_next(&mut self, cx: &mut SectionCx) {
        if self.judging.has_failed {
            return;
        }
        let Some(attempts) = self.attempts(cx) else { return };
        let mut in_turn = attempts.on_stage().into_iter().chain(&attempts.tried);
        let is_awaited = |attempt: &&Attempt| {
            attempt.rounds.last() == Some(&None) && !attempts.retired.contains(&attempt.name)
        };
        let Some(attempt) = in_turn.find(is_awaited) else {
            return cx.jobs.prepare(Topic::Fix);
        };
        let case = Some(Case { subject: attempts.subject.clone(), attempt: attempt.clone() });
        if case != self.judging.case || self.judging.job.is_none_or(|job| cx.jobs.is_replaced(job))
        {
            let (attempt, run) = (attempt.clone(), self.run(cx).clone());
            let Some(lesson_state) = run.lesson_state() else { return };
            let job = attempt.setup(&lesson_state).map(|setup| {
                let (source, is_harder) = (&lesson_state.lesson().source, attempt.rounds.len() > 1);
                cx.jobs.start(Topic::Fix, &|number| {
                    FixAsk::judge(number, source, &attempt.name, &setup, is_harder)
                })
            });
            self.judging = Judging { job, case, ..Judging::default() };
        }
    }

    /// Returns the number of states that the search has visited, or `None` if the worker could not be started.
    pub(crate) fn judged_states(&self) -> Option<u64> {
        (!self.judging.has_failed).then_some(self.judging.states)
    }

    /// Handles a report from the worker. The user may have left its lesson since the request.
    pub(crate) fn receive_fix_report(&mut self, cx: &mut SectionCx, news: WorkerNews) {
        let report = match news {
            Some(FromWorker::Fix(report))
                if self.judging.job.is_some_and(|job| job.number == report.number) =>
            {
                report
            }
            Some(_) => return,
            None => return self.judging = Judging { has_failed: true, ..Judging::default() },
        };
        self.judging.states = report.states;
        if report.verdict.is_some()
            && let Some(Case { subject, attempt }) = self.judging.case.take()
            && let Some(attempts) = cx.progress.fixes.get_mut(&subject)
            && attempts.tried.contains(&attempt)
        {
            attempts.note(&attempt.name, attempt.rounds.len() - 1, report.verdict.clone());
            if attempts.renew_attack(&attempt.name) {
                cx.reload_fix_run(&subject);
            }
            self.note_fix_verdicts(cx);
        }
    }
}
