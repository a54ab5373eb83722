//! Connects calls with the functions that they may run, and changes with the variables that show them.

use std::collections::{BTreeMap, BTreeSet};

use super::graph::{Call, Graph, How, Id, Kind, Mark, Site, Write, shared};
use super::taint;
use super::vocabulary::{CONNECTIONS, MUTATORS, REFLECTION, THREADS, is_in};

/// The most nodes and marks together. A payment module has a few thousand.
pub(super) const MOST_WORK: usize = 150_000;

impl Graph<'_> {
    /// Completes the graph. Returns the functions that the gateway calls, or `None` if the program is too large.
    pub(super) fn link(&mut self) -> Option<Vec<usize>> {
        let mut bound = BTreeSet::new();
        loop {
            let before = (self.count_marks(), bound.len());
            self.spread_marks();
            let marks = self.count_marks();
            for call in 0..self.calls.len() {
                if marks + self.nodes.len() > MOST_WORK {
                    return None;
                }
                self.resolve(call, &mut bound);
            }
            if before == (self.count_marks(), bound.len()) {
                break;
            }
        }
        let commands: Vec<_> =
            self.calls.clone().into_iter().filter_map(|it| self.connect_library(it)).collect();
        if commands.len().pow(2) > MOST_WORK {
            return None;
        }
        let pay = self.symbol(0, "pay");
        let entries = self.functions_in(pay);
        for function in entries.iter().map(|it| &self.functions[*it]) {
            let first = function.parameters.iter().map(|it| &it.1).chain(&function.rest).next();
            first.into_iter().for_each(|it| self.nodes[*it].source |= taint::ORDER);
        }
        self.unpacked
            .clone()
            .into_iter()
            .for_each(|(item, at, of)| _ = self.connect_item(item, at, of));
        let mut fields = std::mem::take(&mut self.local_fields);
        fields.retain(|_, it| {
            !self.fields_in(*it).is_empty() && !self.aliases(*it).iter().any(|it| self.lasts(*it))
        });
        self.local_fields = fields;
        self.connect_mutations();
        self.connect_store(&commands);
        self.connect_guards();
        self.classify()?;
        self.spread_taints();
        Some(entries)
    }

    fn count_marks(&self) -> usize {
        self.nodes.iter().map(|it| it.marks.len()).sum()
    }

    fn spread_marks(&mut self) {
        for id in 0..self.nodes.len() {
            let node = &self.nodes[id];
            let passes = |mark: &Mark| match node.kind {
                Kind::Symbol | Kind::Copy | Kind::Collection | Kind::Extra => true,
                Kind::Item | Kind::Piece | Kind::Field => true,
                Kind::Owner => matches!(mark, Mark::Redis | Mark::Pipeline | Mark::Bank),
                // A method of the user may have the name of a flag, such as `paid`.
                Kind::Truth => matches!(mark, Mark::Function(_)),
                _ => false,
            };
            let marks = node.inputs.iter().flat_map(|it| &self.nodes[*it].marks);
            let marks: Vec<Mark> = marks.copied().filter(passes).collect();
            self.nodes[id].marks.extend(marks);
        }
        let joined =
            self.sequences.iter().flat_map(|to| self.nodes[*to].inputs.iter().map(|it| (*it, *to)));
        let stored = self
            .writes
            .iter()
            .filter(|it| it.how == How::Mutates && self.callables(it.node).next().is_some());
        let stored =
            stored.flat_map(|it| self.aliases(it.target).into_iter().map(|to| (it.node, to)));
        for (from, to) in joined.chain(stored).collect::<Vec<_>>() {
            let marks: Vec<Mark> = self.callables(from).collect();
            self.nodes[to].marks.extend(marks);
        }
        for &(id, object, name) in &self.verbs {
            let is_unknown = is_in("charge post", name) && !self.defined.contains(name);
            if is_unknown || self.nodes[object].marks.contains(&Mark::Bank) {
                self.nodes[id].marks.insert(Mark::Charge);
            }
        }
    }

    /// Lists what a call of this value may run.
    pub(super) fn callables(&self, id: Id) -> impl Iterator<Item = Mark> {
        self.nodes[id]
            .marks
            .iter()
            .copied()
            .filter(|it| matches!(it, Mark::Function(_) | Mark::Charge))
    }

    fn resolve(&mut self, number: usize, bound: &mut BTreeSet<(usize, usize)>) {
        let call = self.calls[number].clone();
        let callee = self.nodes[call.callee].marks.clone();
        // A reply of Redis is no client, but a pipeline's commands return the pipeline.
        let is_client = call.receiver.is_none()
            || is_in(CONNECTIONS, call.name)
            || callee.contains(&Mark::Pipeline) && call.name != "execute";
        let is_given = |it: &Mark| {
            *it == Mark::Bank || is_client && matches!(it, Mark::Redis | Mark::Pipeline)
        };
        let mut gives: Vec<Mark> = callee.iter().copied().filter(is_given).collect();
        gives.extend(
            (call.name == "pipeline" && callee.contains(&Mark::Redis)).then_some(Mark::Pipeline),
        );
        let mut charges = callee.contains(&Mark::Charge);
        let mut runs: Vec<_> =
            self.functions_in(call.callee).into_iter().map(|it| (it, true)).collect();
        if is_in(REFLECTION, call.name) {
            gives.extend((1..self.functions.len()).map(Mark::Function).chain([Mark::Charge]));
        } else if !self.defined.contains(call.name) && (call.is_decorator || call.name != "wraps") {
            // A library may call the functions that it gets, or hand them back.
            for (_, argument) in &call.arguments {
                gives.extend(self.callables(*argument).filter(|_| !is_in(THREADS, call.name)));
                if !call.is_decorator && runs.iter().all(|it| !it.1) {
                    charges |= self.nodes[*argument].marks.contains(&Mark::Charge);
                    runs.extend(self.functions_in(*argument).into_iter().map(|it| (it, false)));
                }
            }
            if let (Some(all), "get" | "pop" | "values" | "items") = (call.receiver, call.name) {
                gives.extend(self.nodes[all].marks.iter().filter(|it| **it != Mark::Redis));
            }
            if let (Some(all), true) = (call.receiver, is_in(MUTATORS, call.name)) {
                let given =
                    gives.iter().filter(|it| matches!(it, Mark::Function(_) | Mark::Charge));
                for symbol in self.aliases(all) {
                    self.nodes[symbol].marks.extend(given.clone());
                }
            }
        }
        self.nodes[call.node].marks.extend(gives);
        self.calls[number].charges |= charges && !call.is_notice;
        for (function, is_direct) in runs {
            if bound.insert((number, function)) {
                self.pass(&call, function, is_direct);
                let implied = self.functions[function].implied.iter().copied();
                self.calls[number].runs.extend(implied.chain([function]));
            }
        }
    }

    /// Gives a call's arguments to a function. A library that calls it back may pass any argument as any parameter.
    fn pass(&mut self, call: &Call, function: usize, is_direct: bool) {
        let function = &self.functions[function];
        let mut pairs: Vec<(Id, Id)> = function.receiver.zip(call.receiver).into_iter().collect();
        let all = function.parameters.iter().map(|it| it.1).chain(function.rest.iter().copied());
        let skipped = usize::from(call.passes_self && function.receiver.is_some());
        for (at, &(keyword, value)) in call.arguments.iter().skip(skipped).enumerate() {
            let named = function.parameters.iter().find(|it| Some(it.0) == keyword);
            let placed = function.parameters.get(at).filter(|_| keyword.is_none() && is_direct);
            match named.or(placed) {
                Some((_, parameter)) => pairs.push((*parameter, value)),
                None if !is_direct && !self.functions_in(value).is_empty() => {}
                None if keyword == Some("*") || !is_direct => {
                    pairs.extend(all.clone().map(|it| (it, value)));
                }
                None => pairs.extend(function.rest.iter().map(|it| (*it, value))),
            }
        }
        let (result, site) = (function.result, self.nodes[call.node].site);
        if let ("transaction", Some(&(_, pipeline))) = (call.name, function.parameters.first()) {
            self.nodes[pipeline].marks.extend([Mark::Redis, Mark::Pipeline]);
        }
        self.nodes[call.node].inputs.push(result);
        let rest = function.rest.clone();
        for (parameter, value) in pairs {
            let value = if rest.contains(&parameter) {
                self.add(Kind::Collection, vec![value], site)
            } else {
                value
            };
            self.write(parameter, value, How::Passes, site, &call.guards);
        }
    }

    /// Makes an item of a call's result depend only on its own place, if the user's function always returns such a tuple.
    fn connect_item(&mut self, item: Id, at: usize, of: usize) -> Option<()> {
        let first = |id: Id| self.nodes[id].inputs.first().copied();
        let node = first(first(item)?)?;
        let callee = self.calls.iter().find(|it| it.node == node)?.callee;
        let [function] = self.functions_in(callee)[..] else { return None };
        let result = self.functions[function].result;
        let returns = self.writes.iter().filter(|it| it.target == result && it.nothing.is_none());
        let item_of = |write: &Write| {
            let tuple = first(first(write.node)?)?;
            let items =
                self.tuples.get(&tuple).filter(|it| write.how == How::Returns && it.len() == of)?;
            let is_false = items[at].as_boolean_literal_expr().is_some_and(|it| !it.value);
            Some((
                self.nodes[tuple].inputs[at],
                Write { nothing: is_false.then_some(false), ..write.clone() },
            ))
        };
        let items = returns.map(item_of).collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())?;
        let part = self.add(Kind::Symbol, Vec::new(), self.nodes[result].site);
        self.lasting.extend(self.lasting.contains(&result).then_some(part));
        for (value, write) in items {
            self.write(part, value, How::Returns, self.nodes[write.node].site, &write.guards);
            self.writes.last_mut()?.nothing = write.nothing;
        }
        (self.nodes[item].kind, self.nodes[item].inputs) = (Kind::Copy, vec![part, callee]);
        Some(())
    }

    /// Lists the symbols that may hold an object, or something that contains it.
    fn aliases(&self, object: Id) -> Vec<Id> {
        let (mut todo, mut seen) = (vec![object], BTreeSet::new());
        while let Some(id) = todo.pop() {
            let node = &self.nodes[id];
            // A collection is a new object, and what is in it does not change with it.
            let inputs = match node.kind {
                _ if node.marks.contains(&Mark::Callee) => continue,
                // A field of the user's object has a symbol of its own.
                Kind::Owner if node.inputs.iter().all(|it| !self.fields_in(*it).is_empty()) => {
                    continue;
                }
                Kind::Symbol | Kind::Copy | Kind::Owner => &node.inputs[..],
                Kind::Item | Kind::Piece | Kind::Field => &node.inputs[..1],
                _ => continue,
            };
            if seen.insert(id) {
                todo.extend(inputs);
            }
        }
        seen.into_iter().filter(|it| self.nodes[*it].kind == Kind::Symbol).collect()
    }

    /// Lists the symbols that may show a change of an object, and the conditions inside a line that choose the object.
    fn changed_by(&self, object: Id) -> (Vec<Id>, Vec<Id>) {
        use Kind::{Choice, Collection, Copy, Extra, Field, Item, Owner, Piece, Symbol};
        let kind = |id: Id| self.nodes[id].kind;
        let all = self.follow(&[object], |from, _| {
            matches!(kind(from), Symbol | Copy | Owner | Item | Field | Piece | Collection | Extra)
        });
        let choices: Vec<Id> =
            all.iter().copied().filter(|it| matches!(kind(*it), Choice(_))).collect();
        let mut symbols = self.aliases(object);
        // An item may be any collection in its collection.
        let is_item = self.copies(&[object]).iter().any(|it| matches!(kind(*it), Item | Piece));
        let is_candidate = |id: &Id| {
            (is_item || !choices.is_empty())
                && kind(*id) == Symbol
                && !symbols.contains(id)
                && self.makers(&[*id]).iter().any(|it| kind(*it) == Collection)
        };
        let candidates: Vec<Id> = all.into_iter().filter(is_candidate).collect();
        symbols.extend(candidates);
        (symbols, choices)
    }

    fn connect_mutations(&mut self) {
        let (mutations, others): (Vec<Write>, _) =
            std::mem::take(&mut self.writes).into_iter().partition(|it| it.how == How::Mutates);
        self.writes = others;
        let found: Vec<_> = mutations.iter().map(|it| self.changed_by(it.target)).collect();
        for (mut write, (symbols, choices)) in mutations.into_iter().zip(found) {
            write.guards.extend(choices);
            self.nodes[write.node].kind = Kind::Collection;
            self.nodes[write.node].source |= taint::STATE | taint::STORED;
            for target in symbols {
                self.nodes[target].inputs.push(write.node);
                self.writes.push(Write { target, ..write.clone() });
            }
        }
    }

    /// Makes a symbol depend on the conditions that choose between its writes.
    fn connect_guards(&mut self) {
        let mut by_symbol: BTreeMap<Id, Vec<&[Id]>> = BTreeMap::new();
        for write in self.writes.iter().filter(|it| it.how != How::Passes) {
            by_symbol.entry(write.target).or_default().push(&write.guards);
        }
        let mut deciding = Vec::new();
        for (symbol, guards) in by_symbol {
            let common = shared(&guards);
            deciding.push((symbol, guards.iter().flat_map(|it| &it[common..]).copied().collect()));
        }
        for (symbol, guards) in deciding {
            let all = self.add(Kind::Control, guards, Site::default());
            self.nodes[symbol].inputs.push(all);
        }
    }
}
