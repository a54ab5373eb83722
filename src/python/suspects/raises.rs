//! Judges the expressions that may raise for some orders, dates or counts, although they ran for those of the search.

use super::Reason;
use super::graph::{Call, How, Id, Kind, Mark, Node, Write};
use super::judge::Judge;
use super::taint;
use super::vocabulary::{
    COLLECTIONS, DRAINS, HAVE_RANGE, NEED_DEFAULT, PARSERS, TOTAL, WHOLE, WRAPPERS, is_in,
};
use super::waits::UNBOUNDED;

impl Judge<'_, '_> {
    pub(super) fn raises(&mut self) {
        let graph = self.graph;
        let partial = graph.partial.iter().filter(|it| self.has(**it, taint::LASTING));
        let fragile =
            graph.fragile.iter().filter(|it| self.has(**it, taint::PART | taint::CALENDAR));
        let unpacked = graph.spread_out.iter().filter(|it| self.has_varying_length(**it));
        let nesting = graph
            .writes
            .iter()
            .filter(|it| self.may_nest(it) || self.may_chain(it) || self.may_overflow(it))
            .map(|it| &it.node);
        let endless = graph.endless.iter().filter(|it| self.has(**it, taint::PART));
        let deep = graph.calls.iter().filter(|it| self.may_recur_deeply(it)).map(|it| &it.node);
        let huge = graph.products.iter().filter(|it| self.multiplies_itself(**it));
        let all = partial.chain(fragile).chain(unpacked).chain(nesting).chain(endless).chain(deep);
        all.chain(huge)
            .copied()
            .collect::<Vec<_>>()
            .into_iter()
            .for_each(|it| self.report(Reason::MayRaise, it));
    }

    /// Tells whether a product feeds itself from order to order, with no `min` or remainder to stop it.
    fn multiplies_itself(&self, product: Id) -> bool {
        let graph = self.graph;
        let hands_on = |from: Id, _| {
            use Kind::{Collection, Copy, Extra, Field, Item, Piece, Symbol};
            matches!(
                graph.nodes[from].kind,
                Symbol | Copy | Item | Piece | Field | Extra | Collection
            ) || graph.sequences.contains(&from)
        };
        graph.nodes[product].source & taint::COUNT != 0
            && graph.follow(&graph.nodes[product].inputs, hands_on).contains(&product)
    }

    /// Tells whether a call adds a multiple of the order's number to a counter of Redis, which has 63 bits.
    fn adds_order(&self, call: &Call) -> bool {
        let amount = call.arguments.get(if call.name == "hincrby" { 2 } else { 1 });
        is_in("incr incrby decr decrby hincrby", call.name)
            && amount.is_some_and(|it| self.has(it.1, taint::PART))
    }

    /// Tells whether a function calls itself with something of the order, the date or a count.
    fn may_recur_deeply(&self, call: &Call) -> bool {
        self.is_given(call, taint::LASTING)
            && self.graph.with_callees(call.runs.clone()).contains(&self.site(call.node).function)
    }

    /// Tells whether the number of a sequence's items may depend on the order, the date or a count.
    fn has_varying_length(&self, sequence: Id) -> bool {
        let graph = self.graph;
        let hands_on = |it: Id| {
            use Kind::{Collection, Copy, Item, Piece, Symbol};
            matches!(graph.nodes[it].kind, Symbol | Copy | Item | Piece | Collection)
        };
        let results = |names: &str| -> Vec<Id> {
            graph.calls.iter().filter(|it| is_in(names, it.name)).map(|it| it.node).collect()
        };
        let (triples, pairs) = (results("partition rpartition"), results("items enumerate zip"));
        let itself = graph.copies(&[sequence]);
        let is_fixed = |it: &Id| {
            graph.tuples.contains_key(it)
                || triples.contains(it)
                || pairs.contains(it) && !itself.contains(it)
        };
        let from = graph.follow(&[sequence], |from, to| hands_on(from) && !is_fixed(&to));
        from.iter().filter(|it| !hands_on(**it)).any(|it| match graph.nodes[*it].kind {
            Kind::Computed => itself.contains(it) && self.has(*it, taint::ORDER | taint::LASTING),
            Kind::Owner | Kind::Control => false,
            _ => self.has(*it, taint::LASTING),
        })
    }

    /// Tells whether a call is given a part of the order's number, and not the result of a division alone.
    fn reads_cut_text(&self, call: &Call) -> bool {
        let graph = self.graph;
        let given: Vec<Id> = call.arguments.iter().map(|it| it.1).chain(call.receiver).collect();
        let is_cut = |it: &Id| graph.cuts_order(*it) && !graph.sums.contains(it);
        graph.slice(&given).iter().any(is_cut)
    }

