//! Redis as a node, for the locks that a recipe takes outside the database. A crash empties it.
//!
//! A client that finds a lock taken is notified when it is free, as with Redisson's subscription.

use faultline_kernel::services::redis::{Deadlines, Key, Keyspace, Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, phrase, rule};

use super::event;
use super::wire::Locking;
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, LockState, Stamp};
use crate::wording::{Timed, TimerWords};
use crate::{Glance, Row};

pub(super) struct Redis;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    keyspace: Keyspace,
    waiting: Vec<(Key, NodeId)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Expires(Key);

impl Timed for Expires {
    fn words(&self) -> TimerWords {
        // A lock's name in SQL may contain spaces, but a timer's name in a script may not.
        let name = self.0.to_string().replace(|it: char| !it.is_ascii_alphanumeric(), "-");
        TimerWords::new(
            "expires-",
            Text::new("{} expires", "{} 过期"),
            Text::new("{} expires at {it}", "{it}上的 {} 过期"),
        )
        .of(name.to_ascii_lowercase())
        .ends_lease()
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Redis>;

impl Actor for Redis {
    type Memory = Memory;
    type Disk = ();
    type Timer = Expires;

    fn new_disk(&self) {}

    fn boot(&self, _: &mut Context) -> Memory {
        Memory::default()
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(
                Locking::Lock(attempt, name, request) | Locking::Unlock(attempt, name, request),
            ) => {
                rule!(execute_command(memory, (from, *attempt), name.clone().into(), request, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, Expires(key): Expires, cx: &mut Context) -> Rule {
        rule!(expire(memory, &key, cx))
    }

    fn clock(&self, _: &Expires) -> Clock {
        Clock::Wall
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let keys = node.memory.into_iter().flat_map(|it| it.keyspace.iter());
        Glance::of(keys.map(|(key, value)| Row::new(key, value)), [])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Some(memory) = node.memory else { return Card::default() };
        let lock = |(key, _): (&Key, _)| LockState {
            name: None,
            holder: memory.holder(key),
            left: node.remaining(&Expires(key.clone())),
            note: Some(key.into()),
            waiting: memory.waiting.iter().filter(|it| it.0 == *key).map(|it| it.1).collect(),
        };
        let mut locks: Vec<LockState> = memory.keyspace.iter().map(lock).collect();
        locks.resize(locks.len().max(1), LockState::default());
        let holder = if let [only] = &locks[..] { only.holder.map(super::app_name) } else { None };
        let card = Card::of(locks.into_iter().map(Item::Lock), []);
        match holder {
            Some(name) => {
                card.bar(Stamp::Open, phrase!("held by {}", "{} 持有", &name), name.into())
            }
            None => card,
        }
    }
}

impl Memory {
    /// Lists the names of the locks, each with its holder.
    pub(super) fn locks(&self) -> Vec<(String, NodeId)> {
        self.keyspace
            .iter()
            .filter_map(|(key, _)| Some((key.to_string(), self.holder(key)?)))
            .collect()
    }

    /// Returns the lock's holder, parsed from a value such as `app-a:1`.
    fn holder(&self, key: &Key) -> Option<NodeId> {
        let letter = self.keyspace.get(key)?.strip_prefix(b"app-")?.first()?;
        letter.checked_sub(b'a').map(NodeId)
    }

    /// Notifies the servers that wait for a lock, if the lock is free.
    fn wake(&mut self, key: &Key, cx: &mut Context) {
        if self.holder(key).is_none() {
            for (_, app) in self.waiting.extract_if(.., |it| it.0 == *key) {
                cx.send(app, Locking::Free);
            }
        }
    }
}

fn execute_command(
    memory: &mut Memory,
    (app, attempt): (NodeId, u8),
    key: Key,
    request: &Request,
    cx: &mut Context,
) {
    let reply = memory.keyspace.execute(&mut Timers(cx), request);
    memory.waiting.retain(|it| it.1 != app);
    if reply == Reply::NIL {
        memory.waiting.push((key.clone(), app));
    }
    cx.send(app, Locking::Reply(attempt, reply));
    memory.wake(&key, cx);
}

fn expire(memory: &mut Memory, key: &Key, cx: &mut Context) {
    if let Some(holder) = memory.holder(key) {
        cx.happens(event::EXPIRES.of([holder.into()]));
    }
    memory.keyspace.expire(key);
    memory.wake(key, cx);
}

/// An adapter that keeps the expiry times of keys as the node's timers.
struct Timers<'c, 'a, 'w>(&'c mut Context<'a, 'w>);

impl Deadlines for Timers<'_, '_, '_> {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        self.0.remaining(Expires(key.clone())).map(Span::as_ms)
    }

    fn set(&mut self, key: &Key, ms: u64) {
        self.0.set_timer(Expires(key.clone()), Span::ms(ms));
    }

    fn clear(&mut self, key: &Key) {
        self.0.cancel_timer(Expires(key.clone()));
    }

    fn unix_ms(&self) -> Option<u64> {
        None
    }
}
