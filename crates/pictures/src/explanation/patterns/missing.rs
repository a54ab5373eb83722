//! The pattern in which a fault keeps a message from arriving.

use faultline_engine::replay::rerun::patience;
use faultline_kernel::Action;

use super::{Damage, Outline};
use crate::explanation::facts::RunFacts;
use crate::key_moments::KeyKind;

/// The most messages of the replay that are looked for in the run.
const MOST_COMPARED: usize = 24;

/// Replays the run without its last necessary fault.
/// Finds a message that has an effect in the replay, but never arrives in the run.
pub(super) fn message_that_never_came(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let (facts, fault) = (damage.facts, damage.faults.last()?);
    let is_blocked = damage.account.law.is_of_the_end;
    // A missing message does not explain damage that is caused by a later action.
    let is_later_deed = |step: &usize| {
        damage.trigger(*step) > Some(fault.step)
            && facts
                .index
                .events_between(*step, *step)
                .iter()
                .any(|(_, event)| !facts.is_outside(event.node))
    };
    if !is_blocked && is_later_deed(&damage.step) {
        return None;
    }
    let calm = damage.without(fault).filter(|calm| !damage.is_in(calm))?;
    let calm = RunFacts::new(&calm, facts.lang);
    let mut whole = facts.run.until(facts.run.len());
    whole.play_out_within(patience(damage.step));
    let whole = RunFacts::new(&whole, facts.lang);
    let like = |wanted: usize| {
        let (to, label) = (calm.line(wanted).to, calm.label(wanted));
        let mut messages: Vec<usize> = (0..whole.index.messages().len()).collect();
        messages.retain(|message| whole.line(*message).to == to && whole.label(*message) == label);
        messages
    };
    let is_on_a_wire =
        matches!(fault.action, Action::Drop(_) | Action::Cut(..) | Action::Delay(..));
    let first = calm.index.first_after(facts.index.time(fault.step)).min(fault.step);
    let arrivals = calm.index.arrivals_between(first, calm.run.len()).iter();
    let (wanted, attempts) = arrivals.take(MOST_COMPARED).find_map(|(step, wanted)| {
        let (wanted, attempts) = (*wanted as usize, like(*wanted as usize));
        let is_missed = calm.handled(wanted).is_some()
            && (is_on_a_wire && !attempts.is_empty()
                || !calm.index.events_between(*step as usize, *step as usize).is_empty())
            && (is_blocked || !facts.is_outside(calm.line(wanted).to))
            && attempts.iter().all(|message| {
                whole.handled(*message).is_none_or(|step| is_blocked && step > damage.step)
            });
        is_missed.then_some((wanted, attempts))
    })?;
    let Some(&lost) = attempts.first() else {
        let (Action::Crash { node, .. }, from) = (fault.action, calm.line(wanted).from) else {
            return None;
        };
        if let Some(last) = facts.heard(node, 1, fault.step).pop() {
            outline.draw_message(last);
        }
        return (node == from).then(|| {
            calm.about(
                wanted,
                "{1} crashed before it sent {0} to {2}, and nobody sent it later",
                "{1} 还没向 {2} 发出{0}就崩溃了，之后也没有人补发",
                &[],
            )
        });
    };
    if whole.sent(lost) > damage.step {
        return None;
    }
    outline.draw_message(lost);
    let ended = whole.line(lost).ended.map(|(step, _)| step as usize);
    if let Some(ended) = ended.filter(|step| (fault.step + 1..=damage.step).contains(step)) {
        outline.say(ended, KeyKind::Fault, &facts.fate(lost));
    }
    let is_late =
        |message: &usize| whole.line(*message).ended.is_none() || whole.handled(*message).is_some();
    let is_sent_elsewhere = (lost + 1..whole.index.messages().len()).any(|later| {
        whole.line(later).from == whole.line(lost).from && whole.label(later) == whole.label(lost)
    });
    let (en, zh) = if attempts.iter().any(is_late) {
        ("{2} did not get {0} from {1} in time", "{2} 没能及时收到 {1} 的{0}")
    } else if attempts.len() == 1 && is_sent_elsewhere {
        ("{0} from {1} never reached {2}", "{1} 的{0}没有送达 {2}")
    } else if attempts.len() == 1 {
        (
            "{0} from {1} never reached {2}, and nobody sent it again",
            "{1} 的{0}没有送达 {2}，也没有人重发",
        )
    } else {
        ("{0} never reached {2}, though it was sent again", "{0}虽然重发过，却始终没有送达 {2}")
    };
    Some(facts.about(lost, en, zh, &[]))
}
