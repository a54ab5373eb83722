//! What each kind of message is for, in a sentence.
//!
//! A `.purposes` file stands beside its protocol; `docs/writing-a-protocol.md` has the format. The sentences are text
//! and not code, so that the page can load them with the lessons.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::sync::OnceLock;

use faultline_engine::catalog::Entry;
use faultline_engine::{MessageLine, Timeline};
use faultline_kernel::text::Text;

use crate::listings::cue::capture;
use crate::listings::first_word;

/// The `.purposes` files, each after a form feed and its name. The page gets them with `lessons.txt` instead.
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/purposes.txt"));

static LOADED: OnceLock<&str> = OnceLock::new();

/// A kind of message, with its sentence.
struct Purpose {
    /// The `message` line, which is a cue on the message's [`facts`].
    cue: &'static str,
    sentence: Text,
}

/// Keeps the `.purposes` files among `texts`. Only the first call has an effect.
pub fn load(texts: &'static str) {
    LOADED.get_or_init(|| texts);
}

/// Returns what a message of `run` is for, if its protocol declares that. In a browser none does until [`load`] has run.
#[inline(never)]
pub fn of(run: &Timeline, message: MessageLine) -> Option<Text> {
    Some(find(&declared(texts(), run.setup().entry), &facts(run, message)?)?.sentence)
}

/// Tells whether a protocol declares what its messages are for.
pub fn are_declared_for(entry: &Entry) -> bool {
    !declared(texts(), entry).is_empty()
}

fn texts() -> &'static str {
    if !cfg!(all(target_arch = "wasm32", feature = "browser")) {
        load(BUILT_IN);
    }
    LOADED.get().copied().unwrap_or_default()
}

fn find<'a>(purposes: &'a [Purpose], facts: &[String]) -> Option<&'a Purpose> {
    purposes.iter().find(|purpose| capture(purpose.cue, facts).is_some())
}

/// Lists what a cue can ask about a message.
fn facts(run: &Timeline, message: MessageLine) -> Option<Vec<String>> {
    let names = run.world().names();
    let mut facts = vec![
        format!("message {}", run.sent(message)?.text),
        format!("from {}", names[message.from.index()]),
        format!("to {}", names[message.to.index()]),
    ];
    facts.extend(run.answered_by(message).map(|request| format!("answers {}", request.text)));
    Some(facts)
}

/// Reads a protocol's purposes from the files of its arena, in order.
fn declared(texts: &'static str, entry: &Entry) -> Vec<Purpose> {
    let files = texts.split('\x0c').filter_map(|file| file.split_once(".purposes\n"));
    let of_arena = files.filter(|(name, _)| name.split('/').next() == Some(entry.arena.id));
    let (mut purposes, mut cues, mut english, mut applies) = (Vec::new(), Vec::new(), "", false);
    for line in of_arena.flat_map(|(_, text)| text.lines()) {
        match first_word(line) {
            ("for", protocols) => applies = protocols.split(' ').any(|id| id == entry.id),
            ("message", _) if applies => cues.push(line),
            ("means", sentence) => english = sentence,
            ("zh", chinese) => {
                let sentence = Text::new(std::mem::take(&mut english), chinese);
                purposes.extend(cues.drain(..).map(|cue| Purpose { cue, sentence }));
            }
            (word, _) => debug_assert!(["", "#", "message"].contains(&word), "unknown: {line}"),
        }
    }
    purposes
}
