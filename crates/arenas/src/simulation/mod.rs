//! A readable view of a world and its steps, used by the timeline, the scripts and the page.

mod own_words;
mod step_record;

use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{
    Action, Delivery, Fingerprint, InFlight, Life, NodeId, NodeOf, Outcome, Protocol, Rate,
    Refusal, Rng, Span, Step,
};

use crate::actor::{self, Cursor, Message, System, World};
use crate::card::{Card, Machine};
use crate::dialect::Dialect;
use crate::gateway::Submit;
use crate::ledger::{Books, Law, PaymentId, Score, Verdict};
use crate::wording::{MessageWords, Phrase, Timed, Worded};
use crate::{Glance, Role};
pub use own_words::{OwnWords, Replacement};
pub use step_record::{Arrival, Change, Changes, Event, Sent, StepRecord, Unsent};
use step_record::{differences, record};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Health {
    Up,
    /// The process is stopped, but keeps its memory.
    Paused,
    /// The node has crashed.
    Down,
}

impl Health {
    fn of<M, T: Ord>(life: &Life<M, T>) -> Health {
        match life {
            Life::Up(_) => Health::Up,
            Life::Paused(_) => Health::Paused,
            Life::Down => Health::Down,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightView {
    /// The message's position on its link.
    pub at: InFlight,
    pub remaining: Span,
    pub text: String,
    pub gloss: Option<Text>,
    /// See [`Worded::short`].
    pub short: Phrase,
    /// Whether the message could be delivered now, with the reason if it could not.
    pub deliverable: Result<(), Refusal>,
    /// Whether the message's link delivers in order and without duplicates.
    pub fifo: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimerView {
    /// The action that fires the timer now.
    pub fire: Action,
    pub name: String,
    pub title: Phrase,
    pub ends_lease: bool,
    /// The remaining true time.
    pub remaining: Span,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeView {
    pub health: Health,
    /// Whether the node has unfinished work.
    pub busy: bool,
    pub rate: Rate,
    /// The labels of the rows on disk whose changes a crash could lose.
    pub unsynced: Vec<Phrase>,
    pub glance: Glance,
    /// The node's timers, in canonical order.
    pub timers: Vec<TimerView>,
}

/// A command that someone outside can give.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandView {
    pub nth: u16,
    /// The node that receives the command.
    pub node: NodeId,
    /// The command in script syntax.
    pub text: String,
    pub given: bool,
}

/// A wrapper around a world that describes its state and its steps as text.
#[derive(Clone, Debug)]
pub struct Simulation(World, Option<Arc<OwnWords>>);

/// Own names are a view, so they do not count.
impl PartialEq for Simulation {
    fn eq(&self, other: &Simulation) -> bool {
        self.0 == other.0
    }
}

impl Eq for Simulation {}

impl Simulation {
    /// Starts the nodes of `system`. A protocol calls its arena's `open` instead.
    pub fn new(system: System) -> Simulation {
        Simulation(World::new(system), None)
    }

    /// Returns a new simulation of the same system, in its initial state, that uses the terms of `dialect`.
    pub fn speaking(&self, dialect: &'static Dialect) -> Simulation {
        let mut system = System::clone(self.0.protocol());
        system.dialect = dialect;
        Simulation::new(system)
    }

    /// Finds a law by name. The law's texts use the protocol's own terms.
    pub fn law(&self, name: &str) -> Option<Law> {
        self.laws().iter().copied().find(|law| law.name == name)
    }

    /// Returns the words in which the protocol differs from its arena.
    pub fn dialect(&self) -> &'static Dialect {
        self.0.protocol().dialect
    }

    /// Returns the user's own names for this world, if there are any.
    pub fn own_words(&self) -> Option<&Arc<OwnWords>> {
        self.1.as_ref()
    }

    /// Replaces the user's own names. The state and its fingerprint stay the same.
    pub fn set_own_words(&mut self, words: Option<Arc<OwnWords>>) {
        self.1 = words;
    }

    /// Returns `law` with texts that describe how it is broken in the current world.
    pub fn as_broken(&self, law: Law) -> Law {
        (self.dialect().as_broken)(law, &self.0)
    }

    /// Lists the names of the requests. The list is empty if the arena identifies requests by number.
    pub fn calls(&self) -> &[String] {
        &self.0.protocol().calls
    }

    /// Returns the raw state of the nodes and the network.
    pub fn world(&self) -> &World {
        &self.0
    }

    /// Hashes the state of the nodes and the network.
    pub fn fingerprint(&self) -> Fingerprint {
        self.0.fingerprint()
    }

    /// Returns the time until the next message arrives or timer fires, or `None` if neither will happen.
    pub fn horizon(&self) -> Option<Span> {
        self.0.horizon()
    }

    /// Lists the deliveries and timers that are due within `span`, deliveries first.
    pub fn due_within(&self, span: Span) -> Vec<Action> {
        self.0.due_within(span)
    }

    /// Lists the nodes that have `role`, in order.
    pub fn nodes_as(&self, role: Role) -> Vec<NodeId> {
        let members = (0..).map(NodeId).zip(&self.0.protocol().members);
        members.filter(|(_, member)| member.role == role).map(|(id, _)| id).collect()
    }

    /// Takes a step, and returns a record of what happened. Fails if the step is impossible now.
    pub fn apply(&mut self, step: &Step, rng: &mut Rng) -> Result<StepRecord, Refusal> {
        let outcome = self.0.apply(step, rng)?;
        Ok(record(&self.0, step, outcome))
    }

    /// Takes a step like [`Simulation::apply`], but is faster because it makes no record.
    pub fn advance(&mut self, step: &Step, rng: &mut Rng) -> Result<Outcome<System>, Refusal> {
        self.0.apply(step, rng)
    }

    /// Tells whether the nodes' statements may interleave: timers that are due together may fire in any order.
    pub fn interleaves(&self) -> bool {
        self.world().protocol().interleaves
    }

    /// Lists the nodes' names in scripts, in the order of their ids.
    pub fn names(&self) -> Vec<String> {
        self.0.protocol().nodes()
    }

    /// Returns a node's role, or `None` if there is no such node.
    pub fn role(&self, id: NodeId) -> Option<Role> {
        self.0.protocol().members.get(id.index()).map(|member| member.role)
    }

    /// Describes the messages in flight.
    pub fn flights(&self) -> Vec<FlightView> {
        let view = |(at, flight): (InFlight, &faultline_kernel::Flight<Message>)| {
            let MessageWords { wire, gloss, .. } =
                (self.0.protocol().message_words)(&flight.message);
            FlightView {
                at,
                remaining: flight.remaining,
                text: wire,
                gloss,
                short: self.0.protocol().short(&flight.message, self.0.node(at.to)),
                deliverable: self.0.may(&Action::Deliver(at)),
                fifo: self.0.protocol().link(at.from, at.to).delivery == Delivery::Fifo,
            }
        };
        self.0.network().flights().map(view).collect()
    }

    /// Lists the cut links as sender and receiver. Each direction is listed separately.
    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.0.network().cuts().collect()
    }

    /// Describes a node's health, state and timers, or returns `None` if there is no such node.
    pub fn node(&self, id: NodeId) -> Option<NodeView> {
        let node = self.0.node(id)?;
        let glance = self.0.protocol().glance(id, node);
        let durable = NodeOf::<System> { disk: node.disk.durable(), ..node.clone() };
        let durable = self.0.protocol().glance(id, &durable);
        let unsynced = differences(true, &durable.disk, &glance.disk);
        Some(NodeView {
            health: Health::of(&node.life),
            busy: glance.busy,
            rate: node.rate,
            unsynced: unsynced.into_iter().map(|change| change.label).collect(),
            glance,
            timers: self.timers(id),
        })
    }

    /// Lists a node's timers, in canonical order.
    pub fn timers(&self, id: NodeId) -> Vec<TimerView> {
        let Some(node) = self.0.node(id) else { return Vec::new() };
        let timers = node.life.process().into_iter().flat_map(|process| &process.timers);
        (0..)
            .zip(timers)
            .map(|(nth, (timer, left))| {
                let wait = timer.words();
                TimerView {
                    fire: Action::Fire { node: id, timer: nth },
                    title: wait.title(),
                    ends_lease: wait.ends_lease,
                    name: wait.name,
                    remaining: left.due_in(node.rate),
                }
            })
            .collect()
    }

    /// Returns a node's status in a word or two, if it has one.
    pub fn badge(&self, id: NodeId) -> Option<Phrase> {
        self.0.protocol().glance(id, self.0.node(id)?).badge
    }

    /// Lists the kind of each machine, in the order of the nodes.
    pub fn machines(&self) -> Vec<Machine> {
        let members = self.0.protocol().members.iter();
        members.map(|it| it.actor.machine().unwrap_or(Machine::usual_for(it.role))).collect()
    }

    /// Returns what the stage shows of a node, or `None` if there is no such node.
    pub fn card(&self, id: NodeId) -> Option<Card> {
        Some(self.0.protocol().members.get(id.index())?.actor.card(id, self.0.node(id)?))
    }

    /// Returns a node's position in the SQL or Python that it runs.
    pub fn cursor(&self, id: NodeId) -> Option<Cursor> {
        self.0.protocol().members.get(id.index())?.actor.cursor(id, self.0.node(id)?)
    }

    /// Returns a node's card without its unsynced writes, or `None` if it has no such writes.
    pub fn durable_card(&self, id: NodeId) -> Option<Card> {
        let node = self.0.node(id).filter(|node| node.disk.unsynced() > 0)?;
        let durable = NodeOf::<System> { disk: node.disk.durable(), ..node.clone() };
        Some(self.0.protocol().members[id.index()].actor.card(id, &durable))
    }

    /// Tells whether a node runs, is paused or is down. Returns `None` if there is no such node.
    pub fn health(&self, id: NodeId) -> Option<Health> {
        self.0.node(id).map(|node| Health::of(&node.life))
    }

    /// Lists the workload's commands, and whether each has been given.
    pub fn commands(&self) -> Vec<CommandView> {
        let commands = self.0.protocol().commands();
        (0..)
            .zip(commands)
            .map(|(nth, (node, command))| CommandView {
                nth,
                node,
                text: command.words().wire,
                given: self.0.was_given(nth),
            })
            .collect()
    }

    /// Lists the commands outside the workload, which can be given repeatedly.
    pub fn further_commands(&self) -> Vec<CommandView> {
        let view = |(nth, (node, command)): (u16, &(NodeId, Message))| CommandView {
            nth,
            node: *node,
            text: command.words().wire,
            given: false,
        };
        (Action::FIRST_FURTHER..).zip(self.0.protocol().further_commands()).map(view).collect()
    }

    /// Returns a command's short label, such as `order 42`.
    pub fn command_label(&self, nth: u16) -> Phrase {
        match self.0.command(nth) {
            Some((_, command)) => label(&command, self.0.protocol()),
            None => nth.into(),
        }
    }

    /// Combines the reports of all nodes into the score that the laws judge.
    pub fn score(&self) -> Score {
        actor::score(&self.0)
    }

    /// Lists each node's own part of the score.
    pub(crate) fn reports(&self) -> Vec<(NodeId, Score)> {
        let report = |(id, node): (NodeId, &NodeOf<System>)| {
            let mut part = Score::default();
            self.0.protocol().members[id.index()].actor.report(id, node, &mut part);
            (id, part)
        };
        self.0.nodes().map(report).collect()
    }

    /// Collects the accounts and payments that the nodes report now.
    pub fn books(&self) -> Books {
        self.score().books
    }

    /// Lists the laws that this run is checked against.
    pub fn laws(&self) -> &'static [Law] {
        self.0.protocol().laws
    }

    /// Checks the current state against every law. `over` is true if nothing more will happen without outside input.
    pub fn verdicts(&self, over: bool) -> Vec<(Law, Verdict)> {
        let score = self.score();
        let laws = self.0.protocol().laws.iter();
        laws.map(|law| (self.as_broken(*law), law.judge(&score, over))).collect()
    }
}

/// Returns a command's short label, such as `order 42`.
fn label(command: &Message, system: &System) -> Phrase {
    match command.get() {
        Some(&Submit(noun, id)) => match call_name(&system.calls, id) {
            Some(name) => name.into(),
            None => Submit(system.dialect.request.unwrap_or(noun), id).what(),
        },
        None => command.short(),
    }
}

/// Looks up the name of the request `id` in [`Simulation::calls`].
pub fn call_name(calls: &[String], id: PaymentId) -> Option<&String> {
    calls.get((id.0 as usize).checked_sub(1)?)
}
