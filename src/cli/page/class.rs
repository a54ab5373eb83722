//! `serve page --class`: phones vote, the trainer's page closes the voting and shows the answer.
//!
//! Phones get updates by long polling, because some proxies and virus scanners block anything but short requests.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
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

use super::exercise::{self, Queue};
use super::room::Room;
use super::store::{Saved, Store};
use super::{ClassOptions, backup};
use crate::class::screen::{ClassReport, START_HEADER, Shown, site_at};

/// The longest time that a poll waits for an update. Proxies close longer requests.
const LONGEST_WAIT: Duration = Duration::from_secs(20);
/// The maximum size of a request's body. The longest part of a lesson has a few thousand bytes.
const MOST_BYTES: usize = 64 * 1024;
/// The time after a start within which all of the trainer's open pages have been in touch. They poll more than twice as often.
const RECONNECT: Duration = Duration::from_secs(1);

pub(super) struct ClassServer {
    secret: String,
    /// A random id that distinguishes this class from earlier classes.
    pub(super) id: String,
    /// A random id that is new after each restart.
    pub(super) start: String,
    begun: Instant,
    room: Mutex<Room>,
    pub(super) queue: Queue,
    /// The number of times that the phones' screen has changed since the start. A change wakes their waiting polls.
    news: watch::Sender<u64>,
    at: SocketAddr,
    /// The addresses at which students reach the server.
    students: Vec<String>,
    options: ClassOptions,
    store: Option<Mutex<Store>>,
    /// Whether the last attempt to save the class has succeeded.
    is_saved: AtomicBool,
    is_resumed: bool,
    /// See [`Saved::is_stand_in`].
    is_stand_in: bool,
    /// Whether phones wait for the trainer's page after a restart. A question that is open in the file may have been
    /// answered since, and only that page knows.
    is_held: AtomicBool,
}

impl ClassServer {
    /// Creates a class with a random secret and id. The trainer reaches it at `at`, and the students at `hosts`.
    pub(super) fn new(at: SocketAddr, hosts: &[Ipv4Addr]) -> io::Result<ClassServer> {
        let random = || getrandom::u64().map(|it| format!("{it:016x}")).map_err(io::Error::other);
        let (secret, id, start) = (random()?, random()?, random()?);
        let students = hosts.iter().map(|host| format!("{host}:{}", at.port())).collect();
        let (begun, room, news) = (Instant::now(), Mutex::default(), watch::Sender::new(0));
        let (queue, options, store, is_saved, is_resumed, is_held) = Default::default();
        Ok(ClassServer {
            secret,
            id,
            start,
            begun,
            room,
            queue,
            news,
            at,
            students,
            options,
            store,
            is_saved,
            is_resumed,
            is_stand_in: true,
            is_held,
        })
    }

    pub(super) fn with(self, options: &ClassOptions) -> ClassServer {
        let students = options.public_url.clone().map_or(self.students, |url| vec![url]);
        ClassServer { students, options: options.clone(), is_stand_in: !options.new_class, ..self }
    }

    /// Saves the class in a folder from now on. With `may_resume`, a class that was interrupted there goes on.
    /// Without it, this fails if a restart would still find that class.
    pub(super) fn kept_in(mut self, folder: &Path, may_resume: bool) -> io::Result<ClassServer> {
        let mut store = Store::new(folder, self.at);
        if may_resume && let Some(Saved { secret, id, mut room, is_stand_in }) = store.interrupted()
        {
            room.migrate();
            let room = Mutex::new(room);
            self = ClassServer { secret, id, room, is_stand_in, is_resumed: true, ..self };
            self.set_held(true);
        }
        if !self.save_to(&mut store) && !may_resume {
            store.remove_interrupted()?;
            self.save_to(&mut store);
        }
        Ok(ClassServer { store: Some(Mutex::new(store)), ..self })
    }

    /// Blocks until all changes so far are in the file, or that has failed.
    pub(super) fn save(&self) {
        if let Some(store) = &self.store {
            self.save_to(&mut store.lock().unwrap_or_else(PoisonError::into_inner));
        }
    }

