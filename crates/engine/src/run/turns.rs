//! Manual scheduling: the user chooses which node runs the next statement, in a protocol whose nodes
//! [interleave](faultline_arenas::actor::System::interleaving).

use faultline_arenas::simulation::{Health, Simulation};
use faultline_arenas::wallet::PICK;
use faultline_arenas::wording::next_statement;
use faultline_kernel::{Action, NodeId, Refusal, Span};

use super::instruction::Instruction;
use super::timeline::Timeline;

/// The step limit of one turn. No statement and its consequences need this many steps.
const MOST_STEPS: usize = 64;

/// Returns whether a node is ready to run its next statement.
pub fn has_turn(world: &Simulation, node: NodeId) -> bool {
    let name = next_statement().name;
    world.health(node) == Some(Health::Up) && world.timers(node).iter().any(|it| it.name == name)
}

/// Lists the timers that pick a row for the statement under way, each with its node.
pub(crate) fn picks(world: &Simulation) -> Vec<(NodeId, String)> {
    let timers = |node| world.timers(node).into_iter().map(move |timer| (node, timer.name));
    world.world().node_ids().flat_map(timers).filter(|(_, name)| name.starts_with(PICK)).collect()
}

/// Fires a timer now, and delivers all resulting messages before any other timer fires.
pub(crate) fn choose(run: &mut Timeline, node: NodeId, timer: String) -> Result<(), Refusal> {
    run.give(Span::ZERO, &Instruction::Fire { node, timer }, None)?;
    for _ in 0..MOST_STEPS {
        let world = run.world().world();
        let is_delivery = |action: &Action| matches!(action, Action::Deliver(_));
        let Some(first) = world.due_within(Span::s(1)).into_iter().find(is_delivery) else { break };
        let comes_next = world.ordinary_step().is_some_and(|it| is_delivery(&it.action));
        if !comes_next || run.step().is_err() {
            run.give(Span::ZERO, &Instruction::Do(first), None)?;
        }
    }
    Ok(())
}

/// Lets a node run its next statement. If all nodes are then blocked, plays on until one is ready.
pub fn take_turn(run: &mut Timeline, node: NodeId) -> Result<(), Refusal> {
    choose(run, node, next_statement().name)?;
    for _ in 0..MOST_STEPS {
        let world = run.world();
        let is_ready = world.world().node_ids().any(|it| has_turn(world, it));
        if let Some((database, first)) = picks(world).into_iter().next() {
            choose(run, database, first)?;
        } else if is_ready || run.step().is_err() {
            break;
        }
    }
    Ok(())
}
