//! Runs the user's program once, without faults.
//!
//! A program that never pays breaks no law about charges under any fault. Without this check, it would look correct.

use std::fmt;

use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::lock::event::{CALLS_BANK, CHARGES, GIVES_UP, RAISES, SUBMITS};
use faultline_arenas::program::settings::{HIDDEN_CLOCK, TIME_OF_DAY, UNPAID};
use faultline_arenas::program::transfer::is_transfer;
use faultline_arenas::program::{Language, NOT_PAID, Program};
use faultline_arenas::settings::Setting;
use faultline_arenas::wallet::{self, ENGINE};
use faultline_kernel::text::with_plain_line_ends;
use faultline_kernel::{Span, TimerChange};

use super::grid::{all_at_once, is_foreign, with_serial_check};
use crate::catalog::{self, Setup};
use crate::run::instruction::{Move, Until};
use crate::run::timeline::Timeline;
use crate::script::{Script, judge};

const ONE_TRANSFER: &str = "run commit/python\n\nat 0s submit transfer 7\n\nplay until quiet\n";
const ONE_ORDER: &str = "run lock/python\n\nat 0s submit order 42\n\nplay until quiet\n";

/// Returns the default script for a program that was given without a script.
pub fn script_of(program: &str) -> String {
    script_with(program, &[])
}

/// Returns a script for the program if it needs non-default settings: a clock, or a bank that answers 200 for an unpaid
/// payment. Banks differ in that answer, and each program is written for one bank.
pub fn script_that_fits(setup: &Setup) -> Option<String> {
    let program = setup.settings.program_in(Language::Python)?;
    let flaw = |setup: &Setup| flaw_in(&undisturbed(setup)?);
    let gap = flaw(setup)?.raised;
    let mut fitting =
        gap.and_then(|gap| with_clock_for(&gap, setup)).unwrap_or_else(|| setup.clone());
    let mut other_bank = fitting.clone();
    other_bank.settings.set(UNPAID.name, "200").ok()?;
    if program.may_use_http() && flaw(&fitting).is_some() && flaw(&other_bank).is_none() {
        fitting = other_bank;
    }
    (fitting != *setup).then(|| script_with(program.text(), &fitting.settings.changed()))
}

/// Returns the default script for a program, with `settings` added.
pub fn script_with(program: &str, settings: &[Setting]) -> String {
    script_from(if is_transfer(program) { ONE_TRANSFER } else { ONE_ORDER }, program, settings)
}

/// Returns the script that runs a program as a transfer, whatever it defines.
pub fn transfer_script(program: &str, settings: &[Setting]) -> String {
    script_from(ONE_TRANSFER, program, settings)
}

fn script_from(opening: &str, program: &str, settings: &[Setting]) -> String {
    let lines = settings
        .iter()
        .fold(String::from("\n"), |lines, setting| format!("{lines}set {setting}\n"));
    format!("{opening}\nprogram\n{program}").replacen('\n', &lines, 1)
}

/// Returns `setup` with the workers' clocks enabled, if a missing clock caused `gap`.
pub fn with_clock_for(gap: &Raised, setup: &Setup) -> Option<Setup> {
    let mut timed = setup.clone();
    timed.settings.set(TIME_OF_DAY.name, "on").ok()?;
    (gap.error == HIDDEN_CLOCK && timed != *setup).then_some(timed)
}

/// Returns the default script for SQL. All calls begin together, on the first engine that the SQL is written for.
/// The serial check counts, also beside a `never` query.
pub fn script_of_sql(sql: &str) -> Script {
    let own = catalog::find(wallet::ARENA.id, wallet::OWN).expect("it is in the catalog");
    let with = |engine: &str| {
        let mut setup = Setup::of(own);
        setup.settings.bring(Program::of(&with_plain_line_ends(sql)));
        setup.settings.set(ENGINE.name, engine).expect("it has this switch");
        setup
    };
    let setups = ENGINE.values.iter().map(|it| with(it.name));
    let best =
        setups.min_by_key(|it| (is_foreign(it), wallet::refusal(it.open().world()).is_some()));
    let run = all_at_once(with_serial_check(best.expect("there are engines")));
    Script::new(run.setup().clone(), run.rules().to_vec(), vec![Move::Play(Until::Quiet)])
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub law: Law,
    /// The first error in the program. Later errors may be only its consequences.
    pub raised: Option<Raised>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raised {
    /// The line of the program, counted from 1, or 0 if no line is known.
    pub line: u32,
    /// The error message, such as `KeyError: 'token'`.
    pub error: String,
}

impl fmt::Display for Raised {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        f.write_str(&self.error)
    }
}

