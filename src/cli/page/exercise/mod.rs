//! `POST /class/solution`: a student begins an exercise, or hands in a solution.
//!
//! Solutions are judged in turn, off the thread that answers requests. A device has one place in that queue, and each
//! replay is bounded, so no student can hold up the others.

mod gradebook;
#[cfg(test)]
mod tests;

use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use serde::Deserialize;

use super::class::{ClassServer, is_device};
use crate::engine::fix::Trial;
use crate::lessons::{self, exercise::Exercise};
use crate::page::teach::exercise::Work;
use crate::page::teach::judge::{MOST_BYTES, Solution, judge};
pub(super) use gradebook::{DeviceProgress, Gradebook};

/// The answers of the search by review and fix, so that each is searched once.
#[derive(Default)]
struct Judge(HashMap<(&'static str, String), bool>);

impl Judge {
    fn judge(&mut self, exercise: Exercise, text: &str) -> Option<Solution> {
        let (review, fix_it) = (&lessons::find(exercise.review)?.script, exercise.fix_it()?);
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
    let Some(exercise) = Exercise::with_id(&sent.work.exercise) else {
        return StatusCode::BAD_REQUEST;
    };
    if sent.work.solution.len() > MOST_BYTES {
        return StatusCode::PAYLOAD_TOO_LARGE;
    }
    if class.room().see(&sent.device, class.now()).is_none() {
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
    // A task of its own goes on when the student's connection breaks.
    tokio::spawn(take_turn(class, exercise, sent))
        .await
        .unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

async fn take_turn(class: Arc<ClassServer>, exercise: Exercise, sent: HandIn) -> StatusCode {
    let mut judge = Arc::clone(&class.queue.judge).lock_owned().await;
    let solution = sent.work.solution;
    let judged = tokio::task::spawn_blocking(move || judge.judge(exercise, &solution)).await;
    class.queue.waiting().remove(&sent.device);
    let Ok(Some(solution)) = judged else { return StatusCode::UNPROCESSABLE_ENTITY };
    class.room().exercises_mut().solve(&sent.work.exercise, &sent.device, solution);
    StatusCode::NO_CONTENT
}
