//! A memcached server as a pure state machine: request in, reply out.
//!
//! # What it models
//! The classic commands that caches use, and the meta commands `mg`, `ms` and `md` with the flags that
//! **leases** and **serving stale values** need:
//! - on a miss, `N` makes an empty item and gives one client the right to fill it: it is told `W` (won), all
//!   others `Z` (already sent). Its `ms` with `C` is refused if the item has changed or gone in the meantime;
//! - `R` lets one client renew an item that will soon expire, while others still get it;
//! - `md` with `I` marks an item as stale instead of deleting it: clients get the old value with `X`, and one of
//!   them `W`.
//!
//! Source: memcached's `doc/protocol.txt`, and where that is silent the behaviour of memcached 1.6.18. Leases:
//! R. Nishtala et al., "Scaling Memcache at Facebook", 2013, section 3.2.1. `tests/fidelity/memcached/mod.rs`
//! compares all of it with a real server.
//!
//! # Time
//! A [`Cache`] stores no times. The caller provides [`Deadlines`], as for Redis. Real memcached expires items on the
//! whole seconds of its own clock; here an item's time to live starts exactly when it is stored. Without a wall clock,
//! the current Unix time is taken to be 0.
//!
//! # What it does not model
//! Eviction, slabs and statistics, `append`, `prepend`, `replace`, `gat`, `flush_all`, the meta commands `ma`, `me`
//! and `mn`, other flags, and the binary protocol. They are refused with an error that says so.
//!
//! # Reading order
//! [`Request`] and [`Reply`]; [`Cache`] with its classic and its `meta` commands; [`Connection`], which speaks
//! memcached's text protocol.

mod connection;
mod lines;
mod meta;
mod number;
mod parse;
mod reply;
mod request;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use litemap::LiteMap;

pub use super::redis::{Bytes, Calendar, Deadlines, Key};
pub use connection::Connection;
use number::{number, unsigned};
pub use reply::{Mark, Reply, Value};
pub use request::{Content, Flag, Request};

/// The largest relative expiry time, in seconds. A larger value is a Unix timestamp.
const LONGEST_TIME_S: i32 = 30 * 24 * 60 * 60;

/// The items of a memcached server, without deadlines.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Cache {
    items: LiteMap<Key, Item>,
    /// The last `cas` number given to an item. All items share this counter.
    last_cas: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Item {
    pub value: Bytes,
    /// Opaque flags, in which clients record how they encoded the value.
    pub client_flags: u32,
    /// The compare-and-swap version, which changes whenever the item is written or marked as stale.
    pub cas: u64,
    pub stale: bool,
    /// Whether a client has been given the lease (`W`) to fill or refresh the item.
    pub token_sent: bool,
}

impl Cache {
    pub fn execute(&mut self, deadlines: &mut dyn Deadlines, request: &Request) -> Reply {
        let mut cache = ExpiringCache { cache: self, deadlines };
        match request {
            Request::Get(keys) => cache.get(keys, false),
            Request::Gets(keys) => cache.get(keys, true),
            Request::Set(key, content) => cache.set(key, content),
            Request::Add(key, content) => cache.add(key, content),
            Request::Cas(key, content, cas) => cache.cas(key, content, *cas),
            Request::Delete(key) => cache.delete(key),
            Request::Incr(key, by) => cache.count(key, |number| number.wrapping_add(*by)),
            Request::Decr(key, by) => cache.count(key, |number| number.saturating_sub(*by)),
            Request::Touch(key, exptime) => cache.touch(key, *exptime),
            Request::MetaGet(key, flags) => cache.meta_get(key, flags),
            Request::MetaSet(key, value, flags) => cache.meta_set(key, value, flags),
            Request::MetaDelete(key, flags) => cache.meta_delete(key, flags),
        }
    }

    /// Removes an expired item and returns whether it existed. The caller must clear the item's deadline.
    pub fn expire(&mut self, key: &Key) -> bool {
        self.items.remove(key).is_some()
    }

    /// Removes an item whose new value is too large to store.
    fn forget(&mut self, deadlines: &mut dyn Deadlines, key: &Key) {
        ExpiringCache { cache: self, deadlines }.remove(key);
    }

