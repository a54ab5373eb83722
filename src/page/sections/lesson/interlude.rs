//! Next and Previous among a part's interludes, and from an attempt at a goal.

use faultline_lessons::{Interlude, LessonState};
use faultline_player::player::cx::PageCx;

use super::RunScreen;
use crate::class::lead::{QuestionPhase, SlidePosition};
use crate::page::sections::SectionCx;

impl RunScreen {
    /// Handles Next or Previous at a run that the learner has made in an interlude. Returns whether
    /// the press was handled.
    pub(crate) fn turn_from_attempt(&mut self, cx: &mut SectionCx, onward: bool) -> bool {
        let Some(lesson_state) = self.run(cx).lesson_state() else { return false };
        let has_tried = lesson_state.interlude().is_some() && lesson_state.shows_own_try();
        let resumes = lesson_state.interlude() == Some(Interlude::Win)
            && lesson_state.screen_beside(true).is_some();
        drop(lesson_state);
        if has_tried && !onward {
            self.player.end_own_try(cx);
        } else if has_tried && self.player.is_under_way(cx) {
            self.come_back(cx);
        } else if resumes && onward {
            self.player.run_mut(cx).teach(LessonState::resume_after_win);
            self.enter(cx, QuestionPhase::Begun);
        } else {
            return false;
        }
        true
    }

    /// Goes to the part's next or previous screen. Returns `false` if the press leaves the part.
    pub(crate) fn turn_within_part(&mut self, cx: &mut SectionCx, onward: bool) -> bool {
        let is_covered = cx.dialog().is_some() || self.slide_position != SlidePosition::Lesson;
        let Some(lesson_state) = self.run(cx).lesson_state() else { return false };
        if is_covered || onward && self.player.is_under_way(cx) {
            return false;
        }
        let (screen, is_between, is_first) = (
            lesson_state.screen_beside(onward),
            lesson_state.interlude().is_some(),
            lesson_state.number() == 1,
        );
        drop(lesson_state);
        if screen.is_some() || is_between && onward {
            self.player
                .run_mut(cx)
                .teach(|lesson_state| lesson_state.open_screen(screen.flatten()));
            self.player.play_to_screen(cx, onward && screen.is_some());
            self.note_done(cx);
        }
        screen.is_some() || is_between && is_first && !onward && !self.shows_slides(cx)
    }

    /// Goes to the last screen of the part that Previous has led to.
    pub(crate) fn enter_part_from_behind(&mut self, cx: &mut PageCx) {
        let has_more = self.run(cx).lesson_state().is_some_and(|lesson_state| {
            lesson_state.interlude().is_none() && lesson_state.screen_beside(true).is_some()
        });
        if has_more {
            self.player.run_mut(cx).teach(|lesson_state| lesson_state.enter_page(false));
            self.player.play_to_screen(cx, false);
        }
    }
}
