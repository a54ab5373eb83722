//! `faultline explore wallet.sql`: a verdict for each engine and isolation level.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::time::Instant;

use faultline_arenas::ledger::{self, Law};
use faultline_arenas::wallet::coverage::Warning;
use faultline_arenas::wallet::{self, ENGINE, ISOLATION, ROW_COUNT};
use faultline_checker::Why;
use faultline_engine::catalog::Setup;
use faultline_engine::explore::{self, SearchPlan, Way, at_the_start};
use faultline_engine::own_code::grid::{
    Cell, CellSearch, Gap, Limit, Limits, Verdict, answered_and_not, cells, engine_left_out,
    why_one_engine,
};
use faultline_engine::script::{Expectation, Lined};
use faultline_engine::words::{Lang, anomaly, grid as say, transcript};
use faultline_engine::{Script, Timeline};
use faultline_sql::spelling;
use serde::Serialize;

use super::report::ExploreReport;
use super::{ExploreArgs, survey};
use crate::cli::columns::{padded, width};
use crate::cli::progress::ProgressLine;
use crate::cli::real_python::PythonOption;
use crate::cli::source::{Source, set_all};
use crate::cli::transcript::TranscriptReport;
use crate::cli::{Outcome, counted, interrupt, write_json};

pub(super) const NOT_TESTED: &str = "not_tested";

/// The output of `explore FILE.sql --json`.
#[derive(Serialize)]
pub(in crate::cli) struct GridReport {
    /// `broken`, `holds`, `refused`, `not_tested` or `unfinished`.
    verdict: &'static str,
    summary: String,
    cells: Vec<CellReport>,
    notes: Vec<String>,
    seconds: f64,
    #[serde(skip)]
    json: bool,
}

#[derive(Serialize)]
struct CellReport {
    engine: &'static str,
    isolation: &'static str,
    /// `broken`, `safe`, `safe_error`, `safe_retry`, `safe_deadlock`, `not_tested`, `cannot_tell` or `unfinished`.
    verdict: &'static str,
    /// The `never` queries that find a row.
    never: Vec<String>,
    /// A result that no serial order gives, whether or not it decides the verdict.
    anomaly: Option<AnomalyReport>,
    /// The number of faults in `script`.
    faults: u8,
    /// Why there is no verdict.
    reason: Option<String>,
    /// Whether every order without faults was followed to its end.
    exhaustive: bool,
    warnings: Vec<WarningReport>,
    /// The verdicts with `changed` and with `matched` rows, if both were tried.
    row_counts: BTreeMap<&'static str, &'static str>,
    /// The number of states searched without faults.
    states: usize,
    /// The shortest run that shows the verdict.
    script: String,
    /// The statements of a run with an anomaly that does not decide the verdict, or else of `script` if something goes
    /// wrong in it.
    transcript: Option<TranscriptReport>,
    #[serde(skip)]
    text: String,
}

#[derive(Serialize)]
struct AnomalyReport {
    /// The differences from the closest serial order.
    text: String,
    /// The shortest run with the anomaly, with the serial check as a law.
    script: String,
}

impl AnomalyReport {
    /// Reports on the run without faults, or else on the cell's own `script`.
    fn of(cell: &Cell, script: &str) -> Option<AnomalyReport> {
        let script = match cell.searches.iter().find_map(CellSearch::anomalous_run) {
            Some(run) => breaking(&run, Some(Law::A_SERIAL_ORDER_GIVES_THE_RESULT)),
            None if cell.verdict().is_broken() => Script::parse(script).ok()?,
            None => return None,
        };
        let text = anomaly::in_world(Lang::En, script.play().timeline.world().world())?;
        let recipe = wallet::recipe_of(script.setup.entry.id, &script.setup.settings)?;
        Some(AnomalyReport {
            text: spelling::concrete_in(&text, &recipe),
            script: script.to_string(),
        })
    }
}

