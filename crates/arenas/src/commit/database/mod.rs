//! The database of a bank that supports prepared transactions: one account with its lock, and a log.
//!
//! Two-phase commit, XA, three-phase commit and Paxos Commit share it. Their banks differ in who decides, and in
//! what they do while they are in doubt.

mod account_lock;
mod bank;
mod display;
mod transaction;

use faultline_kernel::{Dated, NodeId};

use super::{AMOUNT, Workload};
use crate::actor::{Actor, Cx};
use crate::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
pub use account_lock::AccountLock;
pub use bank::{Bank, InDoubtFor};
pub use bank::{let_in, on_audit};
pub use transaction::{Decision, Transaction};

/// A bank's disk. It holds both the balance and the log, so that one write changes them atomically.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    /// The account's balance. A change that is only promised is not included.
    pub balance: Cents,
    records: Vec<BankLogRecord>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum BankLogRecord {
    Prepared(Transaction, Cents),
    Outcome(Transaction, Decision),
}

impl Dated for Database {}

impl BankLogRecord {
    fn transaction(&self) -> Transaction {
        match *self {
            BankLogRecord::Prepared(txn, _) | BankLogRecord::Outcome(txn, _) => txn,
        }
    }
}

impl Database {
    /// Makes a database with the customer's opening balance and an empty log.
    pub fn new(customer: &Account) -> Database {
        Database { balance: customer.balance, records: Vec::new() }
    }

    /// Returns the decision that the log has for `txn`, or `None` if it is unknown or in doubt.
    pub fn outcome_of(&self, txn: Transaction) -> Option<Decision> {
        self.records.iter().find_map(|record| match record {
            BankLogRecord::Outcome(known, decision) if *known == txn => Some(*decision),
            _ => None,
        })
    }

    /// Returns the transaction that is prepared and has no outcome yet.
    pub fn in_doubt(&self) -> Option<Transaction> {
        self.records.iter().find_map(|record| match record {
            BankLogRecord::Prepared(txn, _) if self.outcome_of(*txn).is_none() => Some(*txn),
            _ => None,
        })
    }

    /// Lists the amounts of the committed transactions, oldest first.
    pub fn commits(&self) -> impl Iterator<Item = Cents> {
        self.records.iter().filter_map(|record| match *record {
            BankLogRecord::Outcome(txn, Decision::Commit) => Some(self.promised(txn)),
            _ => None,
        })
    }

    fn end(&mut self, txn: Transaction, decision: Decision) {
        if decision == Decision::Commit {
            self.balance.0 += self.promised(txn).0;
        }
        self.records.push(BankLogRecord::Outcome(txn, decision));
    }

    fn promised(&self, txn: Transaction) -> Cents {
        let promise = self.records.iter().find_map(|record| match record {
            BankLogRecord::Prepared(known, amount) if *known == txn => Some(*amount),
            _ => None,
        });
        promise.unwrap_or_default()
    }

    /// Lists a transfer's committed bookings. If there are none, yields the prepared booking, or else the outcome of
    /// the last attempt.
    fn bookings(&self, transfer: PaymentId) -> impl Iterator<Item = (Cents, Booked)> {
        let of = |record: &BankLogRecord| match *record {
            BankLogRecord::Prepared(_, amount) => (amount, Booked::Pending),
            BankLogRecord::Outcome(txn, Decision::Commit) => (self.promised(txn), Booked::Done),
            BankLogRecord::Outcome(txn, Decision::Abort) => (self.promised(txn), Booked::Refused),
        };
        let records = || self.records.iter().filter(|it| it.transaction().transfer == transfer);
        let done: Vec<_> = records().map(of).filter(|it| it.1 == Booked::Done).collect();
        let promised = self.in_doubt().filter(|txn| txn.transfer == transfer);
        let promised = promised.map(|txn| (self.promised(txn), Booked::Pending));
        let last =
            if done.is_empty() { promised.or_else(|| records().next_back().map(of)) } else { None };
        done.into_iter().chain(last)
    }

    /// Adds the account, the bookings and any doubt of bank `at` to `score`. `customer` has the opening balance.
    pub fn report(&self, at: NodeId, workload: Workload, customer: &Account, score: &mut Score) {
        score.books.accounts.push(Account { balance: self.balance, ..*customer });
        score.books.opening.0 += customer.balance.0;
        for transfer in workload.transfers() {
            let bookings = self.bookings(transfer);
            let bookings = bookings.map(|(amount, state)| Booking { at, amount, state });
            score.books.payment(transfer, AMOUNT).bookings.extend(bookings);
        }
        if let Some(txn) = self.in_doubt() {
            let whose = workload.service_of(txn.transfer);
            score.claims.push(Claim { lane: at, kind: Claimed::InDoubt, whose });
        }
    }
}

/// Logs the outcome, and syncs it if `forced` is true. A commit changes the balance in the same write.
pub fn end<A: Actor<Disk = Database>>(
    txn: Transaction,
    decision: Decision,
    forced: bool,
    cx: &mut Cx<'_, '_, A>,
) {
    cx.write(|disk| disk.end(txn, decision));
    if forced {
        cx.sync();
    }
}
