//! The cards show what each lesson is about.

use faultline_arenas::card::{Item, Stamp};
use faultline_kernel::{NodeId, Span};

use super::lock_cards::{assert_labels_fit, queue, story};

#[test]
fn labels_fit_their_envelopes() {
    assert_labels_fit("queue/");
}

#[test]
fn the_task_of_a_slow_worker_stays_in_the_second_list() {
    let lists = story("slow-is-not-dead", "redis", queue);
    assert_eq!(lists[1], ["waiting #3", "working #1 #2"]);
    assert!(lists.iter().any(|it| *it == ["waiting", "working #1"]));
}

#[test]
fn a_wrong_clock_takes_a_claim_over_and_ends_it_an_hour_late() {
    let slips = story("an-hour-ahead", "bank", |item| match item {
        Item::Slip(slip) => Some((slip.by, slip.left > Some(Span::s(3_600)), slip.stamp)),
        _ => None,
    });
    let (a, b) = (Some(NodeId(2)), Some(NodeId(3)));
    assert_eq!(
        slips.concat(),
        [(a, false, Stamp::Open), (b, true, Stamp::Open), (None, false, Stamp::Wrong)]
    );
}
