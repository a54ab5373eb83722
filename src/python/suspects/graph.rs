//! The values of a program, and what each is made from.

use std::collections::{BTreeMap, BTreeSet};

use ruff_python_ast::Stmt;

pub(super) type Id = usize;

/// A set of the things in [`taint`] that a value depends on.
pub(super) type Taint = u16;

pub(super) mod taint {
    use super::Taint;

    pub(in super::super) const CLOCK: Taint = 1;
    /// Chance, the process or the host.
    pub(in super::super) const LOCAL: Taint = 2;
    /// The environment or a file.
    pub(in super::super) const SETTING: Taint = 4;
    /// The order's number as a whole.
    pub(in super::super) const ORDER: Taint = 8;
    /// A random value that never comes again, as a whole.
    pub(in super::super) const UNIQUE: Taint = 16;
    /// A part of an order's number or of a unique value, or a fact about one.
    pub(in super::super) const PART: Taint = 32;
    /// A counter that outlives a call.
    pub(in super::super) const COUNT: Taint = 64;
    /// A counter within a call.
    pub(in super::super) const TURN: Taint = 128;
    /// A server's reply, or a collection that the program changes.
    pub(in super::super) const STATE: Taint = 256;
    /// The things of which a search tries only some values.
    pub(in super::super) const SAMPLED: Taint = CLOCK | LOCAL | SETTING | PART | COUNT;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A variable, all attributes of one name, or all results of a function. Its inputs are the writes.
    Symbol,
    /// One of its inputs, or a collection of them.
    Copy,
    /// An item of its input.
    Item,
    /// The object whose attribute is read.
    Owner,
    /// A new value that is computed from its inputs.
    Computed,
    /// A computed value that is the same for many inputs: a remainder, a slice, `<`.
    Narrowed,
    /// The comparison of a variable with 0 or 1. It narrows any value but an order's number.
    Bounded,
    /// The result of `is None`. A clock, chance or an order is never `None`.
    Exists,
    /// The result of `int` or `float`. A number from a server may be a counter.
    Parsed,
    /// The result of `==`, of `in`, or of the search for an index.
    Matched,
    /// The fact whether the program changes a collection.
    State,
    /// A condition inside a line. It counts if it depends on these things.
    Choice(Taint),
    /// The condition of a statement whose branches have lines of their own.
    Guard,
    /// The conditions that choose between the writes of a symbol.
    Control,
    /// A field of a request that the bank does not read.
    Extra,
    /// The reply of a server. Its first input is the function that was called.
    Reply,
}

/// Something that a value may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mark {
    Function(usize),
    /// A library's function that may charge.
    Charge,
    /// Any object of redis-py.
    Redis,
    /// Any object of the module `bank` or of an HTTP library.
    Bank,
}

/// The place of a node. In a helper module, both lines are those of its import.
#[derive(Clone, Copy, Default)]
pub(super) struct Site {
    pub line: u32,
    pub statement_line: u32,
    /// The address of the statement in the tree.
    pub statement: usize,
    pub function: usize,
    pub is_in_helper: bool,
    pub is_in_branch: bool,
}

