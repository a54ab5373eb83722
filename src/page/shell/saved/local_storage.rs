//! Saves the session in the browser's storage and restores it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_arenas::program;
use faultline_engine::link::{PREFIX, unpack};
use faultline_engine::words::Lang;
use faultline_lessons::plan::Plan;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Editor;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::questions::picture_link::split_address;
use faultline_player::widgets::browser::{self, HAS_RETURNED};
use faultline_player::widgets::busy::{Activity, Busy};
use faultline_player::widgets::context::send;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::{Interval, Timeout};
use web_sys::{Event, Storage};
use yew::prelude::*;

use super::Suspects;
use super::tab::{Store, Tab};
use crate::page::sections::code::CodeMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;
use crate::page::shell::view::history;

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
/// The time between attempts while saving fails.
const RETRY_MS: u32 = 5_000;

/// Returns the initial state: the last visit's state or a new one, plus the run of a link in the address.
pub fn opening() -> State {
    if let Some(failed) = own_tab().read(OPENING) {
        return after_failure(&failed);
    }
    // A plain route adds nothing to the session, so it is not recorded as a link.
    mark_opening(&Some(browser::fragment()).filter(|it| !is_route(it)).unwrap_or_default());
    let mut state = last_visit();
    let fragment = browser::fragment();
    if let Some(lang) = browser::parameter("lang").and_then(|tag| Lang::of_tag(&tag)) {
        state.send(PreferencesMessage::Lang(lang));
        browser::set_address(state.cx.window.mode == DisplayMode::Presented, &fragment, false);
    }
    if !fragment.is_empty() {
        state.send(PageMessage::Follow(fragment.clone()));
        BEGUN.set(Some(fragment));
    } else if state.cx.window.mode != DisplayMode::Whole && !state.shows_player() {
        // A home cannot be presented or embedded.
        state.send(PageMessage::Follow(state.run().route().to_string()));
    }
    let plays =
        state.cx.window.mode == DisplayMode::Embedded && browser::parameter("play").is_some();
    if state.shows_player() {
        let (player, cx) = state.player_mut();
        if plays && !cx.window.reduces_motion {
            player.play_film(cx);
        } else if player.film(cx).is_some() {
            player.begin_playing(cx);
        }
    }
    // Hold playback until the page is drawn.
    state.send(PageMessage::Hidden(true));
    state
}

/// Tells whether the page opens with its first lesson, and nothing else.
pub(crate) fn is_first_visit() -> bool {
    kept().is_none()
        && browser::fragment().is_empty()
        && browser::mode() == DisplayMode::default()
        && browser::parameter("lang").is_none()
}

/// Returns the storage for [`OPENING`], or `None` in a frame. The frames of a tab share their
/// storage, so one frame would mistake another's start for a failure.
fn own_tab() -> Option<Storage> {
    if browser::is_framed() { None } else { browser::tab_storage() }
}

fn mark_opening(what: &str) {
    // If this write fails, a run that crashes the page is opened again on reload.
    own_tab().write(OPENING, what);
}

/// Recovers from a failed start. Each further failure drops more: first the link, then the shown
/// run, then all runs. The suspected run goes into the editor as text, unless the editor has a typed
/// text.
fn after_failure(failed: &str) -> State {
    browser::clear_fragment();
    let session = kept().unwrap_or_default();
    let script = match failed {
        "" => {
            mark_opening(SECOND_TRY);
            set_aside(ASIDE, &session);
            new_tab().drop_runs(Suspects::ShownRun, &session);
            saved::shown_script(&session)
        }
        SECOND_TRY => {
            new_tab().drop_runs(Suspects::AllRuns, &session);
            None
        }
        link => {
            mark_opening("");
            unpack(link.split('/').next().unwrap_or(link)).ok().map(|shared| shared.text)
        }
    };
    let state = last_visit();
    if state.typed_in(Editor::Script).is_none() && script.is_some() {
        return told(with_script(state, script), Notice::Breaks);
    }
    if !matches!(failed, "" | SECOND_TRY) {
        set_aside(ASIDE_LINK, failed);
    }
    told(state, Notice::RunsSetAside)
}

