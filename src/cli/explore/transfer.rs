//! `faultline explore transfer.py`: the four checks of a transfer.

use std::time::Instant;

use faultline_arenas::program::transfer::CALLS;
use faultline_engine::Script;
use faultline_engine::catalog::Setup;
use faultline_engine::judge::transfer::{
    Check, Conclusion, TransferAnswer, TransferChecks, bounds,
};
use faultline_engine::words::Lang;
use serde::Serialize;

use super::ExploreArgs;
use super::report::{ExploreReport, why_in_words};
use crate::cli::columns::{padded, width};
use crate::cli::interrupt;
use crate::cli::progress::ProgressLine;
use crate::cli::source::names_set;

/// The fields that `explore --json` adds for a transfer.
#[derive(Serialize)]
pub(in crate::cli) struct TransferReport {
    checks: Vec<CheckReport>,
    /// The lines that the failing run passed through.
    lines: Vec<LineReport>,
    /// The cost of a program that passes.
    cost: Option<CostReport>,
}

#[derive(Serialize)]
struct CheckReport {
    check: &'static str,
    title: &'static str,
    /// `holds`, the answer's verdict, or `not-reached`.
    verdict: &'static str,
}

#[derive(Serialize)]
struct LineReport {
    line: u32,
    code: String,
    /// A note on what happened at the line; may be empty.
    note: String,
    blamed: bool,
}

#[derive(Serialize)]
struct CostReport {
    messages: usize,
    writes: usize,
    log_writes: usize,
    locked_us: u64,
    locked_in_outage_us: u64,
}

impl ExploreArgs {
    pub(super) fn check_transfer(&self, setup: &Setup) -> Result<ExploreReport, String> {
        if let Some(option) = self.option_of_other_searches() {
            return Err(format!(
                "{option}: a transfer always gets the same four checks. They take only --set calls, --max-states, \
                 --memory-mb and --json"
            ));
        }
        let mut checks = TransferChecks::new(setup, true);
        checks.limits.states = self.max_states.unwrap_or(checks.limits.states);
        checks.limits.bytes = self.most_bytes();
        let start = Instant::now();
        let mut line = ProgressLine::new(start);
        interrupt::catch();
        while !interrupt::is_pressed() && checks.go_on() {
            line.show(|_| checks.current().map_or("", |check| check.title().en).to_owned());
        }
        line.end();
        interrupt::forget();
        let seconds = start.elapsed().as_secs_f64();
        Ok(ExploreReport { seconds, json: self.json, ..report(checks, setup) })
    }

    /// Finds a given option that would change what the checks mean.
    fn option_of_other_searches(&self) -> Option<String> {
        let options = [
            ("--faults", self.faults.is_some()),
            ("--random", self.random.is_some()),
            ("--asynchronous", self.asynchronous),
            ("--within", self.within.is_some()),
            ("--second-click", self.second_click),
            ("--victim", !self.victim.is_empty()),
            ("--max-under-way", self.max_under_way.is_some()),
            ("--law", !self.law.is_empty()),
            ("--depth", self.depth.is_some()),
            ("--from", self.from.is_some()),
        ];
        let given = options.into_iter().filter_map(|(name, is_given)| is_given.then_some(name));
        let given = given.chain(self.most().map(|(_, name, _)| name)).map(str::to_owned);
        let settings = names_set(&self.set).into_iter().filter(|name| name != CALLS.name);
        given.chain(settings.map(|name| format!("--set {name}"))).next()
    }
}

/// Returns the answer's verdict, as `--json` names it.
pub(in crate::cli) fn transfer_verdict(answer: &TransferAnswer) -> &'static str {
    match answer.conclusion {
        Conclusion::Passes { .. } => "holds",
        Conclusion::Breaks { .. } | Conclusion::Series(_) | Conclusion::Error(_) => "broken",
        Conclusion::Gap(_) => "cannot-tell",
        Conclusion::CutOff(_) | Conclusion::Unfinished(_) => "unfinished",
    }
}

fn report(checks: TransferChecks, setup: &Setup) -> ExploreReport {
    let (all, passed, statistics) = (checks.all(), checks.passed(), checks.statistics());
    let faults = checks.current().unwrap_or(Check::TwoFaults).faults();
    let answer = checks.into_answer();
    let sentence = answer.sentence(Lang::En);
    let mut report = ExploreReport {
        verdict: transfer_verdict(&answer),
        law: answer.law().map(|law| law.name),
        summary: answer.headline(Lang::En),
        advice: if sentence.is_empty() { Vec::new() } else { vec![sentence] },
        notes: answer.notes(Lang::En),
        distinct: statistics.distinct,
        generated: statistics.generated,
        depth: statistics.depth,
        faults,
        bounds: bounds(Lang::En, true),
        transfer: Some(TransferReport::of(&answer, &all, passed, setup)),
        ..ExploreReport::default()
    };
    match answer.conclusion {
        Conclusion::Passes { .. } => {}
        Conclusion::CutOff(runs) => report.cut_off = runs,
        Conclusion::Unfinished(why) => report.stopped = Some(why_in_words(why)),
        _ => report.script = answer.script.as_ref().map(Script::to_string),
    }
    report
}

impl TransferReport {
    fn of(
        answer: &TransferAnswer,
        checks: &[Check],
        passed: usize,
        setup: &Setup,
    ) -> TransferReport {
        let mut verdicts = vec!["holds"; passed];
        verdicts.push(transfer_verdict(answer));
        verdicts.resize(checks.len(), "not-reached");
        let checks = checks.iter().zip(verdicts).map(|(check, verdict)| CheckReport {
            check: check.name(),
            title: check.title().en,
            verdict,
        });
        let lines = answer.lines().into_iter().map(|note| LineReport {
            line: note.line,
            code: setup.settings.program().map_or("", |program| program.line(note.line)).to_owned(),
            note: note.say(Lang::En),
            blamed: note.is_blamed,
        });
        let cost = match answer.conclusion {
            Conclusion::Passes { cost, .. } => Some(CostReport {
                messages: cost.messages,
                writes: cost.writes,
                log_writes: cost.log_writes,
                locked_us: cost.locked.as_us(),
                locked_in_outage_us: cost.locked_in_outage.as_us(),
            }),
            _ => None,
        };
        TransferReport { checks: checks.collect(), lines: lines.collect(), cost }
    }

    /// Formats the checks, and then the lines at which something happened.
    pub(super) fn rows(&self) -> Vec<String> {
        let mut rows = Vec::new();
        for CheckReport { title, verdict, .. } in &self.checks {
            rows.push(format!("  {title:14}  {}", verdict.replace('-', " ")));
        }
        rows.push(String::new());
        let noted = self.lines.iter().filter(|line| !line.note.is_empty());
        let widest = noted.clone().map(|line| width(&line.code)).max().unwrap_or(0).min(60);
        for LineReport { line, code, note, .. } in noted {
            rows.push(format!("  line {line:<2}  {}  {note}", padded(code, widest)));
        }
        rows
    }
}
