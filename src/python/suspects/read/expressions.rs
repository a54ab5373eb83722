//! Reads expressions into a graph.

use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{
    BoolOp, CmpOp, Comprehension, Expr, ExprBoolOp, ExprCall, ExprFString, ExprSubscript, Operator,
};
use ruff_text_size::Ranged;

use super::super::graph::{ATTRIBUTES, Call, How, Id, Kind, Taint, taint};
use super::super::vocabulary::{
    CHARGES, CLOCKS, COUNTERS, KEYS, LOADERS, NARROWING, NOTICES, OPTIONS, READ_BY_BANK, is_in,
    mentions, source,
};
use super::{Reader, names};

/// So many letters of a hash tell all orders apart.
const ENOUGH_LETTERS: u64 = 16;

const CHOICE: Kind = Kind::Choice(taint::SAMPLED);

/// The expressions directly inside another.
struct Parts<'p>(Vec<&'p Expr>);

impl<'p> Visitor<'p> for Parts<'p> {
    fn visit_expr(&mut self, expression: &'p Expr) {
        self.0.push(expression);
    }
}

fn text_of(expression: &Expr) -> Option<&str> {
    expression.as_string_literal_expr().map(|it| it.value.to_str())
}

fn number_of(expression: &Expr) -> Option<u64> {
    expression.as_number_literal_expr()?.value.as_int()?.as_u64()
}

/// Tells whether a format, such as `{:.4}` or `%.4s`, keeps too few letters of a text.
fn cuts_text(format: &str) -> bool {
    format.split([':', '%']).skip(1).any(|field| {
        let padding = |it: char| it.is_ascii_digit() || "<>^-".contains(it);
        let Some(precision) = field.trim_start_matches(padding).strip_prefix('.') else {
            return false;
        };
        let rest = precision.trim_start_matches(|it: char| it.is_ascii_digit());
        let kept = precision[..precision.len() - rest.len()].parse().ok();
        kept < Some(ENOUGH_LETTERS) && !rest.starts_with(['f', '%'])
    })
}

/// Tells whether a call of a text's method, or of `format`, may make the same text of two.
fn loses_letters(call: &ExprCall) -> bool {
    let text = |at: usize| call.arguments.args.get(at).and_then(text_of);
    let receiver = call.func.as_attribute_expr().and_then(|it| text_of(&it.value));
    match names::last(&call.func) {
        "format" | "format_map" => {
            receiver.is_some_and(cuts_text)
                || text(1).is_some_and(|it| cuts_text(&format!(":{it}")))
        }
        "replace" | "strip" => {
            text(0).is_some_and(|it| it.contains(|it: char| it.is_ascii_digit()))
        }
        _ => false,
    }
}

/// Tells whether `needle in all` may search a text, where `42` is also found in `142`.
fn may_find_a_part(needle: &Expr, all: &Expr) -> bool {
    let calls =
        |it: &Expr, list| it.as_call_expr().is_some_and(|it| is_in(list, names::last(&it.func)));
    let is_text =
        needle.is_f_string_expr() || needle.is_bin_op_expr() || calls(needle, "str format encode");
    is_text && !calls(all, "smembers lrange hkeys hgetall keys split set list")
}

fn has_cutting_field(text: &ExprFString) -> bool {
    let formats =
        text.value.elements().filter_map(|it| it.as_interpolation()?.format_spec.as_deref());
    formats.flat_map(|it| it.elements.literals()).any(|it| cuts_text(&format!(":{}", it.value)))
}

