//! "Your turn": the scripted gesture leads on, and any other is played and judged.

use crate::engine::{Instruction, turns};
use crate::kernel::{Action, Span};
use crate::lessons::LessonState;
use crate::page::run::Run;
use crate::page::state::{Act, PlayAct, State};

impl State {
    /// Takes an act as the answer to a lesson's task. `false`: it is none, and is still to be carried out.
    pub(crate) fn answer_your_turn(&mut self, act: &Act) -> bool {
        let (gesture, lasts) = match act {
            Act::Give(all, lasts) if !all.iter().all(Instruction::is_harmless) => {
                (all.clone(), *lasts)
            }
            Act::Play(PlayAct::Turn(node)) => {
                (vec![Instruction::Do(Action::Fire { node: *node, timer: 0 })], None)
            }
            _ => return false,
        };
        if self.run().lecture().is_some_and(|lecture| lecture.is_solved_by(&gesture, lasts)) {
            self.come_back();
            self.act(Act::Lesson { onward: true });
            return true;
        }
        let is_tried = self.runs[self.at].teach(|lecture| {
            lecture.try_own(&|run| match act {
                Act::Play(PlayAct::Turn(node)) => turns::take_turn(run, *node),
                _ => gesture.iter().try_for_each(|one| run.give(Span::ZERO, one, lasts)),
            })
        });
        if is_tried != Some(true) {
            return false;
        }
        if self.still {
            self.come_back();
        }
        (self.selected, self.to_beat, self.playing) = (None, true, self.is_short_of_its_beat());
        true
    }

    /// Keeps a try on which the learner has gone on working, as a run of the Playground.
    pub(crate) fn keep_changed_try(&mut self) {
        if self.run().lecture().is_some_and(|lecture| lecture.changed_try.is_some()) {
            let changed = self.run().teach_aside(|lecture| lecture.changed_try.take());
            self.runs.extend(changed.flatten().map(Run::new));
        }
    }

    /// Puts the learner's own try away, if one is shown.
    pub(crate) fn end_own_try(&mut self) {
        if self.run().lecture().is_some_and(|lecture| lecture.shows_own_try()) {
            self.runs[self.at].teach(LessonState::end_own_try);
            (self.selected, self.playing) = (None, false);
        }
    }
}
