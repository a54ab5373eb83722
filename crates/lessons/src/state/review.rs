//! A chapter's review: mark the wrong line, break the code, and fix it.
//!
//! Its script has three parts and Fix it. In the first two parts the learner controls the run, and there are no
//! scripted steps to return to. The third part narrates the script's run, as any lesson does.

use faultline_engine::Timeline;

use super::{LessonState, marks};
use crate::break_it::BreakIt;
use crate::listings::{LineId, Listings};

/// The reviews whose code has been replaced since their release. Their progress is stored under new names.
const REPLACED: [&str; 2] = ["review-locks", "review-consensus"];

/// A part in which the learner works alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReviewTask {
    Mark,
    Break,
}

/// A review's tasks, and the learner's progress in them.
pub struct Review {
    id: &'static str,
    pub listings: Listings,
    pub break_it: BreakIt,
    /// The lines that were marked, the latest last.
    pub marks: Vec<LineId>,
    /// The number of hints that were given.
    pub hints: usize,
    pub has_broken: bool,
}

impl Review {
    pub(super) fn of(lesson_state: &LessonState) -> Option<Review> {
        let (lesson, goal) = (&lesson_state.lesson, lesson_state.fix_it()?.goal.law);
        lesson.is_review().then(|| Review {
            id: lesson.id,
            listings: Listings::of(&lesson.script.setup),
            break_it: BreakIt::new(lesson_state.rehearsals[0].timeline(), goal),
            marks: Vec::new(),
            hints: 0,
            has_broken: false,
        })
    }

    pub fn mark(&mut self, line: LineId) {
        self.marks.retain(|older| *older != line);
        self.marks.push(line);
    }

    pub fn is_right(&self, line: LineId) -> bool {
        self.listings.all_to_blame(self.id).any(|blamed| blamed == line)
    }

    pub fn has_marked(&self) -> bool {
        self.marks.iter().any(|line| self.is_right(*line))
    }

    pub(crate) fn was_replaced(&self) -> bool {
        REPLACED.contains(&self.id)
    }

    /// Returns the suffix of the names under which progress is stored.
    fn edition(&self) -> &'static str {
        if self.was_replaced() { "-2" } else { "" }
    }

    /// Writes the progress as a bookmark's answers.
    pub(crate) fn answers(&self) -> Vec<(String, String)> {
        let mut answers = Vec::new();
        for line in &self.marks {
            answers.push((["line", self.edition()].concat(), marks::write(&self.listings, *line)));
        }
        for (name, count) in [("hints", self.hints), ("broken", self.has_broken.into())] {
            if count > 0 {
                answers.push(([name, self.edition()].concat(), count.to_string()));
            }
        }
        answers
    }

    /// Restores one entry written by `answers`. Returns `None` if it is not valid in this release.
    pub(crate) fn restore(&mut self, name: &str, value: &str) -> Option<()> {
        match name.strip_suffix(self.edition())? {
            "line" => self.mark(marks::read(&self.listings, self.id, value)?),
            "hints" => self.hints = self.hints.max(value.parse().ok()?),
            "broken" => self.has_broken = true,
            _ => return None,
        }
        Some(())
    }
}

impl LessonState {
    /// Returns the task of the open part, if this is a review.
    pub fn review_task(&self) -> Option<ReviewTask> {
        self.review.as_ref().and([ReviewTask::Mark, ReviewTask::Break].get(self.at).copied())
    }

    /// Tells whether naming the mistake now would answer a question that the learner has yet to meet.
    pub fn withholds_mistake(&self) -> bool {
        match &self.review {
            Some(review) => self.review_task().is_some() && !review.has_marked(),
            None => {
                let asks = |page| self.part(page).is_some_and(|part| part.question.is_some());
                let is_narrated = self.interlude.is_none() && self.shown_tryout().is_none();
                is_narrated && self.shown_run() == 0 && (self.at..self.climax()).any(asks)
            }
        }
    }

    /// Puts a review's healthy run on the stage for a task, or else the script's run.
    pub fn reset_review_run(&mut self) {
        let Some(review) = &self.review else { return };
        let scripted = self.rehearsals[0].timeline();
        self.stages[0] = match self.review_task() {
            Some(_) => review.break_it.opening(),
            None => Timeline::new(scripted.setup().clone(), scripted.rules().to_vec()),
        };
    }

    /// Tells whether the learner's own run has broken a review's goal by its current step.
    pub fn breaks_review(&self) -> bool {
        self.review_task().is_some()
            && self.review.as_ref().is_some_and(|review| review.break_it.is_won_by(self.timeline()))
    }
}
