//! The learner's own attack in Fix it, and their own fix at the ending.
//!
//! The attack is played and reported separately from the verdict, which is the same for every learner.

use faultline_engine::catalog::Setup;
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::replay::{self, interference};
use faultline_engine::script::Fix;
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::{Action, Span};

use super::LessonState;
use crate::Side;

impl LessonState {
    /// Returns the run that has won the goal, if it has the damage that Fix it is about and none of its fixes.
    pub fn own_attack(&self) -> Option<&Timeline> {
        let (win, fix_it) = (self.goal_record.win.as_ref()?, self.fix_it()?);
        let is_new = |fix: &Fix| fix.restart().is_some() || fix.setup(win.setup()) != *win.setup();
        let has_damage = win.index().breaks().iter().any(|(law, _)| *law == fix_it.goal.law);
        let is_same_system = std::ptr::eq(win.setup().entry, self.lesson.script.setup.entry);
        (has_damage && is_same_system && fix_it.fixes.iter().all(is_new)).then_some(win)
    }

    /// Plays the learner's attack under a fix, to its end. `None`: one of its faults finds no target there.
    pub fn own_attack_under(&self, setup: Setup, restart: Option<Span>) -> Option<Timeline> {
        let win = self.own_attack()?;
        let mut faults = interference::list(win, win.len());
        for fault in &mut faults {
            if let Some(Action::Crash { .. } | Action::CrashSending { .. }) = fault.action() {
                fault.lasts = restart.or(fault.lasts);
            }
        }
        let (run, _) = replay::played_within(win, &faults, setup, MOST_PLAYED);
        RunFault::missing(win, &run).is_empty().then_some(run)
    }

    /// Returns the run to which the shown fix or cure is applied: the learner's attack, or the lesson's mistake.
    pub fn unfixed_run(&self) -> &Timeline {
        match &self.goal_record.win {
            Some(win) if self.replays_attack && (self.is_at_fix || self.ends_with_own_fix()) => win,
            _ => self.rehearsed(Side::Mistake),
        }
    }

    /// Returns the run of the learner's working fix, unless that fix is the lesson's cure.
    pub(crate) fn own_fix_run(&self) -> Option<&Timeline> {
        let fix = self.offered_fix(self.working_fix.as_ref()?);
        let is_cure =
            |fix: &Fix| fix.setup(&self.lesson.script.setup) == *self.rehearsed(Side::Cure).setup();
        if fix.is_some_and(is_cure) {
            None
        } else {
            Some(self.tryout.as_ref()?.rehearsal.timeline())
        }
    }

    /// Tells whether this is the last screen, and it shows the learner's fix instead of the cure.
    pub fn ends_with_own_fix(&self) -> bool {
        self.is_cured_at_end() && self.own_fix_run().is_some()
    }

    pub fn offered_fix(&self, name: &str) -> Option<&Fix> {
        self.fix_it()?.fixes.iter().find(|fix| fix.name == name)
    }
}
