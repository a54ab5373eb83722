//! A readable view of a world and its steps, used by the timeline, the scripts and the page.

use super::actor::{self, Cursor, Message, System, World};
use super::call::Passing;
use super::card::{Card, Machine};
use super::dialect::Dialect;
use super::event::{Happening, Verb};
use super::gateway::Submit;
use super::wording::{MessageWords, Phrase, SIGNS_OF_LIFE, Timed, TimerWords, Worded};
use super::{Glance, Role, Row};
use crate::kernel::{
    Action, Delivery, Fate, Fingerprint, InFlight, Life, NodeId, NodeOf, Outcome, Protocol, Rate,
    Refusal, Rng, Span, Step, TimerChange,
};
use crate::ledger::{Books, Law, PaymentId, Score, Verdict};
use crate::text::Text;

/// A domain event that a node has emitted, such as acquiring a lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub node: NodeId,
    pub verb: &'static Verb,
    pub numbers: Vec<(&'static str, u64)>,
}

impl Event {
    pub fn number(&self, name: &str) -> Option<u64> {
        self.numbers.iter().find(|(known, _)| *known == name).map(|(_, number)| *number)
    }

    /// Returns the event's label on the timeline.
    #[doc(hidden)]
    pub fn label(&self) -> Text {
        match self.number("rows") {
            Some(0) => Text::new("changes no row", "影响 0 行"),
            _ => self.verb.label,
        }
    }
}

impl StepRecord {
    /// Tells whether the step sends a heartbeat or a ping.
    #[doc(hidden)]
    pub fn sends_heartbeat(&self) -> bool {
        self.sent.iter().any(
            |sent| matches!(&sent.short, Phrase::Words(text, _) if SIGNS_OF_LIFE.contains(text)),
        )
    }

    /// Returns the node that has crashed in the middle of this step.
    #[doc(hidden)]
    pub fn crashed_mid_step(&self) -> Option<NodeId> {
        if !self.unsent.is_empty() || self.crashed_saving() { self.node } else { None }
    }

    /// Tells whether the node crashed in this step between sending a message and syncing a write.
    #[doc(hidden)]
    pub fn crashed_saving(&self) -> bool {
        self.changes.first() == Some(&LOST_WRITE)
    }
}

/// The marker that comes first among a step's changes if [`Action::SAVING`] strikes in it. A new field in
/// [`StepRecord`] would break the released API.
static LOST_WRITE: Change = Change {
    on_disk: false,
    label: Phrase::Words(Text::new("write after sending", "发送之后的写入"), Vec::new()),
    before: None,
    after: Some(Phrase::Words(Text::new("lost in the crash", "因崩溃而丢失"), Vec::new())),
};

/// A message that was sent in a step, as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    /// The message's position on its link right after it was sent.
    pub at: InFlight,
    /// The time that the message takes if nothing interferes.
    pub latency: Span,
    pub text: String,
    /// See [`Worded::short`].
    pub short: Phrase,
    /// See [`MessageWords`].
    pub means: Option<Phrase>,
}

/// A message that a node did not send because it crashed in the middle of the step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unsent {
    pub to: NodeId,
    pub words: MessageWords,
}

/// A message that left the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrival {
    /// The message's position on its link before the step.
    pub at: InFlight,
    pub text: String,
    pub gloss: Option<Text>,
    /// See [`Worded::short`].
    pub short: Phrase,
    pub fate: Fate,
}

/// A row of a node's memory or disk that a step changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// Whether the row is on disk rather than in memory. It may still be unsynced.
    pub on_disk: bool,
    pub label: Phrase,
    /// The value before the step, or `None` if the step added the row.
    pub before: Option<Phrase>,
    /// The value after the step, or `None` if the step removed the row.
    pub after: Option<Phrase>,
}

/// The record of a step: its cause, the rule that ran, and its effects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepRecord {
    pub step: Step,
    /// The node that handled an input or suffered a fault.
    pub node: Option<NodeId>,
    /// The rule that ran: a function of the protocol's source.
    pub rule: Option<&'static str>,
    pub fired: Option<TimerWords>,
    pub command: Option<String>,
    /// The command's short label, such as `order 42`.
    pub submitted: Option<Phrase>,
    /// The message that arrived or was lost.
    pub arrived: Option<Arrival>,
    /// The old and new positions of a delayed message, or the positions of a duplicated message and its copy.
    pub moved: Option<(InFlight, InFlight)>,
    pub sent: Vec<Sent>,
    /// The messages that were not sent because the node crashed in the middle of the step.
    pub unsent: Vec<Unsent>,
    pub timers: Vec<(TimerWords, TimerChange)>,
    pub events: Vec<Event>,
    /// The calls to shared objects, and the answers, that the node recorded in this step.
    pub calls: Vec<Passing>,
    pub changes: Vec<Change>,
    /// Whether the step changed the node's disk and left no write unsynced.
    pub forced: bool,
}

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
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Simulation(World);

