//! What a search has found.

use super::{Expectation, Model, Path};

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict<M: Model> {
    /// In the whole state space.
    Holds,
    /// A state that should be reachable was reached by this run.
    Witnessed(Path<M>),
    Broken(Counterexample<M>),
    /// The search ended before it could tell.
    Unfinished(Why),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Counterexample<M: Model> {
    /// A run to a state that breaks what should always hold.
    Path(Path<M>),
    /// A run that cannot go on and has not reached what should hold eventually.
    DeadEnd(Path<M>),
    /// A run that ends where it was after `back_to` actions, and can repeat for ever without reaching
    /// what should hold eventually.
    Lasso { path: Path<M>, back_to: usize },
    /// No state is the one that should be reachable.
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

/// Why a search ended before it could tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Why {
    /// Some states lie beyond the bound on depth.
    Depth,
    States,
    Memory,
    /// Some states lie outside the model's own bounds, and what follows them matters here.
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
    /// Initial states and all successors, duplicates included, as TLC counts them.
    pub generated: u64,
    /// The length of the longest run; breadth-first, of the longest shortest run.
    pub depth: u32,
    /// States that wait to be expanded.
    pub frontier: u64,
    /// States expanded again in search of liveness violations.
    pub followed: u64,
    /// States outside the model's own bounds, which were checked, but not expanded.
    pub outside: u64,
    /// The peak.
    pub bytes: u64,
}

pub struct Report<M: Model> {
    pub findings: Vec<Finding<M>>,
    pub statistics: Statistics,
}

/// A report in a word.
pub enum Outcome<'a, M: Model> {
    Holds,
    Broken { property: &'static str, by: &'a Counterexample<M> },
    Unfinished { why: Why },
}

impl<M: Model> Report<M> {
    /// The first broken property, else the first unfinished one.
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

    /// Whether the whole state space was searched and every property holds.
    pub fn holds(&self) -> bool {
        matches!(self.outcome(), Outcome::Holds)
    }

    pub fn verdict(&self, property: &str) -> Option<&Verdict<M>> {
        self.findings.iter().find(|one| one.property == property).map(|one| &one.verdict)
    }
}
