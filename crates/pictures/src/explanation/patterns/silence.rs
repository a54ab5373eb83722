//! A node takes silence for failure.

use super::{Damage, Outline};
use crate::key_moments::KeyKind;

/// Finds a time-out that leads to the damage, although the request that it waited for had its decisive effect.
pub(super) fn taken_for_failure(damage: &Damage<'_>, outline: &mut Outline<'_>) -> Option<String> {
    let facts = damage.facts;
    if damage.account.law.is_of_the_end {
        return None;
    }
    let lineages: Vec<_> = damage.decisive.iter().map(|step| damage.lineage(*step)).collect();
    let (timeout, request, effect) = lineages.iter().rev().flatten().find_map(|timeout| {
        let timer = facts.run.record(*timeout)?.fired.clone()?;
        let (set, node) = (damage.trigger(*timeout)?, facts.index.node(*timeout)?);
        let heard = facts.heard(node, set + 1, *timeout);
        facts.index.sent_between(set, set).find_map(|request| {
            let (peer, handled) = (facts.line(request).to, facts.handled(request)?);
            let effect = lineages.iter().find(|lineage| lineage.contains(&handled))?[0];
            let is_silent = heard.iter().all(|message| facts.line(*message).from != peer);
            (is_silent && !timer.ends_lease).then_some((*timeout, request, effect))
        })
    })?;
    let waited = facts.time_between(facts.sent(request), timeout);
    let text = facts.about(
        request,
        "{1} has had no answer to {0} for {3}",
        "{1} 等了 {3}，{0}仍没有响应",
        &[&waited],
    );
    outline.say(timeout, KeyKind::Expiry, &text);
    outline.tell(effect);
    let reaction = facts.index.sent_between(timeout, timeout).next();
    for message in [Some(request), facts.reply(request), reaction].into_iter().flatten() {
        outline.draw_message(message);
    }
    let (en, zh) = if effect < timeout {
        (
            "{1} took silence for failure, but {2} had acted on its {0}",
            "{1} 把没有响应当成了失败，其实 {2} 已经处理了它的{0}",
        )
    } else {
        (
            "{1} took silence for failure, but {2} still acted on its {0}",
            "{1} 把没有响应当成了失败，可 {2} 之后还是处理了它的{0}",
        )
    };
    Some(facts.about(request, en, zh, &[]))
}
