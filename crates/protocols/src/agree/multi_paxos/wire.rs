//! What replicas say to each other. In vRA, the first four are p1a, p1b, p2a and p2b.

use faultline_arenas::agree::items;
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::forward;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, phrase};

use super::state::{Ballot, Command, Proposal, Proposals, Slot};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Packet {
    /// The request of phase 1, for slot `first` and all after it.
    Prepare {
        ballot: Ballot,
        first: Slot,
    },
    Promise {
        ballot: Ballot,
        accepted: Proposals,
    },
    Accept {
        ballot: Ballot,
        slot: Slot,
        command: Command,
    },
    Accepted {
        ballot: Ballot,
        slot: Slot,
    },
    /// A refusal, with the higher ballot that the sender has promised.
    Preempted {
        ballot: Ballot,
    },
    /// The leader's sign of life. It has performed all slots before `slot_out`.
    Heartbeat {
        ballot: Ballot,
        slot_out: Slot,
    },
    Decision {
        slot: Slot,
        command: Command,
    },
    /// A request for the decisions from `slot` on.
    Missing {
        slot: Slot,
    },
    /// A customer's request, passed on to the leader.
    Forward {
        client: NodeId,
        request: Request,
    },
}

impl Packet {}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Prepare { ballot, first } => {
                says!(
                    "Prepare ballot={ballot} slots={first}..",
                    "asks {} for a promise",
                    "请求 {} 作出承诺"
                )
            }
            Packet::Promise { ballot, accepted } => {
                let accepted: String = accepted
                    .iter()
                    .map(|(slot, Proposal { command, ballot })| {
                        format!(" slot={slot}: {command} of ballot {ballot}")
                    })
                    .collect();
                says!(
                    "Promise ballot={ballot}{accepted}",
                    "promises {} to ignore lower ballots",
                    "向 {} 承诺忽略更小的提案编号"
                )
            }
            Packet::Accept { ballot, slot, command } => says!(
                "Accept ballot={ballot} slot={slot}: {command}",
                "asks {} to accept its proposal",
                "请求 {} 接受提案"
            ),
            Packet::Accepted { ballot, slot } => says!(
                "Accepted ballot={ballot} slot={slot}",
                "tells {} that it has accepted",
                "告诉 {} 已接受"
            ),
            Packet::Preempted { ballot } => {
                says!(
                    "Preempted ballot={ballot}",
                    "tells {} of a higher ballot",
                    "告诉 {} 已有更大的提案编号"
                )
            }
            Packet::Heartbeat { ballot, slot_out } => says!(
                "Heartbeat ballot={ballot} slot-out={slot_out}",
                "tells {} that it still leads",
                "告诉 {} 自己仍是领导者"
            ),
            Packet::Decision { slot, command } => {
                says!(
                    "Decision slot={slot}: {command}",
                    "tells {} what was decided",
                    "把决定告诉 {}"
                )
            }
            Packet::Missing { slot } => says!(
                "Missing slots={slot}..",
                "asks {} for decisions that it lacks",
                "向 {} 索取缺少的决定"
            ),
            Packet::Forward { request, .. } => forward(request),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Prepare { ballot, .. } => format!("Prepare {ballot}").into(),
            Packet::Promise { ballot, .. } => format!("Promise {ballot}").into(),
            Packet::Accept { command, .. } => items::plus(items::entry(command.request())),
            Packet::Accepted { .. } => phrase!("accepted", "Accepted"),
            Packet::Preempted { .. } => phrase!("too low", "编号太小"),
            Packet::Heartbeat { .. } => items::HEARTBEAT.into(),
            Packet::Decision { slot, .. } => phrase!("{} decided", "{} 已决定", slot),
            Packet::Missing { slot } => phrase!("slot {}?", "槽位 {}？", slot),
            Packet::Forward { request, .. } => request.short(),
        }
    }

    fn phase(&self) -> Option<Text> {
        match self {
            Packet::Prepare { .. } => Some(Text::new("Phase 1: prepare", "第一阶段：准备")),
            Packet::Accept { .. } => Some(Text::new("Phase 2: accept", "第二阶段：接受")),
            _ => None,
        }
    }

    fn as_vote(&self) -> Option<bool> {
        matches!(self, Packet::Promise { .. }).then_some(true)
    }
}
