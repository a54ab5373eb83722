//! The trainer's copy of a class that its server cannot save. Only the server reads it.
//!
//! It is kept in memory, as the browser's disk may be the full one. It is also stored, for a reload and for the tab in
//! which a new trainer's link opens.

use faultline_player::widgets::browser::storage;
use gloo::utils::window;

pub(super) struct Backup {
    pub(super) text: Option<String>,
    /// The [count of changes](crate::class::screen::ClassReport::unsaved) that it has, if the running server made it.
    pub(super) changes: Option<u64>,
}

/// Returns the storage key. Behind a proxy, several servers can share an origin.
fn key() -> String {
    format!("faultline-class-backup {}", window().location().pathname().unwrap_or_default())
}

impl Backup {
    pub(super) fn stored() -> Backup {
        let text = storage().and_then(|storage| storage.get_item(&key()).ok()?);
        Backup { text, changes: None }
    }

    pub(super) fn keep(&mut self, text: String, changes: u64) {
        // If this fails, the copy lasts as long as the page.
        let _ = storage().map(|storage| storage.set_item(&key(), &text));
        *self = Backup { text: Some(text), changes: Some(changes) };
    }

    pub(super) fn discard(&mut self) {
        self.changes = None;
        if self.text.take().is_some() {
            // What cannot be removed is offered to the server again, which ignores an outdated copy.
            let _ = storage().map(|storage| storage.remove_item(&key()));
        }
    }
}
