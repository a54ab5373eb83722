//! The serial check: could the result of a run also come from its calls, made one after another?
//!
//! A result is the committed rows, the set of calls that committed a write, and what the calls that only read return. An
//! order may leave out calls, because a call that loses a race and writes nothing does no harm; `outcomes` has those that
//! it must keep. Each call counts whole, however many transactions it has. The exception is a call that the server has
//! aborted: it counts as far as it has committed.
//!
//! `replay` runs the orders, with each choice of rows that SQL leaves open.
//! `pattern` and `pairing` compare rows up to their generated ids. `renumber` and `influence`
//! compare the values that are computed from these ids. The server's `writers` and `skips` note what a run did.

mod influence;
mod outcomes;
mod pairing;
mod pattern;
mod renumber;
mod replay;

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use super::tree::{Comparer, Datum, Formula, Place, Recipe, Refusal, Shared};
use super::{Outcome, Server};
use outcomes::{Counted, all_rows};
pub use outcomes::{Endings, OtherResult};
use renumber::RunResult;
use replay::SerialResult;

/// A row, after the number of its table.
type Row = (usize, Vec<Datum>);

/// One of [`Endings::aborted`].
type Aborted = (usize, usize);

/// The server at the end of a run, the outcomes of its calls, and their agreement with the best order.
type Compared = (Server, Vec<(usize, Outcome)>, Agreement);

/// The results of all serial orders of a recipe's calls. They are computed when first needed.
#[derive(Debug)]
pub struct SerialOrders {
    recipe: Arc<Recipe>,
    start: Server,
    /// `None` if some order meets SQL that is not simulated.
    results: OnceLock<Option<Vec<SerialResult>>>,
    formulas: Vec<(Place, Shared<Formula>)>,
    /// The answer for each agreement that decides nothing.
    doubts: OnceLock<Vec<(Agreement, Refusal)>>,
    /// The last comparison, since each end of a run is asked about several times.
    latest: Mutex<Option<Compared>>,
    /// The orders in which aborted calls end early, for each set of such calls that has been met.
    shortened: Mutex<Vec<(Vec<Aborted>, Arc<SerialOrders>)>>,
}

/// The result of comparing a run with a serial order, from the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Agreement {
    Different,
    /// The ids in this column can be matched in too many ways.
    TooManyIds(Place),
    /// The values in this column are not known to be the same, or to be different.
    Unknown(Place),
    Same,
}

/// The differences between a run and the closest serial order of the calls that count.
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
    /// The calls that return something else than in the serial order.
    pub other_results: Vec<OtherResult>,
    /// The calls whose handlers have hidden the error of a race from their callers.
    pub silent_calls: Vec<String>,
}

impl SerialOrders {
    /// Takes the server after the setup, which must be [noting writers](Server::noting_writers).
    pub fn new(recipe: Arc<Recipe>, start: Server) -> SerialOrders {
        SerialOrders {
            formulas: recipe.formulas(),
            recipe,
            start,
            results: OnceLock::new(),
            doubts: OnceLock::new(),
            latest: Mutex::default(),
            shortened: Mutex::default(),
        }
    }

    /// Describes a server on which no call is under way, if it is known to differ from every serial order.
    pub fn anomaly(&self, end: &Server, endings: &Endings) -> Option<Anomaly> {
        if self.best_agreement(end, endings)? != Agreement::Different {
            return None;
        }
        self.shortened(&endings.aborted)
            .as_deref()
            .unwrap_or(self)
            .differences(end, &endings.outcomes)
    }

    fn differences(&self, end: &Server, outcomes: &[(usize, Outcome)]) -> Option<Anomaly> {
        let (counted, rows) =
            (self.counted(end, outcomes), all_rows(&self.recipe.schema, end, outcomes));
        let alike = self.start.skipping_like(end).filter(|_| end.has_picked());
        let alike = alike.and_then(|start| SerialResult::all(&self.recipe, &start));
        let results = alike.as_deref().or(self.results())?;
        let candidates = results.iter().filter(|serial| serial.calls() == counted.all());
        candidates.map(|serial| self.compare(serial, counted, &rows)).min_by_key(|found| {
            let results = found.other_results.iter().map(|own| own.extra.len() + own.missing.len());
            let rows = found.extra_rows.len() + found.missing_rows.len();
            (found.extra_writers.len(), rows, results.sum::<usize>())
        })
    }

    /// Says why the comparison cannot be decided for a server on which no call is under way, and names the column.
    pub fn doubt(&self, end: &Server, endings: &Endings) -> Option<&Refusal> {
        let agreement = self.best_agreement(end, endings)?;
        if matches!(agreement, Agreement::Same | Agreement::Different) {
            return None;
        }
        let all = || self.recipe.schema.places().flat_map(|place| self.doubts_of(place)).collect();
        let (_, doubt) = self.doubts.get_or_init(all).iter().find(|(of, _)| *of == agreement)?;
        Some(doubt)
    }

