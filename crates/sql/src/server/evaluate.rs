//! The value of an expression whose variables and subqueries are already filled in.

use std::cmp::Ordering;

use super::arithmetic::{calculated, fitted, too_large};
use super::choice::Sorted;
use super::clock;
use super::like::is_like;
use super::rows::Row;
use super::run::{Attempt, Stop};
use super::unknown::Unknown;
use crate::tree::{Collation, DAY, Datum, Decimal, Engine, Expr, Op, Order, Refusal, Schema};

const MAX_TEXT_BYTES: usize = 4096;

fn unpredictable(value: &Datum) -> Stop {
    Stop::Refuse(Refusal::new(
        "The result depends on the value of {}, which the model does not know. Use a fixed value or a counter.",
        "结果取决于 {} 的值，而模型不知道这个值。请改用固定值或计数器。",
        &[if value.relative().is_some() { "NOW()" } else { "UUID()" }],
    ))
}

/// Refuses an operand's error if another operand decides the result. A server may then never compute this one.
fn unless_skipped<'e>(
    stop: Stop,
    failed: &Expr,
    all: &'e [Expr],
    decides: impl Fn(&'e Expr) -> bool,
) -> Stop {
    let mut others = all.iter().filter(|other| !std::ptr::eq(*other, failed));
    if !matches!(stop, Stop::Fail(..)) || !others.any(decides) {
        return stop;
    }
    Stop::Refuse(Refusal::new(
        "A value here does not fit its type, and the server may or may not compute it. Use a wider type, such as BIGINT.",
        "这里有个值超出了类型的范围，而数据库不一定会计算它。请改用范围更大的类型，例如 BIGINT。",
        &[],
    ))
}

/// Writes a value as `CONCAT` does.
pub(super) fn plain_text(value: &Datum) -> Attempt<String> {
    match value {
        Datum::Text(text) => Ok(text.clone()),
        _ if value.relative().is_some() || matches!(value, Datum::Uuid(..)) => {
            Err(unpredictable(value))
        }
        _ => Ok(value.number().ok_or_else(too_large)?.to_string()),
    }
}

/// Applies `lower()` or `upper()` to the letters of ASCII.
pub(super) fn in_case(case: &Op, text: &str) -> String {
    if *case == Op::Lower { text.to_ascii_lowercase() } else { text.to_ascii_uppercase() }
}

/// Refuses a text with other letters that `lower()` or `upper()` may change.
pub(super) fn check_case(case: &Op, text: &str) -> Attempt<()> {
    let changes = |it: char| if *case == Op::Lower { it.is_uppercase() } else { it.is_lowercase() };
    let Some(letter) = text.chars().find(|&it| !it.is_ascii() && changes(it)) else {
        return Ok(());
    };
    Err(Stop::Refuse(Refusal::new(
        "The server’s locale decides whether lower() and upper() change `{}`. Use the letters of ASCII.",
        "lower() 和 upper() 是否改变 `{}`，取决于服务器的区域设置。请改用 ASCII 字母。",
        &[&letter.to_string()],
    )))
}

impl Schema {
    /// Evaluates an expression of the client, which has variables but no row.
    pub fn compute(&self, expr: &Expr, variables: &[Option<Datum>]) -> Result<Datum, Refusal> {
        // Variables do not inherit a column's quirks, such as that all emoji are equal.
        let collation = Collation::default();
        if self.collation.ignores_case() && self.collation != collation {
            let (tables, enums, dates) = (Vec::new(), Vec::new(), self.dates.clone());
            let client = Schema { collation, tables, enums, dates, ..*self };
            return client.compute(expr, variables);
        }
        let filled = replaced(expr, &|part| match part {
            Expr::Variable(slot) => {
                Some(Expr::Value(variables.get(*slot).cloned().flatten().unwrap_or(Datum::Null)))
            }
            _ => None,
        });
        self.value(&filled, &[], &[]).map_err(|stop| match stop {
            Stop::Refuse(refusal) => refusal,
            Stop::Unknown(unknown) => unknown.refusal(None),
            _ => Refusal::new(
                "A value does not fit the type of its variable, its CAST or its operands. Use a wider type.",
                "值超出了变量、CAST 或操作数类型的范围。请改用范围更大的类型。",
                &[],
            ),
        })
    }

