//! Master and replica: two Redis servers that replicate.
//!
//! The logic is in the service's `Replication`; this file adds the connections and timers. The acknowledgement that a
//! replica sends every second is not modelled: only `WAIT` needs acknowledgements here, and it requests them.

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, Stamp};
use faultline_arenas::ledger::Score;
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::redis::replication::{
    Address, Administration, Asked, Link, Replication, Resync,
};
use faultline_kernel::services::redis::{Bytes, Effects, Key, Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, phrase, rule, sorted};
use litemap::LiteMap;

use super::wire::{Message, Replicate, SERVERS, StreamPosition};
use crate::lock::record;
use crate::lock::redis_server::{self, Call, Expiries, Persistence, Redis, Stored, Timer, fsync};

/// An arbitrary Unix time in milliseconds, used to compute the size of replicated commands. Only its
/// number of digits matters, which is the same for all present-day dates.
const SOME_DAY: u64 = 1_700_000_000_000;

/// `repl-timeout`: how long a replica waits for the answer to `PSYNC`.
const HANDSHAKE_TIMEOUT: Span = Span::s(60);

const ROLE: Text = Text::new("role", "角色");

type Cx<'a, 'w> = actor::Cx<'a, 'w, Server>;

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub persistence: Persistence,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ServerState {
    redis: Redis,
    part: Replication<NodeId, (NodeId, Call)>,
    /// The replication offset after each client's last command, which the master needs for `WAIT`.
    ends: LiteMap<NodeId, u64>,
}

