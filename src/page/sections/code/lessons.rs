//! Keeps a script as one of the trainer's own lessons.

use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;

use super::YourCode;
use crate::page::sections::SectionCx;
use crate::page::sections::progress::file::is_progress;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::check_lesson;
use crate::page::sections::teach::homework::HomeworkMessage;
use crate::page::sections::teach::homework::code::has_code;

impl YourCode {
    /// Adds `text` to the trainer's own lessons, or shows it if it has a mistake. A file may also be progress or a hand-in.
    pub(super) fn keep_lesson(&mut self, cx: &mut SectionCx, text: String) {
        // A text area changes the line ends. Any other text comes from a file.
        let is_typed = self.text(cx.lang()).lines().eq(text.lines());
        match check_lesson(cx.lang(), &text) {
            _ if is_progress(&text) => cx.queue(PageMessage::OpenProgress(Ok(text))),
            Err(_) if has_code(&text) => cx.queue(HomeworkMessage::Collect(String::new(), text)),
            Err(why) => {
                if !is_typed {
                    self.swap_text(cx, text);
                }
                self.show_editor(cx);
                cx.notify(Notice::Plain(why));
            }
            Ok(lesson) if is_typed => cx.queue(TeachMessage::Edit(lesson.id)),
            Ok(lesson) => {
                let lesson = cx.as_new_lesson(lesson);
                cx.progress.keep_own_lesson(lesson);
                cx.queue(TeachMessage::ShowNewLesson);
            }
        }
    }
}
