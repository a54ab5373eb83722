//! The limit of a transactional message: its broker gives up.

use faultline_engine::Script;

const OUTAGE: &str =
    include_str!("../../crates/lessons/tests/data/listings/commit-message-gives-up.script");

#[test]
fn after_fifteen_checks_only_a_person_can_settle_the_transfer() {
    let performance = Script::parse(OUTAGE).expect("a script").play();
    assert!(performance.error.is_none() && performance.unmet.is_empty());
}

#[test]
fn a_producer_that_is_back_before_the_last_check_settles_it() {
    let back = OUTAGE.replace("crash transfers", "crash transfers 7m");
    let run = Script::parse(&back).expect("a script").play().timeline;
    assert_eq!(run.broken(), []);
}
