//! The protocols of [the arena Commit](faultline_arenas::commit).

mod card;
#[cfg(test)]
pub(super) mod card_tests;
mod debit_credit;
mod local;
mod message;
mod outbox;
mod paxos_commit;
mod percolator;
mod saga;
mod seata_at;
mod tcc;
mod three_phase;
mod two_phase;
mod verify_update;
mod xa;

use faultline_arenas::commit::{ARENA, python};

use crate::protocols;

protocols! {
    debit_credit = ("debit-credit", "Debit, then credit", "先扣款，再入账");
    verify_update = ("verify-update", "Verify, then update", "先核对，再更新");
    two_phase = ("two-phase", "Two-phase commit (2PC)", "两阶段提交（2PC）");
    three_phase = ("three-phase", "Three-phase commit (3PC)", "三阶段提交（3PC）");
    paxos_commit = ("paxos-commit", "Paxos Commit", "Paxos 提交协议");
    tcc = ("tcc", "Try, confirm, cancel (TCC)", "TCC 事务");
    seata_at = ("seata-at", "Seata AT", "Seata AT 模式");
    saga = ("saga", "Saga", "Saga 长事务"),
        ("saga-choreographed", "Choreographed saga", "协同式 Saga");
    card = ("card", "Card payment with an outbox", "银行卡支付与本地消息表");
    outbox = ("outbox", "Local transaction and outbox", "本地事务与消息表");
    message = ("message", "Transactional message (RocketMQ)", "事务消息（RocketMQ）");
    percolator = ("percolator", "Percolator", "Percolator 事务");
    xa = ("xa", "2PC in databases (XA)", "数据库的两阶段提交（XA）");
    python = ("python", "Your own transfer", "你自己的转账");
}
