//! A learner's answers and work on goals, as they outlast the run of their lesson.

use faultline_lessons::{Bookmark, LessonState, chapters};
use faultline_player::base::section::Section;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use serde::{Deserialize, Serialize};

use super::goal_work::GoalWork;
use crate::page::sections::SectionCx;
use crate::page::sections::progress::Progress;
use crate::page::sections::progress::item::{Item, set};

/// One choice in a lesson, or one mark, hint or win in a review.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Answer {
    #[serde(rename = "lesson")]
    lesson: String,
    #[serde(rename = "question")]
    question: String,
    #[serde(rename = "choice")]
    choice: String,
}

impl Answer {
    pub(crate) fn all(lesson: &str, bookmark: &Bookmark) -> impl Iterator<Item = Answer> {
        let answers = bookmark.answers.iter().cloned();
        answers.map(move |(question, choice)| Answer { lesson: lesson.into(), question, choice })
    }

    /// Tells whether the answer adds to others of its question, as in a review, instead of replacing them.
    fn adds_up(&self) -> bool {
        chapters::examined_by(&self.lesson).is_some()
    }

    pub(crate) fn key(&self) -> String {
        let choice = if self.adds_up() { &self.choice } else { "" };
        format!("{}/{}/{choice}", self.lesson, self.question)
    }

    fn replaces(&self, (question, choice): &(String, String)) -> bool {
        *question == self.question && (*choice == self.choice || !self.adds_up())
    }
}

impl Progress {
    pub(crate) fn answers_in(&self, lesson: &str) -> Option<&Bookmark> {
        self.answers.iter().find(|(id, _)| id == lesson).map(|(_, bookmark)| bookmark)
    }

    fn goal_in(&self, lesson: &str) -> Option<&GoalWork> {
        self.goals.iter().find(|work| work.lesson == lesson)
    }

    fn change_answers(&mut self, lesson: &str, change: &dyn Fn(&mut Bookmark)) {
        let mut bookmark = self.answers_in(lesson).cloned().unwrap_or_default();
        change(&mut bookmark);
        let is_empty = bookmark.answers.is_empty() && bookmark.questions.is_none();
        set(
            &mut self.answers,
            |(id, _)| id == lesson,
            (!is_empty).then(|| (lesson.into(), bookmark)),
        );
    }

    /// Stores an answer, or removes it.
    pub(crate) fn set_answer(&mut self, answer: &Answer, is_kept: bool) {
        self.change_answers(&answer.lesson, &|bookmark| {
            let new = is_kept.then(|| (answer.question.clone(), answer.choice.clone()));
            set(&mut bookmark.answers, |old| answer.replaces(old), new);
        });
    }

    pub(crate) fn set_questions(&mut self, lesson: &str, questions: Option<Vec<String>>) {
        self.change_answers(lesson, &|bookmark| bookmark.questions.clone_from(&questions));
    }
}

/// The lesson that Learn has open, with the answers in its run.
pub(crate) struct OpenAnswers {
    run: Run,
    lesson: &'static str,
    bookmark: Bookmark,
    goal_tries: usize,
}

impl SectionCx {
    fn lesson_in_learn(&self) -> Option<RunId> {
        let is_listed = |lesson_state: &LessonState| !lesson_state.lesson().id.is_empty();
        let is_it = |run: &Run| run.lesson_state().is_some_and(|it| is_listed(&it));
        self.runs.find(|run| run.section == Section::Learn && is_it(run))
    }

    pub(crate) fn open_answers(&self) -> Option<OpenAnswers> {
        let run = &self.runs[self.lesson_in_learn()?];
        let lesson_state = run.lesson_state()?;
        let (lesson, bookmark) = (lesson_state.lesson().id, lesson_state.bookmark());
        let goal_tries = lesson_state.goal_record.tries.len();
        Some(OpenAnswers { run: run.clone(), lesson, bookmark, goal_tries })
    }

    /// Stores the answers that were given since `before`. Those that the run merely had are left alone: another tab may
    /// have changed them.
    pub(crate) fn note_answers(&mut self, before: &OpenAnswers) {
        let Some(now) = self.open_answers().filter(|now| now.run.is(&before.run)) else { return };
        if now.goal_tries > before.goal_tries {
            self.progress.store_goal(&now, true);
        }
        if now.bookmark.answers != before.bookmark.answers {
            let had = Vec::from_iter(Answer::all(before.lesson, &before.bookmark));
            self.store_answers(&now, &|_, answer| !had.contains(answer));
        }
    }

    /// Stores those answers of the open lesson that were never stored, as in a session of an earlier release.
    pub(crate) fn keep_open_answers(&mut self) {
        let Some(open) = self.open_answers() else { return };
        self.progress.store_goal(&open, false);
        self.store_answers(&open, &|progress, answer| {
            let stored = progress.answers_in(open.lesson).map_or(&[][..], |it| &it.answers);
            !stored.iter().any(|old| answer.replaces(old))
                && !progress.history.has_deleted(&Item::Answer(answer.clone()))
        });
    }

    #[inline(never)]
    fn store_answers(&mut self, open: &OpenAnswers, is_new: &dyn Fn(&Progress, &Answer) -> bool) {
        for answer in Answer::all(open.lesson, &open.bookmark) {
            if is_new(&self.progress, &answer) {
                self.progress.set_answer(&answer, true);
                self.progress.set_questions(open.lesson, open.bookmark.questions.clone());
            }
        }
    }

    /// Gives the open lesson the stored tries and win at its goal.
    pub(crate) fn show_stored_goal(&mut self) {
        let (Some(at), Some(open)) = (self.lesson_in_learn(), self.open_answers()) else { return };
        if let Some(work) = self.progress.goal_in(open.lesson) {
            self.page.runs[at].teach(|lesson_state| work.restore(lesson_state));
        }
    }

    /// Gives the open lesson the stored answers, after a file or another tab has brought some.
    pub(crate) fn show_stored_answers(&mut self) {
        self.show_stored_goal();
        let (Some(at), Some(open)) = (self.lesson_in_learn(), self.open_answers()) else { return };
        if let Some(stored) = self.progress.answers_in(open.lesson) {
            self.page.runs[at].teach(|lesson_state| lesson_state.restore_answers(stored));
        }
    }
}

impl Progress {
    /// Adds the open lesson's tries to the stored ones. Only a new try brings back a goal that was deleted.
    #[inline(never)]
    fn store_goal(&mut self, open: &OpenAnswers, is_new_try: bool) {
        let Some(mut work) = open.run.teach_aside(GoalWork::of).flatten() else { return };
        match self.goal_in(open.lesson) {
            Some(stored) if is_new_try => work.absorb(stored),
            None if is_new_try || !self.history.has_deleted(&Item::Goal(work.clone())) => {}
            _ => return,
        }
        set(&mut self.goals, |own| own.lesson == open.lesson, Some(work));
    }
}
