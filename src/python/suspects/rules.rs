//! Judges a graph: which lines must have run, and which depend on values that a search only samples.

use std::collections::BTreeSet;

use super::graph::{Call, Graph, How, Id, Kind, Site, Write, shared};
use super::taint::{self, Taint};
use super::vocabulary::{THREADS, is_in};
use super::{Cause, File, Reason, Suspect, Suspects, read};
use crate::python::program::Program;

pub(super) struct Judge<'g, 'p> {
    pub graph: &'g Graph<'p>,
    /// The functions that may run.
    pub live: BTreeSet<usize>,
    /// The functions that may charge.
    pub charging: BTreeSet<usize>,
    /// Whether a value is known to be an idempotency key.
    pub has_key: bool,
    pub found: Suspects,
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
    let mut judge = Judge { graph, live, charging, has_key: false, found: Suspects::new() };
    let calls: Vec<&Call> = graph.calls.iter().filter(|it| judge.may_charge(it)).collect();
    let keys = judge.keys();
    let sent = judge.arguments(&calls, &keys);
    let guards = judge.charges(&calls);
    judge.threads(&[&sent[..], &guards].concat(), &keys);
    judge.waits();
    judge.successes(&calls, &entries);
    graph.loaders.iter().for_each(|it| judge.report(Reason::Unseen, *it));
    if let (true, Some(pay)) = (calls.is_empty(), entries.first()) {
        judge.found.insert(Suspect::new(Reason::Unseen, graph.functions[*pay].site.line));
    }
    judge.found
}

impl<'g> Judge<'g, '_> {
    pub(super) fn site(&self, id: Id) -> Site {
        self.graph.nodes[id].site
    }

    pub(super) fn has(&self, id: Id, things: Taint) -> bool {
        self.graph.nodes[id].taint & things != 0
    }

    /// Tells whether an argument or an option of a call depends on one of `things`.
    pub(super) fn is_given(&self, call: &Call, things: Taint) -> bool {
        let mut all = call.arguments.iter().map(|it| &it.1).chain(&call.options);
        all.any(|it| self.graph.nodes[*it].taint & things != 0)
    }

    fn may_charge(&self, call: &Call) -> bool {
        self.live.contains(&self.site(call.node).function)
            && (call.charges || !call.runs.is_disjoint(&self.charging))
    }

    pub(super) fn report(&mut self, reason: Reason, id: Id) {
        let site = self.site(id);
        if self.live.contains(&site.function) {
            let things = self.graph.nodes[id].taint;
            let is_unknown = reason == Reason::Sampled && things & taint::SAMPLED == taint::UNKNOWN;
            let suspect =
                Suspect::new(if is_unknown { Reason::Unknown } else { reason }, site.line);
            self.found.insert(suspect.because_of(Cause::of(things)));
        }
    }

    /// Demands that a statement has run. Nobody knows that of a branch in a helper module.
    pub(super) fn demand(&mut self, reason: Reason, site: Site) {
        if self.live.contains(&site.function) && (!site.is_in_helper || site.is_in_branch) {
            let reason = if site.is_in_helper { Reason::Unseen } else { reason };
            self.found.insert(Suspect::new(reason, site.statement_line));
        }
    }

    pub(super) fn writes_in(&self, slice: &BTreeSet<Id>) -> Vec<&'g Write> {
        let is_inside = |it: &&Write| slice.contains(&it.node) && slice.contains(&it.target);
        self.graph.writes.iter().filter(is_inside).filter(|it| it.how != How::Passes).collect()
    }

    /// Demands the writes, and the calls that lead to those of them that outlast a call.
    pub(super) fn demand_writes(&mut self, reason: Reason, writes: &[&Write]) {
        writes.iter().for_each(|it| self.demand(reason, self.site(it.node)));
        let shared = writes.iter().filter(|it| self.graph.is_shared(it));
        let writers =
            self.graph.with_callers(shared.map(|it| self.site(it.node).function).collect());
        for call in self.graph.calls.iter().filter(|it| !it.runs.is_disjoint(&writers)) {
            self.demand(reason, self.site(call.node));
        }
    }

    /// Reports the conditions in a slice that depend on `things`. With `all`, those that lines show count too.
    pub(super) fn report_conditions(&mut self, slice: &BTreeSet<Id>, things: Taint, all: bool) {
        for &id in slice {
            let counts = match self.graph.nodes[id].kind {
                Kind::Choice(counts) => counts | taint::TURN | taint::VERDICT,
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
        let graph = self.graph;
        self.has_key = !keys.is_empty();
        let slice = graph.follow(&keys, |_, _| true);
        if let (true, Some(charge)) = (keys.is_empty(), graph.calls.iter().find(|it| it.charges)) {
            self.report(Reason::HidesKey, charge.node);
        }
        for &id in &slice {
            let reason = match graph.brings(id) & taint::VARYING {
                0 if graph.cuts_order(id) => Reason::CutsOrder,
                0 => continue,
                taint::UNKNOWN => Reason::Unknown,
                _ => Reason::KeyVaries,
            };
            self.report(reason, id);
        }
        // Each worker has its own memory, and the search gives them few orders to remember.
        for write in self.writes_in(&slice) {
            if graph.is_memory(write) && write.how != How::Stores {
                self.report(Reason::KeyVaries, write.node);
            }
        }
        self.report_conditions(&slice, Taint::MAX, true);
        let behind = self.graph.reach(&keys, true, false);
        self.demand_writes(Reason::FeedsCharge, &self.writes_in(&behind));
        graph.slice(&keys)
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
            let narrows =
                matches!(self.graph.nodes[id].kind, Kind::Narrowed | Kind::Aspect | Kind::Ordered);
            let wraps = narrows
                && self.graph.input_taint(id) & (taint::CLOCK | taint::COUNT | taint::LOCAL) != 0;
            if wraps || self.graph.cuts_order(id) {
                self.report(Reason::Sampled, id);
            }
        }
        self.commands_in(&of_parts);
        [parts, addresses].concat()
    }

    /// Judges the Redis commands whose replies go to the bank, such as that for a fencing token.
    fn commands_in(&mut self, sent: &BTreeSet<Id>) {
        for call in self.graph.calls.iter().filter(|it| sent.contains(&it.node)) {
            let Some(subject) = self.graph.subjects.get(&call.node) else { continue };
            if self.has(call.node, taint::COUNT) && !self.is_given(call, taint::ORDER) {
                self.report(Reason::CounterRestarts, call.node);
            }
            if self.has(call.node, taint::UNKNOWN) && !subject.is_plain_script() {
                self.report(Reason::Unknown, call.node);
            }
        }
    }

    /// Judges the conditions around the calls that may charge, and returns them.
    fn charges(&mut self, calls: &[&Call]) -> Vec<Id> {
        for call in calls {
            self.demand(Reason::Charges, self.site(call.node));
            // A cache may take two calls with the same arguments for one.
            if !call.charges
                && self.graph.nodes[call.callee].taint & taint::STORED != 0
                && self.is_given(call, taint::PART)
            {
                self.report(Reason::CutsOrder, call.node);
            }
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
            if is_in_thread(write.node) && graph.is_memory(write) || is_read_meanwhile {
                self.report(Reason::SharedByThreads, write.node);
            }
        }
    }
}
