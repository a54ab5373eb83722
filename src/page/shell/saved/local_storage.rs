//! Saves the session in the browser's storage and restores it.

use std::cell::{Cell, RefCell};

use faultline_engine::link::{PREFIX, unpack};
use faultline_engine::words::Lang;
use faultline_lessons::plan::Plan;
use faultline_protocols::program;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use web_sys::{Event, Storage};
use yew::prelude::*;

use crate::page::questions::picture_link::split_address;
use crate::page::shell::route::Route;
use crate::page::shell::saved::{self, Suspects};
use crate::page::shell::view::history;
use crate::page::state::message::Message;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, DisplayMode, State};
use crate::page::widgets::browser;
use crate::page::widgets::busy::{Activity, Busy};

/// The storage key of the session. Each tab has its own session; a new tab starts from the last session saved.
const PLACE: &str = "faultline";
/// The storage key for a session that could not be fully restored.
const ASIDE: &str = "faultline-unreadable";
/// The storage key for a link that made the page fail to start.
const ASIDE_LINK: &str = "faultline-unreadable-link";
/// The storage key that is set while a tab is starting. Its value is the link being opened, empty for the
/// last session, or [`SECOND_TRY`]. If the key exists at startup, the previous start failed.
const OPENING: &str = "faultline-opening";
/// The value of [`OPENING`] while the session opens without the run that was shown.
const SECOND_TRY: &str = " second try";
/// The delay between a change and saving it, so that many steps cause only one write.
const AFTER_MS: u32 = 700;

/// Returns the initial state: the last visit's state or a new one, plus the run of a link in the address.
pub fn opening() -> State {
    if let Some(failed) = read(own_tab(), OPENING) {
        return after_failure(&failed);
    }
    // A plain route adds nothing to the session, so it is not recorded as a link.
    mark_opening(&Some(browser::fragment()).filter(|it| !is_place(it)).unwrap_or_default());
    let mut state = last_visit();
    let fragment = browser::fragment();
    if let Some(lang) = browser::parameter("lang").and_then(|tag| Lang::of_tag(&tag)) {
        state.act(Act::Lang(lang));
        browser::set_address(state.guise == DisplayMode::Presented, &fragment, false);
    }
    if !fragment.is_empty() {
        state.act(Act::Follow(fragment.clone()));
        BEGUN.set(Some(fragment));
    } else if state.guise != DisplayMode::Whole && state.screen.is_home {
        // A home cannot be presented or embedded.
        state.act(Act::Follow(Route::of_run(state.run().place, state.run()).to_string()));
    }
    let plays = state.guise == DisplayMode::Embedded && browser::parameter("play").is_some();
    if plays && !state.still && !state.screen.is_home {
        state.play_film();
    } else if state.film().is_some() {
        state.begin_playing();
    }
    // Hold playback until the page is drawn.
    state.update(Message::Hidden(true));
    state
}

/// Tells whether the page opens with its first lesson, and nothing else.
pub(crate) fn is_first_visit() -> bool {
    kept().is_none()
        && browser::fragment().is_empty()
        && browser::guise() == DisplayMode::default()
        && browser::parameter("lang").is_none()
}

/// Tells whether the page has opened with what an earlier visit saved.
pub(crate) fn is_return_visit() -> bool {
    HAS_RETURNED.get()
}

/// Returns the storage for [`OPENING`], or `None` in a frame. The frames of a tab share their
/// storage, so one frame would mistake another's start for a failure.
fn own_tab() -> Option<Storage> {
    if browser::is_framed() { None } else { browser::tab_storage() }
}

fn mark_opening(what: &str) {
    if let Some(tab) = own_tab() {
        // If this write fails, a run that crashes the page is opened again on reload.
        let _ = tab.set_item(OPENING, what);
    }
}

