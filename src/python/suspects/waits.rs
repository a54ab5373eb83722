//! Judges the calls and the loops that may put a charge off for days, or for ever.

use std::collections::BTreeSet;

use super::Reason;
use super::graph::{Call, How, Id, Kind, Mark};
use super::judge::Judge;
use super::taint::{self, Taint};
use super::vocabulary::{BORROWS_CONNECTION, HOLDS_CONNECTION, LAZY, TAKES, is_in};

/// The things that can make a sleep, a time-out or an expiry zero or endless.
pub(super) const UNBOUNDED: Taint = taint::ORDER | taint::PART | taint::CALENDAR;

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
            } else if self.leaves_charge_behind(call) {
                self.report(Reason::LastTry, call.node);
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

    /// Tells whether a loop waits for a charge with a time-out that raises nothing. Its turns may outlast any search.
    fn leaves_charge_behind(&self, call: &Call) -> bool {
        let graph = self.graph;
        let given: Vec<Id> = call.arguments.iter().map(|it| it.1).chain(call.receiver).collect();
        let charges = |id: Id| {
            graph.nodes[id].marks.contains(&Mark::Charge)
                || graph.functions_in(id).iter().any(|it| self.charging.contains(it))
        };
        is_in("wait join", call.name)
            && call.guards.iter().any(|it| self.has(*it, taint::TURN | taint::CLOCK))
            && !(call.options.is_empty()
                && call.arguments.iter().all(|it| self.has(it.1, taint::TEXT)))
            && graph.slice(&given).into_iter().any(charges)
    }

    /// Tells whether a time follows a counter that outlives a call, with no `min` to stop it.
    pub(super) fn may_grow(&self, time: Id) -> bool {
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
    pub(super) fn outlives_call(&self, from: &BTreeSet<Id>, is_made: impl Fn(Id) -> bool) -> bool {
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

    /// Tells whether the object of a call may live on after `pay`, and is not closed. Even an exception that is kept holds it.
    fn may_keep_borrower(&self, call: &Call) -> bool {
        let graph = self.graph;
        let from = graph.slice(call.receiver.as_slice());
        let mut pipelines =
            graph.calls.iter().filter(|it| it.name == "pipeline" && from.contains(&it.node));
        self.site(call.node).function != 0
            && graph.writes.iter().any(|it| it.how != How::Stores && graph.is_memory(it))
            && !pipelines.any(|it| graph.released.contains(&self.site(it.node).statement))
    }

    /// Tells whether a call takes something of which the process has only so many for all its orders.
    fn takes(&self, call: &Call) -> bool {
        let graph = self.graph;
        let marks = &graph.nodes[call.callee].marks;
        let mut names = call.arguments.iter().filter_map(|it| it.0).chain([call.name]);
        if marks.contains(&Mark::Bank) || marks.contains(&Mark::Redis) {
            let is_held = |it| {
                is_in(HOLDS_CONNECTION, it)
                    || is_in(BORROWS_CONNECTION, it) && self.may_keep_borrower(call)
            };
            return names.any(is_held);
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
}
