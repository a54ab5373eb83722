//! The clock's functions, sums of times and intervals, sleeps, and the assumption that they rest on.

use sqlparser::ast::{self, BinaryOperator as Binary};

use super::dump::dumped_time;
use super::interval::{Interval, unnested};
use super::kind::{Context, Kind, Typed, form_of, time};
use super::lexer::Lexeme;
use super::lower::Lower;
use super::uncomputed::check_typed_literal;
use super::{Read, forbid, refuse, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{Cause, Datum, Engine, Expr, Op, Recipe, Refusal, Time, Timing, YEARS};

const NOW: [&str; 8] = [
    "now",
    "current_timestamp",
    "localtimestamp",
    "sysdate",
    "utc_timestamp",
    "clock_timestamp",
    "statement_timestamp",
    "transaction_timestamp",
];
const TODAY: [&str; 3] = ["current_date", "curdate", "utc_date"];
/// The seconds that a sleep is taken to last at most, if only a run tells its length.
const UNKNOWN_SLEEP: f64 = 60.0;

/// Adds the calls' timing to that of the `never` queries, and says what the answer assumes.
pub(super) fn settle<'l>(
    recipe: &mut Recipe,
    mut all: Timing,
    lexemes: impl Iterator<Item = &'l Lexeme> + Clone,
) {
    for program in recipe.programs.iter().chain(&recipe.setup_programs) {
        all.compares |= program.timing.compares;
        all.orders_readings |= program.timing.orders_readings;
        all.pauses = all.pauses.saturating_add(program.timing.pauses);
    }
    let schema = recipe.schema_mut();
    schema.timing = Timing { is_local: schema.timing.is_local, ..all };
    if all.compares
        && lexemes.clone().any(|lexeme| NOW.iter().chain(&TODAY).any(|name| lexeme.is(name)))
    {
        schema.dates = lexemes.filter_map(fixed_time).collect();
        let [span, from, to] = [all.span(), YEARS[0], YEARS[1]].map(|number| number.to_string());
        recipe.assumption = Some(Refusal::new(
            "Assumed: the setup and then all calls run within {} seconds, on one day, in UTC. Nothing expires meanwhile. Dates before {} are past, and those after {} are future.",
            "假设：初始化和随后的所有调用都在同一天（UTC）的 {} 秒内完成，其间不会有数据到期。{} 年之前的日期算过去，{} 年之后的算未来。",
            &[&span, &from, &to],
        ));
    }
}

fn fixed_time(lexeme: &Lexeme) -> Option<(u32, String)> {
    let (seconds, fraction) = dumped_time(&lexeme.text).unwrap_or((&lexeme.text, ""));
    Some((lexeme.line, time(seconds)? + fraction))
}

fn is_text(expr: &ast::Expr, text: &str) -> bool {
    expr.to_string().trim_end_matches("::TEXT").eq_ignore_ascii_case(&format!("'{text}'"))
}

