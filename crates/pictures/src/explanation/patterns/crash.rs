//! Patterns in which a node loses state in a crash.

use faultline_engine::explain::why::Part;
use faultline_kernel::{Action, NodeId};

use super::{Damage, Outline};
use crate::faults::ShownFault;
use crate::key_moments::KeyKind;

fn crashed(fault: &ShownFault) -> Option<(usize, NodeId)> {
    let Action::Crash { node, .. } = fault.action else { return None };
    Some((fault.step, node))
}

/// Finds a node that has sent a message, and then loses the unsynced write of the same step.
pub(super) fn lost_write(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let lost = damage.account.links.iter().filter(|link| matches!(link.part, Part::Lost(_)));
    let saving = damage.faults.iter().map(|fault| fault.step);
    let saving =
        saving.filter(|step| facts.run.record(*step).is_some_and(|record| record.crashed_saving()));
    let mut writes = lost.rev().map(|link| link.step as usize).chain(saving);
    let promise = writes.find_map(|step| {
        facts.index.sent_between(step, step).find(|message| facts.handled(*message).is_some())
    })?;
    let text = facts.about(
        promise,
        "{1} sends {0} to {2}, but its write is not on disk yet",
        "{1} 向 {2} 发出{0}，但写入还没有落盘",
        &[],
    );
    outline.say(facts.sent(promise), KeyKind::Premise, &text);
    outline.draw_message(promise);
    Some(facts.about(
        promise,
        "{1} said {0} before its write was on disk, and lost that write in a crash",
        "{1} 没等写入落盘就发出了{0}，随后在崩溃中丢了这次写入",
        &[],
    ))
}

/// Finds a decisive request that a node sent before its crash, and a request with the same effect sent after the crash.
pub(super) fn repeated_after_a_crash(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let facts = damage.facts;
    let requests = damage.requests();
    let deed = |request: usize| {
        let step = facts.handled(request)?;
        let (_, event) = facts.index.events_between(step, step).first()?;
        Some((event.node, event.verb, event.numbers.first()))
    };
    let (first, again) = damage.faults.iter().filter_map(crashed).find_map(|(crash, node)| {
        let mut earlier = requests
            .iter()
            .filter(|first| facts.line(**first).from == node && facts.sent(**first) <= crash);
        earlier.find_map(|first| {
            let done = deed(*first)?;
            let again = requests
                .iter()
                .find(|again| facts.sent(**again) > crash && deed(**again) == Some(done))?;
            Some((*first, *again))
        })
    })?;
    outline.tell(facts.handled(again)?);
    outline.tell(facts.handled(first)?);
    if let Some(reply) = facts.reply(first) {
        outline.draw_message(reply);
    }
    outline.draw_step(facts.sent(again));
    let successor = facts.line(again).from;
    let (en, zh) = if successor == facts.line(first).from {
        (
            "{1} crashed after sending {0}, and did the same work again after its restart",
            "{1} 发出{0}后崩溃，重启后又做了一遍",
        )
    } else {
        (
            "{1} crashed after sending {0}, and {3} did the same work again",
            "{1} 发出{0}后崩溃，{3} 又做了一遍",
        )
    };
    Some(facts.about(first, en, zh, &[facts.name(successor)]))
}

/// Finds a crash that directly erases a payment.
pub(super) fn lost_memory(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    let mut crashes = damage.faults.iter().filter_map(crashed);
    let (crash, node) =
        crashes.find(|(crash, _)| !facts.index.losses_between(*crash, *crash).is_empty())?;
    if let Some(last) = facts.heard(node, 1, crash).pop() {
        outline.draw_message(last);
    }
    Some(facts.say(
        "{} forgot a payment in its crash: it was not on disk",
        "{} 在崩溃中丢了一笔还没有落盘的款项",
        &[facts.name(node)],
    ))
}
