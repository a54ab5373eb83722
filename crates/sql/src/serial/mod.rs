//! The serial check: could the result of a run also come from its calls, made one after another?
//!
//! A result is the committed rows, and the set of calls that committed a write. An order may leave out calls, because a
//! call that loses a race and writes nothing does no harm. Each call counts whole, however many transactions it has.
//!
//! `pattern` compares rows up to their generated ids. The server's `writers` and `skips` note what a run did.

mod pattern;

use std::sync::{Arc, OnceLock};

use super::tree::{Datum, Recipe, Refusal};
use super::{Answer, Next, Server, Session};
use pattern::Pattern;

/// A row, after the number of its table.
type Row = (usize, Vec<Datum>);

/// The results of all serial orders of a recipe's calls. They are computed when first needed.
#[derive(Debug)]
pub struct SerialOrders {
    recipe: Arc<Recipe>,
    start: Server,
    /// `None` if some order meets SQL that is not simulated.
    results: OnceLock<Option<Vec<SerialResult>>>,
    /// The answer where values that are not computed would decide. `None` if the recipe has none.
    doubt: Option<Refusal>,
}

#[derive(Debug)]
struct SerialResult {
    order: Vec<usize>,
    /// A bit for each call that committed a write.
    writers: u8,
    rows: Pattern,
}

/// The differences between a run and the closest serial order of the calls that wrote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    /// The calls of that order, such as `withdraw(1, 80)`.
    pub order: Vec<String>,
    /// The calls that commit a write only in the run.
    pub extra_writers: Vec<String>,
    /// The rows that only the run leaves, such as `accounts (id 1, balance 30)`.
    pub extra_rows: Vec<String>,
    /// The rows that only the serial order leaves.
    pub missing_rows: Vec<String>,
}

impl SerialOrders {
    /// Takes the server after the setup, which must be [noting writers](Server::noting_writers).
    pub fn new(recipe: Arc<Recipe>, start: Server) -> SerialOrders {
        let columns = recipe.uncomputed_columns();
        let doubt = (!columns.is_empty()).then(|| {
            Refusal::new(
                "The changes of {} can come in an order that no serial run has. Their values are not computed, so the model cannot tell whether that matters. For numbers, use an exact type, such as DECIMAL(12, 2). Or add a “never” query about other columns.",
                "对 {} 的修改可能以任何串行执行都没有的顺序发生。模型不计算这些值，无法判断这是否有影响。如果是数字，请改用精确类型，例如 DECIMAL(12, 2)；也可以针对其他列加一条 never 查询。",
                &[&columns.join(", ")],
            )
        });
        SerialOrders { recipe, start, results: OnceLock::new(), doubt }
    }

    /// Compares a server on which no call is under way with every serial order.
    pub fn anomaly(&self, end: &Server) -> Option<Anomaly> {
        self.difference(
            end,
            if self.doubt.is_some() { Pattern::may_match } else { Pattern::matches },
        )
    }

    /// Says why the comparison cannot be decided, if only the order of changes that are not computed differs.
    /// `has_ended` tells whether no call is under way. It is only asked if the recipe has such changes.
    #[doc(hidden)]
    pub fn doubt(&self, end: &Server, has_ended: &dyn Fn() -> bool) -> Option<&Refusal> {
        self.doubt.as_ref().filter(|_| {
            has_ended()
                && self.difference(end, Pattern::matches).is_some()
                && self.anomaly(end).is_none()
        })
    }

