//! Replication: a server streams its changes to others, and does not wait for them.
//!
//! A master sends its replicas a stream of commands, the same that it writes to its append-only file.
//! An offset is a position in that stream, in bytes. The stream's history has a name, the replication
//! id. A replica reports its offset once a second, and when asked. `WAIT` counts the replicas that have
//! reached the client's last command. By then the client has had its reply to that command, and the
//! master does not undo it if there are too few.
//!
//! A replica that has lost its master asks to go on where it was (`PSYNC id offset`). If the master
//! still has the rest in its backlog, it sends that, else everything. A replica that becomes a master
//! (`REPLICAOF NO ONE`) begins a new history and remembers the old one, so that other replicas can go
//! on with it. What the old master had not yet sent to anybody is lost: when it comes back as a
//! replica, it is overwritten.
//!
//! Source: the Redis manual, "Redis replication" and `WAIT`; `redis-server` 7.0.15 where that is
//! silent. Not modelled: replicas of replicas, writable replicas, and the format of snapshots.

mod backlog;
mod commands;
mod waiting;

use super::bytes::Bytes;
use super::effect::Effects;
use super::reply::Reply;
use super::request::Request;
use crate::sorted;
use backlog::Backlog;
pub use commands::{Administration, Asked};
use waiting::Waiting;

/// The name of a history: 40 hexadecimal digits.
pub type ReplicationId = Bytes;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Address {
    pub host: Bytes,
    pub port: u16,
}

/// A replica's connection to its master.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Link {
    /// Not connected yet.
    Connect,
    /// Receiving a snapshot.
    Sync,
    /// Receiving changes.
    Connected,
}

/// The history that a server's own continues.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ancestor {
    id: ReplicationId,
    /// The first offset that they do not share.
    until: u64,
}

/// A server's side of replication. `R` identifies connections to replicas, `C` those to clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replication<R, C> {
    id: ReplicationId,
    ancestor: Option<Ancestor>,
    /// How many bytes of the history were sent or received.
    offset: u64,
    /// `None` before the first replica: until then there is no history.
    backlog: Option<Backlog>,
    backlog_size: usize,
    /// Whether the stream has selected the database yet.
    selected: bool,
    /// With the last offset that each has reported.
    replicas: Vec<(R, Option<u64>)>,
    waiting: Vec<Waiting<C>>,
    master: Option<(Address, Link)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Resync {
    /// A snapshot follows, taken at this offset.
    Full { id: ReplicationId, offset: u64 },
    /// The replica can go on; it has missed these bytes.
    Continue {
        /// The current name of the history.
        id: ReplicationId,
        missed: Vec<u8>,
    },
}

impl<R: Ord + Clone, C: Clone + PartialEq> Replication<R, C> {
    /// A master without replicas.
    pub fn new(id: impl Into<ReplicationId>, backlog_size: usize) -> Self {
        Self {
            id: id.into(),
            ancestor: None,
            offset: 0,
            backlog: None,
            backlog_size,
            selected: false,
            replicas: Vec::new(),
            waiting: Vec::new(),
            master: None,
        }
    }

    pub fn id(&self) -> &ReplicationId {
        &self.id
    }

    /// How many bytes of the history were sent or received.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// `None` for a master.
    pub fn link(&self) -> Option<Link> {
        self.master.as_ref().map(|(_, link)| *link)
    }

    pub fn is_replica(&self) -> bool {
        self.master.is_some()
    }

    pub fn replicas(&self) -> impl Iterator<Item = &R> {
        self.replicas.iter().map(|(replica, _)| replica)
    }

    /// Master: the bytes to send to all replicas for these effects.
    pub fn tell(&mut self, effects: &Effects, now_ms: u64) -> Vec<u8> {
        if effects.is_empty() || self.backlog.is_none() {
            return Vec::new();
        }
        let select = (!self.selected).then(|| Request::words("SELECT 0"));
        self.selected = true;
        let told = select.into_iter().chain(effects.requests(now_ms));
        self.pass_on(told.flat_map(|request| request.to_resp()).collect())
    }

    /// Master: asks all replicas for their offsets. The request is part of the stream.
    pub fn ask_for_acks(&mut self) -> Vec<u8> {
        self.pass_on(Request::words("REPLCONF GETACK *").to_resp())
    }

    fn pass_on(&mut self, told: Vec<u8>) -> Vec<u8> {
        self.offset += told.len() as u64;
        if let Some(backlog) = &mut self.backlog {
            backlog.append(&told);
        }
        told
    }

    /// Master: a replica asks to go on in the history `id` from byte `offset`, counted from 1.
    pub fn psync(&mut self, replica: R, id: &[u8], offset: i64) -> Resync {
        self.lose_replica(&replica);
        let missed = u64::try_from(offset)
            .ok()
            .filter(|&offset| self.shares(id, offset))
            .and_then(|offset| self.backlog.as_ref()?.since(self.offset, offset));
        self.replicas.push((replica, None));
        sorted::sort_by(&mut self.replicas, |a, b| a.0.cmp(&b.0));
        if let Some(missed) = missed {
            return Resync::Continue { id: self.id.clone(), missed };
        }
        let size = self.backlog_size;
        self.backlog.get_or_insert_with(|| Backlog::of(size));
        self.selected = false;
        Resync::Full { id: self.id.clone(), offset: self.offset }
    }

    /// Whether byte `offset` of the history `id` is also in this server's history.
    fn shares(&self, id: &[u8], offset: u64) -> bool {
        let of_ancestor = |ancestor: &Ancestor| *ancestor.id == *id && offset <= ancestor.until;
        *self.id == *id || self.ancestor.as_ref().is_some_and(of_ancestor)
    }