impl Lower<'_> {
    /// Lowers a function of times; `None` if it is another.
    pub(super) fn time_call(
        &mut self,
        name: &str,
        arguments: &[&ast::Expr],
    ) -> Read<Option<Typed>> {
        Ok(Some(match (name, arguments) {
            // The digits of a second that are asked for make no difference.
            (_, [ast::Expr::Value(_)])
                if NOW.contains(&name)
                    && let Some(form) =
                        form_of(name, self.is_mysql().then_some(0)).or(form_of(name, Some(0))) =>
            {
                let has_digits = self.is_mysql() || self.names.is_setup || !form.ends_with(')');
                forbid(&[(!has_digits, &format!("{name}(…)"))])?;
                self.listed(form, &[])?
            }
            ("date_trunc", [unit, time]) if is_text(unit, "day") => {
                let time = self.time(time)?;
                self.applied("date_trunc('day', #)", vec![time])?
            }
            ("timezone", [zone, time]) => self.in_zone(time, zone)?,
            ("date_add" | "date_sub" | "adddate" | "subdate", [time, amount]) => {
                self.only_in(Engine::MySql, &format!("{}()", name.to_uppercase()))?;
                let interval = match self.interval(amount)? {
                    Some(interval) => interval,
                    None if name.ends_with("date") => self.counted(amount, "DAY")?,
                    None => return Ok(None),
                };
                self.shift(time, if name.contains("sub") { interval.negated() } else { interval })?
            }
            ("timestampadd", [unit, count, time]) => {
                self.only_in(Engine::MySql, "TIMESTAMPADD()")?;
                let interval = self.counted(count, &unit.to_string())?;
                self.shift(time, interval)?
            }
            ("timestampdiff" | "datediff" | "unix_timestamp" | "age", _) => {
                return refuse(
                    "{}() is not modelled. Compare the times themselves, as in `created_at > NOW() - INTERVAL '5' MINUTE`.",
                    "模型不支持 {}()。请直接比较时间，例如 `created_at > NOW() - INTERVAL '5' MINUTE`。",
                    &[&name.to_uppercase()],
                );
            }
            ("pg_sleep" | "sleep", [seconds]) => self.sleep(name, seconds)?,
            _ => return Ok(None),
        }))
    }

    pub(super) fn in_zone(&mut self, time: &ast::Expr, zone: &ast::Expr) -> Read<Typed> {
        if !is_text(zone, "utc") {
            return unmodelled(format!("AT TIME ZONE {zone}"));
        }
        self.call("# AT TIME ZONE 'UTC'", &[time])
    }

    /// Lowers `+` or `-`: of numbers, of a time and an interval, or of PostgreSQL's date and days.
    pub(super) fn sum(&mut self, op: &Binary, left: &ast::Expr, right: &ast::Expr) -> Read<Typed> {
        let signed =
            |interval: Interval| if *op == Binary::Minus { interval.negated() } else { interval };
        let interval = self.interval(right);
        if interval.as_ref().is_err_and(|refusal| refusal.cause != Cause::Rejected)
            && let ast::Expr::Interval(vague) = right
            && matches!(self.expr(left)?.0, Expr::Value(time) if time.relative().is_some())
        {
            check_typed_literal(right, self.schema.engine)?;
            self.expr(&vague.value)?;
            return self.value(Time::VAGUE.datum());
        } else if let Some(interval) = interval? {
            return self.shift(left, signed(interval));
        } else if *op == Binary::Plus
            && let Some(interval) = self.interval(left)?
        {
            // MySQL would add the interval to the whole comparison that follows.
            forbid(&[(self.is_mysql(), "INTERVAL … + …")])?;
            return self.shift(right, interval);
        }
        let sum = self.call(&format!("# {op} #"), &[left, right])?;
        if sum.1 == Kind::Date {
            self.spell_type(left, "::date");
        }
        Ok(sum)
    }

    /// Lowers a time that nothing beside it gives a type. A driver gives an argument one, but PostgreSQL no literal.
    fn time(&mut self, time: &ast::Expr) -> Read<Typed> {
        self.spell_type(time, "::timestamp");
        let is_written = matches!(unnested(time), ast::Expr::Value(value) if !matches!(value.value, ast::Value::Placeholder(_)));
        match self.expr(time)? {
            _ if is_written && !self.is_mysql() => refuse(
                "PostgreSQL cannot tell that {0} is a time here. Write `TIMESTAMP {0}`.",
                "PostgreSQL 在这里无法确定 {0} 是时间。请写成 `TIMESTAMP {0}`。",
                &[&time.to_string()],
            ),
            quoted @ (_, Kind::Quoted) => {
                let time =
                    Typing(self.schema).coerced(quoted, Kind::Timestamp, Context::Comparison)?;
                Ok((time, Kind::Timestamp))
            }
            typed => Ok(typed),
        }
    }

    fn shift(&mut self, time: &ast::Expr, Interval([months, seconds]): Interval) -> Read<Typed> {
        let time = self.time(time)?;
        let (time, kind) = self.applied("# + INTERVAL '1' HOUR", vec![time])?;
        Ok((Expr::Apply(Op::Shift, vec![time, months, seconds]), kind))
    }

    /// Has a variable printed with a cast, where PostgreSQL would not take its quoted value for a time.
    fn spell_type(&mut self, time: &ast::Expr, cast: &'static str) {
        match unnested(time) {
            _ if self.is_mysql() => {}
            ast::Expr::Value(value) => self.casts.push((value.span.start.column, cast)),
            ast::Expr::Identifier(name) => self.casts.push((name.span.start.column, cast)),
            _ => {}
        }
    }

    /// Lowers the sides of a comparison. PostgreSQL's `a - b > interval` becomes `a > b + interval`.
    pub(super) fn sides(&mut self, left: &ast::Expr, right: &ast::Expr) -> Read<Vec<Typed>> {
        if let ast::Expr::BinaryOp { left: end, op: Binary::Minus, right: start } = unnested(left)
            && !self.is_mysql()
            && let Some(interval) = self.interval(right)?.filter(|interval| !interval.has_months())
        {
            let are_dates = [self.expr(end)?.1, self.expr(start)?.1] == [Kind::Date; 2];
            forbid(&[(are_dates, &left.to_string())])?;
            // No index serves a difference, so neither side may be a bare column.
            let none = Interval::of(Expr::Value(Datum::whole(0)), "day")?;
            return Ok(vec![self.shift(end, none)?, self.shift(start, interval)?]);
        }
        Ok(vec![self.expr(left)?, self.expr(right)?])
    }

    pub(super) fn note_compared_times(&self, times: &[Expr], is_ordered: bool) {
        let may_be_now =
            &mut |part: &Expr| matches!(part, Expr::Value(Datum::Now) | Expr::Variable(_));
        let mut timing = self.names.timing.get();
        timing.compares = true;
        timing.orders_readings |= is_ordered && times.iter().any(|time| time.any(may_be_now));
        self.names.timing.set(timing);
    }

    pub(super) fn note_pause(&self, seconds: u32) {
        let timing = self.names.timing.get();
        self.names.timing.set(Timing { pauses: timing.pauses.saturating_add(seconds), ..timing });
    }

    /// Lowers a sleep to its result. Others can act between any two statements anyway, but not inside one.
    fn sleep(&mut self, name: &str, seconds: &ast::Expr) -> Read<Typed> {
        self.only_in(
            if name == "sleep" { Engine::MySql } else { Engine::Postgres },
            &format!("{name}()"),
        )?;
        if !self.may_sleep && !self.is_client {
            return refuse(
                "{0}() is modelled only alone in its statement: `SELECT {0}(1)`.",
                "模型只支持单独调用 {0}()：`SELECT {0}(1)`。",
                &[name],
            );
        }
        let longest = self.longest(seconds)?;
        self.note_pause(longest.ceil() as u32);
        self.value(if self.is_mysql() { Datum::whole(0) } else { Datum::Text(String::new()) })
    }

    /// Returns the most seconds that a sleep lasts.
    fn longest(&mut self, seconds: &ast::Expr) -> Read<f64> {
        Ok(match unnested(seconds) {
            ast::Expr::BinaryOp { left, op: Binary::Plus, right } => {
                self.longest(left)? + self.longest(right)?
            }
            ast::Expr::BinaryOp { left, op: Binary::Multiply, right } => {
                self.longest(left)? * self.longest(right)?
            }
            chance if ["random()", "rand()"].contains(&&*chance.to_string().to_lowercase()) => 1.0,
            _ => match self.number(seconds)?.0 {
                Expr::Value(Datum::Number(number)) if number.units >= 0 => {
                    number.units as f64 / 10_f64.powi(number.scale.into())
                }
                length if length.has_query() || matches!(length, Expr::Value(_)) => {
                    return unmodelled(format!("SLEEP({seconds})"));
                }
                _ => UNKNOWN_SLEEP,
            },
        })
    }
}
