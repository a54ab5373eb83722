//! The judge of a graph, which applies all rules. A rule demands that a line has run, or reports a line for good.

use std::collections::BTreeSet;

use super::graph::{Call, Graph, How, Id, Kind, Site, Write};
use super::taint::{self, Taint};
use super::{Analysis, Cause, File, Reason, Suspect, Suspects, read};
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

pub(super) fn judge(program: &Program, helpers: &[File]) -> Analysis {
    let mut graph = read::read(program, helpers);
    let Some(entries) = graph.link() else {
        return Analysis::new([Suspect::new(Reason::TooLarge, 0)].into(), Vec::new());
    };
    let found = apply_rules(&graph, &entries);
    let chosen = lines_behind_settings(&graph);
    // Other environments are searched only if that can end a doubt, or run a line that must run.
    if let Some(environments) = graph.fix_switches() {
        let left = apply_rules(&graph, &entries);
        let stays = |it: &Suspect| matches!(it.reason(), Reason::Sampled | Reason::KeyVaries);
        if found.difference(&left).any(stays) || left.iter().any(|it| chosen.contains(&it.line())) {
            return Analysis::new(left, environments);
        }
    }
    Analysis::new(found, Vec::new())
}

/// Lists the statements that call or write something under a condition with a setting.
fn lines_behind_settings(graph: &Graph) -> BTreeSet<u32> {
    let calls = graph.calls.iter().map(|it| (it.node, &it.guards));
    let all = calls.chain(graph.writes.iter().map(|it| (it.node, &it.guards)));
    let chosen =
        all.filter(|it| it.1.iter().any(|it| graph.nodes[*it].taint & taint::SETTING != 0));
    chosen.map(|it| graph.nodes[it.0].site.statement_line).collect()
}

fn apply_rules(graph: &Graph, entries: &[usize]) -> Suspects {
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
    judge.raises();
    judge.colliding_names();
    judge.rare_branches();
    judge.successes(&calls, entries);
    judge.indirect_checks(&calls);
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

    /// Tells whether an argument or an option of a call, or one of its fields, depends on one of `things`.
    pub(super) fn is_given(&self, call: &Call, things: Taint) -> bool {
        let mut all = call.arguments.iter().map(|it| &it.1).chain(&call.options);
        all.any(|it| {
            self.has(*it, things)
                || self.graph.fields_in(*it).iter().any(|it| self.has(*it, things))
        })
    }

    fn may_charge(&self, call: &Call) -> bool {
        self.live.contains(&self.site(call.node).function)
            && (call.charges || !call.runs.is_disjoint(&self.charging))
    }

    pub(super) fn report(&mut self, reason: Reason, id: Id) {
        let site = self.site(id);
        if self.live.contains(&site.function) {
            let counts = if reason == Reason::KeyVaries { !taint::PART } else { Taint::MAX };
            let things = self.graph.nodes[id].taint & counts;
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
}
