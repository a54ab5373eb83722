//! The part of ZooKeeper that is local to one server: connections, heartbeats, watches and replies.

use std::ops::RangeInclusive;

use litemap::LiteMap;

use super::Code;
use super::packet::{ToClient, ToServer};
use super::path::Path;
use super::request::{Done, Op, Reply, Request};
use super::stat::SessionId;
use super::state::{State, Txn};
use super::watches::{Notification, WatchKind, Watches};

/// A number that the caller gives to each connection, and never reuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId(pub u64);

/// The expiry timers of sessions. The caller provides them, as the server has no clock.
pub trait Timeouts {
    /// Sets `session` to expire in `ms`, replacing any previous deadline.
    fn start(&mut self, session: SessionId, ms: u32);

    fn stop(&mut self, session: SessionId);
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Attached {
    session: SessionId,
    timeout_ms: u32,
}

type Outbox = Vec<(ConnectionId, ToClient)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    state: State,
    least_timeout_ms: u32,
    most_timeout_ms: u32,
    connections: LiteMap<ConnectionId, Attached>,
    watches: Watches,
}

impl Server {
    /// Starts a server from a new or saved `state`. Connections and watches do not survive a restart. Sessions do, and
    /// their time-outs start again.
    pub fn start(
        state: State,
        timeouts_ms: RangeInclusive<u32>,
        timeouts: &mut dyn Timeouts,
    ) -> Server {
        state.sessions().for_each(|(session, ms)| timeouts.start(session, ms));
        Server {
            state,
            least_timeout_ms: *timeouts_ms.start(),
            most_timeout_ms: *timeouts_ms.end(),
            connections: LiteMap::new(),
            watches: Watches::default(),
        }
    }

    /// Returns the state, which the caller must write to disk before it sends the server's replies.
    pub fn state(&self) -> &State {
        &self.state
    }

    pub fn session_of(&self, connection: ConnectionId) -> Option<SessionId> {
        self.connections.get(&connection).map(|attached| attached.session)
    }

    /// Returns the connection and path of each watch, sorted by path.
    pub fn watches(&self) -> impl Iterator<Item = (ConnectionId, &Path)> {
        self.watches.iter()
    }

    pub fn receive(
        &mut self,
        connection: ConnectionId,
        packet: &ToServer,
        timeouts: &mut dyn Timeouts,
    ) -> Outbox {
        let mut out = Vec::new();
        let attached = self.connections.get(&connection).copied();
        match (packet, attached) {
            (ToServer::Connect { session, timeout_ms, last_seen }, None)
                if *last_seen <= self.state.zxid() =>
            {
                self.connect(connection, *session, *timeout_ms, timeouts, &mut out);
            }
            (ToServer::Request { xid, request }, Some(Attached { session, timeout_ms })) => {
                timeouts.start(session, timeout_ms);
                let answer = self.answer(connection, session, request, timeouts, &mut out);
                let zxid = self.state.zxid();
                out.push((connection, ToClient::Reply { xid: *xid, zxid, answer }));
                if *request == Request::Close {
                    self.hang_up(connection, &mut out);
                }
            }
            (ToServer::Ping, Some(Attached { session, timeout_ms })) => {
                timeouts.start(session, timeout_ms);
                out.push((connection, ToClient::Pong { zxid: self.state.zxid() }));
            }
            // The client has seen newer state than this server, has already connected, or has not connected yet.
            _ => self.hang_up(connection, &mut out),
        }
        out
    }

    /// Removes a connection and its watches. Its session stays alive.
    pub fn disconnect(&mut self, connection: ConnectionId) {
        self.connections.remove(&connection);
        self.watches.forget(connection);
    }

    pub fn expire(&mut self, session: SessionId, timeouts: &mut dyn Timeouts) -> Outbox {
        let mut out = Vec::new();
        if self.state.is_alive(session) {
            self.commit(&Txn::CloseSession(session), &mut out);
            timeouts.stop(session);
            self.hang_up_on(session, &mut out);
        }
        out
    }

