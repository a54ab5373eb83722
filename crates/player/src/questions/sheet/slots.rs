//! The runs that a sheet refers to, and where each is open.

use faultline_engine::BranchId;
use faultline_engine::catalog::Setup;
use faultline_lab::ask::Shown;
use faultline_lab::sheet::{Block, Tone};

use super::panel::JobPanel;
use crate::player::cx::PageCx;
use crate::player::run::Run;
use crate::player::runs::RunId;
use crate::player::{say, scripts};

/// A run that a sheet refers to.
#[derive(Clone, PartialEq)]
pub struct Slot {
    pub shown: Shown,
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

impl JobPanel {
    /// Returns the script and the step of the search's finding, or else of the first of a grid's worst cells.
    pub fn worst_run(&self) -> Option<(String, usize)> {
        let rows = self.sheet.as_ref()?.blocks.iter().flat_map(|block| match block {
            Block::Table(_, rows) => &rows[..],
            _ => &[],
        });
        let cells =
            rows.flat_map(|row| &row.cells).filter_map(|cell| Some((cell.tone, cell.opens?)));
        let worst = cells
            .min_by_key(|(tone, step_ref)| (*tone != Tone::Bad, *tone != Tone::Open, step_ref.run));
        let step_ref = if self.visited { self.step_ref } else { worst?.1 };
        Some((self.slots.get(step_ref.run as usize)?.shown.script.clone(), step_ref.step as usize))
    }
}

/// Creates a slot for a branch of the open run `at`, by default the current branch.
pub fn slot(cx: &PageCx, at: RunId, branch: Option<BranchId>) -> Slot {
    let run = cx.runs[at].clone();
    let title = say::run_title(cx.lang(), cx.runs.position(at).unwrap_or(0), &run);
    let (shown, branch) = run.survey(|timeline| {
        let (here, step) = (timeline.current(), timeline.position());
        timeline.switch(branch.unwrap_or(here));
        let shown = Shown {
            title: say::branch_title(cx.lang(), title, timeline),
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
pub(super) fn refreshed_slot(cx: &PageCx, old: &Slot) -> Slot {
    let home = old.home.as_ref().and_then(|home| {
        let at = cx.runs.id_of(&home.run)?;
        Some(slot(cx, at, Some(home.branch)))
    });
    home.unwrap_or_else(|| old.clone())
}