    fn doubts_of(&self, place: Place) -> [(Agreement, Refusal); 2] {
        let column = self.recipe.schema.name_of(place);
        let unknown = Refusal::new(
            "A race can change what `{}` is made from. The model does not compute that value, so it cannot tell whether a serial order gives the same. Store the inputs in columns of an exact type, such as DECIMAL(12, 2) or TEXT. Or add a “never” query about other columns, and let it decide alone (serial-check=auto).",
            "竞态会改变 `{}` 的计算输入。模型不计算这个值，无法判断它是否与某个串行顺序的结果一致。请把这些输入存进 DECIMAL(12, 2)、TEXT 等精确类型的列；也可以针对其他列加一条 never 查询，只按它判断（serial-check=auto）。",
            &[&column],
        );
        let too_many = Refusal::new(
            "Too many rows differ only in generated ids, such as `{}`, so the model cannot tell whether a serial order gives them. Give the calls different values, or use fewer calls. Or add a “never” query, and let it decide alone (serial-check=auto).",
            "只有自动生成的 ID（如 `{}`）不同的行太多，模型无法判断结果是否与某个串行顺序一致。请给各调用传入不同的值，或减少调用次数；也可以加一条 never 查询，只按它判断（serial-check=auto）。",
            &[&column],
        );
        [(Agreement::Unknown(place), unknown), (Agreement::TooManyIds(place), too_many)]
    }

    fn results(&self) -> Option<&[SerialResult]> {
        self.results.get_or_init(|| SerialResult::all(&self.recipe, &self.start)).as_deref()
    }

    fn comparer(&self) -> Comparer<'_> {
        Comparer { schema: &self.recipe.schema, formulas: &self.formulas }
    }

    /// Returns the orders in which each aborted call ends after its last commit. `None` if no call was aborted.
    fn shortened(&self, aborted: &[Aborted]) -> Option<Arc<SerialOrders>> {
        if aborted.is_empty() {
            return None;
        }
        let mut known = self.shortened.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, orders)) = known.iter().find(|(calls, _)| calls == aborted) {
            return Some(Arc::clone(orders));
        }
        let mut recipe = Recipe::clone(&self.recipe);
        for &(call, step) in aborted {
            recipe.programs[call].steps.truncate(step);
        }
        let orders = Arc::new(SerialOrders::new(Arc::new(recipe), self.start.clone()));
        known.push((aborted.to_vec(), Arc::clone(&orders)));
        Some(orders)
    }

    /// Compares a run with the whole calls too: an attempt before the aborted one may have committed everything.
    fn best_agreement(&self, end: &Server, endings: &Endings) -> Option<Agreement> {
        let agreement = |orders: &SerialOrders| orders.agreement(end, &endings.outcomes);
        agreement(self).max(self.shortened(&endings.aborted).as_deref().and_then(agreement))
    }

    /// Compares a run with every order. `None` if no call counts, or if an order meets a refusal, as a search then does too.
    fn agreement(&self, end: &Server, outcomes: &[(usize, Outcome)]) -> Option<Agreement> {
        let latest = || self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        let counted = self.counted(end, outcomes);
        if counted.all() == 0 {
            return None;
        } else if let Some((server, known, agreement)) = &*latest()
            && server == end
            && known == outcomes
        {
            return Some(*agreement);
        }
        let (recipe, rows) = (&*self.recipe, &all_rows(&self.recipe.schema, end, outcomes));
        let run =
            RunResult { recipe, comparer: self.comparer(), start: &self.start, end, counted, rows };
        let alike = self.start.skipping_like(end);
        let like_the_run = || match &alike {
            Some(start) => {
                Some(RunResult { start, ..run }.agreement(&SerialResult::all(recipe, start)?))
            }
            None => Some(Agreement::Different),
        };
        let with_any_picks = || Some(run.agreement(self.results()?));
        let mut comparisons: [&dyn Fn() -> Option<Agreement>; 2] = [&with_any_picks, &like_the_run];
        // The run's own picks are likely to give its result, which spares the comparison with all others.
        if end.has_picked() {
            comparisons.reverse();
        }
        let mut best = comparisons[0]()?;
        if best != Agreement::Same {
            best = best.max(comparisons[1]()?);
        }
        *latest() = Some((end.clone(), outcomes.to_vec(), best));
        Some(best)
    }

    fn compare(&self, serial: &SerialResult, counted: Counted, rows: &[Row]) -> Anomaly {
        let names = |calls: u8| {
            let own = serial.order.iter().filter(|call| calls >> **call & 1 == 1);
            own.map(|call| self.name_call(*call)).collect()
        };
        let mut differences = serial.rows.differences(rows, self.comparer());
        let other_results = self.other_results(&mut differences);
        let name_row = |(table, values): &Row| self.recipe.schema.tables[*table].name_row(values);
        let [extra_rows, missing_rows] =
            differences.map(|rows| rows.iter().map(name_row).collect());
        Anomaly {
            order: names(u8::MAX),
            extra_writers: names(counted.writers & !serial.writers),
            extra_rows,
            missing_rows,
            other_results,
            silent_calls: names(counted.silent),
        }
    }

    /// Names a call, with its number if there is another like it.
    fn name_call(&self, call: usize) -> String {
        let title = self.recipe.title(call);
        match self.recipe.programs.iter().filter(|program| program.title == title).count() {
            1 => title.to_owned(),
            _ => format!("{title} #{}", call + 1),
        }
    }
}
