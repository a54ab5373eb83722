//! Reads lines such as `view timeline`, which choose the main picture for a script.

use serde::{Deserialize, Serialize};

use super::error::{Name, ScriptError};
use super::sequel;
use super::vocabulary::unknown;
use super::words::{Line, Words};

/// The main picture on the page. With `Stage`, the timeline is only a narrow strip below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum View {
    #[serde(rename = "stage")]
    Stage,
    #[serde(rename = "both")]
    Both,
    #[serde(rename = "timeline")]
    Timeline,
}

impl View {
    pub const ALL: [View; 3] = [View::Stage, View::Both, View::Timeline];

    /// Returns the view's name in scripts and style sheets.
    pub const fn name(self) -> &'static str {
        match self {
            View::Stage => "stage",
            View::Both => "both",
            View::Timeline => "timeline",
        }
    }

    /// Finds the `view` line in a script's text. It does not affect the run, so a [`Script`](super::Script) does not
    /// store it.
    pub fn of_script(text: &str) -> Option<View> {
        let lines = sequel::split(text).swap_remove(0).lines;
        View::read(lines.iter().map(Line::words).rfind(|line| line.peek_text() == "view")?).ok()
    }

    pub(super) fn read(mut line: Words<'_>) -> Result<View, ScriptError> {
        line.take();
        let word = line.peek_text();
        let view = View::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(word));
        let known = View::ALL.into_iter().map(|it| format!("view {}", it.name()));
        let view = view
            .ok_or_else(|| line.fail(unknown(Name::Instruction, &format!("view {word}"), known)))?;
        line.take();
        line.end().map(|()| view)
    }
}
