//! The timeline draws the state that decides a run.

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_lessons::scripts;

use crate::scene::{Scene, Sight, Viewport};

/// Lists the texts of a whole run's bars, arrows, marks and blocks.
fn drawn(script: &str) -> Vec<String> {
    let run = Script::parse(script).unwrap().play().timeline;
    let viewport = Viewport { width: 1440.0, height: 700.0, lang: Lang::En, fit: true };
    let scene = Scene::in_sight(&run, &Sight::up_to(run.len(), viewport));
    let labels = (scene.arrows.iter().map(|arrow| &arrow.label))
        .chain(scene.marks.iter().map(|mark| &mark.label))
        .chain(scene.blocks.iter().map(|block| &block.label));
    let bars = scene.bars.iter().map(|bar| bar.name.clone());
    labels.flatten().map(|label| label.text.clone()).chain(bars).collect()
}

#[track_caller]
fn draws(script: &str, wanted: &[&str]) {
    let texts = drawn(script);
    for text in wanted {
        assert!(texts.iter().any(|own| own.contains(text)), "{text}: {texts:?}");
    }
}

fn built_in(id: &str) -> &'static str {
    scripts::find(id).unwrap().text
}

fn race(setup: &str) -> String {
    format!(
        "run wallet/{setup}\nat 0s submit payment 1\nat 200ms submit payment 2\nplay until quiet"
    )
}

#[test]
fn a_statement_and_its_answer_carry_the_deciding_value() {
    draws(&race("read-check-write"), &["balance = 100", "SET balance = 20", "20.00 → 30.00"]);
    draws(&race("two-refunds"), &["paid = 100", "refunded = 0"]);
    draws(&race("one-statement"), &["INSERT if SUM >= 80"]);
    draws(&race("check-constraint"), &["SET balance -= 80", "CHECK failed"]);
}

#[test]
fn a_guard_is_drawn_also_if_it_comes_before_the_key() {
    let sql = "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT);\nINSERT INTO accounts VALUES (1, 100);\n\
        -- transaction: withdraw(amount)\nUPDATE accounts SET balance = balance - :amount WHERE balance >= :amount AND id = 1;\n\
        -- run: withdraw(80)\n-- run: withdraw(70)\n";
    draws(
        &faultline_engine::own_code::program::script_of_sql(sql).to_string(),
        &["UPDATE if balance >= 80"],
    );
}

#[test]
fn a_version_a_snapshot_and_a_lock_in_redis_have_bars() {
    draws(&race("version-column"), &["version 2", "UPDATE if version = 1"]);
    draws(&race("lock-then-sum\nset isolation repeatable-read"), &["snapshot: alice 100.00"]);
    let unlocking = drawn(&race("unlock-before-commit"));
    assert!(unlocking.contains(&"held by app-a".to_owned()));
    assert!(unlocking.iter().all(|text| !text.contains("snapshot")));
}

#[test]
fn a_slow_consumer_misses_its_deadline_and_alice_is_credited() {
    let wanted = ["must poll within 30 s", "too late", "committed offset 0", "alice +100.00"];
    draws(built_in("the-batch-that-took-too-long"), &wanted);
}

#[test]
fn a_promise_a_hole_and_an_early_checkpoint_have_bars() {
    draws(built_in("the-acceptor-that-forgot"), &["promised 1b", "chosen: deposit 1"]);
    draws(built_in("the-hole-in-the-ledger"), &["slot 1: hole", "slot 1: no-op"]);
    draws(built_in("the-pages-that-never-arrived"), &["but pages not on disk"]);
}

#[test]
fn waste_is_drawn_and_a_cure_has_none() {
    let sharing = |share| {
        format!(
            "run queue/sharing\nset top-ups 6\nset slower 10\nset share {share}\nat 0s submit top-ups\nplay until quiet"
        )
    };
    draws(&sharing("round-robin"), &["idle for 27 s"]);
    assert!(drawn(&sharing("pull")).iter().all(|text| !text.contains("idle")));
    draws(built_in("the-stampede"), &["reads at once"]);
    draws(built_in("one-node-more"), &["misses since the join"]);
}

#[test]
fn heartbeats_that_change_nothing_are_only_counted() {
    let texts = drawn("run queue/kafka\nplay 20 steps");
    assert!(texts.iter().any(|text| text.starts_with("heartbeat ×")), "{texts:?}");
    assert!(!texts.contains(&"heartbeat".to_owned()), "{texts:?}");
}

#[test]
fn only_the_ping_that_finds_nobody_has_a_label() {
    let texts = drawn(
        "run lock/redis-failover\nset wait off\nset work 20s\nat 0s submit order 42\nat 500ms submit order 42\n\
        at 1ms cut redis-1 -> redis-2 20s\nwhen redis-1 grants crash redis-1 30s\nplay until quiet",
    );
    let count = |wanted| texts.iter().filter(|text| *text == wanted).count();
    assert_eq!(["PING", "PONG", "copy lock +20 s"].map(count), [1, 0, 1], "{texts:?}");
}

#[test]
fn an_entry_has_a_pending_bar_only_until_it_is_booked() {
    let script = |end| format!("run agree/raft\nat 0s submit deposit 1\nplay until {end}");
    draws(&script("replica-b appends"), &["not yet certain"]);
    assert!(drawn(&script("quiet")).iter().all(|text| !text.contains("pending")));
}

#[test]
fn the_misses_after_a_join_have_labels() {
    let texts = drawn(built_in("one-node-more"));
    assert!(texts.iter().filter(|text| *text == "miss + lease").count() >= 3, "{texts:?}");
}