impl Actor for Server {
    type Memory = ServerState;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored::default()
    }

    /// Starts the server. At first, the second server is a synchronised replica of the first. After a restart, a server
    /// has lost its replication state, and knows only from its configuration whether it is the replica.
    fn boot(&self, cx: &mut Cx) -> ServerState {
        let disk = cx.disk().clone();
        let other = other(cx);
        let redis = Redis::start(&disk, cx);
        let part = Replication::new(SERVERS[1 - usize::from(other)], 0);
        let mut member = ServerState { redis, part, ends: LiteMap::new() };
        let part = &mut member.part;
        let follows = if disk.began { disk.follows } else { other == 0 };
        member.redis.is_replica = follows;
        if follows {
            part.follow(address(other));
        }
        if disk.began {
            cx.send(cx.server(other), Message::Closed);
            if follows {
                member.ask_to_go_on(cx.server(other), cx);
            }
        } else if follows {
            part.on_full_resync(SERVERS[usize::from(other)].into(), 0);
            part.on_synced();
        } else {
            part.psync(cx.server(other), b"?", -1);
            part.on_ack(&cx.server(other), 0);
        }
        cx.save(Stored { began: true, follows, ..disk });
        member
    }

    fn on_message(
        &self,
        member: &mut ServerState,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> Rule {
        let persistence = self.persistence;
        if let Some(redis_server::Message::Request { call, request }) = message.get() {
            // On a replica, `WAIT` falls through to `execute`, which replies with an error.
            return match Asked::of(request, member.redis.is_replica) {
                Asked::Administration(Administration::Wait { replicas, timeout_ms }) => {
                    rule!(member.wait(from, *call, replicas, timeout_ms, cx))
                }
                _ => rule!(member.execute(persistence, from, *call, request, cx)),
            };
        }
        let Some(message) = message.get() else { return Rule("ignore") };
        let of_my_master = member.redis.is_replica && from == cx.server(other(cx));
        match message {
            Message::Replicate(Replicate { position, .. }) | Message::GetAck(position)
                if of_my_master && !member.is_next(position) =>
            {
                rule!(member.reconnect(from, cx))
            }
            Message::Replicate(changes) if of_my_master => {
                rule!(member.replay(persistence, changes, cx))
            }
            Message::GetAck(position) if of_my_master => {
                rule!(member.acknowledge(position, from, cx))
            }
            Message::FullResync(id, offset, stored) if of_my_master => {
                rule!(member.on_full_resync(persistence, (id, *offset), stored, from, cx))
            }
            Message::Continue(id) if of_my_master => rule!(member.on_continue(id, cx)),
            Message::Ack(offset) => rule!(member.on_ack(from, *offset, cx)),
            Message::Psync(id, offset) if !member.redis.is_replica => {
                rule!(member.psync(from, id, *offset, cx))
            }
            Message::Closed => rule!(member.on_closed(from, cx)),
            Message::Ping => rule!(ping(from, cx)),
            Message::Follow(_) => rule!(member.follow(persistence, from, cx)),
            Message::Lead => rule!(member.lead(persistence, from, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, member: &mut ServerState, timer: Timer, cx: &mut Cx) -> Rule {
        match timer {
            Timer::Expiry(key) if member.redis.is_replica => rule!(member.keep_due_key(key)),
            Timer::Expiry(key) => rule!(member.expire_key(self.persistence, &key, cx)),
            Timer::Wait(client) => rule!(member.end_wait(client, cx)),
            Timer::Down => rule!(member.reconnect(cx.server(other(cx)), cx)),
            _ => rule!(fsync(cx)),
        }
    }

    fn clock(&self, timer: &Timer) -> Clock {
        redis_server::clock(timer)
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let memory = node.memory.map(|member| {
            let role = role(member.redis.is_replica);
            let offset = Text::new("replication offset", "复制偏移量");
            let rows = [Row::new(ROLE, role), Row::new(offset, member.part.offset())];
            rows.into_iter().chain(member.redis.glance(node))
        });
        Glance::of(memory.into_iter().flatten(), node.disk.glance())
    }

    fn remark(&self, node: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        let is_promotion = step.rule == Some("lead")
            && step.changes.iter().any(|change| change.label == ROLE.into());
        if !is_promotion {
            return None;
        }
        let (value, stamp) = match node.memory?.redis.holder() {
            Some(_) => (phrase!("had the lock", "当时有锁"), Stamp::Done),
            None => (phrase!("had no lock", "当时没有锁"), Stamp::Open),
        };
        Some(Remark::lasting(phrase!("promoted", "升为主节点"), value, stamp))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let redis = node.memory.map(|member| &member.redis);
        let card = redis_server::card(redis, node)
            .role(role(redis.map_or(node.disk.follows, |it| it.is_replica)));
        if redis.is_some_and(|redis| redis.is_replica && redis.holder().is_none()) {
            return card.bar(
                Stamp::Open,
                phrase!("replica: has no lock", "从节点：没有锁"),
                role(true).into(),
            );
        }
        card
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let holder = node.memory.and_then(|member| member.redis.holder());
        record::report(node.id, holder, score);
    }
}

fn role(is_replica: bool) -> Text {
    if is_replica { Text::new("replica", "从节点") } else { Text::new("master", "主节点") }
}

/// Returns the index of the other Redis server: 0 or 1.
fn other(cx: &Cx) -> u8 {
    u8::from(cx.me() == cx.server(0))
}

impl ServerState {
    /// Executes a request, tells the replica what it changed, and replies without waiting for it.
    fn execute(
        &mut self,
        persistence: Persistence,
        from: NodeId,
        call: Call,
        request: &Request,
        cx: &mut Cx,
    ) {
        let reply = if self.redis.is_replica {
            let Redis { keyspace, due, .. } = &mut self.redis;
            keyspace.read(&mut Expiries { cx, due }, request)
        } else {
            let (reply, effects) = self.redis.perform(persistence, request, cx);
            self.tell(&effects, cx);
            reply
        };
        self.ends.insert(from, self.part.offset());
        send_reply(from, call, reply, cx);
    }

    /// Deletes an expired key on the master, and replicates the deletion.
    fn expire_key(&mut self, persistence: Persistence, key: &Key, cx: &mut Cx) {
        let effects = self.redis.expire_key(persistence, key, cx);
        self.tell(&effects, cx);
    }

    /// Marks a key as expired on the replica. The key stays until the master deletes it.
    fn keep_due_key(&mut self, key: Key) {
        self.redis.due.push(key);
        sorted::sort(&mut self.redis.due);
    }

    fn tell(&mut self, effects: &Effects, cx: &mut Cx) {
        let after = self.part.offset();
        let position =
            StreamPosition { after, bytes: self.part.tell(effects, SOME_DAY).len() as u64 };
        if position.bytes > 0 {
            for &replica in self.part.replicas() {
                cx.send(replica, Message::Replicate(Replicate::of(effects, position)));
            }
        }
    }

    /// Handles `WAIT` on the master: delays the reply until enough replicas have acknowledged the
    /// client's last command.
    fn wait(&mut self, from: NodeId, call: Call, replicas: i64, timeout_ms: u64, cx: &mut Cx) {
        // A restarted server knows no command of this connection. The connection is gone as well, so
        // nobody answers.
        let Some(&end) = self.ends.get(&from) else { return };
        if let Some(count) = self.part.wait((from, call), end, replicas) {
            send_reply(from, call, Reply::Integer(count), cx);
            return;
        }
        if timeout_ms > 0 {
            cx.set_timer(Timer::Wait(from), Span::ms(timeout_ms.min(Span::LONGEST.as_ms())));
        }
        let after = self.part.offset();
        let position = StreamPosition { after, bytes: self.part.ask_for_acks().len() as u64 };
        for &replica in self.part.replicas() {
            cx.send(replica, Message::GetAck(position));
        }
    }

    /// Ends a `WAIT` that has timed out, and tells the client how many replicas have acknowledged its last command.
    fn end_wait(&mut self, client: NodeId, cx: &mut Cx) {
        if let Some(((_, call), count)) = self.part.time_out(|(waiting, _)| *waiting == client) {
            send_reply(client, call, Reply::Integer(count), cx);
        }
    }

    fn is_next(&self, position: &StreamPosition) -> bool {
        self.part.link() == Some(Link::Connected) && self.part.offset() == position.after
    }

    /// Reconnects the replica to its master, and asks for the changes that it has missed.
    fn reconnect(&mut self, master: NodeId, cx: &mut Cx) {
        self.part.lose_master();
        self.ask_to_go_on(master, cx);
    }

    fn ask_to_go_on(&self, master: NodeId, cx: &mut Cx) {
        let (id, offset) = self.part.resume();
        cx.send(master, Message::Psync(id, offset));
        cx.set_timer(Timer::Down, HANDSHAKE_TIMEOUT);
    }

    /// Applies the master's changes on the replica.
    fn replay(&mut self, persistence: Persistence, changes: &Replicate, cx: &mut Cx) {
        self.part.hear_bytes(changes.position.bytes);
        let effects = changes.effects();
        let Redis { keyspace, due, .. } = &mut self.redis;
        keyspace.replay(&mut Expiries { cx, due }, &effects);
        self.redis.append(persistence, &effects, cx);
    }

    /// Sends the replica's offset to the master. The offset does not yet include the `GETACK` that asked for it.
    fn acknowledge(&mut self, position: &StreamPosition, master: NodeId, cx: &mut Cx) {
        cx.send(master, Message::Ack(self.part.offset()));
        self.part.hear_bytes(position.bytes);
    }

    /// Replaces all of the replica's data with the master's snapshot.
    fn on_full_resync(
        &mut self,
        persistence: Persistence,
        (id, offset): (&Bytes, u64),
        stored: &Stored,
        master: NodeId,
        cx: &mut Cx,
    ) {
        cx.cancel_timer(Timer::Down);
        self.redis.load(stored, cx);
        cx.save(persistence.kept(self.redis.stored(cx)));
        self.redis.due.clear();
        self.part.on_full_resync(id.clone(), offset);
        self.part.on_synced();
        cx.send(master, Message::Ack(offset));
    }

    /// Resumes replication without a snapshot, since the replica has missed nothing.
    fn on_continue(&mut self, id: &Bytes, cx: &mut Cx) {
        cx.cancel_timer(Timer::Down);
        self.part.on_continue(id.clone());
    }

    /// Records a replica's offset on the master, and answers each `WAIT` that is now satisfied.
    fn on_ack(&mut self, replica: NodeId, offset: u64, cx: &mut Cx) {
        for ((client, call), count) in self.part.on_ack(&replica, offset) {
            cx.cancel_timer(Timer::Wait(client));
            send_reply(client, call, Reply::Integer(count), cx);
        }
    }

    /// Answers a replica's `PSYNC`: lets it continue from its offset, or sends it a full snapshot.
    fn psync(&mut self, replica: NodeId, id: &Bytes, offset: u64, cx: &mut Cx) {
        let offset = i64::try_from(offset).unwrap_or(-1);
        let answer = match self.part.psync(replica, id, offset) {
            Resync::Full { id, offset } => Message::FullResync(id, offset, self.redis.stored(cx)),
            Resync::Continue { id, .. } => Message::Continue(id),
        };
        cx.send(replica, answer);
    }

    /// Drops the connection to the other server, which has restarted. A replica then reconnects.
    fn on_closed(&mut self, other: NodeId, cx: &mut Cx) {
        self.part.lose_replica(&other);
        if self.redis.is_replica {
            self.reconnect(other, cx);
        }
    }

    /// Handles `REPLICAOF`: becomes a replica of the other server. Data that only this server has will be lost.
    fn follow(&mut self, persistence: Persistence, monitor: NodeId, cx: &mut Cx) {
        if self.redis.is_replica {
            return cx.send(monitor, Message::Following);
        }
        self.redis.is_replica = true;
        cx.save(persistence.kept(self.redis.stored(cx)));
        cx.send(monitor, Message::Following);
        let other = other(cx);
        for (client, call) in self.part.follow(address(other)) {
            cx.cancel_timer(Timer::Wait(client));
            let text = "UNBLOCKED force unblock from blocking operation, instance state changed \
                        (master -> replica?)";
            send_reply(client, call, Reply::Error(text.into()), cx);
        }
        self.ends.clear();
        self.ask_to_go_on(cx.server(other), cx);
    }

    /// Handles `REPLICAOF NO ONE`: becomes the master with its current data, and deletes the expired keys.
    fn lead(&mut self, persistence: Persistence, monitor: NodeId, cx: &mut Cx) {
        cx.cancel_timer(Timer::Down);
        self.redis.is_replica = false;
        self.part.lead(SERVERS[1 - usize::from(other(cx))]);
        for key in std::mem::take(&mut self.redis.due) {
            self.redis.keyspace.expire(&key);
        }
        cx.save(persistence.kept(self.redis.stored(cx)));
        cx.send(monitor, Message::Leading);
    }
}

fn address(server: u8) -> Address {
    Address { host: Bytes::from(SERVERS[usize::from(server)]), port: 6379 }
}

fn send_reply(to: NodeId, call: Call, reply: Reply, cx: &mut Cx) {
    cx.send(to, redis_server::Message::Reply { call, reply });
}

/// Tells the monitor that this server is alive.
fn ping(monitor: NodeId, cx: &mut Cx) {
    cx.send(monitor, Message::Pong);
}
