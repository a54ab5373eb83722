//! Partitions: two groups of nodes between which nothing passes. The kernel knows only single cuts.
//!
//! Partitions are detected from the set of cut links, so the page also draws a script's single cuts as a partition if
//! they form one.

use std::ops::Range;

use faultline_arenas::card::Machine;
use faultline_kernel::{Action, NodeId, Span, sorted};

use super::branch::{By, Entry};
use super::instruction::Instruction;

pub type Cut = (NodeId, NodeId);

/// The two groups of nodes that a partition separates, the smaller one first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition(pub [Vec<NodeId>; 2]);

impl Partition {
    /// Creates a partition of two groups. Returns `None` if a group is empty, or if this is only a few cut links: a
    /// machine of the same kind as a member is in neither group, or there are just two machines, of different kinds.
    pub fn of(mut groups: [Vec<NodeId>; 2], machines: &[Machine]) -> Option<Partition> {
        sorted::sort_by_key(&mut groups, Vec::len);
        let members = groups.concat();
        let kinds: Vec<_> = members.iter().filter_map(|it| machines.get(it.index())).collect();
        let is_left_out = |(node, kind): (NodeId, &Machine)| {
            !kind.is_outside() && kinds.contains(&kind) && !members.contains(&node)
        };
        let is_one_wire = matches!(kinds[..], [one, other] if one != other);
        let is_whole = !nodes().zip(machines).any(is_left_out);
        (!groups[0].is_empty() && is_whole && !is_one_wire).then_some(Partition(groups))
    }

    /// Isolates `node`. A replica is separated only from the other replicas, so customers still reach it. Any other
    /// node is separated from all nodes.
    pub fn around(node: NodeId, machines: &[Machine]) -> Partition {
        let others = nodes().zip(machines).filter(|(other, _)| *other != node);
        let replicas = others.clone().filter(|(_, kind)| **kind == Machine::Replica);
        let is_replica = machines.get(node.index()) == Some(&Machine::Replica);
        let has_peers = is_replica && replicas.clone().next().is_some();
        let others = if has_peers { replicas.collect() } else { others.collect::<Vec<_>>() };
        Partition([vec![node], others.into_iter().map(|(other, _)| other).collect()])
    }

    /// Finds the partitions that these cuts make, the largest first.
    pub fn among(cuts: &[Cut], machines: &[Machine]) -> Vec<Partition> {
        let all = || nodes().take(machines.len());
        let is_cut = |one, other| cuts.contains(&(one, other)) && cuts.contains(&(other, one));
        let beyond = |group: &[NodeId]| -> Vec<NodeId> {
            all().filter(|other| group.iter().all(|one| is_cut(*one, *other))).collect()
        };
        let candidates = all().filter_map(|node| {
            let far = beyond(&[node]);
            Partition::of([beyond(&far), far], machines)
        });
        let mut candidates: Vec<Partition> = candidates.collect();
        sorted::sort_by_key(&mut candidates, |it| usize::MAX - it.0[0].len() * it.0[1].len());
        let (mut found, mut covered) = (Vec::new(), Vec::new());
        for partition in candidates {
            if partition.cuts().any(|cut| !covered.contains(&cut)) {
                covered.extend(partition.cuts());
                found.push(partition);
            }
        }
        found
    }

    /// Returns the partition that `instructions` create or heal, if they do nothing else.
    pub fn made_by(instructions: &[Instruction], machines: &[Machine]) -> Option<Partition> {
        let cuts: Vec<Cut> = instructions.iter().filter_map(|it| Some(link(it)?.1)).collect();
        let largest = Partition::among(&cuts, machines).into_iter().next();
        largest.filter(|it| it.cuts().count() == instructions.len())
    }

    pub fn cuts(&self) -> impl Iterator<Item = Cut> + '_ {
        let [near, far] = &self.0;
        near.iter()
            .flat_map(move |one| far.iter().flat_map(|other| [(*one, *other), (*other, *one)]))
    }

    pub fn separates(&self, one: NodeId, other: NodeId) -> bool {
        self.cuts().any(|cut| cut == (one, other))
    }
}

fn nodes() -> impl Iterator<Item = NodeId> + Clone {
    (0..u8::MAX).map(NodeId)
}

/// Returns the link that an instruction cuts (`true`) or heals (`false`).
pub(super) fn link(instruction: &Instruction) -> Option<(bool, Cut)> {
    match *instruction {
        Instruction::Do(Action::Cut(from, to)) => Some((true, (from, to))),
        Instruction::Do(Action::Heal(from, to)) => Some((false, (from, to))),
        _ => None,
    }
}

/// The change that one user action makes to several links.
#[derive(PartialEq)]
pub(crate) enum LinkChange {
    Cut,
    Heal,
    Slow(Span),
}

impl LinkChange {
    pub(crate) fn of(instruction: &Instruction) -> Option<LinkChange> {
        match link(instruction) {
            Some((true, _)) => Some(LinkChange::Cut),
            Some((false, _)) => Some(LinkChange::Heal),
            None => Some(LinkChange::Slow(instruction.slow()?.by)),
        }
    }
}

/// Returns the steps that belong to the same user action as `step`: the adjacent steps that change links in the same
/// way at the same time, or else `step` alone.
pub fn gesture(log: &[Entry], step: usize) -> Range<usize> {
    let kind = |entry: &Entry| {
        let is_scripted = matches!(entry.by, By::Rule(1..));
        if is_scripted {
            return None;
        }
        let change = LinkChange::of(&Instruction::Do(entry.step.action))?;
        Some((change, entry.by))
    };
    let goes_on = |step: &usize| match log.get(step.wrapping_sub(2)).zip(log.get(step - 1)) {
        Some((before, it)) => {
            it.step.wait.is_zero() && kind(it).is_some() && kind(it) == kind(before)
        }
        None => false,
    };
    let before = (1..=step).rev().take_while(goes_on).count();
    step - before..step + 1 + (step + 1..).take_while(goes_on).count()
}

/// Returns the partition that the user action at `step` creates (`true`) or heals (`false`).
pub fn at(log: &[Entry], step: usize, machines: &[Machine]) -> Option<(bool, Partition)> {
    let entries = gesture(log, step).filter_map(|step| log.get(step.checked_sub(1)?));
    let instructions: Vec<_> = entries.map(|it| Instruction::Do(it.step.action)).collect();
    Some((link(instructions.first()?)?.0, Partition::made_by(&instructions, machines)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use Machine::{Bank, Phone, Replica, Server, Shop, Worker};

    fn groups(groups: [&[u8]; 2]) -> Partition {
        Partition(groups.map(|group| group.iter().copied().map(NodeId).collect()))
    }

    #[test]
    fn customers_still_reach_a_replica_that_is_cut_off() {
        let machines = [Phone, Replica, Replica, Replica, Shop];
        let partition = Partition::around(NodeId(1), &machines);
        assert_eq!(partition, groups([&[1], &[2, 3]]));
        assert_eq!(Partition::among(&partition.cuts().collect::<Vec<_>>(), &machines), [partition]);
    }

    #[test]
    fn some_cut_wires_are_no_partition() {
        let machines = [Shop, Worker, Worker, Server, Server, Server, Bank];
        for cut in [groups([&[1], &[4, 5]]), groups([&[0], &[6]])] {
            assert_eq!(Partition::among(&cut.cuts().collect::<Vec<_>>(), &machines), []);
        }
        let one_way: Vec<_> = Partition::around(NodeId(1), &machines).cuts().step_by(2).collect();
        assert_eq!(Partition::among(&one_way, &machines), []);
    }
}
