//! Publish/subscribe: a message published on a channel goes to all of its subscribers.
//!
//! A published message is recorded as an effect. So it is replicated, and each server delivers it to its own clients.

use std::hash::{Hash, Hasher};

use faultline_resp::{Bytes, Reply};

use super::commands::{CommandResult, Invocation};
use super::database::Database;
use super::effect::Effects;
use super::request::Request;

/// The subscriptions as (client, channel), oldest first. `C` identifies clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Channels<C>(Vec<(C, Bytes)>);

impl<C> Default for Channels<C> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

/// Hashes nothing if there are no subscriptions, so that fingerprints from releases without channels stay valid.
impl<C: Hash> Hash for Channels<C> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(hasher);
        }
    }
}

impl<C: Clone + PartialEq> Channels<C> {
    /// Handles `SUBSCRIBE channel` and `UNSUBSCRIBE channel`. Returns `None` for other requests, which go
    /// to the keyspace.
    pub fn answer(&mut self, client: C, request: &Request) -> Option<Reply> {
        let [name, channel] = request.arguments() else { return None };
        let name = name.to_ascii_lowercase();
        let subscription = (client, channel.clone());
        let known = self.0.iter().position(|it| *it == subscription);
        match (&name[..], known) {
            (b"subscribe", None) => self.0.push(subscription.clone()),
            (b"unsubscribe", Some(nth)) => drop(self.0.remove(nth)),
            (b"subscribe" | b"unsubscribe", _) => {}
            _ => return None,
        }
        let left = self.0.iter().filter(|(who, _)| *who == subscription.0).count();
        let left = i64::try_from(left).unwrap_or(i64::MAX);
        Some(Reply::Array(vec![Reply::bulk(name), Reply::bulk(channel), Reply::Integer(left)]))
    }

    /// Returns a notification for each subscriber of each message published in `effects`.
    pub fn deliver(&self, effects: &Effects) -> Vec<(C, Reply)> {
        let published = effects.0.iter().filter_map(|effect| effect.published());
        let heard = published.flat_map(|(channel, message)| {
            let subscribers = self.0.iter().filter(move |(_, subscribed)| subscribed == channel);
            let message = Reply::Array(
                ["message".into(), channel.clone(), message.clone()].map(Reply::bulk).into(),
            );
            subscribers.map(move |(client, _)| (client.clone(), message.clone()))
        });
        heard.collect()
    }
}

/// Handles `PUBLISH channel message`. Always reports 0 receivers, because the keyspace does not know the subscribers.
pub(super) fn publish(database: &mut Database<'_>, _: &Invocation<'_>) -> CommandResult {
    database.propagate();
    Ok(Reply::Integer(0))
}
