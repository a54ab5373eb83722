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
    /// Asks for the balance.
    fn look_up(&self, key: Key) -> Request;

    /// Interprets the reply to [`Caching::look_up`].
    fn found(&self, reply: &Reply) -> Found;

    /// The balance was not there, and the database has told it.
    fn fill(&self, key: Key, balance: Cents, lease: Option<u64>) -> Request;

    /// A payment has changed the balance.
    fn renew(&self, key: Key, balance: Cents) -> Request;

    /// Deletes the cached balance, for a writer that does not know the current one.
    fn invalidate(&self, key: Key) -> Request {
        Request::Delete(key)
    }

    /// Which cache node has the key, for an application server that knows so many.
    fn node(&self, _key: &Key, _known: u8) -> u8 {
        0
    }

    /// On which of them a payment renews it.
    fn copies(&self, key: &Key, known: u8) -> Vec<u8> {
        vec![self.node(key, known)]
    }

    /// On which of them the balances of these owners are, if there is more than one.
    fn places(&self, _owners: &[&str], _known: u8) -> Vec<Row> {
        Vec::new()
    }

    /// The same as pictures, one for each way to place keys, the one in use first.
    fn rings(&self, _owners: &[&str], _known: u8) -> Vec<HashRing> {
        Vec::new()
    }
}

/// What the cache knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Found {
    Balance(Cents),
    /// The database is to be asked. With a lease, the cache knows who may store the answer.
    Nothing(Option<u64>),
    /// Another one asks the database.
    Wait,
}

/// What else application servers do in a protocol.
#[derive(Clone, Copy, Debug)]
pub(super) struct Habits {
    /// They take a payment if the cached balance covers it. The debit itself does not check.
    pub decides_on_cache: bool,
    /// They delete the cached balance before the payment.
    pub cache_first: bool,
    /// They renew it after the payment.
    pub renews: bool,
    /// They do not renew it if the payment turns out to have been done already.
    pub forgets_on_retry: bool,
    /// They delete it once more, so long after the payment. Zero: they do not.
    pub deletes_again: Span,
}

impl Habits {
    /// What a protocol has no switch for, is done well.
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
