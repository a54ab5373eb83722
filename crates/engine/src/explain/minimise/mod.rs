//! Shrinks a script that breaks a law: removes what the breach does not need, turns manual instructions into triggered
//! rules, and rounds times.
//!
//! Every change is tried by playing the whole run again. It stays only if the same law still
//! breaks, and no change adds a fault. The result is 1-minimal (Zeller & Hildebrandt 2002): without
//! any one of its instructions the law holds.

mod anchor;
mod drafts;
mod round_numbers;

use faultline_arenas::ledger::{Law, Verdict};
use faultline_kernel::Action;

use super::reduce::reduce;
use crate::run::instruction::{Instruction, Move, Rule, Until};
use crate::run::timeline::Timeline;
use crate::script::{Expectation, Lined, Script};
use drafts::{Item, Minimiser, items, keeping};

pub use drafts::without;

/// The most steps that a request is taken to add to a run.
const MOST_REQUEST_STEPS: u32 = 24;

#[derive(Clone, Debug)]
pub struct Minimised {
    /// The minimised script, which expects the law to be broken.
    pub script: Script,
    /// Whether every simplification was tried within the step budget. If not, the script may not be minimal.
    pub thorough: bool,
}

/// Shrinks a script so that it still breaks `law`. Returns `None` if it cannot be played or does not break the law.
pub fn minimise(script: &Script, law: Law) -> Option<Minimised> {
    minimise_among(script, law, Box::new(|_, _| true))
}

/// A predicate that decides whether a smaller run may replace the original. Its arguments are the run and the step that
/// breaks the law.
type RunFilter = Box<dyn Fn(&Timeline, usize) -> bool>;

/// Minimises a script, but only to runs that `admits` accepts.
pub(crate) fn minimise_among(script: &Script, law: Law, admits: RunFilter) -> Option<Minimised> {
    let mut search = Minimiser::of(script, law, admits)?;
    search.end_at_the_breach();
    search.pair_up();
    search.leave_out();
    search.anchor();
    search.round();
    search.leave_out();
    search.leave_out_requests();
    let script = search.draft.script(&script.title.own, Expectation::Law(law, Verdict::Broken));
    Some(Minimised { script, thorough: search.thorough })
}

impl Minimiser {
    /// Tries to replace the moves after the breach with `play until quiet`.
    fn end_at_the_breach(&mut self) {
        let Some(trace) = self.trace() else { return };
        if !self.law.is_of_the_end {
            let broken = self.breach.step as usize;
            let last = trace.iter().position(|mark| mark.step >= broken);
            if let Some(last) = last {
                let mut short = self.draft.clone();
                short.moves.truncate(last + 1);
                self.try_draft(short);
            }
        }
        self.end_with_play_until_quiet();
    }

    /// Ends the script with `play until quiet`, if the law then still breaks.
    fn end_with_play_until_quiet(&mut self) {
        let mut open = self.draft.clone();
        if matches!(open.moves.last(), Some(Move::Play(_))) {
            open.moves.pop();
        }
        open.moves.push(Move::Play(Until::Quiet));
        self.try_draft(open);
    }

    fn leave_out(&mut self) {
        let kept = reduce(items(&self.draft), |kept: &[Item]| {
            let less = keeping(&self.draft, kept);
            self.breaks(&less)
        });
        self.draft = keeping(&self.draft, &kept);
    }

    /// Removes each further request that stays only because a manual instruction counts its steps, as in `play 23 steps`.
    fn leave_out_requests(&mut self) {
        let is_request =
            |rule: &Rule| matches!(rule.instruction, Instruction::Do(Action::Command(_)));
        for nth in (0..self.draft.rules.len()).rev() {
            let mut less = self.draft.clone();
            let [Move::Play(Until::Steps(steps)), _, ..] = less.moves[..] else { return };
            if is_request(&less.rules.remove(nth)) && less.rules.iter().any(is_request) {
                (steps.saturating_sub(MOST_REQUEST_STEPS)..steps).rev().any(|fewer| {
                    less.moves[0] = Move::Play(Until::Steps(fewer));
                    self.try_draft(less.clone())
                });
            }
        }
    }
}

impl drafts::Draft {
    /// Converts the draft to a script with line numbers.
    fn script(&self, title: &str, expectation: Expectation) -> Script {
        let mut script = Script::new(self.setup.clone(), self.rules.clone(), self.moves.clone());
        script.title = title.into();
        script.expectations = vec![Lined { line: 0, what: expectation }];
        script.with_line_numbers()
    }
}