#[derive(Serialize)]
struct WarningReport {
    kind: &'static str,
    line: Option<u32>,
    /// The call's position among the `-- run:` lines, from 1.
    call: Option<usize>,
    text: String,
}

impl WarningReport {
    fn of(warning: &Warning) -> WarningReport {
        let (kind, line, call) = match *warning {
            Warning::UnusedTransaction { line, .. } => ("unused_transaction", Some(line), None),
            Warning::UnusedRead(line) => ("unused_read", Some(line), None),
            Warning::LoggedValue(line) => ("logged_value", Some(line), None),
            Warning::UntestedRule { line, .. } => ("untested_rule", Some(line), None),
            Warning::FailingCall(call) => ("failing_call", None, Some(call)),
            Warning::IdleCall(call) => ("idle_call", None, Some(call)),
            Warning::UncomparedCall(call) => ("uncompared_call", None, Some(call)),
            Warning::IdleWrite { line, call, .. } => ("idle_write", Some(line), call),
            Warning::Error { line, alone: true, .. } => ("error_alone", Some(line), None),
            Warning::Error { line, .. } => ("error", Some(line), None),
        };
        WarningReport { kind, line, call, text: say::warning(Lang::En, warning) }
    }
}

impl ExploreArgs {
    pub(in crate::cli) fn grid(&self, file: &str) -> Result<GridReport, String> {
        let others = [
            ("--random", self.random.is_some()),
            ("--asynchronous", self.asynchronous),
            ("--from", self.from.is_some()),
            ("--law", !self.law.is_empty()),
            ("--second-click", self.second_click),
            ("--faults-end", self.faults_end),
            ("--depth", self.depth.is_some()),
        ];
        if let Some((name, _)) = others.iter().find(|it| it.1) {
            return Err(format!(
                "{name} does not apply to a file of SQL; use --faults to add faults"
            ));
        }
        let mut setup = Source::read_with(file, &PythonOption::NONE, &self.set)?.written.setup;
        set_all(&mut setup, &self.set)?;
        let start = Instant::now();
        interrupt::catch();
        let mut cells = cells(setup, &self.chosen().settings, self.limits());
        let search = |cell: &mut Cell| {
            search_orders(cell, start);
            self.judge(cell)
        };
        let reports: Result<Vec<CellReport>, String> = cells.iter_mut().map(search).collect();
        interrupt::forget();
        let reports = reports?;
        let mut notes: Vec<String> =
            say::notes(Lang::En, &cells).into_iter().map(|note| note.text).collect();
        if cells.iter().any(Cell::depends_on_driver) {
            notes.push(
                "For your driver alone, add --set row-count=changed or --set row-count=matched."
                    .into(),
            );
        }
        if cells.iter().any(Cell::fails_only_serial_check) {
            notes.push(
                "To let your “never” queries decide alone, add --set serial-check=auto.".into(),
            );
        }
        notes.extend(cells.iter().find_map(Cell::limit_reached).map(|limit| match limit {
            Limit::States(_) => "To search further, raise --max-states.".into(),
            Limit::Bytes(_) => "To search further, raise --memory-mb.".into(),
        }));
        if let Some(([cell, ..], _)) = answered_and_not(&cells) {
            let (title, name) =
                (say::engine(Lang::En, cell), cell.worst().setup.settings.choice_of(&ENGINE));
            notes.push(format!(
                "If you use {title}, add --set engine={name} for its answer and exit code alone."
            ));
        }
        let is_chosen = self.chosen().settings.iter().any(|name| name == ENGINE.name);
        if !is_chosen && let Some(why) = why_one_engine(&cells) {
            let remedy = engine_left_out(&cells)
                .map(|(_, name)| format!(" To run it all the same, add --set engine={name}."));
            notes.push(why.say(Lang::En) + &remedy.unwrap_or_default());
        }
        notes.push(self.scope(&cells));
        Ok(GridReport {
            verdict: verdict_of(&cells),
            summary: say::headline(Lang::En, &cells),
            cells: reports,
            notes,
            seconds: start.elapsed().as_secs_f64(),
            json: self.json,
        })
    }

