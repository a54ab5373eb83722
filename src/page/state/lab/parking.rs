//! Stores a sheet when the user leaves its place, and restores the sheet on return.

use faultline_lab::ask::Command;
use faultline_lab::sheet::Block;

use super::{Lab, State};

impl Lab {
    /// Closes the sheet and returns it for `resume_lab`. Its job continues until another job begins.
    pub(crate) fn park(&mut self) -> Lab {
        let parked = self.clone();
        self.put_away();
        parked
    }

    /// Returns whether two sheets answer the same question about the same run.
    pub(crate) fn asks_the_same(&self, other: &Lab) -> bool {
        let [run, other_run] = [self, other].map(|lab| lab.slots.first().map(|slot| &slot.shown));
        self.command == other.command && run == other_run
    }
}

impl State {
    /// Restores a parked sheet. A finished search is not repeated unless the language has changed.
    pub(crate) fn resume_lab(&mut self, parked: Lab) {
        if !parked.is_open() {
            return;
        }
        let has_lost_job = parked.has_lost_job || parked.number != self.lab.number;
        let Lab { number, questions, visits, outgoing, .. } = std::mem::take(&mut self.lab);
        self.lab = Lab { number, questions, visits, outgoing, has_lost_job, ..parked };
        let stands = has_lost_job && self.lab.verdict_in == Some(self.lang);
        self.ask(if stands { Command::Leave } else { Command::Refresh }, None);
    }

    /// Restarts the sheet's job, which was lost because the laboratory runs only one job at a time.
    pub(super) fn restart_job(&mut self) {
        let fields = self.lab.blocks().filter_map(|block| match block {
            Block::Field(field) => Some((field.name, field.value)),
            _ => None,
        });
        self.lab.values = fields.collect();
        let runs = self.lab.slots[..self.lab.asked].iter().map(|slot| slot.shown.clone());
        self.tell(self.lab.command.clone(), runs.collect());
    }
}
