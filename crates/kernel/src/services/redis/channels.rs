//! Channels: whoever has subscribed to one hears what is published there.
//!
//! A message is an effect like any other: replicas are told, and the server that has the clients passes it on.

use std::hash::{Hash, Hasher};

use super::bytes::Bytes;
use super::commands::{Answer, Call};
use super::database::Database;
use super::effect::Effects;
use super::reply::Reply;
use super::request::Request;

/// Who has subscribed to what, in this order. `C` identifies clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Channels<C>(Vec<(C, Bytes)>);

impl<C> Default for Channels<C> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

/// Without subscribers a server hashes as before there were channels.
impl<C: Hash> Hash for Channels<C> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if !self.0.is_empty() {
            self.0.hash(hasher);
        }
    }
}

impl<C: Clone + PartialEq> Channels<C> {
    /// Answers `SUBSCRIBE channel` and `UNSUBSCRIBE channel`. Other requests are for the keyspace.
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

    /// Who hears what, of that which a command has done.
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

/// `PUBLISH channel message`: returns how many hear it. A keyspace on its own has no subscribers.
pub(super) fn publish(database: &mut Database<'_>, _: &Call<'_>) -> Answer {
    database.propagate();
    Ok(Reply::Integer(0))
}
