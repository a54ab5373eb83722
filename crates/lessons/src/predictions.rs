//! A learner's predictions and a class's votes, and whether the run proves them right.

use faultline_engine::words::Lang;
use faultline_engine::words::narrate::list;

use crate::{Asked, LessonState};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Revealed {
    pub question: String,
    /// What the learner said, and whether that is right.
    pub predicted: Option<(String, bool)>,
    /// The class's votes for each choice. All counts are 0 if no votes were recorded.
    pub votes: Vec<Votes>,
    /// The right answer. Empty in a poll.
    pub truth: String,
    /// The author's reason, or else the steps that decided the answer. Empty if there is neither.
    pub why: String,
}

/// A class's votes for one choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Votes {
    pub choice: String,
    pub count: u32,
    pub right: bool,
}

/// The prediction at each page of an open lesson.
#[derive(Clone, PartialEq)]
pub struct Responses(Vec<Option<usize>>);

impl LessonState {
    pub fn responses(&self) -> Responses {
        Responses(self.predictions().collect())
    }

    pub fn restore_responses(&mut self, responses: &Responses) {
        for (page, predicted) in self.pages.iter_mut().zip(&responses.0) {
            page.predicted = *predicted;
        }
    }

    /// Records the learner's choice for this page's question. An index out of range clears the prediction.
    pub fn predict(&mut self, choice: usize) {
        self.pages[self.at].predicted = (choice < self.choices()).then_some(choice);
    }

    pub fn prediction(&self) -> Option<usize> {
        self.pages[self.at].predicted
    }

    pub fn predictions(&self) -> impl ExactSizeIterator<Item = Option<usize>> {
        self.pages.iter().map(|page| page.predicted)
    }

    /// Sets a class's votes for each choice of the question on `page`, from 0.
    pub fn set_votes(&mut self, page: usize, votes: Vec<u32>) {
        self.pages[page].votes = votes;
    }

    /// Returns a class's votes for each choice of this page's question.
    pub fn votes(&self) -> &[u32] {
        self.votes_at(self.at)
    }

    pub fn votes_at(&self, page: usize) -> &[u32] {
        &self.pages[page].votes
    }

    fn choices(&self) -> usize {
        self.asked(self.at, Lang::En).map_or(0, |asked| asked.choices.len())
    }

    /// Lists the indices of the right choices, as they are offered. A poll has no right choice.
    pub fn right_choices(&self, page: usize) -> Vec<usize> {
        let order = self.order(page);
        (0..order.len()).filter(|place| self.is_right(page, order[*place])).collect()
    }

    /// Returns the right answer to this page's question, or an empty string for a poll.
    pub fn foretold(&self, asked: &Asked, lang: Lang) -> String {
        self.truth(self.at, asked, lang)
    }

    /// Joins the texts of the right choices. Returns an empty string for a poll.
    pub(super) fn truth(&self, page: usize, asked: &Asked, lang: Lang) -> String {
        let told =
            self.right_choices(page).into_iter().filter_map(|at| asked.choices.get(at).cloned());
        list(lang, &told.collect::<Vec<_>>())
    }

    /// Returns the answer to the previous page's question, if the learner has predicted or a class has voted.
    pub fn verdict(&self, lang: Lang) -> Option<Revealed> {
        let is_counted = |votes: &[Votes]| votes.iter().any(|it| it.count > 0);
        self.answer(lang).filter(|it| it.predicted.is_some() || is_counted(&it.votes))
    }

    /// Returns the answer to the previous page's question, even without a prediction.
    /// A poll has an answer only if a class has voted.
    pub fn answer(&self, lang: Lang) -> Option<Revealed> {
        if self.prologue || self.is_at_fix() {
            return None;
        }
        let asked_at = self.at.checked_sub(1)?;
        let page = &self.pages[asked_at];
        let right_choices = self.right_choices(asked_at);
        let asked = self.asked(asked_at, lang)?;
        let votes = self.votes_at(asked_at);
        if right_choices.is_empty() && votes.iter().all(|count| *count == 0) {
            return None;
        }
        let predicted = if right_choices.is_empty() { None } else { page.predicted };
        let predicted = predicted
            .and_then(|at| Some((asked.choices.get(at)?.clone(), right_choices.contains(&at))));
        let counted = asked.choices.iter().enumerate().map(|(at, choice)| Votes {
            choice: choice.clone(),
            count: votes.get(at).copied().unwrap_or_default(),
            right: right_choices.contains(&at),
        });
        Some(Revealed {
            question: format!("{} {}", asked.text, asked.moment).trim_end().to_owned(),
            predicted,
            votes: counted.collect(),
            truth: self.truth(asked_at, &asked, lang),
            why: self.why(asked_at, lang).unwrap_or_default(),
        })
    }

    /// Returns the reason for the answer to this page's question, for the speaker.
    pub fn foretold_reason(&self, lang: Lang) -> String {
        self.why(self.at, lang).unwrap_or_default()
    }

    fn why(&self, page: usize, lang: Lang) -> Option<String> {
        let reason = &self.part(page)?.question.as_ref()?.reason;
        if reason.is_empty() {
            return Some(self.pages[page].answer.as_ref()?.why(lang, self.judging(page)));
        }
        Some(reason.say(lang).to_owned())
    }

    /// Returns the number of right predictions, and the number of predictions judged so far.
    pub fn score(&self) -> (usize, usize) {
        let judged = (0..self.at).filter_map(|page| {
            let right_choices = self.right_choices(page);
            if right_choices.is_empty() {
                return None;
            }
            let predicted = self.pages[page].predicted?;
            Some(right_choices.contains(&predicted))
        });
        judged.fold((0, 0), |(right, all), one| (right + usize::from(one), all + 1))
    }
}
