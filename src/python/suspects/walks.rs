//! The walks through a graph: from values to what they are made from, and from functions to their callers and callees.

use std::collections::BTreeSet;

use super::graph::{Graph, Id, Kind, Mark, Node};
use super::taint;

impl Graph<'_> {
    /// Collects what `roots` are made from, along the edges from a node to an input that `follows` accepts.
    pub(super) fn follow(&self, roots: &[Id], follows: impl Fn(Id, Id) -> bool) -> BTreeSet<Id> {
        let (mut todo, mut seen) = (roots.to_vec(), BTreeSet::new());
        while let Some(id) = todo.pop() {
            let Node { kind, inputs, .. } = &self.nodes[id];
            if !matches!(kind, Kind::State | Kind::Causes) && seen.insert(id) {
                let is_own =
                    |it: Id| *kind != Kind::Reply || self.nodes[it].kind == Kind::Remembered;
                todo.extend(inputs.iter().filter(|it| is_own(**it) && follows(id, **it)));
            }
        }
        seen
    }

    /// Collects what `roots` are made from, as far as the program computes it itself.
    pub(super) fn slice(&self, roots: &[Id]) -> BTreeSet<Id> {
        self.follow(roots, |from, _| self.nodes[from].kind != Kind::Reply)
    }

    /// Collects the values that `roots` may be, unchanged.
    pub(super) fn copies(&self, roots: &[Id]) -> BTreeSet<Id> {
        self.follow(roots, |from, _| matches!(self.nodes[from].kind, Kind::Symbol | Kind::Copy))
    }

    /// Tells whether a value is always the number that `pay` was given.
    pub(super) fn is_order(&self, value: Id) -> bool {
        self.copies(&[value]).iter().map(|it| &self.nodes[*it]).all(|it| match it.kind {
            Kind::Symbol | Kind::Copy => !it.inputs.is_empty() || it.source == taint::ORDER,
            kind => matches!(kind, Kind::Owner | Kind::Control),
        })
    }

    /// Tells whether a node is an f-string that has the order's number between signs. No other order gives the same text.
    pub(super) fn has_order_apart(&self, text: Id) -> bool {
        let is_apart = |it: &Id| self.interpolated.get(it) == Some(&true) && self.is_order(*it);
        self.nodes[text].inputs.iter().any(is_apart)
    }

    /// Lists the nodes that make the values which `roots` may be.
    pub(super) fn makers(&self, roots: &[Id]) -> Vec<Id> {
        use Kind::{Control, Copy, Owner, Symbol};
        let makes = |it: &Id| {
            !matches!(self.nodes[*it].kind, Symbol | Copy | Owner | Control)
                && self.functions_in(*it).is_empty()
        };
        self.copies(roots).into_iter().filter(makes).collect()
    }

    /// Collects what `roots` are made from. `past_replies` includes the requests behind replies, and all that was stored in
    /// Redis. `are_sent` leaves out the fields that only travel to the bank and that it does not read.
    pub(super) fn reach(&self, roots: &[Id], past_replies: bool, are_sent: bool) -> BTreeSet<Id> {
        let mut todo: Vec<(Id, bool)> = roots.iter().map(|it| (*it, are_sent)).collect();
        let mut seen = BTreeSet::new();
        while let Some((id, is_sent)) = todo.pop() {
            let Node { kind, inputs, marks, .. } = &self.nodes[id];
            let is_idle =
                matches!(kind, Kind::State | Kind::Causes) || is_sent && *kind == Kind::Extra;
            if is_idle || !seen.insert((id, is_sent)) {
                continue;
            }
            // A client of an HTTP library sends what it was made with.
            if *kind != Kind::Reply || past_replies || is_sent && marks.contains(&Mark::Bank) {
                use Kind::{Collection, Copy, Owner, Reply, Symbol};
                let keeps = matches!(kind, Symbol | Copy | Collection | Owner | Reply);
                todo.extend(inputs.iter().map(|it| (*it, is_sent && keeps)));
            }
        }
        seen.into_iter().map(|it| it.0).collect()
    }

    /// Adds to some functions all that they may run.
    pub(super) fn with_callees(&self, mut all: BTreeSet<usize>) -> BTreeSet<usize> {
        loop {
            let before = all.len();
            for call in &self.calls {
                if all.contains(&self.nodes[call.node].site.function) {
                    all.extend(&call.runs);
                }
            }
            if all.len() == before {
                return all;
            }
        }
    }

    /// Adds to some functions all that may run them.
    pub(super) fn with_callers(&self, mut all: BTreeSet<usize>) -> BTreeSet<usize> {
        loop {
            let before = all.len();
            for call in &self.calls {
                if !call.runs.is_disjoint(&all) {
                    all.insert(self.nodes[call.node].site.function);
                }
            }
            if all.len() == before {
                return all;
            }
        }
    }
}
