//! Times in expressions and indexes. A result that the real clock would decide is refused.

use std::cmp::Ordering;

use super::Server;
use super::plan::{as_test, choose};
use super::run::{Attempt, Run, Stop};
use crate::tree::{Datum, Engine, Expr, Refusal, Schema, Time, Type, YEARS};

impl Schema {
    /// Orders two times of which one comes from the clock. `None` for all other values.
    pub(super) fn by_clock(&self, a: &Datum, b: &Datum) -> Option<Attempt<Ordering>> {
        let (first, second) = (Time::of(a)?, Time::of(b)?);
        let (en, zh) = match (first.is_literal(), second.is_literal()) {
            (true, true) => return None,
            (false, false) => (
                "Comparing {0} with {1} depends on the clock. Move the times further apart. As a version, use a counter: two writes can get the same time.",
                "{0} 与 {1} 的比较结果取决于时钟。请把两个时间拉开。如果用作版本号，请改用计数器：两次写入可能得到相同的时间。",
            ),
            _ => (
                "Comparing {0} with {1} depends on today’s date. Wherever the file has this date, write one well before {2} or after {3}, or, outside COPY, one like NOW() + INTERVAL '1' DAY.",
                "{0} 与 {1} 的比较结果取决于今天的日期。请把文件中的这个日期都改成远早于 {2} 年或远晚于 {3} 年的日期；在 COPY 之外也可以写成 NOW() + INTERVAL '1' DAY 的形式。",
            ),
        };
        Some(first.order(second, self.timing).ok_or_else(|| {
            let [from, to] = YEARS.map(|year| year.to_string());
            let fixed = if first.is_literal() { a } else { b };
            let written = self
                .dates
                .iter()
                .find(|(_, date)| matches!(fixed, Datum::Time(time) if time == date));
            Refusal::new(en, zh, &[&a.to_string(), &b.to_string(), &from, &to])
                .at(written.map_or(0, |(line, _)| *line))
                .into()
        }))
    }
}

/// Rewords the refusal to compare two sort keys, if both come from the clock.
pub(super) fn in_sort(stop: Stop, a: &Datum, b: &Datum) -> Stop {
    if a.relative().is_none() || b.relative().is_none() {
        return stop;
    }
    Stop::Refuse(Refusal::new(
        "ORDER BY finds rows with the times {} and {}, whose order depends on the clock. Insert each row with its own time, such as NOW() - INTERVAL '1' DAY, in place of a default or NOW().",
        "ORDER BY 遇到了时间为 {} 和 {} 的两行，其先后取决于时钟。请在插入时给每行指定不同的时间，例如 NOW() - INTERVAL '1' DAY，不要都用默认值或 NOW()。",
        &[&a.to_string(), &b.to_string()],
    ))
}

/// Adds months and seconds to a time. Only a reading of the clock is vague enough to round them.
pub(super) fn shifted(time: &Datum, months: &Datum, seconds: &Datum) -> Attempt<Datum> {
    let whole = |amount: &Datum, may_round: bool| {
        let amount = amount.number().filter(|amount| may_round || amount.trimmed(0).scale == 0)?;
        i64::try_from(amount.rescaled(0)?.units).ok()
    };
    let sum = || {
        let months = whole(months, false)?.try_into().ok()?;
        Some(Time::of(time)?.shifted(months, whole(seconds, time.is_reading())?)?.datum())
    };
    sum().ok_or_else(|| {
        Refusal::unmodelled(&format!("{time} + {months} MONTH + {seconds} SECOND")).into()
    })
}

impl Server {
    /// Makes the setup's readings of the clock earlier than those of the calls.
    pub(super) fn age_rows(&mut self) {
        for row in self.rows.iter_mut().filter_map(|(_, row)| row.as_mut()) {
            *row = row.iter().map(Datum::aged).collect();
        }
        if self.engine() == Engine::MySql {
            self.innodb = Default::default();
            self.innodb.spots = self.needed_spots();
        }
    }
}

impl Run<'_> {
    /// Refuses a time in a unique key, if the clock decides whether it is a duplicate.
    pub(super) fn check_key(&self, table: usize, column: usize, time: &Datum) -> Attempt<()> {
        if time.is_reading() {
            return Err(Refusal::new(
                "`UNIQUE ({}) = {}` depends on the clock. Use a fixed time, or one from CURRENT_DATE.",
                "`UNIQUE ({}) = {}` 的结果取决于时钟。请改用固定时间，或从 CURRENT_DATE 算起。",
                &[&self.schema.tables[table].columns[column].name, &time.to_string()],
            ).into());
        }
        self.check_place(table, column, time)
    }

    /// Refuses a time whose place among a column's values depends on the clock.
    fn check_place(&self, table: usize, column: usize, time: &Datum) -> Attempt<()> {
        let written = self.server.open.iter().map(|open| &open.work.writes);
        for rows in written.chain([&self.server.rows]) {
            for (key, row) in rows.iter() {
                if let (true, Some(row)) = (key.table == table, row) {
                    self.schema.by_clock(&row[column], time).transpose()?;
                }
            }
        }
        Ok(())
    }

    /// Checks the times that a scan looks up in its index, where it passes rows without testing them.
    pub(super) fn check_range(&self, number: usize, filter: &Expr) -> Attempt<()> {
        let table = &self.schema.tables[number];
        for (column, _, bounds) in filter.conjuncts().into_iter().filter_map(as_test) {
            if matches!(table.columns[column].of_type, Type::Timestamp { .. } | Type::Date)
                && table.indexes[choose(table, filter).index].columns.contains(&column)
            {
                for bound in bounds {
                    self.check_place(number, column, &self.schema.value(bound, &[], &[])?)?;
                }
            }
        }
        Ok(())
    }
}
