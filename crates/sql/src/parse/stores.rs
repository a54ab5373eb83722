//! Finds the values that a statement stores, without parsing them. Those for unread columns need not be modelled.

use super::ddl::{group, is_harmless, items, outside, written};
use super::kind::assigned;
use super::lexer::{Class, Lexeme, after, is_any, word};
use super::lower::{Clash, Lower, find_table};
use super::tokens;
use super::tree::{Datum, Expr, Op, Recipe, Refusal};

/// The beginning of the variables that stand in for values.
pub(super) const STAND_IN: &str = "\0";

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

impl Lower<'_> {
    /// Replaces the values that are not modelled and go into unread columns. Every lexeme keeps its place.
    pub(super) fn with_stand_ins(&mut self, statement: &[Lexeme]) -> Vec<Lexeme> {
        let (tables, mut replaced) = (&self.schema.tables, statement.to_vec());
        let find = |name: &str| {
            let table = find_table(&mut tables.iter().map(|it| it.name.as_str()), name)?;
            Some((table, tables[table].columns.iter().map(|it| it.name.clone()).collect()))
        };
        for store in stores(statement, find) {
            let columns = &tables[store.table].columns;
            let column = columns.iter().position(|it| it.is_unread && it.name == store.column);
            let start = store.value.first().and_then(|it| statement.element_offset(it));
            if let Some((column, start)) = column.zip(start)
                && is_harmless(store.value)
                && !self.can_store(&store, column)
                && let Some(inputs) = self.inputs(&store, start)
            {
                let blank = |it: &mut Lexeme| (it.class, it.text) = (Class::Sign, String::new());
                replaced[start..][..store.value.len()].iter_mut().for_each(blank);
                replaced[start].class = Class::Variable;
                replaced[start].text = format!("{STAND_IN}{}", self.stand_ins.len());
                self.stand_ins.push(Expr::Apply(Op::StandIn, inputs));
            }
        }
        replaced
    }

    fn can_store(&self, store: &Store, column: usize) -> bool {
        let mut lower = Lower::new(self.schema, self.names);
        let lowered = lower
            .enter(store.table, None, !store.is_assignment)
            .and_then(|()| tokens::expression(store.value, self.schema.engine))
            .and_then(|value| lower.expr(&value))
            .and_then(|value| assigned(value, self.kind_of(store.table, column)));
        lowered.is_ok() || store.value[0].is("DEFAULT")
    }

    /// Lists a value's line, and the variables and columns in it. `None` if a variable is unknown, or a name is ambiguous.
    fn inputs(&mut self, store: &Store, start: usize) -> Option<Vec<Expr>> {
        let columns = &self.schema.tables[store.table].columns;
        let mut inputs = vec![Expr::Value(Datum::whole(store.value[0].line.into()))];
        for (nth, lexeme) in store.value.iter().enumerate() {
            let is_call = store.value.get(nth + 1).is_some_and(|next| next.is("("));
            let name = word(lexeme).filter(|_| !is_call).unwrap_or_default();
            let column = columns.iter().position(|it| !name.is_empty() && it.name == name);
            let column = column.filter(|_| store.is_assignment);
            if lexeme.class == Class::Variable {
                inputs.push(self.variable(&lexeme.spelling()).ok()?.0);
            } else if column.is_some()
                && self.names.clash == Clash::Error
                && (nth == 0 || !store.value[nth - 1].is("."))
                && self.variable(&name).is_ok()
            {
                return None;
            } else if let Ok((variable, _)) = self.variable(&name)
                && (column.is_none() || self.names.clash == Clash::Variable)
            {
                self.bare_variables.push((start + nth + 1) as u64);
                inputs.push(variable);
            } else if let Some(column) = column {
                let is_proposed = nth > 1 && is_any(&store.value[nth - 2], "excluded new VALUES");
                inputs.push(Expr::Column(column + if is_proposed { columns.len() } else { 0 }));
            }
        }
        Some(inputs)
    }
}

/// Names the columns that get a stand-in, for the answer.
pub(super) fn note_stand_ins(recipe: &mut Recipe) {
    let mut names = Vec::new();
    for (value, place) in recipe.commands().flat_map(|command| command.action.expressions()) {
        if let (Expr::Apply(Op::StandIn, _), Some((table, column))) = (value, place) {
            let table = &recipe.schema.tables[table];
            names.push(format!("{}.{}", table.name, table.columns[column].name));
        }
    }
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
