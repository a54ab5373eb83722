//! Reasons that credit the machines' recovery: the fault does harm if that recovery is prevented.

use faultline_engine::explain::weak_spots::{Baseline, Reduction, Spot, SpotFault, SpotTarget};
use faultline_engine::replay::interference::{Interference, Source};
use faultline_engine::words::{narrate, say};
use faultline_engine::{Instruction, News, RunFault, Timeline};
use faultline_kernel::{Action, NodeId, Span};
use faultline_protocols::card::Machine;
use faultline_protocols::commit::event::{ABORTS, COMMITS};
use faultline_protocols::simulation::Health;

use super::{HarmlessInquiry, HarmlessReason, MOST_REPLAYED, end_of};
use crate::explanation::facts::RunFacts;
use crate::key_moments::{KeyKind, KeyMoment};

/// The time after the end of the real run at which a replay counts as stuck, if its customer still waits.
const OVERDUE: Span = Span::s(10);

/// Finds the retry of a lost or late message, or of the request that it answers.
/// Confirms the reason by cutting the retry's wire.
pub(super) fn retry(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let facts = inquiry.facts();
    let missed = missed_message(&facts, fault)?;
    if costs_a_payment(facts.run, &Baseline::without(facts.run, fault).run) {
        return None;
    }
    let deadline = facts.handled(missed).unwrap_or(facts.run.len());
    let wire = |message| (facts.line(message).from, facts.line(message).to);
    let text = |message| facts.content(message).map(|sent| sent.text);
    let request =
        facts.arrival(facts.sent(missed)).filter(|request| wire(*request).0 == wire(missed).1);
    let (first, repeat) = [request, Some(missed)].into_iter().flatten().find_map(|first| {
        let is_repeat = |later: &usize| {
            wire(*later) == wire(first)
                && facts.line(*later).nth_send.is_some()
                && facts.handled(*later).is_some_and(|step| step <= deadline)
                && text(*later) == text(first)
        };
        Some((first, facts.index.sent_between(facts.sent(missed) + 1, deadline).find(is_repeat)?))
    })?;
    let (sent, (from, to)) = (facts.sent(repeat), wire(repeat));
    // A message that is only late must still arrive.
    let lasts =
        facts.handled(missed).map(|step| facts.index.time(step).minus(facts.index.time(sent)));
    let harm = inquiry.harm(&with_faults(facts.run, sent, &[Action::Cut(from, to)], lasts)?)?;
    let wait = facts.time_between(facts.sent(first), sent);
    let say = |en, zh| facts.about(repeat, en, zh, &[&wait, &harm]);
    let reason = HarmlessReason::new(
        say("A retry made up for it: {1} sent {0} again.", "重试弥补了故障：{1} 重发了{0}。"),
        match lasts {
            Some(_) => say(
                "With that wire cut until the delay ends: {4}.",
                "如果这条链路断开到延迟结束：{4}。",
            ),
            None => say(
                "If nothing more from {1} reached {2}: {4}.",
                "如果 {2} 再也收不到 {1} 的消息：{4}。",
            ),
        },
        vec![sent, facts.handled(repeat)?],
    );
    Some(HarmlessReason {
        sentence: Some(say("{1} repeats {0} after {3}", "{1} 在 {3}后重发{0}")),
        ..reason
    })
}

/// Finds a retry of the run's first request, possibly to another machine.
/// Confirms the reason by cutting all wires from the sender.
pub(super) fn asked_again(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let facts = inquiry.facts();
    let asker = facts.index.messages().first()?.from;
    let request = facts.content(0)?.text;
    let repeat_in = |facts: &RunFacts<'_>| {
        facts
            .index
            .sent_between(fault.strikes + 1, facts.run.len())
            .skip_while(|later| *later == 0)
            .find(|later| {
                facts.line(*later).from == asker
                    && facts.content(*later).is_some_and(|sent| sent.text == request)
            })
    };
    let repeat = repeat_in(&facts)?;
    let faultless = Baseline::without(facts.run, fault).run;
    if !facts.is_outside(asker)
        || costs_a_payment(facts.run, &faultless)
        || repeat_in(&RunFacts::new(&faultless, facts.lang)).is_some()
    {
        return None;
    }
    let cuts: Vec<_> =
        facts.run.world().world().node_ids().map(|to| Action::Cut(asker, to)).collect();
    let sent = facts.sent(repeat);
    // The cuts must not lose a request that is only late.
    if facts.handled(0).is_some_and(|step| step > sent) {
        return None;
    }
    let harm = inquiry.harm(&with_faults(facts.run, sent, &cuts, None)?)?;
    let say = |en, zh| facts.about(repeat, en, zh, &[&harm]);
    let reason = HarmlessReason::new(
        say("A retry made up for it: {1} sent {0} again.", "重试弥补了故障：{1} 重发了{0}。"),
        say("If nothing more from {1} arrived: {3}.", "如果 {1} 此后的消息都送不到：{3}。"),
        vec![sent],
    );
    Some(HarmlessReason {
        sentence: Some(say("{1} sends {0} again, to {2}", "{1} 把{0}重发给 {2}")),
        ..reason
    })
}

/// Returns whether fewer payments succeed than without the fault. If so, no retry has made up for the fault.
fn costs_a_payment(run: &Timeline, faultless: &Timeline) -> bool {
    let done = |run: &Timeline| {
        run.world().books().payments.iter().filter(|payment| payment.times() > 0).count()
    };
    done(run) < done(faultless)
}

/// Finds the first message that a fault has lost or delayed.
fn missed_message(facts: &RunFacts<'_>, fault: &RunFault) -> Option<usize> {
    if let Action::Drop(_) | Action::Delay(..) = fault.action {
        return Some(fault.message(facts.run)? as usize);
    }
    let mut arrivals =
        (fault.strikes..end_of(facts.run, fault)?).filter_map(|step| facts.arrival(step));
    arrivals.find(|message| {
        let line = facts.line(*message);
        let cut = Instruction::Do(Action::Cut(line.from, line.to));
        facts.handled(*message).is_none() && fault.made.instructions.contains(&cut)
    })
}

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
        say(lang, "If {} did nothing: {}.", "如果 {} 什么都不做：{}。", &[&who, &harm]),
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
        "With {} down as well: {}.",
        "如果 {} 也不可用：{}。",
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
    let proof = say(lang, "If it never came back: {}.", "如果一直不恢复：{}。", &[&harm]);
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
