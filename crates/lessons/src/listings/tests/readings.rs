//! The values that machines show beside their lines.

use faultline_engine::Script;
use faultline_kernel::NodeId;

use super::FILES;
use crate::listings::{Listings, Tracker};
use crate::scripts::BUILT_IN;

#[test]
fn a_slow_reader_ends_with_a_stale_balance() {
    let lesson = BUILT_IN.iter().find(|script| script.id == "the-balance-that-came-back").unwrap();
    let run = Script::parse(lesson.text).unwrap().play().timeline;
    let mut tracker = Tracker::with(Listings::read(&FILES, run.setup()).unwrap(), &run);
    tracker.follow(&run, run.len(), usize::MAX);

    let reader = run.world().names().iter().position(|name| name == "app-b").unwrap();
    let position = tracker.position(NodeId(reader as u8), run.len());
    let balance = position.readings.iter().find(|reading| reading.name == "balance").unwrap();
    assert!(position.has_ended);
    assert_eq!((balance.value.as_str(), balance.is_stale), ("100.00", true));
}
