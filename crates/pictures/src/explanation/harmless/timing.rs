//! Reasons that are luck: the fault does harm if it lasts longer, or comes at another moment.

use faultline_engine::explain::cures;
use faultline_engine::explain::weak_spots::{Baseline, Spot, SpotTarget};
use faultline_engine::words::{narrate, say};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::{Action, NodeId, Span};
use faultline_protocols::ledger::Claimed;

use super::guards::with_mistakes;
use super::wording::deed;
use super::{HarmlessInquiry, HarmlessReason, MOST_REPLAYED, end_of, is_damaged};
use crate::explanation::facts::RunFacts;

/// The minimum length of a lengthened fault, which otherwise lasts twice as long as the original.
const LONG: Span = Span::s(60);
/// The most steps by which a fault is moved.
const FARTHEST: usize = 4;

/// Credits the fault's short length, if a longer fault does harm.
pub(super) fn ended_in_time(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let (run, lang) = (&inquiry.run, inquiry.lang);
    let (length, end) = (fault.whole().length()??, end_of(run, fault)?);
    let longer = LONG.max(length + length);
    let replay = fault.lasting(run, Some(longer));
    let [length, time] = [length, longer].map(|span| narrate::span(lang, span));
    let proof = if is_damaged(&replay) {
        say(
            lang,
            "With {} instead of {}: {}.",
            "如果是 {}而不是 {}：{}。",
            &[&time, &length, &inquiry.harm(&replay)?],
        )
    } else {
        let (setting, harm) = harm_without_last_guard(inquiry, fault, longer)?;
        say(
            lang,
            "With {} instead of {}, and {}: {}.",
            "如果是 {}而不是 {}，并且改成{}：{}。",
            &[&time, &length, &setting, &harm],
        )
    };
    let who = inquiry.name(fault.victim);
    let headline = match (fault.action, lease_left(run, &replay, fault.victim, end)) {
        (Action::Pause(_), Some(left)) => say(
            lang,
            "{} woke {} before its lease would have ended.",
            "{} 恢复运行时，租约还剩 {}。",
            &[&who, &narrate::span(lang, left)],
        ),
        (Action::Pause(_), None) => {
            say(lang, "{} woke in time, after {}.", "{} 暂停 {}后及时恢复了。", &[&who, &length])
        }
        (Action::Delay(..), _) => say(
            lang,
            "A delay of {} was too short to do harm.",
            "延迟只有 {}，不足以造成损失。",
            &[&length],
        ),
        _ => {
            say(lang, "The fault ended in time, after {}.", "故障持续 {}后及时结束了。", &[&length])
        }
    };
    Some(HarmlessReason::new(headline, proof, vec![end]))
}

/// Tries the longer fault without the cure that masks all other mistakes, such as fencing.
/// Returns the changed setting and the harm, unless the original fault also does harm without that cure.
fn harm_without_last_guard(
    inquiry: &HarmlessInquiry,
    fault: &RunFault,
    longer: Span,
) -> Option<(String, String)> {
    let setup = inquiry.run.setup();
    let guard = setup.entry.arena.trials.hides?;
    let mistakes = cures::avoided_mistakes(setup).into_iter().find(|list| list[0].name == guard)?;
    let exposed = with_mistakes(&inquiry.run, &mistakes);
    let is_same = |other: &RunFault| (other.action, other.lasts) == (fault.action, fault.lasts);
    let replay = RunFault::all(&exposed).into_iter().find(is_same)?.lasting(&exposed, Some(longer));
    let harm = inquiry.harm(&replay)?;
    (exposed.broken().is_empty() && is_damaged(&replay))
        .then(|| (inquiry.settings(&mistakes), harm))
}

/// Measures how long after `wakes` the lease of `holder` ends in `longer`. Returns `None` if it ends in `run` too.
fn lease_left(run: &Timeline, longer: &Timeline, holder: NodeId, wakes: usize) -> Option<Span> {
    let expiry = |run: &Timeline| {
        let holds = |step: usize| {
            let mut claims = run.index().claims(step).iter();
            claims.any(|claim| claim.kind == Claimed::Held && claim.whose == holder)
        };
        let lost = (wakes - 1..=run.len()).find(|step| !holds(*step))?;
        let has_expired = lost >= wakes && run.record(lost)?.fired.as_ref()?.ends_lease;
        has_expired.then(|| run.index().time(lost))
    };
    let left = expiry(longer)?.minus(run.index().time(wakes));
    (expiry(run).is_none() && !left.is_zero()).then_some(left)
}

/// Tries the fault a few steps earlier and later, and names the step that separates it from the harm.
pub(super) fn missed_the_moment(
    inquiry: &HarmlessInquiry,
    fault: &RunFault,
) -> Option<HarmlessReason> {
    let (lang, baseline) = (inquiry.lang, Baseline::without(&inquiry.run, fault));
    let mine = baseline.mine.as_ref()?;
    if mine.spot.target != SpotTarget::Lane || baseline.is_harmed() {
        return None;
    }
    let own = mine.spot.after;
    let places = (1..=FARTHEST).flat_map(|by| [own.saturating_sub(by), own + by]);
    places.filter(|after| (1..=baseline.run.len()).contains(after)).find_map(|after| {
        let (mut moved, mut rest) =
            baseline.strike(mine.fault, Spot::new(after, mine.spot.node, SpotTarget::Lane))?;
        rest.go_on(&mut moved, MOST_REPLAYED);
        let (harm, was_late) = (inquiry.harm(&moved)?, after < own);
        let step = after + usize::from(was_late);
        let deed = deed(&RunFacts::new(&baseline.run, lang), step)?;
        Some(if was_late {
            let reason = HarmlessReason::new(
                say(
                    lang,
                    "The fault comes only after {}.",
                    "故障发生在 {}之后，已无大碍。",
                    &[&deed],
                ),
                say(
                    lang,
                    "With the fault just before that: {}.",
                    "如果故障恰在这之前发生：{}。",
                    &[&harm],
                ),
                vec![step],
            );
            HarmlessReason { sentence: Some(deed), ..reason }
        } else {
            HarmlessReason::new(
                say(
                    lang,
                    "The fault comes before {}, when it does no harm yet.",
                    "故障发生在 {}之前，那时还不会造成损失。",
                    &[&deed],
                ),
                say(
                    lang,
                    "With the fault just after {}: {}.",
                    "如果故障恰在 {}之后发生：{}。",
                    &[&deed, &harm],
                ),
                Vec::new(),
            )
        })
    })
}
