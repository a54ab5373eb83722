//! The messages and timers of transactions and lock managers.

use std::fmt;

use faultline_arenas::lock::{JobId, labels};
use faultline_arenas::wording::{
    MessageWords, Phrase, Timed, TimerWords, Worded, reply_timeout, says,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, phrase};

/// An account, and its lock manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Account {
    Alice,
    Shop,
}

impl Account {
    /// Both accounts, in the order of their lock managers among the servers.
    pub(crate) const ALL: [Account; 2] = [Account::Alice, Account::Shop];
}

impl fmt::Display for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Account::Alice => "alice",
            Account::Shop => "shop",
        })
    }
}

/// A transaction's identifier, which changes with each restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Txn {
    pub job: JobId,
    /// The number of this start within the job: 1 at first, and one more for each restart.
    pub beginning: u32,
}

impl Txn {
    pub(crate) fn node(self) -> NodeId {
        self.job.worker
    }
}

impl fmt::Display for Txn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.job, self.beginning)
    }
}

/// A transaction's timestamp. A lower one is older, and no two are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Stamp(pub u32);

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A message of deadlock detection, which says that `sender` waits for `receiver`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Probe {
    /// The transaction that wants to know whether it waits for itself.
    pub initiator: Txn,
    pub sender: Txn,
    pub receiver: Txn,
    /// The initiator's timestamp.
    pub stamp: Stamp,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    /// Tells a lock manager that the node's earlier transactions are over. The first lock manager also
    /// replies with a timestamp.
    Begin(Txn),
    Begun(Txn, Stamp),
    Lock(Account, Txn, Stamp),
    Granted(Account, Txn),
    /// The transaction is queued behind the listed ones.
    Queued(Account, Txn, Vec<Txn>),
    /// The transaction is too young to wait, and must restart.
    Die(Account, Txn),
    /// An older transaction wants the lock.
    Wound(Account, Txn),
    Unlock(Account, Txn),
    Unlocked(Account, Txn),
    Probe(Probe),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Begin(txn) => {
                says!("BEGIN txn={txn}", "asks {} for a timestamp", "向 {} 申请时间戳")
            }
            Message::Begun(txn, stamp) => {
                says!("BEGUN txn={txn} ts={stamp}", "gives {} its timestamp", "给 {} 分配时间戳")
            }
            Message::Lock(account, txn, stamp) => says!(
                "LOCK {account} txn={txn} ts={stamp}",
                "asks {} for its account’s lock",
                "向 {} 申请账户的锁"
            ),
            Message::Granted(account, txn) => {
                says!("GRANTED {account} txn={txn}", "grants {} the lock", "把锁授予 {}")
            }
            Message::Queued(account, txn, behind) => {
                let behind: Vec<String> = behind.iter().map(Txn::to_string).collect();
                let behind = behind.join(",");
                says!(
                    "QUEUED {account} txn={txn} behind={behind}",
                    "tells {} to queue",
                    "让 {} 排队"
                )
            }
            Message::Die(account, txn) => says!(
                "DIE {account} txn={txn}",
                "tells {} that it is too young to wait",
                "告诉 {}：它太新，不能等待"
            ),
            Message::Wound(account, txn) => says!(
                "WOUND {account} txn={txn}",
                "tells {} to give way to an older transaction",
                "让 {} 给更老的事务让步"
            ),
            Message::Unlock(account, txn) => says!(
                "UNLOCK {account} txn={txn}",
                "tells {} to release its lock, or its place in the queue",
                "让 {} 释放自己的锁或排队位置"
            ),
            Message::Unlocked(account, txn) => says!(
                "UNLOCKED {account} txn={txn}",
                "confirms to {} that its lock is released",
                "向 {} 确认锁已释放"
            ),
            Message::Probe(Probe { initiator, sender, receiver, stamp }) => says!(
                "PROBE ({initiator}, {sender}, {receiver}) ts={stamp}",
                "sends {} a probe: who waits for whom?",
                "向 {} 发出探针：谁在等谁？"
            ),
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Message::Begin(_) => Text::new("begin", "开始事务"),
            Message::Begun(_, stamp) => return phrase!("stamp {}", "时间戳 {}", stamp),
            Message::Lock(..) => labels::LOCK,
            Message::Granted(..) => labels::OK,
            Message::Queued(..) => Text::new("wait", "排队"),
            Message::Die(..) => Text::new("DIE", "DIE"),
            Message::Wound(..) => Text::new("WOUND", "WOUND"),
            Message::Unlock(..) => labels::UNLOCK,
            Message::Unlocked(..) => labels::UNLOCKED,
            Message::Probe(_) => Text::new("probe", "探针"),
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when a transaction has finished its work on the first account.
    Visit,
    /// Fires when a waiting transaction should send probes to detect a deadlock.
    Probe,
    /// Fires when a transaction has waited too long for a lock.
    WaitTimeout,
    /// Fires when a lock manager does not reply in time.
    ReplyTimeout,
    /// Fires when the release of this account's lock is not confirmed in time.
    Unlock(Account),
    /// Fires when the auditor should begin, restart or end an audit.
    Audit,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Visit => TimerWords::new(
                "visit",
                Text::new("locks the second account", "锁第二个账户"),
                Text::new(
                    "{it} is done at its first account and locks the second",
                    "{it}处理完第一个账户，去锁第二个",
                ),
            )
            .set(Text::new(
                "works on its first account, which takes {after}",
                "处理第一个账户，需要 {after}",
            )),
            Timer::Probe => TimerWords::new(
                "probe",
                Text::new("checks for a deadlock", "检测死锁"),
                Text::new(
                    "{it} has waited long enough to check for a deadlock",
                    "{it}等锁太久，开始检测死锁",
                ),
            ),
            Timer::WaitTimeout => TimerWords::new(
                "wait-timeout",
                Text::new("lock time-out", "等锁超时"),
                Text::new("{it} times out waiting for a lock", "{it}等锁超时"),
            ),
            Timer::ReplyTimeout => reply_timeout(),
            Timer::Unlock(account) => TimerWords::new(
                "unlock-",
                Text::new("releases again", "再次释放"),
                Text::new(
                    "{it} has no confirmation that the lock of {} is released",
                    "{it}没有收到 {} 的锁已释放的确认",
                ),
            )
            .of(account),
            Timer::Audit => TimerWords::new(
                "audit",
                Text::new("continues the audit", "继续对账"),
                Text::new("{it} continues its audit", "{it}继续对账"),
            ),
        }
    }
}
