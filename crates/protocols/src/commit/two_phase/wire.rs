//! The messages between the coordinator and the banks.

use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::words::{ASK_FOR_VOTE, INQUIRE};
use faultline_arenas::ledger::Cents;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Packet {
    Prepare(Transaction, Cents),
    Vote(Transaction, bool),
    Tell(Transaction, Decision),
    Acknowledge(Transaction),
    /// A bank in doubt asks the coordinator, or another bank.
    Inquire(Transaction),
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Prepare(txn, amount) => {
                MessageWords::new(format!("PREPARE {txn} {amount}"), ASK_FOR_VOTE)
            }
            Packet::Vote(txn, true) => says!("YES {txn}", "sends YES to {}", "向 {} 发送 YES"),
            Packet::Vote(txn, false) => says!("NO {txn}", "sends NO to {}", "向 {} 发送 NO"),
            Packet::Tell(txn, decision) => {
                MessageWords::new(format!("{decision} {txn}"), decision.told())
            }
            Packet::Acknowledge(txn) => {
                says!("ACK {txn}", "confirms the decision to {}", "向 {} 确认收到决定")
            }
            Packet::Inquire(txn) => MessageWords::new(format!("INQUIRY {txn}"), INQUIRE),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            // After the coordinator's restart, messages of two attempts can be in flight together, so name the attempt.
            Packet::Prepare(txn, _) if txn.epoch > 1 => format!("PREPARE {txn}").into(),
            Packet::Tell(txn, decision) if txn.epoch > 1 => format!("{decision} {txn}").into(),
            Packet::Prepare(..) => "PREPARE".into(),
            Packet::Vote(_, true) => "YES".into(),
            Packet::Vote(_, false) => "NO".into(),
            Packet::Tell(_, decision) => decision.into(),
            Packet::Acknowledge(_) => "ACK".into(),
            Packet::Inquire(_) => phrase!("decided?", "决定了吗？"),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Packet::Prepare(..) => Some(Text::new("Phase 1: vote", "第一阶段：投票")),
            Packet::Tell(..) => Some(Text::new("Phase 2: decide", "第二阶段：执行决定")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Packet::Vote(_, true) | Packet::Acknowledge(_)).then_some(true)
    }
}
