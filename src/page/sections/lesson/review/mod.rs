//! A chapter's review on the page. It gets its tick when all three steps are won, in any order.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use faultline_lessons::chapters;
use faultline_player::base::route::Route;
use faultline_player::player::cx::PageCx;

use super::RunScreen;
use crate::page::sections::SectionCx;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ReviewMessage {
    Hint,
    /// Begin the healthy run again.
    Restart,
    /// Restart the run, and go to the step that the hints name.
    GoToMoment,
}

impl RunScreen {
    #[inline(never)]
    pub(crate) fn update_review(&mut self, cx: &mut PageCx, message: ReviewMessage) {
        self.player.run_mut(cx).teach(|lesson_state| {
            let review = lesson_state.review_task().and(lesson_state.review.as_mut())?;
            match message {
                ReviewMessage::Hint => review.hints = review.hints.saturating_add(1),
                ReviewMessage::Restart => lesson_state.reset_review_run(),
                ReviewMessage::GoToMoment => {
                    *lesson_state.timeline_mut() = review.break_it.moment.clone()
                }
            }
            Some(())
        });
        self.player.stop();
        self.player.end_animation();
        self.player.close_menu();
        cx.set_notice(None);
    }

    /// Tells which of the open review's steps are won: mark, break and fix.
    fn review_wins(&self, cx: &SectionCx) -> Option<[bool; 3]> {
        let lesson_state = self.run(cx).lesson_state()?;
        let review = lesson_state.review.as_ref()?;
        Some([review.has_marked(), review.has_broken, self.has_fixed(cx, lesson_state.lesson())])
    }

    /// Returns the route to the chapter's table, if a review is open outside a course.
    pub(crate) fn table_after_review(&self, cx: &SectionCx) -> Option<Route> {
        let id = self.run(cx).lesson_state()?.lesson().id;
        let chapter = chapters::examined_by(id)?;
        (!cx.course().lessons.contains(&id)).then_some(Route::Table(chapter))
    }

    /// Records that the review's goal was broken, and marks the review as done once all three steps are won.
    pub(crate) fn note_review(&mut self, cx: &mut SectionCx) {
        let Some([_, has_broken, _]) = self.review_wins(cx) else { return };
        if !has_broken && self.run(cx).breaks_review() {
            self.player.run_mut(cx).teach(|lesson_state| {
                lesson_state.review.iter_mut().for_each(|review| review.has_broken = true)
            });
        }
        let id = self.run(cx).lesson_state().map_or("", |lesson_state| lesson_state.lesson().id);
        if self.review_wins(cx) == Some([true; 3]) && !cx.progress.has_done(id) {
            cx.progress.finished_lessons.push(id.into());
        }
    }
}
