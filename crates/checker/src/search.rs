//! Configures a search, runs it in slices and reports its result.

use crate::breadth_first::{BreadthFirst, Context};
use crate::depth_first::DepthFirst;
use crate::judge::{End, Judge};
use crate::liveness::Liveness;
use crate::sleep_sets::SleepSets;
use crate::{Bounds, Expectation, Model, Property, Report, Statistics, Verdict, Why, all_threads};

/// The order in which a search visits states.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Strategy {
    /// Breadth-first search on several threads. Every counterexample is a shortest one.
    BreadthFirst {
        /// Whether states with the same [`Model::canonical`] form are searched once.
        symmetry: bool,
    },
    /// Breadth-first search on one thread that tries only one order of independent actions ([`Model::independent`]). It
    /// reaches the same states in fewer steps.
    ///
    /// Liveness is checked without sleep sets, as it needs every step. Sleep sets cannot be combined with symmetry
    /// reduction, which renames the parts that the sleeping actions refer to.
    SleepSets,
    /// Depth-first search on several threads, which needs little memory besides the fingerprints. With a bound on
    /// depth, breadth-first search is used instead, as only a shortest run shows whether a state is within the bound.
    DepthFirst {
        /// Whether states with the same [`Model::canonical`] form are searched once.
        symmetry: bool,
    },
}

/// The configuration of a search. [`Checker::start`] turns it into a [`Search`].
#[derive(Clone, Debug)]
pub struct Checker<M: Model> {
    pub(super) model: M,
    strategy: Strategy,
    pub(super) bounds: Bounds,
    pub(super) stop_at_break: bool,
    threads: usize,
}

impl<M: Model> Checker<M> {
    /// Creates a checker that searches breadth-first, without bounds and on all threads, until a property is broken.
    pub fn new(model: M) -> Checker<M> {
        Checker {
            model,
            strategy: Strategy::BreadthFirst { symmetry: false },
            bounds: Bounds::NONE,
            stop_at_break: true,
            threads: all_threads(),
        }
    }

    /// Sets the order of the search. The default is breadth-first, without symmetry.
    pub fn strategy(self, strategy: Strategy) -> Checker<M> {
        Checker { strategy, ..self }
    }

    /// Sets the limits at which the search gives up. By default there are none.
    pub fn bounds(self, bounds: Bounds) -> Checker<M> {
        Checker { bounds, ..self }
    }

    /// Sets whether the search continues after a property is broken.
    pub fn go_on(self, go_on: bool) -> Checker<M> {
        Checker { stop_at_break: !go_on, ..self }
    }

    /// Sets the number of threads. A breadth-first result does not depend on it. A depth-first search may visit the
    /// states in another order, and so find other paths.
    pub fn threads(self, threads: usize) -> Checker<M> {
        Checker { threads: threads.max(1), ..self }
    }

    /// Prepares a search that you can run in slices.
    pub fn start(self) -> Search<M> {
        let states = match self.strategy {
            Strategy::SleepSets => States::SleepSets(SleepSets::new()),
            Strategy::DepthFirst { symmetry } if self.bounds.depth == u32::MAX => {
                let most = self.bounds.states;
                States::DepthFirst(DepthFirst::new(&self.model, symmetry, self.threads, most))
            }
            Strategy::BreadthFirst { symmetry } | Strategy::DepthFirst { symmetry } => {
                States::BreadthFirst(BreadthFirst::new(&self.model, symmetry))
            }
        };
        let judge = Judge::new(&self.model);
        let claims = self.model.properties().into_iter().enumerate();
        let eventually: Vec<_> = claims
            .filter(|(_, property)| property.expectation == Expectation::Eventually)
            .collect();
        let stage = Stage::States(states);
        Search {
            checker: self,
            judge,
            stage,
            statistics: Statistics::default(),
            eventually: eventually.into_iter(),
            verdicts: Vec::new(),
        }
    }

    /// Searches to the end, and blocks until then.
    pub fn run(self) -> Report<M> {
        self.start().run()
    }

    pub(super) fn symmetry(&self) -> bool {
        match self.strategy {
            Strategy::BreadthFirst { symmetry } | Strategy::DepthFirst { symmetry } => symmetry,
            Strategy::SleepSets => false,
        }
    }
}

enum States<M: Model> {
    BreadthFirst(BreadthFirst<M>),
    SleepSets(SleepSets<M>),
    DepthFirst(DepthFirst<M>),
}

impl<M: Model> States<M> {
    fn step(&mut self, cx: &mut Context<'_, M>) -> Option<End> {
        match self {
            States::BreadthFirst(search) => search.step(cx),
            States::SleepSets(search) => search.step(cx),
            States::DepthFirst(search) => search.step(cx),
        }
    }

    /// Returns the statistics and the number of states expanded.
    fn statistics(&self) -> (Statistics, u64) {
        match self {
            States::BreadthFirst(search) => (search.statistics, search.expanded()),
            States::SleepSets(search) => (search.statistics, search.expanded()),
            States::DepthFirst(search) => (search.statistics, search.expanded()),
        }
    }
}

