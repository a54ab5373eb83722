//! Intervals in both dialects, as months and seconds. They are no values: they only move a time.

use sqlparser::ast::{self, BinaryOperator as Binary};

use super::kind::Kind;
use super::lower::{Lower, lowercase};
use super::{Read, unmodelled};
use faultline_sql::tree::{DAY, Datum, Decimal, Engine, Expr, Op};

/// Months and seconds.
pub(super) struct Interval(pub [Expr; 2]);

fn whole(number: i64) -> Expr {
    Expr::Value(Datum::whole(number.into()))
}

impl Interval {
    fn zero() -> Interval {
        Interval([whole(0), whole(0)])
    }

    /// Makes `count` times a unit, such as `DAY` or `mins`.
    pub(super) fn of(count: Expr, unit: &str) -> Read<Interval> {
        let part = |scale| Expr::Value(Datum::Number(Decimal { units: 1, scale }));
        let name = unit.trim().to_lowercase();
        let singular = name.strip_suffix('s').filter(|rest| rest.len() > 1).unwrap_or(&name);
        let (months, seconds) = match singular {
            "microsecond" | "us" => (0, part(6)),
            "millisecond" | "ms" => (0, part(3)),
            "second" | "sec" | "s" => (0, whole(1)),
            "minute" | "min" | "m" => (0, whole(60)),
            "hour" | "hr" | "h" => (0, whole(3600)),
            "day" | "d" => (0, whole(DAY)),
            "week" | "w" => (0, whole(7 * DAY)),
            "month" | "mon" => (1, whole(0)),
            "quarter" => (3, whole(0)),
            "year" | "yr" | "y" => (12, whole(0)),
            _ => return unmodelled(format!("INTERVAL … {unit}")),
        };
        Ok(Interval([whole(months), seconds]).times(&count))
    }

    /// Reads PostgreSQL's `1 day 2 hours`, `15min` and `00:15:00`.
    fn read(text: &str) -> Option<Interval> {
        let (mut sum, mut rest) = (Interval::zero(), text.trim());
        // The limit keeps the tree flat.
        for _ in 0..7 {
            let end = rest.find(|letter: char| letter == ' ' || letter.is_alphabetic());
            let (count, later) = rest.split_at(end.unwrap_or(rest.len()));
            let later = later.trim_start();
            let (unit, later) = later.split_at(
                later.find(|letter: char| !letter.is_alphabetic()).unwrap_or(later.len()),
            );
            let units: &[&str] = match (count.contains(':'), unit) {
                (true, "") if !count.contains(['-', '.']) => &["h", "m", "s"],
                (false, "") if later.is_empty() => &["s"],
                _ => &[unit],
            };
            for (count, unit) in count.splitn(units.len(), ':').zip(units) {
                sum = sum.plus(
                    Interval::of(Expr::Value(Datum::Number(Decimal::parse(count)?)), unit).ok()?,
                );
            }
            rest = later.trim_start();
            if rest.is_empty() {
                return Some(sum);
            }
        }
        None
    }

    /// A part that is zero stays without a copy of the factor.
    fn times(self, factor: &Expr) -> Interval {
        let product = |part| Expr::Apply(Op::Mul, vec![part, factor.clone()]);
        Interval(self.0.map(|part| if part == whole(0) { part } else { product(part) }))
    }

    pub(super) fn negated(self) -> Interval {
        self.times(&whole(-1))
    }

    fn plus(self, Interval([months, seconds]): Interval) -> Interval {
        let sum = |own, other| {
            if other == whole(0) { own } else { Expr::Apply(Op::Add, vec![own, other]) }
        };
        let [own_months, own_seconds] = self.0;
        Interval([sum(own_months, months), sum(own_seconds, seconds)])
    }

    pub(super) fn has_months(&self) -> bool {
        self.0[0] != whole(0)
    }
}

pub(super) fn unnested(expr: &ast::Expr) -> &ast::Expr {
    if let ast::Expr::Nested(inner) = expr { unnested(inner) } else { expr }
}

/// Returns what is cast to a type of this name.
fn cast_to<'e>(expr: &'e ast::Expr, name: &str) -> Option<&'e ast::Expr> {
    let ast::Expr::Cast { expr, data_type, .. } = unnested(expr) else { return None };
    data_type.to_string().eq_ignore_ascii_case(name).then(|| unnested(expr))
}

