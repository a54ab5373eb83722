//! Detects repetitive steps: heartbeats, polls and retries that differ from earlier ones only in their numbers.

use faultline_arenas::simulation::StepRecord;
use faultline_kernel::{Action, Fingerprint};

/// The number of recent distinct steps that a new step is compared with.
const REMEMBERED: usize = 64;

/// The steps of a run that are not repeats, each with a fingerprint for comparison. A fault or a request has no
/// fingerprint, and later steps are not compared with anything before it.
#[derive(Clone, Debug, Default)]
pub(super) struct FreshSteps(Vec<(u32, Option<Fingerprint>)>);

impl FreshSteps {
    pub(super) fn push(&mut self, step: u32, record: &StepRecord, is_given: bool, is_news: bool) {
        let repeat_key = (!is_given).then(|| repeat_key(record));
        let mut seen = self.0.iter().rev().take(REMEMBERED).map_while(|(_, earlier)| *earlier);
        if is_news || !seen.any(|earlier| Some(earlier) == repeat_key) {
            self.0.push((step, repeat_key));
        }
    }

    pub(super) fn until(&self, step: usize) -> FreshSteps {
        FreshSteps(self.up_to(step).to_vec())
    }

    /// Counts the consecutive repetitive steps that end at `step`.
    pub(super) fn repeats(&self, step: usize) -> usize {
        step - self.up_to(step).last().map_or(0, |(fresh, _)| *fresh as usize)
    }

    fn up_to(&self, step: usize) -> &[(u32, Option<Fingerprint>)] {
        &self.0[..self.0.partition_point(|(fresh, _)| *fresh as usize <= step)]
    }
}

fn repeat_key(record: &StepRecord) -> Fingerprint {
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
