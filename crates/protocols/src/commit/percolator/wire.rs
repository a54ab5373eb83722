//! The messages between clients, tablets and the oracle.

use std::fmt;

use faultline_arenas::commit::{CUSTOMERS, FIRST_BANK};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, NodeId, phrase};

use super::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum TransactionKind {
    Transfer,
    Audit,
}

/// The purpose of a requested timestamp. The oracle echoes it, so that a late reply is not used for another purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Purpose {
    Start(TransactionKind),
    /// The commit of the transaction with this start timestamp.
    Commit(Timestamp),
}

/// The content of a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct RowValue {
    pub balance: Cents,
    /// The transfers that have written the row.
    pub transfers: Vec<PaymentId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PrewriteLock {
    /// The start timestamp of the transaction that holds the lock.
    pub start_ts: Timestamp,
    /// The tablet that has the transaction's primary lock.
    pub primary: NodeId,
}

/// A Percolator message. In messages to and from tablets, the first timestamp is the transaction's start timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Packet {
    GetTimestamp(Purpose),
    Timestamp(Purpose, Timestamp),
    Get(Timestamp),
    Value(Timestamp, RowValue),
    Locked(Timestamp, PrewriteLock),
    Prewrite(PrewriteLock, RowValue),
    Prewritten(Timestamp, bool),
    /// Replace the lock with a write record at this commit timestamp.
    Commit(Timestamp, Timestamp),
    /// Erase the lock.
    CleanUp(Timestamp),
    /// The transaction's outcome in this row: its commit timestamp, or `None` if it has not committed.
    Outcome(Timestamp, Option<Timestamp>),
}

impl Dated for Packet {}

impl fmt::Display for Purpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Purpose::Start(_) => f.write_str("start"),
            Purpose::Commit(start_ts) => write!(f, "commit of {start_ts}"),
        }
    }
}

impl fmt::Display for RowValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.balance.fmt(f)?;
        self.transfers.iter().try_for_each(|transfer| write!(f, " transfer={transfer}"))
    }
}

/// Formats the lock by its primary row, such as `primary=alice`.
impl fmt::Display for PrewriteLock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "primary={}", self.customer())
    }
}

impl PrewriteLock {
    /// Returns the customer whose row has the primary lock.
    pub(super) fn customer(self) -> &'static str {
        CUSTOMERS[usize::from(self.primary.0 - FIRST_BANK)]
    }
}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::GetTimestamp(purpose) => {
                says!("GetTimestamp {purpose}", "asks {} for a timestamp", "向 {} 申请时间戳")
            }
            Packet::Timestamp(purpose, ts) => {
                says!("Timestamp {ts} {purpose}", "gives {} a timestamp", "把时间戳发给 {}")
            }
            Packet::Get(ts) => says!("Get {ts}", "reads the row of {}", "读取 {} 的行"),
            Packet::Value(ts, value) => {
                says!("Value {ts} {value}", "tells {} the balance", "把余额告诉 {}")
            }
            Packet::Locked(ts, lock @ PrewriteLock { start_ts, .. }) => says!(
                "Locked {ts} by={start_ts} {lock}",
                "tells {} that the row is locked",
                "告诉 {} 该行已被锁定"
            ),
            Packet::Prewrite(lock @ PrewriteLock { start_ts, .. }, value) => says!(
                "Prewrite {start_ts} {value} {lock}",
                "asks {} to lock its row",
                "请 {} 锁定自己的行"
            ),
            Packet::Prewritten(ts, true) => {
                says!(
                    "Prewritten {ts}",
                    "tells {} that the row is locked for it",
                    "告诉 {} 已为它加锁"
                )
            }
            Packet::Prewritten(ts, false) => {
                says!("Conflict {ts}", "tells {} that another was faster", "告诉 {} 与其他事务冲突")
            }
            Packet::Commit(ts, commit_ts) => {
                says!(
                    "Commit {ts} at={commit_ts}",
                    "asks {} to commit its row",
                    "请 {} 提交自己的行"
                )
            }
            Packet::CleanUp(ts) => says!(
                "CleanUp {ts}",
                "asks {} to erase the lock, unless it has committed",
                "请 {} 清除锁（已提交则保留）"
            ),
            Packet::Outcome(ts, Some(commit_ts)) => says!(
                "Committed {ts} at={commit_ts}",
                "tells {} that the row is committed",
                "告诉 {} 该行已提交"
            ),
            Packet::Outcome(ts, None) => {
                says!("RolledBack {ts}", "tells {} that nothing is committed", "告诉 {} 没有提交")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::GetTimestamp(_) => phrase!("timestamp?", "时间戳？"),
            Packet::Timestamp(_, ts) => phrase!("time {}", "时间戳 {}", ts),
            Packet::Get(_) => phrase!("balance?", "余额？"),
            Packet::Value(_, value) => value.balance.into(),
            Packet::Locked(..) => phrase!("row is busy", "行被占用"),
            Packet::Prewrite(..) => phrase!("lock row", "锁定该行"),
            Packet::Prewritten(_, true) => phrase!("locked", "已加锁"),
            Packet::Prewritten(_, false) => phrase!("conflict", "冲突"),
            Packet::Commit(..) => "COMMIT".into(),
            Packet::CleanUp(_) => phrase!("erase lock", "清除锁"),
            Packet::Outcome(_, Some(_)) => phrase!("committed", "已提交"),
            Packet::Outcome(_, None) => phrase!("rolled back", "已回滚"),
        }
    }
}
