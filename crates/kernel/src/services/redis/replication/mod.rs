//! Replication: a server streams its changes to others, and does not wait for them.
//!
//! A master sends its replicas a stream of commands, the same that it writes to its append-only file.
//! An offset is a position in that stream, in bytes. The stream's history has a name, the replication
//! id. A replica reports its offset once a second, and when asked. `WAIT` counts the replicas that have
//! reached the client's last command. By then the client has had its reply to that command, and the
//! master does not undo it if there are too few.
//!
//! A replica that reconnects asks to resume from its offset (`PSYNC id offset`). If the master still has the missing
//! bytes in its backlog, it sends them; otherwise it sends a snapshot. A replica that is promoted to master
//! (`REPLICAOF NO ONE`) begins a new history and remembers the old one, so that other replicas can resume from it.
//! Writes that the old master had not yet sent to any replica are lost, because its data is overwritten when it rejoins
//! as a replica.
//!
//! Source: the Redis manual, "Redis replication" and `WAIT`; `redis-server` 7.0.15 where that is
//! silent. Not modelled: replicas of replicas, writable replicas, and the format of snapshots.

mod backlog;
mod commands;
mod waiting;

use faultline_resp::{Bytes, Reply};

use super::effect::Effects;
use super::request::Request;
use crate::sorted;
use backlog::Backlog;
pub use commands::{Administration, Asked};
use waiting::Waiting;

/// The id of a replication history: 40 hexadecimal digits.
pub type ReplicationId = Bytes;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Address {
    pub host: Bytes,
    pub port: u16,
}

/// The state of a replica's connection to its master.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Link {
    /// Not connected yet.
    Connect,
    /// Receiving a snapshot.
    Sync,
    /// Receiving changes.
    Connected,
}

/// The previous replication history, from which the server's current history branched.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ancestor {
    id: ReplicationId,
    /// The first offset that the two histories do not share.
    until: u64,
}

/// A server's side of replication. `R` identifies connections to replicas, `C` those to clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replication<R, C> {
    id: ReplicationId,
    ancestor: Option<Ancestor>,
    /// The number of bytes of the replication stream sent or received.
    offset: u64,
    /// The latest part of the stream, or `None` before the first synchronisation, when there is no stream yet.
    backlog: Option<Backlog>,
    backlog_size: usize,
    /// Whether `SELECT 0` has been sent on the stream yet.
    selected: bool,
    /// The connected replicas, each with the highest offset that it has acknowledged.
    replicas: Vec<(R, Option<u64>)>,
    waiting: Vec<Waiting<C>>,
    master: Option<(Address, Link)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Resync {
    /// A snapshot follows, taken at this offset.
    Full { id: ReplicationId, offset: u64 },
    /// A partial resynchronisation: the replica needs only the bytes in `missed`.
    Continue {
        /// The master's current replication id.
        id: ReplicationId,
        missed: Vec<u8>,
    },
}

impl<R: Ord + Clone, C: Clone + PartialEq> Replication<R, C> {
    /// Creates the state of a master without replicas.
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

    /// Returns the number of bytes of the replication stream sent or received.
    pub fn offset(&self) -> u64 {
        self.offset
    }

    /// Returns the state of the connection to the master, or `None` if this server is a master.
    pub fn link(&self) -> Option<Link> {
        self.master.as_ref().map(|(_, link)| *link)
    }

    pub fn is_replica(&self) -> bool {
        self.master.is_some()
    }

    pub fn replicas(&self) -> impl Iterator<Item = &R> {
        self.replicas.iter().map(|(replica, _)| replica)
    }

    /// Appends `effects` to a master's stream, and returns the bytes to send to all replicas.
    pub fn tell(&mut self, effects: &Effects, now_ms: u64) -> Vec<u8> {
        if effects.is_empty() || self.backlog.is_none() {
            return Vec::new();
        }
        let select = (!self.selected).then(|| Request::words("SELECT 0"));
        self.selected = true;
        let requests = select.into_iter().chain(effects.requests(now_ms));
        self.append_to_stream(requests.flat_map(|request| request.to_resp()).collect())
    }

    /// Appends a request for the replicas' offsets to a master's stream, and returns the bytes to send.
    pub fn ask_for_acks(&mut self) -> Vec<u8> {
        self.append_to_stream(Request::words("REPLCONF GETACK *").to_resp())
    }

    fn append_to_stream(&mut self, bytes: Vec<u8>) -> Vec<u8> {
        self.offset += bytes.len() as u64;
        if let Some(backlog) = &mut self.backlog {
            backlog.append(&bytes);
        }
        bytes
    }

