//! Leases: the cache knows who may fill it.
//!
//! R. Nishtala et al., "Scaling Memcache at Facebook", 2013, section 3.2.1. On a miss, memcached gives the client a
//! lease, which belongs to the key. The client stores the balance with the lease. If the key was deleted in the
//! meantime, the lease is void, and memcached refuses the balance: it may be old. As long as a lease is out, others who
//! miss are told to wait, so that one client reads the database for all.
//!
//! The commands are memcached's meta commands. `mg` with `N` makes an empty item and tells the first client `W` (won),
//! the others `Z`. The item's `cas` number is the lease, which `ms` hands in with `C`. With `R` one client wins before
//! the balance expires, and the others still get it.
//!
//! The famous mistakes:
//! - `order: cache-first`: whoever misses after the deletion has a good lease for the old balance;
//! - `on-retry: answer`: as with cache-aside;
//! - `on-expiry: everybody-reads`: a balance that many look at expires, and all of them ask the database at once.
//!
//! # What is not modelled
//! At Facebook a client that has to wait may also be given the value that was deleted, marked as old. Vattani,
//! Chierichetti and Lowenstein, "Optimal Probabilistic Cache Stampede Prevention", 2015, let each reader draw whether
//! it renews early; here memcached chooses one.

mod words;

use faultline_arenas::Entry;
use faultline_arenas::cache::memcached::{balance, cached};
use faultline_arenas::cache::words::EXPTIME;
use faultline_arenas::cache::{
    ARENA, Caching, Found, ON_RETRY, ORDER, PAYMENT_IS_RETRIED, WORKLOAD, open,
};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Cents, Law};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;
use faultline_kernel::services::memcached::{Flag, Key, Mark, Reply, Request};

use words::{LEASES, ON_EXPIRY, STAMPEDE, STAMPEDE_WORKLOAD};

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "leases",
        gloss: LEASES,
        knobs: Knobs { switches: &[ORDER, ON_RETRY], quantities: &WORKLOAD },
        sources: &["lease/mod.rs"],
        open: |settings| open(settings, Leases::of(settings)),
    },
    Entry {
        arena: &ARENA,
        id: "stampede",
        gloss: STAMPEDE,
        knobs: Knobs { switches: &[ON_EXPIRY], quantities: &STAMPEDE_WORKLOAD },
        sources: &["lease/mod.rs"],
        open: |settings| open(settings, Leases::of(settings)),
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "leases",
        Guarantee::of(
            "A slow reader cannot put an old balance back, unless memcached restarts.",
            "慢的读请求无法回填旧余额，除非 memcached 重启。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Pause(Span::s(1)), Machine::Worker, "stale set")])
    .assuming(&[PAYMENT_IS_RETRIED])
    .workloads(&[shows("order cache-first", Law::THE_CACHE_CATCHES_UP)
        .with(&["payments 1"])
        .under(&[Fault::Pause])]),
    Descriptor::of(
        "stampede",
        Guarantee::of(
            "While its lease lasts, one reader asks the database for all.",
            "租约有效期内，只有一个读请求回源数据库。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Pause(Span::s(1)), Machine::Worker, "cache stampede")])
    .dialect(&super::waste::STAMPEDE)
    .assuming(&[PAYMENT_IS_RETRIED]),
];

/// The lifetime of a lease, in seconds like all of memcached's times. After it, another client can get a lease.
const LEASE: i32 = 10;
/// The remaining lifetime, in seconds, below which one client is chosen to refresh a balance.
const RECACHE_BELOW: i32 = 3;

#[derive(Clone, Copy, Debug)]
pub(super) struct Leases {
    exptime: i32,
    /// Whether one client reads the database for all.
    one_for_all: bool,
}

impl Leases {
    pub(super) fn of(settings: &Settings) -> Leases {
        Leases {
            exptime: settings.count_of(&EXPTIME) as i32,
            one_for_all: !settings.is_at(&ON_EXPIRY, "everybody-reads"),
        }
    }
}

impl Caching for Leases {
    fn look_up(&self, key: Key) -> Request {
        let mut flags = vec![Flag::Value, Flag::Cas];
        // Mistake: `on-expiry: everybody-reads` omits these flags. No lease is granted, so every reader that misses
        // queries the database, and its fill is unconditional.
        if self.one_for_all {
            flags.extend([Flag::Vivify(LEASE), Flag::Recache(RECACHE_BELOW)]);
        }
        Request::MetaGet(key, flags)
    }

    fn found(&self, reply: &Reply) -> Found {
        let Reply::Va(value, marks) = reply else { return Found::Nothing(None) };
        let lease = marks.iter().find_map(|mark| match mark {
            Mark::Cas(number) => Some(*number),
            _ => None,
        });
        match balance(value) {
            // The winner reads the database even if it got a balance, because no other client is told to refresh it.
            _ if marks.contains(&Mark::Won) => Found::Nothing(lease),
            Some(balance) => Found::Balance(balance),
            None => Found::Wait,
        }
    }

    fn fill(&self, key: Key, balance: Cents, lease: Option<u64>) -> Request {
        let exptime = (self.exptime > 0).then_some(Flag::Exptime(self.exptime));
        // With a lease, the fill is a compare-and-swap, so memcached refuses it if a payment has deleted the key since.
        // A restarted memcached reuses its numbers, so an old lease can become valid again.
        let flags = exptime.into_iter().chain(lease.map(Flag::IfCas)).collect();
        Request::MetaSet(key, cached(balance), flags)
    }

    fn renew(&self, key: Key, _: Cents) -> Request {
        self.invalidate(key)
    }

    fn invalidate(&self, key: Key) -> Request {
        Request::MetaDelete(key, Vec::new())
    }
}
