//! The messages between coordinators and banks.

use std::fmt;

use faultline_arenas::commit::database::{Decision, Transaction};
use faultline_arenas::commit::words::{ASK_FOR_VOTE, INQUIRE};
use faultline_arenas::ledger::Cents;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, phrase};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Packet {
    CanCommit(Transaction, Cents),
    Vote(Transaction, bool),
    PreCommit(Transaction),
    Acknowledge(Transaction),
    Tell(Transaction, Decision),
    /// A backup coordinator asks a bank for its state.
    StateRequest(Transaction),
    State(Transaction, ParticipantState),
    /// A node that was down asks what was decided.
    Inquire(Transaction),
}

/// A bank's state in a transaction. The most advanced state among the banks decides the outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ParticipantState {
    /// The bank has voted YES, and does not know how the others voted.
    Uncertain,
    /// The bank knows that all banks have voted YES.
    PreCommitted,
    Decided(Decision),
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::CanCommit(txn, amount) => {
                MessageWords::new(format!("CAN-COMMIT {txn} {amount}"), ASK_FOR_VOTE)
            }
            Packet::Vote(txn, true) => says!("YES {txn}", "sends YES to {}", "向 {} 发送 YES"),
            Packet::Vote(txn, false) => says!("NO {txn}", "sends NO to {}", "向 {} 发送 NO"),
            Packet::PreCommit(txn) => says!(
                "PRE-COMMIT {txn}",
                "tells {} that all have promised",
                "告诉 {} 所有银行都已承诺"
            ),
            Packet::Acknowledge(txn) => {
                says!("ACK {txn}", "tells {} that it has pre-committed", "告诉 {} 已预提交")
            }
            Packet::Tell(txn, decision) => {
                MessageWords::new(format!("{decision} {txn}"), decision.told())
            }
            Packet::StateRequest(txn) => {
                says!("STATE-REQ {txn}", "asks {} how far it is", "询问 {} 进行到哪一步")
            }
            Packet::State(txn, state) => {
                says!("STATE {txn} {state}", "tells {} how far it is", "告诉 {} 自己进行到哪一步")
            }
            Packet::Inquire(txn) => MessageWords::new(format!("INQUIRY {txn}"), INQUIRE),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::CanCommit(..) => "CAN-COMMIT".into(),
            Packet::PreCommit(_) => "PRE-COMMIT".into(),
            Packet::Vote(_, true) => "YES".into(),
            Packet::Vote(_, false) => "NO".into(),
            Packet::Tell(_, decision) => decision.into(),
            Packet::Acknowledge(_) => "ACK".into(),
            Packet::Inquire(_) => phrase!("decided?", "决定了吗？"),
            Packet::StateRequest(_) => phrase!("how far?", "到哪步了？"),
            Packet::State(_, ParticipantState::Uncertain) => phrase!("I voted YES", "我已赞成"),
            Packet::State(_, ParticipantState::PreCommitted) => phrase!("all said yes", "已预提交"),
            Packet::State(_, ParticipantState::Decided(decision)) => decision.into(),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Packet::CanCommit(..) => Some(Text::new("Phase 1: vote", "第一阶段：投票")),
            Packet::PreCommit(_) => Some(Text::new("Phase 2: pre-commit", "第二阶段：预提交")),
            Packet::Tell(_, Decision::Commit) => {
                Some(Text::new("Phase 3: commit", "第三阶段：提交"))
            }
            Packet::Tell(_, Decision::Abort) => Some(Text::new("Abort", "回滚")),
            Packet::StateRequest(_) => Some(Text::new("Termination protocol", "终止协议")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Packet::Vote(_, true) | Packet::Acknowledge(_)).then_some(true)
    }
}

impl fmt::Display for ParticipantState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ParticipantState::Uncertain => f.write_str("WAIT"),
            ParticipantState::PreCommitted => f.write_str("PRE-COMMITTED"),
            ParticipantState::Decided(decision) => decision.fmt(f),
        }
    }
}
