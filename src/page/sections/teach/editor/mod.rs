//! The slide editor, in which a lesson of one's own is typed slide by slide, or as its script.
//!
//! Each version of a lesson is registered, and never freed. So the edited text takes the place of the kept lesson only
//! after a pause, or when it is needed. Until then the session holds it, and a reload loses nothing. The edited text
//! lacks the line with the lesson's lasting id, which therefore cannot be edited away.

mod revising;
pub(crate) mod saved;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use std::convert::identity;
use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::words::{Lang, Text};
use faultline_lessons::editing::{Edit, EditedLesson, Field, Refusal};
use faultline_lessons::{Lesson, find, own};
use faultline_player::base::message::sendable;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Editor;

use super::TeachMessage;
use super::course::lesson_troubles;
use super::view::deck::SlideKind;
use crate::page::sections::SectionCx;
use crate::page::sections::code::CodeMessage;

/// The number of changes that can be undone.
const MOST_UNDONE: usize = 100;

const SET_ASIDE: Text = Text::new(
    "The script had a mistake, so the slides have its last valid version. Your text is kept under Your code › Script.",
    "脚本有错误，幻灯片保留的是上一个有效版本。你写的内容已存到“你的代码 › 脚本”。",
);

const BLANK_QUESTION: Text = Text::new(
    "This question or one of its choices has no text yet. Type it, or remove the question.",
    "这道题的题干或某个选项还是空的。请填写，或删除这道题。",
);

/// A slide: its page, from 1, and which of the page's slides it is.
type SlideId = (usize, SlideKind);

#[derive(Clone, PartialEq)]
pub(crate) struct SlideEditor {
    /// The id of the lesson as it was last kept.
    kept: &'static str,
    lesson: Rc<EditedLesson>,
    shown: SlideId,
    /// The text in the script's editor, while that is open. It may have mistakes.
    script: Option<String>,
    undo: Vec<Version>,
    redo: Vec<Version>,
    /// What was typed into last. Typing on there is one change for Undo.
    typing: Option<Typing>,
    /// Counts the changes other than typing. Only they may overwrite the field that has the focus.
    revision: u32,
    /// Whether the lesson is being presented from here, so that the presentation's end leads back.
    pub(super) is_presented: bool,
}

/// An earlier text of the lesson, with the slide that was shown.
type Version = (Rc<str>, SlideId);

#[derive(Clone, Copy, PartialEq)]
enum Typing {
    Field(usize, Field, Lang),
    Script,
}

#[derive(Clone, PartialEq)]
pub enum EditorMessage {
    Select(SlideId),
    /// Edit the part with this index.
    Edit(usize, Edit),
    /// Switch between the slides and the script.
    ToggleScript,
    TypeScript(String),
    Undo,
    Redo,
    /// Keep the lesson as it is now, after a pause.
    Keep,
    Present,
}

sendable!(EditorMessage, in TeachMessage::Editor);

fn editable(lesson: &Arc<Lesson>) -> EditedLesson {
    EditedLesson::read(own::without_id(&lesson.source))
        .unwrap_or_else(|| EditedLesson::new(Arc::clone(lesson)))
}

impl SlideEditor {
    pub(super) fn new(lesson: &'static Arc<Lesson>) -> SlideEditor {
        SlideEditor {
            kept: lesson.id,
            lesson: Rc::new(editable(lesson)),
            shown: (1, SlideKind::Part),
            script: None,
            undo: Vec::new(),
            redo: Vec::new(),
            typing: None,
            revision: 0,
            is_presented: false,
        }
    }

