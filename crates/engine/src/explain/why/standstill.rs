//! Finds the steps at which workers became blocked.
//!
//! A liveness law breaks because something does not happen. The step at which it breaks only shows that somebody has
//! waited long enough. The cause is a worker that is up and has an unfinished order, but has no running timer and no
//! incoming message, so it waits for ever. Its last step shows what it waits for. In a deadlock, each worker waits for
//! something that another holds.

use faultline_arenas::Role;
use faultline_arenas::ledger::Law;
use faultline_arenas::simulation::{Health, Simulation, StepRecord};
use faultline_kernel::{NodeId, sorted};

use crate::run::timeline::Timeline;

/// Returns each blocked worker's last step that had an effect, in order. The list is empty unless `law` is a liveness
/// law.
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

/// Returns whether a node has unfinished work, but no timer or incoming message that could wake it.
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

/// Returns whether a step changed state, sent a message or changed a timer. No other step can be a cause.
pub(super) fn had_an_effect(record: &StepRecord) -> bool {
    !(record.changes.is_empty() && record.sent.is_empty() && record.timers.is_empty())
}
