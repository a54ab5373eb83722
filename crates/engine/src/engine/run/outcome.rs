//! The outcome of a run. Everything that says what became of a run asks here, so that all say the same.
//!
//! The ledger, `why`, `what_if` and the comparisons do, and they play a run again with `replay::played_out`.
//! `tests/app/properties.rs` checks on seeded runs that they agree.

use super::instruction::Until;
use super::timeline::Timeline;
use crate::engine::script::judge;
use crate::ledger::{Law, Settlement, Verdict};

/// A run that takes more steps after its last fault has ended may have no end.
const MOST_STEPS: usize = 5_000;
/// Waiting for faults to end may take so many times as long, since heartbeats go on meanwhile.
const WAITING: usize = 4;

/// Laws whose breach leads to the damage, and has cost no customer anything yet.
const PRECURSORS: [Law; 3] =
    [Law::AT_MOST_ONE_HOLDER, Law::ONE_LEADER_A_TERM, Law::REPLICAS_NEVER_DISAGREE];

pub fn is_precursor(law: Law) -> bool {
    PRECURSORS.contains(&law)
}

impl Timeline {
    /// Finds the first breach that harms a customer and still stands at a step.
    #[doc(hidden)]
    pub fn first_damage(&self, step: usize) -> Option<(Law, usize)> {
        let mut breaks = self.index().standing_breaks(step);
        breaks.find(|(law, _)| !is_precursor(*law)).map(|(law, at)| (*law, *at as usize))
    }

    /// Lists the laws that are broken at the current step, the most serious first, each with the step that broke it.
    #[doc(hidden)]
    pub fn broken(&self) -> Vec<(Law, u32)> {
        if self.index().standing_breaks(self.position()).next().is_none() {
            return Vec::new();
        }
        judge(self).into_iter().filter_map(|report| Some((report.law, report.broken_at?))).collect()
    }

    /// Tells whether a customer, a node or an account still waits for something at the current step.
    #[doc(hidden)]
    pub fn is_unsettled(&self) -> bool {
        let score = self.world().score();
        score.books.payments.iter().any(|payment| payment.settlement == Settlement::Open)
            || score.books.on_its_way().0 != 0
            || self.world().laws().iter().any(|law| law.judge(&score, false) == Verdict::Undecided)
    }

    /// Tells whether a request has left something open that nothing will settle by itself.
    #[doc(hidden)]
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
    #[doc(hidden)]
    pub fn has_unanswered_customer(&self) -> bool {
        self.world()
            .books()
            .payments
            .iter()
            .any(|payment| matches!(payment.settlement, Settlement::Open | Settlement::GivenUp))
    }

    /// Tells whether a viewer would take the current step for the run's result.
    pub(in crate::engine) fn looks_decided(&self) -> bool {
        self.position() > 0
            && (!self.is_unsettled() || !self.broken().is_empty() || self.is_quiet())
    }

    /// Plays on until nothing more changes, and returns the most serious law that is broken then.
    #[doc(hidden)]
    pub fn play_out(&mut self) -> Option<Law> {
        self.play_out_within(MOST_STEPS)
    }

    /// Plays on like [`Timeline::play_out`], for at most `steps` after the last fault has ended.
    #[doc(hidden)]
    pub fn play_out_within(&mut self, steps: usize) -> Option<Law> {
        self.seek(self.len());
        self.limit(self.len() + WAITING * steps);
        while !self.is_undisturbed_from_here() && self.step().is_ok() {}
        self.limit(self.len() + steps);
        // A run that is never quiet is judged as it is.
        let _ = self.play(Until::Quiet);
        self.limit(usize::MAX);
        self.broken().first().map(|(law, _)| *law)
    }

    /// Returns the step that did the most serious damage, or else the current one. A blockage is best seen at the end.
    #[doc(hidden)]
    pub fn telling_step(&self) -> usize {
        let damage = self.broken().into_iter().find(|(law, _)| !law.is_of_the_end);
        damage.map_or(self.position(), |(_, step)| step as usize)
    }
}