    pub(super) fn holds(&self, condition: &Expr, row: &[Datum]) -> Attempt<bool> {
        Ok(self.value(condition, row, &[])?.truth() == Some(true))
    }

    /// Evaluates `expr` on a row; its aggregates range over `group`.
    pub(super) fn value(&self, expr: &Expr, row: &[Datum], group: &[Row]) -> Attempt<Datum> {
        let (op, parts) = match expr {
            Expr::Value(value) => return Ok(value.clone()),
            Expr::Column(column) => return Ok(row.get(*column).cloned().unwrap_or(Datum::Null)),
            Expr::Apply(op, parts) => (op, parts),
            _ => return Err(Refusal::unmodelled("(SELECT …)").into()),
        };
        let of = |part| self.value(part, row, group);
        let mut values = Vec::new();
        match op {
            Op::And | Op::Or => {
                let decisive = *op == Op::Or;
                let mut result = Datum::Bool(!decisive);
                for part in parts {
                    let decides = |other| of(other).is_ok_and(|own| own.truth() == Some(decisive));
                    match of(part)
                        .map_err(|stop| unless_skipped(stop, part, parts, decides))?
                        .truth()
                    {
                        Some(truth) if truth == decisive => return Ok(Datum::Bool(decisive)),
                        Some(_) => {}
                        None => result = Datum::Null,
                    }
                }
                return Ok(result);
            }
            Op::Case | Op::Coalesce => {
                for pair in parts.chunks(if *op == Op::Case { 2 } else { 1 }) {
                    match (of(&pair[0])?, pair.get(1)) {
                        (Datum::Null, _) => {}
                        (value, None) => return Ok(value),
                        (value, Some(result)) if value.truth() == Some(true) => return of(result),
                        _ => {}
                    }
                }
                return Ok(Datum::Null);
            }
            _ if op.is_aggregate() => {
                for member in group {
                    values.push(self.value(&parts[0], member, &[])?);
                }
            }
            _ => {
                let decides = |other| *op == Op::In || matches!(of(other), Ok(Datum::Null));
                for part in parts {
                    values
                        .push(of(part).map_err(|stop| unless_skipped(stop, part, parts, decides))?);
                }
            }
        }
        let skips_nulls = matches!(op, Op::Greatest | Op::Least) && self.engine == Engine::Postgres;
        if skips_nulls || op.is_aggregate() {
            values.retain(|value| *value != Datum::Null);
        }
        self.apply(op, &values)
    }

