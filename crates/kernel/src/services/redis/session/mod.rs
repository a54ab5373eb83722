//! One connection of a user's program: its database, its `MULTI` queue and the keys that it `WATCH`es.
//!
//! If a session cannot give the reply that every Redis since 7.0 would give, it returns a "not modelled" error: see
//! [`Reply::gap`].

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_resp::{Bytes, Key, Reply};

use super::Keyspace;
use super::commands;
use super::connection::Outcome;
use super::database::Role;
use super::deadlines::Deadlines;
use super::effect::Effects;
use super::keys::key_in;
use super::request::Request;
use super::transaction::Transaction;
use super::waiting::{without_waiting, would_wait};

/// A connection's `MULTI` queue and watched keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Session {
    transaction: Transaction,
    /// The watched keys in sorted order, each with whether it exists. Deleting a missing key does
    /// not count as a change.
    watched: Vec<(Key, bool)>,
    /// Whether a watched key was touched, so that `EXEC` will run nothing.
    is_spoilt: bool,
}

/// The server's data during one request, and the effects that the request has had so far.
struct RequestContext<'a> {
    keyspace: &'a mut Keyspace,
    deadlines: &'a mut dyn Deadlines,
    effects: Effects,
}

impl RequestContext<'_> {
    fn run(&mut self, db: u8, request: &Request) -> Reply {
        let (reply, effects) = self.keyspace.run(self.deadlines, request, Role::Program { db });
        self.effects.0.extend(effects.0);
        reply
    }

    /// Returns whether `key` exists, and removes it if it has expired. `key` must already have its database's prefix.
    fn has(&mut self, key: &Key) -> bool {
        self.run(0, &Request::new([&"EXISTS".into(), key])) == Reply::Integer(1)
    }
}

impl Session {
    /// Answers a request in the database `db`. The effects name keys as [`key_in`] does, and every other session has to
    /// [`notice`](Self::notice) them.
    pub fn perform(
        &mut self,
        db: u8,
        keyspace: &mut Keyspace,
        deadlines: &mut dyn Deadlines,
        request: &Request,
    ) -> (Reply, Effects) {
        let mut server = RequestContext { keyspace, deadlines, effects: Effects::default() };
        let reply = self.answer(db, &mut server, request);
        (reply, server.effects)
    }

    /// Makes the next `EXEC` fail if `effects`, such as another session's write or an expiry, change a watched key.
    pub fn notice(&mut self, effects: &Effects) {
        let is_touched = |(key, exists): &(Key, bool)| {
            effects.0.iter().any(|effect| effect.touches(key, *exists))
        };
        if self.watched.iter().any(is_touched) {
            self.watched.clear();
            self.is_spoilt = true;
        }
    }

    /// Returns whether no key is watched and no `MULTI` is open.
    pub fn is_idle(&self) -> bool {
        *self == Self::default()
    }

    fn answer(&mut self, db: u8, server: &mut RequestContext<'_>, request: &Request) -> Reply {
        let words = request.arguments();
        let name = words.first().map(|name| name.to_ascii_lowercase()).unwrap_or_default();
        let was_open = self.transaction.is_open();
        let outcome = match (name.as_slice(), words) {
            (b"watch", [_]) => return self.transaction.refuse(Reply::wrong_arity("watch")),
            (b"watch", _) if was_open => return Reply::error("WATCH inside MULTI is not allowed"),
            (b"watch", [_, keys @ ..]) => return self.watch(db, server, keys),
            (b"unwatch", [_]) if was_open => return self.transaction.push(request),
            (b"unwatch", [_]) => return self.reset(Reply::ok()),
            (b"unwatch", _) => return self.transaction.refuse(Reply::wrong_arity("unwatch")),
            (b"multi" | b"exec" | b"discard", _) => self.transaction.handle(request),
            _ => match commands::check_for_program(words) {
                Ok(()) => self.transaction.handle(request),
                Err(gap) => return self.transaction.refuse(gap),
            },
        };
        match outcome {
            Outcome::Transaction(requests) => {
                let reply = self.exec(db, server, &requests);
                self.reset(reply)
            }
            Outcome::Reply(reply) => {
                let is_aborted = name == b"exec" && words.len() > 1;
                let has_ended = is_aborted || was_open && !self.transaction.is_open();
                if has_ended { self.reset(reply) } else { reply }
            }
            _ => {
                let reply = server.run(db, request);
                self.notice(&server.effects);
                if would_wait(request, &reply) {
                    let name = String::from_utf8_lossy(&name);
                    return Reply::not_modelled(&format!("{name} on an empty list"));
                }
                reply
            }
        }
    }

    fn watch(&mut self, db: u8, server: &mut RequestContext<'_>, keys: &[Bytes]) -> Reply {
        for key in keys {
            let key = key_in(db, key);
            let exists = server.has(&key);
            self.notice(&server.effects);
            let place = self.watched.binary_search_by(|(watched, _)| watched.cmp(&key));
            if let (Err(place), false) = (place, self.is_spoilt) {
                self.watched.insert(place, (key, exists));
            }
        }
        Reply::ok()
    }

    fn exec(&self, db: u8, server: &mut RequestContext<'_>, requests: &[Request]) -> Reply {
        // A watched key may have expired without having been removed yet.
        if self.is_spoilt || self.watched.iter().any(|(key, exists)| server.has(key) != *exists) {
            return Reply::NoArray;
        }
        let run = |request: &Request| match request.arguments() {
            [name] if name.eq_ignore_ascii_case(b"UNWATCH") => Reply::ok(),
            _ => without_waiting(request, server.run(db, request)),
        };
        Reply::Array(requests.iter().map(run).collect())
    }

    fn reset(&mut self, reply: Reply) -> Reply {
        *self = Self::default();
        reply
    }
}