impl<'p> Reader<'_, 'p> {
    /// Returns the dotted name of something from a library, or a bare name that is not a local variable.
    pub(super) fn path(&self, expression: &Expr) -> Option<String> {
        match expression {
            Expr::Name(it) if self.scopes.iter().any(|scope| scope.1.contains(&*it.id)) => None,
            Expr::Name(it) => Some(self.libraries.get(&*it.id).map_or(&*it.id, |it| it).into()),
            Expr::Attribute(it) => {
                let mut first = &*it.value;
                while let Expr::Attribute(inner) = first {
                    first = &inner.value;
                }
                self.libraries.get(&*first.as_name_expr()?.id)?;
                Some(format!("{}.{}", self.path(&it.value)?, it.attr))
            }
            _ => None,
        }
    }

    fn with_source(&mut self, id: Id, source: Taint) -> Id {
        self.graph.nodes[id].source |= source;
        id
    }

    pub(super) fn value(&mut self, expression: &'p Expr) -> Id {
        let (line, guards) = (self.line(expression), self.guards.len());
        let outside = std::mem::replace(&mut self.site.line, line);
        let id = self.compute(expression);
        self.site.line = outside;
        self.guards.truncate(guards);
        if matches!(expression, Expr::Dict(_) | Expr::List(_) | Expr::Tuple(_) | Expr::Set(_)) {
            self.graph.literals.insert(id);
        }
        let Some(path) = self.path(expression) else { return id };
        self.graph.loaders.extend(is_in(LOADERS, &path).then_some(id));
        self.with_source(id, source(&path))
    }

    fn compute(&mut self, expression: &'p Expr) -> Id {
        let (kind, inputs) = match expression {
            Expr::Name(it) => (Kind::Copy, vec![self.variable(&it.id)]),
            Expr::Attribute(it) => return self.attribute(&it.value, &it.attr),
            Expr::Subscript(it) => (Kind::Item, self.subscript(it)),
            Expr::Call(it) => return self.call(it),
            Expr::Lambda(it) => {
                return self.function(it.parameters.as_deref(), &[], Some(&it.body)).1;
            }
            Expr::BinOp(it) => return self.operation(&it.left, it.op, &it.right),
            Expr::BoolOp(it) => (Kind::Copy, self.alternatives(it)),
            Expr::If(it) => {
                let test = self.value(&it.test);
                let choice = self.choice(CHOICE, test);
                (Kind::Copy, vec![choice, self.value(&it.body), self.value(&it.orelse)])
            }
            Expr::Compare(it) => {
                let kind = match *it.ops {
                    [CmpOp::Is | CmpOp::IsNot] if it.comparators[0].is_none_literal_expr() => {
                        Kind::Exists
                    }
                    [CmpOp::In | CmpOp::NotIn] if may_find_a_part(&it.left, &it.comparators[0]) => {
                        Kind::Narrowed
                    }
                    [CmpOp::Eq | CmpOp::NotEq | CmpOp::In | CmpOp::NotIn] => Kind::Matched,
                    // Every order's number is positive.
                    [_] if number_of(&it.comparators[0]).is_some_and(|it| it <= 1)
                        && it.left.is_name_expr() =>
                    {
                        Kind::Bounded
                    }
                    _ => Kind::Narrowed,
                };
                (kind, self.parts(expression))
            }
            Expr::Named(it) => {
                let value = self.value(&it.value);
                self.assign(&it.target, value);
                return value;
            }
            Expr::Dict(it) => {
                let fields = it.iter().map(|item| {
                    let value = self.value(&item.value);
                    item.key.as_ref().map_or(value, |name| self.field(name, value))
                });
                (Kind::Copy, fields.collect())
            }
            Expr::ListComp(it) => (Kind::Copy, self.collect(&it.generators, None, &it.elt)),
            Expr::SetComp(it) => (Kind::Copy, self.collect(&it.generators, None, &it.elt)),
            Expr::Generator(it) => (Kind::Copy, self.collect(&it.generators, None, &it.elt)),
            Expr::DictComp(it) => {
                (Kind::Copy, self.collect(&it.generators, it.key.as_deref(), &it.value))
            }
            Expr::Yield(_) | Expr::YieldFrom(_) => {
                let parts = self.parts(expression);
                let value = self.add(Kind::Copy, parts);
                self.write(self.graph.functions[self.site.function].result, value, How::Assigns);
                return value;
            }
            Expr::FString(it) if has_cutting_field(it) => (Kind::Narrowed, self.parts(expression)),
            Expr::Tuple(it) => (Kind::Copy, self.sequence(&it.elts)),
            Expr::List(_) | Expr::Set(_) | Expr::Await(_) | Expr::Starred(_) => {
                (Kind::Copy, self.parts(expression))
            }
            _ => (Kind::Computed, self.parts(expression)),
        };
        self.add(kind, inputs)
    }

    fn parts(&mut self, expression: &'p Expr) -> Vec<Id> {
        let mut parts = Parts(Vec::new());
        visitor::walk_expr(&mut parts, expression);
        parts.0.into_iter().map(|it| self.value(it)).collect()
    }

    /// Reads a tuple or arguments, in which a value may follow the name of the key's header.
    fn sequence(&mut self, items: &'p [Expr]) -> Vec<Id> {
        let values: Vec<Id> = items.iter().map(|it| self.value(it)).collect();
        if let ([name, _], [_, value]) = (items, &values[..])
            && text_of(name).is_some_and(|it| mentions(KEYS, it) && !it.contains([' ', ':']))
        {
            self.graph.keys.push(*value);
        }
        values
    }

    /// Adds a condition to those around the rest of the expression.
    fn choice(&mut self, kind: Kind, test: Id) -> Id {
        let choice = self.add(kind, vec![test]);
        self.guards.push(choice);
        choice
    }

    fn alternatives(&mut self, it: &'p ExprBoolOp) -> Vec<Id> {
        // `os.getenv("URL") or "…"` is a default.
        let is_default = it.op == BoolOp::Or
            && it
                .values
                .last()
                .is_some_and(|it| it.is_literal_expr() && !it.is_boolean_literal_expr());
        let kind = if is_default { Kind::Choice(taint::SAMPLED & !taint::SETTING) } else { CHOICE };
        let mut inputs = Vec::new();
        for operand in &it.values {
            let value = self.value(operand);
            inputs.extend([value, self.choice(kind, value)]);
        }
        inputs
    }

    fn collect(
        &mut self,
        loops: &'p [Comprehension],
        name: Option<&'p Expr>,
        item: &'p Expr,
    ) -> Vec<Id> {
        let mut inputs = Vec::new();
        for Comprehension { target, iter, ifs, .. } in loops {
            let all = self.value(iter);
            let one = self.add(Kind::Item, vec![all]);
            self.assign(target, one);
            inputs.push(self.add(Kind::Guard, vec![all]));
            for test in ifs {
                let test = self.value(test);
                inputs.push(self.choice(CHOICE, test));
            }
        }
        inputs.extend(name.into_iter().chain([item]).map(|it| self.value(it)));
        inputs
    }

    pub(super) fn operation(&mut self, left: &'p Expr, operator: Operator, right: &'p Expr) -> Id {
        use Operator::{Add, BitAnd, BitOr, Div, FloorDiv, Mod, RShift, Sub};
        let mut inputs = vec![self.value(left), self.value(right)];
        let is_text = left.is_string_literal_expr() || left.is_f_string_expr();
        if matches!(operator, Mod | FloorDiv | Div | BitAnd | RShift) && !is_text {
            inputs[0] = self.add(Kind::Narrowed, vec![inputs[0]]);
        }
        if operator == Mod && text_of(left).is_some_and(cuts_text) {
            inputs[1] = self.add(Kind::Narrowed, vec![inputs[1]]);
        }
        let result = self.add(if operator == BitOr { Kind::Copy } else { Kind::Computed }, inputs);
        let counts = match left {
            _ if !matches!(operator, Add | Sub) || number_of(right) != Some(1) => 0,
            Expr::Name(_) if self.path(left).is_none() => taint::TURN,
            _ => taint::COUNT,
        };
        self.with_source(result, counts)
    }

    /// Reads an entry of a dictionary.
    pub(super) fn field(&mut self, name: &'p Expr, value: Id) -> Id {
        let Some(text) = text_of(name) else {
            if mentions("idempot header", names::last(name)) {
                self.graph.keys.push(value);
            }
            let name = self.value(name);
            return self.add(Kind::Copy, vec![name, value]);
        };
        if mentions(KEYS, text) {
            self.graph.keys.push(value);
        }
        if mentions(READ_BY_BANK, text) { value } else { self.add(Kind::Extra, vec![value]) }
    }

    fn attribute(&mut self, owner: &'p Expr, name: &'p str) -> Id {
        let object = self.value(owner);
        let kind = if names::is_self(owner) { Kind::Computed } else { Kind::Owner };
        let mut inputs = vec![self.add(kind, vec![object])];
        let is_module =
            self.path(owner).is_some_and(|it| self.libraries.values().any(|known| *known == it));
        if !is_module {
            inputs.push(self.graph.symbol(ATTRIBUTES, name));
        }
        let id = self.add(Kind::Copy, inputs);
        if is_in(CHARGES, name) {
            self.graph.verbs.push((id, object, name));
        }
        self.with_source(id, if is_in(CLOCKS, name) { taint::CLOCK } else { 0 })
    }

    fn subscript(&mut self, it: &'p ExprSubscript) -> Vec<Id> {
        let (all, index) = (self.value(&it.value), self.value(&it.slice));
        let cuts = match &*it.slice {
            Expr::Slice(slice) => {
                let kept = slice.upper.as_deref().and_then(number_of);
                slice.lower.is_some() || slice.step.is_some() || kept < Some(ENOUGH_LETTERS)
            }
            // `args[0]` is a whole value, and `str(order)[0]` is not.
            Expr::NumberLiteral(_) | Expr::UnaryOp(_) => !it.value.is_name_expr(),
            _ => false,
        };
        let part = if cuts { self.add(Kind::Narrowed, vec![all]) } else { all };
        [part].into_iter().chain(self.lookup(all, &it.slice, index)).collect()
    }

    fn lookup(&mut self, all: Id, index: &Expr, value: Id) -> Option<Id> {
        if index.is_literal_expr() {
            return None;
        }
        // Only whether the collection changes matters here, and not what is in it.
        let state = self.add(Kind::State, vec![all]);
        let found = self.add(Kind::Matched, vec![value, state]);
        Some(self.add(CHOICE, vec![found]))
    }

    /// Tells whether an address, or the line that defines it, looks like that of a service that moves no money.
    fn is_notice(&self, address: &Expr) -> bool {
        let (text, written) = (&self.program.clean, &self.program.clean[address.range()]);
        let address = text.lines().find(|it| it.starts_with(written)).unwrap_or(written);
        let end = address.rsplit_once('/').map_or("", |it| it.1);
        mentions(NOTICES, end) || mentions(NOTICES, address) && !mentions("charge pay", address)
    }

    fn call(&mut self, it: &'p ExprCall) -> Id {
        if let ("getattr", [object, Expr::StringLiteral(name), default @ ..]) =
            (names::last(&it.func), &*it.arguments.args)
        {
            let mut inputs = self.sequence(default);
            inputs.push(self.attribute(object, name.value.to_str()));
            return self.add(Kind::Copy, inputs);
        }
        let (callee, name) = (self.value(&it.func), names::last(&it.func));
        let owner = it.func.is_attribute_expr().then(|| self.graph.nodes[callee].inputs[0]);
        let receiver = owner.map(|it| self.graph.nodes[it].inputs[0]);
        let (plain, is_library) =
            (&it.arguments.args, self.path(&it.func).is_some_and(|it| it.contains('.')));
        let stars = plain.iter().map(|it| it.is_starred_expr().then_some("*"));
        let mut arguments: Vec<_> = stars.zip(self.sequence(plain)).collect();
        for keyword in &it.arguments.keywords {
            let (name, value) = (keyword.arg.as_deref().unwrap_or("*"), self.value(&keyword.value));
            self.graph.keys.extend(mentions(KEYS, name).then_some(value));
            arguments.push((Some(name), value));
        }
        if let ("get", Some(all), Some(index)) = (name, receiver, plain.first()) {
            let choice = self.lookup(all, index, arguments[0].1);
            arguments.extend(choice.map(|it| (Some("index"), it)));
        }
        if is_library || !self.graph.defined.contains(name) && receiver.is_some() {
            arguments.retain(|it| !it.0.is_some_and(|name| is_in(OPTIONS, name)));
        }
        let is_notice = name != "charge" && plain.first().is_some_and(|it| self.is_notice(it));
        let node = self.add(Kind::Copy, Vec::new());
        let guards = self.guards.clone();
        let receiver = receiver.filter(|_| !is_library);
        let source = match name {
            "Random" if arguments.is_empty() => taint::LOCAL,
            _ if is_in(COUNTERS, name) => taint::COUNT,
            _ => 0,
        };
        let call = Call { node, callee, name, receiver, arguments, guards, ..Call::default() };
        let passes_self = plain.first().is_some_and(names::is_self)
            && (receiver.is_none() || name.starts_with("__"));
        self.graph.calls.push(Call { is_notice, passes_self, ..call });
        let narrows =
            is_in(NARROWING, name) || loses_letters(it) || name == "hexdigest" && !plain.is_empty();
        let result = self.add(if narrows { Kind::Narrowed } else { Kind::Copy }, vec![node]);
        self.with_source(result, source)
    }
}
