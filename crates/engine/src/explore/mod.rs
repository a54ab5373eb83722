//! Searches everything that can happen to a world, within bounds.
//!
//! There are two kinds of search ([`Way`]). `asynchronous` ignores time: any message may arrive next, and any timer
//! may fire. A law that holds there holds whatever the network and the clocks do. `timed` keeps the ordinary schedule
//! and adds faults: none, then one, then two. So it finds a run with the fewest faults and, if that is cheap, a
//! shortest such run. This makes its runs the best ones to show to a person.
//!
//! Runs with many faults are too numerous for either search, and are sampled at random (`random`).
//!
//! All searches use the least value of every random draw ([`Seed::Least`]). A world's successors then depend only on
//! the world, so equal worlds can be merged. A counterexample is an ordinary script with `seed least`.
//!
//! # Sleep sets
//! Sleep sets try only one order of two independent events. This halves the steps of an asynchronous search: 46,380
//! instead of 102,893 for the Redis lock with four timers. But the search then runs on one thread, and may find another
//! run of the same length, so the caller chooses ([`Question::sleep_sets`]). A timed search does not use them, because
//! its schedule fixes the order.
//!
//! # Which laws
//! No protocol keeps every law under every fault. If the user names no law, safety and liveness are checked separately
//! ([`Question::in_turn`]). The command line and the page use a `SearchPlan` to run these two searches and any
//! follow-up searches.
//!
//! # Symmetry
//! The search uses no symmetry reduction. Workers look interchangeable, but the gateway asks them in a fixed order.

mod adversary;
mod any_order;
pub(crate) mod asynchronous;
mod bounds;
mod breadth_first;
mod depth_first;
mod happened;
mod left_out;
mod loss;
mod options;
mod packed;
mod passes;
mod plan;
mod random;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod refinement;
mod rounds;
mod route;
mod run;
mod second_click;
mod seen;
mod slow_wire;
mod split_question;
mod state;
pub(crate) mod timed;
mod workloads;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use crate::replay::script_fault::ScriptFault;
pub use bounds::{Bounds, Fault, Faults, Timeouts, Way};
pub use happened::Happened;
pub use left_out::LeftOut;
pub use loss::for_good;
pub use options::SearchOptions;
pub(crate) use plan::PlannedSearch;
pub use plan::{Chosen, Finding, OutageHarm, Purpose, SearchPlan};
pub use random::RandomRuns;
pub use run::{after_script, at_the_start};
pub use second_click::{can_click_twice, with_second_click};
pub use split_question::{Team, leaves_others, tries_any_time};
pub use workloads::Mistake;
pub(crate) use workloads::search_for;

use std::fmt;

use faultline_arenas::event::Verb;
use faultline_arenas::ledger::Law;
use faultline_checker::{Statistics, Why};
use faultline_kernel::{Seed, Step};

use crate::run::timeline::Timeline;
use any_order::AnyOrder;
use packed::{Memo, Packed};
use rounds::Rounds;
use state::SearchState;

/// The input of a search: which laws to check, under which faults.
#[derive(Clone, Debug)]
pub struct Question {
    /// The faults and schedules to try.
    pub bounds: Bounds,
    /// The laws to check. An asynchronous search skips those that depend on clocks.
    pub laws: Vec<Law>,
    /// The resource limits at which the search gives up. A timed search counts from zero for each number of faults.
    pub limits: faultline_checker::Bounds,
    /// The number of threads to search on. [`Question::new`] sets 1.
    pub threads: usize,
    /// Whether an asynchronous search uses [sleep sets](faultline_checker::Strategy::SleepSets), which take fewer steps
    /// but run on one thread.
    pub sleep_sets: bool,
}

impl Question {
    /// Asks whether any of `laws` can break within `bounds`, on one thread and without limits.
    pub fn new(bounds: Bounds, laws: &[Law]) -> Question {
        let limits = faultline_checker::Bounds::NONE;
        Question { bounds, laws: laws.to_vec(), limits, threads: 1, sleep_sets: false }
    }

