//! Gives the calls and attributes of libraries their meaning, as the [vocabulary](super::vocabulary) has it.

use std::collections::BTreeSet;

use super::graph::{ATTRIBUTES, Call, Graph, How, Id, Kind, Mark, Node};
use super::link::MOST_WORK;
use super::store::Command;
use super::taint::{self, Taint};
use super::vocabulary::{
    CHARGES, COLLECTIONS, COUNTERS, HARMLESS, KEYS, LISTINGS, MUTATORS, STATUSES, WHOLE,
    WHOLE_ATTRIBUTES, WRAPPERS, is_in, mentions, template_taint,
};

/// Tells what a library's function does with its arguments, and what else its result depends on.
fn meaning(call: &Call) -> (Kind, Taint) {
    match call.name {
        _ if call.narrows => (Kind::Narrowed, 0),
        // Its template decides.
        "format" if call.receiver.is_some() => (Kind::Narrowed, 0),
        "get" | "join" => (Kind::Item, 0),
        "bool" | "any" | "all" | "isinstance" | "isdigit" => (Kind::Truth, 0),
        // Two short texts may have encodings that differ only in case.
        "b64encode" | "urlsafe_b64encode" => (Kind::Head, 0),
        "int" => (Kind::Parsed, 0),
        "dumps" | "urlencode" => (Kind::Copy, taint::TEXT),
        "cache" | "lru_cache" => (Kind::Owner, taint::STORED),
        name if is_in(WRAPPERS, name) => (Kind::Copy, 0),
        name if is_in(WHOLE, name) => (Kind::Computed, 0),
        name if is_in(HARMLESS, name) => (Kind::Owner, 0),
        name if is_in(COLLECTIONS, name) => (Kind::Collection, 0),
        _ => (Kind::Narrowed, 0),
    }
}

