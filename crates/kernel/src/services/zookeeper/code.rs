//! Error codes.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Code {
    /// This operation of a `multi` was not tried, because an earlier one failed.
    RuntimeInconsistency,
    /// The operation is not modelled, or is disabled in real ZooKeeper too.
    Unimplemented,
    /// An invalid path.
    BadArguments,
    NoNode,
    BadVersion,
    /// An ephemeral node cannot have children.
    NoChildrenForEphemerals,
    NodeExists,
    NotEmpty,
    SessionExpired,
}

impl Code {
    pub const fn number(self) -> i32 {
        match self {
            Code::RuntimeInconsistency => -2,
            Code::Unimplemented => -6,
            Code::BadArguments => -8,
            Code::NoNode => -101,
            Code::BadVersion => -103,
            Code::NoChildrenForEphemerals => -108,
            Code::NodeExists => -110,
            Code::NotEmpty => -111,
            Code::SessionExpired => -112,
        }
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Code::RuntimeInconsistency => "RuntimeInconsistency",
            Code::Unimplemented => "Unimplemented",
            Code::BadArguments => "BadArguments",
            Code::NoNode => "NoNode",
            Code::BadVersion => "BadVersion",
            Code::NoChildrenForEphemerals => "NoChildrenForEphemerals",
            Code::NodeExists => "NodeExists",
            Code::NotEmpty => "NotEmpty",
            Code::SessionExpired => "SessionExpired",
        })
    }
}
