//! The verdict on some SQL for each engine and isolation level, over every order of its statements.

mod frontier;
mod limits;
mod no_race;
mod refusals;
mod search;
#[cfg(test)]
mod tests;

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Switch;
use faultline_arenas::wallet::coverage::{Coverage, Warning};
use faultline_arenas::wallet::{self, Contention, ISOLATION, ROW_COUNT, Refusal, ids};
use faultline_kernel::{Action, Span};

use crate::catalog::Setup;
use crate::run::instruction::{Instruction, Rule, Trigger, Until};
use crate::run::timeline::Timeline;

pub use limits::{Limit, Limits};
pub use no_race::SerialBreach;
pub use refusals::{is_foreign, refusals};
pub use search::CellSearch;

/// The answer for one cell, from the best to the worst.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Safe,
    /// Safe, but a call can end with another error, such as a duplicate key.
    Error,
    /// Safe, but a call can end with a serialization failure.
    Retry,
    /// Safe, but a call can end in a deadlock.
    Deadlock,
    Unfinished,
    CannotTell(Gap),
    /// The names of the `never` queries that can find a row. An empty list means that the serial check is a law and
    /// fails.
    Broken(Vec<String>),
}

/// The reason why a cell has no verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gap {
    Refused(Refusal),
    /// No order changes a row, so no `never` query could find anything.
    NothingWritten,
    /// There is one call, which has nothing to race with.
    OneCall,
    /// A call waits for a lock that nobody releases.
    Waits,
}

impl From<Contention> for Verdict {
    fn from(contention: Contention) -> Verdict {
        match contention {
            Contention::Serialization => Verdict::Retry,
            Contention::Deadlock => Verdict::Deadlock,
        }
    }
}

impl Verdict {
    fn rank(&self) -> u8 {
        match self {
            Verdict::Safe => 0,
            Verdict::Error => 1,
            Verdict::Retry => 2,
            Verdict::Deadlock => 3,
            Verdict::Unfinished => 4,
            Verdict::CannotTell(_) => 5,
            Verdict::Broken(_) => 6,
        }
    }

    pub fn is_broken(&self) -> bool {
        matches!(self, Verdict::Broken(_))
    }

    /// Returns the law that the run of a broken cell breaks.
    pub fn broken_law(&self) -> Option<Law> {
        match self {
            Verdict::Broken(names) if names.is_empty() => {
                Some(Law::A_SERIAL_ORDER_GIVES_THE_RESULT)
            }
            Verdict::Broken(_) => Some(Law::NO_NEVER_QUERY_FINDS_A_ROW),
            _ => None,
        }
    }

    pub fn is_safe(&self) -> bool {
        self.rank() <= Verdict::Deadlock.rank()
    }
}

/// Lists the cells of the grid, row by row. A setting in `fixed` keeps its value.
pub fn cells(setup: Setup, fixed: &[String], limits: Limits) -> Vec<Cell> {
    let rows = refusals::engines(setup, fixed).into_iter();
    let setups = rows.flat_map(|row| varied(row, &ISOLATION, fixed));
    setups.map(|setup| Cell::new(setup, fixed, limits)).collect()
}

/// Returns the reason why the grid omits an engine that could run the file, and that engine's name in settings.
pub fn engine_left_out(cells: &[Cell]) -> Option<(Refusal, &'static str)> {
    let other = missing_engine(cells)?;
    Some((refusals::left_out(&other)?, other.settings.choice_of(&wallet::ENGINE)))
}

/// Returns the reason why the grid omits an engine, whether or not that engine could run the file.
pub fn why_one_engine(cells: &[Cell]) -> Option<Refusal> {
    let other = missing_engine(cells)?;
    refusals::left_out(&other).or_else(|| Some(*refusals::refusal(&other)?.left_out?))
}

fn missing_engine(cells: &[Cell]) -> Option<Setup> {
    let engine = |setup: &Setup| setup.settings.choice_of(&wallet::ENGINE);
    let is_missing =
        |it: &Setup| cells.iter().all(|cell| engine(&cell.worst().setup) != engine(it));
    varied(cells.first()?.worst().setup.clone(), &wallet::ENGINE, &[]).into_iter().find(is_missing)
}

