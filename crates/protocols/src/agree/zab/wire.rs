//! What servers say to each other, in the paper's notation.

use faultline_arenas::agree::items;
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::forward;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, NodeId, phrase};

use super::history::{Epoch, History, Stored, Transaction, Zxid};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Packet {
    /// Phase 0: a candidate's announcement, with its current epoch and last zxid.
    Looking {
        latest: (Epoch, Zxid),
    },
    /// The answer to `Looking` from a server that has already won an election.
    Leading,

    /// Phase 1: the last epoch that the follower has promised.
    CEpoch(Epoch),
    NewEpoch(Epoch),
    /// The follower's promise, with everything that it has on disk.
    AckEpoch(Stored),

    /// Phase 2: the new epoch's initial history. It is `None` if the leader skips synchronisation.
    NewLeader {
        epoch: Epoch,
        history: Option<History>,
    },
    AckLeader {
        epoch: Epoch,
        last: Zxid,
    },
    CommitLeader(Zxid),

    /// Phase 3: the leader's next transaction.
    Propose(Transaction),
    /// A follower's acknowledgement that everything up to `last` is on its disk. `epoch` is the leader's.
    Ack {
        epoch: Epoch,
        last: Zxid,
    },
    /// The leader's notice that a quorum has everything up to this transaction on disk.
    Commit(Zxid),
    /// The leader's heartbeat, with the zxid of its next transaction.
    Ping(Zxid),

    /// A customer's request, passed on to the leader.
    Forward {
        client: NodeId,
        request: Request,
    },
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Looking { latest: (epoch, last) } => says!(
                "LOOKING({epoch}, {last})",
                "tells {} what it has, and looks for a leader",
                "把自己的进度告诉 {}，并寻找领导者"
            ),
            Packet::Leading => says!("LEADING()", "tells {} that it leads", "告诉 {} 自己是领导者"),
            Packet::CEpoch(promised) => says!(
                "CEPOCH({promised})",
                "tells {} the last epoch that it has promised",
                "告诉 {} 自己承诺过的最新纪元"
            ),
            Packet::NewEpoch(epoch) => {
                says!("NEWEPOCH({epoch})", "proposes a new epoch to {}", "向 {} 提议新的纪元")
            }
            Packet::AckEpoch(Stored { current_epoch, history, .. }) => says!(
                "ACK-E({current_epoch}, {history})",
                "promises {} the new epoch, and sends its history",
                "向 {} 承诺加入新纪元，并发送自己的历史"
            ),
            Packet::NewLeader { epoch, history: None } => {
                says!("NEWLEADER({epoch})", "begins the new epoch with {}", "直接与 {} 开始新纪元")
            }
            Packet::NewLeader { epoch, history: Some(it) } => says!(
                "NEWLEADER({epoch}, {it})",
                "asks {} to take over its history",
                "请 {} 采用自己的历史"
            ),
            Packet::AckLeader { epoch, .. } => {
                says!(
                    "ACK-LD({epoch})",
                    "tells {} that it has the same history",
                    "告诉 {} 历史已经一致"
                )
            }
            Packet::CommitLeader(last) => says!(
                "COMMIT-LD({last})",
                "tells {} that the history is committed",
                "告诉 {} 这段历史已提交"
            ),
            Packet::Propose(transaction) => says!(
                "PROPOSE({transaction})",
                "proposes the next transaction to {}",
                "向 {} 提议下一个事务"
            ),
            Packet::Ack { last, .. } => {
                says!("ACK({last})", "tells {} what it has on disk", "告诉 {} 自己落盘到了哪里")
            }
            Packet::Commit(last) => {
                says!("COMMIT({last})", "tells {} what is committed", "告诉 {} 已提交到哪里")
            }
            Packet::Ping(next) => {
                says!("PING({next})", "tells {} that it still leads", "告诉 {} 自己仍是领导者")
            }
            Packet::Forward { request, .. } => forward(request),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Looking { .. } => phrase!("who leads?", "谁是领导者"),
            Packet::Leading => phrase!("I lead", "我是领导者"),
            Packet::CEpoch(_) => phrase!("I follow", "我跟随你"),
            Packet::NewEpoch(epoch) => phrase!("epoch {}?", "纪元 {}？", epoch),
            Packet::AckEpoch(_) => phrase!("promise", "承诺"),
            Packet::NewLeader { .. } => "NEWLEADER".into(),
            Packet::AckLeader { .. } | Packet::Ack { .. } => items::GOT_IT.into(),
            Packet::CommitLeader(_) | Packet::Commit(_) => "COMMIT".into(),
            Packet::Propose(it) => items::plus(items::entry(Some(it.request))),
            Packet::Ping(_) => items::HEARTBEAT.into(),
            Packet::Forward { request, .. } => request.short(),
        }
    }
}
