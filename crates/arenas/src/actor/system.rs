//! The actors of a run and their links. Together they implement the kernel's `Protocol`.

use std::fmt;
use std::sync::Arc;

use faultline_kernel::{Clock, Context, Input, Link, NodeId, NodeOf, Protocol, Rule};

use super::World;
use super::erased::AnyActor;
use super::opaque::{Memory, Message, Stored, Timer};
use crate::dialect::Dialect;
use crate::event::Happening;
use crate::gateway::Submit;
use crate::ledger::{Cents, Law, Score};
use crate::settings::Settings;
use crate::wording::{MessageWords, Phrase, Worded};
use crate::{Glance, Role};

/// A node: its name in scripts, its role, and the actor that runs on it.
#[derive(Clone)]
pub struct Member {
    /// The node's name, which is unique and in lower case.
    pub name: String,
    /// The node's part in its arena, such as server or bank.
    pub role: Role,
    /// The node's program. [`Member::new`] wraps any `Actor` for this field.
    pub actor: Arc<dyn AnyActor>,
}

impl Member {
    /// Puts `actor` on a node. The name must be lower case and unique.
    pub fn new(name: impl Into<String>, role: Role, actor: impl AnyActor + 'static) -> Member {
        Member { name: name.into(), role, actor: Arc::new(actor) }
    }
}

/// A function that labels a message, given its recipient before the message arrives.
type Labels = dyn Fn(&Message, &NodeOf<System>) -> Option<Phrase> + Send + Sync;

/// The maximum number of repeated submissions in a run.
const MOST_REPEATS: usize = 3;

#[derive(Clone)]
pub struct System {
    /// The settings from which the system was built.
    pub(crate) settings: Settings,
    pub members: Vec<Member>,
    /// The link for each pair of nodes, ordered by sender and then by receiver.
    pub links: Vec<Link>,
    /// The external commands, each with the node that receives it.
    pub commands: Vec<(NodeId, Message)>,
    pub laws: &'static [Law],
    /// Whether timers that are due at the same time may fire in any order. See `System::interleaving`.
    pub interleaves: bool,
    pub(crate) dialect: &'static Dialect,
    /// Returns a message's text. An arena replaces it where a setting changes what is on the wire.
    pub(crate) message_words: fn(&Message) -> MessageWords,
    /// The labels that replace [`Worded::short`] for messages whose label needs more context than the message.
    pub(crate) labels: Option<Arc<Labels>>,
    /// The requests' own names, such as `redeem(7)`. Empty where the arena numbers them.
    pub(crate) calls: Vec<String>,
    further: Vec<(NodeId, Message)>,
    most_further: usize,
    repeats: bool,
}

impl System {
    pub fn new(
        settings: &Settings,
        laws: &'static [Law],
        members: Vec<Member>,
        commands: Vec<(NodeId, Message)>,
        link: impl Fn(&Member, &Member) -> Link,
    ) -> System {
        let links = members.iter().flat_map(|from| members.iter().map(move |to| (from, to)));
        let links = links.map(|(from, to)| link(from, to)).collect();
        System {
            settings: settings.clone(),
            members,
            links,
            commands,
            laws,
            interleaves: false,
            dialect: &Dialect::PLAIN,
            message_words: Worded::words,
            labels: None,
            calls: Vec::new(),
            further: Vec::new(),
            most_further: 0,
            repeats: false,
        }
    }

    /// Labels a message's envelope and its arrow.
    pub(crate) fn short(&self, message: &Message, recipient: Option<&NodeOf<System>>) -> Phrase {
        let own = self.labels.as_ref().and_then(|label| label(message, recipient?));
        own.unwrap_or_else(|| message.short())
    }

    /// Offers [further commands](Protocol::further_commands). `most` limits how many of them a run accepts.
    pub(crate) fn taking(self, further: Vec<(NodeId, Message)>, most: usize) -> System {
        System { further, most_further: most, ..self }
    }

    /// Lets customers [submit again](Protocol::may_repeat) what they have submitted.
    pub fn repeating(self) -> System {
        System { repeats: true, most_further: MOST_REPEATS, ..self }
    }

    /// Lets the search or the user choose the order of timers that are due at the same time.
    pub(crate) fn interleaving(self) -> System {
        System { interleaves: true, ..self }
    }
}

impl PartialEq for System {
    fn eq(&self, other: &Self) -> bool {
        self.settings == other.settings
    }
}

impl Eq for System {}

impl fmt::Debug for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.members.iter().map(|member| &member.name)).finish()
    }
}

impl Protocol for System {
    type Memory = Memory;
    type Disk = Stored;
    type Message = Message;
    type Timer = Timer;
    type Command = Message;
    type Event = Happening;

    fn nodes(&self) -> Vec<String> {
        self.members.iter().map(|member| member.name.clone()).collect()
    }

    fn new_disk(&self, node: NodeId) -> Stored {
        self.members[node.index()].actor.new_disk()
    }

    fn boot(&self, cx: &mut Context<'_, Self>) -> Memory {
        self.members[cx.me().index()].actor.boot(self, cx)
    }

    fn handle(&self, memory: &mut Memory, input: Input<Self>, cx: &mut Context<'_, Self>) -> Rule {
        self.members[cx.me().index()].actor.handle(self, memory, input, cx)
    }

    fn link(&self, from: NodeId, to: NodeId) -> Link {
        self.links[from.index() * self.members.len() + to.index()]
    }

    fn clock(&self, node: NodeId, timer: &Timer) -> Clock {
        self.members[node.index()].actor.clock(timer)
    }

    fn commands(&self) -> Vec<(NodeId, Message)> {
        self.commands.clone()
    }

    fn further_commands(&self) -> &[(NodeId, Message)] {
        &self.further
    }

    fn may_repeat(&self, nth: u16) -> bool {
        let command = self.commands.get(usize::from(nth));
        self.repeats && command.is_some_and(|(_, message)| message.get::<Submit>().is_some())
    }

    fn most_further_commands(&self) -> usize {
        self.most_further
    }
}

impl System {
    pub fn glance(&self, id: NodeId, node: &NodeOf<Self>) -> Glance {
        self.members[id.index()].actor.glance(id, node)
    }
}

/// Collects the reports of all nodes into one score.
pub fn score(world: &World) -> Score {
    score_with_basis(world).0
}

/// Returns the [`score`], and whether it rests on the nodes alone: not on the time that a timer has left, nor on the
/// content of a message in flight.
pub fn score_with_basis(world: &World) -> (Score, bool) {
    let under_way = world.network().flights().next().is_some();
    let mut score = Score { under_way, ..Score::default() };
    let mut reads_time = false;
    for (id, node) in world.nodes() {
        reads_time |=
            world.protocol().members[id.index()].actor.report_by_time(id, node, &mut score);
    }
    let reads_messages = under_way && score.books.drift() != Cents(0);
    if reads_messages {
        for (id, node) in world.nodes() {
            let actor = &world.protocol().members[id.index()].actor;
            for (_, flight) in world.network().flights().filter(|(at, _)| at.to == id) {
                actor.report_arriving(id, node, &flight.message, &mut score);
            }
        }
    }
    (score, !reads_time && !reads_messages)
}
