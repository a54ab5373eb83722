//! Your code: an editor each for SQL, Python and scripts, and its answer beside it.
//!
//! An answer belongs to the text that was asked about. It outlasts what is typed afterwards, and what is done in the player.

mod answer;
mod examples;
pub mod own;
pub(crate) mod run_lesson;
pub(crate) mod saved;
#[cfg(test)]
mod tests;
mod texts;
mod twin;
pub(crate) mod view;

use super::place::{Editor, Place, Screen};
use super::run::Run;
use super::state::{Act, Dialog, State};
use crate::lab::Command;
use crate::protocols::program::Language;
use crate::protocols::settings::Setting;
use answer::EditorAnswer;
pub(crate) use answer::Opened;

/// The state of Your code. The typed script and program and the spare texts are public fields of [`State`].
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Editors {
    /// The typed SQL.
    pub(crate) sql: Option<String>,
    /// For each editor, the text of a run, which it shows until somebody types.
    copies: [Option<String>; 3],
    /// For each editor, the settings that came with a twin.
    settings: [Vec<Setting>; 3],
    answers: [Option<EditorAnswer>; 3],
    /// The run whose Python program is to be cured.
    exercise: Option<Run>,
    /// A link that is opened once the parser for its SQL has loaded.
    pub(crate) waiting_link: Option<String>,
}

#[derive(Clone, PartialEq)]
pub(crate) enum CodeMessage {
    /// Put an example into an editor, and keep what was typed there.
    Example(Editor, &'static str),
    /// Put a paste with its new markers into the SQL editor, and keep the paste.
    Mark(String),
    /// Show the answer beside the editor.
    Ask(Opened),
    /// Show the run in the player.
    Watch(Opened),
    LeaveExercise,
    /// Open the twin of the current run in its editor, and keep what was typed there.
    EditTwin,
    DefaultSettings(Editor),
    /// Open the lesson that was made of a run. It is empty if none could be made.
    OpenLesson(String),
    /// Keep the script as a lesson, and present it.
    Present,
}

impl Editor {
    const ALL: [Editor; 3] = [Editor::Sql, Editor::Python, Editor::Script];

    /// Returns its name in [`Act::Dialog`] and [`State::spare`].
    pub(crate) fn dialog(self) -> Dialog {
        match self {
            Editor::Sql => Dialog::Sql,
            Editor::Python => Dialog::Program,
            Editor::Script => Dialog::Script,
        }
    }

    /// Returns the act that changes its text.
    pub(crate) fn write(self, text: String) -> Act {
        match self {
            Editor::Sql => Act::Sql(text),
            Editor::Python => Act::Code(text),
            Editor::Script => Act::Draft(Some(text)),
        }
    }

    /// Returns the language that has to be loaded before its text can run.
    fn language(self) -> Option<Language> {
        match self {
            Editor::Sql => Some(Language::Sql),
            Editor::Python => Some(Language::Python),
            Editor::Script => None,
        }
    }

    /// Returns its question to the laboratory. A script's answer is its run.
    pub(crate) fn question(self) -> Option<Command> {
        match self {
            Editor::Sql => Some(Command::Grid),
            Editor::Python => Some(Command::BreakAny),
            Editor::Script => None,
        }
    }
}

impl State {
    #[inline(never)]
    pub(crate) fn in_code(&mut self, message: CodeMessage) {
        match message {
            CodeMessage::Example(editor, text) => {
                self.swap_text(editor.dialog(), text.into());
                self.run_with(editor, Vec::new());
            }
            CodeMessage::Mark(text) => self.swap_text(Dialog::Sql, text),
            CodeMessage::EditTwin => self.edit_twin(),
            CodeMessage::DefaultSettings(editor) => self.run_with(editor, Vec::new()),
            CodeMessage::Ask(opened) => self.answer_beside(opened),
            CodeMessage::Watch(opened) => self.watch(&opened),
            CodeMessage::OpenLesson(text) => self.open_lesson_of_run(text),
            CodeMessage::Present => self.present_script(),
            CodeMessage::LeaveExercise => self.editors.exercise = None,
        }
    }

    pub(crate) fn editor_shown(&self) -> Option<Editor> {
        match self.screen {
            Screen { place: Place::Code(editor), is_home: true } => Some(editor),
            _ => None,
        }
    }
}
