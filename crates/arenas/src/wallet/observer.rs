//! Looks at a run from outside: which lines of SQL a step ran, and what a query would find now.

use std::sync::Arc;

use faultline_kernel::NodeId;
use faultline_sql::{Call, Recipe};
pub use faultline_sql::{Lookup, Trail};

use super::app::{Request, Running};
use super::database::{Memory, Stored, session};
use super::wire::{Locking, Reply};
use super::{disks, recipe_of};
use crate::Entry;
use crate::actor::World;
use crate::settings::Settings;
use crate::simulation::StepRecord;

/// An observer of one recipe's runs.
pub struct Observer(Arc<Recipe>);

impl Observer {
    /// Creates the observer of a protocol. Returns `None` if the protocol is not written in SQL.
    pub fn of(entry: &Entry, settings: &Settings) -> Option<Observer> {
        (*entry.arena == super::ARENA).then(|| recipe_of(entry.id, settings).map(Observer))?
    }

    /// Works out what an application server ran in the step between two worlds. `None` if it ran nothing.
    pub fn trail(&self, before: &World, record: &StepRecord, after: &World) -> Option<Trail> {
        let (Observer(recipe), app) = (self, record.node?);
        let attempt = |world: &World| Some(world.node(app)?.disk.read().get::<Request>()?.attempt);
        if attempt(before) != attempt(after) {
            return Some(Trail::of_start(recipe, app.index()));
        }
        let call = call_of(before, app)?;
        if call_of(after, app) == Some(call) {
            return record.sent.first().map(|_| Trail::of_sending(recipe, call));
        }
        let arrival = record.arrived.as_ref()?.at;
        let (_, flight) = before.network().flights().find(|(at, _)| *at == arrival)?;
        let Some(Reply::Answer(_, answer)) = flight.message.get() else {
            return flight.message.get::<Locking>().map(|_| Trail::of_locking(recipe, call));
        };
        let mut trail = Trail::of_answer(recipe, call, answer);
        // Drop a lookup that the server's own uncommitted writes affect: the committed rows cannot check its value.
        if let Some(Memory { server, .. }) = memory(after, arrival.from) {
            for assignment in &mut trail.assignments {
                assignment.lookup.take_if(|lookup| {
                    server.look_up(lookup, Some(session(app))) != server.look_up(lookup, None)
                });
            }
        }
        Some(trail)
    }
}

/// Runs a query again on the committed rows. Returns `None` if it fails.
pub fn committed_value(world: &World, lookup: &Lookup) -> Option<String> {
    Some(disks::<Stored>(world).next()?.server.look_up(lookup, None)?.to_string())
}

fn memory<T: 'static>(world: &World, node: NodeId) -> Option<&T> {
    world.node(node)?.life.process()?.memory.get()
}

fn call_of(world: &World, app: NodeId) -> Option<&Call> {
    Some(&memory::<Option<Running>>(world, app)?.as_ref()?.call)
}
