//! The gist of a statement and of its result: the few words that fit on an arrow.

use faultline_kernel::phrase;
use faultline_kernel::phrase::Phrase;

use super::{Call, Next};
use crate::tree::{
    Action, Command, Datum, Expr, Op, Recipe, Shape, Source, Sql, Step, Strength, Table,
};

/// The maximum number of characters in a part that comes from the user's names and values.
const LONGEST: usize = 28;

fn is_short(text: &str) -> bool {
    text.chars().count() <= LONGEST
}

/// Tells whether the file has a variable of this name. The reader adds others, such as `(SELECT)`, for values in passing.
fn is_written(name: &str) -> bool {
    let is_word = |word: &str| {
        word.starts_with(|first: char| !first.is_ascii_digit())
            && word.chars().all(|letter| letter.is_alphanumeric() || "_@$".contains(letter))
    };
    name != "RETURN" && name.trim_end_matches("()").split('.').all(is_word)
}

/// The meaning of a query's result, where its values do not show that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// Whether there is a row.
    Row(bool),
    /// Whether a condition holds.
    Condition(bool),
}

impl Finding {
    /// Interprets the `row` of a query that stands for a condition.
    pub(crate) fn of(command: &Command, row: &[Datum]) -> Option<Finding> {
        let (Action::Select(query), true) = (&command.action, command.is_condition) else {
            return None;
        };
        let holds = row.first()?.truth() == Some(true);
        Some(match query.items.first()? {
            Expr::Query(Shape::Exists, _) => Finding::Row(holds),
            Expr::Apply(Op::Not, parts) if matches!(parts[..], [Expr::Query(Shape::Exists, _)]) => {
                Finding::Row(!holds)
            }
            _ => Finding::Condition(holds),
        })
    }

    fn phrase(self) -> Phrase {
        match self {
            Finding::Row(true) => phrase!("a row", "有行"),
            Finding::Row(false) => phrase!("no row", "没有行"),
            Finding::Condition(true) => phrase!("condition true", "条件成立"),
            Finding::Condition(false) => phrase!("condition false", "条件不成立"),
        }
    }
}

impl Recipe {
    /// Names a statement by its guard, or else by what it reads or writes: `SET balance = 20`.
    /// Returns `None` if there is nothing short to add to its keyword.
    #[inline(never)]
    pub fn gist(&self, sql: &Sql) -> Option<Phrase> {
        let on = |table: usize| Terms { recipe: self, sql, table: &self.schema.tables[table] };
        let (guard, plain) = match &sql.command.action {
            Action::Select(select) => {
                let what = match (select.lock, &select.items[..]) {
                    (Some(Strength::Update), _) => "FOR UPDATE",
                    (Some(Strength::Share), _) => "FOR SHARE",
                    (None, [item]) => on(select.from?).name(item)?,
                    _ => return None,
                };
                (None, Some(format!("SELECT {what}")))
            }
            Action::Change(change) => {
                let terms = on(change.table);
                let set = change.set.iter().find_map(|(column, to)| terms.assignment(*column, to));
                let conditions = change.filter.conjuncts();
                // A leading equality only finds the row.
                let finds_row = matches!(conditions.first()?, Expr::Apply(Op::Eq, _));
                (terms.guard(&conditions[usize::from(finds_row)..]), set)
            }
            Action::Insert(insert) => {
                let guard = match (&insert.source, &insert.conflict) {
                    (_, Some(conflict)) if conflict.set.is_empty() => {
                        return Some(phrase!("INSERT if new", "INSERT 仅当不存在"));
                    }
                    (Source::Select(select), _) => on(select.from?).guard(&[&select.having]),
                    _ => None,
                };
                (guard, Some(format!("INSERT {}", on(insert.table).table.name)))
            }
            _ => return None,
        };
        match guard {
            Some(guard) => Some(phrase!("{} if {}", "{} 仅当 {}", sql.keyword(), guard)),
            None => plain.filter(|plain| is_short(plain)).map(Phrase::Data),
        }
    }
}

