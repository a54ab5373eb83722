//! The searches of each check, and their bounds.
//!
//! No program answers while a bank stays down, so every fault ends within a window that leaves the gateway time to ask
//! again. A program that tries twenty times and then lies would outlast that window. So one crash may also last until the
//! gateway's last retry. The program then need not answer, but an answer must be true.

use crate::catalog::Setup;
use crate::checker;
use crate::engine::explore::{
    Bounds, Exploration, Fault, Faults, Found, Question, SearchOptions, Way, at_the_start,
    explore_with,
};
use crate::engine::{MoveError, Script, Timeline};
use crate::kernel::Span;
use crate::ledger::{Fact, Law, Score, Settlement};
use crate::protocols::Role;
use crate::protocols::program::transfer::REFUSES;
use crate::words::Text;
use crate::words::repair::CHECKS;

/// The default limits of a search.
pub(super) const LIMITS: checker::Bounds =
    checker::Bounds { states: 3_000_000, bytes: 256 << 20, ..checker::Bounds::NONE };

/// The time in which a single fault begins and ends.
pub(super) const ONE_FAULT_WINDOW: Span = Span::s(60);
/// The time in which two faults begin and end. It covers one retry of the gateway, and then ten time-outs.
pub(super) const TWO_FAULTS_WINDOW: Span = Span::s(45);
/// A time beyond the gateway's last retry, to which the search shortens it.
const LONG_OUTAGE_WINDOW: Span = Span::s(3_600);

const FAULTS: [Fault; 4] = [Fault::Crash, Fault::Drop, Fault::Delay, Fault::Duplicate];

/// The laws for a long outage, in which the gateway may give up.
const TRUE_ANSWERS: [Law; 4] = [
    Law::A_TRANSFER_HAPPENS_ONCE,
    Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED,
    Law {
        facts: |score, over| once_answered(Law::A_TRANSFER_IS_ATOMIC, score, over),
        ..Law::A_TRANSFER_IS_ATOMIC
    },
    Law {
        facts: |score, over| once_answered(Law::EVERY_TRANSFER_IS_SETTLED, score, over),
        ..Law::EVERY_TRANSFER_IS_SETTLED
    },
];

/// Judges `law` only at the end of a run in which the customer has an answer.
fn once_answered(law: Law, score: &Score, over: bool) -> Vec<Fact> {
    let answers = [Settlement::Acknowledged, Settlement::Declined];
    let is_answered = score.books.payments.iter().all(|paid| answers.contains(&paid.settlement));
    if over && is_answered { (law.facts)(score, over) } else { Vec::new() }
}

/// One of the four checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    NoFaults,
    Refusal,
    OneFault,
    TwoFaults,
}

impl Check {
    pub(super) const ALL: [Check; 4] =
        [Check::NoFaults, Check::Refusal, Check::OneFault, Check::TwoFaults];

    pub fn title(self) -> Text {
        CHECKS[self as usize]
    }

    /// Returns the check's name in JSON.
    pub fn name(self) -> &'static str {
        ["no-faults", "refusal", "one-fault", "two-faults"][self as usize]
    }

    pub fn faults(self) -> u8 {
        match self {
            Check::NoFaults | Check::Refusal => 0,
            Check::OneFault => 1,
            Check::TwoFaults => 2,
        }
    }
}

/// One search of a check.
#[derive(Clone, Copy)]
pub(super) struct CheckSearch {
    pub check: Check,
    /// The value of the setting [`REFUSES`].
    refuses: &'static str,
    is_long_outage: bool,
}

/// Lists the searches of all checks, in order.
pub(super) fn searches(has_refusals: bool) -> Vec<CheckSearch> {
    let worlds = if has_refusals { REFUSES.values } else { &REFUSES.values[..1] };
    let (nobody, banks) = worlds.split_at(1);
    let mut searches = Vec::new();
    for (check, worlds, is_long_outage) in [
        (Check::NoFaults, nobody, false),
        (Check::Refusal, banks, false),
        (Check::OneFault, worlds, false),
        (Check::OneFault, worlds, true),
        (Check::TwoFaults, worlds, false),
    ] {
        let refusers = worlds.iter().map(|world| world.name);
        searches.extend(refusers.map(|refuses| CheckSearch { check, refuses, is_long_outage }));
    }
    searches
}

/// Starts a run in which the transfer has just been submitted.
pub(super) fn submitted(setup: &Setup) -> Timeline {
    at_the_start(setup, Way::Timed { faults: 0 })
}

/// Plays the transfer to its end without faults.
pub(super) fn without_faults(setup: &Setup) -> Timeline {
    let mut run = submitted(setup);
    run.play_out();
    run
}

impl CheckSearch {
    pub(super) fn begin(self, setup: &Setup, limits: checker::Bounds) -> Exploration {
        let from = self.start(setup);
        let laws = if self.is_long_outage { &TRUE_ANSWERS } else { from.world().laws() };
        let question = Question { limits, ..Question::new(self.bounds(&from), laws) };
        explore_with(&from, &question, SearchOptions::FAULTS_END).raising_limits()
    }

    /// Writes a run that this search has found as a small script.
    pub(super) fn script(self, setup: &Setup, found: &Found) -> Result<Script, MoveError> {
        let from = self.start(setup);
        let deadline = SearchOptions::FAULTS_END.deadline(&from, &self.bounds(&from));
        let title = format!("Found by search: {} broken by {}", found.laws[0].name, found.faults);
        found.small_script_within(&from, found.laws[0], &title, deadline)
    }

    fn start(self, setup: &Setup) -> Timeline {
        let mut setup = setup.clone();
        let is_set = setup.settings.set(REFUSES.name, self.refuses).is_ok();
        debug_assert!(is_set, "the setup is not that of a transfer");
        submitted(&setup)
    }

    fn bounds(self, from: &Timeline) -> Bounds {
        let most = self.check.faults();
        let (kinds, window): (&[Fault], _) = match self.check {
            Check::NoFaults | Check::Refusal => return Bounds::timed(0),
            Check::OneFault if self.is_long_outage => (&[Fault::Crash], LONG_OUTAGE_WINDOW),
            Check::OneFault => (&FAULTS, ONE_FAULT_WINDOW),
            Check::TwoFaults => (&FAULTS, TWO_FAULTS_WINDOW),
        };
        // A program must not escape the faults by sleeping through their window.
        let outlasting = without_faults(from.setup()).now() + Span::s(15);
        Bounds {
            faults: kinds.iter().fold(Faults::NONE, |faults, kind| faults.with(*kind, most)),
            victims: Some(
                [Role::Server, Role::Bank].map(|role| from.world().nodes_as(role)).concat(),
            ),
            within: window.max(outlasting),
            ..Bounds::timed(most)
        }
    }
}
