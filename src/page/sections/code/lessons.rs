//! Editing one of the trainer's own lessons.
//!
//! A lesson's id is the hash of its text, so an edit gives it a new id. All that names the old id moves to the new one.

use std::sync::Arc;

use faultline_lessons::{Lesson, LessonState};

use super::YourCode;
use crate::page::base::message::PageMessage;
use crate::page::base::notice::Notice;
use crate::page::base::route::Route;
use crate::page::base::section::Section;
use crate::page::player::cx::PageCx;
use crate::page::sections::SectionCx;
use crate::page::sections::progress::file::is_progress;
use crate::page::sections::progress::item::Item;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::check_lesson;
use crate::page::sections::teach::homework::HomeworkMessage;
use crate::page::sections::teach::homework::code::has_code;

impl YourCode {
    pub(super) fn edit_lesson(&mut self, cx: &mut SectionCx, id: &str) {
        let Some(lesson) = faultline_lessons::find(id) else { return };
        self.swap_text(cx, lesson.source.to_string());
        self.edited_lesson = Some(lesson.id);
        self.show_editor(cx);
    }

    /// Returns the own lesson that keeping the editor's text would replace.
    pub(crate) fn edited_lesson(&self, cx: &SectionCx) -> Option<&'static Arc<Lesson>> {
        faultline_lessons::find(
            self.edited_lesson.filter(|id| cx.progress.own_lessons.contains(id))?,
        )
    }

    /// Adds `text` to the trainer's own lessons, or shows it if it has a mistake. A file may also be progress or a hand-in.
    pub(super) fn keep_lesson(&mut self, cx: &mut SectionCx, text: String, presents: bool) {
        // A text area changes the line ends. Any other text comes from a file.
        let is_edited = self.text(cx.lang()).lines().eq(text.lines());
        match check_lesson(cx.lang(), &text) {
            _ if is_progress(&text) => cx.queue(PageMessage::OpenProgress(Ok(text))),
            Err(_) if has_code(&text) => cx.queue(HomeworkMessage::Collect(String::new(), text)),
            Err(why) => {
                if !is_edited {
                    self.swap_text(cx, text);
                }
                self.show_editor(cx);
                cx.notify(Notice::Plain(why));
            }
            Ok(lesson) => {
                if is_edited {
                    self.keep_edited(cx, lesson);
                }
                cx.progress.keep_own_lesson(lesson);
                cx.queue(TeachMessage::ShowNewLesson);
                if presents {
                    cx.go(&Route::Lesson {
                        section: Section::Teach,
                        id: lesson.id.into(),
                        part: String::new(),
                    });
                    cx.queue(PageMessage::Present);
                }
            }
        }
    }

    /// Keeps the editor's text as `lesson`, in place of the lesson that was being edited.
    fn keep_edited(&mut self, cx: &mut SectionCx, lesson: &'static Arc<Lesson>) {
        if let Some(old) = self.edited_lesson(cx).filter(|old| old.id != lesson.id) {
            // Under another title, it may have been meant as another lesson.
            if old.title(cx.lang()) != lesson.title(cx.lang()) {
                cx.displace(vec![Item::Lesson(old.source.to_string())]);
            }
            cx.replace_lesson(old.id, Some(lesson.id));
            cx.progress.move_progress(old.id, lesson.id);
            reopen_runs(cx, old.id, lesson);
            if let Some(Route::Lesson { id, .. }) = &mut cx.classroom.left_at
                && id == old.id
            {
                lesson.id.clone_into(id);
            }
        }
        self.edited_lesson = Some(lesson.id);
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