    /// Master: a replica reports its offset. Returns the clients that need not wait any longer, each
    /// with the number of replicas to report.
    pub fn on_ack(&mut self, replica: &R, offset: u64) -> Vec<(C, i64)> {
        if let Some((_, acked)) = self.replicas.iter_mut().find(|(other, _)| other == replica) {
            *acked = (*acked).max(Some(offset));
        }
        let replicas = &self.replicas;
        let (done, waiting) = self
            .waiting
            .drain(..)
            .partition(|waiting: &Waiting<C>| count(replicas, waiting.offset) >= waiting.needed);
        self.waiting = waiting;
        let answer = |waiting: Waiting<C>| (waiting.client, count(replicas, waiting.offset));
        Vec::into_iter(done).map(answer).collect()
    }

    /// Master: the connection to a replica is lost.
    pub fn lose_replica(&mut self, replica: &R) {
        self.replicas.retain(|(other, _)| other != replica);
    }

    /// `WAIT`: the answer, if enough replicas have reached `offset`, where the client's last command
    /// ended. Otherwise the client waits, and the replicas must be asked
    /// ([`Replication::ask_for_acks`]).
    pub fn wait(&mut self, client: C, offset: u64, needed: i64) -> Option<i64> {
        let acked = count(&self.replicas, offset);
        if acked >= needed {
            return Some(acked);
        }
        self.waiting.push(Waiting { client, offset, needed });
        None
    }

    /// A client's `WAIT` times out: how many replicas have come far enough, if it still waits.
    pub fn time_out(&mut self, is: impl Fn(&C) -> bool) -> Option<(C, i64)> {
        let place = self.waiting.iter().position(|waiting| is(&waiting.client))?;
        let waiting = self.waiting.remove(place);
        Some((waiting.client, count(&self.replicas, waiting.offset)))
    }

    /// `REPLICAOF host port`: that server is now the master. Its snapshot replaces the data here unless
    /// the two share their history. Returns the clients that were waiting in vain.
    pub fn follow(&mut self, master: Address) -> Vec<C> {
        self.master = Some((master, Link::Connect));
        self.replicas.clear();
        self.waiting.drain(..).map(|waiting| waiting.client).collect()
    }

    /// `REPLICAOF NO ONE`: begins a new history with this name, at the last offset received.
    pub fn lead(&mut self, id: impl Into<ReplicationId>) {
        if self.master.take().is_some() {
            let id = std::mem::replace(&mut self.id, id.into());
            self.ancestor = Some(Ancestor { id, until: self.offset + 1 });
            self.selected = false;
        }
    }

    /// Replica: what to send in `PSYNC`: the history, and the first missing byte.
    pub fn resume(&self) -> (ReplicationId, u64) {
        (self.id.clone(), self.offset + 1)
    }

    /// Replica: a snapshot will follow, taken at this offset.
    pub fn on_full_resync(&mut self, id: ReplicationId, offset: u64) {
        self.id = id;
        self.ancestor = None;
        self.offset = offset;
        self.backlog = Some(Backlog::of(self.backlog_size));
        self.set_link(Link::Sync);
    }

    /// Replica: the snapshot has arrived, or none is needed.
    pub fn on_synced(&mut self) {
        self.set_link(Link::Connected);
    }

    /// Replica: the master goes on where this server was, in a history with this name.
    pub fn on_continue(&mut self, id: ReplicationId) {
        if id != self.id {
            let id = std::mem::replace(&mut self.id, id);
            self.ancestor = Some(Ancestor { id, until: self.offset + 1 });
        }
        self.set_link(Link::Connected);
    }

    /// Replica: the master has sent this.
    pub fn hear(&mut self, told: &[u8]) {
        self.pass_on(told.to_vec());
    }

    /// Replica: the master has sent this many bytes, which are not kept for the backlog.
    pub fn hear_bytes(&mut self, told: u64) {
        self.offset += told;
    }

    /// Replica: the connection to the master is lost.
    pub fn lose_master(&mut self) {
        self.set_link(Link::Connect);
    }

    fn set_link(&mut self, link: Link) {
        if let Some((_, now)) = &mut self.master {
            *now = link;
        }
    }

    /// The answer to `ROLE`. `place` returns a replica's address.
    pub fn role(&self, place: impl Fn(&R) -> Address) -> Reply {
        let offset = i64::try_from(self.offset).unwrap_or(i64::MAX);
        let Some((master, link)) = &self.master else {
            let replica = |(replica, acked): &(R, Option<u64>)| {
                let Address { host, port } = place(replica);
                let offset = acked.unwrap_or(0);
                Reply::Array(
                    [host, port.to_string().into(), offset.to_string().into()]
                        .map(Reply::bulk)
                        .into(),
                )
            };
            let online = self.replicas.iter().filter(|(_, acked)| acked.is_some());
            let replicas = Reply::Array(online.map(replica).collect());
            return Reply::Array(vec![Reply::bulk("master"), Reply::Integer(offset), replicas]);
        };
        let (state, offset) = match link {
            Link::Connect => ("connect", -1),
            Link::Sync => ("sync", -1),
            Link::Connected => ("connected", offset),
        };
        Reply::Array(vec![
            Reply::bulk("slave"),
            Reply::bulk(&master.host),
            Reply::Integer(master.port.into()),
            Reply::bulk(state),
            Reply::Integer(offset),
        ])
    }
}

/// How many replicas have reported at least `offset`.
fn count<R>(replicas: &[(R, Option<u64>)], offset: u64) -> i64 {
    replicas.iter().map(|(_, acked)| i64::from(acked.is_some_and(|acked| acked >= offset))).sum()
}
