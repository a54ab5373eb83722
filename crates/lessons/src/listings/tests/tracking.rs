//! Tests of the format and the tracker, and that the audit detects wrong listings.

use faultline_engine::{Instruction, Script, Timeline};
use faultline_kernel::{Action, NodeId, Span};

use super::FILES;
use super::truth::Audit;
use crate::listings::cue::matches;
use crate::listings::files::File;
use crate::listings::{Listings, Tracker};
use crate::scripts;

const WORKER_A: NodeId = NodeId(1);
const WORKER_B: NodeId = NodeId(2);

fn lock_expiry() -> Timeline {
    Script::parse(scripts::find("the-lock-that-expired").unwrap().text).unwrap().play().timeline
}

fn tracked(run: &Timeline) -> Tracker {
    let mut tracker = Tracker::new(run);
    assert!(tracker.follow(run, run.len(), usize::MAX));
    tracker
}

fn badge(tracker: &Tracker, node: NodeId, step: usize) -> Option<&str> {
    Some(tracker.listings().roles[0].lines[tracker.position(node, step).line?].code.trim())
}

#[test]
fn a_pattern_matches_a_whole_fact() {
    assert_eq!(matches("sends SET * PX {}", "sends SET 锁 a1 NX PX 30000"), Some("30000"));
    assert_eq!(matches("gets {} *", "gets 200 paid order"), Some("200"));
    assert_eq!(matches("rule work", "rule work_on"), None);
}

#[test]
fn settings_choose_and_fill_the_lines() {
    let read = |text: &'static str| Listings::read(&[("lock/redis", text)], lock_expiry().setup());
    let text = "role worker-* A // 甲\nif fencing=on\n| a\nelse\n| b(${lease}, ${work:ms}${key!=per-order?, c|, d})\nend";
    assert_eq!(read(text).unwrap().roles[0].lines[0].code, "b(30, 2000, c)");
    assert_eq!(
        read("\nif fencing=of\nend"),
        Err("lock/redis:2: cannot read 'if fencing=of'".into())
    );
}

#[test]
fn a_listing_that_lacks_any_line_or_is_cut_anywhere_does_not_panic() {
    let (run, text) =
        (lock_expiry(), FILES.iter().find(|(name, _)| *name == "lock/redis").unwrap().1);
    let cut = text.char_indices().step_by(7).map(|(end, _)| &text[..end]);
    let lacking = text.lines().map(|line| &*text.replacen(line, "", 1).leak());
    for damaged in cut.chain(lacking) {
        let files = [&[("lock/redis", damaged)], &FILES[..]].concat();
        if let Err(why) = Listings::read(&files, run.setup()) {
            assert!(why.starts_with("lock/"), "{why}");
        }
    }
}

#[test]
fn a_badge_on_a_wrong_line_is_found() {
    let untruths = |right: &str, wrong: &str| {
        let edit = |(name, text): &File| (*name, &*text.replace(right, wrong).leak());
        let mut audit = Audit::default();
        audit.run(&FILES.iter().map(edit).collect::<Vec<File>>(), "", &lock_expiry());
        audit.untruths.into_keys().collect::<Vec<String>>()
    };
    assert_eq!(untruths("", ""), [""; 0]);
    let stays_behind = untruths("runs rule work & sets work", "waits rule charge");
    assert_eq!(stays_behind, ["after rule charge, the machine is not at `prepare(order)`"]);
    let charges_early = untruths("sends POST /charges *", "rule work");
    assert!(
        charges_early.iter().any(|untruth| untruth.starts_with("no line declares `rule charge"))
    );
}

#[test]
fn only_the_charge_of_another_worker_makes_unpaid_untrue() {
    let tracker = tracked(&lock_expiry());
    let is_stale = |node, step| {
        tracker
            .position(node, step)
            .readings
            .iter()
            .find(|reading| reading.name == "paid")
            .unwrap()
            .is_stale
    };
    assert!(!is_stale(WORKER_B, 18));
    assert!(is_stale(WORKER_A, 24));
}

#[test]
fn on_a_new_branch_a_crash_keeps_the_line_and_a_restart_clears_it() {
    let mut run = lock_expiry();
    let mut tracker = tracked(&run);
    run.seek(16);
    for action in [Action::Crash { node: WORKER_B, keep: 0 }, Action::Restart(WORKER_B)] {
        run.give(Span::ZERO, &Instruction::Do(action), None).unwrap();
    }
    assert!(!tracker.follow(&run, 18, 1) && tracker.follow(&run, 18, 1));
    assert_eq!(badge(&tracker, WORKER_B, 17), Some("prepare(order)"));
    assert_eq!(tracker.position(WORKER_B, 17).readings, []);
    assert_eq!(badge(&tracker, WORKER_B, 18), None);
}

#[test]
fn a_crash_in_the_middle_of_a_step_is_on_the_line_that_could_not_send() {
    let mut run = lock_expiry();
    run.seek(18);
    let crash = Instruction::Do(Action::CrashSending { node: WORKER_B, sends: 0 });
    run.give(Span::ZERO, &crash, None).unwrap();
    run.step().unwrap();
    let tracker = tracked(&run);
    assert!(!tracker.position(WORKER_B, 19).readings.is_empty(), "it has not crashed yet");
    assert!(badge(&tracker, WORKER_B, 20).unwrap().contains("DELETE_IF_MINE"));
    assert!(tracker.position(WORKER_B, 20).readings.is_empty());
}
