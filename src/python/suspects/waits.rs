//! Judges the calls and the exceptions that may put a charge off for days, or for ever.

use std::collections::BTreeSet;

use super::Reason;
use super::graph::{Call, How, Id, Kind, Mark, Node, Write};
use super::judge::Judge;
use super::taint::{self, Taint};
use super::vocabulary::{DRAINS, HOLDS_CONNECTION, LAZY, TAKES, TOTAL, is_in};

/// The things that can make a sleep, a time-out or an expiry zero or endless.
const UNBOUNDED: Taint = taint::ORDER | taint::PART | taint::CALENDAR;

impl Judge<'_, '_> {
    pub(super) fn waits(&mut self) {
        let graph = self.graph;
        for call in graph.calls.iter().filter(|it| it.runs.is_empty()) {
            if call.name == "sleep" {
                self.sleep(call);
            } else if self.takes(call) && !graph.released.contains(&self.site(call.node).statement)
            {
                self.report(Reason::MayLeak, call.node);
            } else if self.may_fail_some_day(call) {
                self.report(Reason::MayRaise, call.node);
            }
        }
        for &id in graph.partial.iter().filter(|it| graph.nodes[**it].taint & taint::LASTING != 0) {
            self.report(Reason::MayRaise, id);
        }
        for write in &graph.writes {
            if self.may_nest(write) {
                self.report(Reason::MayRaise, write.node);
            }
        }
        let loops = graph
            .conditions
            .values()
            .flatten()
            .filter(|it| graph.nodes[**it].source & taint::TURN != 0);
        for &id in loops {
            if self.has(id, taint::COUNT) || self.may_run_out(id) {
                self.report(Reason::Sampled, id);
            }
        }
    }

    /// Tells whether a write may wrap a function or a client once more with each order, until the stack is full.
    fn may_nest(&self, write: &Write) -> bool {
        let (graph, node) = (self.graph, &self.graph.nodes[write.node]);
        let is_read = |it: &Node| {
            it.site.statement == node.site.statement && it.inputs.contains(&write.target)
        };
        let is_function = |it: &Mark| matches!(it, Mark::Function(_) | Mark::Charge);
        write.how == How::Assigns
            && !node.marks.is_empty()
            && graph.is_memory(write)
            && (node.marks.iter().any(is_function) || graph.nodes.iter().any(is_read))
    }

    /// Tells whether a time follows a counter that outlives a call, with no `min` to stop it.
    fn may_grow(&self, time: Id) -> bool {
        let graph = self.graph;
        let capped: Vec<Id> =
            graph.calls.iter().filter(|it| it.name == "min").map(|it| it.node).collect();
        let from = graph.follow(&[time], |from, to| {
            !capped.contains(&from)
                && graph.nodes[from].kind != Kind::Reply
                && graph.nodes[to].kind != Kind::Control
        });
        let counts = |it: &Id| graph.nodes[*it].source & taint::COUNT != 0;
        let measures =
            graph.calls.iter().filter(|it| it.name == "len" && self.has(it.node, taint::COUNT));
        from.iter().any(counts) || measures.map(|it| it.node).any(|it| from.contains(&it))
    }

    fn sleep(&mut self, call: &Call) {
        let (graph, site) = (self.graph, self.site(call.node));
        let mut conditions = graph.conditions.values().flatten().map(|it| &graph.nodes[*it]);
        if self.is_given(call, UNBOUNDED) || call.arguments.iter().any(|it| self.may_grow(it.1)) {
            self.report(Reason::Sampled, call.node);
        } else if conditions.any(|it| it.site.function == site.function && it.is_lasting()) {
            self.demand(Reason::Refuses, site);
        }
    }

    /// Tells whether one of the nodes that `is_made` accepts in `from` may make a value that serves all orders of the process.
    fn outlives_call(&self, from: &BTreeSet<Id>, is_made: impl Fn(Id) -> bool) -> bool {
        let graph = self.graph;
        let is_kept = graph.writes.iter().any(|it| from.contains(&it.node) && graph.is_shared(it));
        from.iter().any(|it| is_made(*it) && (is_kept || self.site(*it).function == 0))
    }

    /// Tells whether a sequence may be an iterator that serves all orders of the process.
    fn may_run_out(&self, sequence: Id) -> bool {
        let graph = self.graph;
        let yields = |number: &usize| {
            graph
                .writes
                .iter()
                .any(|it| it.how == How::Assigns && it.target == graph.functions[*number].result)
        };
        let lazy =
            graph.calls.iter().filter(|it| is_in(LAZY, it.name) || it.runs.iter().any(yields));
        let lazy: Vec<Id> =
            lazy.map(|it| it.node).chain(graph.generators.iter().copied()).collect();
        self.outlives_call(&graph.copies(&graph.nodes[sequence].inputs), |it| lazy.contains(&it))
    }

    /// Tells whether a call takes something of which the process has only so many for all its orders.
    fn takes(&self, call: &Call) -> bool {
        let graph = self.graph;
        let marks = &graph.nodes[call.callee].marks;
        let mut names = call.arguments.iter().filter_map(|it| it.0).chain([call.name]);
        if marks.contains(&Mark::Bank) || marks.contains(&Mark::Redis) {
            return names.any(|it| is_in(HOLDS_CONNECTION, it));
        }
        let blocks = |it: Id| {
            self.outlives_call(&graph.slice(&[it]), |it| {
                graph.nodes[it].source & taint::BLOCKING != 0
            })
        };
        // A dictionary of locks is no queue.
        let is_lookup =
            call.name == "get" && call.arguments.first().is_some_and(|it| it.0.is_none());
        let is_taken = is_in(TAKES, call.name) && !is_lookup && call.receiver.is_some_and(blocks);
        let is_handed_on =
            call.name.starts_with("enter_") && call.arguments.iter().any(|it| blocks(it.1));
        self.site(call.node).function != 0 && (is_taken || is_handed_on)
    }

    /// Tells whether a library may refuse its arguments for some orders or dates, or once something is used up.
    fn may_fail_some_day(&self, call: &Call) -> bool {
        let graph = self.graph;
        let drained = match (call.receiver, &call.arguments[..]) {
            (Some(all), []) | (None, &[(_, all)]) if is_in(DRAINS, call.name) => Some(all),
            _ => None,
        };
        let mut results = graph.nodes[call.node].inputs.iter();
        let result = results.find(|it| graph.nodes[**it].kind == Kind::Narrowed);
        // Loggers and exceptions take any value.
        let takes_any = self.has(call.callee, taint::UNKNOWN)
            || call.name.ends_with("Error")
            || is_in(TOTAL, call.name);
        let is_text = call.name == "replace" && !self.has(call.callee, taint::CLOCK);
        let is_picky = |it: &Id| self.has(*it, taint::PART) || self.is_given(call, taint::CALENDAR);
        call.options.iter().any(|it| self.has(*it, UNBOUNDED))
            || result.is_some_and(is_picky) && !takes_any && !is_text
            || call.options.iter().any(|it| self.may_grow(*it))
            || drained.is_some_and(|it| {
                self.outlives_call(&graph.slice(&[it]), |it| graph.nodes[it].kind != Kind::Symbol)
            })
    }
}
