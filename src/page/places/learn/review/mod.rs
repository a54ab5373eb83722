//! A chapter's review on the page. It gets its tick when all three steps are won, in any order.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use faultline_lessons::listings::LineId;
use faultline_lessons::{ReviewTask, chapters};

use crate::page::player::run::Run;
use crate::page::shell::route::Route;
use crate::page::state::State;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum ReviewMessage {
    Mark(LineId),
    Hint,
    /// Begin the healthy run again.
    Restart,
    /// Restart the run, and go to the step that the hints name.
    GoToMoment,
}

impl Run {
    pub(crate) fn review_task(&self) -> Option<ReviewTask> {
        self.lesson_state()?.review_task()
    }

    /// Tells whether this is a review's Break it, and takes a fault rather than another order of statements.
    pub(crate) fn is_broken_by_faults(&self) -> bool {
        self.review_task() == Some(ReviewTask::Break) && !self.look().world().interleaves()
    }

    pub(crate) fn breaks_review(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.breaks_review())
    }
}

impl State {
    #[inline(never)]
    pub(crate) fn update_review(&mut self, message: ReviewMessage) {
        self.runs[self.at].teach(|lesson_state| {
            let review = lesson_state.review_task().and(lesson_state.review.as_mut())?;
            match message {
                ReviewMessage::Mark(line) => review.mark(line),
                ReviewMessage::Hint => review.hints = review.hints.saturating_add(1),
                ReviewMessage::Restart => lesson_state.reset_review_run(),
                ReviewMessage::GoToMoment => {
                    *lesson_state.timeline_mut() = review.break_it.moment.clone()
                }
            }
            Some(())
        });
        self.playing = false;
        self.stepped = false;
        self.selected = None;
        self.notice = None;
    }

    /// Tells which of the open review's steps are won: mark, break and fix.
    fn review_wins(&self) -> Option<[bool; 3]> {
        let lesson_state = self.run().lesson_state()?;
        let review = lesson_state.review.as_ref()?;
        Some([review.has_marked(), review.has_broken, self.has_fixed(lesson_state.lesson())])
    }

    /// Returns the route to the chapter's table, if a review is open outside a course.
    pub(crate) fn table_after_review(&self) -> Option<Route> {
        let id = self.run().lesson_state()?.lesson().id;
        let chapter = chapters::examined_by(id)?;
        (!self.course().lessons.contains(&id)).then_some(Route::Table(chapter))
    }

    /// Records that the review's goal was broken, and marks the review as done once all three steps are won.
    pub(crate) fn note_review(&mut self) {
        let Some([_, has_broken, _]) = self.review_wins() else { return };
        if !has_broken && self.run().breaks_review() {
            self.runs[self.at].teach(|lesson_state| {
                lesson_state.review.iter_mut().for_each(|review| review.has_broken = true)
            });
        }
        let id = self.run().lesson_state().map_or("", |lesson_state| lesson_state.lesson().id);
        if self.review_wins() == Some([true; 3]) && !self.has_done(id) {
            self.done.push(id.into());
        }
    }
}
