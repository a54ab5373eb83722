//! Judges the questions to servers, and the markers, for which `pay` may report success without a charge.

use std::collections::BTreeSet;

use super::Reason;
use super::graph::{Call, How, Id, Kind, Mark, Write};
use super::judge::Judge;
use super::store::Subject;
use super::taint;
use super::vocabulary::{STORE_NOTHING, WRITERS_BY_TYPE, is_in};

impl Judge<'_, '_> {
    /// Judges the questions and the writes in `deciding`, which is all that decides on success.
    pub(super) fn markers(&mut self, deciding: &BTreeSet<Id>) {
        let graph = self.graph;
        let has_reply = |call: &Call| {
            graph.nodes[call.node].inputs.iter().any(|it| graph.nodes[*it].kind == Kind::Reply)
        };
        let is_question = |it: &&Call| {
            // The way from a request to the methods of its answer is not in `deciding`.
            let asks_bank = graph.nodes[it.callee].marks.contains(&Mark::Bank) && !it.is_notice;
            it.name == "is_paid"
                || (asks_bank || deciding.contains(&it.node)) && has_reply(it) && !it.charges
        };
        let questions: Vec<&Call> = graph.calls.iter().filter(is_question).collect();
        questions.iter().for_each(|it| self.question(it));
        let writes = self.writes_in(deciding);
        // Beside another memory, a key that has expired tells how much time has passed.
        let tells_time = self.has_several_memories(&questions, &writes);
        let keeps_orders = |target: Id| {
            let mut all = writes.iter().filter(|it| it.target == target && it.how == How::Mutates);
            all.any(|it| self.has(it.node, taint::ORDER))
        };
        let seeds = writes.iter().filter(|it| keeps_orders(it.target) && self.has_numbers(it));
        let seeds: Vec<Id> = seeds.map(|it| it.node).collect();
        seeds.into_iter().for_each(|it| self.report(Reason::Remembers, it));
        for write in writes {
            match write.how {
                How::Stores | How::Mutates if self.has(write.node, taint::HEX) => {
                    self.report(Reason::CutsOrder, write.node)
                }
                How::Stores if self.has(write.node, taint::PART) => {
                    self.report(Reason::CutsOrder, write.node)
                }
                How::Stores if tells_time && self.has(write.node, taint::UNSTEADY) => {
                    self.report(Reason::Sampled, write.node);
                }
                How::Assigns if graph.is_memory(write) => {
                    self.report(Reason::Remembers, write.node)
                }
                How::Mutates if graph.is_memory(write) && !self.has(write.node, taint::ORDER) => {
                    self.report(Reason::Remembers, write.node);
                }
                _ => {}
            }
        }
    }

    /// Reports the writes to a key that may have the name of another order's lock, marker or counter, or that of a key
    /// of another type.
    pub(super) fn colliding_names(&mut self) {
        let graph = self.graph;
        let commands =
            graph.calls.iter().filter(|it| !it.arguments.is_empty() && it.receiver.is_some());
        let commands = commands.filter(|it| !it.name.starts_with("eval"));
        let named: Vec<_> =
            commands.filter_map(|it| Some((it, graph.subjects.get(&it.node)?))).collect();
        let name_has = |call: &Call, things| {
            let parts = if call.name.starts_with('h') { 2 } else { 1 };
            call.arguments.iter().take(parts).any(|it| self.has(it.1, things))
        };
        let type_of = |call: &Call| WRITERS_BY_TYPE.iter().position(|it| is_in(it, call.name));
        let collides = |call: &Call, subject: &Subject| {
            let is_of_order = name_has(call, taint::ORDER);
            let varies = !is_of_order && name_has(call, taint::SAMPLED & !taint::SETTING);
            let has_other_type = |other: &Call| {
                type_of(call).zip(type_of(other)).is_some_and(|(one, other)| one != other)
                    && name_has(other, taint::LASTING)
            };
            named
                .iter()
                .filter(|it| name_has(it.0, taint::ORDER) || has_other_type(it.0))
                .any(|(_, other)| subject.may_be_name_of(other, varies))
        };
        let writers =
            named.iter().filter(|it| it.0.name == "lock" || !is_in(STORE_NOTHING, it.0.name));
        let found: Vec<Id> =
            writers.filter(|it| collides(it.0, it.1)).map(|it| it.0.node).collect();
        found.into_iter().for_each(|it| self.report(Reason::Remembers, it));
    }

