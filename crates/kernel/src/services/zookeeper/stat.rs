//! A node's stat, and the numbers in it.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Zxid(pub i64);

/// Prints as zkCli does: `0x2a`.
impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{:x}", self.0)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionId(pub i64);

/// Prints as zkCli does: `0x2a`.
impl fmt::Display for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{:x}", self.0)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stat {
    pub czxid: Zxid,
    /// The transaction that last set the node's data.
    pub mzxid: Zxid,
    /// The transaction that last created or deleted a child.
    pub pzxid: Zxid,
    /// The number of changes to the node's data.
    pub version: i32,
    /// The number of times that a child was created or deleted.
    pub cversion: i32,
    /// The number of changes to the node's access control list. It is always 0 for nodes that clients create.
    pub aversion: i32,
    pub ephemeral_owner: Option<SessionId>,
    pub data_length: usize,
    pub num_children: usize,
}

/// Prints zkCli's names and values in one line, without the dates.
impl fmt::Display for Stat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Stat { czxid, mzxid, pzxid, version, cversion, aversion, .. } = self;
        let owner = self.ephemeral_owner.unwrap_or(SessionId(0));
        write!(
            f,
            "cZxid={czxid} mZxid={mzxid} pZxid={pzxid} cversion={cversion} dataVersion={version} \
             aclVersion={aversion} ephemeralOwner={owner} dataLength={} numChildren={}",
            self.data_length, self.num_children
        )
    }
}
