//! The walks through a graph: from values to what they are made from, and from functions to their callers and callees.

use std::collections::BTreeSet;
use std::iter::successors;

use super::graph::{Graph, Id, Kind, Mark, Node};
use super::taint;

/// The most steps from a value back to its only source.
pub(super) const FARTHEST: usize = 100;

impl<'p> Graph<'p> {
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

    /// Returns the one value that a variable or a copy hands on, if nothing chooses between several.
    pub(super) fn only_source(&self, value: Id) -> Option<Id> {
        let is_source = |id: &&Id| {
            let Node { kind, inputs, marks, .. } = &self.nodes[**id];
            let is_empty = matches!(kind, Kind::Control | Kind::Symbol) && inputs.is_empty();
            !is_empty && !marks.contains(&Mark::Callee) && self.owners.iter().all(|it| it.0 != **id)
        };
        let Node { kind, inputs, .. } = &self.nodes[value];
        match inputs.iter().filter(is_source).collect::<Vec<_>>()[..] {
            [only] if matches!(kind, Kind::Symbol | Kind::Copy) => Some(*only),
            _ => None,
        }
    }

    /// Lists a value and its only sources, one after the other.
    pub(super) fn sources(&self, value: Id) -> impl Iterator<Item = Id> {
        successors(Some(value), |it| self.only_source(*it)).take(FARTHEST)
    }

    /// Lists the texts that a value may be, if all are written out, also in a dictionary that never changes.
    pub(super) fn written_out(&self, value: Id) -> Option<Vec<&'p str>> {
        let text = |id: Id| {
            let entry = self.named_items.get(&id).and_then(|(all, name)| {
                self.sources(*all).find_map(|it| self.entries.get(&(it, *name)))
            });
            self.texts.get(entry.unwrap_or(&id)).copied()
        };
        let all = self.makers(&[value]).into_iter();
        let all = all.filter(|it| !matches!(self.nodes[*it].kind, Kind::Choice(_)));
        all.map(text).collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())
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
