//! Somebody's own lessons, with names by which courses and sessions know them.
//!
//! A lesson is named by the hash of its text. So it is treated like a built-in one, and a course's link only has to
//! carry the text along.

use std::sync::{Arc, Mutex, PoisonError};

use xxhash_rust::xxh3::xxh3_64;

use super::Lesson;
use crate::engine::script::ScriptErrors;

/// The start of their ids. The rest is a hash of the text, so a lesson has the same id in every browser.
pub(super) const PREFIX: &str = "own-";

/// They stay for as long as the program runs, like the built-in ones.
static ALL: Mutex<Vec<&'static Arc<Lesson>>> = Mutex::new(Vec::new());

/// Reads a script, and makes it known to [`find`](super::find).
pub fn adopt(source: &str) -> Result<&'static Arc<Lesson>, ScriptErrors> {
    let id = format!("{PREFIX}{:012x}", xxh3_64(source.as_bytes()) >> 16);
    if let Some(known) = find(&id) {
        return Ok(known);
    }
    let lesson = Lesson::new("", source.to_owned())?;
    let lesson = Box::leak(Box::new(Arc::new(Lesson { id: id.leak(), ..lesson })));
    ALL.lock().unwrap_or_else(PoisonError::into_inner).push(lesson);
    Ok(lesson)
}

pub(super) fn find(id: &str) -> Option<&'static Arc<Lesson>> {
    ALL.lock().unwrap_or_else(PoisonError::into_inner).iter().copied().find(|it| it.id == id)
}