    fn limits(&self) -> Limits {
        let states = self.max_states.map_or(Limits::DEFAULT.states, |states| states as usize);
        Limits { states, bytes: self.most_bytes() }
    }

    /// Returns the number of faults that the options allow. For SQL the default is 0.
    fn allowed_faults(&self) -> u8 {
        match self.bounds().way {
            Way::Timed { faults } if self.faults.is_some() || self.most().next().is_some() => {
                faults
            }
            _ => 0,
        }
    }

    /// Says what was tried.
    fn scope(&self, cells: &[Cell]) -> String {
        let (orders, bounds) = (say::scope(Lang::En, cells), self.bounds());
        let is_safe = |cell: &Cell| cell.verdict().is_safe() && !cell.is_untested();
        let has_notes = |cell: &Cell| cell.is_in_doubt() || !cell.one_way_checks().is_empty();
        let is_unfinished = |cell: &Cell| *cell.verdict() == Verdict::Unfinished;
        match (self.allowed_faults(), cells.iter().all(Cell::is_exhaustive)) {
            (0, true) => format!("{orders} Add one with --faults 1."),
            (1.., true) if cells.iter().any(is_unfinished) => {
                format!("The search is complete without faults, but not with {bounds}.")
            }
            (1.., _) if cells.iter().any(has_notes) && cells.iter().any(is_safe) => {
                format!(
                    "{orders} The notes above are about those runs. Safe cells are also safe with {bounds}."
                )
            }
            (1.., _) if cells.iter().any(is_safe) => {
                format!("{orders} Safe cells are also safe with {bounds}.")
            }
            _ => orders,
        }
    }

    /// Searches a safe cell again with faults, and updates its verdict.
    /// Returns the counterexample's script and its number of faults, if there is a counterexample.
    fn add_faults(&self, search: &mut CellSearch) -> Result<Option<(String, u8)>, String> {
        let from = at_the_start(&search.setup, self.bounds().way);
        let mut question = self.question(&from)?;
        // The search with faults estimates a value's memory by its encoded size. Wide rows take about 15 % more.
        question.limits.bytes -= question.limits.bytes / 4;
        let surveyed = survey(SearchPlan::new(from, question, &self.chosen()));
        let found = ExploreReport::of(&surveyed)?;
        if let Some(text) = &found.script {
            let run = Script::parse(text).map_err(|why| why.to_string())?.play().timeline;
            search.verdict = match wallet::refusal(run.world().world()) {
                Some(refusal) => Verdict::CannotTell(Gap::Refused(refusal.clone())),
                None => Verdict::Broken(wallet::found(run.world().world()).cloned().collect()),
            };
        } else if found.verdict != "holds" || found.cut_off > 0 {
            search.verdict = Verdict::Unfinished;
            search.reached = match surveyed.answer().map(|answer| answer.outcome) {
                Some(explore::Outcome::Unfinished(Why::Memory)) => {
                    Some(Limit::Bytes(self.most_bytes()))
                }
                Some(explore::Outcome::Unfinished(Why::States)) => {
                    self.max_states.map(|states| Limit::States(states as usize))
                }
                _ => None,
            };
        }
        Ok(found.script.map(|text| (text, found.faults)))
    }

