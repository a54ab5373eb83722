//! The state and the keys of the player that recipes had before they were lessons.

use yew::prelude::*;

use super::walk::Walk;
use crate::page::shell::view::keyboard::use_shortcuts;
use crate::page::state::{Act, State};

impl State {
    /// Returns [`State::walk`], if one of its runs is shown.
    #[deprecated(note = "a recipe is a lesson: use `run().lesson_state()`")]
    pub fn walk_shown(&self) -> Option<&Walk> {
        self.walk.as_ref().filter(|walk| walk.is_of(self.run()))
    }

    #[deprecated(note = "a recipe is a lesson: use `run().lesson_state()`")]
    pub fn walks(&self) -> bool {
        self.walk_shown().is_some()
    }
}

/// Maps `Step` and `Back` to the acts that go to a lesson's next and previous part.
#[deprecated(note = "a recipe has the keys of a lesson")]
pub fn walking(act: Act) -> Act {
    match act {
        Act::Step => Act::Lesson { onward: true },
        Act::Back => Act::Lesson { onward: false },
        other => other,
    }
}

/// Listens on the whole document. With `walks`, keys without Shift go through [`walking`].
#[deprecated(note = "the page listens by itself")]
#[hook]
pub fn use_keys(walks: bool, act: &Callback<Act>) {
    use_shortcuts(act, walks.then_some(walking));
}