    fn apply(&self, op: &Op, values: &[Datum]) -> Attempt<Datum> {
        let has_null = values.contains(&Datum::Null);
        Ok(match (op, values) {
            (Op::StandIn(formula), _) => formula.stand_in(values),
            _ if !matches!(op, Op::Concat | Op::Cast(_))
                && let Some(value) = values.iter().find(|value| value.has_stand_in()) =>
            {
                return Err(Stop::Unknown(Unknown::Value(value.clone())));
            }
            (Op::IsNull, _) => Datum::Bool(has_null),
            (Op::Count, _) => Datum::whole(values.len() as i128),
            (Op::CountDistinct, _) => {
                let mut count = 0;
                for (nth, value) in values.iter().enumerate() {
                    count += i128::from(!self.is_among(value, &values[..nth])?);
                }
                Datum::whole(count)
            }
            (Op::In, [_]) => Datum::Bool(false),
            (Op::In, [value, list @ ..]) if self.is_among(value, list)? => Datum::Bool(true),
            (_, []) => Datum::Null,
            _ if has_null => Datum::Null,
            (Op::In, _) => Datum::Bool(false),
            (Op::Not, [value]) => Datum::Bool(value.truth() == Some(false)),
            (Op::Eq | Op::Ne, [a, b]) => Datum::Bool(self.same(a, b)? == (*op == Op::Eq)),
            (Op::Lt | Op::Le | Op::Gt | Op::Ge, [a, b]) => {
                Datum::Bool(satisfies(op, self.compare(a, b)?))
            }
            (Op::Greatest | Op::Max | Op::Least | Op::Min, [first, rest @ ..]) => {
                let wants_larger = matches!(op, Op::Greatest | Op::Max);
                let mut best = first;
                for value in rest {
                    let is_tie = value == best && value.relative().is_some();
                    let order = if is_tie { Ordering::Equal } else { self.compare(value, best)? };
                    if order.is_eq() && value != best && matches!(value, Datum::Text(_)) {
                        let spellings = Box::new([best.clone(), value.clone()]);
                        return Err(Stop::Unknown(Unknown::Order(spellings)));
                    }
                    // Of 1.0 and 1.00, PostgreSQL's aggregates keep the later.
                    let takes_tie = op.is_aggregate() && self.engine == Engine::Postgres;
                    if if order.is_eq() { takes_tie } else { order.is_gt() == wants_larger } {
                        best = value;
                    }
                }
                best.clone()
            }
            (Op::Length, [text]) => Datum::whole(plain_text(text)?.chars().count() as i128),
            (Op::Like(escape), [text, pattern]) => {
                let (text, pattern) = (plain_text(text)?, plain_text(pattern)?);
                Datum::Bool(is_like(&text, &pattern, *escape, self.collation)?)
            }
            (Op::Unpadded, [Datum::Text(text)]) if text.ends_with(' ') => {
                return Err(Refusal::trailing_space(text).into());
            }
            (Op::Unpadded, [value]) => value.clone(),
            (Op::Rank(labels), [value]) => {
                let label = plain_text(value)?;
                Datum::whole(labels.iter().take_while(|own| **own != label).count() as i128)
            }
            (Op::Label(labels), [rank]) => {
                let label = rank.number().and_then(|rank| labels.get(rank.units as usize));
                label.cloned().map_or(Datum::Null, Datum::Text)
            }
            (Op::Lower | Op::Upper, [text]) => {
                let text = plain_text(text)?;
                check_case(op, &text)?;
                Datum::Text(in_case(op, &text))
            }
            (Op::Concat, _) => {
                let mut text = String::new();
                for value in values {
                    text += &plain_text(value)?;
                }
                if text.len() > MAX_TEXT_BYTES {
                    return Err(too_large());
                }
                Datum::Text(text)
            }
            (Op::Shift, [time, months, seconds]) => clock::shifted(time, months, seconds)?,
            (Op::AddDays | Op::SubDays, [date, days]) => {
                let day = if *op == Op::AddDays { DAY } else { -DAY };
                let seconds = days.number().ok_or_else(too_large)?.units * i128::from(day);
                clock::shifted(date, &Datum::whole(0), &Datum::whole(seconds))?
            }
            (Op::Cast(target), [value]) => match self.converted(target, value, "") {
                // MySQL fails, wraps around or takes the nearest value, by the kind of statement.
                Err(Stop::Fail(..)) if self.engine == Engine::MySql => {
                    return Err(Stop::Refuse(Refusal::new(
                        "{} does not fit the type of its variable or its CAST. Use a wider type.",
                        "{} 超出了变量或 CAST 目标类型的范围。请改用范围更大的类型。",
                        &[&value.to_string()],
                    )));
                }
                converted => converted?,
            },
            (_, [first, rest @ ..]) => {
                let number = |value: &Datum| value.number().ok_or_else(too_large);
                let mut result = number(first)?;
                for value in rest {
                    result = calculated(self.engine, op, result, number(value)?)?;
                }
                let count = Decimal::whole(values.len() as i128);
                Datum::Number(match op {
                    Op::Fit(width) => fitted(result, *width)?,
                    Op::Neg => Decimal { units: result.units.saturating_neg(), ..result },
                    Op::Abs => Decimal { units: result.units.saturating_abs(), ..result },
                    Op::Avg => calculated(self.engine, &Op::Div, result, count)?,
                    Op::Places(scale) if result.scale != *scale => {
                        return Err(Stop::Refuse(Refusal::new(
                            "MySQL may write {0} with other places as it becomes text. Write CAST(… AS DECIMAL(20, {1})) around it.",
                            "MySQL 把 {0} 转成文本时，小数位数可能不同。请在外面加上 CAST(… AS DECIMAL(20, {1}))。",
                            &[&result.to_string(), &scale.to_string()],
                        )));
                    }
                    Op::Round(scale) | Op::Shown(scale) => {
                        result.rescaled(*scale).ok_or_else(too_large)?
                    }
                    _ => result,
                })
            }
        })
    }

