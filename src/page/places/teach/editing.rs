//! Editing one of the trainer's own lessons.
//!
//! A lesson's id is the hash of its text, so an edit gives it a new id. All that names the old id moves to the new one.

use std::sync::Arc;

use faultline_lessons::{Lesson, LessonState};

use crate::page::player::run::Run;
use crate::page::shell::progress::Item;
use crate::page::shell::route::Route;
use crate::page::state::{Dialog, State};

impl State {
    /// Opens a lesson in the script editor. Keep replaces it if it is the trainer's own, and otherwise adds a copy.
    pub(super) fn edit_lesson(&mut self, id: &str) {
        let Some(lesson) = faultline_lessons::find(id) else { return };
        self.swap_text(Dialog::Script, lesson.source.to_string());
        self.editors.edited_lesson = Some(lesson.id);
        self.open_dialog(Dialog::Script);
    }

    /// Returns the own lesson that keeping the script editor's text would replace.
    pub(crate) fn edited_lesson(&self) -> Option<&'static Arc<Lesson>> {
        let id = self.editors.edited_lesson.filter(|id| self.teach.own.contains(id))?;
        faultline_lessons::find(id)
    }

    /// Keeps the script editor's text as `lesson`, in place of the lesson that was being edited.
    pub(super) fn keep_edited(&mut self, lesson: &'static Arc<Lesson>) {
        if let Some(old) = self.edited_lesson().filter(|old| old.id != lesson.id) {
            // Under another title, it may have been meant as another lesson.
            if old.title(self.lang) != lesson.title(self.lang) {
                self.displace(vec![Item::Lesson(old.source.to_string())]);
            }
            self.replace_lesson(old.id, Some(lesson.id));
            self.move_progress(old.id, lesson.id);
            self.reopen_runs(old.id, lesson);
            if let Some(Route::Lesson { id, .. }) = &mut self.teach.left_at
                && id == old.id
            {
                lesson.id.clone_into(id);
            }
        }
        self.editors.edited_lesson = Some(lesson.id);
    }

    /// Gives the open runs of lesson `old` the text of `new`, at the same part. Runs made by hand in them stay open.
    fn reopen_runs(&mut self, old: &str, new: &Arc<Lesson>) {
        let mut made_by_hand = Vec::new();
        for run in &mut self.runs {
            let open = run.lesson_state().filter(|open| open.lesson().id == old);
            let Some(bookmark) = open.map(|open| open.bookmark()) else { continue };
            let Ok(mut reopened) = LessonState::new(Arc::clone(new)) else { continue };
            reopened.open_at(&bookmark);
            // Opening the lesson again goes on to Fix it.
            reopened.turn_to(new.part_named(&bookmark.part).unwrap_or(1));
            reopened.arrive();
            let own = run.teach(|open| std::mem::replace(open, reopened).take_own_runs());
            made_by_hand.extend(own.into_iter().flatten().map(Run::new));
        }
        self.runs.extend(made_by_hand);
    }
}
