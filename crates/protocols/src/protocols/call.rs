//! What nodes ask of the things that they share, and the answers that reach them. In the laboratory this is
//! the history that is judged.

use crate::text::Text;

/// Something that several nodes use at the same time.
#[derive(Debug, PartialEq, Eq)]
pub struct Object {
    pub title: Text,
    /// What it should behave like.
    pub like: &'static [Like],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Like {
    /// A lock that is held until its holder releases it.
    Mutex,
    /// A lock that is released when its lease expires.
    Lease,
    /// A lock whose fencing tokens grow.
    Tokens,
    /// Something with one value, 0 at first.
    Register,
    /// Accounts that are changed and read all at once.
    Accounts,
    /// An account that starts empty.
    Account,
}

/// A kind of call, with all that is said of it.
#[derive(Debug, PartialEq, Eq)]
pub struct Call {
    pub on: &'static Object,
    pub does: Effect,
    /// What the caller does, as a clause without its subject. `{node}` is the node of the first value.
    pub says: Text,
    /// What the answers 0, 1 and so on mean; the last one is for all others, too. `{value}` is the answer,
    /// and `{money}` all its values as amounts.
    pub answers: &'static [Text],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Answers with the fencing token, if there is one.
    Acquire,
    Release,
    /// The server takes the lock back from this node.
    Expire,
    Read,
    Write,
    /// Adds to the first accounts, in order.
    Add,
}

/// A call or its answer, as it passes the caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passing {
    pub call: &'static Call,
    /// Tells a caller's calls apart. A retry has the number of the first try.
    pub number: u64,
    pub what: What,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    Asked(Vec<i64>),
    Done(Vec<i64>),
    /// It did not take effect.
    Refused,
}

impl Call {
    pub fn asked(&'static self, number: impl Into<u64>, values: Vec<i64>) -> Passing {
        Passing { call: self, number: number.into(), what: What::Asked(values) }
    }

    pub fn done(&'static self, number: impl Into<u64>, values: Vec<i64>) -> Passing {
        Passing { call: self, number: number.into(), what: What::Done(values) }
    }

    pub fn refused(&'static self, number: impl Into<u64>) -> Passing {
        Passing { call: self, number: number.into(), what: What::Refused }
    }

    /// The answer says only whether it was done.
    pub fn ended(&'static self, number: impl Into<u64>, done: bool) -> Passing {
        if done { self.done(number, vec![]) } else { self.refused(number) }
    }
}
