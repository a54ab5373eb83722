//! The parts of a script that only follow from its damage. With a cure they never come, and that is no error.

use super::Script;
use crate::engine::instruction::{Move, Until};

impl Script {
    /// Takes out of a changed script what waits in vain for the damage that `written` does: a lesson's last stop,
    /// and faults that came only once a law had broken. Any other fault that never comes is still missed.
    #[doc(hidden)]
    pub fn without_aftermath_of(mut self, written: &Script) -> Script {
        let mut played = self.play();
        if let Some(halt) = played.error.as_ref().filter(|_| !written.task.parts.is_empty())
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