/// Plays one order or transfer without faults.
fn undisturbed(setup: &Setup) -> Option<Timeline> {
    setup.settings.program_in(Language::Python)?;
    let script = if setup.entry.knobs.run_transfers() { ONE_TRANSFER } else { ONE_ORDER };
    Some(Script::parse_in(script, setup).ok()?.play().timeline)
}

pub fn fails_undisturbed(setup: &Setup) -> Option<Failure> {
    failure_in(&undisturbed(setup)?)
}

/// Judges a finished run of one order without faults, and returns the failure that makes a search pointless, if any.
/// Harm is no such failure: the search reports it as a verdict.
pub fn failure_in(run: &Timeline) -> Option<Failure> {
    // A bank that misreads the order's number makes a right “paid” look false.
    let is_verdict =
        |(law, _): (Law, u32)| law == Law::AN_ORDER_IS_CHARGED_ONCE || other_order(run).is_none();
    if run.certain_harm().is_some_and(is_verdict) { None } else { flaw_in(run) }
}

/// Finds the sign that a program does not fit the simulated world, in a finished run without faults. A double charge
/// alone is none.
fn flaw_in(run: &Timeline) -> Option<Failure> {
    if let Some(gap) = gap(run) {
        return Some(Failure { law: Law::EVERY_LINE_IS_SIMULATED, raised: Some(gap) });
    }
    let broken = judge(run).into_iter().find(|report| report.verdict != Verdict::Holds)?;
    let charged = first_step_that(run, CHARGES.name);
    let first = |step| {
        let denied = charged.filter(|charged| *charged < step).and_then(|_| denial(run, step));
        exception(run, step).or(denied)
    };
    let raised = (1..=run.len()).find_map(first);
    if run.setup().entry.knobs.run_transfers() {
        return raised.is_some().then_some(Failure { law: broken.law, raised });
    }
    let only_charges_twice = raised.is_none() && broken.law == Law::AN_ORDER_IS_CHARGED_ONCE;
    let raised = raised.or_else(|| other_order(run)).or_else(|| too_late(run));
    (!only_charges_twice).then_some(Failure { law: broken.law, raised })
}

fn first_step_that(run: &Timeline, verb: &str) -> Option<usize> {
    let (step, _) = run.index().events().iter().find(|(_, event)| event.verb.name == verb)?;
    Some(*step as usize)
}

/// Returns the program line at which a worker resumed in `step`.
pub fn line_of(run: &Timeline, step: usize) -> Option<u32> {
    run.record(step)?.rule?.strip_prefix("line ")?.parse().ok()
}

/// Returns an error if the program reports “not paid” in `step`. Call it only for steps after the charge.
pub(crate) fn denial(run: &Timeline, step: usize) -> Option<Raised> {
    let record = run.record(step)?;
    record.sent.iter().find(|sent| sent.text == NOT_PAID)?;
    let line = line_of(run, step)?;
    let error =
        "from here, pay(order) returns False, though the bank has charged: the gateway asks again";
    Some(Raised { line, error: error.into() })
}

/// Returns an error if the bank's first charge is for a different order than the one passed to `pay`.
fn other_order(run: &Timeline) -> Option<Raised> {
    let number = |step: usize, verb: &str, name: &str| {
        run.record(step)?.events.iter().find(|it| it.verb.name == verb)?.number(name)
    };
    let step = first_step_that(run, CHARGES.name)?;
    let given = number(first_step_that(run, SUBMITS.name)?, SUBMITS.name, "order")?;
    let read = number(step, CHARGES.name, "order").filter(|it| *it != given)?;
    let line = number(run.index().arrival(step)?.sent as usize, CALLS_BANK.name, "line")? as u32;
    let error = format!(
        "the bank reads order {read} here, but pay got order {given}. Send that number in decimal digits"
    );
    Some(Raised { line, error })
}

