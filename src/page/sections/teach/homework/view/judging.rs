//! Judges the hand-ins' programs one by one, in a worker that does nothing else.
//!
//! A worker that fails or overruns is replaced, so a program can cost only its own verdict.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_lab::message::FromWorker;
use faultline_player::widgets::context::send;
use faultline_player::widgets::worker::{WorkerConnection, post};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::page::sections::teach::homework::HomeworkMessage;
use crate::page::sections::teach::homework::programs::Submission;

/// The time that one program may take. The search's own limits normally end it much sooner.
const PATIENCE_MS: u32 = 60_000;

#[derive(Default)]
struct ProgramJudge {
    worker: Option<WorkerConnection>,
    /// The program that the worker is busy with, or has failed on.
    unanswered: Rc<RefCell<Option<Submission>>>,
    deadline: Option<Timeout>,
}

impl ProgramJudge {
    fn turn_to(&mut self, next: Option<&Submission>) {
        self.deadline = None;
        if self.unanswered.replace(next.cloned()).is_some() || next.is_none() {
            self.worker = None;
        }
        let Some(request) = next.and_then(Submission::request) else { return };
        let unanswered = Rc::clone(&self.unanswered);
        let hear = Callback::from(move |answer: Option<String>| {
            let Some(submission) = unanswered.borrow().clone() else { return };
            let Some(text) = answer else {
                return send(HomeworkMessage::Judged(submission.unanswered()));
            };
            if let Some(FromWorker::Repair(report)) = FromWorker::read(&text)
                && let Some(verdict) = submission.verdict(report)
            {
                unanswered.take();
                send(HomeworkMessage::Judged(verdict));
            }
        });
        let wait_ms = post(&mut self.worker, &request, &hear).map_or(0, |()| PATIENCE_MS);
        self.deadline = Some(Timeout::new(wait_ms, move || hear.emit(None)));
    }
}

/// Judges `next`, and sends its verdict.
#[hook]
pub(super) fn use_program_judge(next: Option<Submission>) {
    let judge = use_mut_ref(ProgramJudge::default);
    use_effect_with(next, move |next| judge.borrow_mut().turn_to(next.as_ref()));
}
