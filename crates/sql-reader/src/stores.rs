//! Finds the values that a statement stores, without parsing them. Those for unread columns need not be modelled.

use std::collections::{BTreeMap, BTreeSet};

use sqlparser::ast;

use super::ddl::{group, is_harmless, items, outside, written};
use super::formula::{Operand, OperandShape, TermFinder, object_keys};
use super::kind::{Kind, Typed};
use super::lexer::{Class, Lexeme, after, blank, is_any, spelled, statements, word};
use super::lower::{Lower, find_table};
use super::uncomputed::{self, SetupNames, TypeFamily};
use super::{Read, tokens};
use crate::kind::Typing;
use faultline_sql::tree::{Cause, Datum, Expr, Formula, Op, Recipe, Refusal, Schema, Shared};

/// The beginning of the variables that stand in for values.
const STAND_IN: &str = "\0";

/// A value for an unread column that is checked, but not computed.
#[derive(Clone)]
pub(super) struct StandIn {
    /// The [label](Formula::label) of its formula.
    label: String,
    value: Vec<Lexeme>,
    /// The kind of its column.
    kind: Kind,
    /// The place of its first lexeme in the statement.
    start: usize,
    operands: Vec<ast::Expr>,
}

/// A value that an `INSERT` or an `UPDATE` gives to a column.
pub(super) struct Store<'l> {
    pub table: usize,
    pub column: String,
    /// The column's name in the statement, if that has one.
    pub target: &'l [Lexeme],
    pub value: &'l [Lexeme],
    /// Whether the value stands in a `SET`, where it can name the row's columns.
    pub is_assignment: bool,
}

/// Lists what a statement stores. `find` gives the place and the columns of a table.
pub(super) fn stores<'l>(
    statement: &'l [Lexeme],
    find: impl Fn(&str) -> Option<(usize, Vec<String>)>,
) -> Vec<Store<'l>> {
    let mut all = Vec::new();
    let mut writes = (0..statement.len()).filter_map(|nth| written(&statement[nth..]));
    let Some(((table, columns), rest)) = writes.find_map(|(name, rest)| Some((find(&name)?, rest)))
    else {
        return all;
    };
    let (targets, source) =
        group(rest).map_or((Vec::new(), rest), |(it, later)| (items(it), later));
    let mut next = after(source, "VALUES").or(after(source, "VALUE"));
    while let Some((row, later)) = next.and_then(group) {
        for (nth, value) in items(row).into_iter().enumerate() {
            let target = targets.get(nth).copied().unwrap_or_default();
            let column = target.first().map_or_else(|| columns.get(nth).cloned(), word);
            all.extend(column.map(|column| Store {
                table,
                column,
                target,
                value,
                is_assignment: false,
            }));
        }
        next = after(later, ",");
    }
    let is_set = |nth: &usize| {
        rest[*nth].is("SET") || *nth > 0 && after(&rest[nth - 1..], "KEY UPDATE").is_some()
    };
    let set = outside(rest).find(is_set).map_or(&[][..], |nth| &rest[nth + 1..]);
    let end = outside(set).find(|&nth| is_any(&set[nth], "WHERE FROM RETURNING ORDER LIMIT"));
    for item in items(&set[..end.unwrap_or(set.len())]) {
        let Some(sign) = item.iter().position(|lexeme| lexeme.is("=")) else { continue };
        let (target, value) = (&item[..sign], &item[sign + 1..]);
        let column = target.last().and_then(word);
        all.extend(column.map(|column| Store {
            table,
            column,
            target,
            value,
            is_assignment: true,
        }));
    }
    all
}

fn stores_in<'l>(schema: &Schema, statement: &'l [Lexeme]) -> Vec<Store<'l>> {
    stores(statement, |name| {
        let table = find_table(&mut schema.tables.iter().map(|it| it.name.as_str()), name)?;
        Some((table, schema.tables[table].columns.iter().map(|it| it.name.clone()).collect()))
    })
}

/// A line of a transaction, with a table and one of its columns.
pub(super) type ColumnLine = (u32, usize, String);

