//! Sorts machines into tiers by their distance from the customer, so that wires only join neighbouring tiers.

use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::Formation;
use faultline_kernel::NodeId;

use super::needs::Cast;

pub(super) type Tiers = Vec<Vec<NodeId>>;

impl Cast {
    pub fn kind(&self, node: NodeId) -> Machine {
        self.machines[node.index()]
    }

    /// Returns whether a wire joins two nodes. Workers and replicas can replace each other, so each
    /// gets the wires of all nodes of its kind. A missing wire would reveal how the run ends.
    pub(super) fn is_wired(&self, one: NodeId, other: NodeId) -> bool {
        let is_idle = |node: NodeId| !self.needs[node.index()].takes_part;
        let would_talk = |one: NodeId, other: NodeId| match (self.kind(one), self.kind(other)) {
            (Machine::Replica, Machine::Replica) if self.formation == Formation::Chain => {
                one.0 + 1 == other.0
            }
            (Machine::Worker, Machine::Bank) if is_idle(other) => true,
            (Machine::Worker, Machine::Shop | Machine::Worker) if !is_idle(one) => false,
            (kind @ (Machine::Worker | Machine::Replica), _) => {
                self.nodes().any(|it| self.kind(it) == kind && self.talks(it, other))
            }
            _ => false,
        };
        one != other && (self.talks(one, other) || would_talk(one, other) || would_talk(other, one))
    }

    /// Returns the largest difference in position between two wired nodes of a tier.
    pub(super) fn longest_wire(&self, tier: &[NodeId]) -> Option<usize> {
        (1..tier.len())
            .rfind(|apart| tier.iter().zip(&tier[*apart..]).any(|(a, b)| self.is_wired(*a, *b)))
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.machines.len() as u8).map(NodeId)
    }

    /// Lists the ways to sort the machines into tiers, the default first.
    /// Each alternative moves one machine two tiers nearer to the customer.
    pub(super) fn tierings(&self) -> Vec<Tiers> {
        let plain = self.tiers(true);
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

    /// Sorts the machines into the tiers that their names have in `before`. If the machines differ, or a wire would
    /// skip a tier or loop needlessly, returns the tiering in which the fewest machines change tier.
    pub(super) fn tiers_like(&self, before: &[Vec<String>]) -> Tiers {
        let known =
            |names: &Vec<String>| names.iter().filter_map(|name| self.named(name)).collect();
        let (kept, all): (Tiers, _) = (before.iter().map(known).collect(), self.tierings());
        let tier_of = |tiers: &Tiers, node| tiers.iter().position(|tier| tier.contains(&node));
        let fits = |node| {
            let own = tier_of(&kept, node);
            let beyond = kept.iter().skip(own.map_or(kept.len(), |own| own + 2));
            let strangers = self.nodes().filter(|other| {
                tier_of(&kept, *other) == own && tier_of(&all[0], *other) != tier_of(&all[0], node)
            });
            own.is_some() == tier_of(&all[0], node).is_some()
                && beyond
                    .flatten()
                    .copied()
                    .chain(strangers)
                    .all(|other| !self.is_wired(node, other))
        };
        if self.nodes().all(fits) && kept.iter().all(|tier| !tier.is_empty()) {
            return kept;
        }
        let moved = |tiers: &Tiers| {
            self.nodes().filter(|node| tier_of(tiers, *node) != tier_of(&kept, *node)).count()
        };
        all.into_iter().min_by_key(moved).unwrap_or_default()
    }

    pub(super) fn is_customer(&self, node: NodeId) -> bool {
        matches!(self.kind(node), Machine::Phone | Machine::Shop)
    }

    /// Lists the machines to show, sorted by kind. Omits idle customers and watchers, which would only take room.
    pub(super) fn on_stage(&self) -> Vec<NodeId> {
        let is_silent = self.needs.iter().all(|it| !it.takes_part);
        let is_needed = |node: &NodeId| {
            is_silent || self.needs[node.index()].takes_part || !self.kind(*node).is_outside()
        };
        let mut all: Vec<NodeId> = Vec::new();
        for node in self.nodes().filter(is_needed) {
            all.insert(all.partition_point(|it| self.kind(*it) <= self.kind(node)), node);
        }
        all
    }

    /// Sorts the machines by their distance from the customer. With `keeps_kin`, the nearest machine of a kind takes all
    /// of that kind into its tier.
    pub(super) fn tiers(&self, keeps_kin: bool) -> Tiers {
        // A bank that customers contact directly goes in their tier, outside the system.
        let serves_phones =
            |node| self.nodes().any(|it| self.kind(it) == Machine::Phone && self.talks(it, node));
        let asks = |node: &NodeId| match self.kind(*node) {
            Machine::Bank => serves_phones(*node),
            _ => self.is_customer(*node),
        };
        let mut rest = self.on_stage();
        let mut tiers = Tiers::new();
        while let Some(&first) = rest.first() {
            let is_near = |node: &&NodeId| match tiers.last() {
                Some(last) => last.iter().any(|other| self.is_wired(**node, *other)),
                None => asks(node),
            };
            let mut kinds: Vec<Machine> =
                rest.iter().filter(is_near).map(|it| self.kind(*it)).collect();
            let takes_kin = keeps_kin || kinds.is_empty();
            if kinds.is_empty() {
                kinds.push(self.kind(first));
            }
            let (mut tier, others): (Vec<_>, _) = rest
                .iter()
                .partition(|node| is_near(node) || takes_kin && kinds.contains(&self.kind(**node)));
            // A node that talks to both other nodes goes between them.
            if let [a, b, c, ..] = tier[..]
                && self.is_wired(a, c)
                && !self.is_wired(b, c)
            {
                tier.swap(0, 1);
            }
            tiers.push(tier);
            rest = others;
        }
        tiers
    }
}