/// Returns the two engines' rows if one has a verdict in every cell and the other has only “cannot tell”. The row with
/// the verdicts comes first.
pub fn answered_and_not(cells: &[Cell]) -> Option<(&[Cell], &[Cell])> {
    let engine = |cell: &Cell| cell.worst().setup.settings.choice_of(&wallet::ENGINE);
    let (first, second) =
        cells.split_at(cells.iter().position(|cell| engine(cell) != engine(&cells[0]))?);
    [(first, second), (second, first)].into_iter().find(|(answered, other)| {
        answered.iter().all(|cell| cell.verdict().is_safe() || cell.verdict().is_broken())
            && other.iter().all(|cell| matches!(cell.verdict(), Verdict::CannotTell(_)))
    })
}

/// Lists the warnings that the user's SQL omits decisions or computations of the application.
pub fn missing_logic(setup: &Setup) -> Vec<Warning> {
    if setup.entry.id != wallet::OWN {
        return Vec::new();
    }
    let coverage = Coverage::new(wallet::recipe_of(wallet::OWN, &setup.settings));
    coverage.warnings(false).into_iter().filter(Warning::is_about_logic).collect()
}

/// Lists the reasons why a search of the user's SQL that finds nothing proves nothing. Tries orders only until each
/// rule and each call has been put to the test.
pub fn untested(setup: &Setup) -> Vec<Warning> {
    if setup.entry.id != wallet::OWN {
        return Vec::new();
    }
    let mut cell = Cell::new(setup.clone(), &[ROW_COUNT.name.into()], Limits::DEFAULT);
    while cell.coverage.lacks_witness() && cell.go_on() {}
    cell.warnings().into_iter().filter(Warning::voids_the_test).collect()
}

/// Returns one copy of `setup` for each value of `switch`, or just `setup` if the switch is in `fixed`.
fn varied(setup: Setup, switch: &Switch, fixed: &[String]) -> Vec<Setup> {
    if fixed.iter().any(|name| name == switch.name) {
        return vec![setup];
    }
    let with = |value| {
        let mut setup = setup.clone();
        setup.settings.set(switch.name, value).ok().map(|()| setup)
    };
    switch.values.iter().filter_map(|value| with(value.name)).collect()
}

/// Lets the `never` queries of the user's SQL decide alone.
pub fn with_rules_alone(mut setup: Setup) -> Setup {
    // A built-in recipe has no such setting.
    let _ = setup.settings.set(wallet::SERIAL_CHECK.name, "auto");
    setup
}

/// Adds the serial check to the laws of the user's SQL, unless it is already among them.
pub(super) fn with_serial_check(mut setup: Setup) -> Setup {
    if !setup.open().laws().contains(&Law::A_SERIAL_ORDER_GIVES_THE_RESULT) {
        // A built-in recipe has no such setting.
        let _ = setup.settings.set(wallet::SERIAL_CHECK.name, "always");
    }
    setup
}

/// Starts a run that submits all requests at time zero, and plays the steps that submit them.
pub fn all_at_once(setup: Setup) -> Timeline {
    let rule = |nth| {
        let instruction = Instruction::Do(Action::Command(nth));
        Rule {
            trigger: Trigger::At(Span::ZERO),
            instruction,
            lasts: None,
            line: u32::from(nth) + 1,
        }
    };
    let commands = setup.open().commands().len() as u16;
    let mut run = Timeline::new(setup, (0..commands).map(rule).collect());
    // Each rule produces a step, so this cannot fail.
    let _ = run.play(Until::Steps(commands.into()));
    run
}

/// A cell of the grid: one database engine at one isolation level.
pub struct Cell {
    /// One search, or one for each way in which MySQL counts rows.
    pub searches: Vec<CellSearch>,
    pub(crate) coverage: Coverage,
    /// Whether a transaction chooses its own isolation level.
    pub(crate) sets_level: bool,
    /// Sentences about the parts of the setup that were left out.
    pub(crate) passed_over: Vec<Refusal>,
    /// The sentence that says what is assumed about the clock.
    pub(crate) assumption: Option<Refusal>,
}

impl Cell {
    fn new(setup: Setup, fixed: &[String], limits: Limits) -> Cell {
        let recipe = wallet::recipe_of(setup.entry.id, &setup.settings);
        let tries_both = setup.settings.offers(ROW_COUNT.name)
            && recipe.as_ref().is_some_and(|recipe| recipe.depends_on_found_rows());
        let unobserved = recipe
            .as_ref()
            .map_or_else(Vec::new, |recipe| ids::unobserved(setup.open().world(), recipe));
        let setups = if tries_both { varied(setup, &ROW_COUNT, fixed) } else { vec![setup] };
        Cell {
            searches: setups
                .into_iter()
                .map(|setup| CellSearch::new(setup, limits, unobserved.clone()))
                .collect(),
            sets_level: recipe.as_ref().is_some_and(|recipe| recipe.sets_level()),
            assumption: recipe.as_ref().and_then(|recipe| recipe.assumption.clone()),
            passed_over: recipe.iter().flat_map(|recipe| recipe.passed_over.clone()).collect(),
            coverage: Coverage::new(recipe),
        }
    }

