//! Requests to an etcd server, and its responses.

use super::key::{Key, KeyValue, Keys, LeaseId, Revision};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sort {
    ByKey,
    /// Ascending order of `create_revision`.
    OldestFirst,
    /// Descending order of `create_revision`.
    NewestFirst,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Range {
    pub keys: Keys,
    pub sort: Sort,
    pub limit: Option<u32>,
    /// A filter that excludes the keys created after this revision.
    pub max_create_revision: Option<Revision>,
}

impl Range {
    pub fn of(key: Key) -> Range {
        let keys = Keys::One(key);
        Range { keys, sort: Sort::ByKey, limit: None, max_create_revision: None }
    }

    /// Creates a query for the oldest key that starts with `prefix`.
    pub fn oldest(prefix: Key) -> Range {
        let keys = Keys::Prefix(prefix);
        Range { keys, sort: Sort::OldestFirst, limit: Some(1), max_create_revision: None }
    }

    /// Creates a query for the newest key that starts with `prefix` and was created no later than revision `up_to`.
    pub fn newest(prefix: Key, up_to: Revision) -> Range {
        let keys = Keys::Prefix(prefix);
        let max_create_revision = Some(up_to);
        Range { keys, sort: Sort::NewestFirst, limit: Some(1), max_create_revision }
    }
}

/// The field of a key that a transaction compares, and the value to compare it with. A missing key has no value, and
/// its revisions and version are 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Target {
    CreateRevision(Revision),
    ModRevision(Revision),
    Version(u64),
    Value(Key),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Relation {
    Equal,
    NotEqual,
    Greater,
    Less,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Compare {
    pub key: Key,
    pub target: Target,
    pub relation: Relation,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Op {
    Range(Range),
    Put { key: Key, value: Key, lease: Option<LeaseId> },
    Delete(Keys),
}

/// An atomic transaction. It runs `success` if all comparisons hold and `failure` otherwise, at a single revision.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    pub compare: Vec<Compare>,
    pub success: Vec<Op>,
    pub failure: Vec<Op>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Op(Op),
    Txn(Txn),
    LeaseGrant(u32),
    /// Resets the lease's time to live.
    LeaseKeepAlive(LeaseId),
    LeaseRevoke(LeaseId),
    LeaseTimeToLive(LeaseId),
    Watch {
        keys: Keys,
        /// The first revision to report, or `None` to report only future changes.
        from: Option<Revision>,
    },
    /// Cancels the watch that was started by the request with this number.
    CancelWatch(u32),
}

/// A command that the cluster agrees on. The leader has already made every choice, such as a lease's id, so all members
/// apply it in the same way.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Proposal {
    Op(Op),
    Txn(Txn),
    /// Creates a lease with this time to live, in seconds.
    Grant(LeaseId, u32),
    /// Removes a lease and its keys, because a client revoked it or it expired.
    Revoke(LeaseId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Error {
    LeaseNotFound,
    LeaseExists,
    /// A transaction would change a key twice.
    DuplicateKey,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Done {
    Range(Vec<KeyValue>),
    Put,
    Deleted(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Response {
    Done(Done),
    /// One branch of a transaction ran.
    Txn {
        succeeded: bool,
        done: Vec<Done>,
    },
    /// The new lease and its time to live, in seconds.
    Granted(LeaseId, u32),
    /// The lease and its renewed time to live in seconds, or `None` if the lease no longer exists.
    KeptAlive(LeaseId, Option<u32>),
    Revoked,
    /// The status of a lease, or `None` if the lease no longer exists.
    TimeToLive(Option<TimeToLive>),
    Watching,
}

/// The status of a lease: its remaining and granted time to live, in seconds, and its keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimeToLive {
    pub left: u64,
    pub granted: u32,
    pub keys: Vec<Key>,
}
