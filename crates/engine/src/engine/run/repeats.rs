//! Repeats: heartbeats, polls and retries that a viewer has seen before, but for their numbers.

use crate::kernel::{Action, Fingerprint};
use crate::protocols::simulation::StepRecord;

/// A viewer remembers so many different steps.
const REMEMBERED: usize = 64;

/// The steps of a run that are no repeats, each with its likeness. A fault or a request has none: after it, all is new.
#[derive(Clone, Debug, Default)]
pub(super) struct FreshSteps(Vec<(u32, Option<Fingerprint>)>);

impl FreshSteps {
    pub(super) fn push(&mut self, step: u32, record: &StepRecord, is_given: bool, is_news: bool) {
        let likeness = (!is_given).then(|| likeness(record));
        let mut seen = self.0.iter().rev().take(REMEMBERED).map_while(|(_, earlier)| *earlier);
        if is_news || !seen.any(|earlier| Some(earlier) == likeness) {
            self.0.push((step, likeness));
        }
    }

    pub(super) fn until(&self, step: usize) -> FreshSteps {
        FreshSteps(self.up_to(step).to_vec())
    }

    /// Counts the repeats in a row that end with a step.
    pub(super) fn repeats(&self, step: usize) -> usize {
        step - self.up_to(step).last().map_or(0, |(fresh, _)| *fresh as usize)
    }

    fn up_to(&self, step: usize) -> &[(u32, Option<Fingerprint>)] {
        &self.0[..self.0.partition_point(|(fresh, _)| *fresh as usize <= step)]
    }
}

fn likeness(record: &StepRecord) -> Fingerprint {
    let link = match record.step.action {
        Action::Deliver(at) | Action::Delay(at, _) => Some((at.from, at.to)),
        _ => None,
    };
    let arrived = record.arrived.iter().map(|arrived| &arrived.text);
    let texts = arrived.chain(record.sent.iter().map(|sent| &sent.text));
    let letters: Vec<u8> =
        texts.flat_map(|text| text.bytes()).filter(u8::is_ascii_alphabetic).collect();
    Fingerprint::of(&(record.node, record.rule, link, letters))
}
