//! Clients that are blocked on an empty list by `BLPOP`, `BRPOP`, `BLMOVE` or `BRPOPLPUSH`.
//!
//! The client that has waited longest for a list is served first. Serving a `BLMOVE` can fill a second list. That
//! list's clients are served once the first list has no elements or no waiting clients left.

use faultline_resp::{Bytes, Key, Reply};

use super::Keyspace;
use super::deadlines::Deadlines;
use super::effect::Effects;
use super::lists::timeout_ms;
use super::request::Request;

/// The clients that are blocked on empty lists. `C` identifies clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Waiting<C> {
    /// The blocked clients and their requests, oldest first.
    clients: Vec<(C, Request)>,
}

impl<C> Default for Waiting<C> {
    fn default() -> Self {
        Self { clients: Vec::new() }
    }
}

/// The replies and effects that result from a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served<C> {
    /// The replies to the requesting client and to the clients that it unblocked. If there is none for the requesting
    /// client, that client is now blocked.
    pub replies: Vec<(C, Reply)>,
    /// The effects of each command or transaction that ran, in order.
    pub effects: Vec<Effects>,
}

impl<C: Clone + PartialEq> Waiting<C> {
    pub fn perform(
        &mut self,
        keyspace: &mut Keyspace,
        deadlines: &mut dyn Deadlines,
        client: C,
        request: &Request,
    ) -> Served<C> {
        let (reply, effects) = keyspace.perform(deadlines, request);
        let mut served = Served { replies: Vec::new(), effects: vec![effects] };
        if would_wait(request, &reply) {
            self.clients.push((client, request.clone()));
        } else {
            served.replies.push((client, reply));
        }
        self.serve(keyspace, deadlines, Vec::new(), served)
    }

    /// Runs a client's transaction, in which commands never block. Then serves the clients that it unblocks.
    pub fn transact(
        &mut self,
        keyspace: &mut Keyspace,
        deadlines: &mut dyn Deadlines,
        client: C,
        requests: &[Request],
    ) -> Served<C> {
        let (mut replies, mut effects, mut filled) = (Vec::new(), Effects::default(), Vec::new());
        for request in requests {
            let (reply, done) = keyspace.perform(deadlines, request);
            replies.push(without_waiting(request, reply));
            effects.0.extend(done.0);
            self.find_filled(keyspace, &mut filled);
        }
        let served =
            Served { replies: vec![(client, Reply::Array(replies))], effects: vec![effects] };
        self.serve(keyspace, deadlines, filled, served)
    }

    /// Serves the blocked clients whose lists now have elements.
    fn serve(
        &mut self,
        keyspace: &mut Keyspace,
        deadlines: &mut dyn Deadlines,
        mut filled: Vec<Key>,
        mut served: Served<C>,
    ) -> Served<C> {
        loop {
            self.find_filled(keyspace, &mut filled);
            let Some(key) = filled.first() else { return served };
            let waits = |(_, request): &(C, Request)| keys(request).contains(key);
            if let Some(nth) = self.clients.iter().position(waits)
                && keyspace.list(key).is_some()
            {
                let (client, request) = self.clients.remove(nth);
                let (reply, effects) = keyspace.perform(deadlines, &for_list(&request, key));
                served.replies.push((client, reply));
                served.effects.push(effects);
            } else {
                filled.remove(0);
            }
        }
    }

    /// Adds to `filled` each list that has both elements and a blocked client.
    fn find_filled(&self, keyspace: &Keyspace, filled: &mut Vec<Key>) {
        for key in self.clients.iter().flat_map(|(_, request)| keys(request)) {
            if keyspace.list(key).is_some() && !filled.contains(key) {
                filled.push(key.clone());
            }
        }
    }

    /// Unblocks a client that has timed out or disconnected. Returns its reply, or `None` if it was not blocked.
    pub fn give_up(&mut self, client: &C) -> Option<Reply> {
        let nth = self.clients.iter().position(|(waiting, _)| waiting == client)?;
        self.clients.remove(nth);
        Some(Reply::NoArray)
    }

    pub fn clients(&self) -> impl Iterator<Item = &C> {
        self.clients.iter().map(|(client, _)| client)
    }
}

/// Returns the time-out of a blocking request, or `None` if it may wait for ever.
pub fn patience_ms(request: &Request) -> Option<u64> {
    let timeout = request.arguments().last()?;
    timeout_ms(timeout).ok().filter(|ms| *ms > 0)
}

/// Returns whether the client should block instead of receiving the keyspace's `reply`.
pub(super) fn would_wait(request: &Request, reply: &Reply) -> bool {
    *reply == Reply::NoArray && !keys(request).is_empty()
}

/// Adjusts `reply` for a client that may not block. `BLMOVE` and `BRPOPLPUSH` then return a nil string, whereas after a
/// time-out they return a nil array.
pub(super) fn without_waiting(request: &Request, reply: Reply) -> Reply {
    if is_move(request) && reply == Reply::NoArray { Reply::NIL } else { reply }
}

fn is_move(request: &Request) -> bool {
    let name = request.arguments().first().map(|name| name.to_ascii_uppercase());
    matches!(name.as_deref(), Some(b"BLMOVE" | b"BRPOPLPUSH"))
}

/// Returns the keys of the lists that `request` can block on. A non-blocking command has none.
fn keys(request: &Request) -> &[Bytes] {
    let [name, operands @ ..] = request.arguments() else { return &[] };
    match name.to_ascii_uppercase().as_slice() {
        b"BLPOP" | b"BRPOP" => operands.split_last().map_or(&[], |(_, keys)| keys),
        b"BLMOVE" | b"BRPOPLPUSH" => operands.get(..1).unwrap_or_default(),
        _ => &[],
    }
}

/// Rewrites a blocked client's request so that it reads only the list at `key`. Also converts `LEFT` and `RIGHT` to
/// lower case, as Redis does when it propagates such a request.
fn for_list(request: &Request, key: &Key) -> Request {
    match request.arguments() {
        [name, source, destination, from, to, timeout] if name.eq_ignore_ascii_case(b"BLMOVE") => {
            let [from, to] = [from, to].map(|end| Bytes::from(end.to_ascii_lowercase()));
            Request::new([name, source, destination, &from, &to, timeout])
        }
        [name, .., timeout] if !is_move(request) => Request::new([name, key, timeout]),
        _ => request.clone(),
    }
}
