//! The votes of a class on one asking of a question.

use std::collections::BTreeMap;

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
        }
        has_room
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
