//! Where workers stopped that could have gone on.
//!
//! A law about the end breaks because something does not happen. The step at which it breaks only
//! says that somebody has waited for long enough. The reason lies with a worker that is up and has
//! an unfinished order, but no running timer and no message on its way to it: it waits for ever.
//! Its last step shows for what. In a deadlock, each waits for what another holds.

use crate::engine::timeline::Timeline;
use crate::kernel::NodeId;
use crate::ledger::Law;
use crate::protocols::Role;
use crate::protocols::simulation::{Health, Simulation, StepRecord};
use crate::sorted;

/// For every such worker, its last step with an effect, in order. None if the law is not about the
/// end.
pub(super) fn standstills(timeline: &Timeline, law: Law, step: u32) -> Vec<u32> {
    if !law.is_of_the_end {
        return Vec::new();
    }
    let world = timeline.branch().world(step as usize);
    let workers = world.nodes_as(Role::Worker).into_iter();
    let still = workers.filter(|worker| stands_still(&world, *worker));
    let mut steps: Vec<u32> = still.filter_map(|worker| last_of(timeline, worker, step)).collect();
    sorted::sort(&mut steps);
    steps
}

/// Whether a node has not finished, yet will do nothing unless it receives something.
fn stands_still(world: &Simulation, id: NodeId) -> bool {
    let Some(node) = world.node(id) else { return false };
    let waits = node.health == Health::Up && node.busy && node.timers.is_empty();
    waits && world.flights().iter().all(|flight| flight.at.to != id)
}

fn last_of(timeline: &Timeline, id: NodeId, step: u32) -> Option<u32> {
    let its_own = |at: &u32| timeline.index().node(*at as usize) == Some(id);
    let mut steps = (1..=step).rev().filter(its_own);
    steps.find(|at| timeline.record(*at as usize).is_some_and(|record| had_an_effect(&record)))
}

/// Whether a step did more than report. What changed nothing can cause nothing.
pub(super) fn had_an_effect(record: &StepRecord) -> bool {
    !(record.changes.is_empty() && record.sent.is_empty() && record.timers.is_empty())
}
