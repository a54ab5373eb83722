//! The classic failures of replicated ledgers, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::{Database, Replica, Shop};
use crate::protocols::weakness::SpotFault::{
    Crash, CrashForGood, LostMessage, Pause, SecondRequest,
};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["propose-accept", "paxos", "multi-paxos"],
        (SecondRequest, Shop),
        &[
            Remedy::run("propose-accept", "paxos"),
            Remedy::run("propose-accept", "multi-paxos"),
            Remedy::run("propose-accept", "raft"),
        ],
    ),
    weakness(
        &["propose-accept", "paxos", "multi-paxos"],
        (Pause(Span::s(1)), Replica),
        &[
            Remedy::run("propose-accept", "paxos"),
            Remedy::run("propose-accept", "multi-paxos"),
            Remedy::run("propose-accept", "raft"),
        ],
    ),
    weakness(
        &["raft"],
        (Pause(Span::s(1)), Replica),
        &[
            Remedy::set("reads", "leader-alone", "read-index"),
            Remedy::set("reads", "leader-alone", "lease"),
        ],
    ),
    weakness(&["raft"], (CrashForGood, Replica), &[Remedy::set("sessions", "off", "on")]),
    weakness(&["raft"], (LostMessage, Replica), &[Remedy::set("sessions", "off", "on")]),
    weakness(
        &["zab"],
        (Pause(Span::s(1)), Replica),
        &[Remedy::set("reads", "local", "sync"), Remedy::set("reads", "local", "quorum")],
    ),
    weakness(
        &["primary-backup"],
        (Pause(Span::s(1)), Replica),
        &[Remedy::set("failover", "by-time-out", "by-witness")],
    ),
    weakness(
        &["primary-backup"],
        (CrashForGood, Replica),
        &[Remedy::set("replicate", "after-answer", "before-answer")],
    ),
    weakness(
        &["chain-replication"],
        (Pause(Span::s(1)), Replica),
        &[Remedy::set("reads", "any-node", "tail")],
    ),
    weakness(
        &["write-ahead-log"],
        (Crash(Span::s(1)), Database),
        &[Remedy::set("pages", "cached", "forced")],
    ),
];
