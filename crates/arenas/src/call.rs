//! Calls that nodes make on shared objects, and their results. They form the history that is checked for
//! linearizability.

use faultline_kernel::text::Text;

/// An object that several nodes use concurrently, such as a lock or an account.
#[derive(Debug, PartialEq, Eq)]
pub struct Object {
    pub title: Text,
    /// The sequential models that the object's history is checked against.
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
    /// A register that holds one value, initially 0.
    Register,
    /// A set of accounts that are read and changed atomically.
    Accounts,
    /// An account that starts empty.
    Account,
}

/// A kind of call, with the texts that describe it.
#[derive(Debug, PartialEq, Eq)]
pub struct Call {
    pub on: &'static Object,
    pub does: Effect,
    /// A clause without a subject that says what the caller does. `{node}` is the node that the first argument names.
    pub says: Text,
    /// The texts for the results 0, 1 and so on. The last text also covers all other results. `{value}` is the result,
    /// and `{money}` is all of its values as amounts of money.
    pub answers: &'static [Text],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Acquires the lock. The result is the fencing token, if there is one.
    Acquire,
    Release,
    /// The server takes the lock back from the node that the first argument names.
    Expire,
    Read,
    Write,
    /// Adds the first argument to the first account, the second argument to the second account, and so on.
    Add,
}

/// The invocation of a call or its response, as the caller records it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passing {
    pub call: &'static Call,
    /// The call's id, unique for each caller. A retry has the same id as the first attempt.
    pub number: u64,
    pub what: What,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    Asked(Vec<i64>),
    Done(Vec<i64>),
    /// The call did not take effect.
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

    /// Creates a response without values: a success if `done` is true, and otherwise a refusal.
    pub fn ended(&'static self, number: impl Into<u64>, done: bool) -> Passing {
        if done { self.done(number, vec![]) } else { self.refused(number) }
    }
}
