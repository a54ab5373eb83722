//! `/class/backup`: while the class cannot be saved, the trainer's browsers keep a copy, and return it after a restart.
//!
//! Only the trainer can. A phone sends again only what it may still send: its vote on the open question, and its work
//! on the latest exercise. So a restart lets no phone do more than before.

use std::sync::Arc;
use std::time::SystemTime;

use axum::Json;
use axum::body::{Body, to_bytes};
use axum::extract::State;
use axum::http::header::CACHE_CONTROL;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};

use super::class::ClassServer;
use super::room::Room;
use super::store::is_recent;
use crate::class::screen::ANOTHER_CLASS;
use crate::cli::complain;

/// The maximum size of a backup. A full room adds a few dozen KB with each question.
const MOST_BYTES: usize = 16 << 20;

/// A class without its secret, which a browser must not store for longer than its tab lives.
#[derive(Serialize, Deserialize)]
struct Backup<R = Room> {
    #[serde(rename = "id")]
    id: String,
    #[serde(rename = "made")]
    made: SystemTime,
    #[serde(rename = "room")]
    room: R,
}

/// Handles `GET /class/start`, with which a trainer's page begins, and learns whether its backup is still of use.
pub(super) async fn greet(State(class): State<Arc<ClassServer>>, headers: HeaderMap) -> Response {
    let (status, text) = if class.is_trainer(&headers) {
        (StatusCode::OK, class.start.as_str())
    } else {
        (StatusCode::FORBIDDEN, if class.is_vacant() { "" } else { ANOTHER_CLASS })
    };
    (status, [(CACHE_CONTROL, "no-store")], text.to_owned()).into_response()
}

pub(super) async fn hand_out(
    State(class): State<Arc<ClassServer>>,
    headers: HeaderMap,
) -> Response {
    if !class.is_trainer(&headers) {
        return StatusCode::FORBIDDEN.into_response();
    }
    let backup = Backup { id: class.id.clone(), made: SystemTime::now(), room: &*class.room() };
    ([(CACHE_CONTROL, "no-store")], Json(backup)).into_response()
}

/// Merges a backup of this class. A server that has found no class in its folder takes any unfinished one.
pub(super) async fn take_back(
    State(class): State<Arc<ClassServer>>,
    headers: HeaderMap,
    body: Body,
) -> StatusCode {
    if !class.is_trainer(&headers) {
        return StatusCode::FORBIDDEN;
    }
    let Ok(bytes) = to_bytes(body, MOST_BYTES).await else { return StatusCode::PAYLOAD_TOO_LARGE };
    let Backup::<Room> { id, made, room } = match serde_json::from_slice(&bytes) {
        Ok(backup) => backup,
        Err(why) => {
            complain(&format!("cannot read the class that the trainer's browser has kept: {why}"));
            return StatusCode::UNPROCESSABLE_ENTITY;
        }
    };
    if id != class.id {
        if !class.is_vacant() || room.has_ended() || !is_recent(made) {
            return StatusCode::CONFLICT;
        }
        class.set_held(true);
        complain("the trainer's browser has brought back the last class, and it goes on");
    }
    class.room().merge(room);
    class.wake_phones();
    StatusCode::NO_CONTENT
}