pub(super) struct Node {
    pub kind: Kind,
    pub inputs: Vec<Id>,
    pub site: Site,
    /// The things that it brings in by itself.
    pub source: Taint,
    pub taint: Taint,
    pub marks: BTreeSet<Mark>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum How {
    Assigns,
    Passes,
    Returns,
    /// It changes an object, whose symbols are found later.
    Mutates,
    /// It changes something in Redis.
    Stores,
}

#[derive(Clone)]
pub(super) struct Write {
    pub target: Id,
    pub node: Id,
    pub how: How,
    /// The conditions around it, from the outermost in.
    pub guards: Vec<Id>,
    /// `Some(false)` for `False`, `Some(true)` for `None`.
    pub nothing: Option<bool>,
}

#[derive(Default)]
pub(super) struct Function<'p> {
    pub body: &'p [Stmt],
    pub site: Site,
    pub parameters: Vec<(&'p str, Id)>,
    /// `*args` and `**kwargs`.
    pub rest: Vec<Id>,
    pub result: Id,
    /// The symbol of `self` or `cls`.
    pub receiver: Option<Id>,
    /// The methods that Python or a library calls on a class's objects.
    pub implied: Vec<usize>,
    pub is_property: bool,
    /// Whether it is a generator whose `yield` runs the body of a `with`.
    pub is_context: bool,
    /// Whether it is an `__exit__`, whose result may swallow an exception.
    pub is_exit: bool,
}

#[derive(Clone, Default)]
pub(super) struct Call<'p> {
    pub node: Id,
    pub callee: Id,
    /// The last part of the callee's name.
    pub name: &'p str,
    pub receiver: Option<Id>,
    /// With their keywords. That of `*args` and `**kwargs` is `*`.
    pub arguments: Vec<(Option<&'p str>, Id)>,
    pub guards: Vec<Id>,
    /// Whether `self` is the first argument.
    pub passes_self: bool,
    pub is_decorator: bool,
    pub is_notice: bool,
    /// The user's functions that it may run.
    pub runs: BTreeSet<usize>,
    /// Whether it may itself send a charge.
    pub charges: bool,
}

/// The owner of the symbols of attributes. Function 0 is the module.
pub(super) const ATTRIBUTES: usize = usize::MAX;

#[derive(Default)]
pub(super) struct Graph<'p> {
    pub nodes: Vec<Node>,
    /// By the function that owns them, and their name.
    pub symbols: BTreeMap<(usize, &'p str), Id>,
    pub writes: Vec<Write>,
    pub functions: Vec<Function<'p>>,
    pub calls: Vec<Call<'p>>,
    /// The names of the user's functions and classes.
    pub defined: BTreeSet<&'p str>,
    /// Attributes with a name that may charge, each with its object.
    pub verbs: Vec<(Id, Id, &'p str)>,
    /// The lists, tuples and dictionaries that are written out.
    pub literals: BTreeSet<Id>,
    /// The values that are given the name of an idempotency key.
    pub keys: Vec<Id>,
    /// The place of each statement, by its address.
    pub statements: BTreeMap<usize, Site>,
    /// The conditions of each `if`, `match` and loop, by its address.
    pub conditions: BTreeMap<usize, Vec<Id>>,
    /// The `run` of each subclass of `Thread`.
    pub threads: Vec<usize>,
    /// The nodes that run code which is not in the text.
    pub loaders: Vec<Id>,
    /// Stripe compares all fields of a request.
    pub uses_stripe: bool,
}

pub(super) fn address(statement: &Stmt) -> usize {
    std::ptr::from_ref(statement).addr()
}

impl<'p> Graph<'p> {
    pub(super) fn add(&mut self, kind: Kind, inputs: Vec<Id>, site: Site) -> Id {
        self.nodes.push(Node { kind, inputs, site, source: 0, taint: 0, marks: BTreeSet::new() });
        self.nodes.len() - 1
    }

    pub(super) fn symbol(&mut self, owner: usize, name: &'p str) -> Id {
        if let Some(known) = self.symbols.get(&(owner, name)) {
            return *known;
        }
        let new = self.add(Kind::Symbol, Vec::new(), Site { function: owner, ..Site::default() });
        self.symbols.insert((owner, name), new);
        new
    }

    pub(super) fn write(&mut self, target: Id, value: Id, how: How, site: Site, guards: &[Id]) {
        let node = self.add(Kind::Copy, vec![value], site);
        if how != How::Mutates {
            self.nodes[target].inputs.push(node);
        }
        self.writes.push(Write { target, node, how, guards: guards.to_vec(), nothing: None });
    }

    /// Returns the place of a statement by its address. One that only runs as a script has line 0.
    pub(super) fn site_of(&self, statement: usize) -> Site {
        self.statements.get(&statement).copied().unwrap_or_default()
    }

    pub(super) fn functions_in(&self, id: Id) -> Vec<usize> {
        let marks = self.nodes[id].marks.iter();
        marks.filter_map(|it| if let Mark::Function(it) = it { Some(*it) } else { None }).collect()
    }

    pub(super) fn input_taint(&self, id: Id) -> Taint {
        self.nodes[id].inputs.iter().fold(0, |all, input| all | self.nodes[*input].taint)
    }

    /// Collects what `roots` are made from, as far as the program computes it itself.
    pub(super) fn slice(&self, roots: &[Id]) -> BTreeSet<Id> {
        self.reach(roots, false, false)
    }

    /// Collects what `roots` are made from. `past_replies` includes the requests behind replies, and all that was stored in
    /// Redis. `are_sent` leaves out the fields that only travel to the bank and that it does not read.
    pub(super) fn reach(&self, roots: &[Id], past_replies: bool, are_sent: bool) -> BTreeSet<Id> {
        let mut todo: Vec<(Id, bool)> = roots.iter().map(|it| (*it, are_sent)).collect();
        let mut seen = BTreeSet::new();
        while let Some((id, is_sent)) = todo.pop() {
            let Node { kind, inputs, marks, .. } = &self.nodes[id];
            let is_idle = *kind == Kind::State || is_sent && *kind == Kind::Extra;
            if is_idle || !seen.insert((id, is_sent)) {
                continue;
            }
            // A client of an HTTP library sends what it was made with.
            if *kind != Kind::Reply || past_replies || is_sent && marks.contains(&Mark::Bank) {
                let keeps = matches!(kind, Kind::Symbol | Kind::Copy | Kind::Owner | Kind::Reply);
                todo.extend(inputs.iter().map(|it| (*it, is_sent && keeps)));
            }
        }
        seen.into_iter().map(|it| it.0).collect()
    }

    /// Adds to some functions all that they may run.
    pub(super) fn with_callees(&self, mut all: BTreeSet<usize>) -> BTreeSet<usize> {
        loop {
            let before = all.len();
            for call in &self.calls {
                if all.contains(&self.nodes[call.node].site.function) {
                    all.extend(&call.runs);
                }
            }
            if all.len() == before {
                return all;
            }
        }
    }

    /// Adds to some functions all that may run them.
    pub(super) fn with_callers(&self, mut all: BTreeSet<usize>) -> BTreeSet<usize> {
        loop {
            let before = all.len();
            for call in &self.calls {
                if !call.runs.is_disjoint(&all) {
                    all.insert(self.nodes[call.node].site.function);
                }
            }
            if all.len() == before {
                return all;
            }
        }
    }
}

/// Counts the conditions that all lists begin with. These do not choose between the owners of the lists.
pub(super) fn shared(guards: &[&[Id]]) -> usize {
    let Some(first) = guards.first() else { return 0 };
    (0..first.len()).take_while(|at| guards.iter().all(|it| it.get(*at) == first.get(*at))).count()
}
