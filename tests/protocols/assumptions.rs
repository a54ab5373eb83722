//! A good result names what it rests on. Each test first shows the damage that comes without that condition.

use faultline_arenas::ledger::{Cents, Claim, Claimed, Law};
use faultline_engine::Script;
use faultline_lessons::scripts::find;

use crate::common::command::{run, stdout};

fn is_broken(script: &str, law: Law) -> bool {
    let played = Script::parse(script).expect("a script").play();
    played.timeline.broken().iter().any(|(broken, _)| *broken == law)
}

#[track_caller]
fn assert_prints(arguments: &[&str], words: &str) {
    let printed = stdout(&run(arguments));
    assert!(printed.contains(words), "{printed}");
}

#[test]
fn wait_does_not_survive_a_master_that_restarts_empty() {
    let script = "run lock/redis-failover\nset ask-again 5s\nset persistence off\nset work 20s\nseed least\n\
        at 0s submit order 42\nwhen gateway asks #2 crash redis-1 0s\nplay 50 steps";
    assert!(is_broken(script, Law::AN_ORDER_IS_CHARGED_ONCE));

    let assumption = "Assumes “appendfsync always”";
    assert_prints(&["code", "the-replica-did-not-know", "--cured"], assumption);
    assert_prints(&["explore", "lock/redis-failover", "--faults", "0"], assumption);
    assert!(!stdout(&run(&["code", "the-replica-did-not-know"])).contains("Assumes"));
}

#[test]
fn a_lease_does_not_make_up_for_a_lost_delete() {
    let script = "run cache/leases\nset payments 1\nat 0s show balance 1\nat 1s submit payment 1\n\
        when database charges crash app-a\nwhen database charges crash gateway-a\nplay until quiet\n\
        expect balance alice 20.00";
    let played = Script::parse(script).expect("a script").play();
    let claims = played.timeline.index().claims(played.timeline.len());
    let shows = |claim: &Claim| claim.kind == Claimed::Shows(Cents::whole(100));
    assert!(played.unmet.is_empty() && claims.iter().any(shows));

    assert_prints(
        &["run", "the-balance-that-came-back", "--fixes"],
        "One lost delete leaves the old balance",
    );
}

#[test]
fn every_queue_in_redis_names_its_persistence() {
    for queue in ["redis-list", "redis-reliable", "celery", "sharing", "bullmq"] {
        assert_prints(&["code", &format!("queue/{queue}")], "a failover can lose them");
    }
}

#[test]
fn two_events_ship_twice_by_default_but_in_no_lessons_cure() {
    let two_events = |mut script: Script| {
        script.setup.settings.set("events", "two").expect("a setting");
        let settings =
            script.setup.settings.changed().into_iter().map(|setting| format!("set {setting}\n"));
        let settings: String = settings.collect();
        let text =
            format!("run checkout/webhooks\n{settings}at 0s submit order 42\nplay until quiet");
        is_broken(&text, Law::AN_ORDER_IS_SHIPPED_ONCE)
    };
    assert!(two_events(Script::parse("run checkout/webhooks").expect("a script")));
    assert_prints(&["code", "checkout/webhooks"], "Assumes one event for each payment");

    for id in [
        "how-an-online-payment-works",
        "shipped-twice",
        "the-status-that-went-back",
        "paid-and-cancelled",
    ] {
        let lesson = Script::parse(find(id).expect("a lesson").text).expect("a script");
        assert!(!two_events(lesson.cured().unwrap_or(lesson)), "{id}");
    }
}

/// `tests/fidelity/listings/xa.rs` shows the damage, which needs a real server.
#[test]
fn xa_names_its_lock_timeout_and_its_stored_abort() {
    let assumption = "Assumes a short lock_timeout, and a job that stores “abort”";
    assert_prints(&["code", "the-transaction-nobody-ended", "--cured"], assumption);
    assert_prints(&["explore", "commit/xa", "--faults", "0"], assumption);
}

#[test]
fn a_lock_files_token_assumes_an_atomic_append_and_a_key_per_order_does_not() {
    assert_prints(&["explore", "lock/file", "--faults", "0"], "On NFS it is not");
    for setting in ["fencing=off", "key=per-order"] {
        assert!(!stdout(&run(&["code", "lock/file", "--set", setting])).contains("Assumes"));
    }
}

#[test]
fn rocketmqs_listing_bounds_the_markers_wait_and_names_the_dead_letters() {
    for words in ["SET LOCAL lock_timeout", "setExecutorService", "%DLQ%"] {
        assert_prints(&["code", "commit/message"], words);
    }
}

#[test]
fn kafkas_listing_says_which_poll_interval_its_client_refuses() {
    assert_prints(
        &["code", "queue/kafka", "--set", "poll-interval=30s"],
        "Won’t start if below session.timeout.ms",
    );
}

#[test]
fn retries_that_outlast_those_of_redis_py_are_an_assumption() {
    let raises_if_down_for = |time: &str| {
        let text = format!(
            "run lock/python\nset no-answer reset\nat 0s crash redis {time}\nat 0s submit order 42\nplay until quiet\n\
            program\nimport bank, redis\nclient = redis.Redis()\n\
            def pay(order):\n  if client.set(f'lock:{{order}}', 1, nx=True): bank.charge(order)\n"
        );
        let run = Script::parse(&text).expect("a script").play().timeline;
        assert!(run.setup().assumptions()[0].en.contains("after about 4 s, not 11 s"));
        run.index().events().iter().any(|(_, event)| event.verb.name == "raises")
    };
    assert_eq!(["9s", "11s"].map(raises_if_down_for), [false, true]);
}
