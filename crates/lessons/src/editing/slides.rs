//! Adds and removes slides, questions and choices, and sets a slide's picture.

use faultline_engine::script::{Owner, Question, Show, Statement};
use faultline_engine::words::Lang;

use super::lines::{Patch, named, paragraphs, statement};
use super::texts::CHOICES;
use super::{EditedLesson, Field, Refusal, parsed};

pub const FEWEST_CHOICES: usize = 2;
/// The number of choices that a slide has room for.
pub const MOST_CHOICES: usize = 6;

fn blank(word: &str) -> String {
    statement(word, &[])
}

impl EditedLesson {
    pub(super) fn with_show(&self, part: usize, show: &Show) -> Option<Patch<'_>> {
        let line = format!("show {show}");
        Some(match (self.find(part, &["show"]).pop(), self.end_of(part, &["say"])) {
            (Some(old), _) => self.patch().replace(old.whole(), &line),
            (None, Some(end)) => self.patch().insert(end, &line),
            (None, None) => {
                self.patch().insert(self.start_of(part)?, &[blank("say"), line].join("\n"))
            }
        })
    }

    /// Writes a part whose text is still to be typed.
    pub(super) fn new_slide(&self, is_text: bool) -> String {
        let show = if is_text { Show::Text } else { Show::Stage };
        if self.lesson.is_text() { blank("say") } else { format!("{}\nshow {show}", blank("say")) }
    }

    /// Adds a part at the step of `part`. After a question, the new part gives the answer, so it comes at the step that
    /// the question is about.
    pub(super) fn with_part_after(&self, part: usize, new: &str) -> Result<EditedLesson, Refusal> {
        let end = self.end_of(part, &[]).ok_or(Refusal::Breaks)?;
        let mut places = vec![(end, format!("\n{new}"))];
        if self.parts()[part].question.is_some() {
            let at_answer = match self.start_of(part + 1) {
                Some(next) => (next, format!("{new}\n\n")),
                None => (end.max(self.end_of_moves(part)?), format!("\nplay until quiet\n{new}")),
            };
            places.insert(0, at_answer);
        }
        let add = |(at, lines): &(usize, String)| {
            self.with_same_runs(self.patched(self.patch().insert(*at, lines), 1)?)
        };
        add(&places[0]).or_else(|why| places.get(1).map_or(Err(why), add))
    }

    pub(super) fn with_question(&self, part: usize) -> Result<EditedLesson, Refusal> {
        let mut lines = ["ask", "choice", "choice"].map(blank).join("\n");
        if self.parts()[part].question.is_some() {
            return self.with_part_after(part, &[self.new_slide(false), lines].join("\n"));
        }
        // With a `show` line, the part keeps its own screen, and the question gets the next.
        if self.find(part, &["show"]).is_empty() && !self.parts()[part].text.is_empty() {
            let show = self.facts(part, Lang::En).ok_or(Refusal::Breaks)?.show;
            lines = format!("show {show}\n{lines}");
        }
        let end = self.end_of(part, &[]).ok_or(Refusal::Breaks)?;
        self.with_same_runs(self.patched(self.patch().insert(end, &lines), 0)?)
    }

    /// Writes a name into each question that has none, so that it keeps its votes when its slide moves. `name` gets the
    /// question's present id.
    pub fn with_named_questions(
        &self,
        name: &dyn Fn(String) -> String,
    ) -> Result<EditedLesson, Refusal> {
        let mut source = self.source().to_owned();
        for (part, names) in self.lesson.names().into_iter().enumerate().rev() {
            if let Some(ask) = self.find(part, &["ask"]).pop().filter(|ask| ask.name.is_none()) {
                let after_word =
                    source[ask.own.start..].trim_start().trim_start_matches(char::is_alphabetic);
                source.insert_str(
                    source.len() - after_word.len(),
                    &format!("[{}]", name(names.question)),
                );
            }
        }
        parsed(&source)
    }

    pub(super) fn without_question(&self, part: usize) -> Result<EditedLesson, Refusal> {
        let owners = [Owner::Question(part), Owner::Part(part)];
        // The notes of a part that only asks go with its question.
        self.without(if self.parts()[part].text.is_empty() { &owners } else { &owners[..1] })
    }

    pub(super) fn without(&self, owners: &[Owner]) -> Result<EditedLesson, Refusal> {
        let gone = self.statements.iter().filter(|one| owners.contains(&one.owner));
        let stays = |one: &Statement| match one.owner {
            Owner::Part(part) | Owner::Question(part) => {
                !owners.contains(&one.owner)
                    && self.parts().get(part).is_some_and(|part| !part.cured)
            }
            Owner::Script => false,
        };
        if !self.statements.iter().any(stays) {
            return Err(Refusal::LastSlide);
        }
        self.with_same_runs(parsed(&gone.fold(self.patch(), Patch::remove).apply())?)
    }

    fn question(&self, part: usize) -> Option<&Question> {
        self.parts()[part].question.as_ref()
    }

    pub(super) fn with_choice(&self, part: usize) -> Option<Patch<'_>> {
        let end = self.end_of(part, &CHOICES)?;
        let has_room = self.question(part)?.choices.len() < MOST_CHOICES;
        has_room.then(|| self.patch().insert(end, &blank("choice")))
    }

    pub(super) fn without_choice(&self, part: usize, nth: usize) -> Option<Patch<'_>> {
        let choices = self.find(part, &CHOICES);
        let choice = choices.get(nth)?;
        (choices.len() > FEWEST_CHOICES).then(|| self.patch().remove(choice))
    }

    pub(super) fn with_right(&self, part: usize, nth: usize, is_right: bool) -> Option<Patch<'_>> {
        let old = *self.find(part, &CHOICES).get(nth)?;
        let text = paragraphs(&self.question(part)?.choices.get(nth)?.text.own);
        let head = named(CHOICES[usize::from(is_right)], old);
        Some(self.patch().replace(old.own.clone(), &statement(&head, &text)))
    }

    pub(super) fn with_written_choices(&self, part: usize, lang: Lang) -> Option<Patch<'_>> {
        let question = self.question(part).filter(|question| question.about.is_some())?;
        let (ask, facts) = (self.find(part, &["ask"]).pop()?, self.facts(part, lang)?);
        let asked = facts.asked?;
        let wording = if question.text.is_empty() { &asked.text } else { &question.text.own };
        let choices = asked.choices.iter().enumerate().map(|(nth, choice)| {
            statement(CHOICES[usize::from(facts.right.contains(&nth))], &paragraphs(choice))
        });
        let line = statement(&named("ask", ask), &paragraphs(&Field::Question.tidy(wording)));
        let patch = self.patch().replace(ask.own.clone(), &line);
        Some(patch.insert(ask.whole().end, &Vec::from_iter(choices).join("\n")))
    }
}
