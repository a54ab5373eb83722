//! The card of a Redis: the lock’s key and value, its lease, and the counter of fencing tokens.

use faultline_arenas::actor::Seen;
use faultline_arenas::card::{Card, Item};
use faultline_arenas::lock::{ORDER, cards};
use faultline_arenas::wording::Phrase;
use faultline_kernel::services::redis::{Key, Keyspace};
use faultline_kernel::{Span, phrase};

use super::{Redis, RedisNode, Timer, holder, lock_key};

/// Shows the keys in memory, or those in the append-only file while Redis is down.
pub(crate) fn card(redis: Option<&Redis>, node: &Seen<impl RedisNode>) -> Card {
    let key = Key::from(lock_key(ORDER));
    let items = match redis {
        Some(redis) => {
            let due = redis.due.contains(&key).then_some(Span::ZERO);
            items(&redis.keyspace, &key, node.remaining(&Timer::Expiry(key.clone())).or(due))
        }
        None if node.disk.keyspace.is_empty() => Vec::new(),
        None => items(&node.disk.keyspace, &key, node.disk.left(&key)),
    };
    let status = redis.and_then(|redis| entry(&redis.keyspace, &key));
    Card { status, ..cards::server(redis.is_some(), items) }
}

/// Prints a key that exists, with its value unless that is a hash.
fn entry(keyspace: &Keyspace, key: &Key) -> Option<Phrase> {
    match keyspace.get(key) {
        Some(value) => Some(format!("{key} = {value}").into()),
        None => holder(keyspace).map(|_| key.into()),
    }
}

fn items(keyspace: &Keyspace, lock: &Key, left: Option<Span>) -> Vec<Item> {
    let holder = holder(keyspace);
    let note = match keyspace.hash(lock) {
        Some([(_, count), ..]) => Some(phrase!("count {}", "计数 {}", count)),
        _ => (holder.is_some() && left.is_none()).then(|| cards::NEVER_EXPIRES.into()),
    };
    let mut items = vec![cards::lock(holder, left, note)];
    // Clients use different names for the token counter, but it is always the only key besides the lock.
    let counter = keyspace.iter().find(|(key, _)| *key != lock);
    items.extend(counter.map(|(_, last)| Item::token(cards::LAST_GIVEN, last)));
    items
}
