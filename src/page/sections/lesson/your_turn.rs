//! "Your turn": the scripted gesture advances the lesson, and any other gesture is played and
//! judged. Some faults last while a button is held.

use faultline_engine::Instruction;
use faultline_engine::run::turns;
use faultline_kernel::{Action, Span};
use faultline_lessons::LessonState;
use faultline_player::player::PlayerMessage;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::moves::FreePlayMessage;

use super::RunScreen;
use super::next::PressedBy;
use crate::page::sections::SectionCx;

/// The shortest press that counts as a hold. After a shorter press, the fault lasts as long as in the lesson.
const PRESS_MS: f64 = 400.0;

/// An event of the button that holds a fault.
#[derive(Clone, Copy, PartialEq)]
pub enum Grip {
    Down,
    Up,
    /// A click. The keyboard sends it without `Down` and `Up`.
    Press,
}

impl RunScreen {
    pub(super) fn grip(&mut self, cx: &mut SectionCx, grip: Grip) {
        let (now, since) = (cx.window.now_ms, self.gripped_ms.take());
        let passed = self.player.leg(cx).map_or(Span::ZERO, |leg| leg.passed(now));
        match grip {
            Grip::Press if cx.window.reduces_motion => {
                self.go_next(cx, true, PressedBy::Button, false)
            }
            Grip::Down | Grip::Press
                if !cx.window.reduces_motion
                    && self.player.run_mut(cx).teach(LessonState::begin_hold) == Some(true) =>
            {
                self.player.set_playing(true);
                self.player.stop_at_beat(true);
                self.gripped_ms = (grip == Grip::Down).then_some(now);
            }
            Grip::Up if since.is_some_and(|since| now - since >= PRESS_MS) => {
                self.player.run_mut(cx).teach(|lesson_state| lesson_state.let_go(passed));
                self.player.set_playing(self.run(cx).is_short_of_its_beat());
            }
            _ => {}
        }
    }

    pub(crate) fn is_gripping(&self) -> bool {
        self.gripped_ms.is_some()
    }

    pub(super) fn follow_moves(&mut self, cx: &mut SectionCx) {
        self.end_hold(cx);
        self.end_order(cx);
        self.keep_changed_try(cx);
    }

    /// Ends a held fault once playback has stopped, at the next part or by the user.
    fn end_hold(&mut self, cx: &mut SectionCx) {
        if !self.player.is_playing()
            && self.run(cx).lesson_state().is_some_and(|lesson_state| lesson_state.is_holding())
        {
            self.player.run_mut(cx).teach(LessonState::end_hold);
            self.gripped_ms = None;
            self.player.note_turn(cx);
            self.note_done(cx);
        }
    }

    /// Judges the learner's order of statements once the remaining statements have run automatically.
    fn end_order(&mut self, cx: &mut PageCx) {
        if self.run(cx).lesson_state().is_some_and(|lesson_state| lesson_state.is_scheduling())
            && self.run(cx).has_ended()
        {
            self.player.run_mut(cx).teach(|lesson_state| lesson_state.try_own(&|_| Ok(())));
        }
    }

    /// Handles `message` as the answer to a lesson's task. Returns `false` if it is not an answer, and
    /// the caller must still perform it.
    pub(crate) fn answer_your_turn(&mut self, cx: &mut SectionCx, message: &PlayerMessage) -> bool {
        let (gesture, lasts) = match message {
            PlayerMessage::Give(all, lasts) => (all.clone(), *lasts),
            PlayerMessage::FreePlay(FreePlayMessage::Turn(node)) => {
                (vec![Instruction::Do(Action::Fire { node: *node, timer: 0 })], None)
            }
            _ => return false,
        };
        if self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.is_solved_by(&gesture, lasts))
        {
            self.come_back(cx);
            self.go_next(cx, true, PressedBy::Button, false);
            return true;
        }
        // A goal's fault has its own length, and may be a request.
        let of_goal = self
            .run(cx)
            .lesson_state()
            .and_then(|lesson_state| Some(lesson_state.goal()?.fault.lasts));
        let lasts = of_goal.unwrap_or(lasts);
        if of_goal.is_none() && gesture.iter().all(Instruction::is_harmless) {
            return false;
        }
        let is_tried = self.player.run_mut(cx).teach(|lesson_state| {
            lesson_state.try_own(&|run| match message {
                PlayerMessage::FreePlay(FreePlayMessage::Turn(node)) => {
                    turns::take_turn(run, *node)
                }
                _ => gesture.iter().try_for_each(|one| run.give(Span::ZERO, one, lasts)),
            })
        });
        if is_tried != Some(true) {
            return false;
        }
        self.player.play_to_screen(cx, true);
        true
    }

    /// Moves tries that the learner has changed further into the Playground.
    fn keep_changed_try(&mut self, cx: &mut PageCx) {
        if self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| !lesson_state.changed_tries.is_empty())
        {
            let changed = self
                .run(cx)
                .teach_aside(|lesson_state| std::mem::take(&mut lesson_state.changed_tries));
            cx.runs.keep(changed.into_iter().flatten(), None);
        }
    }
}