    fn is_among(&self, value: &Datum, list: &[Datum]) -> Attempt<bool> {
        for member in list {
            if *member != Datum::Null && self.same(value, member)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Tests equality as `GROUP BY` does: NULL is the same as NULL.
    fn same(&self, a: &Datum, b: &Datum) -> Attempt<bool> {
        if let Some(order) = self.by_clock(a, b) {
            return Ok(order?.is_eq());
        }
        for (value, other) in [(a, b), (b, a)] {
            if *value == Datum::UNDRAWN && *other != Datum::Null {
                return Err(unpredictable(value));
            }
        }
        Ok(self.collated(a) == self.collated(b))
    }

    pub(super) fn same_rows(&self, a: &[Datum], b: &[Datum]) -> Attempt<bool> {
        for (a, b) in a.iter().zip(b) {
            if !self.same(a, b)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Orders two values. NULL is last in PostgreSQL, and first in MySQL.
    pub(super) fn compare(&self, a: &Datum, b: &Datum) -> Attempt<Ordering> {
        match (a, b) {
            (Datum::Null, _) | (_, Datum::Null) if self.engine == Engine::Postgres => Ok(b.cmp(a)),
            (Datum::Null, _) | (_, Datum::Null) => Ok(a.cmp(b)),
            (value @ Datum::Uuid(..), _) | (_, value @ Datum::Uuid(..)) => {
                Err(unpredictable(value))
            }
            (Datum::Text(left), Datum::Text(right)) => self
                .text_order(left, right)
                .ok_or_else(|| Stop::Unknown(Unknown::Order(Box::new([a.clone(), b.clone()])))),
            _ => self.by_clock(a, b).unwrap_or_else(|| Ok(self.collated(a).cmp(&self.collated(b)))),
        }
    }

    /// Sorts rows by the keys beside them. Rows with equal keys keep their order.
    pub(super) fn sorted(&self, rows: Vec<(Vec<Datum>, Row)>, order: &[Order]) -> Attempt<Sorted> {
        let mut sorted: Vec<(Vec<Datum>, Row)> = Vec::new();
        for (keys, row) in rows {
            let (mut low, mut high) = (0, sorted.len());
            while low < high {
                let middle = (low + high) / 2;
                let mut is_before = false;
                for ((a, b), order) in keys.iter().zip(&sorted[middle].0).zip(order) {
                    let ordering = self.compare(a, b).map_err(|stop| clock::in_sort(stop, a, b))?;
                    if ordering.is_ne() {
                        is_before = ordering.is_lt() != order.descends;
                        break;
                    }
                }
                (low, high) = if is_before { (low, middle) } else { (middle + 1, high) };
            }
            sorted.insert(low, (keys, row));
        }
        Ok(sorted.into())
    }

    pub(super) fn sort_keys(
        &self,
        order: &[Order],
        row: &[Datum],
        group: &[Row],
    ) -> Attempt<Vec<Datum>> {
        order.iter().map(|order| self.value(&order.by, row, group)).collect()
    }

    pub(super) fn ordered(&self, rows: Vec<Row>, order: &[Order]) -> Attempt<Sorted> {
        let mut keyed = Vec::new();
        for row in rows {
            keyed.push((self.sort_keys(order, &row, &[])?, row));
        }
        self.sorted(keyed, order)
    }
}

pub(super) fn satisfies(op: &Op, ordering: Ordering) -> bool {
    match op {
        Op::Lt => ordering.is_lt(),
        Op::Le => ordering.is_le(),
        Op::Gt => ordering.is_gt(),
        _ => ordering.is_ge(),
    }
}

/// Copies an expression, with those parts replaced for which `replacement` has one.
pub(super) fn replaced(expr: &Expr, replacement: &dyn Fn(&Expr) -> Option<Expr>) -> Expr {
    replacement(expr).unwrap_or_else(|| match expr {
        Expr::Apply(op, parts) => {
            Expr::Apply(op.clone(), parts.iter().map(|part| replaced(part, replacement)).collect())
        }
        _ => expr.clone(),
    })
}