    fn difference(&self, end: &Server, matches: fn(&Pattern, &[Row]) -> bool) -> Option<Anomaly> {
        let writers = Some(end.writers()).filter(|writers| *writers != 0)?;
        let results = self.results.get_or_init(|| self.results_from(&self.start)).as_ref()?;
        let rows = end.committed_rows();
        let is_same =
            |serial: &SerialResult| serial.writers == writers && matches(&serial.rows, &rows);
        if results.iter().any(is_same) {
            return None;
        }
        if let Some(start) = self.start.skipping_like(end)
            && self.results_from(&start)?.iter().any(is_same)
        {
            return None;
        }
        let is_of_writers = |serial: &&SerialResult| {
            serial.order.iter().fold(0, |calls, call| calls | 1 << call) == writers
        };
        let candidates = results.iter().filter(is_of_writers);
        candidates.map(|serial| self.compare(serial, &rows)).min_by_key(|found| {
            (found.extra_writers.len(), found.extra_rows.len() + found.missing_rows.len())
        })
    }

    /// Runs every order of every subset of the calls.
    fn results_from(&self, start: &Server) -> Option<Vec<SerialResult>> {
        let (mut results, mut extended) = (vec![self.result_of(start, Vec::new())?], 0);
        while let Some(before) = results.get(extended).map(|result| result.order.clone()) {
            for call in (0..self.recipe.calls()).filter(|call| !before.contains(call)) {
                let mut order = before.clone();
                order.push(call);
                results.push(self.result_of(start, order)?);
            }
            extended += 1;
        }
        Some(results)
    }

    /// Runs an order, and again with other ids for each table that drew some. The values that change come from those ids.
    fn result_of(&self, start: &Server, order: Vec<usize>) -> Option<SerialResult> {
        let end = replay(&self.recipe, start.clone(), &order)?;
        let mut rows = Pattern::of(end.committed_rows());
        for table in 0..self.recipe.schema.tables.len() {
            if end.last_id(table) != start.last_id(table)
                && let Some(other) = replay(&self.recipe, start.skipping_an_id(table), &order)
                && other.writers() == end.writers()
            {
                rows.mark_ids(table, &other.committed_rows());
            }
        }
        Some(SerialResult { order, writers: end.writers(), rows })
    }

    fn compare(&self, serial: &SerialResult, rows: &[Row]) -> Anomaly {
        let (mut order, mut extra_writers) = (Vec::new(), Vec::new());
        for &call in &serial.order {
            order.push(self.name_call(call));
            if serial.writers >> call & 1 == 0 {
                extra_writers.push(self.name_call(call));
            }
        }
        let [extra_rows, missing_rows] = (serial.rows.differences(rows))
            .map(|rows| rows.into_iter().map(|row| self.name_row(row)).collect());
        Anomaly { order, extra_writers, extra_rows, missing_rows }
    }

    /// Names a call, with its number if there is another like it.
    fn name_call(&self, call: usize) -> String {
        let title = self.recipe.title(call);
        match self.recipe.programs.iter().filter(|program| program.title == title).count() {
            1 => title.to_owned(),
            _ => format!("{title} #{}", call + 1),
        }
    }

    fn name_row(&self, (table, values): &Row) -> String {
        let (table, mut cells) = (&self.recipe.schema.tables[*table], Vec::new());
        for (column, value) in table.columns.iter().zip(values) {
            cells.push(format!("{} {value}", column.name));
        }
        format!("{} ({})", table.name, cells.join(", "))
    }
}

/// Makes calls one after another. `None` if a statement is refused.
fn replay(recipe: &Recipe, mut server: Server, order: &[usize]) -> Option<Server> {
    for &nth in order {
        let (mut call, session) = (recipe.call(nth), Session(nth as u32));
        loop {
            match call.next(recipe) {
                Next::Send(statements) => {
                    let mut answer = None;
                    for sql in &statements {
                        answer = server.execute(session, sql);
                        if !matches!(answer, Some(Answer::Done(..) | Answer::Rows(_))) {
                            break;
                        }
                    }
                    call.hear(recipe, &answer?);
                }
                Next::Lock(_) | Next::Unlock(_) => call.locked(recipe),
                Next::End(_) => break server.disconnect(session),
                Next::Refused(_) => return None,
            }
        }
    }
    Some(server)
}
