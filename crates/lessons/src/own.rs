//! Users' own lessons, and the ids by which courses and sessions refer to them.
//!
//! A lesson's id is the hash of its text.
//! So it is treated like a built-in lesson, and a course's link only has to include the text.

use std::sync::{Arc, Mutex, PoisonError};

use faultline_engine::script::ScriptErrors;
use xxhash_rust::xxh3::xxh3_64;

use crate::Lesson;

/// The prefix of the id of a user's lesson. A hash of the text follows, so the id is the same in every browser.
pub(super) const PREFIX: &str = "own-";

/// The registered lessons. Like the built-in lessons, they are never freed.
static ALL: Mutex<Vec<&'static Arc<Lesson>>> = Mutex::new(Vec::new());

/// Parses a script, and registers it for [`find`](crate::find).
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
