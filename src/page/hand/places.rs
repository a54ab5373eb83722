//! The places that a held fault snaps to, and their order.

use std::ops::RangeInclusive;

use crate::engine::weak_spots::{Baseline, Spot, SpotFault, SpotTarget};
use crate::lab::weak_spots::LONG_GAP;

/// Lists the spots that the map tries. As there, a long wait has one at its start and one at its end.
pub(super) fn within(
    baseline: &Baseline,
    fault: SpotFault,
    steps: RangeInclusive<usize>,
) -> Vec<Spot> {
    let spots = baseline.spots(fault, steps).into_iter();
    spots.flat_map(|spot| [Some(spot), end_of_wait(baseline, spot)]).flatten().collect()
}

/// Returns the spot just before the next step, if that is long in coming.
pub(super) fn end_of_wait(baseline: &Baseline, spot: Spot) -> Option<Spot> {
    let wait = baseline.run.branch().log().get(spot.after)?.step.wait;
    (spot.target == SpotTarget::Lane && wait > LONG_GAP)
        .then(|| Spot { wait_us: wait.as_us() - 1, ..spot })
}

/// Returns a key that sorts the places of one row by time.
pub(super) fn order(spot: &Spot) -> (usize, u32, u64) {
    let within_step = match spot.target {
        SpotTarget::Lane => 0,
        SpotTarget::Sending(sends) => 1 + u32::from(sends),
        SpotTarget::Message(number) => number,
    };
    (spot.after, within_step, spot.wait_us)
}

/// Lists the places to which a fault at `spot` can slide: those of its lane, or all messages.
pub(super) fn row(places: &[Spot], spot: Spot) -> impl Iterator<Item = Spot> {
    let is_message = matches!(spot.target, SpotTarget::Message(_));
    places.iter().copied().filter(move |place| is_message || place.node == spot.node)
}
