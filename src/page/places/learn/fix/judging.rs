//! Requests pending verdicts from the worker, one at a time.

use std::rc::Rc;

use faultline_lab::fix::{FixAsk, FixReport};

use super::attempts::{Attempt, Subject};
use crate::page::state::State;

/// The page's side of the trial that the worker runs.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Judging {
    /// The latest request, which replaces all before it. `view::worker` delivers it.
    pub(crate) request: Option<Rc<str>>,
    number: u32,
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

impl Judging {
    pub(crate) fn fail(&mut self) {
        self.case = None;
        self.has_failed = true;
    }

    pub(super) fn stop(&mut self) {
        self.request = Some(FixAsk::stop(self.number).into());
    }
}

impl State {
    /// Returns the latest request to judge a fix, which a `lab::Runner` answers.
    pub fn fix_request(&self) -> Option<&str> {
        self.judging.request.as_deref()
    }

    /// Requests the next pending verdict of the open Fix it, starting with the fix on the stage.
    pub(crate) fn judge_next(&mut self) {
        if self.judging.has_failed {
            return;
        }
        let Some(attempts) = self.attempts() else { return };
        let mut in_turn = attempts.on_stage().into_iter().chain(&attempts.tried);
        let is_awaited = |attempt: &&Attempt| {
            attempt.rounds.last() == Some(&None) && !attempts.retired.contains(&attempt.name)
        };
        let Some(attempt) = in_turn.find(is_awaited) else {
            if self.judging.request.is_none() {
                // Any request starts the worker, so it loads while the learner reads.
                self.judging.stop();
            }
            return;
        };
        let case = Some(Case { subject: attempts.subject.clone(), attempt: attempt.clone() });
        if case != self.judging.case {
            let number = self.judging.number + 1;
            let request = self.request_for(attempt, number).map(Rc::from);
            self.judging = Judging { request, number, case, ..Judging::default() };
        }
    }

    fn request_for(&self, attempt: &Attempt, number: u32) -> Option<String> {
        let lesson_state = self.run().lesson_state()?;
        let is_harder = attempt.rounds.len() > 1;
        Some(FixAsk::judge(
            number,
            &lesson_state.lesson().source,
            &attempt.name,
            &attempt.setup(&lesson_state)?,
            is_harder,
        ))
    }

    /// Handles a report from the worker. The user may have left its lesson since the request.
    pub(crate) fn receive_fix_report(&mut self, report: FixReport) {
        if report.number != self.judging.number {
            return;
        }
        self.judging.states = report.states;
        if report.verdict.is_some()
            && let Some(Case { subject, attempt }) = self.judging.case.take()
            && let Some(attempts) = self.learn.fixes.get_mut(&subject)
            && attempts.tried.contains(&attempt)
        {
            attempts.note(&attempt.name, attempt.rounds.len() - 1, report.verdict);
            if attempts.renew_attack(&attempt.name) {
                self.reload_fix_run(&subject);
            }
            self.note_fix_verdicts();
        }
        self.judge_next();
    }
}
