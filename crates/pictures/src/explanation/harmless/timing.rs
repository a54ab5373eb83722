//! Reasons that are luck: the fault does harm if it lasts longer, or comes at another moment.

use std::cmp::Ordering;

use faultline_arenas::ledger::Claimed;
use faultline_engine::explain::weak_spots::{Baseline, Spot, SpotTarget};
use faultline_engine::words::{narrate, say};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::{Action, NodeId, Span};

use super::guards::with_mistakes;
use super::wording::deed;
use super::{HarmlessInquiry, HarmlessReason, MOST_REPLAYED, end_of, is_damaged};
use crate::explanation::facts::RunFacts;

/// The minimum length of a lengthened fault, which otherwise lasts twice as long as the original.
const LONG: Span = Span::s(60);
/// The most places, before a fault and after it, to which it is moved.
const FARTHEST: usize = 6;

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
    let (mistakes, exposed, fault) = without_last_guard(inquiry, fault)?;
    let replay = fault.lasting(&exposed, Some(longer));
    let harm = inquiry.harm(&replay)?;
    is_damaged(&replay).then_some((mistakes, harm))
}

/// Replays the run without the cure that masks all other mistakes. If it is still unharmed, returns the name of the
/// changed setting, that replay, and `fault` in it.
fn without_last_guard(
    inquiry: &HarmlessInquiry,
    fault: &RunFault,
) -> Option<(String, Timeline, RunFault)> {
    let setup = inquiry.run.setup();
    let guard = setup.entry.arena.trials.hides?;
    let mistake = super::safeguards_off(setup).into_iter().find(|off| off.name == guard)?;
    let exposed = with_mistakes(&inquiry.run, &[mistake]);
    let is_same = |other: &RunFault| (other.action, other.lasts) == (fault.action, fault.lasts);
    let fault = RunFault::all(&exposed).into_iter().find(is_same)?;
    exposed.broken().is_empty().then(|| (inquiry.settings(&[mistake]), exposed, fault))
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

/// Says that the fault came too early or too late, if it does harm at a moment nearby.
pub(super) fn missed_the_moment(
    inquiry: &HarmlessInquiry,
    fault: &RunFault,
) -> Option<HarmlessReason> {
    moved(inquiry, &inquiry.run, fault).or_else(|| {
        let (setting, exposed, fault) = without_last_guard(inquiry, fault)?;
        let reason = moved(inquiry, &exposed, &fault)?;
        let proof = say(
            inquiry.lang,
            "{} That also takes {}.",
            "{}这还需要{}。",
            &[&reason.proof, &setting],
        );
        // The steps are those of another run.
        Some(HarmlessReason::new(reason.headline, proof, Vec::new()))
    })
}

/// Moves a fault of `run` to the nearest places, and names the step that separates it from the first that does harm.
fn moved(inquiry: &HarmlessInquiry, run: &Timeline, fault: &RunFault) -> Option<HarmlessReason> {
    let (lang, baseline) = (inquiry.lang, Baseline::without(run, fault));
    let mine = baseline.mine.as_ref().filter(|_| !baseline.is_harmed())?;
    let facts = RunFacts::new(&baseline.run, lang);
    let spot_at = |place: usize| match mine.spot.target {
        SpotTarget::Message(_) => {
            let line = facts.index.messages().get(place)?;
            Some(Spot::new(line.sent as usize, line.from.0, SpotTarget::Message(place as u32)))
        }
        _ => (1..=baseline.run.len())
            .contains(&place)
            .then(|| Spot::new(place, mine.spot.node, SpotTarget::Lane)),
    };
    let own = match mine.spot.target {
        SpotTarget::Message(number) => number as usize,
        _ => mine.spot.after,
    };
    let places = (1..=FARTHEST).flat_map(|by| [own.checked_sub(by), Some(own + by)]).flatten();
    places.filter_map(spot_at).find_map(|spot| {
        let (mut struck, mut rest) = baseline.strike(mine.fault, spot)?;
        rest.go_on(&mut struck, MOST_REPLAYED);
        let (harm, was_late) = (inquiry.harm(&struck)?, spot.after < mine.spot.after);
        if let SpotTarget::Message(number) = spot.target {
            return is_damaged(&struck)
                .then(|| on_other_message(&facts, number as usize, own, &harm));
        }
        let step = spot.after + usize::from(was_late);
        let deed = deed(&facts, step)?;
        let say = |en, zh| say(lang, en, zh, &[&deed, &harm]);
        Some(if was_late {
            let reason = HarmlessReason::new(
                say("The fault comes too late: only after {0}.", "故障来得太晚：发生在 {0}之后。"),
                say("With the fault just before that: {1}.", "如果故障恰在这之前发生：{1}。"),
                vec![step],
            );
            HarmlessReason { sentence: Some(deed.clone()), ..reason }
        } else {
            HarmlessReason::new(
                say("The fault comes too early: before {0}.", "故障来得太早：发生在 {0}之前。"),
                say("With the fault just after {0}: {1}.", "如果故障恰在 {0}之后发生：{1}。"),
                Vec::new(),
            )
        })
    })
}

/// Words the reason for a fault that hit the message `own`, and would have done `harm` on the message `other`.
fn on_other_message(facts: &RunFacts<'_>, other: usize, own: usize, harm: &str) -> HarmlessReason {
    let (en, zh) = match facts.sent(own).cmp(&facts.sent(other)) {
        Ordering::Less => (
            "The fault comes too early: before {1} sends {0}.",
            "故障来得太早：发生在 {1} 发出{0}之前。",
        ),
        Ordering::Equal => {
            ("The fault spares {0} from {1} to {2}.", "{1} 发给 {2} 的{0}没有受到影响。")
        }
        Ordering::Greater => (
            "The fault comes too late: after {1} has sent {0}.",
            "故障来得太晚：发生在 {1} 发出{0}之后。",
        ),
    };
    let proof = facts.about(
        other,
        "With the same fault on {0}: {3}.",
        "如果同样的故障落在{0}上：{3}。",
        &[harm],
    );
    HarmlessReason::new(facts.about(other, en, zh, &[]), proof, Vec::new())
}
