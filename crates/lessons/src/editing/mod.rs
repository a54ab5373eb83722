//! Edits a lesson slide by slide, in the text of its script.
//!
//! The script stays the one format. An edit replaces only the lines that it is about, so comments, the other language,
//! goals, fixes and variations survive byte for byte. Each result is parsed, and played unless only words have changed.
//! An edit that would break the script is refused.

mod facts;
mod lines;
mod slides;
mod steps;
#[cfg(test)]
mod tests;
mod texts;

use std::sync::Arc;

use faultline_engine::own_names::OwnNames;
use faultline_engine::script::{MOST_BYTES, Owner, Part, Script, Show, Statement};
use faultline_engine::words::{Lang, Text};

use crate::{Lesson, LessonState};
pub use facts::PartFacts;
use lines::Patch;
pub use slides::{FEWEST_CHOICES, MOST_CHOICES};
pub use texts::Field;

/// A valid lesson, with the places of its statements.
#[derive(Debug)]
pub struct EditedLesson {
    lesson: Arc<Lesson>,
    statements: Vec<Statement>,
}

impl PartialEq for EditedLesson {
    fn eq(&self, other: &EditedLesson) -> bool {
        self.source() == other.source()
    }
}

/// A change to one part of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub enum Edit {
    Type(Field, String),
    Show(Show),
    /// Leave the picture to the lesson again.
    ShowDefault,
    /// Stop the run at this step, within [`PartFacts::steps`].
    Step(usize),
    /// Add a part after this one, with a picture.
    AddSlide,
    /// Add a part after this one, of plain text.
    AddText,
    /// Give the part a question. If it has one, add a part that answers it, and asks the new one.
    AddQuestion,
    /// Remove the part's texts, task, notes and variations. Its question stays.
    RemoveSlide,
    RemoveQuestion,
    AddChoice,
    RemoveChoice(usize),
    MarkRight(usize, bool),
    /// Write down the choices that the run computes, so that they can be edited.
    WriteChoices,
    /// Rename machines, customers and orders in the whole lesson.
    Names(OwnNames),
}

/// The reason why an edit was not made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    TooLong,
    LastSlide,
    /// The script would no longer be valid, or its run would change.
    Breaks,
}

impl Refusal {
    pub fn text(self) -> Text {
        match self {
            Refusal::TooLong => Text::new(
                "The lesson would be too long: a script has at most 256 KiB.",
                "这一课太长了：脚本最多 256 KiB。",
            ),
            Refusal::LastSlide => Text::new(
                "A lesson needs a slide about its first run.",
                "第一次运行至少要保留一张幻灯片。",
            ),
            Refusal::Breaks => Text::new(
                "Other lines of the script depend on this. To change it, press “Edit as a script”.",
                "脚本里还有别的语句依赖这里。要修改，请点“编辑脚本”。",
            ),
        }
    }
}

impl EditedLesson {
    pub fn new(lesson: Arc<Lesson>) -> EditedLesson {
        EditedLesson { statements: Statement::of_script(&lesson.source), lesson }
    }

    /// Reads a script, without playing it. Returns `None` if it has a mistake or no parts.
    pub fn read(source: &str) -> Option<EditedLesson> {
        let lesson = Lesson::new("", source.to_owned()).ok()?;
        (!lesson.script.task.parts.is_empty()).then(|| EditedLesson::new(Arc::new(lesson)))
    }

    pub fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    pub fn source(&self) -> &str {
        &self.lesson.source
    }

    pub fn parts(&self) -> &[Part] {
        &self.lesson.script.task.parts
    }

    /// Returns the lesson after an edit of `part`, from 0. A text that has a version in `lang` changes in that version.
    ///
    /// # Errors
    /// The edit does not apply to the part, or would break the script.
    pub fn edit(&self, part: usize, edit: &Edit, lang: Lang) -> Result<EditedLesson, Refusal> {
        if part >= self.parts().len() {
            return Err(Refusal::Breaks);
        }
        let patch = match edit {
            Edit::Type(field, text) => self.typed(part, *field, text, lang),
            Edit::Show(show) => self.with_show(part, show),
            Edit::ShowDefault => {
                Some(self.find(part, &["show"]).into_iter().fold(self.patch(), Patch::remove))
            }
            Edit::Step(step) => return self.at_step(part, *step),
            Edit::AddSlide => return self.with_part_after(part, &self.new_slide(false)),
            Edit::AddText => return self.with_part_after(part, &self.new_slide(true)),
            Edit::AddQuestion => return self.with_question(part),
            Edit::RemoveSlide => return self.without(&[Owner::Part(part)]),
            Edit::RemoveQuestion => return self.without_question(part),
            Edit::AddChoice => self.with_choice(part),
            Edit::RemoveChoice(nth) => self.without_choice(part, *nth),
            Edit::MarkRight(nth, is_right) => self.with_right(part, *nth, *is_right),
            Edit::WriteChoices => self.with_written_choices(part, lang),
            Edit::Names(names) => return parsed(&Script::with_names(self.source(), names)),
        };
        self.patched(patch.ok_or(Refusal::Breaks)?, 0)
    }

    /// Applies a patch that must add exactly `more_parts` parts.
    fn patched(&self, patch: Patch<'_>, more_parts: usize) -> Result<EditedLesson, Refusal> {
        let edited = parsed(&patch.apply())?;
        let is_as_meant = edited.parts().len() == self.parts().len() + more_parts
            && edited.lesson.is_text() == self.lesson.is_text();
        if is_as_meant { Ok(edited) } else { Err(Refusal::Breaks) }
    }

    fn patch(&self) -> Patch<'_> {
        Patch::of(self.source())
    }

    fn played(&self) -> Result<LessonState, Refusal> {
        LessonState::new(Arc::clone(&self.lesson)).map_err(|_| Refusal::Breaks)
    }

    /// Lists the statements of a part and its question that begin with one of `words`, or all if there are no `words`.
    fn find(&self, part: usize, words: &[&str]) -> Vec<&Statement> {
        let is_wanted = |statement: &&Statement| {
            [Owner::Part(part), Owner::Question(part)].contains(&statement.owner)
                && (words.is_empty() || words.contains(&statement.word()))
        };
        self.statements.iter().filter(is_wanted).collect()
    }

    /// Returns the offset after the last statement that [`EditedLesson::find`] lists.
    fn end_of(&self, part: usize, words: &[&str]) -> Option<usize> {
        Some(self.find(part, words).last()?.whole().end)
    }

    fn start_of(&self, part: usize) -> Option<usize> {
        Some(self.find(part, &[]).first()?.own.start)
    }
}

fn parsed(source: &str) -> Result<EditedLesson, Refusal> {
    if source.len() > MOST_BYTES {
        return Err(Refusal::TooLong);
    }
    EditedLesson::read(source).ok_or(Refusal::Breaks)
}
