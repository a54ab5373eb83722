//! Judges a graph: which lines must have run, and which depend on values that a search only samples.

use std::collections::BTreeSet;

use super::graph::{
    ATTRIBUTES, Call, Graph, How, Id, Kind, Mark, Site, Taint, Write, shared, taint,
};
use super::vocabulary::{THREADS, is_in};
use super::{File, Reason, Suspect, Suspects, branches, read};
use crate::python::program::Program;

struct Judge<'g, 'p> {
    graph: &'g Graph<'p>,
    /// The functions that may run.
    live: BTreeSet<usize>,
    /// The functions that may charge.
    charging: BTreeSet<usize>,
    found: Suspects,
}

pub(super) fn judge(program: &Program, helpers: &[File]) -> Suspects {
    let mut graph = read::read(program, helpers);
    let Some(entries) = graph.link() else { return [Suspect::new(Reason::TooLarge, 0)].into() };
    let graph = &graph;
    let properties = (0..graph.functions.len()).filter(|it| graph.functions[*it].is_property);
    let live = graph.with_callees(entries.iter().copied().chain(properties).chain([0]).collect());
    let function_of = |call: &Call| graph.nodes[call.node].site.function;
    let senders = graph.calls.iter().filter(|it| it.charges).map(function_of);
    let charging = graph.with_callers(senders.collect());
    let mut judge = Judge { graph, live, charging, found: Suspects::new() };
    let calls: Vec<&Call> = graph.calls.iter().filter(|it| judge.may_charge(it)).collect();
    let keys = judge.keys();
    let sent = judge.arguments(&calls, &keys);
    let guards = judge.charges(&calls);
    judge.threads(&[&sent[..], &guards].concat(), &keys);
    judge.successes(&calls, &entries);
    graph.loaders.iter().for_each(|it| judge.report(Reason::Unseen, *it));
    if let (true, Some(pay)) = (calls.is_empty(), entries.first()) {
        judge.found.insert(Suspect::new(Reason::Unseen, graph.functions[*pay].site.line));
    }
    judge.found
}

