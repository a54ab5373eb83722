//! Random runs with many faults: no protocol breaks what it claims, and mistakes are found.
//!
//! `RANDOM_RUNS` and `RANDOM_SEED` set the size and the seed of each batch.

use faultline_engine::Timeline;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explain::minimise::minimise;
use faultline_engine::explore::Fault::{self, Crash, Cut, Delay, Drop, Pause};
use faultline_engine::explore::{Bounds, Question, RandomRuns, at_the_start};
use faultline_kernel::NodeId;
use faultline_tiers::{by_tier, sweep};

use crate::common::setup;

/// The limits of a protocol's claim. The others claim every law under every fault but those of clocks.
const LIMITS: &[(&str, &[Limit])] = &[
    // Without a lock, and with one that has no fencing, only the bank's books are safe.
    ("none", &[Limit::Law(CHARGED_ONCE), Limit::Law(ONE_HOLDER)]),
    ("python", &[Limit::Law(CHARGED_ONCE)]),
    // The example of a transfer takes a time-out for a refusal, also in a repeat after "done".
    (
        "python",
        &[Limit::Law("a_declined_payment_is_not_charged"), Limit::Law("a_transfer_is_atomic")],
    ),
    ("redlock", &[Limit::Law(CHARGED_ONCE)]),
    // A server that is held up for longer than the lock lasts runs the tick again.
    ("scheduled", &[Limit::Law(CHARGED_ONCE)]),
    ("optimistic", &[Limit::Law(ONE_HOLDER)]),
    // A server that restarts has forgotten its locks.
    ("redis", &[Limit::Node("redis")]),
    ("redisson", &[Limit::Node("redis")]),
    ("pessimistic", &[Limit::Node("database")]),
    // These papers assume that nobody crashes, and Lamport's that no message is lost.
    ("lamport", &[Limit::Fault(Crash), Limit::Fault(Drop)]),
    ("maekawa", &[Limit::Fault(Crash)]),
    ("deadlock", &[Limit::Fault(Crash)]),
    // Three-phase commit assumes that a time-out means a crash.
    (
        "three-phase",
        &[Limit::Fault(Pause), Limit::Fault(Cut), Limit::Fault(Drop), Limit::Fault(Delay)],
    ),
    // With Redis, a task is nowhere between BRPOP and the worker's note.
    ("celery", &[Limit::Law("no_top_up_is_lost")]),
    // A slow reader fills the cache with an old balance.
    ("cached-decision", &[Limit::Law("the_cache_catches_up")]),
    ("cache-aside", &[Limit::Law("the_cache_catches_up")]),
];

/// Protocols that show what goes wrong, and have no safe settings.
const UNSAFE: &[&str] = &["debit-credit", "verify-update", "redis-list", "propose-accept"];

/// SQL that is safe only if it is serializable.
const SERIALIZABLE: &[&str] = &[
    "check-then-debit",
    "read-check-write",
    "process-mutex",
    "ledger-sum",
    "one-statement",
    "check-then-insert",
    "two-refunds",
    "unlock-before-commit",
    "unlock-after-commit",
    "sql",
];

const CHARGED_ONCE: &str = "an_order_is_charged_once";
const ONE_HOLDER: &str = "at_most_one_holder";

