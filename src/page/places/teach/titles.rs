//! The titles that trainers give their courses. A [`Plan`] cannot gain a field, so they are kept beside it.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_lessons::plan::Plan;
use serde::{Deserialize, Serialize};

use super::Teach;

pub(super) const LONGEST_TITLE: usize = 80;
/// The maximum number of remembered titles, besides the planned course's.
const MOST_KNOWN: usize = 8;
/// The prefix of the title in a course's link.
const PREFIX: &str = "title-";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Titles {
    /// The title of the trainer's own course.
    pub(super) planned: String,
    /// The links and titles of the courses that were presented or opened, most recent last.
    known: Vec<(String, String)>,
}

impl Titles {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Titles::default()
    }

    pub(super) fn note(&mut self, plan: &Plan, title: &str) {
        self.known.retain(|(link, _)| *link != plan.link());
        self.known.push((plan.link(), title.chars().take(LONGEST_TITLE).collect()));
        self.known.drain(..self.known.len().saturating_sub(MOST_KNOWN));
    }
}

impl Teach {
    /// Returns a course's own title, or else an empty text.
    pub(crate) fn title_of(&self, plan: &Plan) -> &str {
        let Titles { planned, known } = &self.titles;
        let link = plan.link();
        match known.iter().find(|(known, _)| *known == link) {
            _ if plan.lessons == self.planned.lessons && !planned.trim().is_empty() => {
                planned.trim()
            }
            Some((_, title)) => title,
            None => "",
        }
    }
}

/// Writes a title as a part of a course's link.
pub(super) fn pack(title: &str) -> String {
    format!("{PREFIX}{}", URL_SAFE_NO_PAD.encode(title))
}

/// Decodes a title from a part of a link. Returns `None` if the part is not a title, and an empty
/// string if it cannot be decoded.
pub(super) fn unpack(part: &str) -> Option<String> {
    let bytes = URL_SAFE_NO_PAD.decode(part.strip_prefix(PREFIX)?).unwrap_or_default();
    Some(String::from_utf8(bytes).unwrap_or_default())
}
