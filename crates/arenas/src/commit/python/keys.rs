//! A bank's keys, and the rules by which a call changes them.

use faultline_kernel::Dated;
use faultline_kernel::text::Text;

use super::wire::ServedTransfer;
use crate::commit::event;
use crate::event::Verb;
use crate::program::transfer::Operation;

/// The state of a key at a bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum KeyState {
    Booked,
    Undone,
    Prepared,
    Committed,
    RolledBack,
    /// Stored only if the bank may accept another transfer. It keeps the refusal final.
    Refused,
}

impl KeyState {
    pub(super) fn has_moved_money(self) -> bool {
        matches!(self, KeyState::Booked | KeyState::Committed)
    }

    pub(super) fn word(self) -> Text {
        match self {
            KeyState::Booked => Text::new("booked", "已记账"),
            KeyState::Undone => Text::new("undone", "已撤销"),
            KeyState::Prepared => Text::new("prepared", "已准备"),
            KeyState::Committed => Text::new("committed", "已提交"),
            KeyState::RolledBack => Text::new("rolled back", "已回滚"),
            KeyState::Refused => Text::new("refused", "已拒绝"),
        }
    }

    /// Returns the state to which a call moves a key, or `None` for a refusal, and the bank's event.
    /// A repeated call changes nothing, and a rollback leaves a commit.
    pub(super) fn after(
        old: Option<KeyState>,
        operation: Operation,
        accepts: bool,
    ) -> (Option<KeyState>, Option<&'static Verb>) {
        use KeyState::{Booked, Committed, Prepared, Refused, RolledBack, Undone};
        use Operation::{Commit, Credit, Debit, Prepare, Rollback, Undo};
        match (operation, old) {
            (Debit | Credit, None) if accepts => (Some(Booked), Some(&event::APPLIES)),
            (Prepare, None) if accepts => (Some(Prepared), Some(&event::PROMISES)),
            (Commit, Some(Prepared)) => (Some(Committed), Some(&event::APPLIES)),
            (Undo, Some(Booked | Committed)) => (Some(Undone), Some(&event::UNDOES)),
            (Undo | Rollback, Some(Prepared)) => (Some(RolledBack), Some(&event::DROPS)),
            (Undo, None | Some(Refused)) => (Some(Undone), Some(&event::FINDS_NOTHING)),
            (Rollback, None | Some(Refused)) => (Some(RolledBack), Some(&event::FINDS_NOTHING)),
            (Undo | Rollback, _) | (_, Some(Booked | Committed)) | (Prepare, Some(Prepared)) => {
                (old, None)
            }
            _ => (None, Some(&event::REFUSES)),
        }
    }
}

/// A key at a bank. A booking without a key has a record of its own.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct KeyRecord {
    pub key: Option<String>,
    pub state: KeyState,
    /// The transfer that used the key first.
    pub owner: ServedTransfer,
}

/// A bank's keys, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Keys(pub Vec<KeyRecord>);

impl Dated for Keys {}

impl Keys {
    pub(super) fn find(&self, key: Option<&String>) -> Option<&KeyRecord> {
        self.0.iter().find(|record| key.is_some() && record.key.as_ref() == key)
    }

    /// Stores a key's new state. A known key keeps its owner.
    pub(super) fn set(&mut self, key: Option<&String>, state: KeyState, owner: ServedTransfer) {
        match self.0.iter_mut().find(|record| key.is_some() && record.key.as_ref() == key) {
            Some(record) => record.state = state,
            None => self.0.push(KeyRecord { key: key.cloned(), state, owner }),
        }
    }

    /// Stores that a new key was refused. So the refusal stays final, even if the next transfer sends that key again.
    pub(super) fn keep_refusal(
        &mut self,
        operation: Operation,
        key: Option<&String>,
        owner: ServedTransfer,
    ) {
        if operation.is_first_step() && key.is_some() && self.find(key).is_none() {
            self.set(key, KeyState::Refused, owner);
        }
    }

    pub(super) fn count(&self, counts: impl Fn(KeyState) -> bool) -> usize {
        self.0.iter().filter(|record| counts(record.state)).count()
    }
}
