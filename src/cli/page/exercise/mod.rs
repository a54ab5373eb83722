//! `POST /class/solution`: a student begins an exercise, or hands in a solution.
//!
//! Solutions are judged in turn, off the thread that answers requests. A device has one place in that queue, and each
//! replay is bounded, so no student can hold up the others.

mod book;
mod judge;
#[cfg(test)]
mod tests;

use std::collections::HashSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use serde::Deserialize;

use super::class::{Class, is_device};
use crate::lessons::exercise::Exercise;
pub(super) use book::{Book, Progress};
use judge::{Judge, MOST_BYTES};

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
    #[serde(rename = "drill")]
    exercise: String,
    /// A script or the name of a fix; empty from a student who begins.
    solution: String,
}

pub(super) async fn hand_in(
    State(class): State<Arc<Class>>,
    Json(sent): Json<HandIn>,
) -> StatusCode {
    let Some(exercise) = Exercise::with_id(&sent.exercise).filter(|_| is_device(&sent.device))
    else {
        return StatusCode::BAD_REQUEST;
    };
    if sent.solution.len() > MOST_BYTES {
        return StatusCode::PAYLOAD_TOO_LARGE;
    }
    if class.room().see(&sent.device, class.now()).is_none() {
        return StatusCode::SERVICE_UNAVAILABLE;
    }
    let Some(has_solved) = class.room().exercises_mut().begin(&sent.exercise, &sent.device) else {
        return StatusCode::CONFLICT;
    };
    if has_solved || sent.solution.is_empty() {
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

async fn take_turn(class: Arc<Class>, exercise: Exercise, sent: HandIn) -> StatusCode {
    let mut judge = Arc::clone(&class.queue.judge).lock_owned().await;
    let judged = tokio::task::spawn_blocking(move || judge.judge(exercise, &sent.solution)).await;
    class.queue.waiting().remove(&sent.device);
    let Ok(Some(solution)) = judged else { return StatusCode::UNPROCESSABLE_ENTITY };
    class.room().exercises_mut().solve(&sent.exercise, &sent.device, solution);
    StatusCode::NO_CONTENT
}
