//! What the rules of a script asked for and the run did not do.
//!
//! Such a run says nothing of the faults that somebody wanted to see, so its laws are no answer.

use super::instruction::{Instruction, Rule};
use super::timeline::Timeline;
use crate::kernel::{Action, Refusal};
use crate::sorted;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undone {
    /// The line in the script; 0 if none.
    pub line: u32,
    pub instruction: Instruction,
    /// The step at which it was refused, and why. `None`: its moment had not come when the run ended.
    pub refused: Option<(u32, Refusal)>,
}

impl Undone {
    /// Tells whether it can no longer happen, seen from the run's current step.
    #[doc(hidden)]
    pub fn is_final(&self, run: &Timeline) -> bool {
        self.refused.is_some() || run.is_quiet()
    }

    #[doc(hidden)]
    pub fn is_of(&self, rule: &Rule) -> bool {
        self.line == rule.line && self.instruction == rule.instruction
    }

    /// Tells whether it only waits in vain for the damage of another run, which has this [`Timeline::aftermath`].
    #[doc(hidden)]
    pub fn is_excused_by(&self, aftermath: &[Undone]) -> bool {
        self.refused.is_none() && aftermath.iter().any(|late| late.instruction == self.instruction)
    }
}

impl Timeline {
    /// Up to the current step, in the order of lines. What only ends a fault does not count: if nobody is paused,
    /// nobody has to resume.
    pub fn undone(&self) -> Vec<Undone> {
        self.undone_at(self.position())
    }

    /// Lists the faults that are still to come when the first law breaks, and that do come.
    #[doc(hidden)]
    pub fn aftermath(&self) -> Vec<Undone> {
        let Some(broken) = self.index().breaks().iter().map(|(_, step)| *step).min() else {
            return Vec::new();
        };
        let (mut late, never) =
            (self.undone_at((broken as usize).saturating_sub(1)), self.undone_at(self.len()));
        late.retain(|fault| !never.contains(fault));
        late
    }

    fn undone_at(&self, here: usize) -> Vec<Undone> {
        let misfires = self.index().misfires().iter().filter(|one| one.step as usize <= here);
        let refused = misfires.map(|one| Undone {
            line: one.line,
            instruction: one.instruction.clone(),
            refused: Some((one.step, one.why)),
        });
        let director = self.branch().director(here);
        let missed = director.to_come().map(|(line, instruction)| Undone {
            line,
            instruction: instruction.clone(),
            refused: None,
        });
        let mut undone: Vec<Undone> = refused.chain(missed).collect();
        undone.retain(|one| !ends_a_fault(&one.instruction));
        sorted::sort_by_key(&mut undone, |one| one.line);
        undone
    }
}

fn ends_a_fault(instruction: &Instruction) -> bool {
    instruction.is_harmless() && !matches!(instruction, Instruction::Do(Action::Command(_)))
}
