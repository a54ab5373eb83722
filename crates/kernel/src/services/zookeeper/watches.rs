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
    /// The paths watched with `getData`, or with `exists` on an existing node.
    pub data: Vec<Path>,
    /// The paths watched with `exists` on a missing node.
    pub exist: Vec<Path>,
    /// The paths watched with `getChildren`.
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

/// The target of a watch: the node itself (`exists` and `getData`), or its children (`getChildren`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum WatchKind {
    Data,
    Child,
}

/// A server's watches. Each belongs to a connection, so a client must set its watches again after it reconnects.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Watches {
    set: LiteMap<(Path, WatchKind, ConnectionId), ()>,
}

pub(super) type Notification = (ConnectionId, WatchedEvent);

impl Watches {
    /// Adds a watch, unless the connection already has the same one.
    pub(super) fn add(&mut self, kind: WatchKind, path: &Path, connection: ConnectionId) {
        self.set.insert((path.clone(), kind, connection), ());
    }

    pub(super) fn forget(&mut self, connection: ConnectionId) {
        self.set.retain(|(_, _, owner), ()| *owner != connection);
    }

    /// Returns the connection and path of each watch, for display.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ConnectionId, &Path)> {
        self.set.keys().map(|(path, _, owner)| (*owner, path))
    }

    /// Fires the node's own watches first, then those on its parent's children. A client that watches
    /// both a node and its children gets one event when the node is deleted.
    pub(super) fn fire(&mut self, change: &Change, notifications: &mut Vec<Notification>) {
        let (kind, path) = match change {
            Change::Created(path) => (EventType::NodeCreated, path),
            Change::Deleted(path) => (EventType::NodeDeleted, path),
            Change::DataSet(path) => (EventType::NodeDataChanged, path),
        };
        let watchers = self.take(path, WatchKind::Data);
        let mut notify = |watchers: &[ConnectionId], kind, path: &Path| {
            let event = WatchedEvent { kind, path: path.clone() };
            notifications.extend(watchers.iter().map(|watcher| (*watcher, event.clone())));
        };
        notify(&watchers, kind, path);
        if kind == EventType::NodeDeleted {
            let mut others = self.take(path, WatchKind::Child);
            others.retain(|watcher| !watchers.contains(watcher));
            notify(&others, kind, path);
        }
        if kind != EventType::NodeDataChanged {
            let parent: Path = resolve(before_last_slash(path).unwrap_or_default()).into();
            notify(&self.take(&parent, WatchKind::Child), EventType::NodeChildrenChanged, &parent);
        }
    }

    fn take(&mut self, path: &Path, kind: WatchKind) -> Vec<ConnectionId> {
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
        notifications: &mut Vec<Notification>,
    ) {
        use EventType::{NodeChildrenChanged, NodeCreated, NodeDataChanged, NodeDeleted};
        let mut set = |kind, path: &Path, missed: Option<EventType>| match missed {
            Some(kind) => {
                notifications.push((connection, WatchedEvent { kind, path: path.clone() }))
            }
            None => self.add(kind, path, connection),
        };
        let later = |zxid: Zxid, event| (zxid > lost.since).then_some(event);
        for path in &lost.data {
            let missed = state
                .stat(path)
                .map_or(Some(NodeDeleted), |stat| later(stat.mzxid, NodeDataChanged));
            set(WatchKind::Data, path, missed);
        }
        for path in &lost.exist {
            set(WatchKind::Data, path, state.stat(path).map(|_| NodeCreated));
        }
        for path in &lost.child {
            let missed = state
                .stat(path)
                .map_or(Some(NodeDeleted), |stat| later(stat.pzxid, NodeChildrenChanged));
            set(WatchKind::Child, path, missed);
        }
    }
}
