//! The part of etcd that is local to one member: watches, replies and the deadlines of leases.

use litemap::LiteMap;

use super::key::{Event, Key, Keys, LeaseId, Revision};
use super::request::{Error, Proposal, Request, Response, TimeToLive};
use super::state::State;

/// A number that the caller gives to each client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u8);

/// The expiry timers of leases. The caller provides them, as the server has no clock.
pub trait Deadlines {
    /// Sets `lease` to expire in `seconds`, replacing any previous deadline.
    fn start(&mut self, lease: LeaseId, seconds: u32);

    fn stop(&mut self, lease: LeaseId);

    /// Returns the time until `lease` expires, in whole seconds.
    fn left(&self, lease: LeaseId) -> u64;
}

/// The metadata sent with every response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Header {
    pub revision: Revision,
    /// The Raft term, which increases every time the server starts.
    pub raft_term: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ToClient {
    /// The response to the request with this number.
    Reply(u32, Header, Result<Response, Error>),
    /// Events for the watch with this number.
    Events(u32, Header, Vec<Event>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Watching {
    pub keys: Keys,
    pub from: Revision,
}

type ClientMessages = Vec<(ClientId, ToClient)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    state: State,
    raft_term: u64,
    watches: LiteMap<(ClientId, u32), Watching>,
}

impl Server {
    /// Starts a server from a new or saved `state`. `raft_term` must not have been used before. Watches do not survive
    /// a restart. Leases do, and get their full time to live again.
    pub fn start(state: State, raft_term: u64, deadlines: &mut dyn Deadlines) -> Server {
        state.leases().for_each(|(lease, seconds)| deadlines.start(lease, seconds));
        Server { state, raft_term, watches: LiteMap::new() }
    }

    /// Returns the state, which the caller must write to disk before it sends the server's responses.
    pub fn state(&self) -> &State {
        &self.state
    }

    pub fn raft_term(&self) -> u64 {
        self.raft_term
    }

    pub fn watches(&self) -> impl Iterator<Item = (ClientId, &Watching)> {
        self.watches.iter().map(|((client, _), watching)| (*client, watching))
    }

    /// Handles a request and returns the messages to send. `number` is the id that the client gave the request.
    pub fn receive(
        &mut self,
        client: ClientId,
        number: u32,
        request: &Request,
        deadlines: &mut dyn Deadlines,
    ) -> ClientMessages {
        let before = self.state.revision();
        let answer = match request {
            Request::Op(op) => self.state.apply(&Proposal::Op(op.clone())),
            Request::Txn(txn) => self.state.apply(&Proposal::Txn(txn.clone())),
            Request::LeaseGrant(seconds) => self.grant(*seconds, deadlines),
            Request::LeaseKeepAlive(lease) => Ok(self.keep_alive(*lease, deadlines)),
            Request::LeaseRevoke(lease) => self.revoke(*lease, deadlines),
            Request::LeaseTimeToLive(lease) => Ok(self.time_to_live(*lease, deadlines)),
            Request::Watch { keys, from } => return self.watch(client, number, keys, *from),
            Request::CancelWatch(watch) => {
                self.watches.remove(&(client, *watch));
                return Vec::new();
            }
        };
        let mut out = self.watch_notifications(before);
        out.push((client, ToClient::Reply(number, self.header(), answer)));
        out
    }

    pub fn expire(&mut self, lease: LeaseId, deadlines: &mut dyn Deadlines) -> ClientMessages {
        let before = self.state.revision();
        match self.revoke(lease, deadlines) {
            Ok(_) => self.watch_notifications(before),
            Err(_) => Vec::new(),
        }
    }

    fn header(&self) -> Header {
        Header { revision: self.state.revision(), raft_term: self.raft_term }
    }

    fn grant(&mut self, seconds: u32, deadlines: &mut dyn Deadlines) -> Result<Response, Error> {
        let lease = self.state.next_lease();
        let granted = self.state.apply(&Proposal::Grant(lease, seconds))?;
        deadlines.start(lease, seconds);
        Ok(granted)
    }

    fn keep_alive(&mut self, lease: LeaseId, deadlines: &mut dyn Deadlines) -> Response {
        let seconds = self.state.lease(lease);
        seconds.into_iter().for_each(|seconds| deadlines.start(lease, seconds));
        Response::KeptAlive(lease, seconds)
    }

    fn revoke(&mut self, lease: LeaseId, deadlines: &mut dyn Deadlines) -> Result<Response, Error> {
        let revoked = self.state.apply(&Proposal::Revoke(lease))?;
        deadlines.stop(lease);
        Ok(revoked)
    }

    fn time_to_live(&self, lease: LeaseId, deadlines: &dyn Deadlines) -> Response {
        Response::TimeToLive(self.state.lease(lease).map(|granted| {
            let keys: Vec<Key> = self.state.keys_of(lease).cloned().collect();
            TimeToLive { left: deadlines.left(lease), granted, keys }
        }))
    }

    /// Registers a watch. Returns its confirmation and any past events from revision `from` on.
    fn watch(
        &mut self,
        client: ClientId,
        number: u32,
        keys: &Keys,
        from: Option<Revision>,
    ) -> ClientMessages {
        let next = self.state.revision().next();
        let from = from.unwrap_or(next);
        let watching = Watching { keys: keys.clone(), from };
        let mut out =
            vec![(client, ToClient::Reply(number, self.header(), Ok(Response::Watching)))];
        out.extend(self.events((client, number), &watching, from));
        self.watches.insert((client, number), watching);
        out
    }

    /// Returns the messages that notify every watcher of the events after revision `since`.
    fn watch_notifications(&self, since: Revision) -> ClientMessages {
        let watches = self.watches.iter();
        watches
            .filter_map(|(watch, watching)| self.events(*watch, watching, since.next()))
            .collect()
    }

    /// Returns a message with one watch's events from revision `from` on, or `None` if there are none.
    fn events(
        &self,
        (client, number): (ClientId, u32),
        watching: &Watching,
        from: Revision,
    ) -> Option<(ClientId, ToClient)> {
        let events = self.state.since(from.max(watching.from)).iter();
        let events = events.filter(|event| watching.keys.contains(event.key()));
        let events: Vec<Event> = events.cloned().collect();
        (!events.is_empty()).then(|| (client, ToClient::Events(number, self.header(), events)))
    }
}