enum Stage<M: Model> {
    States(States<M>),
    /// The liveness check, which takes one `Eventually` property at a time.
    Runs {
        claim: usize,
        runs: Liveness<M>,
        end: End,
    },
    Over(End),
}

/// A search that can run in slices.
pub struct Search<M: Model> {
    checker: Checker<M>,
    judge: Judge<M>,
    stage: Stage<M>,
    statistics: Statistics,
    /// Liveness properties still to be checked, with their numbers.
    eventually: std::vec::IntoIter<(usize, Property<M>)>,
    /// The verdicts of the liveness properties already checked or skipped, with their numbers.
    verdicts: Vec<(usize, Verdict<M>)>,
}

impl<M: Model> Search<M> {
    /// Returns the model that is being searched.
    pub fn model(&self) -> &M {
        &self.checker.model
    }

    /// Returns the size of the search so far.
    pub fn progress(&self) -> Statistics {
        self.statistics
    }

    /// Tells whether the search has ended, with verdicts or at a bound.
    pub fn is_over(&self) -> bool {
        matches!(self.stage, Stage::Over(_))
    }

    /// Expands about this many states. Returns whether there is more to do. Slicing does not change the
    /// result.
    pub fn run_for(&mut self, states: u64) -> bool {
        let mut expanded = 0;
        while expanded < states && !self.is_over() {
            expanded += self.step();
        }
        !self.is_over()
    }

    /// Runs the rest of the search, and blocks until it is over.
    pub fn run(mut self) -> Report<M> {
        while self.run_for(u64::MAX) {}
        self.report()
    }

    /// Returns the results so far. A property that is still undecided is [`Verdict::Unfinished`].
    pub fn report(&self) -> Report<M> {
        let end = match self.stage {
            Stage::States(_) => End::Cut(Why::Stopped),
            Stage::Runs { end, .. } | Stage::Over(end) => end,
        };
        let mut findings = self.judge.findings(end, self.statistics.outside);
        for (claim, verdict) in &self.verdicts {
            findings[*claim].verdict = verdict.clone();
        }
        Report { findings, statistics: self.statistics }
    }

    /// Runs one round and returns how many states it expanded.
    fn step(&mut self) -> u64 {
        match &mut self.stage {
            Stage::States(states) => {
                let (_, before) = states.statistics();
                let end = states.step(&mut Context {
                    model: &self.checker.model,
                    judge: &mut self.judge,
                    bounds: self.checker.bounds,
                    stop_at_break: self.checker.stop_at_break,
                    threads: self.checker.threads,
                });
                let (statistics, expanded) = states.statistics();
                self.statistics = statistics;
                match end {
                    Some(End::Cut(Why::AnotherIsBroken)) => self.stop(),
                    Some(end) => self.follow_next(end),
                    None => {}
                }
                expanded - before
            }
            Stage::Runs { claim, runs, end } => {
                let before = runs.expanded();
                let verdict = runs.step(&self.checker.model, self.checker.bounds_after(*end));
                let expanded = runs.expanded() - before;
                self.statistics.followed += expanded;
                self.statistics.frontier = runs.frontier();
                self.statistics.bytes = self.statistics.bytes.max(runs.bytes());
                if let Some(verdict) = verdict {
                    let (claim, end) = (*claim, *end);
                    let broken = matches!(verdict, Verdict::Broken(_));
                    self.verdicts.push((claim, verdict));
                    if broken && self.checker.stop_at_break {
                        self.skip_the_others();
                    }
                    self.follow_next(end);
                }
                expanded
            }
            Stage::Over(_) => 0,
        }
    }

    /// Starts checking the next liveness property, or ends the search if there is none.
    fn follow_next(&mut self, end: End) {
        let symmetry = self.checker.symmetry();
        self.stage = match self.eventually.next() {
            Some((claim, property)) => {
                let runs = Liveness::new(&self.checker.model, property.holds, symmetry);
                Stage::Runs { claim, runs, end }
            }
            None => Stage::Over(end),
        };
    }

    fn stop(&mut self) {
        self.skip_the_others();
        self.stage = Stage::Over(End::Cut(Why::AnotherIsBroken));
    }

    fn skip_the_others(&mut self) {
        let skipped = |(claim, _)| (claim, Verdict::Unfinished(Why::AnotherIsBroken));
        self.verdicts.extend(self.eventually.by_ref().map(skipped));
    }
}

impl<M: Model> Checker<M> {
    /// Returns the bounds for the liveness check. If all states were seen, only memory is bounded, because the run to a
    /// liveness violation can be longer than the shortest run to any state.
    fn bounds_after(&self, end: End) -> Bounds {
        match end {
            End::Exhausted => Bounds { bytes: self.bounds.bytes, ..Bounds::NONE },
            End::Cut(_) => self.bounds,
        }
    }
}
