//! Clients that wait for an element of a list: `BLPOP`, `BRPOP`, `BLMOVE` and `BRPOPLPUSH` on lists that are not there.
//!
//! Whoever has waited longest for a list is served first. A client that is served by `BLMOVE` can fill
//! another list. Those who wait for that one are served when the first has no elements or clients left.

use super::Keyspace;
use super::bytes::{Bytes, Key};
use super::deadlines::Deadlines;
use super::effect::Effects;
use super::lists::timeout_ms;
use super::reply::Reply;
use super::request::Request;

/// `C` identifies clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Waiting<C> {
    /// In the order in which they began to wait.
    clients: Vec<(C, Request)>,
}

impl<C> Default for Waiting<C> {
    fn default() -> Self {
        Self { clients: Vec::new() }
    }
}

/// What a request led to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Served<C> {
    /// Replies, to this client and to those who waited. If it has none itself, it waits.
    pub replies: Vec<(C, Reply)>,
    /// Those of each command that took effect, in order.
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

    /// Runs a client's transaction, in which nobody waits.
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

    /// Serves those who wait for the lists that were filled.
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
            let nth = self.clients.iter().position(waits).filter(|_| keyspace.list(key).is_some());
            let Some(nth) = nth else {
                filled.remove(0);
                continue;
            };
            let (client, request) = self.clients.remove(nth);
            let (reply, effects) = keyspace.perform(deadlines, &for_list(&request, key));
            served.replies.push((client, reply));
            served.effects.push(effects);
        }
    }

    /// Adds the lists that somebody waits for and that are there by now.
    fn find_filled(&self, keyspace: &Keyspace, filled: &mut Vec<Key>) {
        for key in self.clients.iter().flat_map(|(_, request)| keys(request)) {
            if keyspace.list(key).is_some() && !filled.contains(key) {
                filled.push(key.clone());
            }
        }
    }

    /// The client has waited for long enough, or has gone. Returns what it is told, if it was waiting.
    pub fn give_up(&mut self, client: &C) -> Option<Reply> {
        let nth = self.clients.iter().position(|(waiting, _)| waiting == client)?;
        self.clients.remove(nth);
        Some(Reply::NoArray)
    }

    pub fn clients(&self) -> impl Iterator<Item = &C> {
        self.clients.iter().map(|(client, _)| client)
    }
}

/// How long a request that waits may do so; `None` is for ever.
pub fn patience_ms(request: &Request) -> Option<u64> {
    let timeout = request.arguments().last()?;
    timeout_ms(timeout).ok().filter(|ms| *ms > 0)
}

/// Whether a client waits in place of getting this reply from the keyspace.
pub(super) fn would_wait(request: &Request, reply: &Reply) -> bool {
    *reply == Reply::NoArray && !keys(request).is_empty()
}

/// The reply for a client that may not wait. A move has another nil then than after waiting in vain.
pub(super) fn without_waiting(request: &Request, reply: Reply) -> Reply {
    if is_move(request) && reply == Reply::NoArray { Reply::NIL } else { reply }
}

fn is_move(request: &Request) -> bool {
    let name = request.arguments().first().map(|name| name.to_ascii_uppercase());
    matches!(name.as_deref(), Some(b"BLMOVE" | b"BRPOPLPUSH"))
}

/// The lists that a request would wait for; none if it never waits.
fn keys(request: &Request) -> &[Bytes] {
    let [name, operands @ ..] = request.arguments() else { return &[] };
    match name.to_ascii_uppercase().as_slice() {
        b"BLPOP" | b"BRPOP" => operands.split_last().map_or(&[], |(_, keys)| keys),
        b"BLMOVE" | b"BRPOPLPUSH" => operands.get(..1).unwrap_or_default(),
        _ => &[],
    }
}

/// What a client that has waited is served with: the same request for one list. Redis writes the ends of lists
/// in lower case then.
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
