//! The order of the spots that a held fault snaps to.

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};

/// Returns a key that sorts the spots of one row by time.
pub(super) fn order(spot: &Spot) -> (usize, u32, u64) {
    let within_step = match spot.target {
        SpotTarget::Lane => 0,
        SpotTarget::Sending(sends) => 1 + u32::from(sends),
        SpotTarget::Message(number) => number,
    };
    (spot.after, within_step, spot.wait_us)
}

/// Lists the spots to which a fault at `spot` can slide: the spots on the same lane, or all messages.
pub(super) fn row(spots: &[Spot], spot: Spot) -> impl Iterator<Item = Spot> {
    let is_message = matches!(spot.target, SpotTarget::Message(_));
    spots.iter().copied().filter(move |other| is_message || other.node == spot.node)
}
