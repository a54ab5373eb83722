//! Plays a run again with something left out or changed: does the law still break?
//!
//! A step that is left out is replaced by one that does nothing. All other steps keep their
//! numbers, and so their random draws: the two runs are equal until the difference matters.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_kernel::{Action, Span};

use crate::catalog::Setup;
use crate::run::instruction::{Instruction, Move, Rule, Until};
use crate::run::timeline::{PlayError, Timeline};
use crate::script::judge;

#[derive(Clone, Debug)]
pub struct Recipe {
    pub setup: Setup,
    pub rules: Vec<Rule>,
    pub moves: Vec<Move>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breach {
    pub step: u32,
    pub time: Span,
}

/// The number of steps that are left for replays, while a run is shortened or explained. All replays share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepBudget {
    left: usize,
}

impl StepBudget {
    pub const fn steps(steps: usize) -> StepBudget {
        StepBudget { left: steps }
    }

    pub fn spend(&mut self, steps: usize) {
        self.left = self.left.saturating_sub(steps.max(1));
    }

    /// Returns the step limit for one replay: the remaining budget, but at most `usual`.
    pub fn allow(self, usual: usize) -> usize {
        self.left.min(usual)
    }
}

/// Returns the step limit for replaying a run that broke a law after `steps` steps. It allows the replay to take longer
/// than the original.
pub const fn patience(steps: usize) -> usize {
    2 * steps + 256
}

/// Returns the step and time at which `law` broke, or `None` if it is not broken at the current step.
pub fn breach(timeline: &Timeline, law: Law) -> Option<Breach> {
    let report = judge(timeline).into_iter().find(|report| report.law == law)?;
    let step = report.broken_at.unwrap_or(timeline.position() as u32);
    let time = timeline.index().time(step as usize);
    (report.verdict == Verdict::Broken).then_some(Breach { step, time })
}

/// Plays the recipe's moves, skipping those that are refused. Then continues until the law breaks, nothing more
/// happens, or the step limit is reached.
pub fn retry(recipe: &Recipe, law: Law, effort: &mut StepBudget) -> Option<Breach> {
    breach(&retried(recipe, law, effort), law)
}

/// Returns the run that [`retry`] judges.
pub(crate) fn retried(recipe: &Recipe, law: Law, effort: &mut StepBudget) -> Timeline {
    let steps: usize = recipe.moves.iter().map(planned).sum();
    let most = effort.allow(patience(steps));
    let mut retry = Retry { timeline: recipe.timeline(), law, most };
    let _ = retry.play(&recipe.moves);
    effort.spend(retry.timeline.len());
    retry.timeline
}

impl Recipe {
    /// Copies the first `steps` steps of the current branch. `instead` replaces the actions of some steps, and the
    /// rules whose indices are in `silent` do nothing.
    pub fn of(
        timeline: &Timeline,
        steps: usize,
        instead: &[(u32, Action)],
        silent: &[usize],
    ) -> Recipe {
        let mut rules = timeline.rules().to_vec();
        for (number, rule) in rules.iter_mut().enumerate() {
            if silent.contains(&number) {
                *rule = Rule {
                    instruction: Instruction::Do(Action::Elapse),
                    lasts: None,
                    ..rule.clone()
                };
            }
        }
        let moves = timeline.moves_but(steps, instead);
        Recipe { setup: timeline.setup().clone(), rules, moves }
    }

    fn timeline(&self) -> Timeline {
        Timeline::new(self.setup.clone(), self.rules.clone())
    }
}

fn planned(one: &Move) -> usize {
    match one {
        Move::Play(Until::Steps(steps)) => *steps as usize,
        _ => 1,
    }
}

struct Retry {
    timeline: Timeline,
    law: Law,
    most: usize,
}

/// The signal that a replay should stop.
struct Enough;

impl Retry {
    fn play(&mut self, moves: &[Move]) -> Result<(), Enough> {
        for one in moves {
            match one {
                Move::Play(Until::Steps(steps)) => {
                    for _ in 0..*steps {
                        if !self.step()? {
                            break;
                        }
                    }
                }
                Move::Play(_) => {}
                Move::Give { wait, instruction, lasts } => self.give(*wait, instruction, *lasts)?,
            }
        }
        while self.step()? {}
        Ok(())
    }

    /// Takes one step. Returns `Ok(false)` if nothing is left to happen.
    fn step(&mut self) -> Result<bool, Enough> {
        self.look()?;
        match self.timeline.step() {
            Ok(()) => Ok(true),
            Err(PlayError::StandsStill) => Ok(false),
            Err(_) => Err(Enough),
        }
    }

    /// Returns `Err` once a safety law is broken or the step limit is reached. A liveness law is judged only at the
    /// end.
    fn look(&self) -> Result<(), Enough> {
        let broken = !self.law.is_of_the_end && self.timeline.index().broken_at(self.law).is_some();
        if broken || self.timeline.len() >= self.most { Err(Enough) } else { Ok(()) }
    }

    /// Plays the steps that are due before `wait` ends, then executes the instruction. If it is refused, only time
    /// passes.
    fn give(
        &mut self,
        wait: Span,
        instruction: &Instruction,
        lasts: Option<Span>,
    ) -> Result<(), Enough> {
        let due = self.timeline.now() + wait;
        while self.timeline.next_in().is_some_and(|next| self.timeline.now() + next < due)
            && self.step()?
        {}
        self.look()?;
        let wait = due.minus(self.timeline.now());
        let given = self.timeline.give(wait, instruction, lasts);
        given
            .or_else(|_| self.timeline.give(wait, &Instruction::Do(Action::Elapse), None))
            .map_err(|_| Enough)
    }
}
