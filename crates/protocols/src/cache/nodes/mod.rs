//! Several cache nodes: each key lives on one node, and the application servers compute which.
//!
//! A third memcached joins two others, and tells the application servers. With modulo hashing, two keys in three then
//! move; with an eleventh node, ten in eleven. Each moved key is read from the database again. On a ring only the new
//! node's share moves, which is a third here: see [`ketama`].
//!
//! No way to place keys helps if the application servers have different lists of nodes. One of them reads a balance on
//! the old node, and the other one deletes it on the new node. Nor is it enough that all of them hear of the new node
//! in the end: if it leaves again, the old copy is back. So a payment deletes the balance where either list has it, as
//! Facebook's mcrouter does during a migration (`MigrateRoute`).
//!
//! The famous mistakes:
//! - `place: modulo`: one node more, and most balances are looked for in the wrong place;
//! - `delete-on: own-list`: the balance stays where this server does not look. If the third node leaves again, it is
//!   back, although nothing has failed.
//!
//! Otherwise the cache is used with [leases](super::lease), so that only the place of a key can be at fault.
//!
//! # What is not modelled
//! Service discovery: here the third node announces each change itself, and only once. Node weights.

pub(crate) mod ketama;
mod words;

use faultline_arenas::cache::memcached::key;
use faultline_arenas::cache::words::{CACHED, PLACE, THIRD_NODE};
use faultline_arenas::cache::{
    ARENA, CACHES, Caching, Found, PAYMENT_IS_RETRIED, cache_name, open,
};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Formation, Guarantee};
use faultline_arenas::ledger::Cents;
use faultline_arenas::settings::{Choice, Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, HashRing, HashedKey, Row};
use faultline_kernel::services::memcached::{Key, Reply, Request};
use faultline_kernel::text::Text;

use super::lease::Leases;
use ketama::Ring;
use words::{DELETE_ON, QUANTITIES, SEVERAL};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "several-nodes",
    gloss: SEVERAL,
    knobs: Knobs { switches: &[PLACE, DELETE_ON, THIRD_NODE], quantities: &QUANTITIES },
    sources: &["lease/mod.rs", "nodes/mod.rs", "nodes/ketama.rs"],
    open: |settings| open(settings, Nodes::of(settings)),
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "several-nodes",
    Guarantee::of(
        "When a node joins, only the keys that it takes over move.",
        "加入新节点时，只有归它负责的键会迁移。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Cache, "stale copy after rehashing")])
.formation(Formation::Shards)
.dialect(&super::waste::MOVED_KEYS)
.assuming(&[PAYMENT_IS_RETRIED])
.only_costly(&["place modulo"])];

#[derive(Debug)]
struct Nodes {
    leases: Leases,
    ring: Ring,
    /// Whether keys are placed on the ring, rather than by their hash modulo the number of nodes.
    uses_ring: bool,
    deletes_on_both: bool,
}

impl Nodes {
    fn of(settings: &Settings) -> Nodes {
        Nodes {
            leases: Leases::of(settings),
            ring: Ring::of((0..CACHES).map(|nth| format!("{}:11211", cache_name(nth)))),
            uses_ring: settings.is_at(&PLACE, "ring"),
            deletes_on_both: settings.is_at(&DELETE_ON, "both-lists"),
        }
    }

    fn place(&self, key: &Key, known: u8, on_ring: bool) -> u8 {
        if on_ring {
            self.ring.node(key, known)
        } else {
            // Mistake: when `known` changes, most keys get another remainder, and so miss the cache.
            (ketama::place(key) % u32::from(known)) as u8
        }
    }
}

impl Caching for Nodes {
    fn node(&self, key: &Key, known: u8) -> u8 {
        self.place(key, known, self.uses_ring)
    }

    fn copies(&self, key: &Key, known: u8) -> Vec<u8> {
        // Mistake: `delete-on: own-list` uses only this server's list of nodes. An old balance survives on the key's
        // other node, where a server with the other list finds it. `both-lists` deletes on both nodes.
        let lists = if self.deletes_on_both { CACHES - 1..=CACHES } else { known..=known };
        let mut copies: Vec<u8> = lists.map(|known| self.node(key, known)).collect();
        copies.dedup();
        copies
    }

    fn places(&self, owners: &[&str], known: u8) -> Vec<Row> {
        let row = |owner: &&str| {
            let node = cache_name(self.node(&key(owner), known));
            Row::nth(CACHED, owner, Text::new("on {}", "在 {} 上").with([node.into()]))
        };
        owners.iter().map(row).collect()
    }

    fn rings(&self, owners: &[&str], known: u8) -> Vec<HashRing> {
        let ring = |(on_ring, way): (bool, &Choice)| {
            let key = |owner: &&str| {
                let key = key(owner);
                let [node, otherwise] =
                    [known, 2 * CACHES - 1 - known].map(|known| self.place(&key, known, on_ring));
                HashedKey { name: (*owner).into(), place: ketama::place(&key), node, otherwise }
            };
            HashRing {
                title: way.title,
                nodes: (0..CACHES).map(cache_name).collect(),
                parts: if on_ring { self.ring.parts(known) } else { Vec::new() },
                keys: owners.iter().map(key).collect(),
            }
        };
        let mut rings: Vec<_> = [true, false].into_iter().zip(PLACE.values).map(ring).collect();
        rings.rotate_left((!self.uses_ring).into());
        rings
    }

    fn look_up(&self, key: Key) -> Request {
        self.leases.look_up(key)
    }

    fn found(&self, reply: &Reply) -> Found {
        self.leases.found(reply)
    }

    fn fill(&self, key: Key, balance: Cents, lease: Option<u64>) -> Request {
        self.leases.fill(key, balance, lease)
    }

    fn renew(&self, key: Key, balance: Cents) -> Request {
        self.leases.renew(key, balance)
    }
}
