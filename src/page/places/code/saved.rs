//! The saved state of Your code. Typed texts have their own records, and sheets are recomputed.

use serde::{Deserialize, Serialize};
use xxhash_rust::xxh3::xxh3_64;

use super::EditorAnswer;
use super::twin::read_settings;
use crate::page::player::run::Run;
use crate::page::shell::place::Editor;
use crate::page::state::{Dialog, Lab, State};

/// The editors' saved state. Each array has one item per editor, and the numbers are run indices.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedEditors {
    copies: [Option<String>; 3],
    answers: [Option<(String, usize)>; 3],
    exercise: Option<usize>,
    #[serde(default)]
    settings: [Vec<String>; 3],
    /// The id of the lesson that is being edited, and a checksum of the script editor's text. After a merge, the
    /// editor may open with another tab's text, which must not replace that lesson.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    edited_lesson: Option<(String, u32)>,
}

fn script_checksum(state: &State) -> u32 {
    xxh3_64(state.text_in(Editor::Script).as_bytes()) as u32
}

impl SavedEditors {
    /// Captures the editors' state, or returns `None` if there is nothing to save.
    pub(crate) fn of(state: &State) -> Option<SavedEditors> {
        let answer = |editor| {
            let answer = state.answer_in(editor)?;
            Some((answer.text.clone(), state.index_of(&answer.run)?))
        };
        let copy = |editor| match state.typed_in(editor) {
            Some(_) => None,
            None => state.editors.copies[editor as usize].clone(),
        };
        let saved = SavedEditors {
            copies: Editor::ALL.map(copy),
            settings: state
                .editors
                .settings
                .each_ref()
                .map(|settings| settings.iter().map(ToString::to_string).collect()),
            answers: Editor::ALL.map(answer),
            exercise: state.editors.exercise.as_ref().and_then(|run| state.index_of(run)),
            edited_lesson: state
                .edited_lesson()
                .map(|lesson| (lesson.id.into(), script_checksum(state))),
        };
        (saved != SavedEditors::default()).then_some(saved)
    }

    /// Returns whether an editor showed a text copied from a run. All its saved texts are then spare texts.
    pub(crate) fn shows_copy(&self, dialog: Dialog) -> bool {
        Editor::ALL
            .iter()
            .zip(&self.copies)
            .any(|(editor, copy)| editor.dialog() == dialog && copy.is_some())
    }

    /// Restores the editors. `run` maps a saved run's index to the open run.
    pub(crate) fn restore(self, run: impl Fn(usize) -> Option<Run>, state: &mut State) {
        let answer = |(text, at)| Some(EditorAnswer { text, run: run(at)?, sheet: Lab::default() });
        state.editors.settings =
            Editor::ALL.map(|editor| read_settings(editor, &self.settings[editor as usize]));
        state.editors.copies = self.copies;
        state.editors.answers = self.answers.map(|saved| saved.and_then(answer));
        state.editors.exercise = self.exercise.and_then(run);
        let edited = self.edited_lesson.filter(|(_, checksum)| *checksum == script_checksum(state));
        state.editors.edited_lesson =
            edited.and_then(|(id, _)| Some(faultline_lessons::find(&id)?.id));
        state.show_answer();
    }
}