    /// Returns the first search with the worst verdict, which is that of the cell.
    pub fn worst(&self) -> &CellSearch {
        let worst = self.searches.iter().rev().max_by_key(|search| search.verdict.rank());
        worst.expect("a cell has a search")
    }

    pub fn verdict(&self) -> &Verdict {
        &self.worst().verdict
    }

    /// Tells whether the `never` queries are checked, and only the serial check breaks the cell or leaves it open.
    pub fn fails_only_serial_check(&self) -> bool {
        self.has_rules() && self.worst().fails_only_serial_check()
    }

    pub(crate) fn has_rules(&self) -> bool {
        self.worst().laws[0] != Law::A_SERIAL_ORDER_GIVES_THE_RESULT
    }

    /// Returns the search that found a non-serializable result, unless the cell's verdict is already “broken”.
    pub fn beside(&self) -> Option<&CellSearch> {
        let found = self.searches.iter().find(|search| search.has_anomaly());
        if self.verdict().is_broken() { None } else { found }
    }

    /// Plays the most informative run: the non-serializable one found [beside](Cell::beside) a safe verdict, or else
    /// the one that shows the verdict.
    pub fn run(&self) -> Timeline {
        let beside = if self.verdict().is_safe() { self.beside() } else { None };
        beside.and_then(CellSearch::anomalous_run).unwrap_or_else(|| self.worst().run())
    }

    /// Tells whether MySQL's two ways to count rows are known to give different verdicts.
    pub fn depends_on_driver(&self) -> bool {
        let [changed, matched] = &self.searches[..] else { return false };
        let verdicts = [&changed.verdict, &matched.verdict];
        verdicts[0].rank() != verdicts[1].rank() && !verdicts.contains(&&Verdict::Unfinished)
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub fn states(&self) -> usize {
        self.searches.iter().map(CellSearch::states).sum()
    }

    /// Tells whether every order was followed to its end.
    pub fn is_exhaustive(&self) -> bool {
        self.searches.iter().all(CellSearch::is_exhaustive)
    }

    pub fn warnings(&self) -> Vec<Warning> {
        self.coverage.warnings(self.is_exhaustive())
    }

    /// Lists the lines whose condition has the same outcome in every order. The list is empty unless the cell is safe.
    pub fn one_way_checks(&self) -> Vec<u32> {
        if self.verdict().is_safe() { self.coverage.one_way_checks() } else { Vec::new() }
    }

    /// Tells whether a part of the SQL may have gone untested.
    pub fn is_in_doubt(&self) -> bool {
        self.warnings().iter().any(Warning::casts_doubt)
    }

    /// Tells whether nothing broke, but a rule or a call was never put to the test, or the SQL lacks the
    /// [logic](missing_logic) in which the race would be.
    pub fn is_untested(&self) -> bool {
        self.verdict().is_safe() && self.warnings().iter().any(Warning::voids_the_test)
    }

    /// Expands one state. Returns `false` if no state was left.
    pub fn go_on(&mut self) -> bool {
        for search in &mut self.searches {
            let columns = search.unobserved.len();
            if search.go_on(&mut self.coverage) {
                if search.unobserved.len() < columns {
                    let unobserved = search.unobserved.clone();
                    self.restart(&unobserved);
                }
                return true;
            }
        }
        false
    }

    /// Restarts the searches after a gap lock has shown that the order of some generated ids matters. `unobserved`
    /// lists the columns whose order can still be ignored.
    fn restart(&mut self, unobserved: &[ids::UnobservedIds]) {
        self.coverage.clear();
        for search in &mut self.searches {
            *search = CellSearch::new(search.setup.clone(), search.limits, unobserved.to_vec());
        }
    }

    /// Returns the limit that has left the cell without a verdict.
    pub fn limit_reached(&self) -> Option<Limit> {
        if *self.verdict() == Verdict::Unfinished { self.worst().reached } else { None }
    }

    /// Ends the searches with what is known so far.
    pub fn stop(&mut self) {
        self.searches.iter_mut().for_each(CellSearch::stop);
    }
}
