//! The saved state of Your code. Typed texts have their own records, and sheets are recomputed.

use faultline_player::base::section::Editor;
use faultline_player::player::runs::RunId;
use serde::{Deserialize, Serialize};

use super::YourCode;
use super::answer::EditorAnswer;
use super::twin::read_settings;
use crate::page::sections::SectionCx;

/// The editors' saved state. Each array has one item per editor, and the numbers are run indices.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedEditors {
    copies: [Option<String>; 3],
    answers: [Option<(String, usize)>; 3],
    exercise: Option<usize>,
    #[serde(default)]
    settings: [Vec<String>; 3],
}

impl SavedEditors {
    /// Captures the editors' state, or returns `None` if there is nothing to save.
    pub(crate) fn of(all: &[YourCode; 3], cx: &SectionCx) -> Option<SavedEditors> {
        let ([_, python, _], all) = (all, all.each_ref());
        let saved = SavedEditors {
            copies: all.map(|code| code.copy.clone().filter(|_| code.typed.is_none())),
            settings: all.map(|code| code.settings.iter().map(ToString::to_string).collect()),
            answers: all.map(|code| {
                code.answer(cx)
                    .and_then(|answer| Some((answer.text.clone(), cx.runs.position(answer.run)?)))
            }),
            exercise: python.exercise.and_then(|id| cx.runs.position(id)),
        };
        (saved != SavedEditors::default()).then_some(saved)
    }

    /// Returns whether an editor showed a text copied from a run. All its saved texts are then spare texts.
    pub(crate) fn shows_copy(&self, editor: Editor) -> bool {
        self.copies[editor as usize].is_some()
    }

    /// Restores an editor with its saved `texts`. `run` maps a saved run's index to the open run.
    pub(crate) fn restore(
        &self,
        code: &mut YourCode,
        mut texts: Vec<String>,
        run: &dyn Fn(usize) -> Option<RunId>,
    ) {
        let at = code.editor as usize;
        code.copy.clone_from(&self.copies[at]);
        code.typed = (code.copy.is_none() && !texts.is_empty()).then(|| texts.remove(0));
        code.spare_texts = texts;
        code.settings = read_settings(code.editor, &self.settings[at]);
        code.answer = self.answers[at]
            .clone()
            .and_then(|(text, at)| Some(EditorAnswer { text, run: run(at)?, sheet: None }));
        code.exercise = self.exercise.and_then(run).filter(|_| code.editor == Editor::Python);
    }
}
