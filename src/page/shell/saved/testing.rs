//! A browser for native tests: tabs that share a store, which may be full.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

use faultline_engine::words::Lang;

use super::restore;
use super::tab::{Store, Tab};
use crate::page::state::message::Message;
use crate::page::state::{Act, State};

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
    pub(crate) fn send(&mut self, message: Message) {
        self.browser.now_ms.update(|now| now + 1000.0);
        self.page.playback.now_ms = self.browser.now_ms.get();
        self.page.update(message);
    }

    pub(crate) fn does(&mut self, act: Act) {
        self.does_all([Message::Act(act)]);
    }

    pub(crate) fn does_all(&mut self, messages: impl IntoIterator<Item = Message>) {
        messages.into_iter().for_each(|message| self.send(message));
        self.save();
    }

    pub(crate) fn go(&mut self, address: &str) {
        self.does(Act::Follow(address.into()));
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
