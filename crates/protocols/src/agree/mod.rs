//! The protocols of [the arena Agree](faultline_arenas::agree).

#[cfg(test)]
mod card_tests;
mod chain;
mod deposits;
mod dialects;
mod multi_paxos;
mod paxos;
mod propose_accept;
pub mod raft;
mod wal;
mod zab;

use faultline_arenas::agree::ARENA;

use crate::protocols;

protocols! {
    propose_accept = ("propose-accept", "“Paxos” without promises", "没有承诺的“Paxos”");
    paxos = ("paxos", "Paxos, one value", "Paxos（单个值）");
    multi_paxos = ("multi-paxos", "Multi-Paxos", "Multi-Paxos 共识算法");
    raft = ("raft", "Raft", "Raft 共识算法");
    zab = ("zab", "Zab, as in ZooKeeper", "Zab（ZooKeeper 的原子广播协议）");
    chain =
        ("primary-backup", "Primary and backup", "主备复制"),
        ("chain-replication", "Chain replication", "链式复制");
    wal = ("write-ahead-log", "Checkpoint and write-ahead log", "检查点与预写日志");
}
