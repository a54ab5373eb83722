//! `POST /class/solution`: a student begins an exercise, or hands in a solution or a try at a goal.
//! A try that misses gets status 200, and any other accepted request gets 204.
//!
//! Solutions are judged in turn, off the thread that answers requests.
//! A device has one place in that queue, and each replay is bounded, so no student can hold up the others.

mod goal;
mod gradebook;
#[cfg(test)]
mod tests;

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use faultline_engine::fix::Trial;
use faultline_lessons::exercise::Exercise;
use serde::Deserialize;

use super::class::{ClassServer, is_device};
use crate::class::exercise::Work;
use crate::class::goal::goal_with_id;
use crate::class::judge::{MOST_BYTES, Solution, judge};
use goal::judge_try;

pub(super) use gradebook::DeviceProgress;
pub(super) use gradebook::Gradebook;

/// A cache of whether each fix works, by review and fix, so that each fix is searched once.
#[derive(Default)]
struct Judge(HashMap<(&'static str, String), bool>);

impl Judge {
    /// Judges a solution or a try, and enters it in the gradebook. Returns `None` if it is rejected.
    fn grade(
        &mut self,
        class: &ClassServer,
        HandIn { device, work }: &HandIn,
    ) -> Option<StatusCode> {
        if let Some(exercise) = Exercise::with_id(&work.exercise) {
            let solution = self.judge(exercise, &work.solution)?;
            class.room().exercises_mut().solve(&work.exercise, device, solution);
            return Some(StatusCode::NO_CONTENT);
        }
        let tried = judge_try(&work.exercise, &work.solution)?;
        let status = if tried.is_won { StatusCode::NO_CONTENT } else { StatusCode::OK };
        class.room().exercises_mut().add_try(&work.exercise, device, tried);
        Some(status)
    }

    fn judge(&mut self, exercise: Exercise, text: &str) -> Option<Solution> {
        let (review, fix_it) =
            (&faultline_lessons::find(exercise.review)?.script, exercise.fix_it()?);
        judge(exercise, text, |fix| {
            let search = || Trial::new(review, fix_it, &fix.setup(&review.setup), false).finish();
            *self
                .0
                .entry((exercise.review, fix.name.clone()))
                .or_insert_with(|| search().grade().works())
        })
    }
}

/// The judge, and the devices that wait for it.
#[derive(Default)]
pub(super) struct Queue {
    judge: Arc<tokio::sync::Mutex<Judge>>,
    waiting: Mutex<HashSet<String>>,
}

impl Queue {
    fn waiting(&self) -> MutexGuard<'_, HashSet<String>> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Deserialize)]
pub(super) struct HandIn {
    device: String,
    #[serde(flatten)]
    work: Work,
}

pub(super) async fn hand_in(
    State(class): State<Arc<ClassServer>>,
    Json(sent): Json<HandIn>,
) -> StatusCode {
    if !is_device(&sent.device) {
        return StatusCode::BAD_REQUEST;
    }
    if Exercise::with_id(&sent.work.exercise).is_none()
        && goal_with_id(&sent.work.exercise).is_none()
    {
        return StatusCode::BAD_REQUEST;
    }
    if sent.work.solution.len() > MOST_BYTES {
        return StatusCode::PAYLOAD_TOO_LARGE;
    }
    if class.is_held() || class.room().see(&sent.device, class.now()).is_none() {
        return StatusCode::SERVICE_UNAVAILABLE;
    }
    let Some(has_solved) = class.room().exercises_mut().begin(&sent.work, &sent.device) else {
        return StatusCode::CONFLICT;
    };
    if has_solved || sent.work.solution.is_empty() {
        return StatusCode::NO_CONTENT;
    }
    if !class.queue.waiting().insert(sent.device.clone()) {
        return StatusCode::TOO_MANY_REQUESTS;
    }
    // Spawn a task, so that judging finishes even if the student's connection breaks.
    tokio::spawn(take_turn(class, sent)).await.unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

async fn take_turn(class: Arc<ClassServer>, sent: HandIn) -> StatusCode {
    let mut judge = Arc::clone(&class.queue.judge).lock_owned().await;
    let (server, device) = (Arc::clone(&class), sent.device.clone());
    let judged = tokio::task::spawn_blocking(move || judge.grade(&server, &sent)).await;
    class.queue.waiting().remove(&device);
    judged.ok().flatten().unwrap_or(StatusCode::UNPROCESSABLE_ENTITY)
}
