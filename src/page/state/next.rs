//! Decides where Next and Previous lead, in a lesson and in a presentation. Elsewhere they go by key moments.

use super::{Notice, State};
use crate::page::places::teach::goal::GoalSlide;
use crate::page::places::teach::turning::SlidePosition;
use crate::page::shell::layer::Layer;

/// The control with which Next or Previous was pressed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PressedBy {
    /// The lesson's own button, or its key.
    Button,
    /// A slide clicker, which has no other buttons: it stops once at a question, and goes on into the next lesson.
    Clicker,
}

impl State {
    /// Goes one screen forward or back. `was_warned` means that the previous press stopped at an unanswered question.
    pub(super) fn go_next(&mut self, onward: bool, by: PressedBy, was_warned: bool) {
        for layer in self.layers() {
            match layer {
                Layer::WeakSpots => self.turn_on_map(onward),
                Layer::Why => self.turn_in_why(onward),
                Layer::RunFromMap => self.turn_in_run_from_map(onward),
                Layer::Lesson => {
                    let was_at_goal = self.class_goal().is_some();
                    self.turn_in_lesson(onward, by, was_warned);
                    if !onward && !was_at_goal && self.class_goal().is_some() {
                        self.show_goal_slide(GoalSlide::WinningRun, false);
                    }
                }
                Layer::Player if !self.screen.is_home => self.go_to_key_moment(onward),
                _ => continue,
            }
            return;
        }
    }

    /// Goes through a lesson's screens: an exercise, the course's slides, interludes, Fix it, the votes and the parts.
    fn turn_in_lesson(&mut self, onward: bool, by: PressedBy, was_warned: bool) {
        if self.turn_at_class_goal(onward) || self.turn_from_attempt(onward) {
            return;
        }
        self.end_own_try();
        if self.turn_from_exercise(onward) {
            return;
        }
        let presents = self.shows_slides();
        if presents && self.return_to_slide(onward) || self.turn_within_part(onward) {
            return;
        }
        let was_warned = was_warned || presents && !self.leads();
        let screen = |state: &State| {
            (state.run().lesson_state().map(|lesson_state| lesson_state.part_name()), state.stage)
        };
        let left = screen(self);
        let clicks_on = onward && by == PressedBy::Clicker;
        if presents && !onward {
            self.previous_slide();
        } else if self.is_at_title() {
            self.show_opening();
        } else if presents && self.slide_position == SlidePosition::Opening {
            self.slide_position = SlidePosition::Lesson;
        } else if presents && self.slide().is_some() {
            self.open_next();
        } else if let Some(slide) = self.fix_slide(onward) {
            self.lead_fix(slide, onward, was_warned);
        } else if self.passes_fix(onward) {
            self.pass_fix(onward);
        } else if presents && self.is_at_end() {
            self.open_next();
        } else if self.leads() {
            self.lead(onward, was_warned);
        } else if clicks_on && self.is_asking() && !was_warned {
            self.notice = Some(Notice::Asking);
        } else if clicks_on && self.is_at_end() {
            self.open_next();
        } else {
            self.go_on(onward);
        }
        if !onward && screen(self) != left {
            self.enter_part_from_behind();
        }
    }
}
