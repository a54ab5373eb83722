//! The Redis server for programs. Any key can be a lock: the worker that created it with `NX` or a script is its
//! holder.

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item};
use faultline_arenas::ledger::{Claim, Claimed, PaymentId, Score};
use faultline_arenas::lock::{cards, event};
use faultline_arenas::program::call::Channel;
use faultline_kernel::services::redis::{Effects, Key, Keyspace, Reply, Request, Session, key_in};
use faultline_kernel::{Clock, NodeId, Rare, Rule, rule};
use litemap::LiteMap;

use super::gap;
use super::host::BEGINNING;
use super::wire::{Command, LockChange, Replied, clipped};
use crate::lock::redis_server::{
    self, Expiries, Persistence, Stored, Timer, WallClock, append, fsync,
};

pub(super) struct Redis {
    pub persistence: Persistence,
    /// Whether the server knows the time of day, which `EXPIREAT` and its like need.
    pub has_clock: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    keyspace: Keyspace,
    /// The keys that are locks, who has them, and for which order.
    holders: Vec<(Key, NodeId, PaymentId)>,
    /// The connections that watch keys or are inside `MULTI`.
    sessions: LiteMap<(NodeId, Channel), Session>,
    has_gap: bool,
}

type Context<'a, 'w> = Cx<'a, 'w, Redis>;