impl Simulation {
    pub fn new(system: System) -> Simulation {
        Simulation(World::new(system))
    }

    /// Returns a new simulation of the same system, in its initial state, that uses the terms of `dialect`.
    #[doc(hidden)]
    pub fn speaking(&self, dialect: &'static Dialect) -> Simulation {
        let mut system = System::clone(self.0.protocol());
        system.dialect = dialect;
        Simulation::new(system)
    }

    /// Finds a law by name. The law's texts use the protocol's own terms.
    #[doc(hidden)]
    pub fn law(&self, name: &str) -> Option<Law> {
        self.laws().iter().copied().find(|law| law.name == name)
    }

    #[doc(hidden)]
    pub fn dialect(&self) -> &'static Dialect {
        self.0.protocol().dialect
    }

    /// Returns `law` with texts that describe how it is broken in the current world.
    #[doc(hidden)]
    pub fn as_broken(&self, law: Law) -> Law {
        (self.dialect().as_broken)(law, &self.0)
    }

    /// Lists the names of the requests. The list is empty if the arena identifies requests by number.
    #[doc(hidden)]
    pub fn calls(&self) -> &[String] {
        &self.0.protocol().calls
    }

    pub fn world(&self) -> &World {
        &self.0
    }

    /// See [`World::fingerprint`].
    pub fn fingerprint(&self) -> Fingerprint {
        self.0.fingerprint()
    }

    /// See [`World::horizon`].
    pub fn horizon(&self) -> Option<Span> {
        self.0.horizon()
    }

    /// See [`World::due_within`].
    pub fn due_within(&self, span: Span) -> Vec<Action> {
        self.0.due_within(span)
    }

    /// Lists the nodes that have `role`, in order.
    pub fn nodes_as(&self, role: Role) -> Vec<NodeId> {
        let members = (0..).map(NodeId).zip(&self.0.protocol().members);
        members.filter(|(_, member)| member.role == role).map(|(id, _)| id).collect()
    }

    pub fn apply(&mut self, step: &Step, rng: &mut Rng) -> Result<StepRecord, Refusal> {
        let outcome = self.0.apply(step, rng)?;
        Ok(record(&self.0, step, outcome))
    }

    pub fn advance(&mut self, step: &Step, rng: &mut Rng) -> Result<(), Refusal> {
        self.0.apply(step, rng).map(|_| ())
    }

    /// Tells whether the nodes' statements may interleave: timers that are due together may fire in any order.
    #[doc(hidden)]
    pub fn interleaves(&self) -> bool {
        self.world().protocol().interleaves
    }

    pub fn names(&self) -> Vec<String> {
        self.0.protocol().nodes()
    }

    pub fn role(&self, id: NodeId) -> Option<Role> {
        self.0.protocol().members.get(id.index()).map(|member| member.role)
    }

    pub fn flights(&self) -> Vec<FlightView> {
        let view = |(at, flight): (InFlight, &crate::kernel::Flight<Message>)| {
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

    pub fn cuts(&self) -> Vec<(NodeId, NodeId)> {
        self.0.network().cuts().collect()
    }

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
    #[doc(hidden)]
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

    #[doc(hidden)]
    pub fn badge(&self, id: NodeId) -> Option<Phrase> {
        self.0.protocol().glance(id, self.0.node(id)?).badge
    }

    /// Lists the kind of each machine, in the order of the nodes.
    #[doc(hidden)]
    pub fn machines(&self) -> Vec<Machine> {
        let members = self.0.protocol().members.iter();
        members.map(|it| it.actor.machine().unwrap_or(Machine::usual_for(it.role))).collect()
    }

    pub fn card(&self, id: NodeId) -> Option<Card> {
        Some(self.0.protocol().members.get(id.index())?.actor.card(id, self.0.node(id)?))
    }

    /// Returns a node's position in the SQL or Python that it runs.
    #[doc(hidden)]
    pub fn cursor(&self, id: NodeId) -> Option<Cursor> {
        self.0.protocol().members.get(id.index())?.actor.cursor(id, self.0.node(id)?)
    }

    /// Returns a node's card without its unsynced writes, or `None` if it has no such writes.
    #[doc(hidden)]
    pub fn durable_card(&self, id: NodeId) -> Option<Card> {
        let node = self.0.node(id).filter(|node| node.disk.unsynced() > 0)?;
        let durable = NodeOf::<System> { disk: node.disk.durable(), ..node.clone() };
        Some(self.0.protocol().members[id.index()].actor.card(id, &durable))
    }

    pub fn health(&self, id: NodeId) -> Option<Health> {
        self.0.node(id).map(|node| Health::of(&node.life))
    }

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
    #[doc(hidden)]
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
    #[doc(hidden)]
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

    pub fn books(&self) -> Books {
        self.score().books
    }

    pub fn laws(&self) -> &'static [Law] {
        self.0.protocol().laws
    }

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
#[doc(hidden)]
pub fn call_name(calls: &[String], id: PaymentId) -> Option<&String> {
    calls.get((id.0 as usize).checked_sub(1)?)
}

/// Turns what a step did into text.
fn record(world: &World, step: &Step, outcome: Outcome<System>) -> StepRecord {
    let node = outcome.before.as_ref().map(|(id, _)| *id);
    let command = match step.action {
        Action::Command(nth) => world.command(nth).map(|(_, command)| command),
        _ => None,
    };
    let System { dialect, message_words, .. } = world.protocol();
    let lost_write = outcome.crashed_saving().then(|| LOST_WRITE.clone());
    let (mut events, mut calls) = (Vec::new(), Vec::new());
    for happening in outcome.events {
        match happening {
            Happening::Event(super::event::Event { verb, numbers }) => {
                let event = node.map(|node| Event { node, verb, numbers });
                events.extend(event.map(|event| dialect.reword(world.protocol(), event)));
            }
            Happening::Call(passing) => calls.push(passing),
        }
    }
    StepRecord {
        step: *step,
        node,
        rule: outcome.rule.map(|rule| rule.0),
        fired: outcome.fired.map(|timer| timer.words()),
        submitted: command.as_ref().map(|command| label(command, world.protocol())),
        command: command.map(|command| command.words().wire),
        arrived: outcome.arrived.map(|(at, message, fate)| {
            let MessageWords { wire, gloss, .. } = message_words(&message);
            let recipient = outcome.before.as_ref().map(|(_, node)| node).or(world.node(at.to));
            Arrival {
                at,
                text: wire,
                gloss,
                short: world.protocol().short(&message, recipient),
                fate,
            }
        }),
        moved: outcome.moved,
        sent: outcome
            .sent
            .into_iter()
            .map(|sent| {
                let MessageWords { wire, means, .. } = message_words(&sent.message);
                Sent {
                    at: sent.at,
                    latency: sent.latency,
                    text: wire,
                    short: world.protocol().short(&sent.message, world.node(sent.at.to)),
                    means,
                }
            })
            .collect(),
        unsent: outcome
            .unsent
            .into_iter()
            .map(|(to, message)| Unsent { to, words: message_words(&message) })
            .collect(),
        timers: outcome.timers.into_iter().map(|(timer, change)| (timer.words(), change)).collect(),
        events,
        calls,
        forced: outcome.before.as_ref().is_some_and(|(id, before)| {
            let after = world.node(*id).map(|node| &node.disk);
            after.is_some_and(|after| after.unsynced() == 0 && *after != before.disk)
        }),
        changes: outcome.before.map_or_else(Vec::new, |(id, before)| {
            let glance = |node| world.protocol().glance(id, node);
            // Skip the comparison if only a replica's timers changed, as on a heartbeat. Its glance shows no timers,
            // and is expensive because it contains the whole log.
            let is_replica = world.protocol().members[id.index()].role == Role::Replica;
            let after = world
                .node(id)
                .filter(|after| !(is_replica && after.has_same_memory_and_disk(&before)));
            let mut changes =
                after.map_or_else(Vec::new, |after| changes(glance(&before), glance(after)));
            if let Some(lost_write) = lost_write {
                changes.insert(0, lost_write);
            }
            changes
        }),
    }
}

/// Lists the rows of memory and disk that differ between two summaries of a node.
fn changes(before: Glance, after: Glance) -> Vec<Change> {
    let mut changes = differences(false, &before.memory, &after.memory);
    changes.extend(differences(true, &before.disk, &after.disk));
    changes
}

fn differences(on_disk: bool, before: &[Row], after: &[Row]) -> Vec<Change> {
    let value = |rows: &[Row], label: &Phrase| {
        rows.iter().find(|row| row.label == *label).map(|row| row.value.clone())
    };
    // A step changes few of a server's many keys, so skip the common prefix and suffix.
    let is_same = |(a, b): &(&Row, &Row)| a.label == b.label && a.value == b.value;
    let start = before.iter().zip(after).take_while(is_same).count();
    let (old, new) = (&before[start..], &after[start..]);
    let end = old.iter().rev().zip(new.iter().rev()).take_while(is_same).count();
    let gone = old[..old.len() - end].iter().filter(|row| value(after, &row.label).is_none());
    new[..new.len() - end]
        .iter()
        .chain(gone)
        .map(|row| Change {
            on_disk,
            label: row.label.clone(),
            before: value(before, &row.label),
            after: value(after, &row.label),
        })
        .filter(|change| change.before != change.after)
        .collect()
}
