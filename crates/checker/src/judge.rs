//! Properties that a single state can decide.

use crate::{Counterexample, Expectation, Finding, Model, Path, Property, Verdict, Why};

/// The properties of a model, and the runs that decided them.
pub(super) struct Judge<M: Model> {
    claims: Vec<Claim<M>>,
    /// The indices of the `Always` and `Reachable` properties that no state has decided yet.
    open: Vec<usize>,
}

/// A property and the path that decided it, if any: a counterexample for `Always`, or a witness for `Reachable`.
struct Claim<M: Model> {
    property: Property<M>,
    decided: Option<Path<M>>,
}

impl<M: Model> Claim<M> {
    fn is_decided_by(&self, model: &M, state: &M::State) -> bool {
        let holds = || (self.property.holds)(model, state);
        match self.property.expectation {
            Expectation::Always => !holds(),
            Expectation::Reachable => holds(),
            Expectation::Eventually => false,
        }
    }
}

impl<M: Model> Judge<M> {
    pub(super) fn new(model: &M) -> Judge<M> {
        let claims: Vec<Claim<M>> = model
            .properties()
            .into_iter()
            .map(|property| Claim { property, decided: None })
            .collect();
        let by_state = |n: &usize| claims[*n].property.expectation != Expectation::Eventually;
        let open = (0..claims.len()).filter(by_state).collect();
        Judge { claims, open }
    }

    /// Calls `decided` with the index of each undecided property that `state` decides.
    pub(super) fn check(&self, model: &M, state: &M::State, mut decided: impl FnMut(usize)) {
        for &claim in &self.open {
            if self.claims[claim].is_decided_by(model, state) {
                decided(claim);
            }
        }
    }

    /// Stores the path that decides a property, unless it is already decided. Returns whether this is a new violation.
    pub(super) fn decide(&mut self, claim: usize, path: impl FnOnce() -> Path<M>) -> bool {
        let Some(at) = self.open.iter().position(|open| *open == claim) else {
            return false;
        };
        self.open.remove(at);
        let claim = &mut self.claims[claim];
        claim.decided = Some(path());
        claim.property.expectation == Expectation::Always
    }

    /// Checks `state` against the undecided properties and stores the results. Returns whether it violates one.
    pub(super) fn judge(
        &mut self,
        model: &M,
        state: &M::State,
        path: impl Fn() -> Path<M>,
    ) -> bool {
        let mut decided = Vec::new();
        self.check(model, state, |claim| decided.push(claim));
        decided.into_iter().fold(false, |broken, claim| self.decide(claim, &path) | broken)
    }

    /// Returns a finding for each property, given how the search ended and how many states were outside the
    /// model's bounds.
    pub(super) fn findings(&self, end: End, outside: u64) -> Vec<Finding<M>> {
        let finding = |claim: &Claim<M>| Finding {
            property: claim.property.name,
            expectation: claim.property.expectation,
            verdict: claim.verdict(end, outside),
        };
        self.claims.iter().map(finding).collect()
    }
}

impl<M: Model> Claim<M> {
    /// Returns the property's verdict. `Eventually` is always `Unfinished` here, as no single state can decide it.
    fn verdict(&self, end: End, outside: u64) -> Verdict<M> {
        let Claim { property, decided } = self;
        match (property.expectation, decided, end) {
            (Expectation::Always, Some(path), _) => {
                Verdict::Broken(Counterexample::Path(path.clone()))
            }
            (Expectation::Reachable, Some(path), _) => Verdict::Witnessed(path.clone()),
            (_, _, End::Cut(why)) => Verdict::Unfinished(why),
            (Expectation::Always, None, End::Exhausted) => Verdict::Holds,
            (Expectation::Reachable, None, End::Exhausted) if outside > 0 => {
                Verdict::Unfinished(Why::OutsideBounds)
            }
            (Expectation::Reachable, None, End::Exhausted) => {
                Verdict::Broken(Counterexample::Nowhere)
            }
            (Expectation::Eventually, _, End::Exhausted) => Verdict::Unfinished(Why::Stopped),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// Every state was expanded.
    Exhausted,
    Cut(Why),
}
