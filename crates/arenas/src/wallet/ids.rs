//! Worlds in which each call has its own series of the ids that the SQL [does not observe](UnobservedIds).
//!
//! Only a search uses these worlds. The runs that it shows are replayed with the ids that a real server would assign.

use faultline_kernel::Life;
use faultline_sql::Recipe;
pub use faultline_sql::UnobservedIds;

use super::coverage::memories;
use super::database::Memory;
use crate::actor::World;

/// Lists the ids that a recipe does not observe, given its first world.
pub fn unobserved(start: &World, recipe: &Recipe) -> Vec<UnobservedIds> {
    memories::<Memory>(start).flat_map(|(_, memory)| memory.server.unobserved_ids(recipe)).collect()
}

/// Tells whether the locks of a world depend on the order of these ids.
pub fn are_observed(world: &World, ids: &UnobservedIds) -> bool {
    memories::<Memory>(world).any(|(_, memory)| ids.are_observed_in(&memory.server))
}

/// Gives each call its own series of ids. In `start`, all calls must have begun and none may have sent anything.
pub fn numbered_by_call(start: &World, columns: &[UnobservedIds]) -> World {
    let mut nodes: Vec<_> = start.nodes().map(|(_, node)| node.clone()).collect();
    for node in &mut nodes {
        if let Life::Up(process) = &mut node.life
            && let Some(mut memory) = process.memory.get::<Memory>().cloned()
        {
            columns.iter().for_each(|ids| memory.server.number_by_session(ids));
            process.memory.set(memory);
        }
    }
    start.with_parts(nodes, std::iter::empty(), &[], &[])
}
