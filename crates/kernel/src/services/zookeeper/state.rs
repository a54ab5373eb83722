//! The state machine: nodes and sessions, changed by transactions in the order of their zxids.

use std::sync::Arc;

use litemap::LiteMap;

use super::Code;
use super::path::{Path, ROOT, before_last_slash, child_of, resolve};
use super::request::{Data, Done};
use super::stat::{SessionId, Stat, Zxid};

/// The node in which an ensemble stores its configuration. It is the only node whose access control list is restricted
/// in real ZooKeeper, so its `aversion` differs.
const CONFIG: &str = "/zookeeper/config";

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Node {
    data: Data,
    czxid: Zxid,
    mzxid: Zxid,
    pzxid: Zxid,
    version: i32,
    /// The number of children ever created, which is also the next sequence number.
    creates: i32,
    owner: Option<SessionId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    nodes: LiteMap<Path, Node>,
    /// The live sessions and their time-outs, in milliseconds.
    sessions: LiteMap<SessionId, u32>,
    next_session: SessionId,
    zxid: Zxid,
}

/// A transaction. It has the same effect on every server, because all checks were made when it was prepared.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Txn {
    CreateSession {
        timeout_ms: u32,
    },
    /// Ends a session and deletes its ephemeral nodes.
    CloseSession(SessionId),
    Create {
        /// The full path, including any sequence number.
        path: Path,
        data: Data,
        /// The session of an ephemeral node.
        owner: Option<SessionId>,
        with_stat: bool,
    },
    Delete(Path),
    SetData {
        path: Path,
        data: Data,
        /// The new version.
        version: i32,
    },
    /// The node had the expected version.
    Check,
    /// The operation would have succeeded, but the `multi` failed.
    RolledBack,
    /// The request failed: it takes a zxid and changes nothing.
    Error(Code),
    /// Several operations that are applied at one zxid.
    Multi(Vec<Txn>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    Created(Path),
    Deleted(Path),
    DataSet(Path),
}

impl State {
    /// Creates the state of a new ensemble, whose session ids start at `first_session`.
    pub fn new(first_session: SessionId) -> State {
        let mut nodes = LiteMap::new();
        for path in [ROOT, "/zookeeper", CONFIG, "/zookeeper/quota"] {
            nodes.insert(Path::from(path), Node::new(Some(Arc::new([])), None, Zxid(0)));
        }
        State { nodes, sessions: LiteMap::new(), next_session: first_session, zxid: Zxid(0) }
    }

    pub fn zxid(&self) -> Zxid {
        self.zxid
    }

    pub(crate) fn next_session(&self) -> SessionId {
        self.next_session
    }

    /// Returns the live sessions and their time-outs, in milliseconds.
    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, u32)> {
        self.sessions.iter().map(|(session, timeout_ms)| (*session, *timeout_ms))
    }

    pub fn is_alive(&self, session: SessionId) -> bool {
        self.sessions.contains_key(&session)
    }

    pub fn stat(&self, path: &str) -> Option<Stat> {
        let node = self.node(path)?;
        let num_children = self.children(path).count();
        Some(Stat {
            czxid: node.czxid,
            mzxid: node.mzxid,
            pzxid: node.pzxid,
            version: node.version,
            // Creations plus deletions, where deletions = creations - current children.
            cversion: node.creates * 2 - num_children as i32,
            aversion: if resolve(path) == CONFIG { -1 } else { 0 },
            ephemeral_owner: node.owner,
            data_length: node.data.as_ref().map_or(0, |data| data.len()),
            num_children,
        })
    }

    pub fn data(&self, path: &str) -> Option<&Data> {
        self.node(path).map(|node| &node.data)
    }

    /// Returns the names of a node's children in sorted order, without the parent's path.
    pub fn children<'a>(&'a self, path: &'a str) -> impl Iterator<Item = &'a str> {
        self.nodes.keys().filter_map(move |child| child_of(resolve(path), child))
    }

    /// Returns the paths of all nodes in sorted order.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.nodes.keys()
    }

    fn node(&self, path: &str) -> Option<&Node> {
        self.nodes.get(resolve(path))
    }

    /// Returns the sequence number for the node's next sequential child.
    pub(super) fn next_number(&self, path: &str) -> i32 {
        self.node(path).map_or(0, |node| node.creates)
    }

    /// Applies `txn` at the next zxid and returns each operation's result. Records the affected nodes in `changes`.
    pub fn apply(&mut self, txn: &Txn, changes: &mut Vec<Change>) -> Vec<Done> {
        self.zxid.0 += 1;
        self.apply_part(txn, changes)
    }

    /// Applies a transaction, or a part of a `multi`, at the current zxid.
    pub(super) fn apply_part(&mut self, txn: &Txn, changes: &mut Vec<Change>) -> Vec<Done> {
        let done = match txn {
            Txn::CreateSession { timeout_ms } => {
                self.sessions.insert(self.next_session, *timeout_ms);
                self.next_session.0 += 1;
                return Vec::new();
            }
            Txn::CloseSession(session) => {
                self.close_session(*session, changes);
                return Vec::new();
            }
            Txn::Multi(parts) => {
                return parts.iter().flat_map(|part| self.apply_part(part, changes)).collect();
            }
            Txn::Create { path, data, owner, with_stat } => {
                self.create(path, data.clone(), *owner);
                changes.push(Change::Created(path.clone()));
                let stat = if *with_stat { self.stat(path) } else { None };
                Done::Created(path.clone(), stat)
            }
            Txn::Delete(path) => {
                self.delete(path);
                changes.push(Change::Deleted(path.clone()));
                Done::Deleted
            }
            Txn::SetData { path, data, version } => {
                if let Some(node) = self.nodes.get_mut(path) {
                    node.data = data.clone();
                    node.version = *version;
                    node.mzxid = self.zxid;
                }
                changes.push(Change::DataSet(path.clone()));
                self.stat(path).map_or(Done::Failed(Code::NoNode), Done::Set)
            }
            Txn::Check => Done::Checked,
            Txn::RolledBack => Done::RolledBack,
            Txn::Error(code) => Done::Failed(*code),
        };
        vec![done]
    }

    fn create(&mut self, path: &Path, data: Data, owner: Option<SessionId>) {
        if let Some(parent) = self.parent_of(path) {
            parent.creates += 1;
        }
        self.nodes.insert(path.clone(), Node::new(data, owner, self.zxid));
    }

    fn delete(&mut self, path: &Path) {
        self.nodes.remove(path);
        self.parent_of(path);
    }

    /// Returns the parent of a created or deleted node, and sets its pzxid.
    fn parent_of(&mut self, path: &str) -> Option<&mut Node> {
        let parent = self.nodes.get_mut(resolve(before_last_slash(path)?))?;
        parent.pzxid = self.zxid;
        Some(parent)
    }

    fn close_session(&mut self, session: SessionId, changes: &mut Vec<Change>) {
        self.sessions.remove(&session);
        let owned = self.nodes.iter().filter(|(_, node)| node.owner == Some(session));
        for path in owned.map(|(path, _)| path.clone()).collect::<Vec<_>>() {
            self.delete(&path);
            changes.push(Change::Deleted(path));
        }
    }
}

impl Node {
    fn new(data: Data, owner: Option<SessionId>, zxid: Zxid) -> Node {
        Node { data, czxid: zxid, mzxid: zxid, pzxid: zxid, version: 0, creates: 0, owner }
    }
}
