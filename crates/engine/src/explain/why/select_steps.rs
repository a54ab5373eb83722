//! Chooses the steps that explain a breach, and links them.

use faultline_arenas::ARENAS;
use faultline_arenas::ledger::Law;
use faultline_kernel::{Action, Fate, NodeId, sorted};
use litemap::LiteMap;

use super::causes::{Causes, Tie};
use super::counterfactual::Counterfactuals;
use super::standstill::had_an_effect;
use super::{Link, Part};
use crate::run::instruction::Instruction;
use crate::run::timeline::Timeline;

/// The length of an explanation, in steps, at which no more optional steps are added.
const FEW: usize = 8;

/// The maximum number of connecting steps that are tested by a replay. Those nearest to the breach are chosen.
const MOST_TRIED: usize = 32;

/// The maximum number of connecting steps that are shown. Those nearest to the breach are chosen.
const MOST_PASSAGES: usize = 12;
/// The maximum number of messages that are tried as the loser of a race.
const MOST_RACES: usize = 6;

pub(super) struct StepSelector<'t> {
    pub(super) timeline: &'t Timeline,
    pub(super) law: Law,
    pub(super) causes: &'t Causes,
    pub(super) past: &'t [u32],
    pub(super) decisive: Vec<u32>,
    pub(super) needed: Vec<u32>,
    pub(super) still: Vec<u32>,
}

type Selection = LiteMap<u32, Part>;

