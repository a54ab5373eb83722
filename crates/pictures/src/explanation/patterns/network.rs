//! Messages arrive twice, or in an unlucky order.

use super::{Damage, Outline};
use crate::engine::why::Part;
use crate::kernel::Action;
use crate::key_moments::KeyKind;

/// Finds a duplicated message whose two arrivals each lead to a decisive step.
pub(super) fn duplicate(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let fault = damage.faults.iter().find(|fault| matches!(fault.action, Action::Duplicate(_)))?;
    let copy = facts.index.sent_between(fault.step, fault.step).next()?;
    for message in [facts.message_hit(fault)?, copy] {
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

/// Finds a decisive message that a fault has held up until a later one of its sender had arrived.
pub(super) fn overtaken(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let (late, early) = damage.faults.iter().find_map(|fault| {
        let Action::Delay(wire, _) = fault.action else { return None };
        let mut messages = facts.heard(wire.to, fault.step, damage.step);
        messages.retain(|message| facts.line(*message).from == wire.from);
        let deed = |message: usize| {
            let step = facts.handled(message)?;
            facts.index.events_between(step, step).first().map(|(_, event)| event.verb)
        };
        let mut pairs = messages.windows(2).map(|pair| (pair[1], pair[0]));
        pairs.find(|(late, early)| {
            facts.sent(*late) < facts.sent(*early)
                && deed(*late).is_some()
                && deed(*late) != deed(*early)
                && facts.label(*late) != facts.label(*early)
        })
    })?;
    outline.say(facts.handled(early)?, KeyKind::Decision, &facts.fate(early));
    outline.tell(facts.handled(late)?);
    Some(facts.about(
        late,
        "{0} reached {2} after {3}, which was sent later, and still took effect",
        "先发出的{0}比{3}更晚到达 {2}，却仍然生效了",
        &[&facts.label(early)],
    ))
}

/// Finds two messages to one node that, as the account's replay has shown, do no harm in the other order.
pub(super) fn race(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    if damage.account.law.is_of_the_end || !damage.faults.is_empty() {
        return None;
    }
    let (first, second) = damage.account.links.iter().find_map(|link| {
        let Part::Before(other) = link.part else { return None };
        Some((facts.arrival(link.step as usize)?, facts.arrival(other as usize)?))
    })?;
    outline.say(facts.handled(first)?, KeyKind::Premise, &facts.fate(first));
    outline.tell(facts.handled(second)?);
    if let Some(reply) = facts.reply(first) {
        outline.draw_message(reply);
    }
    Some(facts.about(
        first,
        "{0} from {1} reached {2} too early: before {3} from {4}",
        "{1} 的{0}抢在 {4} 的{3}之前到达了 {2}",
        &[&facts.label(second), facts.name(facts.line(second).from)],
    ))
}
