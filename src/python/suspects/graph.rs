//! The values of a program, and what each is made from.

use std::collections::{BTreeMap, BTreeSet};

use ruff_python_ast::{Expr, Stmt};

use super::store::Subject;
use super::switches::Reading;
use super::taint::{self, Taint};

pub(super) type Id = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A variable, all attributes of one name, or all results of a function. Its inputs are the writes.
    Symbol,
    /// One of its inputs.
    Copy,
    /// A list, tuple, set or dictionary of its inputs.
    Collection,
    /// An item of its first input, found by a name or a variable.
    Item,
    /// An item of its input, found by a number or a loop. Of a text, that is only a letter.
    Piece,
    /// Something that keeps enough only of a hash, such as its first 16 letters.
    Head,
    /// A field of its input. The search does not vary it if that is the bank's answer.
    Field,
    /// A field of its input. If that is the bank's answer, it tells whether the order is paid.
    Status,
    /// The result of `not`, `bool`, `any` or `is True`, or a status that is `True` or `False`.
    Truth,
    /// The object whose attribute is read.
    Owner,
    /// An attribute that neither the user nor the vocabulary has, or the remainder or quotient by a large number. Of a clock,
    /// that may be the date.
    Aspect,
    /// A new value that is another for other inputs: a text made of them, or their hash.
    Computed,
    /// A field of an f-string in which the order's whole number stands apart: `shard` in `f"{shard}:{order}"`.
    Beside,
    /// The result of any other operation. It may be the same for many inputs.
    Narrowed,
    /// The result of `<` and its kin.
    Ordered,
    /// The comparison of a variable with 0, 1 or the empty text. It narrows any value but an order's number.
    Bounded,
    /// The result of `is None`. A clock, chance or an order is never `None`.
    Exists,
    /// The result of `int`. A number from a server may be a counter.
    Parsed,
    /// The result of `==`, or of the search for an index.
    Matched,
    /// The result of `in`. In a text, its last input, `42` is also found in `142`.
    Searched,
    /// All that was stored in Redis under the name that a command reads.
    Remembered,
    /// The fact whether the program changes a collection.
    State,
    /// A condition inside a line. It counts if it depends on these things.
    Choice(Taint),
    /// The condition of a statement whose branches have lines of their own.
    Guard,
    /// The operations in a `try` that may raise.
    Causes,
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
    /// A client, a lock or a script of redis-py.
    Redis,
    /// A pipeline of redis-py, whose commands return it.
    Pipeline,
    /// Any object of the module `bank` or of an HTTP library.
    Bank,
    /// An object of the user's class without a base, which has no methods but the user's. The node has all its fields.
    Instance(Id),
    /// The node that links the result of a call to the user's function, and so to its decorators.
    Callee,
    /// An object of the user's class that prints as its address in memory.
    Object,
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