    /// Tells whether a write puts numbers into a collection before any order has come.
    fn has_numbers(&self, write: &Write) -> bool {
        let graph = self.graph;
        let arguments = graph.calls.iter().flat_map(|it| &it.arguments);
        let sizes: Vec<Id> = arguments.filter(|it| it.0 == Some("maxlen")).map(|it| it.1).collect();
        let is_content = |id: Id| !sizes.contains(&id) && graph.nodes[id].kind != Kind::Extra;
        !graph.is_memory(write)
            && write.how != How::Stores
            && !self.has(write.node, taint::ORDER)
            && graph
                .follow(&[write.node], |_, to| is_content(to))
                .iter()
                .any(|it| graph.numerals.contains_key(it))
    }

    fn question(&mut self, call: &Call) {
        let graph = self.graph;
        let written = call.arguments.iter().filter(|it| it.0 != Some("index"));
        let given: Vec<Id> = written.map(|it| it.1).collect();
        // The bank reads any number in a name as the order's.
        let is_name = |it: Id| {
            graph.nodes[it].kind == Kind::Beside && graph.subjects.contains_key(&call.node)
        };
        let beside: Vec<Id> = graph.slice(&given).into_iter().filter(|it| is_name(*it)).collect();
        let (all, telling) = (graph.slice(&beside), graph.follow(&given, |_, to| !is_name(to)));
        let cuts = |it: &Id| graph.cuts_order(*it) && (telling.contains(it) || !all.contains(it));
        let cut = graph.reach(&given, false, true).into_iter().find(cuts);
        if let Some(cut) = cut.or(self.is_given(call, taint::HEX).then_some(call.node)) {
            self.report(Reason::CutsOrder, cut);
        }
        // Without a key, a question that is left out costs a second charge.
        if !self.has_key {
            self.report_conditions(&graph.slice(&call.guards), taint::SAMPLED, true);
        }
        let Some(read) = graph.subjects.get(&call.node).filter(|_| !given.is_empty()) else {
            return;
        };
        let is_of_all_orders = is_in("get exists hget hexists sismember lpop rpop", call.name)
            && !self.is_given(call, taint::ORDER);
        let stores = graph.calls.iter().filter(|it| it.name.contains("set") || it.name == "sadd");
        let mut stored = stores.filter_map(|it| graph.subjects.get(&it.node));
        // `f"paid:{order}{part}"` may be the name of another order.
        let has_varying_digits = |id: &Id| {
            let numbers =
                graph.copies(&[*id]).into_iter().filter(|it| graph.numerals.contains_key(it));
            let makers: BTreeSet<Id> = graph.makers(&[*id]).into_iter().chain(numbers).collect();
            graph.nodes[*id].kind == Kind::Symbol
                && !self.has(*id, taint::ORDER)
                && (makers.len() > 1
                    || makers.iter().any(|it| graph.nodes[*it].kind == Kind::Piece))
                && graph.slice(&[*id]).iter().any(|it| graph.numerals.contains_key(it))
        };
        let may_run_on = graph
            .follow(&given[..1], |from, to| !is_name(to) && graph.nodes[from].kind != Kind::Owner)
            .iter()
            .any(has_varying_digits);
        if is_of_all_orders || may_run_on || stored.any(|it| it.may_confuse_orders(read)) {
            self.report(Reason::Remembers, call.node);
        }
    }

    fn has_several_memories(&self, questions: &[&Call], writes: &[&Write]) -> bool {
        let reads = questions.iter().filter(|it| !it.arguments.is_empty());
        let subjects: Vec<_> = reads.filter_map(|it| self.graph.subjects.get(&it.node)).collect();
        subjects.iter().any(|one| subjects.iter().any(|other| !one.may_share_key(other)))
            || writes.iter().any(|it| it.how != How::Stores && self.graph.is_memory(it))
    }
}
