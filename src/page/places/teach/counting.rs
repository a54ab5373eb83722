//! Counts a class's votes. They are kept in the results alone, and a lesson's screens read them from there.

use faultline_engine::words::Lang;

use super::class::Bilingual;
use super::results::{Cohort, Tally, hardest_first};
use crate::page::state::State;

impl State {
    /// Begins a new class, whose votes are stored separately from earlier votes.
    pub(super) fn begin_class(&mut self) {
        let round = self.teach.exercises.round.wrapping_add(1);
        let date = self.teach.today.clone();
        self.enter_class(Cohort { number: 0, date, round, ..self.teach.cohort.clone() }, round);
        self.take_lead();
    }

    /// Makes `cohort` the class whose votes are counted.
    pub(super) fn enter_class(&mut self, cohort: Cohort, round: u32) {
        self.teach.cohort = cohort;
        if std::mem::replace(&mut self.teach.exercises.round, round) != round {
            self.teach.responses.clear();
            self.teach.exercises.named = None;
        }
    }

    pub(super) fn has_class_voted(&self) -> bool {
        !hardest_first(&self.teach.results, &self.teach.cohort).is_empty()
    }

    /// Returns the class to which a vote belongs now. Without a server, each day has a new class.
    pub(super) fn voting_cohort(&self) -> Cohort {
        let (cohort, today) = (self.teach.cohort.clone(), &self.teach.today);
        if cohort.number > 0 && (self.class.is_some() || cohort.date == *today) {
            return cohort;
        }
        let last = self.teach.results.iter().map(|tally| tally.cohort.number).max().unwrap_or(0);
        Cohort { number: last.saturating_add(1), date: today.clone(), ..cohort }
    }

    /// Gives a question the votes of its latest asking in this class. If its choices have changed since, it is asked
    /// again.
    pub(crate) fn with_votes(&self, asked: Tally) -> Tally {
        let cohort = self.voting_cohort();
        let rows = self.teach.results.iter();
        let askings = rows.filter(|row| row.question == asked.question && row.cohort == cohort);
        match askings.max_by_key(|row| row.asking).cloned() {
            Some(row) if row.choices != asked.choices => {
                Tally { asking: row.asking, ..asked }.asked_again()
            }
            Some(row) if asked.truth.is_empty() => row,
            Some(row) => Tally { truth: asked.truth, ..row },
            None => asked.with_phones(&[]),
        }
    }

    /// Returns the question on `page` of the shown lesson, from 1, with its votes.
    pub(super) fn question_tally(&self, page: usize) -> Option<Tally> {
        let (lesson_state, at) = (self.run().lesson_state()?, page.checked_sub(1)?);
        let (en, zh) = (lesson_state.asked(at, Lang::En)?, lesson_state.asked(at, Lang::Zh)?);
        let choices = en.choices.into_iter().zip(zh.choices);
        Some(self.with_votes(Tally {
            question: lesson_state.question_id(page)?,
            title: Bilingual::of(|lang| lesson_state.lesson().title(lang).to_owned()),
            asks: Bilingual { en: en.text, zh: zh.text },
            choices: choices.map(|(en, zh)| Bilingual { en, zh }).collect(),
            truth: lesson_state.right_choices(at),
            ..Tally::default()
        }))
    }

    /// Returns the question of the shown part or of Fix it, with its votes.
    pub(crate) fn open_tally(&self) -> Option<Tally> {
        if self.is_at_fix() {
            return self.fix_tally();
        }
        self.question_tally(self.run().lesson_state()?.number())
    }

    /// Tells whether the server takes no more votes on a question, as the class has seen its answer.
    pub(crate) fn is_voting_over(&self, tally: &Tally) -> bool {
        self.class.as_ref().is_some_and(|class| class.answered == Some(tally.ballot_id()))
    }

    pub(crate) fn count_hands(&mut self, choice: usize, count: u32) {
        if let Some(tally) = self.open_tally() {
            self.note_tally(tally.with_hands(choice, count));
            self.take_lead();
        }
    }

    pub(crate) fn ask_again(&mut self) {
        if let Some(tally) = self.open_tally() {
            self.note_tally(tally.asked_again());
            self.take_lead();
        }
    }

    /// Enters a row of this class in the results. A question that is asked again gets its row before its first vote.
    pub(crate) fn note_tally(&mut self, tally: Tally) {
        let tally = Tally { cohort: self.voting_cohort(), ..tally };
        match self.teach.results.iter_mut().find(|known| known.counts_the_same(&tally)) {
            Some(known) => known.update(tally),
            None if tally.voters() > 0 || tally.asking > 0 => {
                self.teach.cohort = tally.cohort.clone();
                self.teach.results.push(tally);
            }
            None => {}
        }
    }

    /// Copies the class's votes into the shown lesson, which reveals them with each answer. A learner sees none.
    pub(crate) fn recall_votes(&mut self) {
        let pages = self.run().lesson_state().map_or(0, |lesson_state| lesson_state.count());
        for at in 0..pages {
            let tally = if self.has_audience() { self.question_tally(at + 1) } else { None };
            let votes = tally.filter(|tally| tally.voters() > 0).unwrap_or_default().votes;
            if self.run().lesson_state().is_some_and(|shown| shown.votes_at(at) != votes) {
                self.runs[self.at].teach(|lesson_state| lesson_state.set_votes(at, votes));
            }
        }
    }
}