fn told(mut state: State, notice: Notice) -> State {
    state.cx.notify(notice);
    state
}

fn with_script(mut state: State, script: Option<String>) -> State {
    state.send(CodeMessage::Write(Editor::Script, script));
    state
}

/// Builds the initial state again after an interpreter has loaded. Keeps the notice in `first`
/// about a failed start.
pub(crate) fn reopening(first: &State) -> State {
    opened();
    let state = opening();
    if let Some(notice @ (Notice::Breaks | Notice::RunsSetAside)) = first.cx.notice() {
        return told(with_script(state, first.typed_in(Editor::Script).map(str::to_owned)), notice);
    }
    state
}

/// Records that the page has started successfully, so the next start needs no recovery.
pub fn opened() {
    own_tab().remove(OPENING);
}

/// `None` is a storage that the browser denies.
impl Store for Option<Storage> {
    fn read(&self, key: &str) -> Option<String> {
        self.as_ref()?.get_item(key).ok().flatten()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        self.as_ref().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&self, key: &str) {
        self.iter().for_each(|storage| drop(storage.remove_item(key)));
    }
}

fn new_tab() -> Tab<Option<Storage>> {
    Tab::new(browser::tab_storage(), browser::storage())
}

fn kept() -> Option<String> {
    new_tab().last_session()
}

/// Stores a backup under `key`. If the storage is full, the backup is lost and only the new session is kept.
fn set_aside(key: &str, text: &str) {
    browser::storage().write(key, text);
}

fn fresh() -> State {
    let mut state = State::new(browser::preferred_lang(), browser::wants_stillness());
    state.cx.window.mode = browser::mode();
    state
}

fn last_visit() -> State {
    let (mut tab, kept) = (new_tab(), kept());
    HAS_RETURNED.set(kept.is_some());
    let state = kept.map_or_else(fresh, |kept| restored(&kept, &mut tab));
    TAB.set(Some(tab));
    state
}

fn restored(kept: &str, tab: &mut Tab<Option<Storage>>) -> State {
    let mut state = saved::restore(kept, fresh())
        .unwrap_or_else(|why| told(fresh(), Notice::StorageCorrupt(why)));
    tab.lacks_language = awaits_python();
    let is_damaged = match state.cx.notice() {
        Some(Notice::StorageCorrupt(_) | Notice::Lost { .. }) => true,
        // Without its interpreter, none of a program's steps can be replayed. The session is
        // reopened once the interpreter loads.
        Some(Notice::Corrected { .. }) => !tab.lacks_language,
        _ => false,
    };
    if is_damaged {
        set_aside(ASIDE, kept);
    }
    tab.begin(kept, &mut state);
    state
}

/// Backs up the saved session and removes its runs. Keeps progress, preferences and the typed texts.
pub fn forget() {
    if let Some(session) = kept() {
        set_aside(ASIDE, &session);
        new_tab().drop_runs(Suspects::AllRuns, &session);
    }
}

/// Runs a function on the state of the page.
type Page = Rc<dyn Fn(&mut dyn FnMut(&mut State))>;

