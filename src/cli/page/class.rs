//! `serve page --class`: phones vote, the trainer's page closes the voting and shows the answer.
//!
//! Phones get updates by long polling, because some proxies and virus scanners block anything but short requests.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use axum::extract::{DefaultBodyLimit, Query, Request, State};
use axum::http::header::{AUTHORIZATION, CACHE_CONTROL};
use axum::http::{HeaderMap, StatusCode};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::Deserialize;
use tokio::sync::watch;

use super::ClassOptions;
use super::exercise::{self, Queue};
use super::room::Room;
use super::store::{Saved, Store};
use crate::class::screen::{ClassReport, Shown, site_at};

/// The longest time that a poll waits for an update. Proxies close longer requests.
const LONGEST_WAIT: Duration = Duration::from_secs(20);
/// The maximum size of a request's body. The longest part of a lesson has a few thousand bytes.
const MOST_BYTES: usize = 64 * 1024;

pub(super) struct ClassServer {
    secret: String,
    /// A random id that distinguishes this class from earlier classes.
    id: String,
    begun: Instant,
    room: Mutex<Room>,
    pub(super) queue: Queue,
    /// The room's current version. A change wakes the phones' waiting polls.
    news: watch::Sender<u64>,
    at: SocketAddr,
    /// The addresses at which students reach the server.
    students: Vec<String>,
    options: ClassOptions,
    store: Option<Mutex<Store>>,
    is_resumed: bool,
}

impl ClassServer {
    /// Creates a class with a random secret and id. The trainer reaches it at `at`, and the students at `hosts`.
    pub(super) fn new(at: SocketAddr, hosts: &[Ipv4Addr]) -> io::Result<ClassServer> {
        let random = || getrandom::u64().map(|it| format!("{it:016x}")).map_err(io::Error::other);
        let (secret, id) = (random()?, random()?);
        let students = hosts.iter().map(|host| format!("{host}:{}", at.port())).collect();
        let (begun, room, news) = (Instant::now(), Mutex::default(), watch::Sender::new(0));
        let (queue, options, store, is_resumed) = Default::default();
        Ok(ClassServer {
            secret,
            id,
            begun,
            room,
            queue,
            news,
            at,
            students,
            options,
            store,
            is_resumed,
        })
    }

    pub(super) fn with(self, options: &ClassOptions) -> ClassServer {
        let students = options.public_url.clone().map_or(self.students, |url| vec![url]);
        ClassServer { students, options: options.clone(), ..self }
    }

    /// Saves the class in a folder from now on. With `may_resume`, a class that was interrupted there goes on.
    pub(super) fn kept_in(mut self, folder: &Path, may_resume: bool) -> ClassServer {
        let store = Store::new(folder, self.at);
        if may_resume && let Some(Saved { secret, id, mut room }) = store.interrupted() {
            room.migrate();
            self.news.send_replace(room.version);
            self = ClassServer { secret, id, room: Mutex::new(room), is_resumed: true, ..self };
        }
        self.store = Some(Mutex::new(store));
        self.save();
        self
    }

    /// Blocks until all changes so far are in the file.
    pub(super) fn save(&self) {
        let Some(store) = &self.store else { return };
        let mut store = store.lock().unwrap_or_else(PoisonError::into_inner);
        let changes = self.room().changes;
        store.save(changes, || {
            let (secret, id) = (self.secret.clone(), self.id.clone());
            Ok(serde_json::to_vec(&Saved { secret, id, room: &*self.room() })?)
        });
    }

    /// Lists the links, and says whether the class is new.
    pub(super) fn invitation(&self) -> String {
        let ip =
            if self.at.ip().is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { self.at.ip() };
        let lead = format!("?present#class-{}", self.secret);
        let direct = format!("http://{ip}:{}/{lead}", self.at.port());
        let mut lines = match &self.options.public_url {
            Some(public) => format!("trainer   {public}{lead}    show it to nobody\n"),
            None => {
                format!("trainer   {direct}    open it on this computer, and show it to nobody\n")
            }
        };
        for (nth, address) in self.students.iter().enumerate() {
            let label = if nth == 0 { "students " } else { "      or " };
            lines += &format!("{label} {}class\n", site_at(address));
        }
        if self.options.public_url.is_some() {
            lines += &format!(
                "direct    {direct}    the trainer's link on this computer, without the proxy\n"
            );
        }
        if let Some(copy) = &self.options.take_home_url {
            lines += &format!("take home {copy}\n");
        }
        if self.is_resumed {
            lines += "The last class goes on, with the same links and scores. For a new class, add --new-class.\n";
        } else if self.store.is_some() {
            let port = self.at.port();
            let without = if self.options.new_class { " and without --new-class" } else { "" };
            lines += &format!(
                "This is a new class. To go on with it after a stop, start the server with --port {port}{without}.\n"
            );
        }
        lines
    }

