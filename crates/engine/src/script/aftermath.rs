//! Removes the parts of a script that depend on its damage. With a cure they never happen, which is not an error.

use super::Script;
use crate::run::instruction::{Move, Until};

impl Script {
    /// Removes from this changed script whatever waits for the damage of the original, `written`: a lesson's last stop,
    /// and faults that happened only after a law had broken. Any other fault that never happens is still reported.
    pub fn without_aftermath_of(mut self, written: &Script) -> Script {
        let mut played = self.play();
        if let Some(halt) = &played.error
            && !written.task.parts.is_empty()
            && self.moves[halt.number..].iter().all(|step| matches!(step.what, Move::Play(_)))
            && matches!(self.moves[halt.number].what, Move::Play(Until::Happens(_)))
        {
            self.moves.truncate(halt.number + 1);
            self.moves[halt.number].what = Move::Play(Until::Quiet);
            played = self.play();
        }
        let missed = played.timeline.undone();
        if !missed.is_empty() {
            let late = written.play().timeline.aftermath();
            self.rules.retain(|rule| {
                !missed.iter().any(|fault| fault.is_of(rule) && fault.is_excused_by(&late))
            });
        }
        self
    }
}
