//! Judges the ways on which `pay` may report success.

use std::collections::BTreeSet;

use super::branches::{self, Found, Known};
use super::graph::{Call, How, Id, Kind, Site, Write};
use super::judge::Judge;
use super::taint::{self, Taint};
use super::vocabulary::is_in;
use super::{Reason, Suspect};

/// The ways from the bank's answer to that of `pay`.
#[derive(Default)]
struct Ways {
    /// The functions whose branches are judged.
    functions: BTreeSet<usize>,
    found: Found,
    /// All that the deciding conditions and the results are made from.
    slice: BTreeSet<Id>,
    /// The writes that only forget a success, with their conditions.
    forgetting: BTreeSet<Id>,
}

impl Judge<'_, '_> {
    pub(super) fn successes(&mut self, calls: &[&Call], entries: &[usize]) {
        let graph = self.graph;
        let exits = graph.functions.iter().filter(|it| it.is_exit);
        let results = entries.iter().map(|it| &graph.functions[*it]).chain(exits);
        let results: Vec<Id> = results.map(|it| it.result).collect();
        let Ways { found, slice, forgetting, .. } = self.ways(calls, entries, &results);
        for statement in found.swallowing {
            self.found.insert(Suspect::new(Reason::Swallows, graph.site_of(statement).line));
        }
        for statement in found.shortcuts {
            self.demand(Reason::Succeeds, Site { is_in_branch: true, ..graph.site_of(statement) });
        }
        // Any function may turn an order down by an exception.
        let (mut others, known) = (Found::default(), Known::default());
        for function in self.live.iter().map(|it| &graph.functions[*it]).filter(|it| it.raises) {
            branches::find(graph, &known, function.body, false, &mut others);
        }
        found
            .refusals
            .iter()
            .chain(&others.refusals)
            .for_each(|(first, conditions)| self.refusal(*first, conditions));
        self.report_conditions(&slice, taint::SAMPLED, true);
        for id in found.counting.into_iter().filter(|it| graph.nodes[*it].taint & taint::TURN != 0)
        {
            self.report(Reason::LastTry, id);
        }
        self.results(&results);
        let of_results = graph.slice(&results);
        let mut writes =
            self.writes_in(&graph.reach(&[&results[..], &found.deciding].concat(), true, false));
        writes.retain(|it| match it.nothing {
            _ if forgetting.contains(&it.node) => false,
            Some(is_none) if it.how == How::Returns => is_none && of_results.contains(&it.target),
            Some(false) => !of_results.contains(&it.target),
            _ => true,
        });
        self.demand_writes(Reason::Succeeds, &writes);
        self.markers(&slice);
    }

    /// Follows the branches to their conditions, these to the writes that they read, and those to more branches.
    fn ways(&self, calls: &[&Call], entries: &[usize], results: &[Id]) -> Ways {
        let graph = self.graph;
        let checks = |number: &usize| {
            let function = &graph.functions[*number];
            let is_answer = |id: Id| graph.nodes[id].taint & (taint::ANSWER | taint::VERDICT) != 0;
            self.charging.contains(number)
                || function.is_context
                || function.parameters.iter().any(|it| is_answer(it.1))
        };
        let functions =
            self.live.iter().copied().filter(checks).chain(entries.iter().copied()).collect();
        let mut ways = Ways { functions, ..Ways::default() };
        let checks = graph
            .calls
            .iter()
            .filter(|it| it.name == "raise_for_status")
            .filter_map(|it| it.receiver);
        let heard: Vec<Id> =
            graph.conditions.values().flatten().chain(results).copied().chain(checks).collect();
        let heard = graph.slice(&heard);
        let mut known = Known {
            asking: self.asking(calls, results, &heard),
            claiming: BTreeSet::new(),
            has_key: self.has_key,
        };
        // A condition around a charge does not decide whether its success is reported.
        let around: BTreeSet<Id> = calls.iter().flat_map(|it| &it.guards).copied().collect();
        let mut unjudged = Vec::new();
        loop {
            let before = (ways.functions.len(), known.claiming.len(), unjudged.len());
            // What an earlier round has found stays: a claim can make both ways of a choice look alike.
            for function in ways.functions.iter().map(|it| &graph.functions[*it]) {
                branches::find(
                    graph,
                    &known,
                    function.body,
                    heard.contains(&function.result),
                    &mut ways.found,
                );
            }
            let functions = &ways.functions & &self.charging;
            let returns = graph.writes.iter().filter(|it| it.how == How::Returns);
            let judged: BTreeSet<Id> = returns
                .map(|it| it.target)
                .filter(|it| functions.contains(&self.site(*it).function))
                .collect();
            let roots = [results, &ways.found.deciding, &unjudged].concat();
            ways.forgetting = self.forgetting(&roots, &ways.found.recalling);
            ways.slice = graph.follow(&roots, |from, to| {
                let is_judged = graph.nodes[to].kind == Kind::Control && judged.contains(&from);
                !is_judged && !around.contains(&to) && !ways.forgetting.contains(&to)
            });
            let writers = self.claims(&ways.slice, results, &mut known.claiming);
            let conditions = graph.conditions.values().flatten().copied();
            let is_unjudged =
                |function| writers.contains(&function) && !ways.functions.contains(&function);
            unjudged = conditions.filter(|it| is_unjudged(self.site(*it).function)).collect();
            let exposed = graph
                .calls
                .iter()
                .filter(|it| ways.found.exposed.contains(&self.site(it.node).statement));
            let called = graph.with_callees(exposed.flat_map(|it| &it.runs).copied().collect());
            ways.functions.extend(called.into_iter().filter(|it| graph.functions[*it].raises));
            if before >= (ways.functions.len(), known.claiming.len(), unjudged.len()) {
                return ways;
            }
        }
    }