    /// Reports on a cell. If the options allow faults, each safe search is first repeated with them.
    fn judge(&self, cell: &mut Cell) -> Result<CellReport, String> {
        let mut runs = Vec::new();
        for search in &mut cell.searches {
            let goes_on = search.verdict.is_safe() && self.allowed_faults() > 0;
            let found = if goes_on { self.add_faults(search)? } else { None };
            runs.push((
                search.verdict.clone(),
                found.unwrap_or_else(|| (script_of(search).to_string(), 0)),
            ));
        }
        let worst = runs.into_iter().filter(|(verdict, _)| verdict == cell.verdict());
        let (script, faults) =
            worst.map(|(_, run)| run).min_by_key(|(_, faults)| *faults).unwrap_or_default();
        let verdict = name_of(cell, cell.verdict());
        let never =
            if let Verdict::Broken(names) = cell.verdict() { names.clone() } else { Vec::new() };
        let mut text = say::cell(Lang::En, cell);
        if verdict == "broken" {
            text = format!("BROKEN: {text}");
        }
        if faults > 0 {
            text += &format!(" ({})", counted(faults.into(), "fault"));
        }
        let settings = &cell.worst().setup.settings;
        let count = |search: &CellSearch| {
            (search.setup.settings.choice_of(&ROW_COUNT), name_of(cell, &search.verdict))
        };
        let both = if cell.searches.len() > 1 { &cell.searches[..] } else { &[] };
        let transcript = match cell.verdict() {
            _ if cell.beside().is_some() => cell
                .beside()
                .and_then(CellSearch::anomalous_run)
                .and_then(|run| transcript::tell(Lang::En, &run)),
            Verdict::Safe | Verdict::Unfinished | Verdict::CannotTell(_) => None,
            _ => Script::parse(&script)
                .ok()
                .and_then(|script| transcript::tell(Lang::En, &script.play().timeline)),
        };
        Ok(CellReport {
            engine: settings.choice_of(&ENGINE),
            isolation: settings.choice_of(&ISOLATION),
            verdict,
            never,
            anomaly: AnomalyReport::of(cell, &script),
            faults,
            reason: match cell.is_untested() {
                true => Some(say::not_tested(Lang::En, &cell.warnings()).into()),
                false => say::reason(Lang::En, cell.verdict()),
            },
            exhaustive: cell.is_exhaustive(),
            warnings: cell.warnings().iter().map(WarningReport::of).collect(),
            row_counts: both.iter().map(count).collect(),
            states: cell.states(),
            script,
            transcript: transcript.map(TranscriptReport::of),
            text,
        })
    }
}

/// Names the verdict of a whole grid: the verdict of its worst cell.
pub(in crate::cli) fn verdict_of(cells: &[Cell]) -> &'static str {
    let worst = [
        ("broken", "broken"),
        ("cannot_tell", "refused"),
        (NOT_TESTED, NOT_TESTED),
        ("unfinished", "unfinished"),
    ];
    let is_met = |name| cells.iter().any(|cell| name_of(cell, cell.verdict()) == name);
    worst.into_iter().find(|(name, _)| is_met(*name)).map_or("holds", |(_, verdict)| verdict)
}

pub(in crate::cli) fn outcome_of(verdict: &str) -> Outcome {
    match verdict {
        "holds" => Outcome::Good,
        "broken" => Outcome::Bad,
        "refused" | "cannot-tell" | NOT_TESTED => Outcome::Refused,
        _ => Outcome::Unfinished,
    }
}

/// Names the verdict of a cell, or of one of its searches.
fn name_of(cell: &Cell, verdict: &Verdict) -> &'static str {
    match verdict {
        _ if cell.is_untested() => NOT_TESTED,
        Verdict::Safe => "safe",
        Verdict::Error => "safe_error",
        Verdict::Retry => "safe_retry",
        Verdict::Deadlock => "safe_deadlock",
        Verdict::Unfinished => "unfinished",
        Verdict::CannotTell(_) => "cannot_tell",
        Verdict::Broken(_) => "broken",
    }
}

/// Writes the shortest run without faults that shows a verdict.
fn script_of(search: &CellSearch) -> Script {
    breaking(&search.run(), search.verdict.broken_law())
}

