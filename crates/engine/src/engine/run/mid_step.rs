//! Crashes in the middle of a step. `crash NODE sending N` only arms one: it strikes at a later step, or never.

use super::timeline::Timeline;
use crate::kernel::{Action, NodeId};

impl Timeline {
    /// Finds the step of this branch in which the crash strikes that was armed at the step `armed`.
    #[doc(hidden)]
    pub fn strikes_at(&self, armed: usize) -> Option<usize> {
        let node = self.armed_node(armed)?;
        let mut crashes = self.index().mid_step_crashes().iter();
        let (step, _) = crashes.find(|(step, of)| *step as usize > armed && *of == node)?;
        Some(*step as usize).filter(|step| self.armed_at(*step) == Some(armed))
    }

    /// Finds the step that armed the crash which strikes in `step`.
    pub(crate) fn armed_at(&self, step: usize) -> Option<usize> {
        let node = self.index().crashed_in(step)?;
        (1..step).rfind(|earlier| self.armed_node(*earlier) == Some(node))
    }

    fn armed_node(&self, step: usize) -> Option<NodeId> {
        match self.branch().log().get(step.checked_sub(1)?)?.step.action {
            Action::CrashSending { node, .. } => Some(node),
            _ => None,
        }
    }
}