impl Node {
    /// Tells whether it may keep an order from being charged for days. The condition of a `try` has too much to tell.
    pub(super) fn is_lasting(&self) -> bool {
        let is_unknown = self.taint & (taint::UNKNOWN | taint::ANSWER) == taint::UNKNOWN;
        (self.taint & taint::LASTING != 0 || is_unknown) && self.source & taint::UNSTEADY == 0
    }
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
    /// Whether it has a `raise` or an `assert`.
    pub raises: bool,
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
    /// The values of the times, and of the other options that do not change what a request means.
    pub options: Vec<Id>,
    pub guards: Vec<Id>,
    /// Whether `self` is the first argument.
    pub passes_self: bool,
    pub is_decorator: bool,
    pub is_notice: bool,
    /// Whether it gives a key of Redis a time to live.
    pub expires: bool,
    /// Whether its arguments make a function lose something that it otherwise keeps.
    pub narrows: bool,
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
    /// The symbols that may outlast a call: variables that another function uses, and results of decorated functions and defaults.
    pub lasting: BTreeSet<Id>,
    /// The writes of attributes, each with its object. Linking keeps those whose object ends with the call of `pay`.
    pub local_fields: BTreeMap<Id, Id>,
    /// The names of the user's functions and classes.
    pub defined: BTreeSet<&'p str>,
    /// Attributes with a name that may charge, each with its object.
    pub verbs: Vec<(Id, Id, &'p str)>,
    /// The texts that are written out.
    pub texts: BTreeMap<Id, &'p str>,
    /// The keys of each dictionary and the items of each other collection, if all are texts that are written out.
    pub members: BTreeMap<Id, Vec<&'p str>>,
    /// The values in each dictionary that is written out, by their names.
    pub entries: BTreeMap<(Id, &'p str), Id>,
    /// The items that are read by a text, each with its dictionary and that text.
    pub named_items: BTreeMap<Id, (Id, &'p str)>,
    /// The values of the environment.
    pub readings: BTreeMap<Id, Reading>,
    /// The numbers that are written out, and the texts that begin or end with a digit.
    pub numerals: BTreeMap<Id, &'p str>,
    /// The results of `%` and `format`, each with its template. They narrow unless the template is a plain one.
    pub formats: Vec<(Id, Id)>,
    /// The fields of f-strings, and whether no letter or digit may touch them.
    pub interpolated: BTreeMap<Id, bool>,
    /// The values that are turned into texts.
    pub printed: Vec<Id>,
    /// The indexes, items, divisors and assertions: an exception comes for some of their values, and no line shows that.
    pub partial: Vec<Id>,
    /// The operands and the choices within a line that may lead to an exception if they depend on the order or the date.
    pub fragile: Vec<Id>,
    /// The conditions of `while`.
    pub endless: Vec<Id>,
    /// The sequences that are unpacked into variables or arguments.
    pub spread_out: Vec<Id>,
    /// The items that are read by a number or a variable, each with its index.
    pub items: Vec<(Id, Id)>,
    /// The tuples that are written out, with their items.
    pub tuples: BTreeMap<Id, &'p [Expr]>,
    /// The items that an assignment takes from a sequence, each with its place and the number of all.
    pub unpacked: Vec<(Id, usize, usize)>,
    /// The slices, sums and products, which may be lists with the functions of their inputs.
    pub sequences: Vec<Id>,
    /// The expressions that make a generator.
    pub generators: Vec<Id>,
    /// The results of arithmetic. One that feeds itself is a counter.
    pub sums: Vec<Id>,
    /// The products, powers and shifts among them, which soon have too many digits if they feed themselves.
    pub products: Vec<Id>,
    /// The results of `&`, `|`, `^` and `-`, which are sets if an operand is a view of a dictionary.
    pub combined: Vec<Id>,
    /// The objects whose attributes are read, each with the attribute's name.
    pub owners: Vec<(Id, &'p str)>,
    /// The name that each Redis command reads or writes, by the node of its call.
    pub subjects: BTreeMap<Id, Subject<'p>>,
    /// The values that follow a text or a computed name, which may be that of an idempotency key, each after that name.
    pub fields: Vec<(Id, Id)>,
    /// The values that are given the name of an idempotency key.
    pub keys: Vec<Id>,
    /// The place of each statement, by its address.
    pub statements: BTreeMap<usize, Site>,
    /// The conditions of each `if`, `match`, `assert`, `try` and loop, by its address.
    pub conditions: BTreeMap<usize, Vec<Id>>,
    /// The addresses of the statements that give back what they take: by `with`, or in the `finally` of a `try` right below.
    pub released: BTreeSet<usize>,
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

    /// Lists the nodes with all fields of the user's objects that a value may be or hold.
    pub(super) fn fields_in(&self, id: Id) -> Vec<Id> {
        let marks = self.nodes[id].marks.iter();
        marks.filter_map(|it| if let Mark::Instance(it) = it { Some(*it) } else { None }).collect()
    }

    pub(super) fn input_taint(&self, id: Id) -> Taint {
        self.nodes[id].inputs.iter().fold(0, |all, input| all | self.nodes[*input].taint)
    }

    /// Tells whether a write outlasts the call of its function.
    pub(super) fn is_shared(&self, write: &Write) -> bool {
        let function_of = |id: Id| self.nodes[id].site.function;
        write.how == How::Stores
            || write.how != How::Passes && function_of(write.target) != function_of(write.node)
    }

    /// Tells whether a write is a memory of one call of `pay` for the next.
    pub(super) fn is_memory(&self, write: &Write) -> bool {
        // A change shows in all variables that have held the object. One of them must last.
        let lasts = match write.how {
            How::Mutates => self.lasts(write.target),
            _ => !self.local_fields.contains_key(&write.node),
        };
        lasts && self.outlasts_function(write)
    }

    /// Tells whether a symbol may keep its value from one call of `pay` to the next.
    pub(super) fn lasts(&self, symbol: Id) -> bool {
        self.nodes[symbol].site.function == ATTRIBUTES || self.lasting.contains(&symbol)
    }

    /// Tells whether a write outlasts the call of its function, and is no part of the making of a module or an object.
    pub(super) fn outlasts_function(&self, write: &Write) -> bool {
        let function = self.nodes[write.node].site.function;
        let is_it = |name| {
            let all = self.symbols.get(&(ATTRIBUTES, name));
            all.is_some_and(|it| self.functions_in(*it).contains(&function))
        };
        let is_attribute = self.nodes[write.target].site.function == ATTRIBUTES;
        let is_initial =
            function == 0 || is_attribute && (is_it("__init__") || is_it("__post_init__"));
        self.is_shared(write) && !is_initial
    }
}

/// Counts the conditions that all lists begin with. These do not choose between the owners of the lists.
pub(super) fn shared(guards: &[&[Id]]) -> usize {
    let Some(first) = guards.first() else { return 0 };
    (0..first.len()).take_while(|at| guards.iter().all(|it| it.get(*at) == first.get(*at))).count()
}
