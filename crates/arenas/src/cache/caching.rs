//! How application servers use the cache: what a protocol decides.

use std::fmt;

use faultline_kernel::Span;
use faultline_kernel::services::memcached::{Key, Reply, Request};

use super::words::{DECIDE_ON, DELETE_AGAIN, ON_RETRY, ON_WRITE, ORDER};
use crate::ledger::Cents;
use crate::settings::Settings;
use crate::{HashRing, Row};

/// A caching strategy: the requests that application servers send to memcached.
pub trait Caching: fmt::Debug + Send + Sync {
    /// Returns the request that looks up the balance.
    fn look_up(&self, key: Key) -> Request;

    /// Interprets the reply to [`Caching::look_up`].
    fn found(&self, reply: &Reply) -> Found;

    /// Returns the request that stores a balance read from the database after a miss.
    fn fill(&self, key: Key, balance: Cents, lease: Option<u64>) -> Request;

    /// Returns the request that deletes or replaces the cached balance after a payment.
    fn renew(&self, key: Key, balance: Cents) -> Request;

    /// Returns the request that deletes the cached balance, for a writer that does not know the current one.
    fn invalidate(&self, key: Key) -> Request {
        Request::Delete(key)
    }

    /// Returns the cache node for a key, among the first `known` nodes.
    fn node(&self, _key: &Key, _known: u8) -> u8 {
        0
    }

    /// Lists the cache nodes on which a payment renews the key.
    fn copies(&self, key: &Key, known: u8) -> Vec<u8> {
        vec![self.node(key, known)]
    }

    /// Returns a row per owner that names the balance's cache node. Returns none if there is only one node.
    fn places(&self, _owners: &[&str], _known: u8) -> Vec<Row> {
        Vec::new()
    }

    /// Returns a diagram for each way to place keys, starting with the one in use.
    fn rings(&self, _owners: &[&str], _known: u8) -> Vec<HashRing> {
        Vec::new()
    }
}

/// The result of a lookup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Found {
    /// A hit. The balance may be stale.
    Balance(Cents),
    /// A miss, or a turn to refresh early: the caller reads the database. The lease, if any, lets it store the result.
    Nothing(Option<u64>),
    /// A miss while another client holds the lease and reads the database.
    Wait,
}

/// The choices of application servers that [`Caching`] does not cover.
#[derive(Clone, Copy, Debug)]
pub(super) struct Habits {
    /// Whether a payment is approved on the cached balance. The debit then checks nothing.
    pub decides_on_cache: bool,
    /// Whether the cached balance is deleted before the debit.
    pub cache_first: bool,
    /// Whether the cached balance is deleted or replaced after the debit.
    pub renews: bool,
    /// Whether the cache is left alone when the database reports a duplicate payment.
    pub forgets_on_retry: bool,
    /// The delay between a payment and a second deletion of the cached balance. Zero means no second deletion.
    pub deletes_again: Span,
}

impl Habits {
    /// Reads the settings. A switch that the protocol does not offer counts as its safe choice.
    pub(super) fn of(settings: &Settings) -> Habits {
        let cache_first = settings.is_at(&ORDER, "cache-first");
        Habits {
            decides_on_cache: settings.is_at(&DECIDE_ON, "cache"),
            cache_first,
            renews: !cache_first || settings.is_at(&ON_WRITE, "set"),
            forgets_on_retry: settings.is_at(&ON_RETRY, "answer"),
            deletes_again: settings.time_of(&DELETE_AGAIN),
        }
    }
}