/// Finds the lines that have different expressions for one column.
pub(super) fn shared_lines(schema: &Schema, body: &[Lexeme]) -> BTreeSet<ColumnLine> {
    let (mut first, mut shared) = (BTreeMap::new(), BTreeSet::new());
    for store in statements(body).into_iter().flat_map(|statement| stores_in(schema, statement)) {
        let Some(start) = store.value.first() else { continue };
        let (place, text) = ((start.line, store.table, store.column), spelled(store.value));
        if *first.entry(place.clone()).or_insert_with(|| text.clone()) != text {
            shared.insert(place);
        }
    }
    shared
}

impl Lower<'_> {
    /// Replaces the values that are not modelled and go into unread columns. Every lexeme keeps its place.
    pub(super) fn with_stand_ins(&mut self, statement: &[Lexeme]) -> Read<Vec<Lexeme>> {
        let (tables, mut replaced) = (&self.schema.tables, statement.to_vec());
        for store in stores_in(self.schema, statement) {
            let columns = &tables[store.table].columns;
            let column = columns.iter().position(|it| it.is_unread && it.name == store.column);
            let start = store.value.first().and_then(|it| statement.element_offset(it));
            if let Some((column, start)) = column.zip(start)
                && is_harmless(store.value)
                && self.needs_stand_in(&store, column)
            {
                let (line, engine) = (store.value[0].line, self.schema.engine);
                let is_shared =
                    self.names.shared_lines.contains(&(line, store.table, store.column));
                let label = if is_shared {
                    format!("{line}, {}", spelled(store.value))
                } else {
                    line.to_string()
                };
                let (value, kind) = (store.value.to_vec(), self.kind_of(store.table, column));
                let operands = uncomputed::operands(store.value, engine, &SetupNames::default())?;
                blank(&mut replaced[start..][..store.value.len()]);
                replaced[start].class = Class::Variable;
                replaced[start].text = format!("{STAND_IN}{}", self.stand_ins.len());
                self.stand_ins.push(StandIn { label, value, kind, start, operands });
            }
        }
        Ok(replaced)
    }

    /// Tells whether the model cannot store a value that a server may. One of a wrong type is left to be refused.
    fn needs_stand_in(&self, store: &Store, column: usize) -> bool {
        let (mut lower, engine) = (Lower::new(self.schema, self.names), self.schema.engine);
        let lowered = lower
            .enter(store.table, None, !store.is_assignment)
            .and_then(|()| tokens::expression(store.value, engine))
            .and_then(|value| lower.expr(&value));
        let value = match lowered {
            Ok(value) => value,
            Err(refusal) => {
                return refusal.cause != Cause::Rejected && !store.value[0].is("DEFAULT");
            }
        };
        let kind = self.kind_of(store.table, column);
        let may_fit = match (&value.0, kind) {
            (_, Kind::Enum(_)) => false,
            // `slips` checks a constant against the type as it was declared.
            _ if matches!(store.value, [Lexeme { class: Class::Text | Class::Number, .. }]) => true,
            (_, Kind::Text | Kind::Char | Kind::Uuid | Kind::Opaque) => true,
            (Expr::Value(Datum::Text(text)), _) if kind.is_time() => {
                TypeFamily::Date.takes_text(text, engine)
            }
            (Expr::Value(Datum::Text(text)), Kind::Bool) => {
                TypeFamily::Bool.takes_text(text, engine)
            }
            _ => false,
        };
        may_fit && Typing(self.schema).assigned(value, kind).is_err()
    }

    /// Lowers `expr` if it stands in for a value: to its formula, and the variables and columns in it.
    pub(super) fn stand_in(&mut self, expr: &ast::Expr) -> Read<Option<Expr>> {
        let ast::Expr::Value(ast::ValueWithSpan { value: ast::Value::Placeholder(name), .. }) =
            expr
        else {
            return Ok(None);
        };
        let nth = name.split_once(STAND_IN).and_then(|(_, nth)| nth.parse::<usize>().ok());
        let Some(value) = nth.and_then(|nth| self.stand_ins.get(nth)).cloned() else {
            return Ok(None);
        };
        let (mut inputs, mut operands) = (Vec::new(), Vec::new());
        let earlier = self.bare_variables.len();
        for name in &value.operands {
            let first = inputs.len();
            let shape = match self.expr(name) {
                Ok(input) => OperandShape::Scalar(inputs.push_mut(input).1),
                Err(refusal) => OperandShape::Record(
                    self.add_fields(name, value.start, &mut inputs).ok_or(refusal)?,
                ),
            };
            operands.push(Operand { name: name.clone(), first, shape });
        }
        // The value was parsed alone, so its places count from its own start.
        self.bare_variables[earlier..].iter_mut().for_each(|place| *place += value.start as u64);
        let (inputs, kinds): (Vec<Expr>, Vec<Kind>) = inputs.into_iter().unzip();
        let formula = value.formula(self.schema, &operands, &kinds)?;
        Ok(Some(Expr::Apply(Op::StandIn(Shared::new(formula)), inputs)))
    }

    /// Adds the fields of a whole row or record to `inputs`, and returns their names. A caught error has none.
    fn add_fields(
        &mut self,
        operand: &ast::Expr,
        start: usize,
        inputs: &mut Vec<Typed>,
    ) -> Option<Vec<Option<String>>> {
        let [written] = uncomputed::name_parts(operand) else { return None };
        let (name, mut fields, mut slots) = (self.stored(written), Vec::new(), Vec::new());
        if self.is_mysql() {
            return None;
        }
        for (slot, (variable, kind)) in self.names.variables.iter().enumerate() {
            if let Some((record, field)) = variable.split_once('.')
                && record == name
            {
                fields.push((!self.names.reshaped.contains(&name)).then(|| field.to_owned()));
                inputs.push((Expr::Variable(slot), *kind));
                slots.push(slot);
            }
        }
        if !slots.is_empty() {
            self.records.push((written.span.start.column + start as u64, slots));
        } else if !["sqlerrm", "sqlstate"].contains(&name.as_str()) {
            let row = self.scope.relations.iter().find(|relation| relation.name == name)?;
            let table = &self.schema.tables[row.table];
            for (nth, column) in table.columns[..table.shown()].iter().enumerate() {
                fields.push(Some(column.name.clone()));
                inputs.push((Expr::Column(row.offset + nth), self.kind_of(row.table, nth)));
            }
        }
        Some(fields)
    }
}

