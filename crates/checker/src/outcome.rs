//! The results of a search.

use crate::{Expectation, Model, Path};

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict<M: Model> {
    /// The property holds in the whole state space.
    Holds,
    /// A state that should be reachable was reached by this run.
    Witnessed(Path<M>),
    Broken(Counterexample<M>),
    /// The search ended before it could decide the property.
    Unfinished(Why),
}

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
    States,
    Memory,
    /// Some states lie outside the model's own bounds, and their successors could change the verdict.
    OutsideBounds,
    /// The search stopped because another property is broken.
    AnotherIsBroken,
    Stopped,
}

pub struct Finding<M: Model> {
    pub property: &'static str,
    pub expectation: Expectation,
    pub verdict: Verdict<M>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Statistics {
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

pub struct Report<M: Model> {
    pub findings: Vec<Finding<M>>,
    pub statistics: Statistics,
}

/// The overall result of a search, across all properties.
pub enum Outcome<'a, M: Model> {
    Holds,
    Broken { property: &'static str, by: &'a Counterexample<M> },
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

    pub fn verdict(&self, property: &str) -> Option<&Verdict<M>> {
        self.findings.iter().find(|one| one.property == property).map(|one| &one.verdict)
    }
}