    /// Handles `PSYNC` on a master: `replica` asks to resume history `id` from byte `offset`, counted from 1.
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

    /// Returns whether history `id` is the same as this server's history before byte `offset`.
    fn shares(&self, id: &[u8], offset: u64) -> bool {
        let of_ancestor = |ancestor: &Ancestor| *ancestor.id == *id && offset <= ancestor.until;
        *self.id == *id || self.ancestor.as_ref().is_some_and(of_ancestor)
    }

    /// Records on a master that `replica` has acknowledged `offset`. Returns the clients whose `WAIT` is now satisfied,
    /// each with the number of replicas to report.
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

    /// Removes a replica whose connection to this master was lost.
    pub fn lose_replica(&mut self, replica: &R) {
        self.replicas.retain(|(other, _)| other != replica);
    }

    /// Handles `WAIT` for a client whose last command ended at `offset`. Returns the number of replicas that have
    /// reached it, if that is at least `needed`. Otherwise blocks the client and returns `None`; the caller must then
    /// call [`Replication::ask_for_acks`].
    pub fn wait(&mut self, client: C, offset: u64, needed: i64) -> Option<i64> {
        let acked = count(&self.replicas, offset);
        if acked >= needed {
            return Some(acked);
        }
        self.waiting.push(Waiting { client, offset, needed });
        None
    }

    /// Ends the `WAIT` of the first blocked client that matches `is`. Returns the client and the number of replicas
    /// that have reached its offset.
    pub fn time_out(&mut self, is: impl Fn(&C) -> bool) -> Option<(C, i64)> {
        let place = self.waiting.iter().position(|waiting| is(&waiting.client))?;
        let waiting = self.waiting.remove(place);
        Some((waiting.client, count(&self.replicas, waiting.offset)))
    }

    /// Handles `REPLICAOF host port`, which makes this server a replica of `master`. The master's snapshot will replace
    /// the local data unless the two share their history. Returns the clients whose `WAIT` is aborted.
    pub fn follow(&mut self, master: Address) -> Vec<C> {
        self.master = Some((master, Link::Connect));
        self.replicas.clear();
        self.waiting.drain(..).map(|waiting| waiting.client).collect()
    }

    /// Handles `REPLICAOF NO ONE`: promotes a replica to master, and begins history `id` at the last offset received.
    pub fn lead(&mut self, id: impl Into<ReplicationId>) {
        if self.master.take().is_some() {
            let id = std::mem::replace(&mut self.id, id.into());
            self.ancestor = Some(Ancestor { id, until: self.offset + 1 });
            self.selected = false;
        }
    }

    /// Returns the arguments of a replica's `PSYNC`: the replication id and the offset of the first missing byte.
    pub fn resume(&self) -> (ReplicationId, u64) {
        (self.id.clone(), self.offset + 1)
    }

    /// Prepares a replica to receive a snapshot that was taken at `offset` of history `id`.
    pub fn on_full_resync(&mut self, id: ReplicationId, offset: u64) {
        self.id = id;
        self.ancestor = None;
        self.offset = offset;
        self.backlog = Some(Backlog::of(self.backlog_size));
        self.set_link(Link::Sync);
    }

    /// Marks a replica as connected, once its snapshot has arrived or if it needs none.
    pub fn on_synced(&mut self) {
        self.set_link(Link::Connected);
    }

    /// Handles a partial resynchronisation on a replica, and adopts the master's replication id.
    pub fn on_continue(&mut self, id: ReplicationId) {
        if id != self.id {
            let id = std::mem::replace(&mut self.id, id);
            self.ancestor = Some(Ancestor { id, until: self.offset + 1 });
        }
        self.set_link(Link::Connected);
    }

    /// Adds bytes received from the master to a replica's backlog, and advances its offset.
    pub fn hear(&mut self, bytes: &[u8]) {
        self.append_to_stream(bytes.to_vec());
    }

    /// Advances a replica's offset by `bytes`, without storing them in the backlog.
    pub fn hear_bytes(&mut self, bytes: u64) {
        self.offset += bytes;
    }

    /// Marks a replica's connection to its master as lost.
    pub fn lose_master(&mut self) {
        self.set_link(Link::Connect);
    }

    fn set_link(&mut self, link: Link) {
        if let Some((_, now)) = &mut self.master {
            *now = link;
        }
    }

    /// Returns the reply to `ROLE`. `place` maps a replica to its address.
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

/// Counts the replicas that have acknowledged at least `offset`.
fn count<R>(replicas: &[(R, Option<u64>)], offset: u64) -> i64 {
    replicas.iter().map(|(_, acked)| i64::from(acked.is_some_and(|acked| acked >= offset))).sum()
}
