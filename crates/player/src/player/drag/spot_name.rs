//! Names a fault's spot by the steps around it: `after both votes, before the decision`.

use faultline_arenas::ledger::Claimed;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::words::narrate::{phrase, span, spoken_names, subject};
use faultline_engine::words::{Lang, say};
use faultline_kernel::{Action, Fate, NodeId, Span};
use faultline_pictures::key_moments::{KeyKind, KeyMoment};

use crate::player::free_play::cluster;

/// Describes a spot of `run`, the run without the fault. In the text, “it” is the node that the fault hits.
pub fn spot_name(lang: Lang, run: &Timeline, spot: Spot) -> String {
    let name = match spot.target {
        SpotTarget::Lane
            if spot.after >= run.len() && run.is_quiet() && !cluster::has_leaders(run) =>
        {
            Some(say(
                lang,
                "when the run is over; try an earlier point of its lane",
                "运行已结束，试试泳道上更早的位置",
                &[],
            ))
        }
        SpotTarget::Lane => {
            after_votes(lang, run, spot.after).or_else(|| between_steps(lang, run, spot))
        }
        SpotTarget::Sending(sends) => within_step(lang, run, spot.after + 1, sends),
        SpotTarget::Message(_) => None,
    };
    let after_step = || say(lang, "after step {}", "第 {} 步之后", &[&spot.after.to_string()]);
    name.map_or_else(after_step, |name| run.renamed(name))
}

/// Names the time from the last vote to the decision, if no message is sent in between.
fn after_votes(lang: Lang, run: &Timeline, after: usize) -> Option<String> {
    let index = run.index();
    let sends = |step: &usize| !index.sent_between(*step, *step).is_empty();
    let (last, next) = ((1..=after).rfind(sends)?, (after + 1..=run.len()).find(sends)?);
    let votes =
        |step| index.claims(step).iter().filter(|claim| claim.kind == Claimed::InDoubt).count();
    if votes(last) <= votes(last - 1) || KeyMoment::at(run, next)?.kind != KeyKind::Decision {
        return None;
    }
    match votes(last) {
        1 => None,
        2 => Some(say(
            lang,
            "after both votes, before the decision",
            "两票都投出之后，做出决定之前",
            &[],
        )),
        count => Some(say(
            lang,
            "after {} votes, before the decision",
            "投出 {} 票之后，做出决定之前",
            &[&count.to_string()],
        )),
    }
}

fn between_steps(lang: Lang, run: &Timeline, spot: Spot) -> Option<String> {
    let clause = |step| step_clause(lang, run, step, NodeId(spot.node), step == spot.after);
    let wait = Span::us(spot.wait_us);
    let next_wait = run.branch().log().get(spot.after).map(|entry| entry.step.wait);
    Some(match (clause(spot.after), clause(spot.after + 1)) {
        (_, Some(next)) if !wait.is_zero() && next_wait == Some(wait + Span::us(1)) => {
            say(lang, "just before {}", "就在{}之前", &[&next])
        }
        (Some(last), _) if !wait.is_zero() => {
            say(lang, "{1} after {0}", "{}之后 {}", &[&last, &span(lang, wait)])
        }
        (Some(last), Some(next)) if last == next => {
            say(lang, "after {}, before the next one", "{}之后，下一条之前", &[&last])
        }
        (Some(last), Some(next)) => say(lang, "after {}, before {}", "{}后、{}前", &[&last, &next]),
        (Some(last), None) => say(lang, "after {}", "{}之后", &[&last]),
        (None, next) => say(lang, "before {}", "{}之前", &[&next?]),
    })
}

/// Describes a step by its last action if `is_past` is true, or else by its first action.
fn step_clause(
    lang: Lang,
    run: &Timeline,
    step: usize,
    victim: NodeId,
    is_past: bool,
) -> Option<String> {
    let record = run.record(step)?;
    let who = match record.node? {
        node if node == victim => say(lang, "it", "", &[]),
        node => subject(lang, &spoken_names(lang, run.world())[node.index()]),
    };
    let sends = record
        .sent
        .last()
        .map(|sent| say(lang, "{} sends “{}”", "{}发出“{}”", &[&who, &phrase(lang, &sent.short)]));
    let arrived = record.arrived.as_ref().filter(|arrived| arrived.fate == Fate::Handled);
    let gets = arrived.map(|arrived| {
        say(lang, "{} gets “{}”", "{}收到“{}”", &[&who, &phrase(lang, &arrived.short)])
    });
    let fires = record.fired.as_ref().map(|timer| {
        say(lang, "the timer “{}”", "定时器“{}”触发", &[&phrase(lang, &timer.title())])
    });
    if is_past { sends.or(gets).or(fires) } else { gets.or(sends).or(fires) }
}

fn within_step(lang: Lang, run: &Timeline, step: usize, sends: u16) -> Option<String> {
    match sends {
        0 => return Some(say(lang, "after writing, before sending", "写入之后，发送之前", &[])),
        Action::SAVING => {
            return Some(say(lang, "after sending, before saving", "发送之后，落盘之前", &[]));
        }
        _ => {}
    }
    let record = run.record(step)?;
    let (sent, unsent) = record.sent.split_at_checked(sends.into())?;
    let (last, next) = (&sent.last()?.short, &unsent.first()?.short);
    let count = sent.iter().filter(|sent| sent.short == *last).count();
    let texts = [phrase(lang, last), phrase(lang, next), count.to_string()];
    let texts = texts.each_ref().map(String::as_str);
    Some(match count {
        _ if last != next => {
            say(lang, "after sending “{0}”, before “{1}”", "发出“{0}”之后，发出“{1}”之前", &texts)
        }
        1 => say(lang, "after one “{0}”", "只发出一条“{0}”之后", &texts),
        _ => say(lang, "after {2} × “{0}”", "只发出 {2} 条“{0}”之后", &texts),
    })
}
