//! The record of one step, as text: its messages, events and changes.

use std::cell::LazyCell;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;
use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Action, Fate, InFlight, NodeId, NodeOf, Outcome, Span, Step, TimerChange};

use super::label;
use crate::actor::{System, World};
use crate::call::Passing;
use crate::event::{self, Happening, Verb};
use crate::wording::{MessageWords, Phrase, SIGNS_OF_LIFE, Timed, TimerWords, Worded};
use crate::{Role, Row};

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
    pub fn label(&self) -> Text {
        match self.number("rows") {
            Some(0) => Text::new("changes no row", "影响 0 行"),
            _ => self.verb.label,
        }
    }
}

impl StepRecord {
    /// Tells whether the step sends a heartbeat or a ping.
    pub fn sends_heartbeat(&self) -> bool {
        self.sent.iter().any(
            |sent| matches!(&sent.short, Phrase::Words(text, _) if SIGNS_OF_LIFE.contains(text)),
        )
    }

    /// Returns the node that has crashed in the middle of this step.
    pub fn crashed_mid_step(&self) -> Option<NodeId> {
        if !self.unsent.is_empty() || self.crashed_saving { self.node } else { None }
    }
}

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
    /// See [`Worded::phase`].
    pub phase: Option<Text>,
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

/// The rows that a step changed. They are listed when they are first read, because that describes the whole node twice,
/// with every entry of its log.
#[derive(Clone)]
pub struct Changes(Rc<LazyCell<Vec<Change>, ListChanges>>);

type ListChanges = Box<dyn FnOnce() -> Vec<Change>>;

impl Deref for Changes {
    type Target = [Change];

    fn deref(&self) -> &[Change] {
        &self.0
    }
}

impl PartialEq for Changes {
    fn eq(&self, other: &Changes) -> bool {
        **self == **other
    }
}

impl Eq for Changes {}

impl fmt::Debug for Changes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        (**self).fmt(f)
    }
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
    pub changes: Changes,
    /// Whether the node crashed in this step between sending a message and syncing a write.
    pub crashed_saving: bool,
    /// Whether the step changed the node's disk and left no write unsynced.
    pub forced: bool,
}

/// Turns what a step did into text.
pub(super) fn record(world: &World, step: &Step, outcome: Outcome<System>) -> StepRecord {
    let node = outcome.before.as_ref().map(|(id, _)| *id);
    let command = match step.action {
        Action::Command(nth) => world.command(nth).map(|(_, command)| command),
        _ => None,
    };
    let System { dialect, message_words, .. } = world.protocol();
    let crashed_saving = outcome.crashed_saving();
    let (mut events, mut calls) = (Vec::new(), Vec::new());
    for happening in outcome.events {
        match happening {
            Happening::Event(event::Event { verb, numbers }) => {
                let event = node.map(|node| Event { node, verb, numbers });
                events.extend(event.map(|event| dialect.reword(world.protocol(), event)));
            }
            Happening::Call(passing) => calls.push(passing),
        }
    }
    StepRecord {
        step: *step,
        node,
        crashed_saving,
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
                    phase: sent.message.phase(),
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
        changes: Changes(Rc::new(LazyCell::new(changes(world, outcome.before)))),
    }
}

/// Prepares to list the rows of memory and disk in which a node of `world` differs from its state `before`.
fn changes(world: &World, before: Option<(NodeId, NodeOf<System>)>) -> ListChanges {
    let Some((id, before)) = before else { return Box::new(Vec::new) };
    let member = &world.protocol().members[id.index()];
    // Skip the comparison if only a replica's timers changed, as on a heartbeat. Its glance shows no timers.
    let is_same = |after: &&NodeOf<System>| {
        member.role == Role::Replica && after.has_same_memory_and_disk(&before)
    };
    let Some(after) = world.node(id).filter(|after| !is_same(after)).cloned() else {
        return Box::new(Vec::new);
    };
    let actor = Arc::clone(&member.actor);
    Box::new(move || {
        let (before, after) = (actor.glance(id, &before), actor.glance(id, &after));
        let mut changes = differences(false, &before.memory, &after.memory);
        changes.extend(differences(true, &before.disk, &after.disk));
        changes
    })
}

pub(super) fn differences(on_disk: bool, before: &[Row], after: &[Row]) -> Vec<Change> {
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
