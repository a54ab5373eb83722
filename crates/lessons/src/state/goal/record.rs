//! A learner's progress on a goal: the tries, the help after two misses, and the page that follows a win.

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{MOST_PLAYED, Spot};
use faultline_engine::script::Variation;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::{Refusal, sorted};
use serde::{Deserialize, Serialize};

use super::{FaultGoal, WON};
use crate::state::own_try::{Effects, OwnTry, has_turns};
use crate::{Interlude, LessonState};

const MARK: Text = Text::new("The run of that mark.", "这是该标记对应的运行。");

/// The number of misses after which a learner gets the nudge, and is offered the hint.
const UNHELPED_MISSES: usize = 2;

/// One attempt at a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct GoalTry {
    /// The fault's place. `None` for an order of statements.
    #[serde(rename = "spot")]
    pub spot: Option<Spot>,
    #[serde(rename = "is_won")]
    pub is_won: bool,
}

/// A learner's attempts at the goal of a lesson.
#[derive(Default)]
pub struct GoalRecord {
    pub tries: Vec<GoalTry>,
    /// The last run that has won, played to its end. Its playhead is at the damage.
    pub win: Option<Timeline>,
    /// The first tries of a class. The timeline shows them in place of `tries`.
    pub of_class: Vec<GoalTry>,
    /// The page to which a win or a played answer has led.
    resumed_at: Option<usize>,
}

impl GoalRecord {
    pub fn needs_help(&self) -> bool {
        self.tries.iter().filter(|tried| !tried.is_won).count() >= UNHELPED_MISSES
    }
}

/// The map of a goal: the places that win. They are tried one at a time, so that the page can draw in between.
pub struct GoalHint {
    pub winning: Vec<Spot>,
    pub untried: Vec<Spot>,
}

impl LessonState {
    /// Returns the goal while its screen is open.
    pub fn goal(&self) -> Option<&FaultGoal> {
        self.interlude.as_ref()?.goal.as_ref()
    }

    /// Returns the open goal, if it asks the learner to place a fault.
    pub fn goal_in_hand(&self) -> Option<&FaultGoal> {
        self.goal().filter(|goal| !goal.is_order())
    }

    fn goal_mut(&mut self) -> Option<&mut FaultGoal> {
        self.interlude.as_mut()?.goal.as_mut()
    }

    /// Returns the script's lines for the goal of the open page.
    pub fn goal_texts(&self) -> Option<&Variation> {
        self.goal_lines(self.at)
    }

    /// Tells whether this screen shows the solution: it follows a goal that the learner has not won.
    pub fn is_at_solution(&self) -> bool {
        self.screen_beside(false) == Some(Some(Interlude::Goal)) && self.goal_record.win.is_none()
    }

    /// Tells whether the attempt that is shown has won.
    pub fn has_won(&self) -> bool {
        self.own_try.as_ref().is_some_and(|own| own.verdict == Some(WON))
    }

    /// Shows the goal's hint, or takes it away. [`LessonState::paint_hint`] fills its map.
    pub fn show_hint(&mut self, is_shown: bool) {
        let Some(goal) = self.goal_mut() else { return };
        let mut untried = Vec::new();
        if is_shown && !goal.is_order() {
            untried = goal.baseline.places(goal.fault.kind, goal.steps());
            // Try the places near the scripted fault first, as most winning places are there.
            sorted::sort_by_key(&mut untried, |spot| {
                usize::MAX - spot.after.abs_diff(goal.fault.after)
            });
        }
        goal.hint = is_shown.then_some(GoalHint { winning: Vec::new(), untried });
    }

    /// Tries one more place for the hint. Returns `None` if none is left.
    pub fn paint_hint(&mut self) -> Option<Spot> {
        let goal = self.goal_mut()?;
        let spot = goal.hint.as_mut()?.untried.pop()?;
        if goal.run_at(spot).is_some_and(|run| goal.is_met_by(&run)) {
            goal.hint.as_mut()?.winning.push(spot);
        }
        Some(spot)
    }

    /// Shows the run of a mark on one of the screen's maps.
    pub fn try_mark(&mut self, map: usize, spot: Spot) {
        if let Some(mut run) =
            self.maps().get(map).and_then(|plan| plan.baseline.struck(plan.fault, spot))
        {
            run.seek(spot.after + 1);
            self.show_attempt(run);
        }
    }

    /// Makes an attempt with the goal's fault at `spot`.
    pub fn place_fault(&mut self, spot: Spot) {
        if let Some(mut run) = self.goal().and_then(|goal| goal.run_at(spot)) {
            run.seek(spot.after + 1);
            self.show_attempt(run);
            self.record_attempt(Some(spot));
        }
    }