    pub(super) fn id(&self) -> &'static str {
        self.kept
    }

    pub(crate) fn route(&self) -> Route {
        Route::Slides(self.kept.into())
    }

    pub(crate) fn lesson(&self) -> &Arc<Lesson> {
        self.lesson.lesson()
    }

    fn is_kept(&self) -> bool {
        find(self.kept).is_some_and(|kept| own::without_id(&kept.source) == self.lesson.source())
    }

    pub(super) fn update(&mut self, cx: &mut SectionCx, message: EditorMessage) {
        match message {
            EditorMessage::Select(slide) => (self.shown, self.typing) = (slide, None),
            EditorMessage::Edit(part, edit) => self.edit(cx, part, &edit),
            EditorMessage::ToggleScript if self.script.is_some() => self.close_script(cx),
            EditorMessage::ToggleScript => {
                let named = self.lesson.with_named_questions(&identity);
                self.script = Some(named.as_ref().unwrap_or(&self.lesson).source().into());
            }
            EditorMessage::TypeScript(text) => {
                if lesson_troubles(cx.lang(), &text).is_empty()
                    && let Some(lesson) = EditedLesson::read(&text)
                {
                    self.change(lesson, Some(Typing::Script));
                }
                self.script = Some(text);
            }
            EditorMessage::Undo => {
                let left = self.undo.pop().map(|version| self.return_to(version));
                self.redo.extend(left);
            }
            EditorMessage::Redo => {
                let left = self.redo.pop().map(|version| self.return_to(version));
                self.undo.extend(left);
            }
            EditorMessage::Keep => self.keep(cx),
            EditorMessage::Present
                if let Some(part) = self.lesson.first_blank_question(cx.lang()) =>
            {
                (self.shown, self.is_presented) = ((part + 1, SlideKind::Question), false);
                let notice = Notice::Plain(BLANK_QUESTION.say(cx.lang()).into());
                cx.notify(notice);
            }
            EditorMessage::Present => {
                self.keep(cx);
                self.is_presented = true;
            }
        }
    }

    fn edit(&mut self, cx: &mut SectionCx, part: usize, edit: &Edit) {
        cx.dismiss_if(Notice::is_answer);
        let edited = match self.edited(part, edit, cx) {
            Ok(edited) => edited,
            Err(why) => {
                self.revision += 1;
                let notice = Notice::Plain(why.text().say(cx.lang()).into());
                return cx.notify(notice);
            }
        };
        let page = part + 1 + usize::from(edited.parts().len() > self.lesson.parts().len());
        let typing = match edit {
            Edit::Type(field, _) => Some(Typing::Field(part, *field, cx.lang())),
            _ => None,
        };
        self.change(edited, typing);
        self.shown = match edit {
            Edit::AddQuestion => (page, SlideKind::Question),
            Edit::AddSlide | Edit::AddText | Edit::RemoveSlide | Edit::RemoveQuestion => {
                (page, SlideKind::Part)
            }
            _ => self.shown,
        };
    }

    /// Makes an edit. If that may move questions, they get their present ids as names first, and a new one a new id.
    fn edited(&self, part: usize, edit: &Edit, cx: &SectionCx) -> Result<EditedLesson, Refusal> {
        use Edit::{AddQuestion, AddSlide, AddText, RemoveQuestion, RemoveSlide};
        if !matches!(edit, AddQuestion | AddSlide | AddText | RemoveQuestion | RemoveSlide) {
            return self.lesson.edit(part, edit, cx.lang());
        }
        let edited = self.lesson.with_named_questions(&identity)?.edit(part, edit, cx.lang())?;
        let new = own::id_of(&format!("{} {}", cx.now(), edited.source()));
        edited.with_named_questions(&|_| format!("q{}", &new[new.len() - 4..]))
    }

    fn version(&self) -> Version {
        (self.lesson.source().into(), self.shown)
    }

    fn change(&mut self, lesson: EditedLesson, typing: Option<Typing>) {
        if lesson == *self.lesson {
            return;
        }
        if typing.is_none() || typing != self.typing {
            self.undo.drain(..self.undo.len().saturating_sub(MOST_UNDONE - 1));
            self.undo.push(self.version());
        }
        self.redo.clear();
        self.revision += u32::from(typing.is_none());
        (self.lesson, self.typing) = (Rc::new(lesson), typing);
    }

    /// Goes to another version of the lesson, and returns the one that is left.
    fn return_to(&mut self, (source, shown): Version) -> Version {
        let left = self.version();
        if let Some(lesson) = EditedLesson::read(&source) {
            (self.lesson, self.shown, self.typing) = (Rc::new(lesson), shown, None);
            self.script = self.script.as_ref().map(|_| source.to_string());
            self.revision += 1;
        }
        left
    }

    /// Closes the script's editor. A text with mistakes is not lost, but goes to the editor of Your code.
    pub(super) fn close_script(&mut self, cx: &mut SectionCx) {
        if let Some(text) = self.script.take()
            && !lesson_troubles(cx.lang(), &text).is_empty()
        {
            cx.queue(CodeMessage::Add(Editor::Script, text));
            let notice = Notice::Told(SET_ASIDE.say(cx.lang()).into());
            cx.notify(notice);
        }
        self.revision += 1;
    }

    /// Puts the edited text in place of the kept lesson, wherever that is used.
    pub(super) fn keep(&mut self, cx: &mut SectionCx) {
        if !self.is_kept()
            && let Some(old) = find(self.kept)
            && let Ok(lesson) = own::adopt_as(
                old.lasting_id(),
                cx.now().max(old.revision().saturating_add(1)),
                self.lesson.source(),
            )
        {
            // Another tab has kept its own edit meanwhile, so this one becomes a lesson of its own.
            let is_fork =
                cx.progress.own_version_of(lesson).is_some_and(|other| other.id != self.kept);
            let lesson = if is_fork { cx.as_new_lesson(lesson) } else { lesson };
            cx.revise_lesson(self.kept, lesson);
            self.kept = lesson.id;
        }
    }

    /// Takes in what has happened to the lesson elsewhere. Returns `false` if it was removed.
    ///
    /// If two tabs have edited it at the same time, both versions stay as lessons.
    pub(super) fn follow(&mut self, cx: &SectionCx) -> bool {
        let own = &cx.progress.own_lessons;
        if own.contains(&self.kept) || !self.is_kept() {
            return true;
        }
        let Some(successor) = find(self.kept).and_then(|kept| cx.progress.own_version_of(kept))
        else {
            return false;
        };
        if self.script.as_deref() == Some(self.lesson.source()) {
            self.script = Some(own::without_id(&successor.source).into());
        }
        self.change(editable(successor), None);
        self.kept = successor.id;
        true
    }
}
