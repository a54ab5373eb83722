//! TCC: try, confirm, cancel.
//!
//! Sources: the manual of Apache Seata, TCC mode, and its fence log. P. Helland, "Life beyond Distributed
//! Transactions: an Apostate's Opinion", CIDR 2007: tentative operations.
//!
//! - [`manager`]: the transfer service. It begins the transfer, decides, and announces the decision.
//! - [`bank`]: reserves its part, and books or releases it later.
//!
//! # The protocol
//! The manager sends *Try* to every bank. A bank reserves its part in a local transaction: alice's money is
//! frozen, bob's is noted as expected. No lock remains, so other transfers may go on. If every Try has
//! succeeded, the manager sends *Confirm* to all banks, else *Cancel*, until each has answered.
//!
//! TCC promises no isolation. A balance includes frozen money, and the banks book at different times. An auditor who
//! comes in between sees half of the transfer.
//!
//! # The mistakes
//! Each request has an HTTP connection of its own, so one can overtake another.
//! - `empty-rollback: ignored`. Cancel reaches a bank before Try does. The bank answers and forgets it. Then the Try
//!   arrives, and *hangs*: it reserves money that nobody will release. A longer `try-timeout` only makes that rarer.
//! - `empty-rollback: refunded`. Cancel gives the amount back without asking whether a Try took it. If the Try was lost
//!   or refused, that creates money, as reported in changmingxie/tcc-transaction#39.
//! - `confirm: not-idempotent`. The answer to Confirm is lost, so it is sent again, and books again.
//!
//! # What is not modelled
//! In Seata the coordinator is a server of its own, where banks register first. Seata deletes the rows of
//! its fence log after a day, and one that has refused a late Try soon after that; here they stay.

pub(crate) mod bank;
pub(crate) mod manager;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ARENA, LAWS, Nodes, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Delivery, phrase};

use bank::{Bank, EmptyRollback};
use manager::TccManager;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "tcc",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["tcc/manager.rs", "tcc/bank.rs", "local.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let try_timeout = settings.time_of(&words::TRY_TIMEOUT);
        let manager = |transfer| TccManager { workload, transfer, try_timeout };
        let empty_rollback = if settings.is_at(&words::EMPTY_ROLLBACK, "recorded") {
            EmptyRollback::Recorded
        } else if settings.is_at(&words::EMPTY_ROLLBACK, "ignored") {
            EmptyRollback::Ignored
        } else {
            EmptyRollback::Refunded
        };
        let bank = |customer| Bank {
            workload,
            customer,
            empty_rollback,
            confirms_once: settings.is_at(&words::CONFIRM, "idempotent"),
        };
        let nodes = Nodes::new(workload, manager, bank);
        Nodes { delivery: Delivery::Unordered, ..nodes }.open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "tcc",
    Guarantee::of(
        "Confirmed or cancelled everywhere once all nodes are up, but without isolation.",
        "节点恢复后，最终全部确认或全部取消；中间状态对外可见。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Coordinator, "non-idempotent Confirm")])];

/// A message between the manager and a bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Packet {
    /// Reserve this change of the account.
    Try(PaymentId, Cents),
    /// The reply to `Try`: whether the amount is reserved.
    Tried(PaymentId, bool),
    /// Book what was reserved.
    Confirm(PaymentId, Cents),
    Confirmed(PaymentId),
    /// Release what was reserved.
    Cancel(PaymentId),
    Cancelled(PaymentId),
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Try(transfer, amount) => says!(
                "POST /try {amount} transfer={transfer}",
                "asks {} to reserve the amount",
                "请 {} 冻结（Try）"
            ),
            Packet::Tried(transfer, true) => {
                says!(
                    "200 reserved transfer={transfer}",
                    "tells {} that it is reserved",
                    "告诉 {} 已冻结"
                )
            }
            Packet::Tried(transfer, false) => says!(
                "409 not reserved transfer={transfer}",
                "tells {} that it refuses",
                "告诉 {} 拒绝冻结"
            ),
            Packet::Confirm(transfer, amount) => says!(
                "POST /confirm {amount} transfer={transfer}",
                "tells {} to confirm",
                "通知 {} 执行 Confirm"
            ),
            Packet::Confirmed(transfer) => says!(
                "200 confirmed transfer={transfer}",
                "tells {} that it is confirmed",
                "告诉 {} Confirm 完成"
            ),
            Packet::Cancel(transfer) => {
                says!(
                    "POST /cancel transfer={transfer}",
                    "tells {} to cancel",
                    "通知 {} 执行 Cancel"
                )
            }
            Packet::Cancelled(transfer) => says!(
                "200 cancelled transfer={transfer}",
                "tells {} that it is cancelled",
                "告诉 {} Cancel 完成"
            ),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Packet::Try(..) => Some(Text::new("Phase 1: Try", "第一阶段：Try")),
            Packet::Confirm(..) => Some(Text::new("Phase 2: Confirm", "第二阶段：Confirm")),
            Packet::Cancel(_) => Some(Text::new("Phase 2: Cancel", "第二阶段：Cancel")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Packet::Tried(_, true) | Packet::Confirmed(_) | Packet::Cancelled(_))
            .then_some(true)
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Try(..) => "Try".into(),
            Packet::Tried(_, true) => phrase!("reserved", "已冻结"),
            Packet::Tried(_, false) => phrase!("refused", "已拒绝"),
            Packet::Confirm(..) => "Confirm".into(),
            Packet::Confirmed(_) => phrase!("confirmed", "已确认"),
            Packet::Cancel(_) => "Cancel".into(),
            Packet::Cancelled(_) => phrase!("cancelled", "已取消"),
        }
    }
}