impl<'p> Graph<'p> {
    /// Makes a library's result depend on its arguments, and notes what it changes. Returns the call if it goes to Redis.
    pub(super) fn connect_library(&mut self, call: Call<'p>) -> Option<Command<'p>> {
        let (site, marks) = (self.nodes[call.node].site, &self.nodes[call.callee].marks);
        let is_own = !self.functions_in(call.callee).is_empty();
        let is_redis =
            marks.contains(&Mark::Redis) && (!is_in(WHOLE, call.name) || call.name == "time");
        let is_bank = marks.contains(&Mark::Bank);
        let mut arguments =
            self.add(Kind::Copy, call.arguments.iter().map(|it| it.1).collect(), site);
        let (kind, source) = match call.name {
            name if is_redis => (Kind::Reply, if is_in(LISTINGS, name) { 0 } else { taint::TEXT }),
            "is_paid" if is_bank => (Kind::Reply, taint::VERDICT),
            _ if is_bank || call.charges => (Kind::Reply, taint::ANSWER),
            _ if is_own => (Kind::Copy, 0),
            _ => meaning(&call),
        };
        if kind == Kind::Collection {
            arguments = self.add(Kind::Piece, vec![arguments], site);
        }
        let stays_own = is_own && kind == Kind::Copy;
        let inputs = if stays_own { vec![call.callee] } else { vec![call.callee, arguments] };
        for &(_, given) in call.arguments.iter().filter(|_| !stays_own) {
            let fields = self.fields_in(given);
            self.nodes[given].inputs.extend(fields);
        }
        let result = self.add(kind, inputs, site);
        self.nodes[result].source = source;
        let marks = [
            (is_redis, Mark::Redis),
            (is_bank, Mark::Bank),
            (call.charges, Mark::Charge),
            (stays_own, Mark::Callee),
        ];
        self.nodes[result].marks.extend(marks.into_iter().filter(|it| it.0).map(|it| it.1));
        self.nodes[call.node].inputs.push(result);
        if let ("format", Kind::Narrowed, Some(template)) = (call.name, kind, call.receiver) {
            self.formats.push((result, template));
        }
        let changed = match (call.name, call.arguments.first()) {
            ("setattr" | "shuffle" | "heappush", Some(first)) => Some(first.1),
            (name, _) => call.receiver.filter(|_| is_in(MUTATORS, name) && !call.charges),
        };
        let has_own_method = |it: &Id| is_own && !self.fields_in(*it).is_empty();
        if let Some(object) = changed.filter(|it| !is_redis && !has_own_method(it)) {
            self.nodes[arguments].source = self.change(&call, object);
            self.write(object, arguments, How::Mutates, site, &call.guards);
        }
        (is_redis && !is_own).then_some(Command { call, arguments, reply: result })
    }

    /// Tells what an object depends on because a call changes it.
    fn change(&self, call: &Call, object: Id) -> Taint {
        let is_hash = || {
            let makers = self.copies(&[object]);
            self.calls.iter().any(|it| makers.contains(&it.node) && is_in(WHOLE, it.name))
        };
        match call.name {
            // A collection that shrinks may count down.
            name if is_in(COUNTERS, name) => taint::COUNT,
            // Of a text, it takes each letter.
            "update" | "extend" if !is_hash() => taint::UNKNOWN,
            _ => 0,
        }
    }

    /// Settles the kinds and sources that depend on the whole graph. Returns `None` if the program is too large.
    pub(super) fn classify(&mut self) -> Option<()> {
        self.classify_attributes();
        self.connect_fields();
        self.age_early_readings();
        self.find_sets_of_views();
        for (result, template) in self.formats.clone() {
            let added =
                |all: Vec<&str>| all.iter().try_fold(0, |all, it| Some(all | template_taint(it)?));
            if let Some(added) = self.written_out(template).and_then(added) {
                (self.nodes[result].kind, self.nodes[result].source) = (Kind::Computed, added);
            }
        }
        let texts = (0..self.nodes.len()).filter(|it| self.has_order_apart(*it));
        let mut beside: Vec<Id> = texts.flat_map(|it| self.nodes[it].inputs.clone()).collect();
        beside.retain(|it| self.nodes[*it].kind == Kind::Copy && !self.is_order(*it));
        beside.into_iter().for_each(|it| self.nodes[it].kind = Kind::Beside);
        // An entry with a fixed name is there, whatever the others are.
        for (item, index) in self.items.clone() {
            if self.written_out(index).is_none() {
                self.partial.push(item);
            }
        }
        for (name, value) in self.fields.clone() {
            let names_key = |it: &Id| {
                self.texts.get(it).is_some_and(|it| mentions(KEYS, it) && !it.contains(' '))
            };
            if self.slice(&[name]).iter().any(names_key) {
                self.keys.push(value);
            }
        }
        for node in self.printed.clone() {
            let node = &mut self.nodes[node];
            if node.marks.iter().any(|it| matches!(it, Mark::Object | Mark::Function(_))) {
                node.source |= taint::LOCAL;
            }
        }
        let memories: Vec<Id> =
            self.writes.iter().filter(|it| self.is_memory(it)).map(|it| it.node).collect();
        memories.iter().for_each(|it| self.nodes[*it].source |= taint::STORED);
        self.find_counters(&memories)
    }

    /// Notes that what a clock showed while the module was loaded grows old, also if a function has read it.
    fn age_early_readings(&mut self) {
        let mut loading = BTreeSet::from([0]);
        // A library that is given a function, such as `wraps`, does not run it now. So only callees count.
        loop {
            let calls =
                self.calls.iter().filter(|it| loading.contains(&self.nodes[it.node].site.function));
            let called: BTreeSet<usize> =
                calls.flat_map(|it| self.functions_in(it.callee)).collect();
            if called.is_subset(&loading) {
                break;
            }
            loading.extend(called);
        }
        for node in self.nodes.iter_mut().filter(|it| it.source & taint::CLOCK != 0) {
            node.source |= if loading.contains(&node.site.function) { taint::CALENDAR } else { 0 };
        }
    }

    /// Notes that `a.keys() & b` and its kin are sets, whose order differs between processes.
    fn find_sets_of_views(&mut self) {
        let views = self.calls.iter().filter(|it| is_in("keys items", it.name));
        let views: BTreeSet<Id> = views.map(|it| it.node).collect();
        for result in self.combined.clone().into_iter().filter(|_| !views.is_empty()) {
            if !self.copies(&self.nodes[result].inputs).is_disjoint(&views) {
                self.nodes[result].source |= taint::UNSTEADY;
            }
        }
    }

    fn classify_attributes(&mut self) {
        for (owner, name) in self.owners.clone() {
            let symbol = self.symbols.get(&(ATTRIBUTES, name));
            let is_own = symbol.is_some_and(|it| !self.nodes[*it].inputs.is_empty());
            let is_method = name == "isdigit"
                || [WHOLE, WRAPPERS, HARMLESS, MUTATORS, CHARGES].iter().any(|it| is_in(it, name));
            self.nodes[owner].kind = match name {
                _ if is_in(STATUSES, name) => Kind::Status,
                _ if is_own || is_in(CHARGES, name) => Kind::Owner,
                _ if is_in(WHOLE_ATTRIBUTES, name) => Kind::Item,
                _ if is_method => Kind::Copy,
                _ => Kind::Aspect,
            };
        }
    }

    /// Makes an operation on one of the user's objects depend on all its fields. To read one field takes only that.
    fn connect_fields(&mut self) {
        use Kind::{Collection, Copy, Extra, Field, Item, Owner, Piece, Status, Symbol};
        for id in 0..self.nodes.len() {
            let Node { kind, inputs, .. } = &self.nodes[id];
            if !matches!(
                kind,
                Symbol | Copy | Collection | Extra | Field | Item | Piece | Owner | Status
            ) {
                let fields: Vec<Id> = inputs.iter().flat_map(|it| self.fields_in(*it)).collect();
                self.nodes[id].inputs.extend(fields);
            }
        }
    }

    /// Finds the arithmetic that feeds itself.
    fn find_counters(&mut self, memories: &[Id]) -> Option<()> {
        let mut work = 0;
        for sum in self.sums.clone() {
            let from =
                self.follow(&self.nodes[sum].inputs, |_, to| self.nodes[to].kind != Kind::Control);
            work += from.len();
            if work > 10 * MOST_WORK {
                return None;
            }
            if from.contains(&sum) {
                let lasts = memories.iter().any(|it| from.contains(it));
                self.nodes[sum].source |= if lasts { taint::COUNT } else { taint::TURN };
            }
        }
        Some(())
    }
}
