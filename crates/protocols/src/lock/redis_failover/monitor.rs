//! The monitor tells clients which server is the master, and promotes the replica when the master is
//! silent.
//!
//! It stands for a single Redis Sentinel, which clients ask before they connect (Redis manual, "Guidelines
//! for Redis clients with support for Redis Sentinel"). Sentinel pings the master once a second. Here the
//! monitor does so when a client asks for the master, which makes no difference to that client. Not
//! modelled: several Sentinels and their votes.

use faultline_arenas::actor::{self, Actor, Cx, Seen};
use faultline_arenas::card::Machine;
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};

use super::wire::{Message, SERVERS};
use crate::lock::redis_server::{self, Call, Timer};

#[derive(Clone, Copy, Debug)]
pub(super) struct Monitor {
    /// How long the master may be silent before the monitor promotes the replica.
    pub down_after: Span,
}

/// What Sentinel keeps in its configuration file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    /// The master's index among the servers, from 0.
    master: u8,
    /// Whether the other server was the master before, and does not know yet that it is a replica now.
    deposed: bool,
}

impl Dated for Memory {}

impl Actor for Monitor {
    type Memory = Memory;
    type Disk = Memory;
    type Timer = Timer;

    fn new_disk(&self) -> Memory {
        Memory::default()
    }

    fn boot(&self, cx: &mut Cx<Self>) -> Memory {
        *cx.disk()
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        if let Some(redis_server::Message::Request { call, .. }) = message.get() {
            return rule!(self.tell_master(memory, from, *call, cx));
        }
        match message.get() {
            Some(Message::Pong) => rule!(on_pong(cx)),
            Some(Message::Leading) => rule!(switch_master(memory, from, cx)),
            Some(Message::Following) => rule!(on_following(memory, from, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, _: Timer, cx: &mut Cx<Self>) -> Rule {
        rule!(promote(memory, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let master = |memory: &Memory| SERVERS[usize::from(memory.master % 2)];
        let row = node.memory.map(|it| Row::new(Text::new("master", "主节点"), master(it)));
        Glance::of(row, [])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Monitor {
    /// Tells a client which server is the master, and checks that the master is alive.
    fn tell_master(&self, memory: &mut Memory, client: NodeId, call: Call, cx: &mut Cx<Self>) {
        cx.send(client, Message::MasterIs { call, master: memory.master });
        if !cx.is_set(Timer::Down) {
            cx.set_timer(Timer::Down, self.down_after);
            cx.send(cx.server(memory.master), Message::Ping);
        }
        if memory.deposed {
            depose(memory, cx);
        }
    }
}

fn depose(memory: &Memory, cx: &mut Cx<Monitor>) {
    cx.send(cx.server(1 - memory.master), Message::Follow(memory.master));
}

/// Promotes the replica, because the master has been silent for too long. The monitor cannot tell whether the master is
/// dead, slow or unreachable. A former master is promoted only after it has become a replica.
fn promote(memory: &Memory, cx: &mut Cx<Monitor>) {
    if !memory.deposed {
        cx.send(cx.server(1 - memory.master), Message::Lead);
    }
}

fn switch_master(memory: &mut Memory, from: NodeId, cx: &mut Cx<Monitor>) {
    if from == cx.server(1 - memory.master) {
        *memory = Memory { master: 1 - memory.master, deposed: true };
        cx.save(*memory);
        depose(memory, cx);
    }
}

/// Records that the former master is now a replica.
fn on_following(memory: &mut Memory, from: NodeId, cx: &mut Cx<Monitor>) {
    memory.deposed &= from != cx.server(1 - memory.master);
    cx.save(*memory);
}

/// Cancels the failover timer, because the master has answered.
fn on_pong(cx: &mut Cx<Monitor>) {
    cx.cancel_timer(Timer::Down);
}
