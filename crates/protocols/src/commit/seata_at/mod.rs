//! Seata's AT mode: every bank commits at once, and keeps what it needs to undo that.
//!
//! Source: the manual of Apache Seata, AT mode, and in the source of 2.2.0 `AbstractUndoExecutor`, `ConnectionProxy`,
//! `DefaultCore`, `SessionHolder` and `DefaultValues`.
//!
//! - [`coordinator`]: the transfer service. It begins the transfer, decides, and keeps the global locks.
//! - [`branch`]: a bank. Its driver writes the undo log.
//!
//! # The protocol
//! A bank changes the account in a local transaction. Before it commits that, it registers with the coordinator, which
//! gives it the *global lock* on the row. The row's images before and after go into the undo log, in the same local
//! transaction. From then on everybody sees the new balance, but no other global transaction can change it.
//!
//! If all banks have committed, the transfer is done: the locks are free, and the undo logs are deleted. If one has
//! refused, or is late, the banks restore their before images, in reverse order. Each bank compares the row with both
//! images. If the row matches the before image, there is nothing to undo. If it matches neither, the bank keeps its
//! undo log, and answers that no retry can help (`SQLUndoDirtyException`). The coordinator then stops for good, in the
//! status `RollbackFailed` (`SessionHelper.endRollbackFailed`). It tells no further bank, and keeps the global locks
//! of all that are not rolled back.
//!
//! AT promises no isolation to readers: between two local commits an auditor sees half of the transfer.
//!
//! # The mistake
//! `other-writes: plain`. Bob's money comes in, and another program spends it without asking for the global lock. Then
//! the transfer is undone. The row is as it was before, so the bank undoes nothing, and alice has her money back:
//! 100.00 was created from nothing. If `bob-spends` is less than he got, the row matches neither image, and the
//! rollback fails.
//!
//! # What is not modelled
//! In Seata the coordinator is a server of its own. A bank asks for the global lock 30 times in 300 ms, here 3 times.
//! Nobody repairs a failed rollback by hand. Messages keep their order, so no bank has to remember that it was told to
//! undo before it had done anything.
//!
//! | here | in Seata |
//! | --- | --- |
//! | the coordinator syncs every write | the default file store flushes later (`FlushDiskMode`) |
//! | after a restart, a rollback goes on at once | once the transaction is 130 s old, or 70 s from 2.5.0 on (`handleRollbackingByScheduled`) |
//! | the caller waits for the rollback, and hears whether it failed | it gets the same exception either way; only a `FailureHandler` can tell, and only of the first attempt (`GlobalTransactionalInterceptorHandler`) |
//! | a failed rollback and its locks outlast a restart | not with the file store (`SessionHolder.reload`) |
//! | a conflict with a rollback is retried | an explicit local transaction fails at once (`LockKeyConflictFailFast`) |
//! | other payments wait for the global lock | they fail after 30 retries (`LockRetryController`) |

pub(crate) mod branch;
pub(crate) mod coordinator;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ARENA, LAWS, Nodes, Workload, items};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, phrase};

use branch::Branch;
use coordinator::Coordinator;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "seata-at",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["seata_at/coordinator.rs", "seata_at/branch.rs"],
    open: |settings| {
        // All transfers share one coordinator, because it keeps the global locks.
        let workload = Workload { services: 1, ..Workload::of(settings) };
        let spends_at_once = settings.is_at(&words::OTHER_WRITES, "plain");
        let spends = Cents::whole(settings.count_of(&words::BOB_SPENDS) as i64);
        let bank = |customer| Branch { customer, spends_at_once, spends };
        let timeout = settings.time_of(&words::GLOBAL_TIMEOUT);
        Nodes::new(workload, |_| Coordinator { workload, timeout }, bank).open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "seata-at",
    Guarantee::of(
        "All or nothing once all nodes are up, if every writer takes the global lock.",
        "只要写入都走全局锁，节点恢复后最终全部提交或全部回滚。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Coordinator, "dirty write")])];

/// A packet with the id of its transfer, which Seata calls a global transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct About(PaymentId, Packet);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Packet {
    /// Asks a bank to add this amount to the account.
    Update(Cents),
    /// The reply to `Update`: whether the change is committed locally.
    Updated(bool),
    /// A bank asks for the global lock on its row.
    Register,
    /// The reply to `Register`. It is `false` if another transfer holds the lock.
    Registered(bool),
    /// The reply to `Register` if the transfer is already decided, so that a retry cannot succeed.
    TooLate,
    /// Delete the undo log.
    Commit,
    Rollback,
    Ended,
    /// The reply to `Rollback` if the row matches neither image.
    Unretryable,
}

impl Dated for About {}

impl Worded for About {
    fn words(&self) -> MessageWords {
        let About(xid, packet) = self;
        match packet {
            Packet::Update(amount) => {
                says!(
                    "UPDATE {amount} xid={xid}",
                    "asks {} to update the balance",
                    "请 {} 更新余额"
                )
            }
            Packet::Updated(true) => {
                says!(
                    "UPDATED xid={xid}",
                    "tells {} that its update is committed",
                    "告诉 {} 已在本地提交"
                )
            }
            Packet::Updated(false) => {
                says!("REFUSED xid={xid}", "tells {} that it refuses", "告诉 {} 拒绝执行")
            }
            Packet::Register => {
                says!("BranchRegister xid={xid}", "asks {} for the global lock", "向 {} 申请全局锁")
            }
            Packet::Registered(true) => {
                says!("Registered xid={xid}", "gives {} the global lock", "把全局锁给 {}")
            }
            Packet::Registered(false) => {
                says!("LockKeyConflict xid={xid}", "refuses {} the global lock", "拒绝给 {} 全局锁")
            }
            Packet::TooLate => says!(
                "GlobalTransactionNotExist xid={xid}",
                "tells {} that the transfer has ended",
                "告诉 {} 这笔转账已经结束"
            ),
            Packet::Commit => says!(
                "BranchCommit xid={xid}",
                "tells {} to forget how to undo it",
                "通知 {} 删除 undo log"
            ),
            Packet::Rollback => {
                says!("BranchRollback xid={xid}", "tells {} to undo its update", "通知 {} 回滚")
            }
            Packet::Ended => {
                says!("BranchEnded xid={xid}", "tells {} that this is done", "告诉 {} 已处理")
            }
            Packet::Unretryable => says!(
                "RollbackFailed_Unretryable xid={xid}",
                "tells {} that it can never undo its update",
                "告诉 {} 回滚失败，重试也没有用"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self.1 {
            Packet::Update(amount) => items::debit_or_credit(amount),
            Packet::Updated(true) => phrase!("booked", "已记账"),
            Packet::Updated(false) => phrase!("refused", "已拒绝"),
            Packet::Register => phrase!("global lock?", "申请全局锁"),
            Packet::Registered(true) => phrase!("granted", "已加锁"),
            Packet::Registered(false) => phrase!("conflict", "锁冲突"),
            Packet::TooLate => phrase!("too late", "已结束"),
            Packet::Commit => "COMMIT".into(),
            Packet::Rollback => "ROLLBACK".into(),
            Packet::Ended => phrase!("done", "已完成"),
            Packet::Unretryable => phrase!("cannot undo", "无法回滚"),
        }
    }
}