impl Actor for Redis {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        let clock = self.has_clock.then(|| WallClock::showing(BEGINNING as u64 * 1_000));
        Stored { clock: Rare(clock), ..Stored::default() }
    }

    /// Loads the append-only file. The keys' TTLs kept running while Redis was down.
    fn boot(&self, cx: &mut Context) -> Memory {
        let disk = cx.disk().clone();
        for (key, left) in disk.deadlines() {
            cx.set_timer(Timer::Expiry(key.clone()), left);
        }
        Memory { keyspace: disk.keyspace, ..Memory::default() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        // Ignore commands after a gap: the run is meaningless, and each retry would use up a Lua script's whole budget
        // again.
        match message.get::<Command>() {
            Some(command) if !memory.has_gap => rule!(self.execute(memory, from, command, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Expiry(key) => rule!(self.expire(memory, &key, cx)),
            _ => rule!(fsync(cx)),
        }
    }

    fn clock(&self, timer: &Timer) -> Clock {
        redis_server::clock(timer)
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let left = |key: &Key| node.remaining(&Timer::Expiry(key.clone()));
        let memory = node.memory.map(|memory| Stored::of(&memory.keyspace, left).glance());
        Glance::of(memory.into_iter().flatten(), node.disk.glance())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let keyspace = node.memory.map_or(&node.disk.keyspace, |memory| &memory.keyspace);
        let lock = node.memory.and_then(|memory| memory.holders.first());
        let mut items = Vec::new();
        if let Some((key, holder, _)) = lock {
            let left = node.remaining(&Timer::Expiry(key.clone()));
            let note = left.is_none().then(|| cards::NEVER_EXPIRES.into());
            items.push(cards::lock(Some(*holder), left, note));
        } else if node.memory.is_some() && keyspace.is_empty() {
            // A program may use any key as its lock, so only an empty Redis is surely free.
            items.push(cards::lock(None, None, None));
        }
        let others = keyspace.iter().filter(|(key, _)| lock.is_none_or(|lock| lock.0 != **key));
        items.extend(
            others.take(2).map(|(key, value)| Item::fact(clipped(key, 14), clipped(value, 8))),
        );
        cards::server(node.memory.is_some(), items)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let holders = node.memory.into_iter().flat_map(|memory| &memory.holders);
        score.claims.extend(node.memory.filter(|it| it.has_gap).map(|_| gap::claim(node.id)));
        for &(_, whose, _) in holders {
            score.claims.push(Claim { lane: node.id, kind: Claimed::OnRecord, whose });
            // While Redis has the key, nobody else can take it.
            score.claims.push(Claim { lane: whose, kind: Claimed::Held, whose });
        }
    }
}

impl Redis {
    fn execute(&self, memory: &mut Memory, from: NodeId, command: &Command, cx: &mut Context) {
        // First expire the locks whose TTL ends at this moment.
        let left = |key: &Key| cx.remaining(Timer::Expiry(key.clone()));
        let locks = memory.holders.iter().map(|(key, ..)| key);
        let ended = locks.filter(|key| left(key).is_some_and(|left| left.as_ms() == 0));
        for key in ended.cloned().collect::<Vec<_>>() {
            cx.cancel_timer(Timer::Expiry(key.clone()));
            self.expire(memory, &key, cx);
        }
        let Command { tag, db, order, .. } = *command;
        let mut replied =
            Replied { tag, replies: Vec::new(), continues: false, expires: false, lock: None };
        let known = memory.sessions.remove(&(from, tag.channel));
        let Some(mut session) = (if command.continues { known } else { Some(Session::default()) })
        else {
            return cx.send(from, replied);
        };
        let wanted = command.requests.iter().find_map(lock_wanted).map(|key| key_in(db, &key));
        let wanted = wanted.filter(|key| !has(&memory.keyspace, key));
        for request in &command.requests {
            let mut deadlines = Expiries { cx, due: &mut Vec::new() };
            let (reply, effects) =
                session.perform(db, &mut memory.keyspace, &mut deadlines, request);
            self.append(memory, &effects, cx);
            replied.replies.push(reply);
        }
        if let Some(what) = replied.replies.iter().find_map(Reply::gap) {
            memory.has_gap = true;
            return gap::tell(command.line, what, cx);
        }
        let mut words = command.requests.iter().flat_map(Request::arguments);
        replied.expires = words.any(|word| cx.is_set(Timer::Expiry(key_in(db, word))));
        replied.continues = !session.is_idle();
        if replied.continues {
            memory.sessions.insert((from, tag.channel), session);
        }

        while let Some(at) = memory.holders.iter().position(|it| !has(&memory.keyspace, &it.0)) {
            let (_, holder, order) = memory.holders.remove(at);
            cx.happens(event::DELETES.of([order.into(), holder.into()]));
            replied.lock = Some(LockChange::Deleted(holder));
        }
        if let Some(key) = wanted.filter(|key| has(&memory.keyspace, key)) {
            memory.holders.push((key, from, order));
            cx.happens(event::GRANTS.of([order.into(), from.into()]));
            replied.lock = Some(LockChange::Taken);
        }
        cx.send(from, replied);
    }

    fn expire(&self, memory: &mut Memory, key: &Key, cx: &mut Context) {
        if !memory.keyspace.expire(key) {
            return;
        }
        self.append(memory, &Effects::of_expiry(key), cx);
        if let Some(at) = memory.holders.iter().position(|(lock, ..)| lock == key) {
            let (.., order) = memory.holders.remove(at);
            cx.happens(event::EXPIRES.of([order.into()]));
        }
    }

    /// Tells the watching connections and the append-only file of a change.
    fn append(&self, memory: &mut Memory, effects: &Effects, cx: &mut Context) {
        memory.sessions.iter_mut().for_each(|(_, session)| session.notice(effects));
        let stored = |cx: &Context| Stored {
            clock: cx.disk().clock,
            ..Stored::of(&memory.keyspace, |key| cx.remaining(Timer::Expiry(key.clone())))
        };
        append(self.persistence, effects, stored, cx);
    }
}

fn has(keyspace: &Keyspace, key: &Key) -> bool {
    keyspace.iter().any(|(known, _)| known == key)
}

/// Returns the key that a request may take as a lock: that of `SET … NX` or `SETNX`, or the first key of a script.
fn lock_wanted(request: &Request) -> Option<Key> {
    let words = request.arguments();
    let is = |word: &[u8], name: &[u8]| word.eq_ignore_ascii_case(name);
    let name = words.first()?;
    let at = if is(name, b"SETNX")
        || is(name, b"SET") && words.iter().skip(3).any(|word| is(word, b"NX"))
    {
        1
    } else if is(name, b"EVAL") || is(name, b"EVALSHA") {
        3
    } else {
        return None;
    };
    words.get(at).cloned()
}