    /// Lists the writes that empty a collection which only the `recalling` ones among `roots` read, with their conditions.
    fn forgetting(&self, roots: &[Id], recalling: &BTreeSet<Id>) -> BTreeSet<Id> {
        let graph = self.graph;
        let others: Vec<Id> = roots.iter().copied().filter(|it| !recalling.contains(it)).collect();
        let read = graph.follow(&others, |_, to| !recalling.contains(&to));
        let clearing = graph.calls.iter().filter(|it| it.name == "clear" && it.runs.is_empty());
        let clearing: Vec<usize> = clearing.map(|it| self.site(it.node).statement).collect();
        let forgets = |it: &&Write| {
            it.how == How::Mutates
                && clearing.contains(&self.site(it.node).statement)
                && !read.contains(&it.target)
        };
        let writes = graph.writes.iter().filter(forgets);
        writes.flat_map(|it| it.guards.iter().copied().chain([it.node])).collect()
    }

    /// Adds the statements that set a flag or a marker in `slice`. Returns the functions that set markers.
    fn claims(
        &self,
        slice: &BTreeSet<Id>,
        results: &[Id],
        claiming: &mut BTreeSet<usize>,
    ) -> BTreeSet<usize> {
        let (graph, writes) = (self.graph, self.writes_in(slice));
        let returned = graph.copies(results);
        let is_flag = |it: &Write| {
            let is_constant = graph.nodes[graph.nodes[it.node].inputs[0]].inputs.is_empty();
            let is_refusal = it.nothing == Some(false) && returned.contains(&it.target);
            it.how == How::Assigns && is_constant && !is_refusal && !it.guards.is_empty()
        };
        let claims = writes.iter().filter(|it| is_flag(it) || graph.is_memory(it));
        claiming.extend(claims.map(|it| self.site(it.node).statement));
        let markers = writes.iter().filter(|it| graph.is_memory(it));
        let writers = graph.with_callers(markers.map(|it| self.site(it.node).function).collect());
        let calls = graph.calls.iter().filter(|it| !it.runs.is_disjoint(&writers));
        claiming.extend(calls.map(|it| self.site(it.node).statement));
        writers
    }

    /// Reports the results that may be `False` for some values only.
    fn results(&mut self, results: &[Id]) {
        let graph = self.graph;
        for id in graph.copies(results) {
            let node = &graph.nodes[id];
            let (things, has): (Taint, Taint) = match node.kind {
                Kind::Collection | Kind::Control => continue,
                Kind::Symbol | Kind::Copy => (taint::SAMPLED, node.source),
                // The receipt's number, for example.
                Kind::Item | Kind::Field | Kind::Aspect if node.taint & taint::ANSWER != 0 => {
                    (taint::SAMPLED & !taint::UNKNOWN, node.taint)
                }
                _ => (taint::SAMPLED | taint::TURN, node.taint),
            };
            if has & things != 0 {
                self.report(Reason::Sampled, id);
            }
        }
    }

    /// Tells whether a write returns what the bank has said. `returned` are the values that `pay` may return, and `heard` those
    /// that somebody looks at.
    fn returns_answer(&self, write: &Write, returned: &BTreeSet<Id>, heard: &BTreeSet<Id>) -> bool {
        let (graph, values) = (self.graph, self.graph.copies(&[write.node]));
        let is_refusal = |it: &Write| {
            it.nothing == Some(false) && it.node != write.node && values.contains(&it.node)
        };
        let is_verdict = |id: &Id| {
            use Kind::{Matched, Ordered, Reply, Searched, Truth};
            let node = &graph.nodes[*id];
            node.taint & taint::VERDICT != 0
                && matches!(node.kind, Truth | Matched | Searched | Ordered | Reply)
        };
        // Anything but `False` is a success for the gateway, so only a caller can tell other answers apart.
        let is_checked =
            !returned.contains(&write.target) && graph.nodes[write.node].taint & taint::STATE != 0;
        write.how == How::Returns
            && heard.contains(&write.target)
            && (is_checked
                || write.nothing == Some(false)
                || values.iter().any(is_verdict)
                || graph.writes.iter().any(is_refusal))
    }

    /// Lists the addresses of the statements that charge, check an answer of the bank, or return one.
    fn asking(&self, calls: &[&Call], results: &[Id], heard: &BTreeSet<Id>) -> BTreeSet<usize> {
        let graph = self.graph;
        let checks = graph.calls.iter().filter(|it| is_in("raise_for_status is_paid", it.name));
        let yields = |write: &Write| {
            let function = &graph.functions[self.site(write.node).function];
            function.is_context && write.target == function.result && write.how == How::Assigns
        };
        let returned = graph.copies(results);
        let answers = graph
            .writes
            .iter()
            .filter(|it| self.returns_answer(it, &returned, heard) || yields(it));
        let nodes = calls.iter().copied().chain(checks).map(|it| it.node);
        nodes.chain(answers.map(|it| it.node)).map(|it| self.site(it).statement).collect()
    }
}