impl Call {
    /// Describes the awaited `row` with the names of the variables that receive it: `balance = 100`.
    #[inline(never)]
    pub fn gist(&self, recipe: &Recipe, row: &[Datum]) -> Option<Phrase> {
        let (Step::Send(command, into), Next::Send(batch)) =
            (self.step(recipe)?, self.next(recipe))
        else {
            return None;
        };
        // A snapshot may have been sent in the statement's place.
        if batch.last()?.command != *command {
            return None;
        }
        if let Some(finding) = Finding::of(command, row) {
            return Some(finding.phrase());
        } else if into.is_empty() {
            let locks = matches!(&command.action, Action::Select(select) if select.lock.is_some());
            return locks.then(|| phrase!("locked", "已加锁"));
        }
        let names = &self.program(recipe)?.variables;
        if !into.iter().all(|slot| is_written(&names[*slot])) {
            return None;
        }
        let named = into.iter().zip(row).map(|(slot, value)| format!("{} = {value}", names[*slot]));
        let text = named.collect::<Vec<_>>().join(", ");
        is_short(&text).then_some(Phrase::Data(text))
    }
}

/// The context in which the expressions of a statement are written out.
struct Terms<'a> {
    recipe: &'a Recipe,
    sql: &'a Sql,
    table: &'a Table,
}

impl<'a> Terms<'a> {
    fn name(&self, expr: &Expr) -> Option<&'a str> {
        match expr {
            Expr::Column(column) => Some(&self.table.columns.get(*column)?.name),
            Expr::Apply(Op::Sum, _) => Some("SUM"),
            Expr::Apply(Op::Count, _) => Some("COUNT"),
            Expr::Apply(Op::Coalesce, parts) => self.name(parts.first()?),
            _ => None,
        }
    }

    /// Computes a number or a text that the client knows without the server.
    fn value(&self, expr: &Expr) -> Option<String> {
        let needs_server = expr.any(&mut |part| {
            !matches!(
                part,
                Expr::Value(_)
                    | Expr::Variable(_)
                    | Expr::Apply(Op::Add | Op::Sub | Op::Mul | Op::Neg | Op::Fit(_), _)
            )
        });
        if needs_server {
            return None;
        }
        let variables: Vec<_> = self.sql.values.iter().cloned().map(Some).collect();
        let value = self.recipe.schema.compute(expr, &variables).ok()?;
        (value.number().is_some() || matches!(value, Datum::Text(_))).then(|| value.literal())
    }

    fn assignment(&self, column: usize, to: &Expr) -> Option<String> {
        let own = Expr::Column(column);
        let (sign, value) = match to {
            Expr::Apply(Op::Fit(_), sum) => return self.assignment(column, sum.first()?),
            Expr::Apply(op @ (Op::Add | Op::Sub), parts) if parts.len() == 2 && parts[0] == own => {
                (if *op == Op::Add { "+=" } else { "-=" }, &parts[1])
            }
            _ => ("=", to),
        };
        Some(format!("SET {} {sign} {}", self.name(&own)?, self.value(value)?))
    }

    /// Writes the last of the `conditions` that compares something other than the key with a value.
    fn guard(&self, conditions: &[&Expr]) -> Option<String> {
        conditions.iter().rev().find_map(|condition| {
            let Expr::Apply(op, parts) = condition else { return None };
            let sign = match op {
                Op::Eq => "=",
                Op::Ge => ">=",
                Op::Gt => ">",
                Op::Le => "<=",
                Op::Lt => "<",
                _ => return None,
            };
            let [left, right] = &parts[..] else { return None };
            let is_key = matches!(left, Expr::Column(column) if self.table.key().contains(column));
            let text = format!("{} {sign} {}", self.name(left)?, self.value(right)?);
            (!is_key && is_short(&text)).then_some(text)
        })
    }
}
