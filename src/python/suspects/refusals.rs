//! Judges the branches on which an order is turned down.

use super::Reason;
use super::graph::{Call, How, Id, Kind, Site};
use super::judge::Judge;
use super::taint::{self, LASTING};
use super::vocabulary::{is_in, mentions};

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
        let is_of_order = stores.iter().any(|it| self.has(*it, taint::ORDER));
        for call in &graph.calls {
            let is_call = |it: &Id| self.site(*it).statement == self.site(call.node).statement;
            if stores.iter().any(is_call)
                && (self.renews_before(call, graph.site_of(first))
                    || is_of_order && self.renews_for_all(call))
            {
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
        let always_renews =
            |script: &str| mentions("expire", script.split("then").next().unwrap_or_default());
        (is_in("expire pexpire", call.name) || self.scripts_of(call).any(always_renews))
            && call.arguments.iter().all(|it| it.0 != Some("nx"))
            // With the time in its name, it is soon another key.
            && !call.arguments.first().is_some_and(|it| self.has(it.1, taint::CLOCK))
            && site.function == refusal.function
            && site.line < refusal.line
            && !call.guards.iter().any(|it| self.has(*it, taint::STORED))
    }

    /// Tells whether a call sets the expiry of a key that all orders share, also if it has one.
    fn renews_for_all(&self, call: &Call) -> bool {
        let renews = call.expires && call.arguments.iter().all(|it| it.0 != Some("nx"))
            || self
                .scripts_of(call)
                .any(|it| mentions("expire", it) && mentions("sadd hset push", it));
        let named = call.arguments.iter().find(|it| it.0.is_some_and(|it| is_in("name keys", it)));
        let key = named.or(call.arguments.get(if call.name.starts_with("eval") { 2 } else { 0 }));
        renews && key.is_none_or(|it| !self.has(it.1, taint::ORDER))
    }

    fn scripts_of(&self, call: &Call) -> impl Iterator<Item = &str> {
        self.graph.subjects.get(&call.node).into_iter().flat_map(|it| it.scripts())
    }
}
