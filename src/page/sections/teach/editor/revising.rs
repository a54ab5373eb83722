//! An edit makes a new version of a lesson. All that names the old version moves to the new one. Votes name neither, but
//! the lasting id.

use std::sync::Arc;

use faultline_lessons::{Lesson, LessonState};
use faultline_player::base::route::Route;
use faultline_player::player::cx::PageCx;

use crate::page::sections::SectionCx;

impl SectionCx {
    /// Keeps `new` in place of lesson `old`: in the trainer's list, the courses, the progress and the open runs.
    pub(crate) fn revise_lesson(&mut self, old: &str, new: &'static Arc<Lesson>) {
        self.replace_lesson(old, Some(new.id));
        // Another tab may have removed the old one.
        self.progress.keep_own_lesson(new);
        self.progress.move_progress(old, new.id);
        reopen_runs(self, old, new);
        if let Some(Route::Lesson { id, .. }) = &mut self.classroom.left_at
            && id == old
        {
            new.id.clone_into(id);
        }
    }
}

/// Gives the open runs of lesson `old` the text of `new`, at the same part. Runs made by hand in them stay open.
fn reopen_runs(cx: &mut PageCx, old: &str, new: &Arc<Lesson>) {
    let mut made_by_hand = Vec::new();
    for id in Vec::from_iter(cx.runs.iter().map(|(id, _)| id)) {
        let run = &mut cx.runs[id];
        let open = run.lesson_state().filter(|open| open.lesson().id == old);
        let Some(bookmark) = open.map(|open| open.bookmark()) else { continue };
        let Ok(mut reopened) = LessonState::new(Arc::clone(new)) else { continue };
        reopened.open_at(&bookmark);
        // Opening the lesson again goes on to Fix it.
        reopened.turn_to(new.part_named(&bookmark.part).unwrap_or(1));
        reopened.arrive();
        let own = run.teach(|open| std::mem::replace(open, reopened).take_own_runs());
        made_by_hand.extend(own.into_iter().flatten());
    }
    cx.runs.keep(made_by_hand, None);
}
