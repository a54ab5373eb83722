//! Reads expressions into a graph.

use ruff_python_ast::visitor::{self, Visitor};
use ruff_python_ast::{
    BoolOp, CmpOp, Comprehension, Expr, ExprBoolOp, ExprCompare, ExprDict, ExprFString,
    ExprSubscript, InterpolatedElement, Operator,
};
use ruff_text_size::Ranged;

use super::super::graph::{ATTRIBUTES, How, Id, Kind};
use super::super::taint::{self, Taint};
use super::super::vocabulary::{
    CHARGES, CLOCKS, FLAGS, KEYS, LOADERS, READ_BY_BANK, STATUSES, format_taint, is_in, mentions,
    source,
};
use super::{Reader, names};

/// So many letters of a hash tell all orders apart.
const ENOUGH_LETTERS: u64 = 16;

/// So many letters of any text have room for an order's number.
const LONG_TEXT: u64 = 255;

const AN_HOUR: u64 = 3600;

const CHOICE: Kind = Kind::Choice(taint::SAMPLED);

/// The expressions directly inside another.
struct Parts<'p>(Vec<&'p Expr>);

impl<'p> Visitor<'p> for Parts<'p> {
    fn visit_expr(&mut self, expression: &'p Expr) {
        self.0.push(expression);
    }
}

pub(super) fn text_of(expression: &Expr) -> Option<&str> {
    expression.as_string_literal_expr().map(|it| it.value.to_str())
}

pub(super) fn number_of(expression: &Expr) -> Option<u64> {
    expression.as_number_literal_expr()?.value.as_int()?.as_u64()
}

/// Lists the keys of a dictionary or the items of another collection, if all are texts.
fn members_of(collection: &Expr) -> Option<Vec<&str>> {
    match collection {
        Expr::Dict(it) => it.iter_keys().map(|key| text_of(key?)).collect(),
        Expr::List(it) => it.iter().map(text_of).collect(),
        Expr::Set(it) => it.iter().map(text_of).collect(),
        Expr::Tuple(it) => it.iter().map(text_of).collect(),
        _ => None,
    }
}

/// Tells which kind of node reads a field of this name.
pub(super) fn field_kind(name: &str) -> Kind {
    if is_in(STATUSES, name) { Kind::Status } else { Kind::Field }
}

/// Tells whether a sequence is a `range` of numbers that are written out.
fn is_fixed_range(sequence: &Expr) -> bool {
    sequence.as_call_expr().is_some_and(|it| {
        names::last(&it.func) == "range"
            && it.arguments.args.iter().all(Expr::is_number_literal_expr)
    })
}

/// Tells whether two values are both plain words, numbers or truths that are written out. What takes one takes the other.
fn are_alike(one: &Expr, other: &Expr) -> bool {
    let is_word = |it: &str| {
        !it.is_empty() && it.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it))
    };
    [one, other].iter().all(|it| it.is_literal_expr() && text_of(it).is_none_or(is_word))
        && std::mem::discriminant(one) == std::mem::discriminant(other)
}

