//! Reads and writes the texts that can be typed on a slide.

use faultline_engine::script::{About, Statement};
use faultline_engine::words::{Lang, Text};
use faultline_kernel::text::Said;

use super::EditedLesson;
use super::lines::{Patch, named, paragraphs, statement};

const UNTITLED: Text = Text::new("Untitled", "未命名");

/// The first words of a question's own lines.
const OF_A_QUESTION: [&str; 5] = ["ask", "choice", "right", "given", "because"];
pub(super) const CHOICES: [&str; 2] = ["choice", "right"];

/// A text of a lesson. All but the title belong to a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Title,
    /// What the projector shows: the `slide` line, or without one the first paragraph of `say`.
    Sentence,
    /// All paragraphs of `say`.
    Text,
    /// A speaker's note. The index after the last one adds a note.
    Note(usize),
    Premise,
    Question,
    Choice(usize),
    Reason,
}

impl Field {
    pub fn has_paragraphs(self) -> bool {
        matches!(self, Field::Text | Field::Note(_))
    }

    /// Returns what the field holds after `typed` was typed into it.
    pub fn tidy(self, typed: &str) -> String {
        paragraphs(typed).join(if self.has_paragraphs() { "\n" } else { " " })
    }
}

impl EditedLesson {
    /// Returns a field's text, which is empty if the script has none.
    pub fn text(&self, part: usize, field: Field, lang: Lang) -> String {
        let text = self.said(part, field).map_or("", |said| said.say(lang));
        let is_first_only = field == Field::Sentence && self.find(part, &["slide"]).is_empty();
        field.tidy(if is_first_only { text.lines().next().unwrap_or_default() } else { text })
    }

    /// Finds the first part with a written question whose text, or one of whose choices, is still empty.
    pub fn first_blank_question(&self, lang: Lang) -> Option<usize> {
        self.parts().iter().enumerate().position(|(at, part)| {
            let choices = part.question.as_ref().map_or(0, |question| question.choices.len());
            let mut fields =
                (0..choices).map(Field::Choice).chain((choices > 0).then_some(Field::Question));
            fields.any(|field| self.text(at, field, lang).is_empty())
        })
    }

    fn said(&self, part: usize, field: Field) -> Option<&Said> {
        let part = self.parts().get(part);
        let question = part.and_then(|part| part.question.as_ref());
        Some(match field {
            Field::Title => &self.lesson.script.title,
            Field::Sentence if !part?.slide.is_empty() => &part?.slide,
            Field::Sentence | Field::Text => &part?.text,
            Field::Note(nth) => part?.notes.get(nth)?,
            Field::Premise => &question?.premise,
            Field::Question => &question?.text,
            Field::Choice(nth) => &question?.choices.get(nth)?.text,
            Field::Reason => &question?.reason,
        })
    }

    pub(super) fn typed(
        &self,
        part: usize,
        field: Field,
        typed: &str,
        lang: Lang,
    ) -> Option<Patch<'_>> {
        if field.tidy(typed) == self.text(part, field, lang) {
            return Some(self.patch());
        }
        let mut text = paragraphs(&field.tidy(typed));
        let last = |word| self.find(part, &[word]).pop();
        let notes = self.find(part, &["note"]);
        // Each field has its statement, or else the word and the place for a new one.
        let (old, word, at) = match field {
            Field::Title => {
                text.extend(text.is_empty().then(|| UNTITLED.say(lang).into()));
                let old = self.statements.iter().rfind(|one| one.word() == "title");
                (old, "title", Some(self.statements.first()?.own.start))
            }
            Field::Sentence if let Some(slide) = last("slide") => (Some(slide), "slide", None),
            Field::Sentence => {
                let more = paragraphs(self.said(part, field)?.say(lang)).into_iter().skip(1);
                text.resize(1, String::new());
                text.extend(more);
                (last("say"), "say", self.start_of(part))
            }
            Field::Text => (last("say"), "say", self.start_of(part)),
            Field::Note(nth) => {
                let after_texts = self.end_of(part, &["say", "slide", "try", "note"]);
                (notes.get(nth).copied(), "note", after_texts.or(self.end_of(part, &OF_A_QUESTION)))
            }
            Field::Premise => (last("given"), "given", self.end_of(part, &OF_A_QUESTION)),
            Field::Question => (last("ask"), "ask", None),
            Field::Choice(nth) => (self.find(part, &CHOICES).get(nth).copied(), "choice", None),
            Field::Reason => (last("because"), "because", self.end_of(part, &OF_A_QUESTION)),
        };
        let Some(old) = old else { return Some(self.patch().insert(at?, &statement(word, &text))) };
        if let Some((_, range)) = old.translated.iter().find(|(known, _)| *known == lang) {
            return Some(self.patch().replace(range.clone(), &statement(lang.short(), &text)));
        }
        let about = self.parts()[part].question.as_ref().and_then(|question| question.about);
        let (about, is_gone) = (about.filter(|_| word == "ask"), text.is_empty());
        Some(match field {
            _ if !is_gone || !old.translated.is_empty() => {
                self.patch().replace(old.own.clone(), &statement(&head(old, about), &text))
            }
            Field::Premise | Field::Reason => self.patch().remove(old),
            Field::Note(nth) if nth + 1 == notes.len() => self.patch().remove(old),
            // The run words its own question again.
            _ if about.is_some() => self.patch().replace(old.own.clone(), &head(old, about)),
            _ => self.patch().replace(old.own.clone(), &statement(&head(old, None), &text)),
        })
    }
}

/// Returns what stands before a statement's text, such as `say[lease]` or `ask balance alice`.
fn head(statement: &Statement, about: Option<About>) -> String {
    let subject = match about {
        None => 0,
        Some(About::Balance(_)) => 2,
        Some(_) => 1,
    };
    let mut head = named(statement.word(), statement);
    for word in statement.words.iter().skip(1).take(subject) {
        head.extend([" ", word]);
    }
    head
}
