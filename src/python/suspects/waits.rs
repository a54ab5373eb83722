//! Judges the calls that may put a charge off for days, or for ever.

use super::Reason;
use super::graph::{Call, Mark};
use super::rules::Judge;
use super::taint;
use super::vocabulary::{HOLDS_CONNECTION, TAKES, is_in};

impl Judge<'_, '_> {
    pub(super) fn waits(&mut self) {
        let graph = self.graph;
        for call in graph.calls.iter().filter(|it| it.runs.is_empty()) {
            if call.name == "sleep" {
                self.sleep(call);
            } else if self.takes(call) && !graph.released.contains(&self.site(call.node).statement)
            {
                self.report(Reason::MayLeak, call.node);
            }
        }
    }

    fn sleep(&mut self, call: &Call) {
        let (graph, site) = (self.graph, self.site(call.node));
        let mut conditions = graph.conditions.values().flatten().map(|it| &graph.nodes[*it]);
        if call.arguments.iter().any(|it| graph.nodes[it.1].taint & taint::CALENDAR != 0) {
            self.report(Reason::Sampled, call.node);
        } else if conditions.any(|it| it.site.function == site.function && it.is_lasting()) {
            self.demand(Reason::Refuses, site);
        }
    }

    /// Tells whether a call takes something of which the process has only so many for all its orders.
    fn takes(&self, call: &Call) -> bool {
        let (graph, function) = (self.graph, self.site(call.node).function);
        let marks = &graph.nodes[call.callee].marks;
        let mut names = call.arguments.iter().filter_map(|it| it.0).chain([call.name]);
        if marks.contains(&Mark::Bank) || marks.contains(&Mark::Redis) {
            return names.any(|it| is_in(HOLDS_CONNECTION, it));
        }
        let Some(receiver) = call.receiver.filter(|_| is_in(TAKES, call.name) && function != 0)
        else {
            return false;
        };
        // A dictionary of locks is no queue.
        let is_lookup =
            call.name == "get" && call.arguments.first().is_some_and(|it| it.0.is_none());
        let from = graph.slice(&[receiver]);
        let lasts = |made_in: usize| {
            made_in == 0
                || graph.writes.iter().any(|it| from.contains(&it.node) && graph.is_shared(it))
        };
        let mut sources =
            from.iter().map(|it| &graph.nodes[*it]).filter(|it| it.source & taint::BLOCKING != 0);
        !is_lookup && sources.any(|it| lasts(it.site.function))
    }
}
