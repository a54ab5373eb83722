//! Decides where Next and Previous lead, in a lesson and in a presentation. Elsewhere they go by key moments.

use faultline_player::base::notice::Notice;
use faultline_player::player::run::Run;

use super::RunScreen;
use crate::class::goal::GoalSlide;
use crate::class::lead::SlidePosition;
use crate::page::sections::SectionCx;

/// The control with which Next or Previous was pressed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PressedBy {
    /// The lesson's own button, or its key.
    Button,
    /// A slide clicker, which has no other buttons: it stops once at a question, and goes on into the next lesson.
    Clicker,
}

impl RunScreen {
    /// Goes one screen forward or back. `was_warned` means that the previous press stopped at an unanswered question.
    pub(super) fn go_next(
        &mut self,
        cx: &mut SectionCx,
        onward: bool,
        by: PressedBy,
        was_warned: bool,
    ) {
        if self.player.turn_in_panel(cx, onward) {
            return;
        }
        if self.lesson_at(cx).is_none() {
            return self.player.go_to_key_moment(cx, onward);
        }
        let was_at_goal = self.class_goal(cx).is_some();
        self.turn_in_lesson(cx, onward, by, was_warned);
        if !onward && !was_at_goal && self.class_goal(cx).is_some() {
            self.show_goal_slide(cx, GoalSlide::WinningRun, false);
        }
    }

    /// Goes through a lesson's screens: an exercise, the course's slides, interludes, Fix it, the votes and the parts.
    fn turn_in_lesson(
        &mut self,
        cx: &mut SectionCx,
        onward: bool,
        by: PressedBy,
        was_warned: bool,
    ) {
        if self.turn_at_class_goal(cx, onward) || self.turn_from_attempt(cx, onward) {
            return;
        }
        self.player.end_own_try(cx);
        if self.turn_from_exercise(cx, onward) {
            return;
        }
        let presents = self.shows_slides(cx);
        if presents && self.return_to_slide(cx, onward) || self.turn_within_part(cx, onward) {
            return;
        }
        let was_warned = was_warned || presents && !cx.leads();
        let part = |run: &Run| run.lesson_state().map(|lesson_state| lesson_state.part_name());
        let left = (part(self.run(cx)), self.question);
        let clicks_on = onward && by == PressedBy::Clicker;
        if presents && !onward {
            self.previous_slide(cx);
        } else if self.is_at_title(cx) {
            self.show_opening(cx);
        } else if presents && self.slide_position == SlidePosition::Opening {
            self.slide_position = SlidePosition::Lesson;
        } else if presents && self.slide(cx).is_some() {
            self.open_next(cx);
        } else if let Some(slide) = self.fix_slide(cx, onward) {
            self.lead_fix(cx, slide, onward, was_warned);
        } else if self.passes_fix(cx, onward) {
            self.pass_fix(cx, onward);
        } else if presents && self.run(cx).is_at_end() {
            self.open_next(cx);
        } else if cx.leads() {
            self.lead(cx, onward, was_warned);
        } else if clicks_on && self.is_asking(cx) && !was_warned {
            cx.notify(Notice::Asking);
        } else if clicks_on && self.run(cx).is_at_end() {
            self.open_next(cx);
        } else {
            self.go_on(cx, onward);
        }
        if !onward && (part(self.run(cx)), self.question) != left {
            self.enter_part_from_behind(cx);
        }
    }
}