impl StepSelector<'_> {
    pub(super) fn select(&self, counterfactuals: &mut Counterfactuals<'_>) -> Vec<Link> {
        let mut selected = Selection::new();
        let faults = self.needed.iter().filter(|step| !self.is_command(**step));
        sorted::extend(&mut selected, faults.map(|step| (*step, Part::Needed)));
        sorted::extend(&mut selected, self.decisive.iter().map(|step| (*step, Part::Decisive)));
        sorted::extend(&mut selected, self.races(counterfactuals));
        for (step, part) in self.losses() {
            selected.entry(step).or_insert(part);
        }
        for step in self.passages(&selected, counterfactuals) {
            selected.entry(step).or_insert(Part::Passage);
        }
        self.fill(&mut selected, self.ends());
        let commands = self.needed.iter().filter(|step| self.is_command(**step));
        self.fill(&mut selected, commands.map(|step| (*step, Part::Needed)));
        if selected.len() < 3 || self.law.is_of_the_end || self.harms_by_prevention() {
            self.fill(&mut selected, self.first_events());
        }
        self.fill(
            &mut selected,
            self.first_events().into_iter().filter(|(step, _)| self.has_protocol_event(*step)),
        );
        self.add_standstills(&mut selected);
        let steps: Vec<u32> = selected.keys().copied().collect();
        let link = |(step, part): (&u32, &Part)| {
            let (step, part) = (*step, *part);
            Link { step, part, after: self.nearest(step, &steps) }
        };
        selected.iter().map(link).collect()
    }

    /// Adds steps from `more` until the explanation has `FEW` steps.
    fn fill(&self, selected: &mut Selection, more: impl IntoIterator<Item = (u32, Part)>) {
        for (step, part) in more {
            if selected.len() < FEW {
                selected.entry(step).or_insert(part);
            }
        }
    }

    /// Adds the last step of every blocked worker, without a limit: a deadlock is only clear if its whole cycle is
    /// shown.
    fn add_standstills(&self, selected: &mut Selection) {
        for step in self.still.iter().copied() {
            let part = selected.entry(step).or_insert(Part::Standstill);
            if *part == Part::Passage {
                *part = Part::Standstill;
            }
        }
    }

    /// Returns a step's action, or the crash if a node crashed in the middle of the step.
    fn action(&self, step: u32) -> Option<Action> {
        let given = self.timeline.armed_at(step as usize).unwrap_or(step as usize);
        self.timeline.branch().log().get(given - 1).map(|entry| entry.step.action)
    }

    fn is_command(&self, step: u32) -> bool {
        matches!(self.action(step), Some(Action::Command(_)))
    }

    fn node(&self, step: u32) -> Option<NodeId> {
        self.timeline.index().node(step as usize)
    }

    /// Returns the steps whose unsynced writes a needed crash destroyed. The node has forgotten what it promised in
    /// them.
    fn losses(&self) -> Vec<(u32, Part)> {
        let lost = |crash: &u32| {
            let ties = self.causes.direct(*crash).iter().filter(|(_, tie)| *tie == Tie::Loss);
            ties.map(|(write, _)| (*write, Part::Lost(*crash))).collect::<Vec<_>>()
        };
        self.needed.iter().flat_map(lost).collect()
    }

    /// Finds the messages that reached a node just before an independent decisive step at that node, and that would
    /// have done no harm if they had arrived after it.
    fn races(&self, counterfactuals: &mut Counterfactuals<'_>) -> Vec<(u32, Part)> {
        let mut rivals = Vec::new();
        for step in self.past.iter().copied().rev() {
            // A run that only retries has hundreds, and each costs three replays.
            if rivals.len() == MOST_RACES {
                break;
            }
            let node = self.node(step);
            let later = self.decisive.iter().copied().find(|other| *other > step);
            let later = later.filter(|other| node.is_some() && self.node(*other) == node);
            let Some(later) = later else { continue };
            if self.decisive.contains(&step) {
                continue;
            }
            // If only their order at this node links the two steps, they could have happened in either order.
            let elsewhere = |of, tie| tie != Tie::Node || self.node(of) != node;
            let apart = !self.causes.past(&[later], elsewhere).contains(&step);
            let is_delivery =
                self.timeline.record(step as usize).is_some_and(|record| record.arrived.is_some());
            rivals.extend((apart && is_delivery).then_some((step, later)));
        }
        let races = rivals
            .into_iter()
            .rev()
            .filter(|(step, later)| counterfactuals.with_later_arrival(*step, *later).is_some());
        races.map(|(step, later)| (step, Part::Before(later))).collect()
    }

    /// Returns the connecting steps that changed a claim, such as who holds the lock, and that the breach needed. If
    /// one of them handles a message that another sent, the sending step is left out.
    fn passages(
        &self,
        selected: &Selection,
        counterfactuals: &mut Counterfactuals<'_>,
    ) -> Vec<u32> {
        let index = self.timeline.index();
        let changed = |step: &u32| {
            let at = *step as usize;
            let changes = index.claims(at) != index.claims(at - 1);
            changes && !index.events_between(at, at).is_empty() && self.had_an_effect(*step)
        };
        let steps: Vec<u32> = self.past.iter().copied().filter(changed).collect();
        let steps = &steps[steps.len().saturating_sub(MOST_TRIED)..];
        let is_shown_by_next = |step: u32| {
            let mut next = steps.iter().filter(|next| self.is_handled(**next));
            next.any(|next| self.causes.direct(*next).contains(&(step, Tie::Message)))
        };
        let waited_for = |step: u32| {
            let mut needed = self.needed.iter();
            needed.any(|fault| self.causes.direct(*fault).contains(&(step, Tie::Rule)))
        };
        let mut kept: Vec<u32> = steps
            .iter()
            .copied()
            .filter(|step| !selected.contains_key(step) && !is_shown_by_next(*step))
            .filter(|step| waited_for(*step) || counterfactuals.needs(*step))
            .collect();
        kept.drain(..kept.len().saturating_sub(MOST_PASSAGES));
        kept
    }

    fn had_an_effect(&self, step: u32) -> bool {
        self.timeline.record(step as usize).is_some_and(|record| had_an_effect(&record))
    }

    fn is_handled(&self, step: u32) -> bool {
        let record = self.timeline.record(step as usize);
        record.is_some_and(|record| {
            record.arrived.as_ref().is_some_and(|arrived| arrived.fate == Fate::Handled)
        })
    }

    /// Returns, for each needed fault, the step that ended it and the first step that lost a message because of it.
    fn ends(&self) -> Vec<(u32, Part)> {
        let mut ends = Vec::new();
        for fault in self.needed.iter().copied() {
            let inverse = self.action(fault).and_then(|action| Instruction::Do(action).inverse());
            let undoes = |step: &u32| {
                let action = self.action(*step).map(Instruction::Do);
                action.is_some() && action == inverse && *step > fault
            };
            let touched = |step: &u32| {
                self.causes.direct(*step).contains(&(fault, Tie::Fault)) && !self.is_handled(*step)
            };
            let last = self.decisive.last().copied().unwrap_or(fault);
            ends.extend(self.past.iter().copied().find(undoes));
            ends.extend((fault..=last).find(|step| touched(step) && !undoes(step)));
        }
        ends.into_iter().map(|step| (step, Part::Passage)).collect()
    }

    /// Returns whether a needed fault is not among the causes of any decisive step. Such a fault did harm by preventing
    /// something.
    fn harms_by_prevention(&self) -> bool {
        let past = self.causes.past(&self.decisive, |_, _| true);
        self.needed.iter().any(|step| !past.contains(step))
    }

    /// Returns whether a step has an event that is specific to its protocol, not shared by the arena. Laws do not see
    /// such events, so the events are never decisive.
    fn has_protocol_event(&self, step: u32) -> bool {
        let own = self.timeline.setup().entry.arena;
        let Some(shared) = ARENAS.iter().find(|arena| arena.id == own.id) else { return false };
        let events = self.timeline.index().events_between(step as usize, step as usize);
        events.iter().any(|(_, event)| !shared.verbs.contains(&event.verb))
    }

    /// Returns the steps, up to the breach, in which a node emitted a kind of event for the first time.
    fn first_events(&self) -> Vec<(u32, Part)> {
        let last = self.decisive.last().copied().unwrap_or(0);
        let mut seen: Vec<(NodeId, &str)> = Vec::new();
        let mut first = Vec::new();
        for (step, event) in self.timeline.index().events_between(1, last as usize) {
            if !seen.contains(&(event.node, event.verb.name)) {
                seen.push((event.node, event.verb.name));
                first.push((*step, Part::Passage));
            }
        }
        first
    }

    /// Returns the steps in `selected` that `step` depends on with no other step of `selected` in between.
    fn nearest(&self, step: u32, selected: &[u32]) -> Vec<u32> {
        // Stop at each step in `selected`: its causes are listed with that step.
        let near = self.causes.past(&[step], |of, _| of == step || !selected.contains(&of));
        near.into_iter().filter(|one| *one != step && selected.contains(one)).collect()
    }
}
