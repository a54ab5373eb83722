//! A browser's tab, and its two stores: its own, which a reload reads, and the one that all tabs share.

use std::rc::Rc;

use faultline_lessons::scripts;

use super::format::Session;
use super::{Suspects, merge, restore_progress, session_of, without};
use crate::page::shell::state::State;

/// The key of the session, in both stores.
pub(crate) const SESSION: &str = "faultline";
/// The key, in the tab's own store, of its last session that the shared store has got. It exists while saving fails.
const BASE: &str = "faultline-base";

/// A store of texts, such as `localStorage`.
pub(crate) trait Store {
    fn read(&self, key: &str) -> Option<String>;
    /// Returns `false` if the store is full or denied.
    fn write(&self, key: &str, text: &str) -> bool;
    fn remove(&self, key: &str);
}

pub(crate) struct Tab<S> {
    pub(crate) own: S,
    pub(crate) shared: S,
    /// This tab's last session that the shared store has got.
    base: String,
    /// The shared session as this tab has last read or written it.
    seen: String,
    /// Whether the session has runs that could not be played without their interpreter.
    pub(crate) lacks_language: bool,
}

impl<S: Store> Tab<S> {
    pub(crate) fn new(own: S, shared: S) -> Tab<S> {
        Tab { own, shared, base: String::new(), seen: String::new(), lacks_language: false }
    }

    /// Returns the session that the tab opens with: its own, or else the one that was saved last.
    pub(crate) fn last_session(&self) -> Option<String> {
        self.own.read(SESSION).or_else(|| self.shared.read(SESSION))
    }

    /// Records that the page has restored `session` as `state`, and adds what other tabs have done since.
    pub(crate) fn begin(&mut self, session: &str, state: &mut State) {
        self.base = self.own.read(BASE).unwrap_or_else(|| session.into());
        self.seen = session.into();
        self.follow(state);
    }

    /// Merges the progress of the shared session into `state`.
    pub(crate) fn follow(&mut self, state: &mut State) {
        let shared = self.shared.read(SESSION).unwrap_or_default();
        // Until the lessons are there, a course would be read without them.
        if shared != self.seen && scripts::are_loaded() {
            take_progress(&shared, state);
            self.seen = shared;
        }
    }

    /// Saves `state` in both stores. Returns `false` if the shared one has refused it.
    pub(crate) fn save(&mut self, state: &mut State) -> bool {
        if scripts::are_loaded() {
            state.cx.stamp();
        }
        self.follow(state);
        let unsaved = Rc::clone(state.cx.progress.history());
        state.cx.progress.begin_saving();
        let mut session = self.session_of(state);
        let shared = self.shared.read(SESSION).unwrap_or_default();
        let has_seen = shared == self.seen;
        let merged = if !has_seen {
            merge::with_progress_of(&shared, &merge::merge(&self.base, &shared, &session))
        } else if !unsaved.has_unsaved() && merge::is_idle(&self.base, &shared, &session) {
            // A tab that was only reloaded must not decide what the next new tab opens with.
            shared.clone()
        } else {
            merge::merge(&self.base, &shared, &session)
        };
        let is_saved = merged == shared || self.shared.write(SESSION, &merged);
        if is_saved {
            self.own.remove(BASE);
            self.base.clone_from(&session);
            if has_seen {
                self.seen = merged;
            }
        } else {
            state.cx.progress.fail_to_save(unsaved);
            session = self.session_of(state);
        }
        // If the tab's own copy does not fit, a reload must use the shared one.
        if !self.own.write(SESSION, &session) {
            self.own.remove(SESSION);
        } else if !is_saved && !self.own.write(BASE, &self.base) {
            self.own.write(BASE, "");
        }
        is_saved
    }

    fn session_of(&self, state: &State) -> String {
        let session = session_of(state);
        if self.lacks_language { merge::with_runs_of(&self.base, session) } else { session }.write()
    }

    /// Removes the runs that may have broken the page from both stores.
    pub(crate) fn drop_runs(&self, suspects: Suspects, session: &str) {
        let rest = without(suspects, session);
        for store in [&self.shared, &self.own] {
            let there = store.read(SESSION).unwrap_or_default();
            // Delete first, so that the suspected runs are gone even if the write fails.
            store.remove(SESSION);
            if let Some(rest) = &rest {
                let merged = merge::merge(session, &there, rest);
                store.write(SESSION, &merge::with_progress_of(&there, &merged));
            }
        }
    }

    /// Writes the progress file, with what all tabs have done.
    pub(crate) fn progress_file(&mut self, state: &mut State) -> String {
        self.follow(state);
        let shared = Session::read(&self.seen).unwrap_or_default();
        let base = Session::read(&self.base).unwrap_or_default();
        let of_others = shared.records.iter().filter(|record| !base.records.contains(record));
        let texts =
            state.texts().into_iter().chain(of_others.filter_map(|record| record.text())).collect();
        state.cx.progress_file(texts)
    }
}

#[inline(never)]
fn take_progress(session: &str, state: &mut State) {
    let mut theirs = state.cx.clone();
    restore_progress(&Session::read(session).unwrap_or_default(), &mut theirs);
    state.perform(&mut |state| _ = state.cx.merge_progress(theirs.progress.history()));
    state.follow();
}