    /// Adds the law that breaks when a user's program reaches a line that cannot be simulated. Without it, every other
    /// law would seem to hold for such a program.
    fn with_gap_law(&self, from: &Timeline) -> Question {
        let (law, mut question) = (Law::EVERY_LINE_IS_SIMULATED, self.clone());
        if from.world().laws().contains(&law) && !self.laws.contains(&law) {
            question.laws.push(law);
        }
        question
    }
}

/// The size of a search so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of faults allowed in the current round or, in an asynchronous search, in the whole search.
    pub faults: u8,
    /// Whether the current round tries the last request at every moment.
    pub any_time: bool,
    /// The statistics of the rounds with this number of faults.
    pub statistics: Statistics,
}

/// The result of a search, with its statistics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The verdict, with the counterexample if a law broke.
    pub outcome: Outcome,
    /// The highest number of faults for which an unfinished search has checked every run and found no broken law.
    pub proved: Option<u8>,
    /// The size of the search when it gave this answer.
    pub progress: Progress,
    /// The events counted in the rounds that allowed the most faults.
    pub happened: Happened,
}

/// The verdict of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Within the bounds, no law can be broken.
    Holds,
    /// This run breaks a law.
    Broken(Found),
    /// The search stopped before it reached a verdict.
    Unfinished(Why),
}

/// A counterexample. [`Found::script`] turns it into a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The laws that break in the run's last step.
    pub laws: Vec<Law>,
    /// The number of faults of each kind in the run.
    pub faults: Faults,
    /// The steps of the run, from the point where the search began.
    pub steps: Vec<Step>,
}

/// The runs that a timed search did not follow to their end, and the limits that cut them off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CutOff {
    /// The number of runs with more than [`CutOff::under_way`] messages in flight.
    pub crowded: u64,
    pub under_way: u16,
    /// The number of runs that neither ended nor repeated a state within [`CutOff::longest`] steps after the
    /// adversary's last choice.
    pub endless: u64,
    pub longest: u32,
}

impl CutOff {
    /// The initial limit on a run's steps after the adversary's last choice.
    const LONGEST: u32 = 2_000;

    /// Returns the total number of runs that were cut off.
    pub fn runs(&self) -> u64 {
        self.crowded + self.endless
    }
}

/// The input of a timed search with a fixed number of faults, or of random runs.
#[derive(Clone)]
struct TimedTask {
    start: SearchState,
    bounds: Bounds,
    laws: Vec<Law>,
    /// The events to count.
    verbs: &'static [&'static Verb],
    /// Whether the search may raise [`Bounds::under_way`].
    raises_limits: bool,
    /// The requests that never come.
    withheld: Vec<u16>,
    /// Whether the one delay that the bounds allow is a slow wire.
    slows_a_wire: bool,
}

impl TimedTask {
    fn new(from: &Timeline, Question { bounds, laws, .. }: &Question) -> TimedTask {
        debug_assert_eq!(from.setup().seed, Seed::Least, "what is found could not be played");
        let start = SearchState { world: from.world_to_search(), budget: bounds.budget() };
        let verbs = from.setup().entry.arena.verbs;
        TimedTask {
            start,
            bounds: bounds.clone(),
            laws: laws.clone(),
            verbs,
            raises_limits: false,
            withheld: Vec::new(),
            slows_a_wire: false,
        }
    }

    /// Returns the world in which every run begins.
    fn first_world(&self, memo: &mut Memo) -> Packed {
        let mut world = Packed::of(&self.start, memo);
        world.open.retain(|nth| !self.withheld.contains(nth));
        world
    }

    /// Returns zeroed counters for [`timed::count`].
    fn no_counts(&self) -> Vec<u64> {
        vec![0; self.verbs.len() + 1]
    }
}

/// The result of a slice of work.
enum Status {
    Going,
    Done,
    Broken(route::Route),
}

/// A search in progress.
pub struct Exploration(Algorithm);

