//! The outcome of a run. All code that reports an outcome uses this module, so that the reports agree.
//!
//! That includes the ledger, `why`, `what_if` and the comparisons, which replay a run with `replay::played_out`.
//! `tests/app/properties.rs` checks on seeded runs that they agree.

use faultline_arenas::ledger::{Law, Settlement, Verdict};
use faultline_arenas::simulation::Health;
use faultline_arenas::waste::{EventLog, Waste};
use faultline_kernel::{Action, NodeId};

use super::play_out::PlayOut;
use super::timeline::Timeline;
use crate::script::judge;

/// The maximum number of steps to play after the last fault has ended. A longer run may be endless.
const MOST_STEPS: usize = 5_000;

/// The laws whose breach can lead to damage, but does not itself cost a customer anything.
const PRECURSORS: [Law; 3] =
    [Law::AT_MOST_ONE_HOLDER, Law::ONE_LEADER_A_TERM, Law::REPLICAS_NEVER_DISAGREE];

/// The laws that a verdict on damaged books is about, the most serious first.
const HEADLINE_LAWS: [Law; 3] =
    [Law::AN_ORDER_IS_CHARGED_ONCE, Law::MONEY_IS_CONSERVED, Law::EVERY_ORDER_IS_SETTLED];

pub fn is_precursor(law: Law) -> bool {
    PRECURSORS.contains(&law)
}

impl Timeline {
    /// Finds the first breach that harms a customer and from which the run has not recovered by `step`.
    pub fn first_damage(&self, step: usize) -> Option<(Law, usize)> {
        let mut breaks = self.index().standing_breaks(step);
        breaks.find(|(law, _)| !is_precursor(*law)).map(|(law, at)| (*law, *at as usize))
    }

    /// Finds what the run has wasted up to `step`.
    /// Returns `None` if the wasting node went down or was paused meanwhile.
    pub fn waste(&self, step: usize) -> Option<Waste> {
        let index = self.index();
        let waste = (self.world().dialect().waste)(&EventLog {
            settings: &self.setup().settings,
            events: index.events_between(1, step),
            time: &|step| index.time(step as usize),
        })?;
        let was_away = index.health_changes().iter().any(|(step, healths)| {
            (waste.steps.0..waste.steps.1).contains(step)
                && healths[waste.node.index()] != Health::Up
        });
        (!was_away).then_some(waste)
    }

    /// Lists the laws that are broken at the current step, the most serious first, each with the step that broke it.
    pub fn broken(&self) -> Vec<(Law, u32)> {
        if self.index().standing_breaks(self.position()).next().is_none() {
            return Vec::new();
        }
        judge(self).into_iter().filter_map(|report| Some((report.law, report.broken_at?))).collect()
    }

    /// Tells whether the user's Python meets a line that is not simulated before the run has broken `law` for good.
    /// The run then says nothing about that law.
    pub fn gap_precedes(&self, law: Law) -> bool {
        let index = self.index();
        index.broken_at(Law::EVERY_LINE_IS_SIMULATED).is_some_and(|gap| {
            law == Law::EVERY_LINE_IS_SIMULATED
                || law.is_of_the_end
                || index.broken_at(law).is_none_or(|step| step > gap)
        })
    }

    /// Finds the first law that is broken for good, unless [a gap precedes](Timeline::gap_precedes) that, and the step
    /// that broke it. Such harm is a verdict, whatever the program does afterwards.
    pub fn certain_harm(&self) -> Option<(Law, u32)> {
        let mut breaks = self.index().breaks().iter().copied();
        breaks.find(|&(law, _)| !law.is_of_the_end && !is_precursor(law) && !self.gap_precedes(law))
    }

    /// Chooses the broken law that the verdict is about, with the step that broke it. Every explanation leads with it.
    pub fn headline_law(&self) -> Option<(Law, u32)> {
        let breaks = self.broken();
        // Prefer any other law, because two lock holders alone lose no money.
        let named = breaks.iter().min_by_key(|(law, _)| *law == Law::AT_MOST_ONE_HOLDER)?;
        // The verdict names this law, unless the books themselves show damage.
        let (books, outcome) = (self.world().books(), self.setup().entry.arena.outcome);
        if books.drift().0 == 0 && !books.payments.iter().any(|payment| outcome(payment).is_bad) {
            return Some(*named);
        }
        let mut usual = HEADLINE_LAWS.iter();
        Some(*usual.find_map(|usual| breaks.iter().find(|(law, _)| law == usual)).unwrap_or(named))
    }

    /// Tells whether a customer, a node or an account still waits for something at the current step.
    pub fn is_unsettled(&self) -> bool {
        let score = self.world().score();
        score.books.payments.iter().any(|payment| payment.settlement == Settlement::Open)
            || score.books.on_its_way().0 != 0
            || self.world().laws().iter().any(|law| law.judge(&score, false) == Verdict::Undecided)
    }

    /// Tells whether the run is unsettled, or a customer has given up although no law is broken. Such a run has not
    /// ended well.
    pub fn lacks_a_result(&self) -> bool {
        self.is_unsettled() || self.has_unanswered_customer() && self.broken().is_empty()
    }

    /// Lists the machines that are still paused when the run looks decided, with no resume to come.
    /// They could still do harm if resumed.
    pub fn left_paused(&self) -> Vec<NodeId> {
        let later = &self.branch().log()[self.position()..];
        let stays_paused = |node: &NodeId| {
            self.world().health(*node) == Some(Health::Paused)
                && later.iter().all(|entry| entry.step.action != Action::Resume(*node))
                && self.is_undisturbed_from_here()
                && self.looks_decided()
        };
        self.world().world().node_ids().filter(stays_paused).collect()
    }

    /// Tells whether a request has left something open that nothing will settle by itself.
    pub fn is_stuck(&self) -> bool {
        let is_asked = self
            .world()
            .books()
            .payments
            .iter()
            .any(|payment| payment.settlement != Settlement::NotSubmitted);
        is_asked && self.is_unsettled() && self.is_quiet()
    }

    /// Tells whether a customer waits for an answer, or has given up.
    pub fn has_unanswered_customer(&self) -> bool {
        self.world()
            .books()
            .payments
            .iter()
            .any(|payment| matches!(payment.settlement, Settlement::Open | Settlement::GivenUp))
    }

    /// Returns whether the run appears to have its result at the current step: all is settled, a law is broken, or
    /// nothing more happens.
    pub(crate) fn looks_decided(&self) -> bool {
        self.position() > 0
            && (!self.is_unsettled() || !self.broken().is_empty() || self.is_quiet())
    }

    /// Plays on until nothing more changes, and returns the most serious law that is broken then.
    pub fn play_out(&mut self) -> Option<Law> {
        self.play_out_within(MOST_STEPS)
    }

    /// Plays on like [`Timeline::play_out`], for at most `steps` after the last fault has ended.
    pub fn play_out_within(&mut self, steps: usize) -> Option<Law> {
        PlayOut::begin(self, steps).go_on(self, usize::MAX);
        self.broken().first().map(|(law, _)| *law)
    }

    /// Returns the step that broke the most serious safety law, or else the current step. A blocked run is easiest to
    /// understand at its end.
    pub fn telling_step(&self) -> usize {
        let damage = self.broken().into_iter().find(|(law, _)| !law.is_of_the_end);
        damage.map_or(self.position(), |(_, step)| step as usize)
    }
}
