//! Chooses the table's row for some operands, and converts them for it.

use std::cmp::Reverse;

use super::super::{Read, only_in};
use super::table::{Context, Meaning, Operation, has_cast, is_form_of, operations};
use super::{Kind, Typed, Typing};
use faultline_sql::tree::{Cause, Datum, Engine, Expr, Op, Refusal, Shape, Type, Width};

/// The places that MySQL adds to a quotient, and the most that it shows.
const QUOTIENT_PLACES: u8 = 4;
const MAX_PLACES: u8 = 30;

/// A row of the table, with the operands that it gets.
pub(crate) struct Resolved {
    meaning: &'static Meaning,
    pub operands: Vec<Expr>,
    /// The kind that the first operand was converted to.
    pub takes: Kind,
    pub gives: Kind,
}

/// Refuses a constant whose type nothing settles, or which the servers settle in ways that are not modelled.
pub(crate) fn open_type() -> Refusal {
    Refusal::new(
        "the type of a quoted text or a NULL is not clear. Write a number without quotes, or add a CAST.",
        "无法确定带引号的文本或 NULL 的类型。数字请不要加引号，其他值请加上 CAST。",
        &[],
    )
    .because(Cause::UnquotedTypes)
}

/// Refuses kinds that no row takes. `needed` is the kind that a conversion was to give.
pub(crate) fn lacking(kinds: &[Kind], needed: Option<Kind>) -> Refusal {
    if needed.is_none() && kinds.iter().all(|kind| kind.is_open()) {
        return open_type();
    }
    let has = |test: fn(Kind) -> bool| kinds.iter().copied().chain(needed).any(test);
    let mut names: Vec<&str> = kinds.iter().map(|kind| kind.name()).collect();
    names.dedup();
    let (en, zh) = match needed {
        _ if has(|kind| kind == Kind::Opaque) => (
            "a value of JSON, or of a type that is not modelled, can only be copied. {3}",
            "JSON 和模型不支持的类型，其值只能原样复制。{4}",
        ),
        Some(_) => ("{0} does not become {2} here. {3}", "{1} 不能在这里转成 {2}。{4}"),
        None if names.len() > 1 => ("{0} do not mix here. {3}", "这里不能混用 {1}。{4}"),
        None => ("{0} is not modelled here. {3}", "模型不支持在这里使用 {1}。{4}"),
    };
    let [step_en, step_zh] = if has(|kind| kind == Kind::Opaque) {
        ["Use a column of a plain type.", "请改用基本类型的列。"]
    } else if has(Kind::is_time)
        && (has(Kind::is_number) || kinds.len() > 1 && kinds.iter().all(|kind| kind.is_time()))
    {
        [
            "A time can only be moved by an interval, as in `NOW() - INTERVAL '5' MINUTE`.",
            "时间只能加减 INTERVAL，例如 `NOW() - INTERVAL '5' MINUTE`。",
        ]
    } else if has(|kind| kind == Kind::Quoted) && (has(Kind::is_time) || has(Kind::is_number)) {
        [
            "Write a number without quotes, and a time as `CAST('2024-01-31' AS DATE)`.",
            "数字请不要加引号，时间请写成 `CAST('2024-01-31' AS DATE)`。",
        ]
    } else if needed.is_some() {
        // The conversion may be a CAST already, and few casts are modelled.
        ["Use a value or a column of that type.", "请改用该类型的值或列。"]
    } else if has(|kind| kind == Kind::Double) {
        [
            "ROUND of an integer gives a DOUBLE PRECISION: cast its argument to NUMERIC.",
            "对整数做 ROUND 得到的是 DOUBLE PRECISION：请先把参数转成 NUMERIC。",
        ]
    } else if has(|kind| kind == Kind::Bool) {
        [
            "Compare a boolean with TRUE or FALSE, or turn it into a value with CASE.",
            "布尔值请与 TRUE 或 FALSE 比较，或用 CASE 转成需要的值。",
        ]
    } else {
        ["Use another type, or add a CAST.", "请改用其他类型，或加上 CAST。"]
    };
    let needed = needed.map_or("", Kind::name);
    Refusal::new(en, zh, &[&names.join(" and "), &names.join(" 和 "), needed, step_en, step_zh])
        .because(Cause::UnquotedTypes)
}

/// Applies a conversion to a value, or to each member of the list that a subquery gives.
fn wrapped(op: Op, expr: Expr) -> Expr {
    match expr {
        Expr::Query(Shape::List, mut query) => {
            query.items = query.items.drain(..).map(|item| wrapped(op.clone(), item)).collect();
            Expr::Query(Shape::List, query)
        }
        _ => Expr::Apply(op, vec![expr]),
    }
}

