//! What has changed in a lesson since a learner answered its questions.
//!
//! An answer whose question or choice is gone is *retired*: it stays in the bookmark, and counts for no other question.

use crate::{Bookmark, LessonState, released};

#[derive(Default)]
pub(super) struct Changes {
    /// The retired answers, as names of a question and of the learner's choice.
    pub(super) retired: Vec<(String, String)>,
    /// The questions that the learner's version of the lesson did not have.
    pub(super) new: Vec<String>,
    /// The part, from 1, at which the bookmark has opened the lesson.
    pub(super) opened_at: usize,
}

impl LessonState {
    /// Lists the questions' pages and names.
    fn questions(&self) -> impl Iterator<Item = (usize, &String)> {
        let asks = |page: usize| self.part(page).is_some_and(|part| part.question.is_some());
        let names = self.names.iter().map(|names| &names.question);
        names.enumerate().filter(move |(page, _)| asks(*page))
    }

    fn is_new(&self, page: usize, question: &String) -> bool {
        let has_lost_choice = self.changes.retired.iter().any(|(retired, _)| retired == question);
        self.pages[page].predicted.is_none()
            && (has_lost_choice || self.changes.new.contains(question))
    }

    /// Names the questions that are not new to the learner.
    pub(super) fn known_questions(&self) -> Vec<String> {
        let known = self.questions().filter(|(page, question)| !self.is_new(*page, question));
        known.map(|(_, question)| question.clone()).collect()
    }

    /// Notes which questions the lesson has gained since a bookmark's answers.
    pub fn mark_new_questions(&mut self, bookmark: &Bookmark) {
        let lesson = self.lesson();
        if bookmark.answers.is_empty() || lesson.is_own() || self.review.is_some() {
            return;
        }
        let is_known = |question: &String| match &bookmark.questions {
            Some(known) => known.contains(question),
            None => released::questions(lesson.id).any(|(_, known)| known == question),
        };
        let new = self.questions().map(|(_, question)| question).filter(|name| !is_known(name));
        self.changes.new = new.cloned().collect();
    }

    /// Tells whether this page's question is new to a learner who has answered others.
    pub fn asks_new_question(&self) -> bool {
        self.questions().any(|(page, question)| page == self.at && self.is_new(page, question))
    }

    pub fn has_retired_answers(&self) -> bool {
        !self.changes.retired.is_empty()
    }

    /// Tells whether to show the notice about retired answers.
    /// It appears only on the part at which the lesson was reopened.
    pub fn tells_of_retired_answers(&self) -> bool {
        self.has_retired_answers() && self.number() == self.changes.opened_at
    }
}
