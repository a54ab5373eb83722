//! Keeps a node's latest remarks on its card, so that a cause is still there when the damage shows.

use faultline_arenas::card::Slip;
use faultline_arenas::simulation::Health;
use faultline_engine::Index;
use faultline_kernel::NodeId;

use super::content::Piece;

/// The most remarks on a card.
const MOST: usize = 2;

/// Lists the remarks that stand on a node's card after a step, oldest first.
pub(super) fn standing(index: &Index, step: usize, node: NodeId) -> Vec<Piece> {
    let mut changes = index.health_changes().iter();
    let crash =
        changes.rfind(|(at, all)| *at as usize <= step && all[node.index()] == Health::Down);
    let since = crash.map_or(0, |(at, _)| *at as usize);
    let mut pieces = Vec::new();
    for (at, remark) in index.remarks_between(since + 1, step).iter().rev() {
        if let Some(stamp) = remark.stamp
            && index.node(*at as usize) == Some(node)
            && pieces.len() < MOST
        {
            let slip = Slip::new(remark.label.clone(), remark.value.clone(), stamp);
            pieces.insert(0, Piece::Item(slip.into()));
        }
    }
    pieces
}
