//! Patterns in which messages arrive twice or out of order.

use faultline_engine::explain::why::with_later_arrival;
use faultline_kernel::Action;

use super::{Damage, Outline};
use crate::key_moments::KeyKind;

/// Finds a duplicated message whose two arrivals each lead to a decisive step.
pub(super) fn duplicate(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let fault = damage.faults.iter().find(|fault| matches!(fault.action, Action::Duplicate(_)))?;
    let copy = facts.index.sent_between(fault.step, fault.step).next()?;
    for message in [fault.message(facts.run)?, copy] {
        let handled = facts.handled(message)?;
        let effect =
            damage.decisive.iter().find(|step| damage.lineage(**step).contains(&handled))?;
        outline.draw_message(message);
        outline.tell(*effect);
    }
    Some(facts.about(
        copy,
        "{2} got the same {0} twice, and acted on both",
        "{2} 两次收到同一条{0}，两次都执行了",
        &[],
    ))
}

/// Finds a message that is overtaken by a later message from the same sender.
/// Confirms by a replay that the law holds if the two arrive in order.
pub(super) fn overtaken(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let deed = |step| facts.index.events_between(step, step).first().map(|(_, event)| event.verb);
    let overtakings = (1..=damage.step).rev().filter_map(|step| {
        let late = deed(step).and(facts.arrival(step))?;
        let line = facts.line(late);
        let early = facts.heard(line.to, facts.sent(late), step).into_iter().find(|early| {
            facts.line(*early).from == line.from
                && *early > late
                && facts.label(*early) != facts.label(late)
        })?;
        (deed(facts.handled(early)?) != deed(step)).then_some((late, early))
    });
    let (late, early) = overtakings.take(2).find_map(|(late, early)| {
        let [first, second] = [facts.handled(early)?, facts.handled(late)?];
        with_later_arrival(facts.run, damage.account.law, first as u32, second as u32)?;
        Some((late, early))
    })?;
    outline.say(facts.handled(early)?, KeyKind::Decision, &facts.fate(early));
    outline.tell(facts.handled(late)?);
    Some(facts.about(
        late,
        "{0} reached {2} after {3}, although it was sent first",
        "先发出的{0}比{3}更晚到达 {2}",
        &[&facts.label(early)],
    ))
}