impl Operation {
    /// Returns the kind for the operand at a place. An enum is that of the first operand that has one.
    fn wants(&self, nth: usize, kinds: &[Kind]) -> Option<Kind> {
        match self.takes.get(nth).or(self.takes.last())? {
            Kind::Enum(_) => kinds.iter().copied().find(|kind| matches!(kind, Kind::Enum(_))),
            other => Some(*other),
        }
    }

    fn context(&self) -> Context {
        let compares = matches!(self.meaning, Meaning::Apply(op) if op.compares());
        let is_of_a_time = !self.form.contains('…') && self.takes == [Kind::Timestamp];
        if compares || is_of_a_time { Context::Comparison } else { Context::Operand }
    }
}

impl Typing<'_> {
    fn converts(&self, from: Kind, to: Kind, context: Context) -> bool {
        let is_same = from == to || matches!((from, to), (Kind::Decimal(_), Kind::Decimal(_)));
        is_same
            || matches!(from, Kind::Null | Kind::Any)
            || to == Kind::Any
            || has_cast(self.engine, from, to, context)
    }

    /// Converts a value. A column or a `CAST` still has to fit it to its size.
    pub(crate) fn coerced(&self, value: Typed, to: Kind, context: Context) -> Read<Expr> {
        let (expr, from) = value;
        let refusal = || lacking(&[from], Some(to));
        if !self.converts(from, to, context) {
            return Err(refusal());
        }
        let stores = context >= Context::Assignment;
        Ok(match (expr, from, to) {
            (Expr::Value(Datum::Text(text)), Kind::Quoted, _) => {
                Expr::Value(self.quoted(&text, to, context == Context::Assignment)?)
            }
            (expr, Kind::Quoted, Kind::Text | Kind::Any) => expr,
            (expr, Kind::Quoted, Kind::Char | Kind::Uuid | Kind::Enum(_)) if stores => expr,
            (expr, Kind::Quoted, Kind::Char) => {
                wrapped(Op::Cast(Type::Char { length: usize::MAX }), expr)
            }
            (expr, Kind::Quoted, Kind::Uuid) => wrapped(Op::Cast(Type::Uuid), expr),
            (expr, Kind::Quoted, Kind::Enum(nth)) => {
                wrapped(Op::Cast(Type::Enum(self.enums[nth].1.clone())), expr)
            }
            (_, Kind::Quoted, _) => return Err(refusal()),
            (expr, Kind::Text, Kind::Char) if !stores => wrapped(Op::Unpadded, expr),
            (expr, Kind::BigInt, Kind::Double) => wrapped(Op::Fit(Width::Double), expr),
            (expr, Kind::Decimal(_), Kind::Text) => self.written(expr, from),
            (expr, ..) => expr,
        })
    }

    /// Checks a value for a column or a variable of `kind`.
    pub(crate) fn assigned(&self, value: Typed, kind: Kind) -> Read<Expr> {
        self.coerced(value, kind, Context::Assignment)
    }

    /// Checks a condition, which in MySQL is any number.
    pub(crate) fn condition(&self, value: Typed) -> Read<Expr> {
        let kind = if self.engine == Engine::MySql { Kind::Decimal(0) } else { Kind::Bool };
        self.coerced(value, kind, Context::Operand)
    }

    /// Prepares a value to become text. MySQL pads a decimal in some expressions and not in others.
    pub(crate) fn written(&self, expr: Expr, kind: Kind) -> Expr {
        match (&expr, kind) {
            (Expr::Apply(..) | Expr::Query(..), Kind::Decimal(places))
                if self.engine == Engine::MySql =>
            {
                wrapped(Op::Places(places), expr)
            }
            _ => expr,
        }
    }

    /// Finds the row that takes most kinds as they are. Without any typed operand, that is the one for text.
    fn chosen(&self, form: &str, kinds: &[Kind]) -> Read<Operation> {
        let is_open = kinds.iter().all(|kind| kind.is_open());
        let merit = |row: &Operation| {
            let mut exact = Vec::new();
            for (nth, &kind) in kinds.iter().enumerate() {
                let wanted = row.wants(nth, kinds)?;
                let is_guess = is_open && wanted.is_number() && !kinds.contains(&Kind::Any);
                if is_guess || !self.converts(kind, wanted, row.context()) {
                    return None;
                }
                let is_exact = kind.family() == wanted.family() || is_open && wanted == Kind::Text;
                exact.extend((is_exact && !exact.contains(&wanted)).then_some(wanted));
            }
            Some(exact.len())
        };
        let rows = operations(self.engine, |known| known == form).into_iter();
        let fitting = rows.filter_map(|row| Some((merit(&row)?, row)));
        let best = fitting.min_by_key(|(merit, _)| Reverse(*merit)).map(|(_, row)| row);
        best.filter(|row| !row.is_refused()).ok_or_else(|| lacking(kinds, None))
    }

    /// Finds the row of `form` for some operands. Its last kind goes for all further ones.
    pub(crate) fn resolved(&self, form: &str, operands: Vec<Typed>) -> Read<Resolved> {
        if let Some(owner) = Engine::ALL.into_iter().find(|&engine| is_form_of(engine, form))
            && !is_form_of(self.engine, form)
        {
            only_in(owner, self.engine, &form.replace("#…", "…").replace('#', "…"))?;
        }
        let kinds: Vec<Kind> = operands.iter().map(|(_, kind)| *kind).collect();
        let row = self.chosen(form, &kinds)?;
        let takes = row.wants(0, &kinds).unwrap_or(Kind::Any);
        let mut converted = Vec::new();
        for (nth, operand) in operands.into_iter().enumerate() {
            let wanted = row.wants(nth, &kinds).unwrap_or(Kind::Any);
            converted.push(self.coerced(operand, wanted, row.context())?);
        }
        let is_unknown = kinds.contains(&Kind::Any) && kinds.iter().all(|kind| kind.is_open());
        let gives = match row.gives {
            _ if is_unknown && row.gives == takes => Kind::Any,
            Kind::Enum(_) => takes,
            Kind::Decimal(_) if self.engine == Engine::MySql => places(row.meaning, &kinds),
            other => other,
        };
        Ok(Resolved { meaning: row.meaning, operands: converted, takes, gives })
    }

    /// Types and builds a form of the table.
    pub(crate) fn call(&self, form: &str, operands: Vec<Typed>) -> Read<Typed> {
        let Resolved { meaning, mut operands, takes, gives } = self.resolved(form, operands)?;
        let expr = match meaning {
            Meaning::Value(value) => Expr::Value(value()),
            Meaning::Apply(op @ (Op::Greatest | Op::Least | Op::Min | Op::Max))
                if let Kind::Enum(nth) = takes =>
            {
                let ranks = operands.into_iter().map(|operand| self.ranked(operand, takes));
                let extreme = Expr::Apply(op.clone(), ranks.collect());
                wrapped(Op::Label(self.enums[nth].1.clone()), extreme)
            }
            Meaning::Apply(op) => Expr::Apply(op.clone(), operands),
            Meaning::Same | Meaning::Refused => operands.pop().unwrap_or(Expr::NULL),
        };
        let may_overflow = gives == Kind::Double && takes != gives
            || matches!(
                meaning,
                Meaning::Apply(Op::Add | Op::Sub | Op::Mul | Op::IntDiv | Op::Neg | Op::Abs)
            );
        let width = match gives {
            Kind::SmallInt => Some(Width::SmallInt),
            Kind::Int => Some(Width::Int),
            Kind::BigInt => Some(Width::BigInt),
            Kind::Unsigned => Some(Width::Unsigned),
            Kind::Double => Some(Width::Double),
            _ => None,
        };
        Ok(match width {
            Some(width) if may_overflow => (wrapped(Op::Fit(width), expr), gives),
            _ => (expr, gives),
        })
    }

    /// Returns what decides the order of a value: for an enum, the place of its label.
    pub(crate) fn ranked(&self, expr: Expr, kind: Kind) -> Expr {
        match kind {
            Kind::Enum(nth) => wrapped(Op::Rank(self.enums[nth].1.clone()), expr),
            _ => expr,
        }
    }

    /// Returns the kind that holds values of both, such as those of one variable.
    pub(crate) fn common(&self, one: Kind, other: Kind) -> Read<Kind> {
        match (one, other) {
            (Kind::Null | Kind::Any, Kind::Null | Kind::Any) => Ok(Kind::Any),
            (Kind::Null | Kind::Any, kind) | (kind, Kind::Null | Kind::Any) => Ok(kind),
            _ if one == other => Ok(one),
            _ => {
                // A variable's text is not a literal, which could be read as any kind.
                let firm =
                    |kind| (Expr::NULL, if kind == Kind::Quoted { Kind::Text } else { kind });
                Ok(self.resolved("coalesce(#…)", vec![firm(one), firm(other)])?.gives)
            }
        }
    }
}

impl Resolved {
    /// Returns the row's operator, if it has one.
    pub(crate) fn op(&self) -> Option<&'static Op> {
        if let Meaning::Apply(op) = self.meaning { Some(op) } else { None }
    }
}

/// Works out the places with which MySQL shows a decimal result.
fn places(meaning: &Meaning, kinds: &[Kind]) -> Kind {
    let each = kinds.iter().map(|kind| kind.places());
    let places = match meaning {
        Meaning::Apply(Op::Mul) => each.sum(),
        Meaning::Apply(Op::Div | Op::Avg) => kinds[0].places() + QUOTIENT_PLACES,
        _ => each.max().unwrap_or(0),
    };
    Kind::Decimal(places.min(MAX_PLACES))
}
