//! Crashes in the middle of a step. `crash NODE sending N` and `crash NODE saving` only arm a crash, which strikes in a
//! later step or never.

use faultline_kernel::{Action, NodeId};

use super::news::is_fault_or_repair;
use super::timeline::Timeline;

impl Timeline {
    /// Lists the points within `step` at which a crash has a different effect than a crash before or after the step.
    /// Each point is a value for the `sends` of [`Action::CrashSending`].
    pub fn crash_points(&self, step: usize) -> Vec<u16> {
        match self.record(step) {
            Some(record) if !is_fault_or_repair(record.step.action) => {
                let writes = record.forced || record.changes.iter().any(|change| change.on_disk);
                let mut points = Vec::from_iter(u16::from(!writes)..record.sent.len() as u16);
                if writes && !record.sent.is_empty() && self.saves_after_sending(step) {
                    points.push(Action::SAVING);
                }
                points
            }
            _ => Vec::new(),
        }
    }

    /// Tells whether `step` syncs a write after sending a message. Replays the step, since its record lacks that order.
    fn saves_after_sending(&self, step: usize) -> bool {
        let before = step - 1;
        let mut world = self.branch().world(before).world().clone();
        let rng = &mut self.setup().rng(step);
        world
            .apply(&self.branch().log()[before].step, rng)
            .is_ok_and(|outcome| outcome.saves_after_sending)
    }

    /// Finds the step of this branch in which a crash strikes, given the step `armed` that armed it.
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
