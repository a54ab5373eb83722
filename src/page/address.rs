//! The page's address and title: they follow the lesson or the protocol.

use super::state::State;
use super::{opening, play};
use crate::catalog::Entry;
use crate::words::narrate::protocol_title;

const PLAY: &str = "play-";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    /// The lesson or the protocol. Each has its own entry in the browser's history.
    pub(crate) place: String,
    /// Empty for the first screen.
    pub(crate) fragment: String,
    pub(crate) title: String,
}

impl Address {
    pub(crate) fn of(state: &State) -> Address {
        let (run, lang) = (state.run(), state.lang);
        let entry = run.look().setup().entry;
        let lesson = run.lecture().map(|it| it.lesson().clone()).or_else(|| run.script());
        let title = lesson.as_ref().map(|it| it.title(lang)).filter(|it| !it.is_empty());
        let title =
            format!("{} · Faultline", title.unwrap_or(protocol_title(lang, entry.arena, entry.id)));
        match run.lecture().and_then(|it| Some((it.lesson().id, it.number(), it.link()?))) {
            Some((id @ opening::FIRST_LESSON, 0, _)) => {
                Address { place: id.into(), fragment: String::new(), title: "Faultline".into() }
            }
            Some((id, _, fragment)) => Address { place: id.into(), fragment, title },
            None => Address { place: play::id(entry), fragment: fragment(&play::id(entry)), title },
        }
    }
}

/// Returns the fragment of free play with a protocol, such as `lock/redis`.
pub(crate) fn fragment(protocol: &str) -> String {
    PLAY.to_owned() + protocol
}

/// Finds the protocol that a fragment names.
pub(crate) fn protocol(fragment: &str) -> Option<&'static Entry> {
    play::find(fragment.strip_prefix(PLAY)?)
}
