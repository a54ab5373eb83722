//! The classic failures of queues, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::Worker;
use crate::protocols::weakness::SpotFault::{Crash, CrashForGood, Pause};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

const KEY: Remedy = Remedy::set("effect", "unkeyed", "keyed");

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(&["redis-reliable", "bullmq"], (Pause(Span::s(120)), Worker), &[KEY]),
    weakness(
        &["redis-list", "redis-reliable"],
        (Crash(Span::s(1)), Worker),
        &[Remedy::run("redis-list", "redis-reliable"), Remedy::run("redis-list", "jobs-table")],
    ),
    weakness(
        &["jobs-table"],
        (Crash(Span::s(1)), Worker),
        &[Remedy::set("effect", "outside-transaction", "in-transaction")],
    ),
    weakness(
        &["claimed-jobs"],
        (Pause(Span::s(120)), Worker),
        &[Remedy::set("end", "unconditional", "if-claimed")],
    ),
    weakness(
        &["celery"],
        (Crash(Span::s(1)), Worker),
        &[Remedy::set("acknowledge", "early", "late")],
    ),
    weakness(&["kafka"], (Crash(Span::s(1)), Worker), &[KEY, Remedy::set("batch", "10", "1")]),
    weakness(
        &["sharing"],
        (CrashForGood, Worker),
        &[
            Remedy::set("share", "round-robin", "pull"),
            Remedy::set("share", "round-robin", "steal"),
        ],
    ),
];
