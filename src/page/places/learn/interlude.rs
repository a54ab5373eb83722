//! Next and Previous among a part's interludes, and from an attempt at a goal.

use faultline_lessons::{Interlude, LessonState};

use crate::page::places::teach::class::Stage;
use crate::page::places::teach::turning::SlidePosition;
use crate::page::state::State;

impl State {
    /// Handles Next or Previous at a run that the learner has made in an interlude. Returns whether
    /// the press was handled.
    pub(crate) fn turn_from_attempt(&mut self, onward: bool) -> bool {
        let Some(lesson_state) = self.run().lesson_state() else { return false };
        let has_tried = lesson_state.interlude().is_some() && lesson_state.shows_own_try();
        let resumes = lesson_state.interlude() == Some(Interlude::Win)
            && lesson_state.screen_beside(true).is_some();
        drop(lesson_state);
        if has_tried && !onward {
            self.end_own_try();
        } else if has_tried && self.is_under_way() {
            self.come_back();
        } else if resumes && onward {
            self.runs[self.at].teach(LessonState::resume_after_win);
            self.enter(Stage::Begun);
        } else {
            return false;
        }
        true
    }

    /// Goes to the part's next or previous screen. Returns `false` if the press leaves the part.
    pub(crate) fn turn_within_part(&mut self, onward: bool) -> bool {
        let is_covered = self.dialog.is_some() || self.slide_position != SlidePosition::Lesson;
        let Some(lesson_state) = self.run().lesson_state() else { return false };
        if is_covered || onward && self.is_under_way() {
            return false;
        }
        let (screen, is_between, is_first) = (
            lesson_state.screen_beside(onward),
            lesson_state.interlude().is_some(),
            lesson_state.number() == 1,
        );
        drop(lesson_state);
        if screen.is_some() || is_between && onward {
            self.runs[self.at].teach(|lesson_state| lesson_state.open_screen(screen.flatten()));
            self.play_to_screen(onward && screen.is_some());
        }
        screen.is_some() || is_between && is_first && !onward && !self.shows_slides()
    }

    /// Goes to the last screen of the part that Previous has led to.
    pub(crate) fn enter_part_from_behind(&mut self) {
        let has_more = self.run().lesson_state().is_some_and(|lesson_state| {
            lesson_state.interlude().is_none() && lesson_state.screen_beside(true).is_some()
        });
        if has_more {
            self.runs[self.at].teach(|lesson_state| lesson_state.enter_page(false));
            self.play_to_screen(false);
        }
    }
}