/// Recovers from a failed start. Each further failure drops more: first the link, then the shown
/// run, then all runs. The suspected run goes into the editor as text, unless the editor has a
/// draft.
fn after_failure(failed: &str) -> State {
    browser::clear_fragment();
    let session = kept().unwrap_or_default();
    let script = match failed {
        "" => {
            mark_opening(SECOND_TRY);
            set_aside(ASIDE, &session);
            keep_without(Suspects::ShownRun, &session);
            saved::shown_script(&session, fresh())
        }
        SECOND_TRY => {
            keep_without(Suspects::AllRuns, &session);
            None
        }
        link => {
            mark_opening("");
            unpack(link.split('/').next().unwrap_or(link)).ok().map(|shared| shared.text)
        }
    };
    let state = last_visit();
    if state.draft.is_none() && script.is_some() {
        return State { draft: script, notice: Some(Notice::Breaks), ..state };
    }
    if !matches!(failed, "" | SECOND_TRY) {
        set_aside(ASIDE_LINK, failed);
    }
    State { notice: Some(Notice::RunsSetAside), ..state }
}

/// Builds the initial state again after an interpreter has loaded. Keeps the notice in `first`
/// about a failed start.
pub(crate) fn reopening(first: &State) -> State {
    opened();
    let state = opening();
    if matches!(first.notice, Some(Notice::Breaks | Notice::RunsSetAside)) {
        return State { draft: first.draft.clone(), notice: first.notice.clone(), ..state };
    }
    state
}

/// Records that the page has started successfully, so the next start needs no recovery.
pub fn opened() {
    if let Some(tab) = own_tab() {
        // If storage access is denied, there is nothing to delete.
        let _ = tab.remove_item(OPENING);
    }
}

fn read(storage: Option<Storage>, key: &str) -> Option<String> {
    storage?.get_item(key).ok().flatten()
}

fn kept() -> Option<String> {
    read(browser::tab_storage(), PLACE).or_else(|| read(browser::storage(), PLACE))
}

/// Stores a backup under `key`. If the storage is full, the backup is lost and only the new session is kept.
fn set_aside(key: &str, text: &str) {
    if let Some(storage) = browser::storage() {
        let _ = storage.set_item(key, text);
    }
}

fn fresh() -> State {
    let state = State::new(browser::preferred_lang(), browser::wants_stillness());
    State { guise: browser::guise(), ..state }
}

fn last_visit() -> State {
    if browser::storage().is_none() {
        return State { notice: Some(Notice::StorageDenied), ..fresh() };
    }
    let kept = kept();
    BASE.set(kept.clone().unwrap_or_default());
    HAS_RETURNED.set(kept.is_some());
    let Some(kept) = kept else { return fresh() };
    let state = saved::restore(&kept, fresh())
        .unwrap_or_else(|why| State { notice: Some(Notice::StorageCorrupt(why)), ..fresh() });
    LACKS_PYTHON.set(awaits_python());
    let is_damaged = match state.notice {
        Some(Notice::StorageCorrupt(_) | Notice::Lost { .. }) => true,
        // Without its interpreter, none of a program's steps can be replayed. The session is
        // reopened once the interpreter loads.
        Some(Notice::Corrected { .. }) => !LACKS_PYTHON.get(),
        _ => false,
    };
    if is_damaged {
        set_aside(ASIDE, &kept);
    }
    state
}

/// Backs up the saved session and removes its runs. Keeps progress, preferences and the draft.
pub fn forget() {
    if let Some(session) = kept() {
        set_aside(ASIDE, &session);
        keep_without(Suspects::AllRuns, &session);
    }
}

fn keep_without(suspects: Suspects, session: &str) {
    let rest = saved::without(suspects, session);
    for storage in [browser::storage(), browser::tab_storage()].into_iter().flatten() {
        let there = read(Some(storage.clone()), PLACE).unwrap_or_default();
        // Delete first, so that the suspected runs are gone even if the write fails.
        let _ = storage.remove_item(PLACE);
        let _ =
            rest.as_ref().map(|rest| storage.set_item(PLACE, &saved::merge(session, &there, rest)));
    }
}

