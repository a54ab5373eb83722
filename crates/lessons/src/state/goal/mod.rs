//! `try[goal]`: the learner places one fault in an otherwise healthy run, and the result decides whether they win.

mod miss;
mod record;
#[cfg(test)]
mod tests;

use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_arenas::ledger::Claimed;
use faultline_engine::explain::weak_spots::{Baseline, MOST_MAPPED, OpenFault, Spot};
use faultline_engine::script::Variation;
use faultline_engine::words::Text;
use faultline_engine::{RunFault, Timeline, Until};
use faultline_kernel::Action;

use super::own_try::has_damage_of;
use crate::rehearsal::Rehearsal;
pub use record::{GoalHint, GoalRecord, GoalTry};

pub(super) const WON: Text = Text::new("You did it.", "成功了！");
const EARLY: Text = Text::new("Too early.", "太早了。");
const LATE: Text = Text::new("Too late.", "太晚了。");
const ELSEWHERE: Text = Text::new("Not there.", "位置不对。");
const OTHER_MESSAGE: Text = Text::new("Not that message.", "不是这条消息。");
const OTHER_KIND: Text =
    Text::new("That is not the fault that you have.", "这不是本题给你的故障。");
const SAFE: Text = Text::new("That order is safe.", "这个顺序是安全的。");

/// The number of steps before the solution's moment at which the fault of a failed attempt is tried again.
const NEAR: usize = 4;

/// A fault for the learner to place, and the damage that it must cause.
pub struct FaultGoal {
    pub fault: OpenFault,
    /// The run with the script's own fault, at its end.
    solution: Timeline,
    /// A moment that a winning run must come to.
    moment: Option<Until>,
    /// The run in which the fault is placed.
    pub baseline: Rc<Baseline>,
    /// The places that win, once the learner has asked for them.
    pub hint: Option<GoalHint>,
}

impl FaultGoal {
    /// Returns `None` if the goal's own fault has no effect.
    pub fn of(lines: &Variation) -> Option<FaultGoal> {
        FaultGoal::solved_by(lines.play(), lines.stop)
    }

    fn solved_by(solution: Timeline, moment: Option<Until>) -> Option<FaultGoal> {
        let fault = OpenFault::of(&solution)?;
        Some(FaultGoal { baseline: fault.baseline().into(), fault, solution, moment, hint: None })
    }

    /// Tells whether the learner orders the statements of two requests instead of placing a fault.
    pub fn is_order(&self) -> bool {
        matches!(self.fault.action, Action::Command(_)) && self.solution.world().interleaves()
    }

    /// Returns the steps after which the fault can be placed.
    pub fn steps(&self) -> RangeInclusive<usize> {
        1..=MOST_MAPPED.max(self.fault.after + MOST_MAPPED / 2).min(self.baseline.run.len())
    }

    /// Plays the run with the fault at `spot`. Returns `None` if the fault cannot be placed there.
    pub fn run_at(&self, spot: Spot) -> Option<Timeline> {
        let is_place = self.steps().contains(&spot.after)
            && self.baseline.places(self.fault.kind, spot.after..=spot.after).contains(&spot);
        is_place.then(|| self.baseline.struck(self.fault.kind, spot))?
    }

    /// Finds the place of the goal's fault in a finished attempt.
    fn spot_in(&self, run: &Timeline) -> Option<Spot> {
        let (before, _) = *self.fault.added_in(run).first()?;
        let mine = RunFault::all(run).into_iter().find(|fault| fault.step == before + 1)?;
        let spot = Baseline::without(run, &mine).mine?.spot;
        (self.fault.is_of_kind(mine.action) && self.run_at(spot).is_some()).then_some(spot)
    }

    /// Returns the run in which the learner decides.
    pub fn opening(&self) -> Timeline {
        if !self.is_order() {
            return self.fault.without.clone();
        }
        self.fault.just_made_in(&self.solution)
    }

    /// Tells whether a finished run meets the goal.
    pub fn is_met_by(&self, run: &Timeline) -> bool {
        let is_blockage =
            self.solution.broken().first().is_some_and(|(law, _)| law.costs_only_time());
        let has_result =
            |moment| Rehearsal::of_run(run.clone()).step_at(moment, &run.world().names()).is_some();
        has_damage_of(run, &self.solution)
            && self.moment.is_none_or(has_result)
            && (!is_blockage || self.is_blocked_alike(run))
    }

    /// Tells whether the fault hits the same role as in the solution, and leaves as much in doubt, reserved or locked.
    /// The broken law is not enough, as any dead machine blocks something.
    fn is_blocked_alike(&self, run: &Timeline) -> bool {
        let left = |run: &Timeline| {
            let claims = run.world().score().claims;
            [Claimed::InDoubt, Claimed::Reserved, Claimed::OnRecord]
                .map(|kind| kind.among(&claims).count())
        };
        let role = self.fault.role_hit_by(self.fault.action);
        left(run) == left(&self.solution)
            && self
                .fault
                .added_in(run)
                .iter()
                .all(|(_, action)| self.fault.role_hit_by(*action) == role)
    }

    /// Judges the learner's steps in a finished run.
    fn verdict(&self, run: &Timeline) -> Text {
        let added = self.fault.added_in(run);
        let after = added.first().map_or(0, |(before, _)| *before);
        let made: Vec<_> = added.into_iter().map(|(_, action)| action).collect();
        let is_allowed = |action: &Action| {
            self.fault.is_of_kind(*action)
                || self.is_order() && matches!(action, Action::Fire { .. } | Action::Deliver(_))
        };
        if !made.iter().all(is_allowed) {
            OTHER_KIND
        } else if self.is_met_by(run) {
            WON
        } else if self.is_order() {
            SAFE
        } else if self.fault.hits_messages() {
            OTHER_MESSAGE
        } else {
            // The same fault is tried again up to the solution's moment, and just after it.
            let wins_at = |step: &usize| {
                self.fault.placed(*step, &made).is_some_and(|run| self.is_met_by(&run))
            };
            match (self.fault.after.saturating_sub(NEAR)..=self.fault.after + 1).rfind(wins_at) {
                Some(step) if after < step => EARLY,
                Some(_) => LATE,
                None => ELSEWHERE,
            }
        }
    }
}