/// Finds the line at which a program is still waiting when the gateway gives up.
fn too_late(run: &Timeline) -> Option<Raised> {
    let later = first_step_that(run, GIVES_UP.name)?..=run.len();
    let mut records = later.clone().filter_map(|it| run.record(it));
    records.find(|it| it.sent.iter().any(|it| it.text.starts_with("200 paid")))?;
    let line = later.into_iter().find_map(|it| line_of(run, it))?;
    let error = "pay still waits here when the gateway gives up. Wait less";
    Some(Raised { line, error: error.into() })
}

/// Returns the longest timer in a run without faults. Settings do not show how long a program sleeps or holds its lock.
pub fn longest_timer(setup: &Setup) -> Span {
    let Some(run) = undisturbed(setup) else { return Span::ZERO };
    let records = (1..=run.len()).filter_map(|step| run.record(step));
    let longest = records.filter_map(|record| {
        let set = record.timers.iter().map(|(_, change)| match change {
            TimerChange::Set(after) => *after,
            TimerChange::Cancelled => Span::ZERO,
        });
        set.max()
    });
    longest.max().unwrap_or_default()
}

/// Returns the program's last uncaught exception.
pub fn last_exception(run: &Timeline) -> Option<Raised> {
    (1..=run.len()).rev().find_map(|step| exception(run, step))
}

/// Returns the uncaught exception that the program raised in `step`, if any.
///
/// One that follows a call that is not simulated does not count: such a call gets no reply, and times out.
pub fn exception(run: &Timeline, step: usize) -> Option<Raised> {
    if run.index().broken_at(Law::EVERY_LINE_IS_SIMULATED).is_some_and(|gap| step > gap as usize) {
        return None;
    }
    reported_error(run, step, RAISES.name)
}

/// Returns the first thing in a run that is not simulated. What follows it says nothing about the real program.
pub fn gap(run: &Timeline) -> Option<Raised> {
    reported_error(
        run,
        run.index().broken_at(Law::EVERY_LINE_IS_SIMULATED)? as usize,
        "cannot-tell",
    )
}

/// Returns the [`gap`] that keeps a run from showing anything about `law`.
pub fn gap_before(run: &Timeline, law: Law) -> Option<Raised> {
    if run.gap_precedes(law) { gap(run) } else { None }
}

/// Returns the [`gap`] that leaves a run without a verdict, because no harm came before it.
pub fn gap_before_harm(run: &Timeline) -> Option<Raised> {
    if run.certain_harm().is_none() { gap(run) } else { None }
}

/// Parses the error that `step` sends to the gateway, such as `500 line 12: KeyError: 'token'`. Returns `None` unless
/// the step has the event `verb`.
fn reported_error(run: &Timeline, step: usize, verb: &str) -> Option<Raised> {
    let mut events = run.index().events_between(step, step).iter();
    let line = events.find(|(_, event)| event.verb.name == verb)?.1.number("line")?;
    let record = run.record(step)?;
    let after = format!(" line {line}: ");
    let (_, error) = record.sent.iter().rev().find_map(|sent| sent.text.split_once(&after))?;
    Some(Raised { line: line as u32, error: error.into() })
}

/// Returns the error that prevents a program from starting, if any.
pub(crate) fn cannot_begin(program: &Program) -> Option<Raised> {
    program.trouble().map(|(line, error)| Raised { line, error })
}

/// Returns the error that prevents a setup's Python from starting under its protocol, if any.
pub fn cannot_begin_in(setup: &Setup) -> Option<Raised> {
    let program = setup.settings.program_in(Language::Python)?;
    let (line, error) = program.trouble_as(setup.entry.knobs.run_transfers())?;
    Some(Raised { line, error })
}
