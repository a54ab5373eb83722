//! Users' own lessons, and their two ids.
//!
//! [`Lesson::id`] is the hash of the text, and so names one version. With it an own lesson is treated like a built-in
//! one, and a course's link only has to include the text. [`Lesson::lasting_id`] is the same in all versions: a first
//! line `# id: own-… REVISION` has it.

use std::sync::{Arc, Mutex, PoisonError};

use faultline_engine::script::ScriptErrors;
use xxhash_rust::xxh3::xxh3_64;

use crate::Lesson;

/// The prefix of the id of a user's lesson. A hash of the text follows, so the id is the same in every browser.
pub(super) const PREFIX: &str = "own-";

/// The registered lessons. Like the built-in lessons, they are never freed.
static ALL: Mutex<Vec<&'static Arc<Lesson>>> = Mutex::new(Vec::new());

const ID_LINE: &str = "# id: ";

/// Derives an id from a text.
pub fn id_of(text: &str) -> String {
    format!("{PREFIX}{:012x}", xxh3_64(text.as_bytes()) >> 16)
}

/// Splits a script into its lasting id, its revision and the rest.
fn id_line(source: &str) -> Option<(&str, u64, &str)> {
    let (line, rest) = source.strip_prefix(ID_LINE)?.split_once('\n')?;
    let (id, revision) =
        line.trim_end().split_once(' ').filter(|(id, _)| id.starts_with(PREFIX))?;
    Some((id, revision.parse().ok()?, rest))
}

/// Returns a script as its author has written it.
pub fn without_id(source: &str) -> &str {
    id_line(source).map_or(source, |(.., rest)| rest)
}

/// Registers a script as a revision of the lesson with this lasting id.
pub fn adopt_as(
    id: &str,
    revision: u64,
    source: &str,
) -> Result<&'static Arc<Lesson>, ScriptErrors> {
    adopt(&format!(
        "{ID_LINE}{id} {revision}\n{}",
        without_id(source).trim_start_matches('\u{feff}')
    ))
}

impl Lesson {
    /// Returns the id that no edit changes. A lesson without an id line has that of its only version.
    pub fn lasting_id(&self) -> &str {
        id_line(&self.source).map_or(self.id, |(id, ..)| id)
    }

    /// Returns a number that is greater in a later version.
    pub fn revision(&self) -> u64 {
        id_line(&self.source).map_or(0, |(_, revision, _)| revision)
    }
}

/// Parses a script, and registers it for [`find`](crate::find).
pub fn adopt(source: &str) -> Result<&'static Arc<Lesson>, ScriptErrors> {
    let id = id_of(source);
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