    /// Tells whether a call picks a value by the order or the date. What comes next may fail on one that the search has not seen.
    fn picks_value(&self, call: &Call) -> bool {
        let is_remote = |it: &Mark| matches!(it, Mark::Redis | Mark::Bank);
        let chooses = |it: &(Option<&str>, Id)| {
            (it.0 == Some("index") || it.0 == Some("key") && is_in(NEED_DEFAULT, call.name))
                && self.has(it.1, taint::PART | taint::CALENDAR)
        };
        call.arguments.iter().any(chooses)
            && !self.graph.nodes[call.callee].marks.iter().any(is_remote)
    }

    /// Tells whether a write may wrap a function or a client once more with each order, until the stack is full.
    fn may_nest(&self, write: &Write) -> bool {
        let (graph, node) = (self.graph, &self.graph.nodes[write.node]);
        let is_read = |it: &Node| {
            it.site.statement == node.site.statement && it.inputs.contains(&write.target)
        };
        let is_function = |it: &Mark| matches!(it, Mark::Function(_) | Mark::Charge);
        let wraps = |call: &Call| {
            let given: Vec<Id> = call.arguments.iter().map(|it| it.1).collect();
            call.runs.is_empty()
                && ![TOTAL, WHOLE, WRAPPERS, COLLECTIONS].iter().any(|it| is_in(it, call.name))
                && graph.copies(&[write.node]).contains(&call.node)
                && graph.copies(&given).contains(&write.target)
        };
        write.how == How::Assigns
            && graph.is_memory(write)
            && (node.marks.iter().any(is_function)
                || !node.marks.is_empty() && graph.nodes.iter().any(is_read)
                || graph.calls.iter().any(wraps))
    }

    /// Tells whether a write may put what is remembered into a new collection or object, one level deeper with each order.
    fn may_chain(&self, write: &Write) -> bool {
        let graph = self.graph;
        let keeps = |from: Id, _| {
            use Kind::{Collection, Copy, Extra, Field, Item, Piece, Symbol};
            match graph.nodes[from].kind {
                // A loop takes the items out again.
                Piece => graph.items.iter().any(|it| it.0 == from),
                kind => matches!(kind, Symbol | Copy | Item | Field | Extra | Collection),
            }
        };
        let contents = |id: &Id| match graph.nodes[*id].kind {
            Kind::Collection if graph.writes.iter().all(|it| it.node != *id) => vec![*id],
            _ => graph.fields_in(*id),
        };
        if write.how == How::Stores || !graph.is_memory(write) {
            return false;
        }
        let made: Vec<Id> = graph.follow(&[write.node], keeps).iter().flat_map(contents).collect();
        let inside: Vec<Id> = made.iter().flat_map(|it| graph.nodes[*it].inputs.clone()).collect();
        graph.follow(&inside, keeps).contains(&write.target)
    }

    /// Tells whether a write puts an order or a count into something that takes only small numbers, such as a `bytearray`.
    fn may_overflow(&self, write: &Write) -> bool {
        let graph = self.graph;
        let mut makers = graph.calls.iter().filter(|it| is_in(HAVE_RANGE, it.name));
        write.how == How::Mutates
            && self.has(write.node, taint::ORDER | taint::LASTING)
            && makers.any(|it| graph.copies(&[write.target]).contains(&it.node))
    }

    /// Tells whether a library may refuse its arguments for some orders or dates, or once something is used up.
    pub(super) fn may_fail_some_day(&self, call: &Call) -> bool {
        let graph = self.graph;
        let drained = match (call.receiver, &call.arguments[..]) {
            (Some(all), []) | (None, &[(_, all)]) if is_in(DRAINS, call.name) => Some(all),
            _ => None,
        };
        let mut results = graph.nodes[call.node].inputs.iter();
        let result = results.find(|it| graph.nodes[**it].kind == Kind::Narrowed);
        // Loggers and exceptions take any value.
        let takes_any = self.has(call.callee, taint::UNKNOWN)
            || call.name.ends_with("Error")
            || is_in(TOTAL, call.name)
                && !(is_in(NEED_DEFAULT, call.name) && call.arguments.len() == 1);
        let is_text = call.name == "replace" && !self.has(call.callee, taint::CLOCK);
        let is_picky = |it: &Id| self.has(*it, taint::PART) || self.is_given(call, taint::CALENDAR);
        // What is left until a remembered time becomes negative.
        let runs_out = |it: Id| self.has(it, taint::CLOCK) && self.has(it, taint::STORED);
        call.options.iter().any(|it| self.has(*it, UNBOUNDED) || runs_out(*it))
            || is_in(PARSERS, call.name)
                && self.has(call.node, taint::PART)
                && self.reads_cut_text(call)
            || self.picks_value(call)
            || self.adds_order(call)
            || is_in(HAVE_RANGE, call.name) && self.has(call.node, taint::COUNT)
            || result.is_some_and(is_picky) && !takes_any && !is_text
            || call.options.iter().any(|it| self.may_grow(*it))
            || drained.is_some_and(|it| {
                self.outlives_call(&graph.slice(&[it]), |it| graph.nodes[it].kind != Kind::Symbol)
            })
    }
}
