//! One-time watches.

use std::fmt;

use litemap::LiteMap;

use super::path::{Path, before_last_slash, resolve};
use super::request::list;
use super::server::ConnectionId;
use super::stat::Zxid;
use super::state::{Change, State};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum EventType {
    NodeCreated,
    NodeDeleted,
    NodeDataChanged,
    NodeChildrenChanged,
}

/// An event as a client receives it. It says what kind of change happened, but not the new value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WatchedEvent {
    pub kind: EventType,
    pub path: Path,
}

/// Prints as `WatchedEvent NodeDeleted /locks/lock-0000000007`.
impl fmt::Display for WatchedEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "WatchedEvent {:?} {}", self.kind, self.path)
    }
}

/// The watches that a reconnected client still has.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct SetWatches {
    /// The last transaction that the client has seen; it has missed later ones.
    pub since: Zxid,
    /// Set by `getData`, or by `exists` on an existing node.
    pub data: Vec<Path>,
    /// Set by `exists` on a missing node.
    pub exist: Vec<Path>,
    /// Set by `getChildren`.
    pub child: Vec<Path>,
}

impl fmt::Display for SetWatches {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "setWatches {}", self.since)?;
        for (name, paths) in [("data", &self.data), ("exist", &self.exist), ("child", &self.child)]
        {
            write!(f, " {name}=[")?;
            list(f, ", ", paths)?;
            f.write_str("]")?;
        }
        Ok(())
    }
}

/// A watch is on a node itself, by `exists` and `getData`, or on its children.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Kind {
    Data,
    Child,
}

/// Watches belong to connections: after losing one, a client has to set them again.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Watches {
    set: LiteMap<(Path, Kind, ConnectionId), ()>,
}

pub(super) type Told = (ConnectionId, WatchedEvent);

impl Watches {
    /// Setting a watch twice is setting it once.
    pub(super) fn add(&mut self, kind: Kind, path: &Path, connection: ConnectionId) {
        self.set.insert((path.clone(), kind, connection), ());
    }

    pub(super) fn forget(&mut self, connection: ConnectionId) {
        self.set.retain(|(_, _, owner), ()| *owner != connection);
    }

    /// For views.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ConnectionId, &Path)> {
        self.set.keys().map(|(path, _, owner)| (*owner, path))
    }

    /// Fires the node's own watches first, then those on its parent's children. A client that watches
    /// both a node and its children gets one event when the node is deleted.
    pub(super) fn fire(&mut self, change: &Change, told: &mut Vec<Told>) {
        let (kind, path) = match change {
            Change::Created(path) => (EventType::NodeCreated, path),
            Change::Deleted(path) => (EventType::NodeDeleted, path),
            Change::DataSet(path) => (EventType::NodeDataChanged, path),
        };
        let watchers = self.take(path, Kind::Data);
        let mut tell = |watchers: &[ConnectionId], kind, path: &Path| {
            let event = WatchedEvent { kind, path: path.clone() };
            told.extend(watchers.iter().map(|watcher| (*watcher, event.clone())));
        };
        tell(&watchers, kind, path);
        if kind == EventType::NodeDeleted {
            let mut others = self.take(path, Kind::Child);
            others.retain(|watcher| !watchers.contains(watcher));
            tell(&others, kind, path);
        }
        if kind != EventType::NodeDataChanged {
            let parent: Path = resolve(before_last_slash(path).unwrap_or_default()).into();
            tell(&self.take(&parent, Kind::Child), EventType::NodeChildrenChanged, &parent);
        }
    }

    fn take(&mut self, path: &Path, kind: Kind) -> Vec<ConnectionId> {
        let mut watchers = Vec::new();
        self.set.retain(|(at, of, watcher), ()| {
            let fires = at == path && *of == kind;
            if fires {
                watchers.push(*watcher);
            }
            !fires
        });
        watchers
    }

    /// Sets the watches of a reconnected client, or sends the events that it has missed.
    pub(super) fn set_again(
        &mut self,
        state: &State,
        connection: ConnectionId,
        lost: &SetWatches,
        told: &mut Vec<Told>,
    ) {
        use EventType::{NodeChildrenChanged, NodeCreated, NodeDataChanged, NodeDeleted};
        let mut set = |kind, path: &Path, missed: Option<EventType>| match missed {
            Some(kind) => told.push((connection, WatchedEvent { kind, path: path.clone() })),
            None => self.add(kind, path, connection),
        };
        let later = |zxid: Zxid, event| (zxid > lost.since).then_some(event);
        for path in &lost.data {
            let missed = state
                .stat(path)
                .map_or(Some(NodeDeleted), |stat| later(stat.mzxid, NodeDataChanged));
            set(Kind::Data, path, missed);
        }
        for path in &lost.exist {
            set(Kind::Data, path, state.stat(path).map(|_| NodeCreated));
        }
        for path in &lost.child {
            let missed = state
                .stat(path)
                .map_or(Some(NodeDeleted), |stat| later(stat.pzxid, NodeChildrenChanged));
            set(Kind::Child, path, missed);
        }
    }
}
