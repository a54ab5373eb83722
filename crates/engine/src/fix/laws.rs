//! The laws that a fix must keep, and the checks that stop it from keeping them trivially, such as by paying nobody.

use faultline_arenas::ledger::{Law, Payment, Settlement};
use faultline_arenas::program::Language;
use faultline_arenas::wallet;
use faultline_kernel::{Action, Span};

use super::Doubt;
use crate::catalog::Setup;
use crate::own_code::grid::{Gap, Verdict};
use crate::own_code::program::gap;
use crate::run::is_precursor;
use crate::{Instruction, Timeline};

/// Returns the variant of a lesson's law that applies to `setup`.
pub(super) fn fitted(law: Law, setup: &Setup) -> Law {
    if setup.settings.program_in(Language::Sql).is_some()
        && law != Law::EVERY_STATEMENT_IS_SIMULATED
    {
        Law::NO_NEVER_QUERY_FINDS_A_ROW
    } else {
        law
    }
}

/// Lists the goal, and then every other law whose breach harms a customer.
pub(super) fn judged(goal: Law, setup: &Setup) -> Vec<Law> {
    let (goal, world) = (fitted(goal, setup), setup.open());
    let others = world.laws().iter().filter(|law| **law != goal && !is_precursor(**law));
    [goal].into_iter().chain(others.map(|law| fitted(*law, setup))).collect()
}

/// Finds the step at which a run has broken a law.
pub(super) fn broken_at(run: &Timeline, law: Law) -> Option<usize> {
    run.broken().into_iter().find(|(broken, _)| *broken == law).map(|(_, step)| step as usize)
}

/// Finds the first thing in a run that is not simulated, unless the user's Python has `broken` a law before that.
pub(super) fn not_simulated(run: &Timeline, broken: Option<Law>) -> Option<Doubt> {
    if gap(run).is_some() && broken.is_some_and(|law| !run.gap_precedes(law)) {
        return None;
    }
    let refused = wallet::refusal(run.world().world());
    let refused =
        refused.map(|refusal| Doubt::Sql(Verdict::CannotTell(Gap::Refused(refusal.clone()))));
    let score = run.world().score();
    let is_broken =
        |law: &Law| run.index().broken_at(*law).is_some() || law.is_broken(&score, || false);
    let has_gap = run.world().laws().iter().filter(|law| is_of_gaps(**law)).any(is_broken);
    has_gap.then(|| gap(run).map(Doubt::Python).or(refused).unwrap_or(Doubt::NotSimulated))
}

pub(super) fn is_of_gaps(law: Law) -> bool {
    [Law::EVERY_LINE_IS_SIMULATED, Law::EVERY_STATEMENT_IS_SIMULATED].contains(&law)
}

/// Returns, for each payment, whether it was made and not declined.
pub fn paid(run: &Timeline) -> Vec<bool> {
    let is_paid =
        |payment: &Payment| payment.times() > 0 && payment.settlement != Settlement::Declined;
    run.world().books().payments.iter().map(is_paid).collect()
}

/// Plays every request of a setup without faults, each when the one before it is done.
pub fn one_by_one(setup: &Setup) -> Timeline {
    let mut run = Timeline::new(setup.clone(), Vec::new());
    for command in run.world().commands() {
        if run.give(Span::ZERO, &Instruction::Do(Action::Command(command.nth)), None).is_ok() {
            run.play_out();
        }
    }
    run
}

/// Returns whether the user's SQL makes the lesson's test easier by changing its calls, its `never` queries or the
/// available money.
pub(super) fn changes_the_test(lesson: &Setup, fix: &Setup) -> bool {
    if fix.settings.program_in(Language::Sql).is_none() {
        return false;
    }
    let kept = test_of(fix);
    !test_of(lesson).iter().all(|section| kept.contains(section))
        || !paid(&one_by_one(fix)).starts_with(&paid(&one_by_one(lesson)))
}

/// Lists the calls and `never` queries of a setup's SQL, with whitespace removed.
fn test_of(setup: &Setup) -> Vec<String> {
    let sections = wallet::text_of(setup.entry.id, &setup.settings).split("\n--");
    sections
        .map(|section| section.split_whitespace().collect::<String>())
        .filter(|section| section.starts_with("run:") || section.starts_with("never:"))
        .collect()
}
