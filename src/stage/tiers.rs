//! Sorts machines into tiers by their distance from the customer, so that wires only join neighbouring tiers.

use super::survey::Cast;
use crate::kernel::NodeId;
use crate::protocols::card::Machine;

pub(super) type Tiers = Vec<Vec<NodeId>>;

impl Cast {
    pub(super) fn kind(&self, node: NodeId) -> Machine {
        self.machines[node.index()]
    }

    /// Tells whether a wire joins two nodes. A worker that is never asked has the wires of the others.
    pub(super) fn is_wired(&self, one: NodeId, other: NodeId) -> bool {
        let like = |worker: NodeId, other: NodeId| {
            let is_worker = |node: &NodeId| self.kind(*node) == Machine::Worker;
            let is_idle = !self.needs[worker.index()].takes_part;
            is_idle
                && is_worker(&worker)
                && self.nodes().filter(is_worker).any(|it| self.talks(it, other))
        };
        one != other && (self.talks(one, other) || like(one, other) || like(other, one))
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.machines.len() as u8).map(NodeId)
    }

    /// Lists the ways to sort the machines, the plain one first. In the others, one kind stands two tiers nearer.
    pub(super) fn tierings(&self) -> Vec<Tiers> {
        let plain = self.tiers();
        let mut all = vec![plain.clone()];
        for (at, tier) in plain.iter().enumerate().skip(2) {
            for kin in tier.chunk_by(|one, other| self.kind(*one) == self.kind(*other)) {
                let mut beyond = plain[at..].iter().flatten().filter(|it| !kin.contains(it));
                if kin.len() == 1 && !beyond.any(|other| self.is_wired(kin[0], *other)) {
                    let mut moved = plain.clone();
                    moved[at].retain(|it| *it != kin[0]);
                    moved[at - 2].push(kin[0]);
                    moved.retain(|tier| !tier.is_empty());
                    all.push(moved);
                }
            }
        }
        all
    }

    fn tiers(&self) -> Tiers {
        let asks = |node: &NodeId| matches!(self.kind(*node), Machine::Phone | Machine::Shop);
        // Customers who never ask and watchers who never look would only take room.
        let is_silent = self.needs.iter().all(|it| !it.takes_part);
        let is_extra = |node: &NodeId| asks(node) || self.kind(*node) == Machine::Watcher;
        let cast = self
            .nodes()
            .filter(|it| is_silent || self.needs[it.index()].takes_part || !is_extra(it));
        let mut rest: Vec<NodeId> = Vec::new();
        for node in cast {
            rest.insert(rest.partition_point(|it| self.kind(*it) <= self.kind(node)), node);
        }
        let mut tiers = Tiers::new();
        while let Some(&first) = rest.first() {
            let is_near = |node: &&NodeId| match tiers.last() {
                Some(last) => last.iter().any(|other| self.is_wired(**node, *other)),
                None => asks(node),
            };
            let mut kinds: Vec<Machine> =
                rest.iter().filter(is_near).map(|it| self.kind(*it)).collect();
            if kinds.is_empty() {
                kinds.push(self.kind(first));
            }
            let (tier, others) = rest.iter().partition(|it| kinds.contains(&self.kind(**it)));
            tiers.push(tier);
            rest = others;
        }
        tiers
    }
}
