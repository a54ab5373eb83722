//! Chooses the lanes, their order and their heights. The order follows from the setup, so all pictures of a run share it.

use faultline_arenas::Role;
use faultline_arenas::card::Machine;
use faultline_arenas::simulation::Simulation;
use faultline_engine::Timeline;
use faultline_kernel::{NodeId, sorted};

use super::frame::Rows;

/// The number of initial messages that count as traffic. The limit keeps lane heights stable while a run grows.
const FIRST_MESSAGES: usize = 400;

/// Lists all nodes from top to bottom, customers first. To keep arrows short, competing nodes are placed between the
/// machines that they use: between two banks, or else between the servers and the bank, or around their only server.
pub(super) fn of_setup(world: &Simulation) -> Vec<NodeId> {
    let (machines, banks) = (world.machines(), world.nodes_as(Role::Bank));
    let used = machines.iter().filter(|kind| !kind.is_outside() && !kind.competes()).count();
    let first_worker = machines.iter().position(|kind| *kind == Machine::Worker);
    let mut order: Vec<_> = world.world().node_ids().collect();
    sorted::sort_by_key(&mut order, |node| match machines[node.index()] {
        Machine::Phone | Machine::Shop => 0_usize,
        Machine::Watcher if banks.len() > 1 => 7,
        Machine::Watcher => 1,
        Machine::Worker if used == 1 && first_worker == Some(node.index()) => 2,
        kind if kind.competes() => 4,
        _ if banks.len() > 1 && banks[0] == *node => 3,
        Machine::Database if used == 1 => 3,
        _ if banks.contains(node) => 5,
        _ if banks.len() > 1 => 6,
        _ => 3,
    });
    order
}

/// Lists the nodes that take part in a run or are `wanted`. Banks are always included, as money may be missing there.
#[inline(never)]
pub(super) fn lanes(run: &Timeline, wanted: &[NodeId]) -> Vec<NodeId> {
    let mut order = of_setup(run.world());
    order.retain(|node| {
        run.is_empty()
            || wanted.contains(node)
            || run.index().takes_part(*node)
            || run.world().role(*node) == Some(Role::Bank)
    });
    order
}

/// Gives less height to customers and watchers with little traffic, if there are several of them.
#[inline(never)]
pub(super) fn by_traffic(run: &Timeline, lanes: Vec<NodeId>, folded: Vec<NodeId>) -> Rows {
    let traffic = |node: &NodeId| {
        let lines = run.index().messages().iter().take(FIRST_MESSAGES);
        lines.filter(|line| line.from == *node || line.to == *node).count()
    };
    let (machines, most) = (run.world().machines(), lanes.iter().map(traffic).max().unwrap_or(0));
    let mut quiet = lanes.clone();
    quiet.retain(|node| machines[node.index()].is_outside() && 2 * traffic(node) < most);
    Rows { lanes, folded, quiet: if quiet.len() > 1 { quiet } else { Vec::new() } }
}

/// Merges the lane names of two compared runs into one list. The lanes of `own` keep their usual order.
pub(super) fn shared_lanes(own: &Timeline, other: &Timeline) -> Vec<String> {
    let mut order: Vec<String> = Vec::new();
    for run in [own, other] {
        let (names, mut next_row) = (run.world().names(), 0);
        for name in lanes(run, &[]).into_iter().map(|node| &names[node.index()]) {
            match order.iter().position(|known| known == name) {
                Some(row) => next_row = row,
                None => order.insert(next_row, name.clone()),
            }
            next_row += 1;
        }
    }
    order
}