    fn connect(
        &mut self,
        connection: ConnectionId,
        session: Option<SessionId>,
        wanted_ms: u32,
        timeouts: &mut dyn Timeouts,
        out: &mut Outbox,
    ) {
        let timeout_ms = wanted_ms.clamp(self.least_timeout_ms, self.most_timeout_ms);
        let session = match session {
            Some(session) if self.state.is_alive(session) => {
                self.hang_up_on(session, out);
                session
            }
            Some(_) => {
                out.push((connection, ToClient::Expired));
                return self.hang_up(connection, out);
            }
            None => {
                let session = self.state.next_session();
                self.commit(&Txn::CreateSession { timeout_ms }, out);
                session
            }
        };
        timeouts.start(session, timeout_ms);
        self.connections.insert(connection, Attached { session, timeout_ms });
        out.push((connection, ToClient::Connected { session, timeout_ms }));
    }

    fn answer(
        &mut self,
        connection: ConnectionId,
        session: SessionId,
        request: &Request,
        timeouts: &mut dyn Timeouts,
        out: &mut Outbox,
    ) -> Result<Reply, Code> {
        match request {
            Request::Write(op) => {
                if matches!(op, Op::Check { .. }) {
                    return Err(Code::Unimplemented);
                }
                let txn = self.state.prepare(session, op);
                match self.commit(&txn, out).pop() {
                    Some(Done::Failed(code)) => Err(code),
                    done => done.map(Reply::Done).ok_or(Code::RuntimeInconsistency),
                }
            }
            Request::Multi(ops) => {
                let txn = self.state.prepare_multi(session, ops);
                Ok(Reply::Multi(self.commit(&txn, out)))
            }
            Request::Exists { path, watch } => {
                if path.contains('\0') {
                    return Err(Code::BadArguments);
                }
                self.watch(*watch, WatchKind::Data, path, connection);
                self.state.stat(path).map(Reply::Stat).ok_or(Code::NoNode)
            }
            Request::GetData { path, watch } => {
                let stat = self.state.stat(path).ok_or(Code::NoNode)?;
                self.watch(*watch, WatchKind::Data, path, connection);
                Ok(Reply::Data(self.state.data(path).cloned().flatten(), stat))
            }
            Request::GetChildren { path, watch } => {
                let stat = self.state.stat(path).ok_or(Code::NoNode)?;
                self.watch(*watch, WatchKind::Child, path, connection);
                Ok(Reply::Children(self.state.children(path).map(Path::from).collect(), stat))
            }
            Request::Sync { path } => Ok(Reply::Synced(path.clone())),
            Request::SetWatches(lost) => {
                let mut notifications = Vec::new();
                self.watches.set_again(&self.state, connection, lost, &mut notifications);
                notify(notifications, out);
                Ok(Reply::WatchesSet)
            }
            Request::Close => {
                self.commit(&Txn::CloseSession(session), out);
                timeouts.stop(session);
                Ok(Reply::Closed)
            }
        }
    }

    fn watch(&mut self, wanted: bool, kind: WatchKind, path: &Path, connection: ConnectionId) {
        if wanted {
            self.watches.add(kind, path, connection);
        }
    }

    /// Applies a transaction and fires its watches.
    fn commit(&mut self, txn: &Txn, out: &mut Outbox) -> Vec<Done> {
        let mut changes = Vec::new();
        let done = self.state.apply(txn, &mut changes);
        let mut notifications = Vec::new();
        changes.iter().for_each(|change| self.watches.fire(change, &mut notifications));
        notify(notifications, out);
        done
    }

    fn hang_up_on(&mut self, session: SessionId, out: &mut Outbox) {
        let of_it = self.connections.iter().find(|(_, attached)| attached.session == session);
        if let Some(connection) = of_it.map(|(connection, _)| *connection) {
            self.hang_up(connection, out);
        }
    }

    fn hang_up(&mut self, connection: ConnectionId, out: &mut Outbox) {
        self.disconnect(connection);
        out.push((connection, ToClient::HangUp));
    }
}

fn notify(notifications: Vec<Notification>, out: &mut Outbox) {
    out.extend(notifications.into_iter().map(|(watcher, event)| (watcher, ToClient::Event(event))));
}
