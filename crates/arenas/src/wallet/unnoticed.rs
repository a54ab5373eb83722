//! Statements that no other call can notice. A search need not let others act before them.

use faultline_kernel::NodeId;
use faultline_sql::Recipe;

use super::app::Running;
use super::coverage::memories;
use super::database::{Memory, session};
use crate::actor::World;

/// For each call, whether each of its steps is [such a statement](faultline_sql::Server::unnoticed_steps).
#[derive(Clone, Default)]
pub struct Unnoticed(Vec<Vec<bool>>);

impl Unnoticed {
    /// Finds those of a recipe, given the world in which its search starts.
    pub fn of(start: &World, recipe: &Recipe) -> Unnoticed {
        let mut databases = memories::<Memory>(start);
        databases
            .next()
            .map(|(_, memory)| Unnoticed(memory.server.unnoticed_steps(recipe)))
            .unwrap_or_default()
    }

    /// Tells whether it is an application server's turn to send one, within a transaction that has queried before.
    pub fn is_next(&self, world: &World, app: NodeId) -> bool {
        let step = ready(world, app).and_then(|running| running.call.lone_step());
        step.and_then(|step| self.0.get(app.index())?.get(step)) == Some(&true)
            && has_snapshot(world, app).is_some()
    }
}

/// Tells whether such a statement has led from `before` to `after` without an error, and without taking a snapshot.
pub fn went_quietly(before: &World, after: &World, app: NodeId) -> bool {
    ready(after, app).is_some_and(|running| !running.call.has_failed())
        && has_snapshot(before, app) == has_snapshot(after, app)
}

fn ready(world: &World, app: NodeId) -> Option<&Running> {
    let (_, running) = memories::<Option<Running>>(world).find(|(id, _)| *id == app)?;
    running.as_ref().filter(|running| running.has_turn())
}

fn has_snapshot(world: &World, app: NodeId) -> Option<bool> {
    memories::<Memory>(world).next()?.1.server.has_snapshot(session(app))
}
