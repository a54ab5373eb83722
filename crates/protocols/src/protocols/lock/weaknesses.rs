//! The classic failures of locks, and their fixes.

use crate::kernel::Span;
use crate::protocols::card::Machine::{Server, Shop, Worker};
use crate::protocols::weakness::SpotFault::{CrashForGood, LostMessage, Pause, SecondRequest};
use crate::protocols::weakness::{Remedy, Weakness, weakness};

const RENEW: Remedy = Remedy::set("watchdog", "off", "on").called("Renew the lease", "自动续租");
const RECHECK: Remedy =
    Remedy::set("recheck", "off", "on").called("Check the lock again first", "扣款前再查一次锁");
const FENCING: Remedy = Remedy::set("fencing", "off", "on").called("Fencing tokens", "栅栏令牌");
const KEY: Remedy = Remedy::set("key", "per-attempt", "per-order")
    .called("One key per order", "每个订单一个幂等键");

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["none"],
        (SecondRequest, Shop),
        &[Remedy::run("none", "redis"), Remedy::run("none", "pessimistic")],
    ),
    weakness(
        &["redis", "redis-failover", "file", "redlock"],
        (Pause(Span::s(40)), Worker),
        &[RENEW, RECHECK, FENCING, KEY],
    ),
    weakness(
        &["redisson", "zookeeper-ephemeral", "zookeeper-sequential", "etcd"],
        (Pause(Span::s(40)), Worker),
        &[FENCING, KEY],
    ),
    weakness(&["python"], (Pause(Span::s(40)), Worker), &[]),
    weakness(&["row"], (Pause(Span::s(90)), Worker), &[RENEW, FENCING, KEY]),
    weakness(
        &["pessimistic"],
        (Pause(Span::s(40)), Worker),
        &[Remedy::set("token", "off", "row-version"), Remedy::set("token", "off", "sequence")],
    ),
    weakness(&["optimistic"], (SecondRequest, Shop), &[Remedy::set("check", "off", "on")]),
    weakness(
        &["scheduled"],
        (Pause(Span::s(40)), Worker),
        &[
            Remedy::set("hold", "until-done", "at-least"),
            Remedy::set("guard", "shedlock", "tick-key"),
        ],
    ),
    weakness(&["deadlock"], (CrashForGood, Worker), &[Remedy::run("deadlock", "pessimistic")]),
    weakness(
        &["ricart-agrawala"],
        (CrashForGood, Worker),
        &[Remedy::run("ricart-agrawala", "redis")],
    ),
    weakness(&["lamport"], (CrashForGood, Worker), &[Remedy::run("lamport", "redis")]),
    weakness(&["maekawa"], (CrashForGood, Worker), &[Remedy::run("maekawa", "redis")]),
    weakness(
        &["redis"],
        (CrashForGood, Worker),
        &[Remedy::set("acquire", "setnx-then-expire", "set-nx-px")],
    ),
    weakness(&["file"], (CrashForGood, Worker), &[Remedy::set("steal", "off", "next-generation")]),
    weakness(
        &["row"],
        (CrashForGood, Worker),
        &[Remedy::set("take-over", "off", "conditional-update")],
    ),
    weakness(&["pessimistic"], (CrashForGood, Worker), &[Remedy::set("idle", "kept", "closed")]),
    weakness(&["zookeeper-sequential"], (LostMessage, Server), &[Remedy::set("guid", "off", "on")]),
];
