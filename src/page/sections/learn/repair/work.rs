//! A learner's drafts and ticks, as sessions and progress files store them.

use faultline_engine::script::MOST_BYTES;
use faultline_lessons::levels::Level;
use serde::{Deserialize, Serialize};

/// The count of hints that includes the solution.
pub(super) const SOLUTION: u8 = 3;

/// The work on one level.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct LevelWork {
    #[serde(rename = "level")]
    pub(crate) level: String,
    /// The editor's text, unless it is the level's start.
    #[serde(rename = "draft")]
    pub(crate) draft: Option<String>,
    /// The last program that passed. Empty until one has.
    #[serde(rename = "solved")]
    pub(crate) solved: String,
    /// The most hints that were seen before a program passed.
    #[serde(rename = "hints")]
    pub(crate) hints: u8,
    #[serde(rename = "hints_shown")]
    pub(super) hints_shown: u8,
    /// Whether the editor's text was submitted. Answers are not stored, so a reload checks it again.
    #[serde(rename = "is_checked")]
    pub(super) is_checked: bool,
    /// Drafts that a button, a file or another tab has replaced, the latest last.
    #[serde(rename = "spare")]
    pub(super) spare: Vec<String>,
}

impl LevelWork {
    pub(super) fn text(&self, level: &Level) -> &str {
        self.draft.as_deref().unwrap_or(level.start)
    }

    pub(super) fn write(&mut self, level: &Level, text: String) {
        let old = std::mem::replace(&mut self.draft, (text != level.start).then_some(text));
        // A program that has passed stays within reach while the learner experiments.
        if let Some(old) = old.filter(|old| *old == self.solved) {
            self.keep(&old);
        }
        self.is_checked = false;
    }

    /// Puts `text` into the editor, and keeps the learner's own draft as a spare text.
    pub(super) fn replace(&mut self, level: &Level, text: &str) {
        if let Some(old) = self.draft.take_if(|draft| draft != level.solution) {
            self.spare.retain(|spare| *spare != old);
            self.keep(&old);
        }
        self.write(level, text.into());
    }

    /// Restores the latest spare text. The draft becomes the oldest, so repeated presses reach every text.
    pub(super) fn bring_back(&mut self, level: &Level) {
        let Some(text) = self.spare.pop() else { return };
        let mut others = std::mem::take(&mut self.spare);
        self.replace(level, &text);
        self.spare.append(&mut others);
    }

    pub(super) fn show_hint(&mut self) {
        self.hints_shown = self.hints_shown.min(SOLUTION - 1) + 1;
        if self.solved.is_empty() {
            self.hints = self.hints.max(self.hints_shown);
        }
    }

    fn keep(&mut self, text: &String) {
        let is_known = self.draft.as_ref() == Some(text) || self.spare.contains(text);
        if !is_known && !text.trim().is_empty() {
            self.spare.push(text.clone());
        }
    }

    /// Keeps the tick and the hints of an `earlier` version. The texts of a concurrent one become spare texts.
    pub(crate) fn absorb(&mut self, earlier: &LevelWork, is_concurrent: bool) {
        if self.solved.is_empty() {
            self.solved.clone_from(&earlier.solved);
        }
        self.hints = self.hints.max(earlier.hints);
        if is_concurrent {
            self.hints_shown = self.hints_shown.max(earlier.hints_shown);
            self.draft = self.draft.take().or(earlier.draft.clone());
            let solved = (earlier.solved != self.solved).then_some(&earlier.solved);
            earlier
                .spare
                .iter()
                .chain(solved)
                .chain(&earlier.draft)
                .for_each(|text| self.keep(text));
        }
    }
}

/// The work on each level that was begun.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Repairs(pub(crate) Vec<LevelWork>);

impl Repairs {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn of(&self, id: &str) -> Option<&LevelWork> {
        self.0.iter().find(|work| work.level == id)
    }

    pub(crate) fn entry(&mut self, id: &str) -> &mut LevelWork {
        let at = self.0.iter().position(|work| work.level == id).unwrap_or(self.0.len());
        if at == self.0.len() {
            self.0.push(LevelWork { level: id.into(), ..LevelWork::default() });
        }
        &mut self.0[at]
    }

    pub(crate) fn has_solved(&self, level: &Level) -> bool {
        self.of(level.id).is_some_and(|work| !work.solved.is_empty())
    }

    /// Returns a copy without the texts that are too large to run, which might fill the browser's storage.
    pub(crate) fn to_store(&self) -> Repairs {
        let mut copy = self.clone();
        for work in &mut copy.0 {
            work.draft.take_if(|text| text.len() > MOST_BYTES);
            work.spare.retain(|text| text.len() <= MOST_BYTES);
        }
        copy
    }
}