impl Lower<'_> {
    /// Lowers an interval; `None` if the expression is something else.
    pub(super) fn interval(&mut self, expr: &ast::Expr) -> Read<Option<Interval>> {
        match unnested(expr) {
            ast::Expr::Interval(ast::Interval {
                value,
                leading_field,
                leading_precision: None,
                last_field: None,
                fractional_seconds_precision: None,
            }) => {
                let unit = leading_field.as_ref().map(ToString::to_string);
                self.check_spelling(expr, value, unit.as_deref())?;
                match unit {
                    Some(unit) => self.counted(value, &unit).map(Some),
                    None => self.worded(value).map(Some),
                }
            }
            ast::Expr::BinaryOp { left, op: Binary::Multiply, right } => {
                for (interval, factor) in [(right, left), (left, right)] {
                    if let Some(interval) = self.interval(interval)? {
                        self.only_in_calls(Engine::Postgres, expr)?;
                        let factor = self.number(factor)?;
                        return Ok(Some(interval.times(&self.copied(&factor)?.0)));
                    }
                }
                Ok(None)
            }
            ast::Expr::Function(function)
                if function.name.to_string().eq_ignore_ascii_case("make_interval") =>
            {
                self.only_in_calls(Engine::Postgres, "make_interval()")?;
                self.made(function).map(Some)
            }
            _ if let Some(text) = cast_to(expr, "interval") => self.worded(text).map(Some),
            _ => Ok(None),
        }
    }

    /// Refuses an interval that the engine cannot read. Both take `INTERVAL '5' DAY`.
    fn check_spelling(&self, whole: &ast::Expr, count: &ast::Expr, unit: Option<&str>) -> Read<()> {
        let is_quoted = matches!(count, ast::Expr::Value(value) if !matches!(value.value, ast::Value::Number(..)));
        match unit {
            None => self.only_in_calls(Engine::Postgres, whole),
            Some("SECOND" | "MINUTE" | "HOUR" | "DAY" | "MONTH" | "YEAR") if is_quoted => Ok(()),
            Some(
                "SECOND" | "MINUTE" | "HOUR" | "DAY" | "MONTH" | "YEAR" | "MICROSECOND" | "WEEK"
                | "QUARTER",
            ) => self.only_in_calls(Engine::MySql, whole),
            Some(_) => unmodelled(whole),
        }
    }

    /// Lowers `INTERVAL 5 DAY`. The engines round a fraction of a unit in different ways.
    pub(super) fn counted(&mut self, count: &ast::Expr, unit: &str) -> Read<Interval> {
        match self.number(count)? {
            (_, Kind::Decimal(_)) if !unit.eq_ignore_ascii_case("second") => {
                unmodelled(format!("INTERVAL {count} {unit}"))
            }
            (count, _) => Interval::of(count, unit),
        }
    }

    /// Lowers the text of an interval: `'5 minutes'`, or `:count || ' minutes'`.
    fn worded(&mut self, text: &ast::Expr) -> Read<Interval> {
        if let ast::Expr::BinaryOp { left, op: Binary::StringConcat, right } = text
            && let Expr::Value(Datum::Text(unit)) = self.expr(right)?.0
        {
            return Interval::of(self.number(cast_to(left, "text").unwrap_or(left))?.0, &unit);
        } else if let Expr::Value(Datum::Text(words)) = self.expr(text)?.0
            && let Some(interval) = Interval::read(&words)
        {
            return Ok(interval);
        }
        unmodelled(format!("INTERVAL {text}"))
    }

    /// Lowers `make_interval(mins => 5)`.
    fn made(&mut self, function: &ast::Function) -> Read<Interval> {
        use ast::FunctionArg::{ExprNamed, Named};
        let mut sum = Interval::zero();
        let arguments = match &function.args {
            ast::FunctionArguments::List(list) if list.args.len() <= 7 => &list.args,
            _ => return unmodelled(function),
        };
        for argument in arguments {
            let (Named { name, arg: ast::FunctionArgExpr::Expr(count), .. }
            | ExprNamed {
                name: ast::Expr::Identifier(name),
                arg: ast::FunctionArgExpr::Expr(count),
                ..
            }) = argument
            else {
                return unmodelled(function);
            };
            sum = sum.plus(Interval::of(self.number(count)?.0, &lowercase(name))?);
        }
        Ok(sum)
    }
}
