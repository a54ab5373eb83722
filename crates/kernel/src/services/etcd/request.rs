//! Requests to an etcd server, and its responses.

use super::key::{Key, KeyValue, Keys, LeaseId, Revision};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sort {
    ByKey,
    /// By creation.
    OldestFirst,
    /// By last creation.
    NewestFirst,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Range {
    pub keys: Keys,
    pub sort: Sort,
    pub limit: Option<u32>,
    /// No key created after this revision.
    pub max_create_revision: Option<Revision>,
}

impl Range {
    pub fn of(key: Key) -> Range {
        let keys = Keys::One(key);
        Range { keys, sort: Sort::ByKey, limit: None, max_create_revision: None }
    }

    /// The oldest key with a prefix.
    pub fn oldest(prefix: Key) -> Range {
        let keys = Keys::Prefix(prefix);
        Range { keys, sort: Sort::OldestFirst, limit: Some(1), max_create_revision: None }
    }

    /// The newest key with a prefix, up to a revision.
    pub fn newest(prefix: Key, up_to: Revision) -> Range {
        let keys = Keys::Prefix(prefix);
        let max_create_revision = Some(up_to);
        Range { keys, sort: Sort::NewestFirst, limit: Some(1), max_create_revision }
    }
}

/// What a transaction compares. A missing key has revisions and version 0, and no value.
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

/// If all comparisons hold, `success` runs, else `failure`, at one revision.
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
    /// Restarts the lease's time.
    LeaseKeepAlive(LeaseId),
    LeaseRevoke(LeaseId),
    LeaseTimeToLive(LeaseId),
    Watch {
        keys: Keys,
        /// `None`: from now on.
        from: Option<Revision>,
    },
    /// By the number of the request that started the watch.
    CancelWatch(u32),
}

/// What a cluster agrees on. The leader has already decided everything that members could decide
/// differently.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Proposal {
    Op(Op),
    Txn(Txn),
    /// The lease's time is in seconds.
    Grant(LeaseId, u32),
    /// Revoked by a client, or expired.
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
    /// With its time in seconds.
    Granted(LeaseId, u32),
    /// With its time in seconds; `None` if the lease is over.
    KeptAlive(LeaseId, Option<u32>),
    Revoked,
    /// `None` if the lease is over.
    TimeToLive(Option<TimeToLive>),
    Watching,
}

/// In seconds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TimeToLive {
    pub left: u64,
    pub granted: u32,
    pub keys: Vec<Key>,
}