thread_local! {
    /// Whether saving has stopped.
    static STOPPED: Cell<bool> = const { Cell::new(false) };

    /// Whether the session has changed since it was saved.
    static HAS_CHANGED: Cell<bool> = const { Cell::new(false) };
    static TAB: RefCell<Option<Tab<Option<Storage>>>> = const { RefCell::new(None) };
    static PAGE: RefCell<Option<Page>> = const { RefCell::new(None) };
    /// The link that the page was opened with, until the page has started. Meanwhile the link stays
    /// in the address and its run is not saved, so a reload at any moment opens the run exactly
    /// once.
    static BEGUN: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Stops saving: after a panic, the current state might cause the next one.
pub fn stop() {
    STOPPED.set(true);
}

/// Connects the page that is to be saved, or disconnects it.
pub(crate) fn attach(page: Option<Page>) {
    PAGE.set(page);
}

/// Runs `work` on the tab and its page, unless saving has stopped.
fn with_page(work: &mut dyn FnMut(&mut Tab<Option<Storage>>, &mut State)) {
    if let Some(page) = PAGE.with_borrow(Option::clone).filter(|_| !STOPPED.get()) {
        page(&mut |state| TAB.with_borrow_mut(|tab| work(tab.get_or_insert_with(new_tab), state)));
    }
}

/// Records at once that there is something to save, because the page may be closed before the next render.
pub(crate) fn note_change() {
    HAS_CHANGED.set(true);
}

/// Saves the pending change, if any. Returns `false` if saving fails, in which case the next call retries.
pub(crate) fn keep_changes() -> bool {
    if BEGUN.with_borrow(Option::is_some) || !HAS_CHANGED.get() {
        return true;
    }
    with_page(&mut |tab, state| HAS_CHANGED.set(!tab.save(state)));
    !HAS_CHANGED.get()
}

pub(crate) fn progress_file() -> String {
    let mut file = String::new();
    with_page(&mut |tab, state| file = tab.progress_file(state));
    file
}

/// Takes in what another tab has saved, and saves whatever that tab lacks.
fn follow_other_tabs() {
    with_page(&mut |tab, state| {
        tab.follow(state);
        if state.cx.progress.history().has_unsaved() {
            note_change();
        }
    });
    keep_changes();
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

/// Saves a short time after each change, and again and again while that fails. Follows the other tabs.
#[hook]
pub fn use_autosave(state: &State) {
    use_effect_with((state.kept_parts(), state.player().is_playing()), |(_, plays)| {
        let busy = (!plays).then(|| Busy::with(Activity::Saving));
        let timer = Timeout::new(AFTER_MS, move || {
            keep_changes();
            drop(busy);
        });
        move || drop(timer)
    });
    use_effect_with(state.cx.progress.is_unsaved(), |is_unsaved| {
        let timer = is_unsaved.then(|| Interval::new(RETRY_MS, || _ = keep_changes()));
        move || drop(timer)
    });
    let is_at_risk = state.cx.progress.is_unsaved()
        && state.cx.window.mode != DisplayMode::Embedded
        && state.cx.progress.history().has_unsaved();
    use_effect_with(is_at_risk, |is_at_risk| {
        // The browser then asks before it closes the tab.
        let (window, options) =
            (gloo::utils::window(), EventListenerOptions::enable_prevent_default());
        let listener = is_at_risk.then(|| {
            EventListener::new_with_options(
                &window,
                "beforeunload",
                options,
                Event::prevent_default,
            )
        });
        move || drop(listener)
    });
    use_effect_with((), |()| {
        let listener =
            EventListener::new(&gloo::utils::window(), "storage", |_| follow_other_tabs());
        move || drop(listener)
    });
}

fn awaits_python() -> bool {
    program::awaited().is_some_and(|it| !it.is_loaded())
}

/// Tells whether a fragment is a route.
fn is_route(fragment: &str) -> bool {
    !fragment.is_empty() && split_address(fragment).is_none() && Route::parse(fragment).is_some()
}

/// Returns whether a fragment encodes a run or a course.
pub(crate) fn is_run_or_course_link(fragment: &str) -> bool {
    fragment.starts_with(PREFIX) || Plan::is_link(fragment)
}

/// Follows the address bar: links that are pasted into it, also while the page was starting, and Back.
#[hook]
pub(crate) fn use_address() {
    use_effect_with((), |()| {
        let follow = move |has_changed: bool| {
            let (begun, link) = (BEGUN.take(), browser::fragment());
            let is_link = has_changed
                || is_run_or_course_link(&link)
                || is_route(&link)
                || split_address(&link).is_some();
            let is_new = is_link && begun.as_ref() != Some(&link);
            if is_new {
                history::fix_to_redo().into_iter().for_each(send);
                send(PageMessage::Arrive(browser::mode(), link.clone()));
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
