//! What replicas say to each other.

use std::fmt;

use faultline_arenas::agree;
use faultline_arenas::agree::words::DEPOSIT;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, phrase};

/// A proposal's number. No two proposers use the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Number {
    pub round: u16,
    pub proposer: NodeId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Proposal {
    pub number: Number,
    pub value: PaymentId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Packet {
    Prepare(Number),
    /// A promise, with the highest-numbered proposal that the acceptor has accepted.
    Promise(Number, Option<Proposal>),
    Accept(Proposal),
    Accepted(Number),
    /// A refusal, with the higher number that the acceptor has promised.
    Overtaken(Number),
    Chosen(PaymentId),
}

impl Dated for Packet {}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.round, agree::letter(self.proposer.0 - 1))
    }
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n={} deposit={}", self.number, self.value)
    }
}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        const PROMISES: Text =
            Text::new("promises {} to ignore lower numbers", "向 {} 承诺忽略更小的编号");
        match self {
            Packet::Prepare(number) => {
                says!("Prepare n={number}", "asks {} for a promise", "请求 {} 作出承诺")
            }
            Packet::Promise(number, None) => {
                MessageWords::new(format!("Promise n={number}"), PROMISES)
            }
            Packet::Promise(number, Some(it)) => {
                MessageWords::new(format!("Promise n={number} accepted: {it}"), PROMISES)
            }
            Packet::Accept(proposal) => {
                says!("Accept {proposal}", "asks {} to accept its proposal", "请求 {} 接受提案")
            }
            Packet::Accepted(number) => {
                says!("Accepted n={number}", "tells {} that it has accepted", "告诉 {} 已接受")
            }
            Packet::Overtaken(number) => {
                says!(
                    "Overtaken n={number}",
                    "tells {} of a higher number",
                    "告诉 {} 已有更大的编号"
                )
            }
            Packet::Chosen(value) => {
                says!("Chosen deposit={value}", "tells {} what was chosen", "告诉 {} 选定的结果")
            }
        }
    }

    fn short(&self) -> Phrase {
        let carrying = |name: String, proposal: &Proposal| {
            phrase!("{} · {}", "{} · {}", name, DEPOSIT.with([proposal.value.into()]))
        };
        match self {
            Packet::Prepare(number) => format!("Prepare {number}").into(),
            Packet::Promise(number, None) => format!("Promise {number}").into(),
            Packet::Promise(number, Some(accepted)) => {
                carrying(format!("Promise {number}"), accepted)
            }
            Packet::Accept(proposal) => carrying(format!("Accept {}", proposal.number), proposal),
            Packet::Accepted(_) => phrase!("accepted", "Accepted"),
            Packet::Overtaken(_) => phrase!("too low", "编号太小"),
            Packet::Chosen(_) => phrase!("chosen", "已选定"),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Packet::Prepare(_) => Some(Text::new("Phase 1: prepare", "第一阶段：准备")),
            Packet::Accept(_) => Some(Text::new("Phase 2: accept", "第二阶段：接受")),
            Packet::Chosen(_) => Some(Text::new("Learn", "学习")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Packet::Promise(..) | Packet::Accepted(_)).then_some(true)
    }
}