    pub(super) fn room(&self) -> MutexGuard<'_, Room> {
        // Ignore poisoning: a failed request never leaves the room half-changed.
        self.room.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn now(&self) -> Duration {
        self.begun.elapsed()
    }

    fn is_trainer(&self, headers: &HeaderMap) -> bool {
        let said = headers.get(AUTHORIZATION).and_then(|said| said.to_str().ok());
        said.and_then(|said| said.strip_prefix("Bearer ")) == Some(&self.secret)
    }
}

pub(super) fn routes(class: Arc<ClassServer>) -> Router {
    Router::new()
        .route("/class", get(|| async { Redirect::temporary("static/class.html") }))
        .route("/class/", get(|| async { Redirect::temporary("../static/class.html") }))
        .route("/class/now", get(now).put(show))
        .route("/class/vote", post(vote))
        .route("/class/solution", post(exercise::hand_in))
        .layer(DefaultBodyLimit::max(MOST_BYTES))
        .route_layer(middleware::from_fn_with_state(Arc::clone(&class), save_before_answering))
        .with_state(class)
}

/// Delays a response until the class is saved, so that a restart loses nothing that was acknowledged.
async fn save_before_answering(
    State(class): State<Arc<ClassServer>>,
    request: Request,
    next: Next,
) -> Response {
    // The trainer's polls keep the file's date fresh, and save what a broken connection has left unsaved.
    let saves = !request.method().is_safe() || class.is_trainer(request.headers());
    let response = next.run(request).await;
    if saves && response.status().is_success() {
        // The store reports its own failures, and the class goes on without it.
        let _ = tokio::task::spawn_blocking(move || class.save()).await;
    }
    response
}

#[derive(Deserialize)]
struct Asked {
    /// The tag of the last version that the phone has received.
    #[serde(default)]
    after: String,
    #[serde(default)]
    device: String,
}

/// Handles `GET /class/now`. The trainer's page gets the counts at once. A phone waits until the shown slide changes.
async fn now(
    State(class): State<Arc<ClassServer>>,
    Query(asked): Query<Asked>,
    headers: HeaderMap,
) -> Response {
    let fresh = [(CACHE_CONTROL, "no-store")];
    if class.is_trainer(&headers) {
        let reply = ClassReport {
            server: class.id.clone(),
            students: class.students.clone(),
            take_home: class.options.take_home_url.clone(),
            ..class.room().report(class.now())
        };
        return (fresh, Json(reply)).into_response();
    }
    if headers.contains_key(AUTHORIZATION) {
        return StatusCode::FORBIDDEN.into_response();
    }
    if !is_device(&asked.device) {
        return StatusCode::BAD_REQUEST.into_response();
    }
    // Register the phone first, so that it counts as present while it waits.
    if class.room().see(&asked.device, class.now()).is_none() {
        // The body distinguishes this response from the 503 of a proxy whose server is gone.
        return (StatusCode::SERVICE_UNAVAILABLE, "full").into_response();
    }
    let mut news = class.news.subscribe();
    let is_new = news.wait_for(|version| asked.after != format!("{}-{version}", class.id));
    // After a time-out, the phone gets the unchanged state.
    let _ = tokio::time::timeout(LONGEST_WAIT, is_new).await;
    let mut room = class.room();
    let tag = format!("{}-{}", class.id, room.version);
    let (seen, take_home) = (room.see(&asked.device, class.now()), &class.options.take_home_url);
    let reply = serde_json::json!({ "tag": tag, "seen": seen, "takeHome": take_home });
    (fresh, Json(reply)).into_response()
}

/// Tells whether `name` is a valid device id, which each phone generates at random.
pub(super) fn is_device(name: &str) -> bool {
    (8..=64).contains(&name.len()) && name.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

async fn show(
    State(class): State<Arc<ClassServer>>,
    headers: HeaderMap,
    Json(shown): Json<Shown>,
) -> StatusCode {
    if !class.is_trainer(&headers) {
        return StatusCode::FORBIDDEN;
    }
    let mut room = class.room();
    if room.show(shown) {
        class.news.send_replace(room.version);
    }
    StatusCode::NO_CONTENT
}

#[derive(Deserialize)]
struct Vote {
    device: String,
    question: String,
    choice: usize,
}

async fn vote(State(class): State<Arc<ClassServer>>, Json(vote): Json<Vote>) -> StatusCode {
    let Vote { device, question, choice } = vote;
    if !is_device(&device) {
        return StatusCode::BAD_REQUEST;
    }
    let is_counted = class.room().vote(&device, &question, choice, class.now());
    if is_counted { StatusCode::NO_CONTENT } else { StatusCode::CONFLICT }
}