enum Limit {
    Law(&'static str),
    Fault(Fault),
    Node(&'static str),
}

fn from_environment(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |it| it.parse().expect("a number"))
}

/// Asks for all that a protocol claims must never happen.
fn claim(setup: &Setup) -> (Timeline, Question) {
    let bounds = Bounds { within: Bounds::outlasting(setup), ..Bounds::random(RandomRuns::FAULTS) };
    let from = at_the_start(setup, bounds.way);
    let mut question = Question::new(bounds, from.world().laws());
    question.laws.retain(|law| !law.is_of_the_end);
    for limit in LIMITS.iter().filter(|it| it.0 == setup.entry.id).flat_map(|it| it.1) {
        match limit {
            Limit::Law(name) => question.laws.retain(|law| law.name != *name),
            Limit::Fault(fault) => question.bounds = question.bounds.with(*fault, 0),
            Limit::Node(spared) => {
                let nodes = (0..).map(NodeId).zip(from.world().names());
                question.bounds.victims =
                    Some(nodes.filter(|it| it.1 != *spared).map(|it| it.0).collect());
            }
        }
    }
    (from, question)
}

/// Returns how many runs were made, and the small script of the last one if it breaks a law.
fn try_runs(
    (from, question): &(Timeline, Question),
    runs: u64,
    seed: u64,
) -> (u64, Option<String>) {
    let mut batch = RandomRuns::new(from, question, runs, seed);
    while batch.go_on() {}
    let small = batch.found().map(|found| {
        let script = found.script(from, "").expect("what was found can be played");
        minimise(&script, found.laws[0]).expect("it breaks the law").script.to_string()
    });
    (batch.done(), small)
}

fn assert_nothing_is_found(setup: &Setup) {
    assert_claim_holds(&claim(setup));
}

fn assert_claim_holds(claim: &(Timeline, Question)) {
    let (runs, seed) =
        (from_environment("RANDOM_RUNS", by_tier(50, 2_000)), from_environment("RANDOM_SEED", 1));
    if let (_, Some(script)) = try_runs(claim, runs, seed) {
        panic!("seed {seed}:\n{script}");
    }
}

#[test]
fn no_protocol_breaks_what_it_claims() {
    let safe = catalog::all().filter(|entry| !UNSAFE.contains(&entry.id));
    let safe = safe.filter(|entry| !SERIALIZABLE.contains(&entry.id));
    sweep(safe).for_each(|entry| assert_nothing_is_found(&Setup::of(entry)));
}

#[test]
#[ignore = "thorough"]
fn serializable_sql_breaks_no_law_in_either_engine() {
    for (recipe, engine) in SERIALIZABLE.iter().flat_map(|it| [(it, "postgres"), (it, "mysql")]) {
        let settings = [("engine", engine), ("isolation", "serializable")];
        assert_nothing_is_found(&setup(recipe, &settings, 1));
    }
}

#[test]
#[ignore = "thorough"]
fn no_protocol_breaks_what_it_claims_with_more_to_do() {
    for protocol in [
        "two-phase",
        "xa",
        "paxos-commit",
        "tcc",
        "seata-at",
        "saga",
        "outbox",
        "message",
        "percolator",
    ] {
        assert_nothing_is_found(&setup(protocol, &[("transfers", "2")], 1));
    }
    for protocol in ["leases", "several-nodes", "write-through"] {
        // A memcached that restarts gives out the same leases again, and two readers can mix them up.
        let setup = setup(protocol, &[("readers", "2")], 1);
        let (from, mut question) = claim(&setup);
        let nodes = (0..).map(NodeId).zip(from.world().names());
        let others = nodes.filter(|it| !it.1.starts_with("memcached")).map(|it| it.0).collect();
        let no_crash =
            Question { bounds: question.bounds.clone().with(Crash, 0), ..question.clone() };
        question.bounds.victims = Some(others);
        assert_claim_holds(&(from, question));
        assert_claim_holds(&(claim(&setup).0, no_crash));
    }
    for change in [("membership", "after-own-commit"), ("joins", "1")] {
        assert_nothing_is_found(&setup("raft", &[change, ("replicas", "4")], 1));
    }
}

/// A search for one fault does not find this.
#[test]
#[ignore = "thorough"]
fn a_seed_finds_the_same_forgotten_promise_on_any_number_of_threads() {
    let mut claim = claim(&setup("paxos", &[("promise", "in-memory")], 1));
    let alone = try_runs(&claim, 100_000, 1);
    assert!(alone.1.as_ref().is_some_and(|script| script.contains("crash replica-")), "{alone:?}");
    claim.1.threads = 3;
    assert_eq!(try_runs(&claim, 100_000, 1), alone);
    assert_ne!(try_runs(&claim, 100_000, 2).0, alone.0);
}
