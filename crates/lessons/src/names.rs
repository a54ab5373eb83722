//! The names of parts, questions and choices. Links and sessions use names, as numbers change when a lesson is edited.

use faultline_engine::script::PartNames;
use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use crate::changes::Changes;
use crate::{FIX_IT, Lesson, LessonState, Review, released};

/// A learner's place in a lesson, and the answers so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bookmark {
    /// The name of the open part. Empty for the cover.
    #[serde(rename = "part")]
    pub part: String,
    /// Questions, each with the learner's choice.
    #[serde(rename = "answers")]
    pub answers: Vec<(String, String)>,
    /// The questions that the lesson had when it was answered. If `None`, the questions in [`released`] are assumed.
    #[serde(rename = "questions", default, skip_serializing_if = "Option::is_none")]
    pub questions: Option<Vec<String>>,
}

impl Lesson {
    pub(super) fn names(&self) -> Vec<PartNames> {
        PartNames::of_script(&self.source, &self.script.task.parts)
    }

    /// Returns the name of part `number`, from 1. Number 0 is the cover, whose name is empty.
    pub fn part_name(&self, number: usize) -> String {
        let Some(at) = number.checked_sub(1) else { return String::new() };
        self.names().into_iter().nth(at).map_or_else(|| number.to_string(), |names| names.part)
    }

    /// Finds the number of a part. A number in place of the name counts as in [`Lesson::released_part`].
    pub fn part_named(&self, name: &str) -> Option<usize> {
        let name = name.split_once('/').map_or(name, |(part, _)| part);
        match name.parse() {
            Ok(number) => Some(self.released_part(number)),
            Err(_) if name.is_empty() => Some(0),
            Err(_) if name == FIX_IT && self.fix_it().is_some() => {
                Some(self.script.task.parts.iter().filter(|part| !part.cured).count())
            }
            Err(_) => {
                let name = released::moved(self.id, name).map_or(name, |moved| moved.part);
                self.names().iter().position(|names| names.part == name).map(|at| at + 1)
            }
        }
    }

    /// Converts a part's number from before parts had names to its current number.
    pub fn released_part(&self, number: usize) -> usize {
        released::part(self.id, number).and_then(|name| self.part_named(name)).unwrap_or(number)
    }
}

impl LessonState {
    /// Returns the id of the question on `page`, from 1.
    /// It is unique across lessons, and a class's votes are stored under it.
    pub fn question_id(&self, page: usize) -> Option<String> {
        Some(self.vote_id(&self.names.get(page.checked_sub(1)?)?.question))
    }

    /// Returns the id of a class's vote: `name`, prefixed with the lesson's lasting id. A script that is not kept has only its title.
    pub fn vote_id(&self, name: &str) -> String {
        let (id, title) = (self.lesson().lasting_id(), self.lesson().title(Lang::En));
        format!("{}/{name}", if id.is_empty() { title } else { id })
    }

    /// Names the choices of a page's question, in the order in which they are offered.
    pub fn choice_names(&self, page: usize) -> Vec<String> {
        let Some(answer) = &self.pages[page].answer else {
            return self.mixed(page, self.names[page].choices.clone());
        };
        let nodes = self.judging(page).timeline().world().names();
        self.mixed(page, answer.choices.iter().map(|choice| choice.name(&nodes)).collect())
    }

    /// Returns the name of the part that is shown, without reading the script again.
    pub fn part_name(&self) -> String {
        if self.is_at_fix() {
            return FIX_IT.into();
        }
        let names = self.number().checked_sub(1).and_then(|at| self.names.get(at));
        let part = names
            .map_or_else(|| self.lesson().part_name(self.number()), |names| names.part.clone());
        self.interlude().map(|screen| format!("{part}/{}", screen.name())).unwrap_or(part)
    }

    pub fn bookmark(&self) -> Bookmark {
        let answers = self.names.iter().enumerate().filter_map(|(page, names)| {
            let choice = self.pages[page].predicted?;
            Some((names.question.clone(), self.choice_names(page).into_iter().nth(choice)?))
        });
        let mut answers = self.review.as_ref().map_or_else(|| answers.collect(), Review::answers);
        let current = answers.len();
        for retired in &self.changes.retired {
            if answers[..current].iter().all(|(question, _)| *question != retired.0) {
                answers.push(retired.clone());
            }
        }
        let questions = (!answers.is_empty()).then(|| self.known_questions());
        Bookmark { part: self.part_name(), answers, questions }
    }

    /// Opens the bookmark's part and restores its answers. An answer whose question or choice is gone is retired.
    pub fn open_at(&mut self, bookmark: &Bookmark) {
        self.changes = Changes::default();
        self.mark_new_questions(bookmark);
        self.restore_answers(bookmark);
        self.turn_to(self.lesson().part_named(&bookmark.part).unwrap_or(1));
        self.changes.opened_at = self.number();
        self.open_named_screen(&bookmark.part);
        if bookmark.part == FIX_IT {
            self.turn_to_fix();
        }
    }

    /// Restores the bookmark's answers, and stays at the open part.
    pub fn restore_answers(&mut self, bookmark: &Bookmark) {
        for answer @ (question, choice) in &bookmark.answers {
            let is_gone = match &mut self.review {
                Some(review) => review.restore(question, choice).is_none() && review.was_replaced(),
                None => self.restore_answer(question, choice).is_none(),
            };
            if is_gone && !self.changes.retired.contains(answer) {
                self.changes.retired.push(answer.clone());
            }
        }
    }

    /// Restores one answer, and returns the index of its choice. Returns `None` if the question or the choice is gone.
    fn restore_answer(&mut self, question: &str, choice: &str) -> Option<usize> {
        let page = self.names.iter().position(|names| names.question == question)?;
        if let Some(answer) = &mut self.pages[page].answer
            && let Some(chosen) = answer.withheld.take_if(|number| number.name(&[]) == choice)
        {
            answer.offer(chosen);
        }
        // For a user's own lesson, released sessions store even a computed choice by its position.
        let is_chosen =
            |(number, name): (usize, String)| name == choice || choice.parse() == Ok(number);
        self.pages[page].predicted = (1..).zip(self.choice_names(page)).position(is_chosen);
        self.pages[page].predicted
    }
}
