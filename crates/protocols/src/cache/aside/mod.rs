//! Cache-aside: the application itself keeps the cache consistent with the database.
//!
//! Whoever finds nothing in the cache reads the database and stores what it has read. Whoever writes to the database
//! deletes the cached value. That is how memcached's and Redis' manuals show it, and it leaves a gap. A slow reader
//! reads the balance before a payment, and stores it after the payment has deleted the cached one. Nobody deletes it
//! again, so the old balance stays until it expires. [Leases](super::lease) close the gap. A second, delayed deletion
//! (`delete-again`) only narrows it.
//!
//! The famous mistakes:
//! - `decide-on: cache`: two payments read 100.00, and both spend 80.00;
//! - `on-write: set`: of two writers, the slower one stores the older balance;
//! - `order: cache-first`: a reader stores the old balance again before the database has the new one;
//! - `on-retry: answer`: the writer dies between database and cache, and whoever repeats the payment finds it done, and
//!   does not look after the cache.
//!
//! The new balance is known only after the debit. So with both `set` and `cache-first`, a payment deletes the cached
//! balance before the debit, and stores the new one after it.

mod words;

use faultline_arenas::Entry;
use faultline_arenas::cache::memcached::{balance, cached};
use faultline_arenas::cache::words::{DECIDE_ON, EXPTIME, ON_WRITE};
use faultline_arenas::cache::{
    ARENA, Caching, Found, ON_RETRY, ORDER, PAYMENT_IS_RETRIED, WORKLOAD, open,
};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::Cents;
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;
use faultline_kernel::services::memcached::{Content, Key, Reply, Request};

use words::{CACHE_ASIDE, DECISION, QUANTITIES};

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "cached-decision",
        Guarantee::of(
            "No overdraft while the database decides. The cached balance can be old.",
            "由数据库判断余额就不会透支；缓存里的余额仍可能是旧的。",
        ),
    )
    .weaknesses(&[
        weakness(SpotFault::SecondRequest, Machine::Shop, "check-then-act on a cached value"),
        weakness(SpotFault::Pause(Span::s(1)), Machine::Worker, "check-then-act on a cached value"),
    ])
    .assuming(&[PAYMENT_IS_RETRIED]),
    Descriptor::of(
        "cache-aside",
        Guarantee::of(
            "The database stays right, but a slow reader can leave an old balance in the cache.",
            "数据库不会错；但慢的读请求可能把旧余额留在缓存里。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Pause(Span::s(1)), Machine::Worker, "stale set")])
    .assuming(&[PAYMENT_IS_RETRIED]),
];

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "cached-decision",
        gloss: DECISION,
        knobs: Knobs { switches: &[DECIDE_ON], quantities: &WORKLOAD },
        sources: &["aside/mod.rs"],
        open: |settings| open(settings, Aside::of(settings)),
    },
    Entry {
        arena: &ARENA,
        id: "cache-aside",
        gloss: CACHE_ASIDE,
        knobs: Knobs { switches: &[ON_WRITE, ORDER, ON_RETRY], quantities: &QUANTITIES },
        sources: &["aside/mod.rs"],
        open: |settings| open(settings, Aside::of(settings)),
    },
];

#[derive(Clone, Copy, Debug)]
struct Aside {
    /// The lifetime of a cached balance, in seconds. With 0 it never expires.
    exptime: i32,
    sets_on_write: bool,
}

impl Aside {
    fn of(settings: &Settings) -> Aside {
        Aside {
            exptime: settings.count_of(&EXPTIME) as i32,
            sets_on_write: settings.is_at(&ON_WRITE, "set"),
        }
    }
}

impl Caching for Aside {
    fn look_up(&self, key: Key) -> Request {
        Request::Get(vec![key])
    }

    fn found(&self, reply: &Reply) -> Found {
        let Reply::Values(values) = reply else { return Found::Nothing(None) };
        let value = values.first().and_then(|found| balance(&found.value));
        value.map_or(Found::Nothing(None), Found::Balance)
    }

    fn fill(&self, key: Key, balance: Cents, _: Option<u64>) -> Request {
        let content = Content { value: cached(balance), client_flags: 0, exptime: self.exptime };
        // The `set` is unconditional, so a slow reader can store a balance that a payment has changed since.
        Request::Set(key, content)
    }

    fn renew(&self, key: Key, balance: Cents) -> Request {
        // Mistake: with `on-write: set`, two payments' writes can arrive out of order, and the older balance stays.
        // Deletions have the same effect in any order.
        if self.sets_on_write { self.fill(key, balance, None) } else { Request::Delete(key) }
    }
}
