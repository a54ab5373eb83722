//! The parts of each check, and the bounds of its searches.
//!
//! No program answers while a bank stays down, so every fault of a search ends within a window that leaves the gateway time
//! to ask again. `outage` covers what happens later.

use faultline_arenas::program::transfer::{MOST_ASKS, NEXT, REFUSES};
use faultline_arenas::{Role, gateway};
use faultline_kernel::{Seed, Span};

use super::outage::Outage;
use crate::catalog::Setup;
use crate::explore::{
    Bounds, Exploration, Fault, Faults, Found, Question, SearchOptions, Way, at_the_start,
    explore_with,
};
use crate::words::Text;
use crate::words::repair::CHECKS;
use crate::{MoveError, Script, Timeline};

/// The default limits of a search.
pub(super) const LIMITS: faultline_checker::Bounds = faultline_checker::Bounds {
    states: 3_000_000,
    bytes: 256 << 20,
    ..faultline_checker::Bounds::NONE
};

/// The time in which a single fault begins and ends.
pub(super) const ONE_FAULT_WINDOW: Span = Span::s(60);
/// The time in which two faults begin and end. It covers one retry of the gateway, and then ten time-outs.
pub(super) const TWO_FAULTS_WINDOW: Span = Span::s(45);

const FAULTS: [Fault; 4] = [Fault::Crash, Fault::Drop, Fault::Delay, Fault::Duplicate];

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

/// The values of the settings that the checks vary.
#[derive(Clone, Copy)]
pub(super) struct TransferWorld {
    pub refuses: &'static str,
    pub next: &'static str,
    pub most_asks: u8,
}

impl TransferWorld {
    pub(super) fn single(refuses: &'static str) -> TransferWorld {
        TransferWorld { refuses, next: NEXT.values[0].name, most_asks: gateway::MOST_ASKS }
    }

    pub(super) fn of(self, setup: &Setup) -> Setup {
        let (mut setup, most_asks) = (setup.clone(), self.most_asks.to_string());
        setup.seed = Seed::Least;
        for (name, value) in
            [(REFUSES.name, self.refuses), (NEXT.name, self.next), (MOST_ASKS.name, &most_asks)]
        {
            let is_set = setup.settings.set(name, value).is_ok();
            debug_assert!(is_set, "the setup is not that of a transfer");
        }
        setup
    }
}

/// A piece of work that a check needs.
#[derive(Clone, Copy)]
pub(super) enum CheckPart {
    Search(CheckSearch),
    /// Many ids in turn, without faults.
    Ids,
    /// Many refused transfers in turn.
    Refusals,
    /// All outages while this bank refuses. They are listed when their turn comes.
    Outages(&'static str),
    Outage(Outage),
}

impl CheckPart {
    pub(super) fn is_search_of_one_transfer(self) -> bool {
        matches!(self, CheckPart::Search(search) if search.world.next == NEXT.values[0].name)
    }

    pub(super) fn check(self) -> Check {
        match self {
            CheckPart::Search(search) => search.check,
            CheckPart::Ids => Check::NoFaults,
            CheckPart::Refusals => Check::Refusal,
            CheckPart::Outages(_) | CheckPart::Outage(_) => Check::OneFault,
        }
    }
}

/// One search of a check.
#[derive(Clone, Copy)]
pub(super) struct CheckSearch {
    pub check: Check,
    pub world: TransferWorld,
}

/// Lists the parts of all checks, in order. Within a check, a single transfer comes before two.
pub(super) fn parts(has_refusals: bool) -> Vec<CheckPart> {
    // In both lists, the world without a refusal comes first.
    let count = if has_refusals { REFUSES.values.len() } else { 1 };
    let singles: Vec<_> =
        REFUSES.values[..count].iter().map(|first| TransferWorld::single(first.name)).collect();
    let mut pairs = Vec::new();
    for first in &singles {
        pairs.extend(
            NEXT.values[1..=count].iter().map(|next| TransferWorld { next: next.name, ..*first }),
        );
    }
    let searches = |check, worlds: &[TransferWorld]| {
        worlds.iter().map(|&world| CheckPart::Search(CheckSearch { check, world })).collect()
    };
    [
        searches(Check::NoFaults, &[singles[0], pairs[0]]),
        vec![CheckPart::Ids],
        searches(Check::Refusal, &singles[1..]),
        searches(Check::Refusal, &pairs[1..]),
        Vec::from_iter(has_refusals.then_some(CheckPart::Refusals)),
        searches(Check::OneFault, &singles),
        singles.iter().map(|world| CheckPart::Outages(world.refuses)).collect(),
        searches(Check::OneFault, &pairs),
        searches(Check::TwoFaults, &singles),
    ]
    .concat()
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
    pub(super) fn begin(self, setup: &Setup, limits: faultline_checker::Bounds) -> Exploration {
        let from = self.start(setup);
        let laws = from.world().laws();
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
        submitted(&self.world.of(setup))
    }

    fn bounds(self, from: &Timeline) -> Bounds {
        let most = self.check.faults();
        let window = match self.check {
            Check::NoFaults | Check::Refusal => return Bounds::timed(0),
            Check::OneFault => ONE_FAULT_WINDOW,
            Check::TwoFaults => TWO_FAULTS_WINDOW,
        };
        // A program must not escape the faults by sleeping through their window.
        let outlasting = without_faults(from.setup()).now() + Span::s(15);
        Bounds {
            faults: FAULTS.iter().fold(Faults::NONE, |faults, kind| faults.with(*kind, most)),
            victims: Some(
                [Role::Server, Role::Bank].map(|role| from.world().nodes_as(role)).concat(),
            ),
            within: window.max(outlasting),
            ..Bounds::timed(most)
        }
    }
}