impl<'g> Judge<'g, '_> {
    fn site(&self, id: Id) -> Site {
        self.graph.nodes[id].site
    }

    fn may_charge(&self, call: &Call) -> bool {
        self.live.contains(&self.site(call.node).function)
            && (call.charges || !call.runs.is_disjoint(&self.charging))
    }

    fn report(&mut self, reason: Reason, id: Id) {
        let site = self.site(id);
        if self.live.contains(&site.function) {
            self.found.insert(Suspect::new(reason, site.line));
        }
    }

    /// Demands that a statement has run. Nobody knows that of a branch in a helper module.
    fn demand(&mut self, reason: Reason, site: Site) {
        if self.live.contains(&site.function) && (!site.is_in_helper || site.is_in_branch) {
            let reason = if site.is_in_helper { Reason::Unseen } else { reason };
            self.found.insert(Suspect::new(reason, site.statement_line));
        }
    }

    fn writes_in(&self, slice: &BTreeSet<Id>) -> Vec<&'g Write> {
        let is_inside = |it: &&Write| slice.contains(&it.node) && slice.contains(&it.target);
        self.graph.writes.iter().filter(is_inside).filter(|it| it.how != How::Passes).collect()
    }

    /// Tells whether a write outlasts the call of its function.
    fn is_shared(&self, write: &Write) -> bool {
        write.how == How::Stores
            || self.site(write.target).function != self.site(write.node).function
    }

    /// Tells whether a write is part of the making of a module or an object.
    fn is_initial(&self, write: &Write) -> bool {
        let function = self.site(write.node).function;
        let is_it = |name| {
            let all = self.graph.symbols.get(&(ATTRIBUTES, name));
            all.is_some_and(|it| self.graph.functions_in(*it).contains(&function))
        };
        let is_attribute = self.site(write.target).function == ATTRIBUTES;
        function == 0 || is_attribute && (is_it("__init__") || is_it("__post_init__"))
    }

    /// Demands the writes, and the calls that lead to those of them that outlast a call.
    fn demand_writes(&mut self, reason: Reason, writes: &[&Write]) {
        writes.iter().for_each(|it| self.demand(reason, self.site(it.node)));
        let shared = writes.iter().filter(|it| self.is_shared(it));
        let writers =
            self.graph.with_callers(shared.map(|it| self.site(it.node).function).collect());
        for call in self.graph.calls.iter().filter(|it| !it.runs.is_disjoint(&writers)) {
            self.demand(reason, self.site(call.node));
        }
    }

    /// Reports the conditions in a slice that depend on `things`. With `all`, those that lines show count too.
    fn report_conditions(&mut self, slice: &BTreeSet<Id>, things: Taint, all: bool) {
        for &id in slice {
            let counts = match self.graph.nodes[id].kind {
                Kind::Choice(counts) => counts | taint::TURN,
                Kind::Guard if all => taint::SAMPLED,
                _ => 0,
            };
            if self.graph.nodes[id].taint & counts & things != 0 {
                self.report(Reason::Sampled, id);
            }
        }
    }

    /// Judges what the idempotency keys are made from, and returns it.
    fn keys(&mut self) -> BTreeSet<Id> {
        let mut keys = self.graph.keys.clone();
        for call in self.graph.calls.iter().filter(|it| it.charges) {
            let is_http = is_in("post put request send create create_async", call.name);
            let is_key = |(at, (keyword, _)): &(usize, &(Option<&str>, Id))| {
                *keyword == Some("key") || !is_http && keyword.map_or(*at == 1, |it| it == "*")
            };
            keys.extend(call.arguments.iter().enumerate().filter(is_key).map(|it| it.1.1));
        }
        keys.retain(|it| self.live.contains(&self.site(*it).function));
        let slice = self.graph.slice(&keys);
        for &id in &slice {
            let (node, given) = (&self.graph.nodes[id], self.graph.input_taint(id));
            let varies = match node.kind {
                Kind::Narrowed | Kind::Bounded => !(taint::ORDER | taint::PART),
                Kind::Matched => taint::COUNT | taint::CLOCK,
                _ => 0,
            };
            if node.source & (taint::LOCAL | taint::SETTING | taint::TURN) != 0
                || given & varies != 0
            {
                self.report(Reason::KeyVaries, id);
            } else if node.kind == Kind::Narrowed && given & taint::ORDER != 0 {
                self.report(Reason::KeyCutsOrder, id);
            } else if node.kind == Kind::Reply {
                self.report(Reason::KeyIsStored, id);
            }
        }
        // Each worker has its own memory, and the search gives them few orders to remember.
        for write in self.writes_in(&slice) {
            if self.is_shared(write) && !self.is_initial(write) {
                self.report(Reason::KeyVaries, write.node);
            }
        }
        self.report_conditions(&slice, Taint::MAX, true);
        let behind = self.graph.reach(&keys, true, false);
        self.demand_writes(Reason::FeedsCharge, &self.writes_in(&behind));
        slice
    }

    /// Judges what the requests are made from, and returns their parts.
    fn arguments(&mut self, calls: &[&Call], keys: &BTreeSet<Id>) -> Vec<Id> {
        let (mut addresses, mut parts) = (Vec::new(), vec![self.graph.symbols[&(0, "pay")]]);
        for call in calls {
            parts.push(call.callee);
            for (at, (keyword, value)) in call.arguments.iter().enumerate().filter(|_| call.charges)
            {
                let is_address = *keyword == Some("url") || at == 0 && is_in("post put", call.name);
                if is_address { addresses.push(*value) } else { parts.push(*value) }
            }
        }
        let reach = |roots: &[Id]| self.graph.reach(roots, false, !self.graph.uses_stripe);
        let (of_parts, of_addresses) = (reach(&parts), reach(&addresses));
        self.report_conditions(&of_parts, Taint::MAX, true);
        // Each installation has its own address of the bank.
        self.report_conditions(&of_addresses, !taint::SETTING, true);
        self.demand_writes(Reason::FeedsCharge, &self.writes_in(&(&of_parts | &of_addresses)));
        for &id in (&of_parts | &of_addresses).difference(keys) {
            let is_of_order = self.graph.input_taint(id) & taint::ORDER != 0;
            if self.graph.nodes[id].kind == Kind::Narrowed && is_of_order {
                self.report(Reason::Sampled, id);
            }
        }
        [parts, addresses].concat()
    }

    /// Judges the conditions around the calls that may charge, and returns them.
    fn charges(&mut self, calls: &[&Call]) -> Vec<Id> {
        for call in calls {
            self.demand(Reason::Charges, self.site(call.node));
            let function = self.site(call.node).function;
            let rivals = calls.iter().filter(|it| self.site(it.node).function == function);
            let rivals: Vec<&[Id]> = rivals.map(|it| &it.guards[..]).collect();
            // The search does not try each of several charges after each other one.
            let choosing = self.graph.slice(&call.guards[shared(&rivals)..]);
            self.report_conditions(&choosing, taint::SAMPLED, true);
            let is_inside = |it: &&Id| self.site(**it).statement == self.site(call.node).statement;
            let inside = call.guards.iter().filter(is_inside).copied().collect();
            self.report_conditions(&inside, taint::SAMPLED, false);
        }
        calls.iter().flat_map(|it| &it.guards).copied().collect()
    }

    fn threads(&mut self, roots: &[Id], keys: &BTreeSet<Id>) {
        let graph = self.graph;
        let mut started: BTreeSet<usize> = graph.threads.iter().copied().collect();
        for function in &started {
            self.found
                .insert(Suspect::new(Reason::StartsThread, graph.functions[*function].site.line));
        }
        for call in graph.calls.iter().filter(|it| is_in(THREADS, it.name)) {
            if call.name != "map" || call.receiver.is_some() {
                self.report(Reason::StartsThread, call.node);
                started.extend(&call.runs);
            }
        }
        let threads = graph.with_callees(started);
        let is_in_thread = |id: Id| threads.contains(&graph.nodes[id].site.function);
        let slice = &graph.reach(roots, false, !graph.uses_stripe) | keys;
        let writes = self.writes_in(&slice);
        let threads_charge = !threads.is_disjoint(&self.charging);
        for write in writes.iter().filter(|it| !is_in_thread(it.target)) {
            let is_rewritten = writes.iter().filter(|it| it.target == write.target).count() > 1;
            let is_read_meanwhile = threads_charge && is_rewritten && keys.contains(&write.target);
            if is_in_thread(write.node) && !self.is_initial(write) || is_read_meanwhile {
                self.report(Reason::SharedByThreads, write.node);
            }
        }
    }

    /// Tells whether a write returns a server's reply, or a variable that begins as one or as `False`.
    fn returns_answer(&self, write: &Write) -> bool {
        let nodes = &self.graph.nodes;
        let mut value = write.node;
        while let (Kind::Copy, [only]) = (nodes[value].kind, &nodes[value].inputs[..]) {
            value = *only;
        }
        let first = self.graph.writes.iter().find(|it| it.target == value).unwrap_or(write);
        write.how == How::Returns
            && (first.nothing == Some(false) && first.node != write.node
                || nodes[first.node].taint & taint::STATE != 0)
    }

    /// Judges a branch that fails. A counter or the order's number may keep every later try in it.
    fn refusal(&mut self, first: usize, conditions: &[Id]) {
        const LASTING: Taint = taint::COUNT | taint::PART;
        let graph = self.graph;
        if graph.slice(conditions).iter().any(|it| graph.nodes[*it].taint & LASTING != 0) {
            self.demand(Reason::Refuses, graph.site_of(first));
            self.report_conditions(&conditions.iter().copied().collect(), LASTING, false);
        }
    }

    /// Lists the addresses of the statements that charge, check an answer of the bank, or return one.
    fn asking(&self, calls: &[&Call]) -> BTreeSet<usize> {
        let graph = self.graph;
        let checks = graph.calls.iter().filter(|it| is_in("raise_for_status is_paid", it.name));
        let yields = |write: &Write| {
            let function = &graph.functions[self.site(write.node).function];
            function.is_context && write.target == function.result && write.how == How::Assigns
        };
        let answers = graph.writes.iter().filter(|it| self.returns_answer(it) || yields(it));
        let nodes = calls.iter().copied().chain(checks).map(|it| it.node);
        nodes.chain(answers.map(|it| it.node)).map(|it| self.site(it).statement).collect()
    }

    /// Judges the branches of the functions that stand between the bank and the gateway. Returns the conditions that may lead
    /// around a charge.
    fn branches(&mut self, calls: &[&Call], results: &[Id]) -> Vec<Id> {
        let (graph, asking) = (self.graph, self.asking(calls));
        let conditions = graph.conditions.values().flatten().chain(results);
        let heard = graph.slice(&conditions.copied().collect::<Vec<_>>());
        let is_answer = |id: Id| {
            graph.nodes[id].marks.contains(&Mark::Bank) && graph.nodes[id].taint & taint::STATE != 0
        };
        let mut deciding = Vec::new();
        for number in self.live.clone() {
            let function = &graph.functions[number];
            let checks =
                function.is_context || function.parameters.iter().any(|it| is_answer(it.1));
            let is_entry = results.contains(&function.result) && !function.is_exit;
            if !self.charging.contains(&number) && !is_entry && !checks {
                continue;
            }
            let found =
                branches::find(graph, &asking, function.body, heard.contains(&function.result));
            for statement in found.swallowing {
                self.found.insert(Suspect::new(Reason::Swallows, graph.site_of(statement).line));
            }
            for statement in found.shortcuts {
                self.demand(
                    Reason::Succeeds,
                    Site { is_in_branch: true, ..graph.site_of(statement) },
                );
            }
            self.report_conditions(&found.hidden.into_iter().collect(), taint::SAMPLED, true);
            let sequences = found.sequences.into_iter().collect();
            self.report_conditions(&sequences, taint::SAMPLED & !taint::SETTING, true);
            found.refusals.iter().for_each(|(first, conditions)| self.refusal(*first, conditions));
            deciding.extend(found.deciding);
        }
        deciding
    }

    /// Judges the ways on which `pay` may report success.
    fn successes(&mut self, calls: &[&Call], entries: &[usize]) {
        let graph = self.graph;
        let exits = graph.functions.iter().filter(|it| it.is_exit);
        let results = entries.iter().map(|it| &graph.functions[*it]).chain(exits);
        let results: Vec<Id> = results.map(|it| it.result).collect();
        let deciding = self.branches(calls, &results);
        let roots = [&results[..], &deciding].concat();
        self.report_conditions(&graph.slice(&roots), taint::SAMPLED, false);
        for write in graph.writes.iter().filter(|it| results.contains(&it.target)) {
            let value = &graph.nodes[graph.nodes[write.node].inputs[0]];
            let is_literal = value.inputs.iter().any(|it| graph.literals.contains(it));
            if graph.nodes[write.node].taint & taint::SAMPLED != 0 && !is_literal {
                self.report(Reason::Sampled, write.node);
            }
        }
        let of_results = graph.slice(&results);
        let mut writes = self.writes_in(&graph.reach(&roots, true, false));
        writes.retain(|it| match it.nothing {
            Some(is_none) if it.how == How::Returns => is_none && of_results.contains(&it.target),
            Some(false) => !of_results.contains(&it.target),
            _ => true,
        });
        self.demand_writes(Reason::Succeeds, &writes);
        self.markers(&deciding);
    }

    /// Finds conditions that ask Redis for a part of the order's number, and let `pay` skip the charge.
    fn markers(&mut self, deciding: &[Id]) {
        let graph = self.graph;
        let slice = graph.slice(deciding);
        let reads = graph.calls.iter().filter(|it| {
            slice.contains(&it.node) && is_in("get exists hget hexists sismember getbit", it.name)
        });
        for read in reads {
            let given = read.arguments.iter().fold(0, |all, it| all | graph.nodes[it.1].taint);
            if given & (taint::PART | taint::ORDER) == taint::PART {
                self.report(Reason::MarkerCutsOrder, read.node);
            }
        }
    }
}
