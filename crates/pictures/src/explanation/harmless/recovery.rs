//! Reasons that credit the machines' recovery: the fault does harm if that recovery is prevented.

use faultline_arenas::card::Machine;
use faultline_arenas::commit::event::{ABORTS, COMMITS};
use faultline_arenas::simulation::Health;
use faultline_engine::explain::weak_spots::{Baseline, Reduction, Spot, SpotFault, SpotTarget};
use faultline_engine::replay::interference::{Interference, Source};
use faultline_engine::words::{narrate, say};
use faultline_engine::{Instruction, News, RunFault, Timeline};
use faultline_kernel::{Action, NodeId, Span};

use super::{HarmlessInquiry, HarmlessReason, MOST_REPLAYED, end_of};
use crate::key_moments::{KeyKind, KeyMoment};

/// The time after the end of the real run at which a replay counts as stuck, if its customer still waits.
const OVERDUE: Span = Span::s(10);

/// Finds a decision that a timer forced. Confirms the reason by pausing the machine just before it decides.
pub(super) fn time_out(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let (run, lang) = (&inquiry.run, inquiry.lang);
    let (step, event) =
        run.index().events_between(fault.strikes, run.len()).iter().find(|(step, _)| {
            matches!(run.branch().log()[*step as usize - 1].step.action, Action::Fire { .. })
                && is_decision(run, *step as usize)
        })?;
    if Baseline::without(run, fault).run.index().events().iter().any(|(_, usual)| usual == event) {
        return None;
    }
    let (step, who) = (*step as usize, inquiry.name(event.node));
    let harm = inquiry.harm(&with_faults(run, step - 1, &[Action::Pause(event.node)], None)?)?;
    let decision = inquiry.facts().happening(step)?;
    Some(HarmlessReason::new(
        say(lang, "{}, after a time-out.", "等待超时后，{}。", &[&decision]),
        say(
            lang,
            "If {} did nothing, the result would be “{}”.",
            "如果 {} 什么都不做，结果会是“{}”。",
            &[&who, &harm],
        ),
        vec![step],
    ))
}

fn is_decision(run: &Timeline, step: usize) -> bool {
    KeyMoment::at(run, step).is_some_and(|moment| moment.kind == KeyKind::Decision)
}

/// Credits the remaining machines of the victim's kind, if crashing some of them does harm only
/// together with the fault.
pub(super) fn others_were_left(
    inquiry: &HarmlessInquiry,
    fault: &RunFault,
) -> Option<HarmlessReason> {
    let (run, lang) = (&inquiry.run, inquiry.lang);
    let (result, _) = run.index().news().iter().rfind(|(_, news)| *news == News::Money)?;
    let is_out =
        (fault.strikes..end_of(run, fault).unwrap_or(usize::MAX)).contains(&(*result as usize));
    if !is_out || fault.kind(run).hits_messages() || fault.kind(run) == SpotFault::Mine {
        return None;
    }
    let (machines, world) = (run.world().machines(), run.branch().world(*result as usize));
    let kind = machines[fault.victim.index()];
    let mut others: Vec<_> =
        world.world().node_ids().filter(|node| machines[node.index()] == kind).collect();
    let all = others.len();
    others.retain(|node| *node != fault.victim && world.health(*node) == Some(Health::Up));
    let crashes: Vec<_> =
        others.iter().map(|node| Action::Crash { node: *node, keep: 0 }).collect();
    let struck = fault.strikes + fault.made.instructions.len() - 1;
    // Machines that lack a quorum may try for ever, so that the replay has no end.
    let harm_with = |count: usize, run: &Timeline, after: usize| {
        let replay = with_faults(run, after.min(run.len()), &crashes[..count], None)?;
        let time = narrate::span(lang, Span::s(replay.now().as_ms() / 1_000));
        let is_overdue = replay.has_unanswered_customer() && replay.now() > run.now() + OVERDUE;
        let overdue =
            is_overdue.then(|| say(lang, "no answer even after {}", "{}后仍没有答复", &[&time]));
        inquiry.harm(&replay).or(overdue)
    };
    let (count, harm) =
        (1..=others.len()).find_map(|count| Some((count, harm_with(count, run, struck)?)))?;
    if harm_with(count, &Baseline::without(run, fault).run, fault.step - 1).is_some() {
        return None;
    }
    let names: Vec<_> = others.iter().map(|node| inquiry.name(*node)).collect();
    let headline = if kind != Machine::Worker && all > 2 && others.len() - count == all / 2 {
        say(
            lang,
            "A majority was left: {} of {}.",
            "多数派还在：{1} 台中还剩 {0} 台。",
            &[&others.len().to_string(), &all.to_string()],
        )
    } else {
        say(
            lang,
            "{} carried on without {}.",
            "少了 {1}，还有 {0} 继续工作。",
            &[&narrate::list(lang, &names), &inquiry.name(fault.victim)],
        )
    };
    let proof = say(
        lang,
        "With {} down as well, the result would be “{}”.",
        "如果 {} 也不可用，结果会是“{}”。",
        &[&narrate::list(lang, &names[..count]), &harm],
    );
    Some(HarmlessReason::new(headline, proof, Vec::new()))
}

