//! A browser for native tests: tabs that share a store, which may be full.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::player::cx::Effect;
use faultline_player::player::runs::RunId;

use super::restore;
use super::tab::{Store, Tab};
use crate::page::shell::state::State;

#[derive(Clone, Default)]
pub(crate) struct Memory {
    texts: Rc<RefCell<BTreeMap<String, String>>>,
    pub(crate) is_full: Rc<Cell<bool>>,
}

impl Store for Memory {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        if !self.is_full.get() {
            self.texts.borrow_mut().insert(key.into(), text.into());
        }
        !self.is_full.get()
    }

    fn remove(&self, key: &str) {
        self.texts.borrow_mut().remove(key);
    }
}

#[derive(Clone, Default)]
pub(crate) struct Browser {
    pub(crate) storage: Memory,
    pub(crate) now_ms: Rc<Cell<f64>>,
}

/// An open tab. It learns of other tabs only when it saves, or is told to [`follow`](Self::follow).
pub(crate) struct OpenTab {
    page: State,
    tab: Tab<Memory>,
    browser: Browser,
}

impl Browser {
    pub(crate) fn open(&self) -> OpenTab {
        self.load(Memory::default())
    }

    fn load(&self, own: Memory) -> OpenTab {
        let (mut tab, mut page) = (Tab::new(own, self.storage.clone()), State::new(Lang::En, true));
        if let Some(session) = tab.last_session() {
            page = restore(&session, page).expect("a session");
            tab.begin(&session, &mut page);
        }
        OpenTab { page, tab, browser: self.clone() }
    }
}

impl OpenTab {
    /// Handles a message a second after the browser's last one, and does not save yet.
    pub(crate) fn send(&mut self, message: impl Into<AnyMessage>) {
        self.browser.now_ms.update(|now| now + 1000.0);
        self.page.cx.window.now_ms = self.browser.now_ms.get();
        self.page.send(message);
    }

    pub(crate) fn does(&mut self, message: impl Into<AnyMessage>) {
        self.does_all([message]);
    }

    pub(crate) fn does_all(&mut self, messages: impl IntoIterator<Item = impl Into<AnyMessage>>) {
        messages.into_iter().for_each(|message| self.send(message));
        self.save();
    }

    pub(crate) fn go(&mut self, address: &str) {
        self.does(PageMessage::Follow(address.into()));
    }

    pub(crate) fn save(&mut self) {
        self.tab.save(&mut self.page);
    }

    pub(crate) fn follow(&mut self) {
        self.tab.follow(&mut self.page);
    }

    pub(crate) fn reload(&mut self) {
        self.save();
        *self = self.browser.load(self.tab.own.clone());
    }

    pub(crate) fn file(&mut self) -> String {
        self.tab.progress_file(&mut self.page)
    }
}

impl Deref for OpenTab {
    type Target = State;

    fn deref(&self) -> &State {
        &self.page
    }
}

impl DerefMut for OpenTab {
    fn deref_mut(&mut self) -> &mut State {
        &mut self.page
    }
}

/// Returns the id of the open run with this index.
pub(crate) fn nth_run(page: &State, nth: usize) -> RunId {
    page.cx.runs.iter().nth(nth).expect("a run").0
}

/// Returns the index of the shown run.
pub(crate) fn shown_index(page: &State) -> usize {
    page.cx.runs.position(page.player().run_id(&page.cx)).expect("an open run")
}

pub(crate) fn show_nth_run(page: &mut State, nth: usize) {
    page.send(Effect::ShowRun(nth_run(page, nth)));
}
