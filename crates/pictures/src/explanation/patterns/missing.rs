//! A fault keeps a message from ever arriving.

use super::{Damage, Outline};
use crate::engine::replay::played_within;
use crate::engine::rerun::patience;
use crate::engine::{self, Timeline};
use crate::explanation::facts::RunFacts;
use crate::kernel::Action;
use crate::key_moments::KeyKind;

/// The most messages of the replay that are looked for in the run.
const MOST_COMPARED: usize = 24;

/// Replays the run without its last needed fault. Finds a message that makes news there, and that nobody gets here.
pub(super) fn message_that_never_came(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
) -> Option<String> {
    let (facts, fault) = (damage.facts, damage.faults.last()?);
    let calm = without_fault(damage, fault.step)?;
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
    let first = calm.index.first_after(facts.index.time(fault.step)).min(fault.step);
    let arrivals = calm.index.arrivals_between(first, calm.run.len()).iter();
    let (wanted, attempts) = arrivals.take(MOST_COMPARED).find_map(|(step, wanted)| {
        let (wanted, attempts) = (*wanted as usize, like(*wanted as usize));
        let is_missed = calm.handled(wanted).is_some()
            && (calm.index.is_news(*step as usize) || !attempts.is_empty())
            && attempts.iter().all(|message| whole.handled(*message).is_none());
        let is_to_the_victim =
            matches!(fault.action, Action::Crash { node, .. } if node == calm.line(wanted).to);
        (is_missed && (!is_to_the_victim || calm.index.is_news(*step as usize)))
            .then_some((wanted, attempts))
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
    let ended = whole.line(lost).ended?.0 as usize;
    if ended > damage.step {
        return None;
    }
    if ended != fault.step {
        outline.say(ended, KeyKind::Fault, &facts.fate(lost));
    }
    let (en, zh) = if attempts.len() == 1 {
        (
            "{0} from {1} never reached {2}, and nobody sent it again",
            "{1} 的{0}没有送达 {2}，也没有人重发",
        )
    } else {
        ("{0} never reached {2}, though it was sent again", "{0}虽然重发过，却始终没有送达 {2}")
    };
    Some(facts.about(lost, en, zh, &[]))
}

/// Plays the run without the fault of `step`. Returns it only if the law holds there.
fn without_fault(damage: &Damage<'_>, step: usize) -> Option<Timeline> {
    let run = damage.facts.run;
    let fault = engine::RunFault::all(run).into_iter().rfind(|fault| fault.strikes <= step)?;
    let list = engine::RunFault::list_without(run, &[fault]);
    let (calm, _) = played_within(run, &list, run.setup().clone(), patience(damage.step));
    calm.broken().iter().all(|(law, _)| *law != damage.account.law).then_some(calm)
}
