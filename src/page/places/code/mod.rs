//! Your code: an editor each for SQL, Python and scripts, with its answer beside it.
//!
//! An answer belongs to the text that was submitted. Later edits and actions in the player do not remove the answer.

mod answer;
mod examples;
pub(crate) mod own;
pub(crate) mod run_lesson;
pub(crate) mod saved;
pub(crate) mod share;
#[cfg(test)]
mod tests;
mod texts;
mod twin;
pub(crate) mod view;

use faultline_lab::Command;
use faultline_protocols::program::Language;
use faultline_protocols::settings::Setting;

use crate::page::player::run::Run;
use crate::page::shell::place::{Editor, Place, Screen};
use crate::page::state::{Act, Dialog, State};
use answer::EditorAnswer;
pub(crate) use answer::{Opened, is_changed_by_hand};

/// The state of Your code. The typed script and program and the spare texts are public fields of [`State`].
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Editors {
    /// The typed SQL.
    pub(crate) sql: Option<String>,
    /// Each editor's text copied from a run, which is shown until the user types.
    copies: [Option<String>; 3],
    /// Each editor's settings from a twin, the runnable code of a built-in protocol.
    settings: [Vec<Setting>; 3],
    answers: [Option<EditorAnswer>; 3],
    /// The run whose Python program is to be cured.
    exercise: Option<Run>,
    /// The id of the lesson that the script editor's text comes from. See [`State::edited_lesson`].
    pub(crate) edited_lesson: Option<&'static str>,
    /// A link to open once its SQL parser or interpreter has loaded.
    pub(crate) waiting_link: Option<String>,
}

#[derive(Clone, PartialEq)]
pub(crate) enum CodeMessage {
    /// Put an example into an editor, and keep what was typed there.
    Example(Editor, &'static str),
    /// Put SQL with added markers into the editor, and keep the original as a spare text.
    Mark(String),
    /// Open one editor's text in another, and keep what was typed there.
    CopyText {
        from: Editor,
        to: Editor,
    },
    /// Show the answer beside the editor.
    Ask(Opened),
    /// Show the run in the player.
    Watch(Opened),
    LeaveExercise,
    /// Have Keep add the script as a new lesson, and spare the one that it comes from.
    EditAsNewLesson,
    /// Open the twin of the current run in its editor, and keep what was typed there.
    EditTwin,
    DefaultSettings(Editor),
    /// Open the lesson script generated from a run. The script is empty if generation failed.
    OpenLesson(String),
    /// Keep the script as a lesson, and present it.
    Present,
}

impl Editor {
    const ALL: [Editor; 3] = [Editor::Sql, Editor::Python, Editor::Script];

    /// Returns the dialog that identifies this editor in [`Act::Dialog`] and [`State::spare`].
    pub(crate) fn dialog(self) -> Dialog {
        match self {
            Editor::Sql => Dialog::Sql,
            Editor::Python => Dialog::Program,
            Editor::Script => Dialog::Script,
        }
    }

    /// Returns the act that sets this editor's text.
    pub(crate) fn write(self, text: String) -> Act {
        match self {
            Editor::Sql => Act::Sql(text),
            Editor::Python => Act::Code(text),
            Editor::Script => Act::Draft(Some(text)),
        }
    }

    /// Returns the language that must be loaded before this editor's text can run.
    fn language(self) -> Option<Language> {
        match self {
            Editor::Sql => Some(Language::Sql),
            Editor::Python => Some(Language::Python),
            Editor::Script => None,
        }
    }

    /// Returns the laboratory command for this editor's text, or `None` for a script, whose answer is its run.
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
            CodeMessage::CopyText { from, to } => {
                self.go_home(Place::Code(to));
                self.swap_text(to.dialog(), self.text_in(from).into());
                self.run_with(to, Vec::new());
            }
            CodeMessage::EditTwin => self.edit_twin(),
            CodeMessage::DefaultSettings(editor) => self.run_with(editor, Vec::new()),
            CodeMessage::Ask(opened) => self.answer_beside(opened),
            CodeMessage::Watch(opened) => self.watch(&opened),
            CodeMessage::OpenLesson(text) => self.open_lesson_of_run(text),
            CodeMessage::Present => self.present_script(),
            CodeMessage::EditAsNewLesson => self.editors.edited_lesson = None,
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
