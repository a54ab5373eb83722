//! An acceptor's durable state: the ballot that it has promised, and the values that it has accepted.

use faultline_arenas::ledger::PaymentId;
use faultline_kernel::{NodeId, Undated, sorted};
use litemap::LiteMap;

/// A ballot number. Ballot 0 is reserved for the banks' own proposals.
pub(crate) type Ballot = u16;

/// The value that a bank's instance of Paxos chooses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Value {
    Prepared,
    Aborted,
}

/// The values that were proposed or accepted in a ballot, keyed by bank.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Votes {
    pub ballot: Ballot,
    pub values: LiteMap<NodeId, Value>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Acceptor {
    /// The highest ballot promised (`mbal` in the paper). The acceptor ignores lower ballots.
    pub promised: Ballot,
    pub accepted: Votes,
}

/// The acceptor's state for each transfer.
pub(crate) type Acceptors = LiteMap<PaymentId, Acceptor>;

impl Undated for Acceptor {}

impl Acceptor {
    /// Accepts the proposed values, and keeps those of other banks. In ballot 0 each bank proposes only its own value;
    /// in later ballots a leader proposes for all banks.
    pub(crate) fn accept(&mut self, proposed: &Votes) {
        self.promised = proposed.ballot;
        self.accepted.ballot = proposed.ballot;
        sorted::extend(&mut self.accepted.values, proposed.values.clone());
    }
}
