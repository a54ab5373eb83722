//! Slow wires, as scripts make them.

use faultline_arenas::ledger::Law;
use faultline_engine::explain::why::{Part, why};
use faultline_engine::{Script, Timeline};
use faultline_kernel::Span;

const LATE_CHARGE: &str = "run lock/redis\nset fencing off\nset ask-again 25s\nset bank-timeout 60s
    at 0s submit order 42\nat 1s slow worker-a -> bank 40s\nplay until quiet";

fn played(script: &str) -> Timeline {
    let played = Script::parse(script).unwrap().play();
    assert_eq!((played.error, played.unmet), (None, vec![]));
    played.timeline
}

/// Lists the whole seconds that each message of a link took.
fn seconds(run: &Timeline, link: [&str; 2]) -> Vec<u64> {
    let (names, time) = (run.world().names(), |step: u32| run.index().time(step as usize));
    let messages = run.index().messages().iter();
    let own = messages.filter(|sent| [sent.from, sent.to].map(|node| &names[node.index()]) == link);
    own.filter_map(|sent| Some(time(sent.ended?.0).minus(time(sent.sent)).as_ms() / 1_000))
        .collect()
}

#[test]
fn a_slow_wire_alone_charges_twice_and_is_named_as_the_cause() {
    let run = played(LATE_CHARGE);
    assert_eq!(seconds(&run, ["worker-a", "bank"]), [0, 40]);
    assert_eq!(seconds(&run, ["bank", "worker-a"]), [0, 0]);
    let account = why(&run, Law::AN_ORDER_IS_CHARGED_ONCE).unwrap();
    let needed = account.links.iter().rfind(|link| link.part == Part::Needed).unwrap();
    assert_eq!(run.index().time(needed.step as usize), Span::s(1));
}

#[test]
fn each_message_is_delayed_once_whether_or_not_its_link_keeps_the_order() {
    for (protocol, request, link @ [from, to]) in [
        ("agree/raft", "deposit 1", ["replica-a", "replica-b"]),
        ("lock/redisson\nset lease 3s\nset work 15s", "order 42", ["worker-a", "redis"]),
        ("lock/zookeeper-sequential\nset work 15s", "order 42", ["worker-a", "zookeeper"]),
    ] {
        let script =
            format!("run {protocol}\nat 0s submit {request}\nslow {from} -> {to} 2s\nplay 20s");
        let taken = seconds(&played(&script), link);
        assert!(taken.len() > 2 && taken.iter().all(|took| *took == 2), "{protocol}: {taken:?}");
    }
}

#[test]
fn a_slow_wire_holds_up_what_is_in_flight_and_ends_in_time() {
    let run = played(
        "run lock/redis\nat 0s submit order 42
         when worker-a acquires slow worker-a -> bank 3s for 1s\nplay until quiet",
    );
    assert_eq!(seconds(&run, ["worker-a", "bank"]), [3, 0]);
}

#[test]
fn a_cluster_is_not_at_rest_while_its_next_heartbeat_will_be_late() {
    let at_rest =
        "run agree/raft\nseed least\nat 0s submit deposit 1\nplay until quiet\nslow replica-a ->";
    assert!(!played(&format!("{at_rest} replica-b 1s")).is_quiet());
    assert!(played(&format!("{at_rest} gateway-a 1s")).is_quiet());
}

#[test]
fn a_run_with_slow_wires_is_the_same_from_its_script_and_from_any_branch() {
    let line = "slow replica-a <-> replica-b 120ms for 1s";
    let run = played(&format!("run agree/raft\nplay 20 steps\n{line}\nplay 150 steps"));
    let script = Script::of(&run, "").to_string();
    assert!(script.contains(line), "{script}");
    assert_eq!(played(&script).branch().log(), run.branch().log());
    for step in (22..100).step_by(5) {
        let mut fork = run.clone();
        fork.seek(step);
        fork.fork();
        (step..run.len()).for_each(|_| fork.step().unwrap());
        assert_eq!(fork.fingerprint(), run.fingerprint(), "from step {step}");
    }
}