    /// Makes a gesture at the playhead of a goal's run.
    /// Returns `false` if no goal expects a gesture, or if the run refuses it.
    pub(in crate::state) fn attempt(
        &mut self,
        make: &dyn Fn(&mut Timeline) -> Result<(), Refusal>,
    ) -> bool {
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
            self.record_attempt(None);
        }
        is_made
    }

    /// Plays an attempt to its end, judges it, and shows it at its playhead.
    /// An unfinished order of statements is only shown.
    fn show_attempt(&mut self, mut run: Timeline) {
        let (here, mut verdict, mut effects) = (run.position(), None, Effects::default());
        let mut remark = None;
        run.seek(run.len());
        if !(self.asks_for_order() && has_turns(&run)) {
            run.play_out_within(MOST_PLAYED);
            verdict = Some(self.goal().map_or(MARK, |goal| goal.verdict(&run)));
            run.seek(run.telling_step().max(here));
            if let Some(goal) = self.goal() {
                let other = if goal.is_order() { &goal.solution } else { &goal.fault.without };
                effects = Effects::of(&run, run.position(), other);
                remark = goal.remark_on(&run, &effects);
            }
        }
        self.put_try_away();
        let tryout = self.new_tryout(run, here);
        self.own_try = Some(OwnTry { tryout, verdict, effects, remark });
    }

    /// Adds the shown attempt to the record, once it is judged. Without a `spot`, the run tells where the fault was.
    fn record_attempt(&mut self, spot: Option<Spot>) {
        let (Some(goal), Some(OwnTry { tryout, verdict: Some(verdict), .. })) =
            (self.goal(), &self.own_try)
        else {
            return;
        };
        let mut run = tryout.stage.clone();
        run.seek(run.len());
        let tried = GoalTry { spot: spot.or_else(|| goal.spot_in(&run)), is_won: *verdict == WON };
        if tried.is_won {
            run.seek(tryout.end);
            self.goal_record.win = Some(run);
        }
        self.goal_record.tries.push(tried);
    }

    /// Shows a saved attempt again.
    ///
    /// An old session has no `GoalRecord`, and may have won a goal that has since been replaced.
    /// The old goals asked for the lesson's own damage, so that damage counts as a win for such a session.
    pub(in crate::state) fn restore_attempt(&mut self, mut saved: Timeline) {
        self.show_attempt(saved.clone());
        if self.goal().is_none() || self.is_scheduling() {
            return;
        }
        let last = self.goal_record.tries.last().copied();
        let had_won = last.map(|last| last.is_won).unwrap_or_else(|| {
            let mut lessons = self.rehearsals[0].timeline().clone();
            lessons.play_out_within(MOST_PLAYED);
            saved.seek(saved.len());
            saved.setup() == lessons.setup()
                && FaultGoal::solved_by(lessons, None).is_some_and(|old| old.verdict(&saved) == WON)
        });
        if had_won && let Some(own) = &mut self.own_try {
            own.verdict = Some(WON);
        }
        if last.is_none() {
            self.record_attempt(None);
        }
    }

    /// Continues after a won goal, skipping the parts that only retell the same run.
    pub fn resume_after_win(&mut self) {
        self.turn_to(self.page_for_winner(self.at) + 1);
        self.note_resumed();
    }

    /// Returns the number of the part that Next leads to. A winner skips the parts that only retell the same run.
    pub fn next_number(&self) -> usize {
        let has_passed_goal = (0..=self.at).any(|page| self.goal_lines(page).is_some());
        let skips = self.goal_record.win.is_some()
            && has_passed_goal
            && self.tells_solution()
            && self.narrated_run() == 0;
        if skips { self.page_for_winner(self.number()) + 1 } else { self.number() + 1 }
    }

    /// Finds the first page from `first` on that teaches something, or else the last page of the narrated run.
    fn page_for_winner(&self, first: usize) -> usize {
        let last =
            self.pages.iter().rposition(|page| page.run == self.narrated_run()).unwrap_or(first);
        (first..last).find(|page| self.teaches(*page)).unwrap_or(last.max(first))
    }

    pub(in crate::state) fn note_resumed(&mut self) {
        self.goal_record.resumed_at = Some(self.at);
    }

    /// Tells whether a page asks a question, answers one, or is the first to use a term.
    fn teaches(&self, page: usize) -> bool {
        let asks = |page| self.part(page).is_some_and(|part| part.question.is_some());
        let has_term = |lang| {
            self.part(page).is_some_and(|part| {
                let texts = [&part.slide, &part.text, &part.exercise].map(|text| text.say(lang));
                !self
                    .new_terms(lang, &Vec::from_iter(texts.into_iter().flat_map(str::lines)))
                    .is_empty()
            })
        };
        (page.saturating_sub(1)..=page).any(asks) || Lang::ALL.into_iter().any(has_term)
    }

    /// Tells whether this is the screen on which the lesson resumes after a win or a played answer.
    pub fn resumes_here(&self) -> bool {
        self.goal_record.resumed_at == Some(self.at) && self.interlude.is_none() && !self.prologue
    }
}
