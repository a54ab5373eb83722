//! "Your turn": the scripted gesture advances the lesson, and any other gesture is played and
//! judged. Some faults last while a button is held.

use faultline_engine::Instruction;
use faultline_engine::run::turns;
use faultline_kernel::{Action, Span};
use faultline_lessons::LessonState;

use crate::page::player::run::Run;
use crate::page::state::{Act, PlayAct, State};

/// The shortest press that counts as a hold. After a shorter press, the fault lasts as long as in the lesson.
const PRESS_MS: f64 = 400.0;

/// An event of the button that holds a fault.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Grip {
    Down,
    Up,
    /// A click. The keyboard sends it without `Down` and `Up`.
    Press,
}

impl State {
    pub(super) fn grip(&mut self, grip: Grip) {
        let (now, since) = (self.playback.now_ms, self.playback.gripped_ms.take());
        let passed = self.leg().map_or(Span::ZERO, |leg| leg.passed(now));
        match grip {
            Grip::Press if self.still => self.perform(Act::Lesson { onward: true }),
            Grip::Down | Grip::Press
                if !self.still
                    && self.runs[self.at].teach(LessonState::begin_hold) == Some(true) =>
            {
                self.playing = true;
                self.to_beat = true;
                self.playback.gripped_ms = (grip == Grip::Down).then_some(now);
            }
            Grip::Up if since.is_some_and(|since| now - since >= PRESS_MS) => {
                self.runs[self.at].teach(|lesson_state| lesson_state.let_go(passed));
                self.playing = self.is_short_of_its_beat();
            }
            _ => {}
        }
    }

    pub(crate) fn is_gripping(&self) -> bool {
        self.playback.gripped_ms.is_some()
    }

    /// Ends a held fault once playback has stopped, at the next part or by the user.
    pub(crate) fn end_hold(&mut self) {
        if !self.playing
            && self.run().lesson_state().is_some_and(|lesson_state| lesson_state.is_holding())
        {
            self.runs[self.at].teach(LessonState::end_hold);
            self.playback.gripped_ms = None;
            self.note_turn();
        }
    }

    /// Judges the learner's order of statements once the remaining statements have run automatically.
    pub(crate) fn end_order(&mut self) {
        if self.run().lesson_state().is_some_and(|lesson_state| lesson_state.is_scheduling())
            && self.has_ended()
        {
            self.runs[self.at].teach(|lesson_state| lesson_state.try_own(&|_| Ok(())));
        }
    }

    /// Handles `act` as the answer to a lesson's task. Returns `false` if it is not an answer, and
    /// the caller must still perform it.
    pub(crate) fn answer_your_turn(&mut self, act: &Act) -> bool {
        let (gesture, lasts) = match act {
            Act::Give(all, lasts) => (all.clone(), *lasts),
            Act::Play(PlayAct::Turn(node)) => {
                (vec![Instruction::Do(Action::Fire { node: *node, timer: 0 })], None)
            }
            _ => return false,
        };
        if self
            .run()
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.is_solved_by(&gesture, lasts))
        {
            self.come_back();
            self.perform(Act::Lesson { onward: true });
            return true;
        }
        // A goal's fault has its own length, and may be a request.
        let of_goal = self
            .run()
            .lesson_state()
            .and_then(|lesson_state| Some(lesson_state.goal()?.fault.lasts));
        let lasts = of_goal.unwrap_or(lasts);
        if of_goal.is_none() && gesture.iter().all(Instruction::is_harmless) {
            return false;
        }
        let is_tried = self.runs[self.at].teach(|lesson_state| {
            lesson_state.try_own(&|run| match act {
                Act::Play(PlayAct::Turn(node)) => turns::take_turn(run, *node),
                _ => gesture.iter().try_for_each(|one| run.give(Span::ZERO, one, lasts)),
            })
        });
        if is_tried != Some(true) {
            return false;
        }
        self.play_to_screen(true);
        true
    }

    /// Moves tries that the learner has changed further into the Playground.
    pub(crate) fn keep_changed_try(&mut self) {
        if self
            .run()
            .lesson_state()
            .is_some_and(|lesson_state| !lesson_state.changed_tries.is_empty())
        {
            let changed = self
                .run()
                .teach_aside(|lesson_state| std::mem::take(&mut lesson_state.changed_tries));
            self.runs.extend(changed.into_iter().flatten().map(Run::new));
        }
    }

    /// Closes the learner's own try, if one is shown.
    pub(crate) fn end_own_try(&mut self) {
        if self.run().lesson_state().is_some_and(|lesson_state| lesson_state.shows_own_try()) {
            self.runs[self.at].teach(LessonState::end_own_try);
            self.selected = None;
            self.playing = false;
        }
    }
}
