//! When a lock holder's values stop being true.

use faultline_engine::Script;
use faultline_kernel::NodeId;

use crate::listings::Tracker;

/// Tells whether worker-a's node in ZooKeeper is marked as gone, 35 s after it got the lock and a fault struck.
fn is_node_stale_after(fault: &str) -> bool {
    let script = format!(
        "run lock/zookeeper-sequential\nset work 60s\nset ask-again 90s\nat 0s submit order 42\n\
         when worker-a acquires {fault}\nplay until 35s\n"
    );
    let run = Script::parse(&script).unwrap().play().timeline;
    let mut tracker = Tracker::new(&run);
    tracker.follow(&run, run.len(), usize::MAX);
    let readings = &tracker.position(NodeId(1), run.len()).readings;
    readings.iter().find(|reading| reading.name == "node").unwrap().is_stale
}

#[test]
fn a_node_is_stale_when_its_session_has_expired() {
    assert!(is_node_stale_after("pause worker-a 40s"));
}

#[test]
fn a_node_on_the_disk_of_a_crashed_server_is_not_stale() {
    assert!(!is_node_stale_after("crash zookeeper"));
}

#[test]
fn a_worker_that_has_released_the_lock_no_longer_shows_locked() {
    let lesson = crate::scripts::find("whose-lock-did-you-delete").unwrap();
    let run = Script::parse(lesson.text).unwrap().play().timeline;
    let mut tracker = Tracker::new(&run);
    tracker.follow(&run, run.len(), usize::MAX);
    let shows_locked = |step| {
        tracker.position(NodeId(1), step).readings.iter().any(|reading| reading.name == "locked")
    };
    let releases = |step: &usize| {
        run.record(*step).unwrap().events.iter().any(|event| event.verb.name == "releases")
    };
    let release = (1..=run.len()).find(releases).unwrap();
    assert!(shows_locked(release - 1) && !shows_locked(release));
}
