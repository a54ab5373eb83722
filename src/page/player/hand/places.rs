//! The order of the places that a held fault snaps to.

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};

/// Returns a key that sorts the places of one row by time.
pub(super) fn order(spot: &Spot) -> (usize, u32, u64) {
    let within_step = match spot.target {
        SpotTarget::Lane => 0,
        SpotTarget::Sending(sends) => 1 + u32::from(sends),
        SpotTarget::Message(number) => number,
    };
    (spot.after, within_step, spot.wait_us)
}

/// Lists the spots to which a fault at `spot` can slide: the spots on the same lane, or all messages.
pub(super) fn row(places: &[Spot], spot: Spot) -> impl Iterator<Item = Spot> {
    let is_message = matches!(spot.target, SpotTarget::Message(_));
    places.iter().copied().filter(move |place| is_message || place.node == spot.node)
}
