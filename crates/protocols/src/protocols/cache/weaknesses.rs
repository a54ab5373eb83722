//! The classic failures of caches, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::{Cache, Shop, Worker};
use crate::protocols::weakness::SpotFault::{Crash, LostMessage, Pause, SecondRequest};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["cached-decision"],
        (SecondRequest, Shop),
        &[Remedy::set("decide-on", "cache", "database")],
    ),
    weakness(
        &["cached-decision"],
        (Pause(Span::s(1)), Worker),
        &[Remedy::set("decide-on", "cache", "database")],
    ),
    weakness(
        &["cache-aside", "leases"],
        (Pause(Span::s(1)), Worker),
        &[Remedy::run("cache-aside", "leases"), Remedy::set("delete-again", "0s", "2s")],
    ),
    weakness(
        &["stampede"],
        (Pause(Span::s(1)), Worker),
        &[Remedy::set("on-expiry", "everybody-reads", "one-reads")],
    ),
    weakness(
        &["several-nodes"],
        (LostMessage, Cache),
        &[Remedy::set("delete-on", "own-list", "both-lists")],
    ),
    weakness(
        &["write-through"],
        (Crash(Span::s(1)), Cache),
        &[
            Remedy::set("write", "behind", "through"),
            Remedy::set("write", "behind", "behind-with-log"),
        ],
    ),
];
