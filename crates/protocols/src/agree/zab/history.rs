//! What a server keeps on disk.

use std::fmt;

use faultline_kernel::{Dated, NodeId};

use crate::agree::wire::Request;
use crate::ledger::PaymentId;

/// An epoch has one leader at most.
pub type Epoch = u32;

/// A transaction's identifier. Those of a later epoch come later.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    pub epoch: Epoch,
    /// Counts from 1 in each epoch.
    pub counter: u32,
}

/// A customer's request in its place. One for the balance changes nothing, but what comes before it is committed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    pub zxid: Zxid,
    pub client: NodeId,
    pub request: Request,
}

/// The variables of a follower. ZooKeeper's names for the epochs are clearer than the paper's.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stored {
    /// `f.p`: the latest epoch that it has promised a leader to take part in.
    pub accepted_epoch: Epoch,
    /// `f.a`: the latest epoch whose leader's history it has taken over.
    pub current_epoch: Epoch,
    /// `h_f`.
    pub history: History,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History(Vec<Transaction>);

impl Stored {
    /// Of two servers, the one where this is greater has the later history.
    pub fn latest(&self) -> (Epoch, Zxid) {
        (self.current_epoch, self.history.last())
    }

    /// The identifier of the next transaction in this epoch.
    pub fn next(&self) -> Zxid {
        let (epoch, last) = self.latest();
        let counter = if last.epoch == epoch { last.counter + 1 } else { 1 };
        Zxid { epoch, counter }
    }
}

impl History {
    pub fn last(&self) -> Zxid {
        self.0.last().map_or(Zxid::default(), |it| it.zxid)
    }

    pub fn push(&mut self, transaction: Transaction) {
        self.0.push(transaction);
    }

    pub fn transactions(&self) -> &[Transaction] {
        &self.0
    }

    /// How many transactions there are up to this one.
    pub fn until(&self, zxid: Zxid) -> usize {
        self.0.partition_point(|it| it.zxid <= zxid)
    }
}

impl Transaction {
    pub fn deposit(&self) -> Option<PaymentId> {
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