    fn save_to(&self, store: &mut Store) -> bool {
        let changes = self.room().changes;
        let is_saved = store.save(changes, || {
            let (secret, id, is_stand_in) =
                (self.secret.clone(), self.id.clone(), self.is_stand_in);
            Ok(serde_json::to_vec(&Saved { secret, id, room: &*self.room(), is_stand_in })?)
        });
        self.is_saved.store(is_saved, Ordering::Relaxed);
        is_saved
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
            lines += "The last class goes on, with the same links, and the scores that were last saved. \
                      If saving failed, the trainer's browser brings back the rest. For a new class, add --new-class.\n";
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

    /// Tells whether this class has not begun, and nobody has asked for a new one.
    pub(super) fn is_vacant(&self) -> bool {
        self.is_stand_in && self.room().version == 0
    }

    pub(super) fn is_held(&self) -> bool {
        self.is_held.load(Ordering::Relaxed)
    }

    pub(super) fn set_held(&self, is_held: bool) {
        if self.is_held.swap(is_held, Ordering::Relaxed) != is_held {
            self.wake_phones();
        }
    }

    pub(super) fn wake_phones(&self) {
        self.news.send_modify(|count| *count += 1);
    }

    fn tag(&self, news: u64) -> String {
        format!("{}-{news}", self.start)
    }

    pub(super) fn is_trainer(&self, headers: &HeaderMap) -> bool {
        let said = headers.get(AUTHORIZATION).and_then(|said| said.to_str().ok());
        said.and_then(|said| said.strip_prefix("Bearer ")) == Some(&self.secret)
    }
}

pub(super) fn routes(class: Arc<ClassServer>) -> Router {
    Router::new()
        .route("/class", get(|| async { Redirect::temporary("static/class.html") }))
        .route("/class/", get(|| async { Redirect::temporary("../static/class.html") }))
        .route("/class/now", get(now).put(show))
        .route("/class/start", get(backup::greet))
        .route("/class/backup", get(backup::hand_out).put(backup::take_back))
        .route("/class/vote", post(vote))
        .route("/class/solution", post(exercise::hand_in))
        .layer(DefaultBodyLimit::max(MOST_BYTES))
        .route_layer(middleware::from_fn_with_state(Arc::clone(&class), save_before_answering))
        .route_layer(middleware::from_fn_with_state(Arc::clone(&class), report_restart))
        .with_state(class)
}

/// Refuses a request that was meant for the server before a restart, so that the page first returns its backup.
async fn report_restart(
    State(class): State<Arc<ClassServer>>,
    request: Request,
    next: Next,
) -> Response {
    if request.headers().get(START_HEADER).is_some_and(|start| *start != class.start) {
        return StatusCode::PRECONDITION_FAILED.into_response();
    }
    next.run(request).await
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
        // A page asks for the report only after it has sent its backup and its screens.
        if class.now() >= RECONNECT {
            class.set_held(false);
        }
        let room = class.room();
        let reply = ClassReport {
            unsaved: (!class.is_saved.load(Ordering::Relaxed)).then_some(room.changes),
            server: class.id.clone(),
            students: class.students.clone(),
            take_home: class.options.take_home_url.clone(),
            ..room.report(class.now())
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
    let is_new = news.wait_for(|news| asked.after != class.tag(*news));
    // After a time-out, the phone gets the unchanged state.
    let _ = tokio::time::timeout(LONGEST_WAIT, is_new).await;
    let mut room = class.room();
    let tag = class.tag(*class.news.borrow());
    let (seen, take_home) = (room.see(&asked.device, class.now()), &class.options.take_home_url);
    let reply = serde_json::json!({
        "tag": tag, "start": class.start, "isHeld": class.is_held(), "seen": seen, "takeHome": take_home
    });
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
    if class.room().show(shown) {
        class.wake_phones();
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
    if class.is_held() {
        return StatusCode::SERVICE_UNAVAILABLE;
    }
    let is_counted = class.room().vote(&device, &question, choice, class.now());
    if is_counted { StatusCode::NO_CONTENT } else { StatusCode::CONFLICT }
}
