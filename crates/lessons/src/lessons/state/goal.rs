//! `try[goal]`: the learner places one fault in a run that is unharmed without it, and the run judges.

use super::own_try::{Effects, OwnTry, has_damage_of, has_turns};
use super::{Interlude, LessonState};
use crate::engine::script::{Variation, VariationUse};
use crate::engine::weak_spots::{MOST_PLAYED, OpenFault, Spot, SpotPlan};
use crate::engine::{Timeline, Until};
use crate::kernel::{Action, Refusal};
use crate::ledger::Claimed;
use crate::lessons::rehearsal::Rehearsal;
use crate::words::{Lang, Text};

pub(super) const WON: Text = Text::new("You did it.", "成功了！");
const EARLY: Text = Text::new("Too early.", "太早了。");
const LATE: Text = Text::new("Too late.", "太晚了。");
const ELSEWHERE: Text = Text::new("Not there.", "位置不对。");
const OTHER_MESSAGE: Text = Text::new("Not that message.", "不是这条消息。");
const OTHER_KIND: Text =
    Text::new("That is not the fault that you have.", "这不是本题给你的故障。");
const SAFE: Text = Text::new("That order is safe.", "这个顺序是安全的。");
const MARK: Text = Text::new("The run of that mark.", "这是该标记对应的运行。");

/// The steps before a solution at which a missed fault is tried again.
const NEAR: usize = 4;

/// A fault for the learner to place, and what it has to do.
pub struct FaultGoal {
    pub fault: OpenFault,
    /// The run with the script's own fault, at its end.
    solution: Timeline,
    /// A moment that a winning run must come to.
    moment: Option<Until>,
    /// The map of weak spots, if one of its marks wins.
    hint: Option<SpotPlan>,
}

impl FaultGoal {
    pub(super) fn of(lines: &Variation) -> Option<FaultGoal> {
        let solution = lines.play();
        let mut goal = FaultGoal {
            fault: OpenFault::of(&solution)?,
            solution,
            moment: lines.stop,
            hint: None,
        };
        goal.hint = goal.fault.plan().filter(|SpotPlan { baseline, fault, .. }| {
            let near = baseline
                .spots(*fault, goal.fault.after.saturating_sub(1).max(1)..=goal.fault.after);
            near.into_iter()
                .rev()
                .filter_map(|spot| baseline.struck(*fault, spot))
                .any(|run| goal.is_met_by(&run))
        });
        Some(goal)
    }

    /// Tells whether the decision is who runs each statement of two requests.
    pub fn is_order(&self) -> bool {
        matches!(self.fault.action, Action::Command(_)) && self.solution.world().interleaves()
    }

    pub fn has_map(&self) -> bool {
        self.hint.is_some()
    }

    /// Tells whether a mark of its map wins. Another may do harm that is not the goal's.
    pub fn is_won_at(&self, spot: Spot) -> bool {
        let run = self.hint.as_ref().and_then(|plan| plan.baseline.struck(plan.fault, spot));
        run.is_some_and(|run| self.is_met_by(&run))
    }

    /// Returns the run in which the learner decides.
    pub(super) fn opening(&self) -> Timeline {
        if !self.is_order() {
            return self.fault.without.clone();
        }
        self.fault.just_made_in(&self.solution)
    }

    /// Judges a run at its end.
    fn is_met_by(&self, run: &Timeline) -> bool {
        let is_blockage =
            self.solution.broken().first().is_some_and(|(law, _)| law.costs_only_time());
        let has_result =
            |moment| Rehearsal::of_run(run.clone()).step_at(moment, &run.world().names()).is_some();
        has_damage_of(run, &self.solution)
            && self.moment.is_none_or(has_result)
            && (!is_blockage || self.is_blocked_alike(run))
    }

    /// Tells whether the same role has left as much in doubt, reserved or locked. Any dead machine blocks something.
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

impl LessonState {
    /// Returns the goal while its screen is open.
    #[doc(hidden)]
    pub fn goal(&self) -> Option<&FaultGoal> {
        self.interlude.as_ref()?.goal.as_ref()
    }