enum Algorithm {
    Timed(Box<Rounds>),
    AnyOrder(Box<AnyOrder>),
}

impl Exploration {
    /// Lets a timed search follow runs beyond [`Bounds::under_way`] while that is cheap.
    #[must_use]
    pub fn raising_limits(mut self) -> Exploration {
        if let Algorithm::Timed(rounds) = &mut self.0 {
            rounds.raise_limits();
        }
        self
    }

    /// Makes a timed search give up after `most` units of work. One unit is the cost of a cached step.
    pub(crate) fn limit_work(&mut self, most: u64) {
        if let Algorithm::Timed(rounds) = &mut self.0 {
            rounds.limit_work(most);
        }
    }

    /// Does a short slice of the search. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        match &mut self.0 {
            Algorithm::Timed(it) => it.go_on(),
            Algorithm::AnyOrder(it) => it.go_on(),
        }
    }

    /// Searches to the end, and returns the answer.
    pub fn finish(mut self) -> Answer {
        while self.go_on() {}
        self.answer()
    }

    /// Reports how far the search has come.
    pub fn progress(&self) -> Progress {
        match &self.0 {
            Algorithm::Timed(it) => it.progress(),
            Algorithm::AnyOrder(it) => it.progress(),
        }
    }

    /// Returns the answer so far, which may be [`Outcome::Unfinished`].
    pub fn answer(&self) -> Answer {
        match &self.0 {
            Algorithm::Timed(it) => it.answer(),
            Algorithm::AnyOrder(it) => it.answer(),
        }
    }

    /// Counts the runs that were cut off, which [`Outcome::Holds`] does not cover.
    pub fn cut_off(&self) -> CutOff {
        match &self.0 {
            Algorithm::Timed(it) => it.cut_off(),
            Algorithm::AnyOrder(it) => it.cut_off(),
        }
    }
}

/// Searches from the current step of a timeline, such as one that [`at_the_start`] made.
pub fn explore(from: &Timeline, question: &Question) -> Exploration {
    explore_with(from, question, SearchOptions::default())
}

/// Searches as [`explore`] does, with further options.
pub fn explore_with(from: &Timeline, question: &Question, options: SearchOptions) -> Exploration {
    explore_past_gaps(from, &question.with_gap_law(from), options)
}

fn explore_past_gaps(from: &Timeline, question: &Question, options: SearchOptions) -> Exploration {
    Exploration(match question.bounds.way {
        Way::Timed { faults } => {
            Algorithm::Timed(Box::new(Rounds::new(from, question, faults, options)))
        }
        Way::Asynchronous { .. } => Algorithm::AnyOrder(Box::new(AnyOrder::new(from, question))),
    })
}

/// Describes the bounds in English, such as `at most 2 faults (1 crash, 2 drops)`.
impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.way {
            Way::Asynchronous { timers } => {
                write!(f, "any order of messages, at most {timers} timers ending at any time")?;
                write!(f, ", {}", AtMost(self.faults))?;
            }
            Way::Timed { faults: 0 } => f.write_str("no fault")?,
            Way::Timed { faults } => {
                let word = if faults == 1 { "fault" } else { "faults" };
                write!(f, "at most {faults} {word} ({})", self.faults)?;
            }
        }
        if self.under_way < u16::MAX {
            write!(f, ", at most {} messages under way", self.under_way)?;
        }
        if matches!(self.way, Way::Timed { faults: 1.. }) {
            write!(f, ", within {}", self.within)?;
        }
        if self.any_time {
            f.write_str(", the last request at any moment")?;
            f.write_str(if self.way > (Way::Timed { faults: 1 }) { " under 1 fault" } else { "" })?;
        }
        Ok(())
    }
}

/// A limit on faults that prints as, for example, `at most 1 crash` or `no fault`.
struct AtMost(Faults);

impl fmt::Display for AtMost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.0 == Faults::NONE { "" } else { "at most " })?;
        self.0.fmt(f)
    }
}
