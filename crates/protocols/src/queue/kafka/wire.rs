//! The requests of producer and consumers, and the broker's replies.

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::short;
use faultline_arenas::queue::worker::Token;
use faultline_arenas::wording::{HEARTBEAT, MessageWords, Phrase, Worded, says};
use faultline_kernel::{Dated, phrase};

/// A record's place in the log, from 0.
pub(super) type RecordOffset = u32;

/// The member id and generation that a consumer sends to show that it is in the group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Membership {
    pub(super) member: Token,
    /// The generation that the consumer last joined. `None` after it has left, and while it rejoins.
    pub(super) generation: Option<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum KafkaMessage {
    Produce(Vec<PaymentId>),
    Produced,
    Fetch(RecordOffset),
    Records(RecordOffset, Vec<PaymentId>),
    Commit(Membership, RecordOffset),
    /// The reply to a commit, with whether it was accepted.
    Committed(Membership, RecordOffset, bool),
    Heartbeat(Membership),
    /// The error reply to a heartbeat, with whether the consumer is still a member.
    Rejoin(Membership, bool),
    Join(Token),
    /// The reply to a join. Only the partition's owner gets an offset: the committed one.
    Assigned(Membership, Option<RecordOffset>),
    Leave(Token),
}

impl Dated for KafkaMessage {}

impl Worded for KafkaMessage {
    fn words(&self) -> MessageWords {
        let listed = |top_ups: &[PaymentId]| {
            top_ups.iter().map(PaymentId::to_string).collect::<Vec<_>>().join(" ")
        };
        match self {
            Self::Produce(top_ups) => {
                let records = listed(top_ups);
                says!("Produce {records}", "sends the top-ups to {}", "把这批充值发给 {}")
            }
            Self::Produced => {
                says!("Produce: OK", "tells {} that they are in the log", "告诉 {} 已写入日志")
            }
            Self::Fetch(offset) => {
                says!("Fetch offset={offset}", "asks {} for new records", "向 {} 拉取新消息")
            }
            Self::Records(offset, top_ups) => {
                let records = listed(top_ups);
                says!("Records offset={offset}: {records}", "hands {} a batch", "把一批消息交给 {}")
            }
            Self::Commit(_, offset) => {
                says!("OffsetCommit {offset}", "commits its position at {}", "向 {} 提交位点")
            }
            Self::Committed(.., true) => {
                says!("OffsetCommit: OK", "confirms the commit to {}", "向 {} 确认位点已提交")
            }
            Self::Committed(.., false) | Self::Rejoin(_, false) => says!(
                "UNKNOWN_MEMBER_ID",
                "tells {} that it is out of the group",
                "告诉 {} 它已不在消费组里"
            ),
            Self::Heartbeat(_) => {
                says!("Heartbeat", "tells {} that it is alive", "告诉 {} 自己还活着")
            }
            Self::Rejoin(_, true) => {
                says!("REBALANCE_IN_PROGRESS", "tells {} to join again", "让 {} 重新加入")
            }
            Self::Join(_) => {
                says!("JoinGroup", "asks {} to let it join the group", "向 {} 申请加入消费组")
            }
            Self::Assigned(_, Some(offset)) => says!(
                "SyncGroup: partition 0, offset={offset}",
                "gives {} the partition",
                "把分区分给 {}"
            ),
            Self::Assigned(_, None) => {
                says!("SyncGroup: no partition", "tells {} to stand by", "让 {} 待命")
            }
            Self::Leave(_) => {
                says!("LeaveGroup", "tells {} that it leaves the group", "告诉 {} 自己退出消费组")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Self::Produce(_) => short::TASKS.into(),
            Self::Produced => short::QUEUED.into(),
            Self::Fetch(_) => phrase!("poll", "拉取"),
            Self::Records(_, top_ups) => phrase!("batch of {}", "{} 条消息", top_ups.len()),
            Self::Commit(_, offset) => phrase!("commit {}", "提交 {}", offset),
            Self::Committed(.., true) => short::OK.into(),
            Self::Committed(.., false) => phrase!("refused", "已拒绝"),
            Self::Heartbeat(_) => HEARTBEAT.into(),
            Self::Rejoin(..) => phrase!("rejoin", "重新加入"),
            Self::Join(_) => phrase!("join", "加入"),
            Self::Assigned(_, Some(offset)) => phrase!("start at {}", "从 {} 开始", offset),
            Self::Assigned(_, None) => phrase!("stand by", "待命"),
            Self::Leave(_) => phrase!("leave", "退出"),
        }
    }
}
