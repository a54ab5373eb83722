//! The votes of a class on one asking of a question.

use std::collections::BTreeMap;
use std::mem;

use serde::{Deserialize, Serialize};

use super::room::MOST_PHONES;
use crate::class::results::Tally;
use crate::class::screen::{Phase, Shown};

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Ballot {
    /// The question's row as the trainer has sent it, with the raised hands.
    #[serde(rename = "tally")]
    tally: Option<Tally>,
    /// Each device's last choice.
    #[serde(rename = "choices")]
    choices: BTreeMap<String, usize>,
    /// The number of votes taken, changed ones included. It tells which of two copies is the later.
    #[serde(rename = "revision", default)]
    revision: u64,
    /// Whether the class has voted and then seen the answer. A question that the trainer has skipped stays open.
    #[serde(rename = "is_answered")]
    pub(super) is_answered: bool,
}

impl Ballot {
    /// Takes the row and the phase from a screen with this ballot's question.
    pub(super) fn follow(&mut self, shown: &Shown) {
        if let Some(sent) = &shown.tally {
            self.tally.get_or_insert_with(|| sent.clone()).update(sent.clone());
        }
        let has_votes =
            !self.choices.is_empty() || self.tally.as_ref().is_some_and(|tally| tally.voters() > 0);
        self.is_answered |= shown.phase == Phase::Answered && has_votes;
    }

    /// Records a device's vote, replacing its earlier vote. Returns `false` for a new device if the ballot is full.
    pub(super) fn vote(&mut self, device: &str, choice: usize) -> bool {
        let has_room = self.choices.len() < MOST_PHONES || self.choices.contains_key(device);
        if has_room {
            self.choices.insert(device.into(), choice);
            self.revision += 1;
        }
        has_room
    }

    /// Adds another copy of this ballot, from a room at an earlier screen. An answered ballot gains no votes.
    pub(super) fn merge(&mut self, mut other: Ballot) {
        let tally = [other.tally.take(), self.tally.take()].into_iter().flatten().reduce(
            |mut earlier, later| {
                earlier.update(later);
                earlier
            },
        );
        if (other.is_answered, other.revision) > (self.is_answered, self.revision) {
            mem::swap(self, &mut other);
        }
        self.tally = tally;
        for (device, choice) in other.choices {
            if !self.is_answered && !self.choices.contains_key(&device) {
                self.vote(&device, choice);
            }
        }
    }

    /// Returns the id that all askings of the question share.
    pub(super) fn question(&self) -> Option<&str> {
        Some(self.tally.as_ref()?.question.as_str()).filter(|id| !id.is_empty())
    }

    pub(super) fn has_votes_of(&self, other: &Ballot) -> bool {
        self.choices == other.choices
    }

    pub(super) fn forget_votes(&mut self) {
        *self = Ballot { tally: self.tally.take(), ..Ballot::default() };
    }

    pub(super) fn choice_of(&self, device: &str) -> Option<usize> {
        self.choices.get(device).copied()
    }

    /// Counts the phones that have voted for a choice.
    pub(super) fn count(&self, choice: usize) -> u32 {
        self.choices.values().filter(|chosen| **chosen == choice).count() as u32
    }

    /// Returns the question's row in the results, with hands and phones.
    pub(super) fn row(&self) -> Option<Tally> {
        let tally = self.tally.clone()?;
        let phones = Vec::from_iter((0..tally.choices.len()).map(|choice| self.count(choice)));
        Some(tally.with_phones(&phones))
    }
}
