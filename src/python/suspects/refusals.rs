//! Judges the branches on which an order is turned down.

use super::Reason;
use super::graph::{Call, How, Id, Kind, Site};
use super::judge::Judge;
use super::taint::{self, LASTING};
use super::vocabulary::is_in;

/// The most seconds of a marker that is gone before the gateway's next try.
const BRIEF: f64 = 10.0;

impl Judge<'_, '_> {
    /// Judges a branch that fails. A marker, a counter, the date or the order's number may keep every later try in it.
    pub(super) fn refusal(&mut self, first: usize, conditions: &[Id]) {
        let graph = self.graph;
        let stores = self.writes_in(&graph.follow(conditions, |_, _| true));
        let stores: Vec<Id> =
            stores.iter().filter(|it| it.how == How::Stores).map(|it| it.node).collect();
        for &store in
            stores.iter().filter(|it| graph.nodes[**it].taint & (taint::PART | taint::HEX) != 0)
        {
            self.report(Reason::CutsOrder, store);
        }
        for call in &graph.calls {
            let is_call = |it: &Id| self.site(*it).statement == self.site(call.node).statement;
            if self.renews_before(call, graph.site_of(first)) && stores.iter().any(is_call) {
                self.report(Reason::Renews, call.node);
            }
        }
        if !stores.iter().all(|it| self.is_brief(*it))
            || graph.slice(conditions).iter().any(|it| graph.nodes[*it].is_lasting())
        {
            self.demand(Reason::Refuses, graph.site_of(first));
            self.report_conditions(&conditions.iter().copied().collect(), LASTING, false);
        }
    }

    /// Tells whether a write to Redis soon expires.
    fn is_brief(&self, store: Id) -> bool {
        let graph = self.graph;
        let is_short = |id: &Id| match graph.numerals.get(id) {
            Some(number) => number.parse().is_ok_and(|it: f64| it <= BRIEF),
            None => matches!(
                graph.nodes[*id].kind,
                Kind::Symbol | Kind::Copy | Kind::Owner | Kind::Control
            ),
        };
        let mut calls = graph
            .calls
            .iter()
            .filter(|it| it.expires && self.site(it.node).statement == self.site(store).statement);
        let is_set =
            |it: &Call| !it.options.is_empty() && graph.copies(&it.options).iter().all(is_short);
        calls.next().is_some_and(is_set) && calls.all(is_set)
    }

    /// Tells whether a call sets an expiry above a refusal, whatever Redis has said.
    fn renews_before(&self, call: &Call, refusal: Site) -> bool {
        let site = self.site(call.node);
        is_in("expire pexpire", call.name)
            && call.arguments.iter().all(|it| it.0 != Some("nx"))
            && site.function == refusal.function
            && site.line < refusal.line
            && !call.guards.iter().any(|it| self.has(*it, taint::STORED))
    }
}
