//! Requests of a session and their replies; both print in the manner of zkCli.

use std::fmt;
use std::sync::Arc;

use super::Code;
use super::path::Path;
use super::stat::Stat;
use super::watches::SetWatches;

/// A node's data. `None` (no data) differs from empty data.
pub type Data = Option<Arc<[u8]>>;

/// The expected version that matches any actual version.
pub const ANY_VERSION: i32 = -1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CreateMode {
    Persistent,
    PersistentSequential,
    /// The node is deleted when its session ends.
    Ephemeral,
    EphemeralSequential,
    /// The node is deleted some time after its last child is. This mode is not modelled.
    Container,
    /// The node is deleted if it stays unchanged for some time. This mode is not modelled, and off by
    /// default in ZooKeeper.
    WithTtl,
}

impl CreateMode {
    pub(crate) fn is_ephemeral(self) -> bool {
        matches!(self, CreateMode::Ephemeral | CreateMode::EphemeralSequential)
    }

    /// Returns whether a sequence number is appended to the node's name.
    pub fn is_sequential(self) -> bool {
        matches!(self, CreateMode::PersistentSequential | CreateMode::EphemeralSequential)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Op {
    /// ZooKeeper's `create`, or `create2` if `with_stat` is set.
    Create {
        path: Path,
        data: Data,
        mode: CreateMode,
        /// Whether to return the stat. The reply to a `multi` never has it.
        with_stat: bool,
    },
    Delete {
        path: Path,
        /// The expected version, or [`ANY_VERSION`].
        version: i32,
    },
    SetData {
        path: Path,
        data: Data,
        /// The expected version, or [`ANY_VERSION`].
        version: i32,
    },
    /// Checks a node's version. This is supported only inside a `multi`.
    Check {
        path: Path,
        /// The expected version, or [`ANY_VERSION`].
        version: i32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Request {
    Write(Op),
    /// Applies all of the operations atomically, or none if one fails.
    Multi(Vec<Op>),
    Exists {
        path: Path,
        /// Whether to set a watch that fires when the node is next created, changed or deleted.
        watch: bool,
    },
    GetData {
        path: Path,
        /// Whether to set a watch that fires when the node is next changed or deleted.
        watch: bool,
    },
    /// `getChildren2`, which also returns the stat.
    GetChildren {
        path: Path,
        /// Whether to set a watch that fires when a child is created or deleted, or when the node itself is deleted.
        watch: bool,
    },
    /// Waits until this server has caught up with the leader. A single server replies at once.
    Sync {
        path: Path,
    },
    /// Registers a client's watches again after it has reconnected.
    SetWatches(SetWatches),
    /// Ends the session (`closeSession` in ZooKeeper).
    Close,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Done {
    /// The new node's full path, and its stat if the client asked for it.
    Created(Path, Option<Stat>),
    Deleted,
    Set(Stat),
    Checked,
    /// The operation would have succeeded, but the `multi` failed.
    RolledBack,
    /// The operation failed, or was not tried because an earlier one in the `multi` failed.
    Failed(Code),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reply {
    Done(Done),
    /// The result of each operation of a `multi`. If any of them failed, the whole `multi` failed.
    Multi(Vec<Done>),
    Stat(Stat),
    Data(Data, Stat),
    /// The names of the children, without the parent's path, and the parent's stat.
    Children(Vec<Path>, Stat),
    Synced(Path),
    WatchesSet,
    Closed,
}

/// An expected version that prints as the option `-v`, or as nothing if any version matches.
struct VersionOption(i32);

impl fmt::Display for VersionOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0 == ANY_VERSION { Ok(()) } else { write!(f, " -v {}", self.0) }
    }
}

/// A node's data that prints as a command's last argument, or as nothing if there is no data.
struct DataArgument<'a>(&'a Data);

impl fmt::Display for DataArgument<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(data) = self.0 else { return Ok(()) };
        let quote = if data.is_empty() || data.contains(&b' ') { "\"" } else { "" };
        write!(f, " {quote}{}{quote}", String::from_utf8_lossy(data))
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Create { path, data, mode, .. } => {
                let options = match mode {
                    CreateMode::Persistent => "",
                    CreateMode::PersistentSequential => " -s",
                    CreateMode::Ephemeral => " -e",
                    CreateMode::EphemeralSequential => " -e -s",
                    CreateMode::Container => " -c",
                    CreateMode::WithTtl => " -t",
                };
                write!(f, "create{options} {path}{}", DataArgument(data))
            }
            Op::Delete { path, version } => write!(f, "delete{} {path}", VersionOption(*version)),
            Op::SetData { path, data, version } => {
                write!(f, "set{} {path}{}", VersionOption(*version), DataArgument(data))
            }
            Op::Check { path, version } => write!(f, "check{} {path}", VersionOption(*version)),
        }
    }
}

pub(super) fn list<T: fmt::Display>(
    f: &mut fmt::Formatter<'_>,
    between: &str,
    things: &[T],
) -> fmt::Result {
    for (n, thing) in things.iter().enumerate() {
        write!(f, "{}{thing}", if n == 0 { "" } else { between })?;
    }
    Ok(())
}

/// Prints the request in zkCli's syntax, where there is one: `create -e -s /locks/lock-`.
impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let w = |watch: &bool| if *watch { " -w" } else { "" };
        match self {
            Request::Write(op) => op.fmt(f),
            Request::Multi(ops) => {
                f.write_str("multi ")?;
                list(f, "; ", ops)
            }
            Request::Exists { path, watch } => write!(f, "stat{} {path}", w(watch)),
            Request::GetData { path, watch } => write!(f, "get{} {path}", w(watch)),
            Request::GetChildren { path, watch } => write!(f, "ls{} {path}", w(watch)),
            Request::Sync { path } => write!(f, "sync {path}"),
            Request::SetWatches(watches) => watches.fmt(f),
            Request::Close => f.write_str("close"),
        }
    }
}

impl fmt::Display for Done {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Done::Created(path, None) => write!(f, "Created {path}"),
            Done::Created(path, Some(stat)) => write!(f, "Created {path} {stat}"),
            Done::Deleted => f.write_str("Deleted"),
            Done::Set(stat) => stat.fmt(f),
            Done::Checked => f.write_str("Checked"),
            Done::RolledBack => f.write_str("RolledBack"),
            Done::Failed(code) => code.fmt(f),
        }
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done(done) => done.fmt(f),
            Reply::Multi(results) => list(f, "; ", results),
            Reply::Stat(stat) => stat.fmt(f),
            Reply::Data(data, stat) => {
                let none = if data.is_none() { " null" } else { "" };
                write!(f, "{stat}{none}{}", DataArgument(data))
            }
            Reply::Children(children, _) => {
                f.write_str("[")?;
                list(f, ", ", children)?;
                f.write_str("]")
            }
            Reply::Synced(path) => write!(f, "Synced {path}"),
            Reply::WatchesSet => f.write_str("WatchesSet"),
            Reply::Closed => f.write_str("Closed"),
        }
    }
}
