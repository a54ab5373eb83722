//! Counts a class's votes. They are kept in the results alone, and a lesson's screens read them from there.

use faultline_engine::words::Lang;

use super::RunScreen;
use crate::class::results::{Cohort, Tally, hardest_first};
use crate::class::screen::Bilingual;
use crate::page::sections::SectionCx;

impl SectionCx {
    /// Begins a new class, whose votes are stored separately from earlier votes.
    pub(crate) fn begin_class(&mut self) {
        let round = self.classroom.exercises.round.wrapping_add(1);
        let date = self.window.today.clone();
        self.enter_class(Cohort { number: 0, date, round, ..self.classroom.cohort.clone() }, round);
        self.take_lead();
    }

    /// Goes back to the class before the present one if its results are back, and the present one has none.
    pub(crate) fn return_to_class(&mut self) {
        let present = &self.classroom.cohort;
        let is_last = |cohort: &&Cohort| {
            cohort.server == present.server && cohort.round == present.round.wrapping_sub(1)
        };
        let last = self.progress.results.iter().map(|tally| &tally.cohort).rfind(is_last).cloned();
        if let Some(cohort) = last.filter(|_| !self.has_class_voted()) {
            let round = cohort.round;
            self.enter_class(cohort, round);
            // As after a reload, the server's next report says who leads.
            self.classroom.class.iter_mut().for_each(|class| class.term = 0);
        }
    }

    /// Makes `cohort` the class whose votes are counted.
    pub(super) fn enter_class(&mut self, cohort: Cohort, round: u32) {
        self.classroom.cohort = cohort;
        if std::mem::replace(&mut self.classroom.exercises.round, round) != round {
            self.classroom.responses.clear();
            self.classroom.exercises.named = None;
        }
    }

    pub(crate) fn has_class_voted(&self) -> bool {
        !hardest_first(&self.progress.results, &self.classroom.cohort).is_empty()
    }

    /// Returns the class to which a vote belongs now. Without a server, each day has a new class.
    pub(super) fn voting_cohort(&self) -> Cohort {
        let (cohort, today) = (self.classroom.cohort.clone(), &self.window.today);
        if cohort.number > 0 && (self.classroom.class.is_some() || cohort.date == *today) {
            return cohort;
        }
        let last = self.progress.results.iter().map(|tally| tally.cohort.number).max().unwrap_or(0);
        Cohort { number: last.saturating_add(1), date: today.clone(), ..cohort }
    }

    /// Gives a question the votes of its latest asking in this class. If it has other choices by now, and not only other
    /// words, it is asked again.
    pub(crate) fn with_votes(&self, asked: Tally) -> Tally {
        let cohort = self.voting_cohort();
        let rows = self.progress.results.iter();
        let askings = rows.filter(|row| row.question == asked.question && row.cohort == cohort);
        match askings.max_by_key(|row| row.asking).cloned() {
            Some(row) if !row.has_choices_of(&asked) => {
                Tally { asking: row.asking, ..asked }.asked_again()
            }
            Some(Tally { cohort, asking, votes, hands, truth, .. }) => {
                let truth = if asked.truth.is_empty() { truth } else { asked.truth };
                Tally { cohort, asking, votes, hands, truth, ..asked }
            }
            None => asked.with_phones(&[]),
        }
    }

    /// Tells whether the server takes no more votes on a question, as the class has seen its answer.
    pub(crate) fn is_voting_over(&self, tally: &Tally) -> bool {
        self.classroom.class.as_ref().is_some_and(|class| class.answered == Some(tally.ballot_id()))
    }

    /// Enters a row of this class in the results. A question that is asked again gets its row before its first vote.
    pub(crate) fn note_tally(&mut self, tally: Tally) {
        let tally = Tally { cohort: self.voting_cohort(), ..tally };
        match self.progress.results.iter_mut().find(|known| known.counts_the_same(&tally)) {
            Some(known) => known.update(tally),
            None if tally.voters() > 0 || tally.asking > 0 => {
                self.classroom.cohort = tally.cohort.clone();
                self.progress.results.push(tally);
            }
            None => {}
        }
    }
}

impl RunScreen {
    /// Returns the question on `page` of the shown lesson, from 1, with its votes.
    pub(super) fn question_tally(&self, cx: &SectionCx, page: usize) -> Option<Tally> {
        let (lesson_state, at) = (self.run(cx).lesson_state()?, page.checked_sub(1)?);
        let (en, zh) = (lesson_state.asked(at, Lang::En)?, lesson_state.asked(at, Lang::Zh)?);
        let choices = en.choices.into_iter().zip(zh.choices);
        Some(cx.with_votes(Tally {
            question: lesson_state.question_id(page)?,
            title: Bilingual::of(|lang| lesson_state.lesson().title(lang).to_owned()),
            asks: Bilingual { en: en.text, zh: zh.text },
            choices: choices.map(|(en, zh)| Bilingual { en, zh }).collect(),
            names: lesson_state.choice_names(at),
            truth: lesson_state.right_choices(at),
            ..Tally::default()
        }))
    }

    /// Returns the question of the shown part or of Fix it, with its votes.
    pub(crate) fn open_tally(&self, cx: &SectionCx) -> Option<Tally> {
        if self.run(cx).is_at_fix() {
            return self.fix_tally(cx);
        }
        self.question_tally(cx, self.run(cx).lesson_state()?.number())
    }

    pub(crate) fn count_hands(&mut self, cx: &mut SectionCx, choice: usize, count: u32) {
        if let Some(tally) = self.open_tally(cx) {
            cx.note_tally(tally.with_hands(choice, count));
            cx.take_lead();
        }
    }

    pub(crate) fn ask_again(&mut self, cx: &mut SectionCx) {
        if let Some(tally) = self.open_tally(cx) {
            cx.note_tally(tally.asked_again());
            cx.take_lead();
        }
    }

    /// Copies the class's votes into the shown lesson, which reveals them with each answer. A learner sees none.
    pub(crate) fn recall_votes(&mut self, cx: &mut SectionCx) {
        let pages = self.run(cx).lesson_state().map_or(0, |lesson_state| lesson_state.count());
        for at in 0..pages {
            let tally = if cx.has_audience() { self.question_tally(cx, at + 1) } else { None };
            let votes = tally.filter(|tally| tally.voters() > 0).unwrap_or_default().votes;
            if self.run(cx).lesson_state().is_some_and(|shown| shown.votes_at(at) != votes) {
                self.player.run_mut(cx).teach(|lesson_state| lesson_state.set_votes(at, votes));
            }
        }
    }
}
