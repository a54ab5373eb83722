//! The editors' texts. When typed text is replaced, it is kept as a spare text, which its editor offers to restore.

use faultline_engine::Script;
use faultline_protocols::program::{Language, recipes, transfer};
use faultline_protocols::wallet;

use super::Opened;
use super::examples::{examples, is_built_in};
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::scripts;
use crate::page::state::{Dialog, State};

/// A spare text as its editor offers it.
#[derive(Clone, PartialEq)]
pub(super) struct SpareText {
    /// The text's index in [`State::spare`].
    pub(super) nth: usize,
    pub(super) lines: usize,
    /// A distinctive line by which the author can recognise the text.
    pub(super) own_line: String,
}

impl State {
    pub(crate) fn text_in(&self, editor: Editor) -> &str {
        let text = self.typed_in(editor).or(self.editors.copies[editor as usize].as_deref());
        text.unwrap_or_else(|| examples(editor, self.lang)[0].text)
    }

    pub(super) fn typed_in(&self, editor: Editor) -> Option<&str> {
        match editor {
            Editor::Sql => self.editors.sql.as_deref(),
            Editor::Python => self.code.as_deref(),
            Editor::Script => self.draft.as_deref(),
        }
    }

    /// Lists an editor's spare texts, newest first. Each is labelled by a distinctive line, because
    /// most begin like an example or like each other.
    pub(super) fn offers(&self, editor: Editor) -> Vec<SpareText> {
        const MOST_LINES: usize = 300;
        let examples = examples(editor, self.lang);
        let offer = |nth, text: &str| {
            let lines =
                text.lines().take(MOST_LINES).map(str::trim).filter(|line| !line.is_empty());
            let mut typed = lines
                .clone()
                .filter(|line| examples.iter().all(|example| !example.text.contains(line)));
            let only_here = typed.clone().find(|line| {
                !self.text_in(editor).contains(line)
                    && self.spare.iter().all(|(_, other)| other == text || !other.contains(line))
            });
            let line =
                only_here.or_else(|| typed.next()).or(lines.clone().next()).unwrap_or_default();
            SpareText {
                nth,
                lines: text.lines().count(),
                own_line: line.chars().take(200).collect(),
            }
        };
        let spare = self.spare.iter().enumerate().rev();
        spare
            .filter(|(_, (dialog, _))| *dialog == editor.dialog())
            .map(|(nth, (_, text))| offer(nth, text))
            .collect()
    }

    /// Lists the typed and the spare texts.
    pub(crate) fn texts(&self) -> Vec<(Editor, String)> {
        let typed = [Editor::Script, Editor::Python, Editor::Sql].into_iter();
        let typed = typed.filter_map(|editor| Some((editor, self.typed_in(editor)?.to_owned())));
        let spare = self.spare.iter().filter_map(|(dialog, text)| {
            Some((Editor::ALL.into_iter().find(|editor| editor.dialog() == *dialog)?, text.clone()))
        });
        typed.chain(spare).collect()
    }

    /// Adds a text from a file: to its editor if that is untouched, or else to the spare texts. Returns whether it is new.
    pub(crate) fn add_text(&mut self, editor: Editor, text: String) -> bool {
        if self.texts().iter().any(|known| (known.0, &known.1) == (editor, &text)) {
            return false;
        }
        if self.typed_in(editor).is_none() && self.editors.copies[editor as usize].is_none() {
            self.swap_text(editor.dialog(), text);
        } else {
            self.spare.push((editor.dialog(), text));
        }
        true
    }

    /// Swaps a spare text with the one in its editor.
    pub(crate) fn take_spare(&mut self, nth: usize) {
        if let Some((editor, text)) = self.spare.get(nth).cloned() {
            self.swap_text(editor, text);
        }
    }

    /// Puts `text` into an editor, and keeps any typed text as a spare text.
    pub(crate) fn swap_text(&mut self, editor: Dialog, text: String) {
        self.replace_typed(editor, Some(text.clone()));
        self.spare.retain(|spare| (spare.0, &spare.1) != (editor, &text));
    }

    fn replace_typed(&mut self, editor: Dialog, text: Option<String>) {
        let typed = match editor {
            Dialog::Sql => &mut self.editors.sql,
            Dialog::Program => &mut self.code,
            _ => {
                self.editors.edited_lesson = None;
                &mut self.draft
            }
        };
        let Some(old) = std::mem::replace(typed, text) else { return };
        let mut kept = self.teach.own.iter().filter_map(|id| faultline_lessons::find(id));
        let is_elsewhere = is_built_in(&old)
            || kept.any(|lesson| lesson.source == old)
            || self.spare.contains(&(editor, old.clone()));
        if !is_elsewhere && !old.trim().is_empty() {
            self.spare.push((editor, old));
        }
    }

    /// Goes from the player to an editor, with the script, the program or the SQL of the run that is shown.
    pub(crate) fn edit_run(&mut self, editor: Editor) {
        let (run, text) = (self.run().clone(), self.text_of_run(editor));
        let is_answered = self.shows_answered_script();
        self.go_home(Place::Code(editor));
        let Some(text) = text else { return };
        if run.place != self.screen.place {
            self.run_with(editor, Vec::new());
        }
        // Keep the exercise when editing a run that a search has found for the user's cure.
        let is_to_cure = run.script_to_cure().is_some();
        if editor == Editor::Python && (is_to_cure || run.place != self.screen.place) {
            self.editors.exercise = is_to_cure.then(|| run.clone());
        }
        self.copy_into(editor, text);
        if editor == Editor::Script
            && let Some(lesson) = run.script().filter(|lesson| !lesson.id.is_empty())
            && lesson.source.trim() == self.text_in(editor).trim()
        {
            self.editors.edited_lesson = Some(lesson.id);
        }
        if editor == Editor::Script
            && !is_answered
            && let Ok(opened) = Opened::new(editor, self.lang, self.text_in(editor), &[])
        {
            self.answer_beside(opened);
        }
    }

    /// Shows a generated or copied text in an editor, and keeps any typed text as a spare text.
    pub(super) fn copy_into(&mut self, editor: Editor, text: String) {
        if text.trim() != self.text_in(editor).trim() {
            self.learn.fixes.release(editor);
            self.replace_typed(editor.dialog(), None);
            self.editors.copies[editor as usize] = Some(text);
        }
    }

    /// Returns the current run's SQL, Python or script for `editor`, if the run has such a text.
    pub(crate) fn text_of_run(&self, editor: Editor) -> Option<String> {
        let setup = self.run().look().setup().clone();
        match editor {
            Editor::Sql => (*setup.entry.arena == wallet::ARENA)
                .then(|| wallet::text_of(setup.entry.id, &setup.settings).into()),
            Editor::Python => (setup.entry.knobs.language() == Some(Language::Python)).then(|| {
                let default = if self.run().is_transfer() {
                    &transfer::EXAMPLES[0]
                } else {
                    &recipes::ALL[0]
                };
                setup.settings.program().map_or(default.text, |program| program.source()).into()
            }),
            Editor::Script if self.shows_answered_script() => {
                Some(self.answer_in(editor)?.text.clone())
            }
            Editor::Script => Some(Script::for_editing(scripts::shared(self.run()).0)),
        }
    }
}
