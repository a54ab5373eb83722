//! The pattern in which a line of the user's transfer does the damage.

use faultline_engine::own_code::{bank_calls, blame};
use faultline_engine::words::narrate;

use super::{Damage, Outline};
use crate::key_moments::{KeyKind, KeyMoment};

/// The most calls that are drawn only to show the way to the damage.
const MOST_DRAWN: usize = 8;

/// Tells the steps that show the line's mistake, and draws the calls that changed a bank or failed on the way.
pub(super) fn blamed_line(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let blame = blame::of(facts.run, damage.step)?;
    for step in blame.steps.iter().copied() {
        let events = facts.index.events_between(step, step);
        if events.is_empty() {
            outline.tell(step);
        }
        let kind = KeyMoment::at(facts.run, step).map_or(KeyKind::Decision, |moment| moment.kind);
        for (_, event) in events {
            outline.say(step, kind, &narrate::event_sentence(facts.lang, &facts.names, event));
        }
    }
    let last = blame.steps.iter().copied().max()?;
    for call in bank_calls::of(facts.run, last).iter().rev().take(MOST_DRAWN) {
        let has_effect = |step: &usize| !facts.index.events_between(*step, *step).is_empty();
        let failure = call.timed_out.or(call.refused);
        if (failure.is_some() || call.handled.iter().any(has_effect))
            && let Some(request) = facts.index.sent_between(call.step, call.step).next()
        {
            outline.draw_message(request);
        }
        if let Some(step) = failure {
            outline.draw_step(step);
        }
    }
    Some(narrate::phrase(facts.lang, &blame.cause))
}