/// Writes a run as a script, which expects `law` to break.
fn breaking(run: &Timeline, law: Option<Law>) -> Script {
    let mut script = Script::of(run, "");
    if let Some(law) = law {
        let what = Expectation::Law(law, ledger::Verdict::Broken);
        script.expectations.push(Lined { line: 0, what });
    }
    script
}

/// Searches until the cell is complete or Ctrl+C is pressed.
fn search_orders(cell: &mut Cell, start: Instant) {
    let mut line = ProgressLine::new(start);
    while !interrupt::is_pressed() && cell.go_on() {
        line.show(|_| counted(cell.states() as u64, "state"));
    }
    line.end();
    cell.stop();
}

/// Searches the grid up to its first broken cell. An engine that cannot read the SQL is left out.
pub(in crate::cli) fn cells_until_broken(setup: Setup, fixed: &[String]) -> Vec<Cell> {
    let mut cells = cells(setup, fixed, Limits::DEFAULT);
    cells.retain(|cell| wallet::refusal(cell.worst().setup.open().world()).is_none());
    let mut line = ProgressLine::new(Instant::now());
    for cell in &mut cells {
        // A run that breaks a rule says more than one that only fails the serial check.
        while (!cell.verdict().is_broken() || cell.fails_only_serial_check()) && cell.go_on() {
            line.show(|_| counted(cell.states() as u64, "state"));
        }
        if cell.verdict().is_broken() {
            break;
        }
    }
    line.end();
    cells.iter_mut().for_each(Cell::stop);
    cells
}

impl GridReport {
    pub(in crate::cli) fn outcome(&self) -> Outcome {
        outcome_of(self.verdict)
    }

    /// Prints the grid. A single cell is followed by its run, so that `faultline run -` can play all of it.
    pub(in crate::cli) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        if self.json {
            return write_json(out, self);
        }
        let mut rows: Vec<&[CellReport]> =
            self.cells.chunk_by(|one, next| one.engine == next.engine).collect();
        let has_verdict = |cell: &CellReport| cell.reason.is_none();
        rows.sort_by_key(|row| !row.iter().any(has_verdict));
        let widest =
            self.cells.iter().map(|cell| width(&cell.text).max(cell.isolation.len())).max();
        let line = |head: &str, row: &[CellReport], text: fn(&CellReport) -> &str| {
            let cells =
                row.iter().map(|cell| format!("  {}", padded(text(cell), widest.unwrap_or(0))));
            format!("  {head:8}{}", cells.collect::<String>())
        };
        let mut lines = vec![self.summary.clone(), String::new()];
        lines.extend(rows.first().map(|row| line("", row, |it| it.isolation)));
        lines.extend(rows.iter().map(|row| line(row[0].engine, row, |it| &it.text)));
        lines.push(String::new());
        let featured =
            self.cells.iter().find(|cell| cell.verdict == "broken" || self.cells.len() == 1);
        let featured = featured.or_else(|| self.cells.iter().find(|cell| cell.anomaly.is_some()));
        if let Some(transcript) = featured.and_then(|cell| cell.transcript.as_ref()) {
            lines.extend(transcript.lines());
            lines.push(String::new());
        }
        lines.extend(self.notes.iter().cloned());
        let script = match &self.cells[..] {
            [only] if has_verdict(only) => Some(&only.script),
            [_] => None,
            cells => {
                let shown = cells.iter().find(|it| it.verdict == "broken");
                let shown = shown.or(cells.iter().find(|cell| has_verdict(cell)));
                lines.extend(shown.map(|CellReport { engine, isolation, .. }| {
                    format!("For the shortest run of a cell, add: --set engine={engine} --set isolation={isolation}")
                }));
                None
            }
        };
        let sign = if script.is_some() { "# " } else { "" };
        lines
            .iter()
            .try_for_each(|line| writeln!(out, "{}", format!("{sign}{line}").trim_end()))?;
        script.map_or(Ok(()), |script| write!(out, "\n{script}"))
    }
}
