//! Finds the rules of a script that the run did not execute.
//!
//! Such a run has not tested the faults that the user asked for, so its verdicts do not answer the user's question.

use faultline_kernel::{Action, Refusal, sorted};

use super::instruction::{Instruction, Rule};
use super::timeline::Timeline;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undone {
    /// The line in the script; 0 if none.
    pub line: u32,
    pub instruction: Instruction,
    /// The step at which the instruction was refused, and why. `None` if it is still waiting for its trigger.
    pub refused: Option<(u32, Refusal)>,
}

impl Undone {
    /// Returns whether the instruction can no longer be executed, as of the run's current step.
    pub fn is_final(&self, run: &Timeline) -> bool {
        self.refused.is_some() || run.is_quiet()
    }

    pub fn is_of(&self, rule: &Rule) -> bool {
        self.line == rule.line && self.instruction == rule.instruction
    }

    /// Returns whether the instruction is still pending, and another run executed it only after its damage. `aftermath`
    /// is that run's [`Timeline::aftermath`].
    pub fn is_excused_by(&self, aftermath: &[Undone]) -> bool {
        self.refused.is_none() && aftermath.iter().any(|late| late.instruction == self.instruction)
    }
}

impl Timeline {
    /// Lists the instructions that were refused or are still pending at the current step, sorted by line. Leaves out
    /// those that only end a fault: if no node is paused, none has to resume.
    pub fn undone(&self) -> Vec<Undone> {
        self.undone_at(self.position())
    }

    /// Lists the faults that are still pending when the first law breaks, and that are executed later.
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
