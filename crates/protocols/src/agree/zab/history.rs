//! What a server keeps on disk.

use std::fmt;

use faultline_arenas::agree::wire::Request;
use faultline_arenas::ledger::PaymentId;
use faultline_kernel::{Dated, NodeId};

/// The number of a leader's period in office. An epoch has at most one leader.
pub(crate) type Epoch = u32;

/// A transaction's identifier, ordered by epoch and then by counter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Zxid {
    pub epoch: Epoch,
    /// The transaction's position in its epoch, from 1.
    pub counter: u32,
}

/// A customer's request with its zxid. A read changes nothing, but everything before it is committed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transaction {
    pub zxid: Zxid,
    pub client: NodeId,
    pub request: Request,
}

/// The variables of a follower. ZooKeeper's names for the epochs are clearer than the paper's.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Stored {
    /// `f.p`: the latest epoch that it has promised a leader to take part in.
    pub accepted_epoch: Epoch,
    /// `f.a`: the latest epoch whose leader's history it has taken over.
    pub current_epoch: Epoch,
    /// `h_f`: the transactions that it has accepted, in order.
    pub history: History,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct History(Vec<Transaction>);

impl Stored {
    /// Returns the current epoch and the last zxid. The server with the greater pair has the later history.
    pub(crate) fn latest(&self) -> (Epoch, Zxid) {
        (self.current_epoch, self.history.last())
    }

    /// Returns the zxid of the next transaction in the current epoch.
    pub(crate) fn next(&self) -> Zxid {
        let (epoch, last) = self.latest();
        let counter = if last.epoch == epoch { last.counter + 1 } else { 1 };
        Zxid { epoch, counter }
    }
}

impl History {
    pub(crate) fn last(&self) -> Zxid {
        self.0.last().map_or(Zxid::default(), |it| it.zxid)
    }

    pub(crate) fn push(&mut self, transaction: Transaction) {
        self.0.push(transaction);
    }

    pub(crate) fn transactions(&self) -> &[Transaction] {
        &self.0
    }

    /// Counts the transactions up to and including `zxid`.
    pub(crate) fn until(&self, zxid: Zxid) -> usize {
        self.0.partition_point(|it| it.zxid <= zxid)
    }
}

impl Transaction {
    pub(crate) fn deposit(&self) -> Option<PaymentId> {
        match self.request {
            Request::Deposit(deposit) => Some(deposit),
            Request::Balance(_) => None,
        }
    }
}

impl Dated for Stored {}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.epoch, self.counter)
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.deposit() {
            Some(deposit) => write!(f, "{} deposit-{deposit}", self.zxid),
            None => write!(f, "{} sync", self.zxid),
        }
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all: Vec<_> = self.0.iter().map(Transaction::to_string).collect();
        write!(f, "[{}]", all.join(", "))
    }
}
