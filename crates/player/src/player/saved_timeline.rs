//! A timeline as scripts, for Undo and for the stored session.

use std::rc::Rc;

use faultline_engine::{BranchId, Move, Script, Timeline, Until};
use faultline_lessons::drafts::FirstDraft;
use serde::{Deserialize, Serialize};

use super::scripts;
use crate::base::route::find_protocol;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct SavedTimeline {
    pub current: usize,
    pub position: usize,
    pub branches: Vec<SavedBranch>,
    /// Whether the change that led to this run left out a fault.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub lacks_a_fault: bool,
    /// Whether that change applied a fix.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_new_fix: bool,
    /// The time at which that change deleted a draft's progress.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deletion: Option<u64>,
    /// The protocol whose first draft the run belongs to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub draft: Option<String>,
}

impl SavedTimeline {
    pub fn draft(&self) -> Option<Rc<FirstDraft>> {
        FirstDraft::of(find_protocol(self.draft.as_ref()?)?)
    }
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct SavedBranch {
    pub name: String,
    /// The parent branch, and the step where this one left it.
    pub parent: Option<(usize, usize)>,
    pub script: String,
}

/// The extent to which a run's moves could be replayed. After a correction of its model, some moves may not fit.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Replayed {
    Partly,
    Whole,
}

pub fn save_timeline(timeline: &mut Timeline) -> SavedTimeline {
    let (current, position) = (timeline.current(), timeline.position());
    let branches = (0..timeline.branches().len()).map(BranchId);
    let branches = branches.map(|id| {
        timeline.switch(id);
        save_branch(timeline)
    });
    let branches = branches.collect();
    timeline.switch(current);
    timeline.seek(position);
    SavedTimeline {
        branches,
        current: current.0,
        position,
        lacks_a_fault: false,
        has_new_fix: false,
        deletion: None,
        draft: None,
    }
}

pub fn restore_timeline(run: &SavedTimeline) -> Option<(Timeline, Replayed)> {
    let (trunk, others) = run.branches.split_first()?;
    let script = parse(trunk)?;
    let mut timeline = script.timeline();
    let mut fit = make_all(&mut timeline, script.moves.iter().map(|one| &one.what));
    timeline.name_branch(BranchId(0), trunk.name.clone());
    for (number, branch) in (1..).zip(others) {
        let (parent, step) = branch.parent.filter(|(parent, _)| *parent < number)?;
        timeline.switch(BranchId(parent));
        timeline.seek(step);
        // `fork` first: otherwise the director would continue the parent branch.
        timeline.fork();
        fit = fit.min(make_all(&mut timeline, moves_after(parse(branch)?, step).iter()));
        if timeline.current() != BranchId(number) {
            return None;
        }
        timeline.name_branch(BranchId(number), branch.name.clone());
    }
    timeline.switch(BranchId(run.current));
    timeline.seek(run.position);
    Some((timeline, fit))
}

pub(crate) fn save_branch(timeline: &Timeline) -> SavedBranch {
    let branch = timeline.branch();
    SavedBranch {
        name: branch.name.clone(),
        parent: branch.parent.map(|(from, step)| (from.0, step)),
        script: scripts::whole(timeline),
    }
}

pub(crate) fn parse(branch: &SavedBranch) -> Option<Script> {
    Script::parse(&branch.script).ok()
}

pub(crate) fn make_all<'m>(
    timeline: &mut Timeline,
    mut moves: impl Iterator<Item = &'m Move>,
) -> Replayed {
    moves.try_for_each(|one| timeline.make(one)).map_or(Replayed::Partly, |()| Replayed::Whole)
}

/// Returns the moves of a script after its first `steps` steps.
pub(crate) fn moves_after(script: Script, steps: usize) -> Vec<Move> {
    let mut skip = u32::try_from(steps).unwrap_or(u32::MAX);
    let moves = script.moves.into_iter().filter_map(|one| match one.what {
        Move::Play(Until::Steps(played)) => {
            let rest = played.saturating_sub(skip);
            skip = skip.saturating_sub(played);
            (rest > 0).then_some(Move::Play(Until::Steps(rest)))
        }
        other if skip == 0 => Some(other),
        _ => {
            skip -= 1;
            None
        }
    });
    moves.collect()
}