    /// Returns what the page's goal takes for granted, and why its solution works.
    #[doc(hidden)]
    pub fn goal_premise_and_reason(&self, lang: Lang) -> Option<[&str; 2]> {
        self.goal_lines(self.at).map(|goal| [goal.premise.say(lang), goal.reason.say(lang)])
    }

    /// Tells whether the screen has the solution of the goal before it.
    #[doc(hidden)]
    pub fn is_at_solution(&self) -> bool {
        self.screen_beside(false) == Some(Some(Interlude::Goal))
    }

    #[doc(hidden)]
    pub fn has_won(&self) -> bool {
        self.own_try.as_ref().is_some_and(|own| own.verdict == Some(WON))
    }

    /// Puts the goal's map in the picture's place, or takes it away.
    #[doc(hidden)]
    pub fn show_hint(&mut self, is_shown: bool) {
        self.end_own_try();
        if let Some(open) = &mut self.interlude
            && let Some(goal) = &open.goal
        {
            open.maps = if is_shown { Vec::from_iter(goal.hint.clone()) } else { Vec::new() };
        }
    }

    /// Shows the run of a mark on one of the screen's maps.
    #[doc(hidden)]
    pub fn try_mark(&mut self, map: usize, spot: Spot) {
        if let Some(mut run) =
            self.maps().get(map).and_then(|plan| plan.baseline.struck(plan.fault, spot))
        {
            run.seek(spot.after + 1);
            self.show_attempt(run);
        }
    }

    /// Makes a gesture at the playhead of a goal's run. `false`: no goal waits for one, or it is not possible.
    pub(super) fn attempt(&mut self, make: &dyn Fn(&mut Timeline) -> Result<(), Refusal>) -> bool {
        let mut run = match self.goal() {
            Some(_) if self.own_try.is_some() && !self.is_scheduling() => return false,
            Some(goal) if goal.is_order() => self.timeline().clone(),
            Some(goal) => goal.fault.run_until(self.position()),
            None => return false,
        };
        let is_made = make(&mut run).is_ok();
        if is_made {
            if let Some(goal) = self.goal().filter(|goal| !goal.is_order()) {
                goal.fault.resume(self.position(), &mut run);
            }
            self.show_attempt(run);
        }
        is_made
    }

    /// Plays an attempt to its end, judges it, and shows it at its playhead. An order waits for its next statement.
    pub(super) fn show_attempt(&mut self, mut run: Timeline) {
        let (here, mut verdict, mut effects) = (run.position(), None, Effects::default());
        run.seek(run.len());
        if !(self.asks_for_order() && has_turns(&run)) {
            run.play_out_within(MOST_PLAYED);
            verdict = Some(self.goal().map_or(MARK, |goal| goal.verdict(&run)));
            run.seek(run.telling_step().max(here));
            if let Some(goal) = self.goal().filter(|goal| !goal.is_order()) {
                effects = Effects::of(&run, run.position(), &goal.fault.without);
            }
        }
        let tryout = self.new_tryout(run, here);
        self.own_try = Some(OwnTry { tryout, verdict, effects, remark: None });
    }

    /// Leaves a goal that is won, past the parts that would tell the same again: to a question about another case, or
    /// else to the code of the damage. Returns whether it is at such a question.
    #[doc(hidden)]
    pub fn resume_after_win(&mut self) -> bool {
        let last =
            self.pages.iter().rposition(|page| page.run == self.narrated_run()).unwrap_or(self.at);
        let asks = (self.at..last)
            .find(|page| self.before_page(page + 1, VariationUse::Answer).next().is_some());
        self.turn_to(asks.unwrap_or(last) + 1);
        self.resumed_at = Some(self.at);
        asks.is_some()
    }

    /// Tells whether the story takes over from the learner's run on this screen.
    #[doc(hidden)]
    pub fn resumes_here(&self) -> bool {
        self.resumed_at == Some(self.at) && self.interlude.is_none() && !self.prologue
    }
}

#[cfg(test)]
mod tests;
