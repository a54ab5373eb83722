//! The results of a search.

use crate::{Expectation, Model, Path};

/// The result of a search for one property.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict<M: Model> {
    /// The property holds in the whole state space.
    Holds,
    /// A state that should be reachable was reached by this run.
    Witnessed(Path<M>),
    /// The property does not hold.
    Broken(Counterexample<M>),
    /// The search ended before it could decide the property.
    Unfinished(Why),
}

/// The evidence that a property is broken.
#[derive(Clone, Debug, PartialEq)]
pub enum Counterexample<M: Model> {
    /// A run to a state that violates an `Always` property.
    Path(Path<M>),
    /// A run that cannot continue and has never satisfied an `Eventually` property.
    DeadEnd(Path<M>),
    /// A run that returns to the state that it had after `back_to` actions. It can repeat this loop for ever without
    /// satisfying an `Eventually` property.
    Lasso { path: Path<M>, back_to: usize },
    /// No reachable state satisfies a `Reachable` property.
    Nowhere,
}

impl<M: Model> Counterexample<M> {
    /// Returns the run, or `None` for [`Counterexample::Nowhere`].
    pub fn path(&self) -> Option<&Path<M>> {
        match self {
            Counterexample::Path(path)
            | Counterexample::DeadEnd(path)
            | Counterexample::Lasso { path, .. } => Some(path),
            Counterexample::Nowhere => None,
        }
    }
}

/// The reason why a search ended before it could decide a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Why {
    /// Some states lie beyond the bound on depth.
    Depth,
    /// The search reached the bound on the number of states.
    States,
    /// The search reached the bound on memory.
    Memory,
    /// Some states lie outside the model's own bounds, and their successors could change the verdict.
    OutsideBounds,
    /// The search stopped because another property is broken.
    AnotherIsBroken,
    /// The report was taken before the search was over.
    Stopped,
}

/// A property with its verdict.
pub struct Finding<M: Model> {
    /// The property's name.
    pub property: &'static str,
    /// The states in which the property had to hold.
    pub expectation: Expectation,
    /// The result, with the run that shows it if there is one.
    pub verdict: Verdict<M>,
}

/// The size of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Statistics {
    /// The number of different states found.
    pub distinct: u64,
    /// The number of initial states and successors, duplicates included, as the model checker TLC counts them.
    pub generated: u64,
    /// The length of the longest run searched. In a breadth-first search, this is the distance to the farthest state.
    pub depth: u32,
    /// The number of states that are waiting to be expanded.
    pub frontier: u64,
    /// The number of states expanded again to look for liveness violations.
    pub followed: u64,
    /// The number of states outside the model's own bounds. They were checked, but not expanded.
    pub outside: u64,
    /// The estimated peak memory use.
    pub bytes: u64,
}

/// The results of a search, property by property.
pub struct Report<M: Model> {
    /// One finding for each property, in the model's order.
    pub findings: Vec<Finding<M>>,
    /// The size of the search.
    pub statistics: Statistics,
}

/// The overall result of a search, across all properties.
pub enum Outcome<'a, M: Model> {
    /// Every property holds.
    Holds,
    /// A property is broken, as the counterexample `by` shows.
    Broken { property: &'static str, by: &'a Counterexample<M> },
    /// No property is known to be broken, but at least one is undecided.
    Unfinished { why: Why },
}

impl<M: Model> Report<M> {
    /// Returns the first broken property, or else the reason of the first unfinished one, or else `Holds`.
    pub fn outcome(&self) -> Outcome<'_, M> {
        let broken = self.findings.iter().find_map(|finding| match &finding.verdict {
            Verdict::Broken(by) => Some(Outcome::Broken { property: finding.property, by }),
            _ => None,
        });
        let unfinished = || {
            self.findings.iter().find_map(|finding| match finding.verdict {
                Verdict::Unfinished(why) => Some(Outcome::Unfinished { why }),
                _ => None,
            })
        };
        broken.or_else(unfinished).unwrap_or(Outcome::Holds)
    }

    /// Returns whether every property holds or has a witness, so that none is broken or unfinished.
    pub fn holds(&self) -> bool {
        matches!(self.outcome(), Outcome::Holds)
    }

    /// Returns the verdict on the property with this name, or `None` if the model has no such property.
    pub fn verdict(&self, property: &str) -> Option<&Verdict<M>> {
        self.findings.iter().find(|one| one.property == property).map(|one| &one.verdict)
    }
}