thread_local! {
    /// Whether saving has stopped.
    static STOPPED: Cell<bool> = const { Cell::new(false) };
    /// Whether the page has opened with a saved session.
    static HAS_RETURNED: Cell<bool> = const { Cell::new(false) };
    /// The session, if it has changed since it was saved.
    static CHANGED: RefCell<Option<State>> = const { RefCell::new(None) };
    /// Whether the session has runs that could not be played without the interpreter.
    static LACKS_PYTHON: Cell<bool> = const { Cell::new(false) };
    /// The session as this tab has last read or written it.
    static BASE: RefCell<String> = const { RefCell::new(String::new()) };
    /// The link that the page was opened with, until the page has started. Meanwhile the link stays
    /// in the address and its run is not saved, so a reload at any moment opens the run exactly
    /// once.
    static BEGUN: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Stops saving: after a panic, the current state might cause the next one.
pub fn stop() {
    STOPPED.set(true);
}

fn keep(state: &State) -> bool {
    let write = |storage: Storage| {
        let (mut session, base) = (saved::save(state), BASE.with_borrow(String::clone));
        if LACKS_PYTHON.get() {
            session = saved::with_runs_of(&base, &session);
        }
        // A reload uses the tab's own copy. If that copy does not fit, remove it, so that a reload
        // uses the shared copy.
        let _ = browser::tab_storage()
            .map(|tab| tab.set_item(PLACE, &session).or_else(|_| tab.remove_item(PLACE)));
        let shared = read(Some(storage.clone()), PLACE).unwrap_or_default();
        let is_kept = storage.set_item(PLACE, &saved::merge(&base, &shared, &session)).is_ok();
        if is_kept {
            BASE.set(session);
        }
        is_kept
    };
    STOPPED.get() || browser::storage().is_some_and(write)
}

/// Records a changed state for saving immediately, because the page may be closed before the next render.
pub fn note(state: &State) {
    CHANGED.set(Some(state.clone()));
}

/// Saves the pending change, if any. Returns `false` if saving fails, in which case the next call retries.
pub(crate) fn keep_changes() -> bool {
    if BEGUN.with_borrow(Option::is_some) {
        return true;
    }
    let Some(state) = CHANGED.take() else { return true };
    let kept = keep(&state);
    if !kept {
        CHANGED.set(Some(state));
    }
    kept
}

/// Saves when the page is closed or hidden: phones may end a hidden page without notice.
pub fn keep_when_left() {
    let (window, document) = (gloo::utils::window(), gloo::utils::document());
    let hidden = document.clone();
    // Errors are shown on the next visible change.
    let keep = |_: &Event| {
        keep_changes();
        opened();
    };
    EventListener::new(&window, "pagehide", keep).forget();
    let keep_if_hidden = move |event: &Event| {
        if hidden.hidden() {
            keep(event)
        }
    };
    EventListener::new(&document, "visibilitychange", keep_if_hidden).forget();
}

/// Saves a short time after each change.
#[hook]
pub fn use_autosave(state: &State, act: &Callback<Act>) {
    let denied = use_mut_ref(|| false);
    use_effect_with((state.kept_parts(), state.playing, act.clone()), move |(_, plays, act)| {
        let (act, busy) = (act.clone(), (!plays).then(|| Busy::with(Activity::Saving)));
        let timer = Timeout::new(AFTER_MS, move || {
            if !keep_changes() && !denied.replace(true) {
                act.emit(Act::Notice(Some(Notice::StorageDenied)));
            }
            drop(busy);
        });
        move || drop(timer)
    });
}

fn awaits_python() -> bool {
    program::awaited().is_some_and(|it| !it.is_loaded())
}

/// Tells whether a fragment is a route.
fn is_place(fragment: &str) -> bool {
    !fragment.is_empty() && split_address(fragment).is_none() && Route::parse(fragment).is_some()
}

/// Returns whether a fragment encodes a run or a course.
pub(crate) fn is_run_or_course_link(fragment: &str) -> bool {
    fragment.starts_with(PREFIX) || Plan::is_link(fragment)
}

/// Follows the address bar: links that are pasted into it, also while the page was starting, and Back.
#[hook]
pub(crate) fn use_address(send: &Callback<Message>) {
    use_effect_with(send.clone(), |send| {
        let send = send.clone();
        let follow = move |has_changed: bool| {
            let (begun, link) = (BEGUN.take(), browser::fragment());
            let is_link = has_changed
                || is_run_or_course_link(&link)
                || is_place(&link)
                || split_address(&link).is_some();
            let is_new = is_link && begun.as_ref() != Some(&link);
            if is_new {
                send.emit(Message::Arrive(browser::guise(), link.clone()));
            }
            // A link stays in the address until its run is saved.
            if !is_run_or_course_link(&link) || !awaits_python() && keep_changes() {
                history::show();
            }
        };
        follow(false);
        let listener =
            EventListener::new(&gloo::utils::window(), "popstate", move |_| follow(true));
        move || drop(listener)
    });
}
