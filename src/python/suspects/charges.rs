//! Judges the charges: their keys, their other arguments, the conditions around them, and the threads beside them.

use std::collections::BTreeSet;

use super::graph::{Call, How, Id, Kind, Mark, shared};
use super::judge::Judge;
use super::taint::{self, Taint};
use super::vocabulary::{CLIENTS, THREADS, is_in};
use super::{Reason, Suspect};

impl Judge<'_, '_> {
    /// Judges what the idempotency keys are made from, and returns it.
    pub(super) fn keys(&mut self) -> BTreeSet<Id> {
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
        // Two texts may agree for the orders of the search, and differ in a part of another's number.
        let is_one_text = graph.makers(&keys).len() == 1;
        let telling =
            graph.follow(&keys, |_, to| !is_one_text || graph.nodes[to].kind != Kind::Beside);
        let stores = self
            .writes_in(&slice)
            .iter()
            .filter(|it| it.how == How::Stores)
            .map(|it| it.node)
            .collect::<Vec<_>>();
        for &id in &slice {
            let reason = match graph.brings(id) & taint::VARYING {
                0 if graph.cuts_order(id) && telling.contains(&id) => Reason::CutsOrder,
                0 if graph.nodes[id].source & taint::PREFIX != 0 => Reason::SharesSetting,
                0 => continue,
                taint::UNKNOWN => Reason::Unknown,
                taint::UNSTEADY if stores == [id] => Reason::KeyExpires,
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
    pub(super) fn arguments(&mut self, calls: &[&Call], keys: &BTreeSet<Id>) -> Vec<Id> {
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
        let graph = self.graph;
        let asks = |it: &&Call| !it.charges && graph.nodes[it.callee].marks.contains(&Mark::Bank);
        let questions = graph.calls.iter().filter(asks).flat_map(|it| &it.arguments);
        let asked = graph.reach(&questions.map(|it| it.1).collect::<Vec<_>>(), false, true);
        for call in self.graph.calls.iter().filter(|it| sent.contains(&it.node)) {
            let Some(subject) = self.graph.subjects.get(&call.node) else { continue };
            let is_of_all_orders =
                self.has(call.node, taint::COUNT) && !self.is_given(call, taint::ORDER);
            // A charge that raises the bank's fence also pays its order. A question does not.
            if is_of_all_orders && asked.contains(&call.node) {
                let is_command =
                    |it: &&Call| graph.subjects.contains_key(&it.node) && !is_in(CLIENTS, it.name);
                let reason = match graph.calls.iter().filter(is_command).count() {
                    1 => Reason::LoneCounterRestarts,
                    _ => Reason::CounterRestarts,
                };
                self.report(reason, call.node);
            }
            if self.has(call.node, taint::UNKNOWN) && !subject.is_plain_script() {
                self.report(Reason::Unknown, call.node);
            }
        }
    }

    /// Judges the conditions around the calls that may charge, and returns them.
    pub(super) fn charges(&mut self, calls: &[&Call]) -> Vec<Id> {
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

    /// Judges the threads, and what they share with `roots` and `keys`.
    pub(super) fn threads(&mut self, roots: &[Id], keys: &BTreeSet<Id>) {
        let graph = self.graph;
        let mut started: BTreeSet<usize> = graph.threads.iter().copied().collect();
        for function in &started {
            self.found
                .insert(Suspect::new(Reason::StartsThread, graph.functions[*function].site.line));
        }
        for call in graph.calls.iter().filter(|it| is_in(THREADS, it.name)) {
            // A pool's `submit` or `map` gets a function. The user's own method of that name need not.
            let gets_work = call.arguments.iter().any(|it| graph.callables(it.1).next().is_some());
            let is_own = graph.defined.contains(call.name) && !gets_work;
            if !is_own && (call.name != "map" || call.receiver.is_some()) {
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
            if is_in_thread(write.node) && graph.outlasts_function(write) || is_read_meanwhile {
                self.report(Reason::SharedByThreads, write.node);
            }
        }
    }
}