    /// Returns the item at `key`, even if it has expired. This is for display; clients use `get`.
    pub fn item(&self, key: &[u8]) -> Option<&Item> {
        self.items.get(key)
    }

    /// Returns all items, sorted by key.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Item)> {
        self.items.iter()
    }
}

/// A cache with the deadlines of its items. All access goes through here, so that no command sees an expired item.
struct ExpiringCache<'a> {
    cache: &'a mut Cache,
    deadlines: &'a mut dyn Deadlines,
}

impl ExpiringCache<'_> {
    fn item(&mut self, key: &Key) -> Option<&mut Item> {
        if self.deadlines.remaining_ms(key) == Some(0) {
            self.remove(key);
        }
        self.cache.items.get_mut(key)
    }

    fn remove(&mut self, key: &Key) {
        self.cache.items.remove(key);
        self.deadlines.clear(key);
    }

    /// Stores a new item at `key`, leaving the key's deadline unchanged.
    fn put(&mut self, key: &Key, value: Bytes, client_flags: u32) {
        let item = Item { value, client_flags, cas: 0, stale: false, token_sent: false };
        self.cache.items.insert(key.clone(), item);
        self.renumber(key);
    }

    fn renumber(&mut self, key: &Key) {
        let Cache { items, last_cas } = self.cache;
        *last_cas += 1;
        items.get_mut(key).into_iter().for_each(|item| item.cas = *last_cas);
    }

    /// Sets the deadline of `key`. An `exptime` of 0 means never, and a negative one expires the item at once.
    fn expire_in(&mut self, key: &Key, exptime: i32) {
        match u64::try_from(exptime) {
            Ok(0) => self.deadlines.clear(key),
            Ok(_) => self.deadlines.set(key, self.lifetime_ms(exptime)),
            Err(_) => self.deadlines.set(key, 0),
        }
    }

    fn lifetime_ms(&self, exptime: i32) -> u64 {
        let ms = u64::try_from(exptime).unwrap_or(0) * 1_000;
        match self.deadlines.unix_ms() {
            Some(now) if exptime > LONGEST_TIME_S => ms.saturating_sub(now),
            _ => ms,
        }
    }

    fn get(&mut self, keys: &[Key], with_cas: bool) -> Reply {
        let found = keys.iter().filter_map(|key| {
            let Item { value, client_flags, cas, .. } = self.item(key)?.clone();
            Some(Value { key: key.clone(), value, client_flags, cas: with_cas.then_some(cas) })
        });
        Reply::Values(found.collect())
    }

    fn set(&mut self, key: &Key, content: &Content) -> Reply {
        self.put(key, content.value.clone(), content.client_flags);
        self.expire_in(key, content.exptime);
        Reply::Stored
    }

    fn add(&mut self, key: &Key, content: &Content) -> Reply {
        match self.item(key) {
            Some(_) => Reply::NotStored,
            None => self.set(key, content),
        }
    }

    fn cas(&mut self, key: &Key, content: &Content, cas: u64) -> Reply {
        match self.item(key) {
            Some(item) if item.cas == cas => self.set(key, content),
            Some(_) => Reply::Exists,
            None => Reply::NotFound,
        }
    }

    fn delete(&mut self, key: &Key) -> Reply {
        if self.item(key).is_none() {
            return Reply::NotFound;
        }
        self.remove(key);
        Reply::Deleted
    }

    /// Handles `incr` and `decr`. A result that fits is written in place and padded with spaces. A longer result is
    /// stored as a new item.
    fn count(&mut self, key: &Key, change: impl FnOnce(u64) -> u64) -> Reply {
        let Some(item) = self.item(key) else { return Reply::NotFound };
        let Some(old) = number(&item.value).and_then(unsigned) else { return Reply::NonNumeric };
        let (new, length) = (change(old), item.value.len());
        let text = format!("{new:<length$}");
        if text.len() > length {
            let client_flags = item.client_flags;
            self.put(key, text.into(), client_flags);
        } else {
            item.value = text.into();
            self.renumber(key);
        }
        Reply::Number(new)
    }

    fn touch(&mut self, key: &Key, exptime: i32) -> Reply {
        if self.item(key).is_none() {
            return Reply::NotFound;
        }
        self.expire_in(key, exptime);
        Reply::Touched
    }
}