/// Credits the end of the fault, if the same fault does harm when it is permanent.
pub(super) fn came_back(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let (run, lang) = (&inquiry.run, inquiry.lang);
    let (end, length) = (end_of(run, fault)?, narrate::span(lang, fault.lasts?));
    let harm = inquiry.harm(&fault.lasting(run, None))?;
    let who = inquiry.name(fault.victim);
    let values = [&who, &length].map(String::as_str);
    let mut steps = vec![end];
    let headline = match run.branch().log()[end - 1].step.action {
        Action::Restart(node) if let Some(saved) = saved_decision(run, node, fault.strikes) => {
            steps.push(saved);
            say(
                lang,
                "{} came back after {}, with its decision on its disk.",
                "{} 在 {}后重启，它的决定还在磁盘上。",
                &values,
            )
        }
        Action::Restart(_) | Action::Resume(_) => say(
            lang,
            "{} came back after {}, and the work went on.",
            "{} 在 {}后恢复，处理得以继续。",
            &values,
        ),
        Action::Heal(..) => say(
            lang,
            "The network came back after {1}, and the work went on.",
            "网络在 {1}后恢复，处理得以继续。",
            &values,
        ),
        _ => return None,
    };
    let proof = say(
        lang,
        "If it never came back, the result would be “{}”.",
        "如果一直不恢复，结果会是“{}”。",
        &[&harm],
    );
    Some(HarmlessReason::new(headline, proof, steps))
}

/// Finds the last step up to `crash` in which a node wrote to its disk, if it synced a decision there.
fn saved_decision(run: &Timeline, node: NodeId, crash: usize) -> Option<usize> {
    let own = (1..=crash).rev().filter(|step| run.index().node(*step) == Some(node));
    let mut records = own.filter_map(|step| Some((step, run.record(step)?)));
    let (step, record) =
        records.find(|(_, record)| record.changes.iter().any(|row| row.on_disk))?;
    let decides = run.world().machines()[node.index()] == Machine::Coordinator
        && record.events.iter().any(|event| [&COMMITS, &ABORTS].contains(&event.verb));
    (record.forced && decides).then_some(step)
}

/// Plays `run` again with further faults, which follow the step `after`.
fn with_faults(
    run: &Timeline,
    after: usize,
    actions: &[Action],
    lasts: Option<Span>,
) -> Option<Timeline> {
    let instructions = actions.iter().copied().map(Instruction::Do).collect();
    let added =
        Interference { source: Source::Hand(after..after, Span::ZERO), instructions, lasts };
    let baseline =
        Baseline { taken_out: Some(added), ..Baseline::new(run.clone(), Reduction::Nothing) };
    let (mut replay, mut rest) =
        baseline.strike(SpotFault::Mine, Spot::new(after, 0, SpotTarget::Lane))?;
    rest.go_on(&mut replay, MOST_REPLAYED);
    Some(replay)
}
