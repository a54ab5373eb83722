//! A Redis server as a node of the arena, and its client, for every lock that is kept in Redis.
//! Requests and replies are messages; times to live are timers.

mod card;
mod client;
mod stored;
mod wire;

use faultline_arenas::actor::{self, Actor, Cx, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::{ORDER, worker_of};
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::redis::channels::Channels;
use faultline_kernel::services::redis::{Deadlines, Effects, Key, Keyspace, Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, rule};

use super::record;
pub(super) use card::card;
pub(crate) use client::{
    Acquire, Client, KeyLock, WAITS_FOR_REDIS, delete_own, is_granted, on_late_reply,
};
pub(crate) use stored::{
    Durability, FSYNC_ALWAYS, FSYNC_EVERYSEC, FSYNC_NO, NO_FILE, PERSISTENCE, Persistence, Stored,
    WallClock,
};
pub(crate) use wire::{Ask, Call, Message, Timer, hold, lock_key};

/// A standalone Redis server, without replication.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Server {
    pub persistence: Persistence,
    /// The clock that measures times to live. Real Redis uses the wall clock.
    pub clock: Clock,
    /// How long the server ignores requests after a restart, if at all, so that any lease that it forgot can expire.
    pub stays_away: Option<Span>,
}

impl Actor for Server {
    type Memory = Redis;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored::default()
    }

    fn boot(&self, cx: &mut Cx<Self>) -> Redis {
        let disk = cx.disk().clone();
        let redis = Redis::start(&disk, cx);
        if !disk.began {
            cx.save(Stored { began: true, ..disk });
        } else if let Some(away) = self.stays_away {
            cx.set_timer(Timer::Rejoin, away);
        }
        redis
    }

    fn on_message(
        &self,
        redis: &mut Redis,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        match message.get() {
            _ if cx.is_set(Timer::Rejoin) => rule!(keep_away()),
            Some(Message::Request { call, request }) => {
                rule!(self.execute(redis, from, *call, request, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, redis: &mut Redis, timer: Timer, cx: &mut Cx<Self>) -> Rule {
        match timer {
            Timer::Expiry(key) => rule!(redis.expire_key(self.persistence, &key, cx)),
            Timer::Fsync => rule!(fsync(cx)),
            _ => rule!(rejoin()),
        }
    }

    fn clock(&self, timer: &Timer) -> Clock {
        if self.clock == Clock::Wall { clock(timer) } else { Clock::Monotonic }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let memory = node.memory.map(|redis| redis.glance(node));
        Glance::of(memory.into_iter().flatten(), node.disk.glance())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let card = card(node.memory, node);
        match node.remaining(&Timer::Rejoin) {
            Some(_) => card.status(Text::new("stays silent", "暂不响应")),
            None => card,
        }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        record::report(node.id, node.memory.and_then(Redis::holder), score);
    }
}

impl Server {
    fn execute(
        &self,
        redis: &mut Redis,
        from: NodeId,
        call: Call,
        request: &Request,
        cx: &mut Cx<Self>,
    ) {
        let reply = redis.channels.answer(from, request).unwrap_or_else(|| {
            let (reply, effects) = redis.perform(self.persistence, request, cx);
            for (subscriber, message) in redis.channels.deliver(&effects) {
                cx.send(subscriber, Message::Published(message));
            }
            reply
        });
        cx.send(from, Message::Reply { call, reply });
    }
}

/// Drops a request. After a crash, the server waits until every lease that it may have forgotten has expired.
fn keep_away() {}

/// Ends the wait after a restart: the server answers requests again.
fn rejoin() {}

/// Syncs the append-only file, which makes all earlier writes durable.
pub(crate) fn fsync(cx: &mut Cx<impl RedisNode>) {
    cx.sync();
}

/// Writes changes to the append-only file, if there is one. `stored` returns the file's new contents.
pub(crate) fn append<A: RedisNode>(
    persistence: Persistence,
    effects: &Effects,
    stored: impl FnOnce(&Cx<A>) -> Stored,
    cx: &mut Cx<A>,
) {
    if effects.is_empty() {
        return;
    }
    let Some(durability) = persistence.durability() else { return };
    let stored = stored(cx);
    cx.write(|disk| *disk = stored);
    match durability {
        Durability::AtOnce => cx.sync(),
        Durability::Within(delay) if !cx.is_set(Timer::Fsync) => {
            cx.set_timer(Timer::Fsync, delay);
        }
        Durability::Within(_) => {}
    }
}

/// Returns the clock that `timer` runs on. Redis measures times to live by the wall clock.
pub(crate) fn clock(timer: &Timer) -> Clock {
    match timer {
        Timer::Expiry(_) => Clock::Wall,
        _ => Clock::Monotonic,
    }
}

/// A node that runs a Redis server.
pub(crate) trait RedisNode: Actor<Disk = Stored, Timer = Timer> {}

impl<A: Actor<Disk = Stored, Timer = Timer>> RedisNode for A {}

/// What Redis keeps in memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Redis {
    pub keyspace: Keyspace,
    /// Whether this server is a replica, whose data only its master may change.
    pub is_replica: bool,
    /// The expired keys that a replica keeps until the master deletes them.
    pub due: Vec<Key>,
    pub channels: Channels<NodeId>,
}

impl Redis {
    /// Starts Redis with the data on `disk`. A key whose time to live ended while Redis was down expires at once.
    pub(crate) fn start(disk: &Stored, cx: &mut Cx<impl RedisNode>) -> Redis {
        let mut redis = Redis::default();
        redis.load(disk, cx);
        redis
    }

    /// Replaces all keys.
    pub(crate) fn load(&mut self, stored: &Stored, cx: &mut Cx<impl RedisNode>) {
        for (key, _) in self.keyspace.iter() {
            cx.cancel_timer(Timer::Expiry(key.clone()));
        }
        self.keyspace = stored.keyspace.clone();
        for (key, left) in stored.deadlines() {
            cx.set_timer(Timer::Expiry(key.clone()), left);
        }
    }

    /// Executes a request, and writes its changes to the append-only file.
    pub(crate) fn perform(
        &mut self,
        persistence: Persistence,
        request: &Request,
        cx: &mut Cx<impl RedisNode>,
    ) -> (Reply, Effects) {
        let before = self.holder();
        let (reply, effects) =
            self.keyspace.perform(&mut Expiries { cx, due: &mut self.due }, request);
        record::changes(before, self.holder(), cx);
        self.append(persistence, &effects, cx);
        (reply, effects)
    }

    /// Deletes a key whose time to live is over. Returns what that changed.
    pub(crate) fn expire_key(
        &mut self,
        persistence: Persistence,
        key: &Key,
        cx: &mut Cx<impl RedisNode>,
    ) -> Effects {
        let holder = self.holder();
        if !self.keyspace.expire(key) {
            return Effects::default();
        }
        holder.into_iter().for_each(|holder| record::expires(holder, cx));
        let effects = Effects::of_expiry(key);
        self.append(persistence, &effects, cx);
        effects
    }

    pub(crate) fn append(
        &self,
        persistence: Persistence,
        effects: &Effects,
        cx: &mut Cx<impl RedisNode>,
    ) {
        append(persistence, effects, |cx| self.stored(cx), cx);
    }

    /// Returns what the disk would hold if everything were written now.
    pub(crate) fn stored(&self, cx: &Cx<impl RedisNode>) -> Stored {
        let left = |key: &Key| {
            let left = cx.remaining(Timer::Expiry(key.clone()));
            left.or_else(|| self.due.contains(key).then_some(Span::ZERO))
        };
        Stored { began: true, follows: self.is_replica, ..Stored::of(&self.keyspace, left) }
    }

    pub(crate) fn holder(&self) -> Option<NodeId> {
        holder(&self.keyspace)
    }

    pub(crate) fn glance(&self, node: &Seen<impl RedisNode>) -> Vec<Row> {
        stored::rows(&self.keyspace, |key| node.remaining(&Timer::Expiry(key.clone())))
    }
}

fn holder(keyspace: &Keyspace) -> Option<NodeId> {
    let key = lock_key(ORDER);
    let owner = || Some(&keyspace.hash(key.as_bytes())?.first()?.0);
    worker_of(keyspace.get(key.as_bytes()).or_else(owner)?)
}

/// An adapter that keeps the deadlines of keys as the node's timers.
pub(crate) struct Expiries<'c, 'a, 'w, A> {
    pub cx: &'c mut Cx<'a, 'w, A>,
    pub due: &'c mut Vec<Key>,
}

impl<A: RedisNode> Deadlines for Expiries<'_, '_, '_, A> {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        let left = self.cx.remaining(Timer::Expiry(key.clone())).map(Span::as_ms);
        left.or_else(|| self.due.contains(key).then_some(0))
    }

    fn set(&mut self, key: &Key, ms: u64) {
        let span = Span::ms(ms.min(Span::LONGEST.as_ms()));
        self.due.retain(|due| due != key);
        self.cx.set_timer(Timer::Expiry(key.clone()), span);
    }

    fn clear(&mut self, key: &Key) {
        self.due.retain(|due| due != key);
        self.cx.cancel_timer(Timer::Expiry(key.clone()));
    }

    fn unix_ms(&self) -> Option<u64> {
        self.cx.disk().clock.0.map(WallClock::unix_ms)
    }
}
