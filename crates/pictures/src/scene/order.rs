//! Chooses the lanes, and an order that keeps arrows short.

use crate::engine::Timeline;
use crate::kernel::NodeId;
use crate::protocols::card::Machine;

/// Only the first messages decide, so that lanes keep their places in a run that goes on.
const FIRST_MESSAGES: usize = 400;

/// Lists the nodes that take part in a run, from top to bottom.
pub(super) fn lanes(run: &Timeline) -> Vec<NodeId> {
    let machines = run.world().machines();
    let takes_part = |node: &NodeId| run.is_empty() || run.index().takes_part(*node);
    let mut order: Vec<_> = (0..machines.len() as u8).map(NodeId).filter(takes_part).collect();
    let mut pairs = Vec::new();
    for line in run.index().messages().iter().take(FIRST_MESSAGES) {
        let pair = [line.from.min(line.to), line.from.max(line.to)];
        if !pairs.contains(&pair) {
            pairs.push(pair);
        }
    }
    let cost = |order: &Vec<NodeId>| {
        length_of_arrows(order, &pairs, &machines) + untidiness(order, &machines)
    };
    while let Some(better) =
        moves(&order).min_by_key(cost).filter(|moved| cost(moved) < cost(&order))
    {
        order = better;
    }
    order
}

/// Names the lanes of two compared runs in one order. Those of `own` stand as they do without the other run.
pub(super) fn shared_lanes(own: &Timeline, other: &Timeline) -> Vec<String> {
    let mut order: Vec<String> = Vec::new();
    for run in [own, other] {
        let (names, mut next_row) = (run.world().names(), 0);
        for name in lanes(run).into_iter().map(|node| &names[node.index()]) {
            match order.iter().position(|known| known == name) {
                Some(row) => next_row = row,
                None => order.insert(next_row, name.clone()),
            }
            next_row += 1;
        }
    }
    order
}

/// Lists the orders in which one lane stands elsewhere.
fn moves(order: &[NodeId]) -> impl Iterator<Item = Vec<NodeId>> {
    (0..order.len().pow(2)).map(|nth| {
        let mut moved = order.to_vec();
        let lane = moved.remove(nth / order.len());
        moved.insert(nth % order.len(), lane);
        moved
    })
}

/// Sums the squares of the distances between nodes that talk. Customers count less.
fn length_of_arrows(order: &[NodeId], pairs: &[[NodeId; 2]], machines: &[Machine]) -> usize {
    let length = |pair: &[NodeId; 2]| {
        let [one, other] =
            pair.map(|node| order.iter().position(|lane| *lane == node).unwrap_or(0));
        let is_outside = pair.iter().any(|node| machines[node.index()].is_outside());
        one.abs_diff(other).pow(2) * if is_outside { 1 } else { 4 }
    };
    pairs.iter().map(length).sum()
}

/// Penalises machines of a kind that are out of their order, or apart if they are three or more, and a first customer
/// who is not on top.
fn untidiness(order: &[NodeId], machines: &[Machine]) -> usize {
    let is_untidy = |row: &usize| {
        let (node, kind) = (order[*row], machines[order[*row].index()]);
        let is_alike = |other: &&NodeId| machines[other.index()] == kind;
        let is_apart = |above| above != order[row - 1] && order.iter().filter(is_alike).count() > 2;
        node == NodeId(0) && kind.is_outside()
            || order[..*row]
                .iter()
                .rfind(is_alike)
                .is_some_and(|above| *above > node || is_apart(*above))
    };
    10_000 * (1..order.len()).filter(is_untidy).count()
}
