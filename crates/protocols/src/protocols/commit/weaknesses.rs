//! The classic failures of transfers, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::{Bank, Coordinator, Shop, Worker};
use crate::protocols::weakness::SpotFault::{
    Crash, CrashForGood, LostMessage, Pause, SecondRequest,
};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

const THREE_PHASES: Remedy = Remedy::run("two-phase", "three-phase")
    .but("but a partition splits it", "但网络分区会让结果不一致");

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["debit-credit"],
        (Crash(Span::s(1)), Worker),
        &[
            Remedy::run("debit-credit", "two-phase"),
            Remedy::run("debit-credit", "saga"),
            Remedy::run("debit-credit", "outbox"),
        ],
    ),
    weakness(
        &["verify-update"],
        (SecondRequest, Shop),
        &[Remedy::run("verify-update", "two-phase"), Remedy::run("verify-update", "tcc")],
    ),
    weakness(
        &["two-phase", "three-phase", "paxos-commit"],
        (CrashForGood, Coordinator),
        &[THREE_PHASES, Remedy::run("two-phase", "paxos-commit")],
    ),
    weakness(
        &["two-phase"],
        (Crash(Span::s(40)), Bank),
        &[Remedy::set("prepare-log", "lazy", "forced")],
    ),
    weakness(
        &["xa"],
        (Crash(Span::s(1)), Coordinator),
        &[Remedy::set("recovery", "none", "skips-running")],
    ),
    weakness(
        &["xa"],
        (Pause(Span::s(6)), Bank),
        &[Remedy::set("recovery", "ends-all", "skips-running")],
    ),
    weakness(
        &["tcc"],
        (LostMessage, Coordinator),
        &[Remedy::set("confirm", "not-idempotent", "idempotent")],
    ),
    weakness(
        &["seata-at"],
        (LostMessage, Coordinator),
        &[Remedy::set("other-writes", "plain", "global-lock")],
    ),
    weakness(
        &["saga"],
        (Crash(Span::s(1)), Coordinator),
        &[Remedy::set("saga-log", "in-memory", "durable")],
    ),
    weakness(
        &["saga-choreographed"],
        (Crash(Span::s(1)), Bank),
        &[Remedy::set("outbox", "off", "on")],
    ),
    weakness(
        &["card"],
        (LostMessage, Worker),
        &[
            Remedy::set("key", "per-attempt", "per-order"),
            Remedy::set("on-timeout", "retry", "decline"),
        ],
    ),
    weakness(&["outbox"], (Crash(Span::s(1)), Worker), &[Remedy::run("debit-credit", "outbox")]),
    weakness(
        &["percolator"],
        (Crash(Span::s(1)), Worker),
        &[Remedy::set("cleanup", "roll-back", "ask-primary")],
    ),
];
