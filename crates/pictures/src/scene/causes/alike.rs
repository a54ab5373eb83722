//! Lets servers that behave alike share a lane, and their parallel messages an arrow.

use faultline_arenas::card::Machine;
use faultline_kernel::{Action, NodeId};

use super::Causes;
use crate::faults::ShownFault;
use crate::scene::plan::short_phrase;
use crate::scene::track::LONG;

/// Names a lane, and lists its nodes if it has several: `redis ×3` and `1, 2, 5`.
pub(super) fn name(names: &[String], nodes: &[NodeId]) -> (String, String) {
    let first = &names[nodes[0].index()];
    if nodes.len() == 1 {
        return (first.clone(), String::new());
    }
    // Own names need not have a common beginning.
    if nodes.iter().any(|node| split(&names[node.index()]).0 != split(first).0) {
        return (format!("{first} +{}", nodes.len() - 1), String::new());
    }
    let members: Vec<_> = nodes.iter().map(|node| split(&names[node.index()]).1).collect();
    (format!("{} ×{}", split(first).0, nodes.len()), members.join(", "))
}

fn split(name: &str) -> (&str, &str) {
    name.rsplit_once('-').unwrap_or((name, ""))
}

impl Causes<'_> {
    /// Groups nodes into lanes, and keeps their order.
    pub(super) fn group_alike(&self, nodes: &[NodeId]) -> Vec<Vec<NodeId>> {
        let (machines, names) = (self.run.world().machines(), self.run.world().names());
        let kind = |node: NodeId| (machines[node.index()], split(&names[node.index()]).0);
        let mut lanes: Vec<Vec<NodeId>> = Vec::new();
        for &node in nodes {
            let is_like = |other: &NodeId| {
                matches!(kind(node).0, Machine::Server | Machine::Cache)
                    && kind(node) == kind(*other)
                    && self.fare_alike(node, *other)
                    && self.mirrors(node, *other)
                    && self.mirrors(*other, node)
            };
            match lanes.iter_mut().find(|lane| lane.iter().all(is_like)) {
                Some(lane) => lane.push(node),
                None => lanes.push(vec![node]),
            }
        }
        lanes
    }

    /// Returns whether two nodes have the same faults, and make the same claims in the same order.
    fn fare_alike(&self, one: NodeId, other: NodeId) -> bool {
        let index = self.run.index();
        let history = |node: NodeId| {
            let (mut faults, mut claims) = (Vec::new(), Vec::new());
            for fault in ShownFault::up_to(self.run, self.last) {
                let is_on_link = match fault.action {
                    Action::Drop(at) | Action::Delay(at, _) | Action::Duplicate(at) => {
                        at.from == node || at.to == node
                    }
                    _ => fault.links.iter().any(|link| link.0 == node || link.1 == node),
                };
                if is_on_link || index.node(fault.step) == Some(node) {
                    faults.push((index.time(fault.step), std::mem::discriminant(&fault.action)));
                }
            }
            for (since, all) in index.claim_changes() {
                let own = all.iter().find(|claim| claim.lane == node);
                let own = own.map(|claim| (claim.whose, claim.kind));
                if *since as usize <= self.last && claims.last() != Some(&own) {
                    claims.push(own);
                }
            }
            (faults, claims)
        };
        history(one) == history(other)
    }

    /// Tells whether the run has a message of `other` in parallel to each drawn message of `one`.
    fn mirrors(&self, other: NodeId, one: NodeId) -> bool {
        let lines = self.run.index().messages();
        let is_of = |number: usize, node| lines[number].from == node || lines[number].to == node;
        self.messages.iter().filter(|drawn| is_of(**drawn, one)).all(|drawn| {
            !is_of(*drawn, other)
                && (0..lines.len()).any(|twin| self.are_parallel(*drawn, twin, &[one, other]))
        })
    }

    /// Returns whether two messages belong to one broadcast to `servers`, or are equal replies to such a broadcast.
    fn are_parallel(&self, one: usize, other: usize, servers: &[NodeId]) -> bool {
        let index = self.run.index();
        let [a, b] = [one, other].map(|number| &index.messages()[number]);
        let differ = |a, b| a != b && servers.contains(&a) && servers.contains(&b);
        let asked = |sent: u32| index.arrival(sent as usize).map(|request| request.sent);
        let are_replies = differ(a.from, b.from) && a.to == b.to && asked(a.sent) == asked(b.sent);
        (are_replies || differ(a.to, b.to) && a.sent == b.sent)
            && a.ended.map(|(_, fate)| fate) == b.ended.map(|(_, fate)| fate)
            && short_phrase(self.run, one) == short_phrase(self.run, other)
    }

    /// Labels a reply from a shared lane with the number of equal replies that have arrived by then: `3× OK`.
    pub(super) fn counted(&self, number: usize, text: &str) -> String {
        let lines = self.run.index().messages();
        let is_earlier_twin = |twin: &usize| {
            self.ends(*twin)[1] <= self.ends(number)[1]
                && self.are_parallel(number, *twin, self.lane_of(lines[number].from))
        };
        match (0..lines.len()).filter(is_earlier_twin).count() {
            0 => text.to_owned(),
            twins => format!("{}× {text}", twins + 1),
        }
    }

    /// Keeps only the last message of each parallel group, and only one copy of a step that all servers of a lane take.
    pub(super) fn drop_parallels(&mut self) {
        let (index, all) = (self.run.index(), std::mem::take(&mut self.messages));
        let (mut needed, mut spare) = (Vec::new(), Vec::new());
        for &number in &all {
            let (line, ends) = (&index.messages()[number], self.ends(number));
            let replaces = |other: &usize| {
                let on_lane = |node| self.are_parallel(number, *other, self.lane_of(node));
                (self.ends(*other)[1], *other) > (ends[1], number)
                    && (on_lane(line.from) || on_lane(line.to))
            };
            if all.iter().any(replaces) {
                spare.extend(ends);
            } else {
                needed.extend(ends);
                self.messages.push(number);
            }
        }
        needed.extend(self.sentences.iter().map(|sentence| sentence.step));
        for &step in self.steps.iter().rev() {
            if !spare.contains(&step) && !needed.iter().any(|other| self.are_twins(step, *other)) {
                needed.push(step);
            }
        }
        self.steps.retain(|step| needed.contains(step));
    }

    /// Tells whether two servers of one lane do the same in two steps, at about the same time.
    fn are_twins(&self, one: usize, other: usize) -> bool {
        let index = self.run.index();
        let (Some(a), Some(b)) = (index.node(one), index.node(other)) else { return false };
        let deed = |step: usize| {
            let verb = index.events_between(step, step).first().map(|(_, event)| event.verb);
            (verb, std::mem::discriminant(&self.run.branch().log()[step - 1].step.action))
        };
        (a != b && self.lane_of(a).contains(&b))
            && deed(one) == deed(other)
            && index.time(one.max(other)).minus(index.time(one.min(other))) < LONG
    }
}