impl StandIn {
    fn formula(self, schema: &Schema, operands: &[Operand], inputs: &[Kind]) -> Read<Formula> {
        let whole = uncomputed::parsed(&self.value, schema.engine)?;
        let sql = spelled(&self.value);
        let is_respelled =
            sql != spelled(&uncomputed::with_plain_operators(&self.value, schema.engine));
        let mut finder = TermFinder { schema, operands, is_respelled, terms: Vec::new() };
        finder.add(
            &whole,
            matches!(self.kind, Kind::Text | Kind::Char | Kind::Opaque).then_some(""),
            true,
        );
        let mut keys = object_keys(&whole, schema.engine);
        keys.iter_mut().for_each(|keys| keys.sort());
        Ok(Formula {
            label: self.label,
            sql,
            numeric: inputs.iter().map(|kind| kind.is_number() || *kind == Kind::Bool).collect(),
            terms: finder.terms,
            keys,
        })
    }
}

/// Names the columns that get a stand-in, for the answer.
pub(super) fn note_stand_ins(recipe: &mut Recipe) {
    let mut names: Vec<String> =
        recipe.formulas().iter().map(|(place, _)| recipe.schema.name_of(*place)).collect();
    names.sort();
    names.dedup();
    recipe.passed_over.extend((!names.is_empty()).then(|| {
        Refusal::new(
            "Passed over, as nothing reads them: the values for {}. They are taken to fit their columns, and appear as their line and inputs.",
            "写入 {} 的值没有被任何语句读取，已略过。假定它们符合列的类型，显示时以所在行号和输入代替。",
            &[&names.join(", ")],
        )
    }));
}
