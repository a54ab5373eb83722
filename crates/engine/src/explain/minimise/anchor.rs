//! Ties instructions to events instead of step counts: `when worker-a acquires pause worker-a 40s`.

use faultline_arenas::simulation::Event;
use faultline_kernel::{Action, Span};

use super::drafts::{Draft, Item, Minimiser, items, merged};
use crate::run::instruction::{Anchor, Instruction, Move, Rule, Trigger, Until};
use crate::run::timeline::Timeline;

/// The maximum number of earlier events that are tried as an instruction's trigger.
const MOST_ANCHORS: usize = 8;

impl Minimiser {
    /// Joins a fault and its end into one instruction: `pause worker-a 40s`.
    pub(super) fn pair_up(&mut self) {
        let mut at = 0;
        while at < self.draft.moves.len() {
            if let Some(pair) = self.pair(at) {
                self.try_draft(pair);
            }
            at += 1;
        }
    }

    /// Returns a draft in which the instruction at `at` has a duration, in place of the later move that undoes it.
    /// Returns `None` if there is no such pair.
    fn pair(&mut self, at: usize) -> Option<Draft> {
        let Move::Give { instruction, lasts: None, wait } = self.draft.moves[at].clone() else {
            return None;
        };
        let inverse = instruction.inverse()?;
        let undoes =
            |one: &Move| matches!(one, Move::Give { instruction, .. } if *instruction == inverse);
        let end = at + 1 + self.draft.moves[at + 1..].iter().position(undoes)?;
        let trace = self.trace()?;
        let lasts = Some(trace[end].time.minus(trace[at].time));
        let mut pair = self.draft.clone();
        pair.moves[at] = Move::Give { wait, instruction, lasts };
        // The director now ends the fault, which still takes one step.
        pair.moves[end] = Move::Play(Until::Steps(1));
        pair.moves = merged(pair.moves);
        Some(pair)
    }

    /// Replaces manual instructions with triggered rules wherever the law still breaks. If no manual instruction
    /// remains, tries to replace all moves with `play until quiet`.
    pub(super) fn anchor(&mut self) {
        let mut nth = 0;
        loop {
            let given = items(&self.draft).into_iter().filter_map(|item| match item {
                Item::Given(at) => Some(at),
                Item::Rule(_) => None,
            });
            let Some(at) = given.clone().nth(nth) else { break };
            if !self.anchor_one(at) {
                nth += 1;
            }
        }
        let only_plays = self.draft.moves.iter().all(|one| matches!(one, Move::Play(_)));
        if only_plays {
            let moves = vec![Move::Play(Until::Quiet)];
            self.try_draft(Draft { moves, ..self.draft.clone() });
        }
    }

    fn anchor_one(&mut self, at: usize) -> bool {
        let Move::Give { instruction, lasts, .. } = self.draft.moves[at].clone() else {
            return false;
        };
        let draft = Draft { moves: self.draft.moves[..at].to_vec(), ..self.draft.clone() };
        let Some(before) = self.play(&draft, |_| {}) else { return false };
        let now = self.trace().and_then(|trace| Some(trace.get(at)?.time)).unwrap_or_default();
        triggers(&before, &instruction, now).into_iter().any(|trigger| {
            let mut anchored = self.draft.clone();
            let (instruction, line) = (instruction.clone(), 0);
            anchored.rules.push(Rule { trigger, instruction, lasts, line });
            anchored.moves[at] = Move::Play(Until::Steps(1));
            anchored.moves = merged(anchored.moves);
            self.try_draft(anchored)
        })
    }
}

/// Lists candidate triggers for an instruction: the latest events first, then the time `now`. A customer's request is
/// only ever triggered by a time.
fn triggers(timeline: &Timeline, instruction: &Instruction, now: Span) -> Vec<Trigger> {
    if matches!(instruction, Instruction::Do(Action::Command(_))) {
        return vec![Trigger::At(Span::ZERO), Trigger::At(now)];
    }
    let events = timeline.index().events_between(1, timeline.position());
    let anchor = |(at, (_, event)): (usize, &(u32, Event))| {
        let (node, verb) = (event.node, event.verb.name);
        let same =
            events[..=at].iter().filter(|(_, other)| (other.node, other.verb.name) == (node, verb));
        Trigger::When(Anchor { node, verb, nth: same.count() as u32 })
    };
    let last = events.iter().enumerate().rev().take(MOST_ANCHORS);
    last.map(anchor).chain([Trigger::At(now)]).collect()
}
