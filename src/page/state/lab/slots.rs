//! The runs that a sheet refers to, and where each is open.

use faultline_engine::BranchId;
use faultline_engine::catalog::Setup;
use faultline_lab::ask::Shown;
use faultline_lab::sheet::{Block, Tone};

use super::{Lab, Run, State};
use crate::page::player::say;
use crate::page::shell::scripts;

/// A run that a sheet refers to.
#[derive(Clone, PartialEq)]
pub(crate) struct Slot {
    pub(crate) shown: Shown,
    /// The run's branch in the player, if the run is open.
    pub(super) home: Option<OpenBranch>,
}

#[derive(Clone, PartialEq)]
pub(super) struct OpenBranch {
    pub(super) run: Run,
    pub(super) branch: BranchId,
    /// The setup when the branch was recorded. A lesson's run may have changed its setup since.
    pub(super) setup: Setup,
}

impl OpenBranch {
    /// Records the current branch and setup of `run`.
    pub(super) fn of(run: &Run) -> OpenBranch {
        let now = run.look();
        OpenBranch { run: run.clone(), branch: now.current(), setup: now.setup().clone() }
    }

    pub(super) fn is_shown_by(&self, run: &Run) -> bool {
        let now = run.look();
        self.run.is(run) && self.branch == now.current() && self.setup == *now.setup()
    }
}

impl Lab {
    /// Returns the script and the step of the search's finding, or else of the first of a grid's worst cells.
    pub(crate) fn worst_run(&self) -> Option<(String, usize)> {
        let rows = self.sheet.as_ref()?.blocks.iter().flat_map(|block| match block {
            Block::Table(_, rows) => &rows[..],
            _ => &[],
        });
        let cells =
            rows.flat_map(|row| &row.cells).filter_map(|cell| Some((cell.tone, cell.place?)));
        let worst =
            cells.min_by_key(|(tone, place)| (*tone != Tone::Bad, *tone != Tone::Open, place.run));
        let place = if self.visited { self.place } else { worst?.1 };
        Some((self.slots.get(place.run as usize)?.shown.script.clone(), place.step as usize))
    }
}

impl State {
    /// Creates a slot for a branch of the open run `at`, by default the current branch.
    pub(crate) fn slot(&self, at: usize, branch: Option<BranchId>) -> Slot {
        let run = self.runs[at].clone();
        let (shown, branch) = run.survey(|timeline| {
            let (here, step) = (timeline.current(), timeline.position());
            timeline.switch(branch.unwrap_or(here));
            let shown = Shown {
                title: say::branch_title(self.lang, at, timeline),
                script: scripts::whole(timeline),
                step: timeline.position() as u32,
            };
            let branch = timeline.current();
            timeline.switch(here);
            timeline.seek(step);
            (shown, branch)
        });
        let setup = run.look().setup().clone();
        Slot { shown, home: Some(OpenBranch { run, branch, setup }) }
    }

    /// Returns `slot` updated from its run, or unchanged if that run is not open.
    pub(super) fn refreshed_slot(&self, slot: &Slot) -> Slot {
        let home = slot.home.as_ref().and_then(|home| {
            let at = self.index_of(&home.run)?;
            Some(self.slot(at, Some(home.branch)))
        });
        home.unwrap_or_else(|| slot.clone())
    }
}
