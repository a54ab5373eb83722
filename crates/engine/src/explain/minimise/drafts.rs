//! Tries smaller drafts of a script.

use faultline_arenas::ledger::Law;
use faultline_kernel::Span;

use super::RunFilter;
use crate::replay::rerun::{Breach, StepBudget, breach, patience};
use crate::run::instruction::{Move, Until};
use crate::run::timeline::Timeline;
use crate::script::{Lined, Script};

pub(super) use crate::replay::rerun::Recipe as Draft;

/// The budget of steps for all trials together, which takes a few seconds.
const EFFORT: StepBudget = StepBudget::steps(600_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item {
    /// An index into the rules.
    Rule(usize),
    /// The index of a manual instruction among the moves.
    Given(usize),
}

/// Lists the removable parts of a draft: first its rules, then its manual instructions.
pub(super) fn items(draft: &Draft) -> Vec<Item> {
    let given = draft.moves.iter().enumerate();
    let given = given.filter(|(_, one)| matches!(one, Move::Give { .. }));
    (0..draft.rules.len()).map(Item::Rule).chain(given.map(|(at, _)| Item::Given(at))).collect()
}

pub(super) fn keeping(draft: &Draft, kept: &[Item]) -> Draft {
    let rules = draft.rules.iter().enumerate();
    let rules = rules.filter(|(at, _)| kept.contains(&Item::Rule(*at)));
    let moves = draft.moves.iter().enumerate();
    let moves =
        moves.filter(|(at, one)| matches!(one, Move::Play(_)) || kept.contains(&Item::Given(*at)));
    Draft {
        setup: draft.setup.clone(),
        rules: rules.map(|(_, rule)| rule.clone()).collect(),
        moves: merged(moves.map(|(_, one)| one.clone())),
    }
}

/// Merges adjacent `play` moves where one move can replace both.
pub(super) fn merged(moves: impl IntoIterator<Item = Move>) -> Vec<Move> {
    let mut merged: Vec<Move> = Vec::new();
    for one in moves {
        match (merged.last_mut(), &one) {
            (Some(Move::Play(Until::Steps(before))), Move::Play(Until::Steps(more))) => {
                *before += more;
            }
            (Some(last @ Move::Play(Until::Steps(_))), Move::Play(Until::Quiet)) => *last = one,
            (Some(Move::Play(Until::Quiet)), Move::Play(Until::Steps(_) | Until::Quiet)) => {}
            _ => merged.push(one),
        }
    }
    merged
}

/// Returns `script` without its `nth` instruction, or `None` if there is no such instruction. Instructions are counted
/// from 0: first the rules, then the manual instructions.
pub fn without(script: &Script, nth: usize) -> Option<Script> {
    let draft = draft(script);
    let mut kept = items(&draft);
    if nth >= kept.len() {
        return None;
    }
    kept.remove(nth);
    let less = keeping(&draft, &kept);
    let moves = less.moves.into_iter().map(|what| Lined { line: 0, what }).collect();
    Some(Script { rules: less.rules, moves, ..script.clone() })
}

fn draft(script: &Script) -> Draft {
    let moves = script.moves.iter().map(|one| one.what.clone()).collect();
    Draft { setup: script.setup.clone(), rules: script.rules.clone(), moves }
}

/// The step number and time of a run after a move.
#[derive(Clone, Copy)]
pub(super) struct Mark {
    pub(super) step: usize,
    pub(super) time: Span,
}

/// The state of a minimisation: the smallest draft so far that breaks the law, and the remaining budget of steps.
pub(super) struct Minimiser {
    pub(super) draft: Draft,
    pub(super) law: Law,
    /// The breach of the law in the original script.
    pub(super) breach: Breach,
    /// The maximum number of steps in one trial.
    most: usize,
    admits: RunFilter,
    effort: StepBudget,
    pub(super) thorough: bool,
}

impl Minimiser {
    /// Starts to minimise `script`. Returns `None` if it cannot be played or does not break `law`.
    pub(super) fn of(script: &Script, law: Law, admits: RunFilter) -> Option<Minimiser> {
        let played = script.play();
        if played.error.is_some() {
            return None;
        }
        let found = breach(&played.timeline, law)?;
        let most = patience(played.timeline.len());
        Some(Minimiser {
            draft: draft(script),
            law,
            breach: found,
            most,
            admits,
            effort: EFFORT,
            thorough: true,
        })
    }

    /// Plays a draft, and calls `after` after each move. Returns `None` if the step budget is used up or, unlike
    /// [`retry`](crate::replay::rerun::retry), if a move is refused.
    pub(super) fn play(
        &mut self,
        draft: &Draft,
        mut after: impl FnMut(&Timeline),
    ) -> Option<Timeline> {
        if self.effort.allow(self.most) < self.most {
            self.thorough = false;
            return None;
        }
        let mut timeline = Timeline::new(draft.setup.clone(), draft.rules.clone());
        timeline.limit(self.most);
        let mut moves = draft.moves.iter();
        let played = moves.try_for_each(|one| {
            let made = timeline.make(one);
            after(&timeline);
            made
        });
        self.effort.spend(timeline.len());
        played.is_ok().then_some(timeline)
    }

    pub(super) fn breaks(&mut self, draft: &Draft) -> bool {
        let Some(run) = self.play(draft, |_| {}) else { return false };
        breach(&run, self.law).is_some_and(|found| (self.admits)(&run, found.step as usize))
    }

    /// Adopts `draft` if it still breaks the law. Returns whether it does.
    pub(super) fn try_draft(&mut self, draft: Draft) -> bool {
        let breaks = self.breaks(&draft);
        if breaks {
            self.draft = draft;
        }
        breaks
    }

    pub(super) fn trace(&mut self) -> Option<Vec<Mark>> {
        let mut trace = Vec::new();
        let draft = self.draft.clone();
        self.play(&draft, |timeline| {
            trace.push(Mark { step: timeline.position(), time: timeline.now() });
        })?;
        Some(trace)
    }
}
