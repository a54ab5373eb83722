//! The slide editor as a session stores it. The lesson that was last kept is a part of the progress.

use std::rc::Rc;

use faultline_lessons::editing::EditedLesson;
use faultline_lessons::find;
use serde::{Deserialize, Serialize};

use super::{SlideEditor, SlideKind};
use crate::page::sections::teach::{Teach, TeachScreen};

/// The room for the earlier texts that Undo can return to after a reload.
const MOST_UNDO_BYTES: usize = 32 * 1024;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SavedSlideEditor {
    lesson: String,
    /// The edited text, if it has not been kept yet.
    text: Option<String>,
    script: Option<String>,
    page: usize,
    asks: bool,
    /// The earlier texts, the latest first.
    undo: Vec<String>,
    is_shown: bool,
    is_presented: bool,
}

impl SavedSlideEditor {
    #[inline(never)]
    pub(crate) fn of(editor: &SlideEditor, teach: &Teach) -> SavedSlideEditor {
        let mut bytes = 0;
        let undo = editor.undo.iter().rev().map_while(|(text, _)| {
            bytes += text.len();
            (bytes <= MOST_UNDO_BYTES).then(|| text.to_string())
        });
        SavedSlideEditor {
            lesson: editor.kept.into(),
            text: (!editor.is_kept()).then(|| editor.lesson.source().into()),
            script: editor.script.clone(),
            page: editor.shown.0,
            asks: editor.shown.1 == SlideKind::Question,
            undo: undo.collect(),
            is_shown: teach.screen == TeachScreen::Editor,
            is_presented: editor.is_presented,
        }
    }

    #[inline(never)]
    pub(crate) fn restore(&self, teach: &mut Teach) {
        let Some(kept) = find(&self.lesson).filter(|lesson| lesson.is_own()) else { return };
        let mut editor = SlideEditor::new(kept);
        if let Some(edited) = self.text.as_deref().and_then(EditedLesson::read) {
            editor.lesson = Rc::new(edited);
        }
        editor.shown = (self.page, if self.asks { SlideKind::Question } else { SlideKind::Part });
        editor.undo =
            self.undo.iter().rev().map(|text| (text.as_str().into(), editor.shown)).collect();
        (editor.script, editor.is_presented) = (self.script.clone(), self.is_presented);
        teach.editor = Some(editor);
        if self.is_shown {
            teach.screen = TeachScreen::Editor;
        }
    }
}
