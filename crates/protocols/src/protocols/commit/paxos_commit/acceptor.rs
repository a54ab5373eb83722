//! An acceptor: what it has promised and accepted.

use litemap::LiteMap;

use crate::kernel::{NodeId, Undated};
use crate::ledger::PaymentId;
use crate::sorted;

/// 0 is the banks' own.
pub type Ballot = u16;

/// What an instance of Paxos chooses of its bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    Prepared,
    Aborted,
}

/// What was proposed or accepted in a ballot, by the bank that it is about.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Votes {
    pub ballot: Ballot,
    pub values: LiteMap<NodeId, Value>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    /// It ignores lower ballots: `mbal` in the source.
    pub promised: Ballot,
    pub accepted: Votes,
}

/// For each transfer.
pub type Acceptors = LiteMap<PaymentId, Acceptor>;

impl Undated for Acceptor {}

impl Acceptor {
    /// In ballot 0 the banks propose one by one. Later, a leader proposes for all.
    pub fn accept(&mut self, proposed: &Votes) {
        self.promised = proposed.ballot;
        self.accepted.ballot = proposed.ballot;
        sorted::extend(&mut self.accepted.values, proposed.values.clone());
    }
}