fn comparison(it: &ExprCompare) -> Kind {
    match (&*it.ops, &it.comparators[0]) {
        ([CmpOp::Is | CmpOp::IsNot], Expr::NoneLiteral(_)) => Kind::Exists,
        ([CmpOp::Is | CmpOp::IsNot | CmpOp::Eq | CmpOp::NotEq], Expr::BooleanLiteral(_)) => {
            Kind::Truth
        }
        ([CmpOp::In | CmpOp::NotIn], _) if it.left.is_none_literal_expr() => Kind::Truth,
        ([CmpOp::In | CmpOp::NotIn], _) => Kind::Searched,
        ([CmpOp::Eq | CmpOp::NotEq], text) if text_of(text) == Some("") => Kind::Bounded,
        ([CmpOp::Eq | CmpOp::NotEq], _) => Kind::Matched,
        // Every order's number is positive.
        ([_], limit) if number_of(limit).is_some_and(|it| it <= 1) && !it.left.is_bin_op_expr() => {
            Kind::Bounded
        }
        _ => Kind::Ordered,
    }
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

    pub(super) fn with_source(&mut self, id: Id, source: Taint) -> Id {
        self.graph.nodes[id].source |=
            source | if source & taint::CLOCK == 0 { 0 } else { taint::INSTANT };
        id
    }

    fn note_text(&mut self, id: Id, text: &'p str) {
        self.graph.texts.insert(id, text);
        let is_digit = |it: char| it.is_ascii_digit();
        if text.split(['{', '}', '%']).any(|it| it.starts_with(is_digit) || it.ends_with(is_digit))
        {
            self.graph.numerals.insert(id, text);
        }
    }

    pub(super) fn value(&mut self, expression: &'p Expr) -> Id {
        let (line, guards) = (self.line(expression), self.guards.len());
        let outside = std::mem::replace(&mut self.site.line, line);
        let id = self.compute(expression);
        self.site.line = outside;
        self.guards.truncate(guards);
        text_of(expression).into_iter().for_each(|text| self.note_text(id, text));
        self.graph.members.extend(members_of(expression).map(|all| (id, all)));
        if expression.is_number_literal_expr() {
            self.graph.numerals.insert(id, &self.program.clean[expression.range()]);
        }
        let Some(path) = self.path(expression) else { return id };
        self.graph.loaders.extend(is_in(LOADERS, &path).then_some(id));
        self.with_source(id, source(&path))
    }

    fn compute(&mut self, expression: &'p Expr) -> Id {
        let (kind, inputs) = match expression {
            Expr::Name(it) => (Kind::Copy, vec![self.variable(&it.id)]),
            Expr::Attribute(it) => return self.attribute(&it.value, &it.attr),
            Expr::Subscript(it) => return self.subscript(it),
            Expr::Call(it) => return self.call(it),
            Expr::Lambda(it) => {
                return self.function(it.parameters.as_deref(), &[], Some(&it.body)).1;
            }
            Expr::BinOp(it) => return self.operation(&it.left, it.op, &it.right),
            Expr::BoolOp(it) => (Kind::Copy, self.alternatives(it)),
            Expr::If(it) => {
                let test = self.value(&it.test);
                let choice = self.choice(CHOICE, test);
                self.graph.fragile.extend((!are_alike(&it.body, &it.orelse)).then_some(choice));
                (Kind::Copy, vec![choice, self.value(&it.body), self.value(&it.orelse)])
            }
            Expr::Compare(it) => (comparison(it), self.parts(expression)),
            Expr::Named(it) => {
                let value = self.value(&it.value);
                self.assign(&it.target, value);
                return value;
            }
            Expr::Dict(it) => return self.dictionary(it),
            Expr::ListComp(it) => (Kind::Collection, self.collect(&it.generators, None, &it.elt)),
            Expr::SetComp(it) => {
                let items = self.collect(&it.generators, None, &it.elt);
                return self.set_of(items);
            }
            Expr::Generator(it) => {
                let items = self.collect(&it.generators, None, &it.elt);
                let all = self.add(Kind::Collection, items);
                self.graph.generators.push(all);
                return all;
            }
            Expr::DictComp(it) => {
                (Kind::Collection, self.collect(&it.generators, it.key.as_deref(), &it.value))
            }
            Expr::Yield(_) | Expr::YieldFrom(_) => {
                let parts = self.parts(expression);
                let value = self.add(Kind::Copy, parts);
                self.write(self.graph.functions[self.site.function].result, value, How::Assigns);
                return value;
            }
            Expr::UnaryOp(it) if it.op.is_not() => (Kind::Truth, self.parts(expression)),
            Expr::FString(it) => (Kind::Computed, self.interpolations(it)),
            Expr::Tuple(it) => {
                let items = self.sequence(&it.elts);
                let tuple = self.add(Kind::Collection, items);
                self.graph.tuples.extend(
                    (!it.iter().any(Expr::is_starred_expr)).then_some((tuple, &it.elts[..])),
                );
                return tuple;
            }
            Expr::List(_) => (Kind::Collection, self.parts(expression)),
            Expr::Set(_) => {
                let items = self.parts(expression);
                return self.set_of(items);
            }
            Expr::Await(_) => (Kind::Copy, self.parts(expression)),
            Expr::Starred(_) => {
                let parts = self.parts(expression);
                self.graph.spread_out.extend(&parts);
                (Kind::Piece, parts)
            }
            Expr::NoneLiteral(_) | Expr::NumberLiteral(_) | Expr::BooleanLiteral(_) => {
                (Kind::Copy, Vec::new())
            }
            _ => (Kind::Computed, self.parts(expression)),
        };
        self.add(kind, inputs)
    }

    fn set_of(&mut self, items: Vec<Id>) -> Id {
        let set = self.add(Kind::Collection, items);
        self.with_source(set, taint::UNSTEADY)
    }

    fn parts(&mut self, expression: &'p Expr) -> Vec<Id> {
        let mut parts = Parts(Vec::new());
        visitor::walk_expr(&mut parts, expression);
        parts.0.into_iter().map(|it| self.value(it)).collect()
    }

    /// Reads the texts and the fields of an f-string.
    fn interpolations(&mut self, it: &'p ExprFString) -> Vec<Id> {
        let mut parts = Vec::new();
        let elements: Vec<_> = it.value.elements().collect();
        let is_sign = |letter: Option<char>| letter.is_some_and(|it| !it.is_alphanumeric());
        for (at, element) in elements.iter().enumerate() {
            let Some(field) = element.as_interpolation() else {
                let text = self.add(Kind::Computed, Vec::new());
                element.as_literal().into_iter().for_each(|it| self.note_text(text, &it.value));
                parts.push(text);
                continue;
            };
            let printed = self.formatted(field);
            self.graph.fields.extend(parts.last().map(|before| (*before, printed)));
            parts.push(printed);
            let before = elements[..at].last().map(|it| it.as_literal()?.chars().last());
            let after = elements.get(at + 1).map(|it| it.as_literal()?.chars().next());
            self.graph.interpolated.insert(printed, before.into_iter().chain(after).all(is_sign));
        }
        parts
    }

    fn formatted(&mut self, field: &'p InterpolatedElement) -> Id {
        let mut inputs = vec![self.value(&field.expression)];
        let mut kept = Some(0);
        for part in field.format_spec.iter().flat_map(|it| &it.elements) {
            kept = kept.and(part.as_literal().and_then(|it| format_taint(&it.value)));
            inputs.extend(part.as_interpolation().map(|it| self.value(&it.expression)));
        }
        let printed = self.add(if kept.is_some() { Kind::Copy } else { Kind::Narrowed }, inputs);
        self.graph.printed.push(printed);
        self.with_source(printed, kept.unwrap_or(0))
    }

    /// Reads a tuple or arguments, in which a value may follow the name of the key's header.
    pub(super) fn sequence(&mut self, items: &'p [Expr]) -> Vec<Id> {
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
            let calls = self.graph.calls.len();
            let value = self.value(operand);
            let may_fail = self.graph.calls.len() > calls || !operand.is_compare_expr();
            self.graph.fragile.extend(inputs.last().filter(|_| may_fail));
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
            let one = self.add(Kind::Piece, vec![all]);
            self.assign(target, one);
            let length = self.add(Kind::Guard, vec![all]);
            inputs.extend((!is_fixed_range(iter)).then(|| self.choice(CHOICE, length)));
            for test in ifs {
                let test = self.value(test);
                inputs.push(self.choice(CHOICE, test));
                self.graph.fragile.extend(inputs.last());
            }
        }
        inputs.extend(name.into_iter().chain([item]).map(|it| self.value(it)));
        inputs
    }

    pub(super) fn operation(&mut self, left: &'p Expr, operator: Operator, right: &'p Expr) -> Id {
        let inputs = vec![self.value(left), self.value(right)];
        let has_number = left.is_number_literal_expr() || right.is_number_literal_expr();
        let kind = match operator {
            Operator::Add if !has_number => Kind::Computed,
            Operator::BitOr if left.is_dict_expr() || right.is_dict_expr() => {
                return self.add(Kind::Copy, inputs);
            }
            Operator::Mod | Operator::FloorDiv
                if number_of(right).is_none_or(|it| it > AN_HOUR) =>
            {
                Kind::Aspect
            }
            _ => Kind::Narrowed,
        };
        let result = self.add(kind, inputs.clone());
        self.graph.sums.push(result);
        let combines = matches!(
            operator,
            Operator::BitAnd | Operator::BitOr | Operator::BitXor | Operator::Sub
        );
        self.graph.combined.extend(combines.then_some(result));
        let multiplies = matches!(operator, Operator::Mult | Operator::Pow | Operator::LShift);
        self.graph.products.extend(multiplies.then_some(result));
        self.graph
            .sequences
            .extend(matches!(operator, Operator::Add | Operator::Mult).then_some(result));
        if matches!(operator, Operator::Div | Operator::FloorDiv) {
            self.graph.partial.push(inputs[1]);
        }
        let takes_any = combines || matches!(operator, Operator::Add | Operator::Mult);
        self.graph
            .fragile
            .extend((!takes_any && !left.is_string_literal_expr()).then_some(inputs[1]));
        match operator {
            Operator::Mod => {
                self.graph.formats.push((result, inputs[0]));
                self.graph.printed.push(inputs[1]);
            }
            // It may also merge two dictionaries.
            Operator::BitOr if !has_number => {
                return self.add(Kind::Copy, [inputs, vec![result]].concat());
            }
            _ => {}
        }
        result
    }

    fn dictionary(&mut self, it: &'p ExprDict) -> Id {
        let all = self.add(Kind::Collection, Vec::new());
        let has_only_texts = it.iter_keys().all(|it| it.and_then(text_of).is_some());
        for item in it {
            let value = self.value(&item.value);
            let name = item.key.as_ref().and_then(text_of).filter(|_| has_only_texts);
            self.graph.entries.extend(name.map(|name| ((all, name), value)));
            let field = item.key.as_ref().map_or(value, |name| self.field(name, value));
            self.graph.nodes[all].inputs.push(field);
        }
        all
    }

    /// Reads an entry of a dictionary.
    pub(super) fn field(&mut self, name: &'p Expr, value: Id) -> Id {
        // A number may be that of an order.
        let Some(text) = text_of(name)
            .filter(|it| !it.ends_with(|it: char| it.is_ascii_digit()) || mentions(KEYS, it))
        else {
            let name = self.value(name);
            self.graph.fields.push((name, value));
            return self.add(Kind::Collection, vec![name, value]);
        };
        if mentions(KEYS, text) {
            self.graph.keys.push(value);
        }
        if mentions(READ_BY_BANK, text) { value } else { self.add(Kind::Extra, vec![value]) }
    }

    pub(super) fn attribute(&mut self, owner: &'p Expr, name: &'p str) -> Id {
        let object = self.value(owner);
        let kind = if names::is_self(owner) { Kind::Computed } else { Kind::Owner };
        let mut inputs = vec![self.add(kind, vec![object])];
        self.graph.owners.push((inputs[0], name));
        let is_module =
            self.path(owner).is_some_and(|it| self.libraries.values().any(|known| *known == it));
        if !is_module {
            inputs.push(self.graph.symbol(ATTRIBUTES, name));
        }
        let id = self.add(if is_in(FLAGS, name) { Kind::Truth } else { Kind::Copy }, inputs);
        if is_in(CHARGES, name) {
            self.graph.verbs.push((id, object, name));
        }
        self.with_source(id, if is_in(CLOCKS, name) { taint::CLOCK } else { 0 })
    }

    fn subscript(&mut self, it: &'p ExprSubscript) -> Id {
        let (all, index) = (self.value(&it.value), self.value(&it.slice));
        let kind = match &*it.slice {
            Expr::Slice(slice) if slice.lower.is_none() && slice.step.is_none() => {
                match slice.upper.as_deref().and_then(number_of) {
                    Some(LONG_TEXT..) => Kind::Computed,
                    Some(ENOUGH_LETTERS..) => Kind::Head,
                    _ => Kind::Narrowed,
                }
            }
            Expr::Slice(_) => Kind::Narrowed,
            Expr::StringLiteral(name) => field_kind(name.value.to_str()),
            _ => Kind::Piece,
        };
        let part = self.add(kind, vec![all]);
        self.graph.sequences.extend(it.slice.is_slice_expr().then_some(part));
        if kind == Kind::Piece {
            self.graph.partial.push(index);
            self.graph.items.push((part, index));
        }
        let inputs = [part].into_iter().chain(self.lookup(all, &it.slice, index)).collect();
        let is_flag = text_of(&it.slice).is_some_and(|it| is_in(FLAGS, it));
        let item = self.add(if is_flag { Kind::Truth } else { Kind::Item }, inputs);
        self.graph.named_items.extend(text_of(&it.slice).map(|name| (item, (all, name))));
        item
    }

    pub(super) fn lookup(&mut self, all: Id, index: &Expr, value: Id) -> Option<Id> {
        if index.is_literal_expr() {
            return None;
        }
        // Only whether the collection changes matters here, and not what is in it.
        let state = self.add(Kind::State, vec![all]);
        let found = self.add(Kind::Matched, vec![value, state]);
        Some(self.add(CHOICE, vec![found]))
    }
}
