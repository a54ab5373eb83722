//! Facts: a step's record and a node's glance as short lines, for cues to match.

use faultline_arenas::ledger::{Claim, Claimed};
use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_arenas::wording::Phrase;
use faultline_engine::words::narrate::phrase;
use faultline_kernel::text::Lang;
use faultline_kernel::{Action, NodeId, TimerChange};

fn fact(kind: &str, detail: &str) -> String {
    [kind, detail].join(" ")
}

fn row(kind: &str, label: &Phrase, value: &Phrase) -> String {
    format!("{kind} {} = {}", phrase(Lang::En, label), phrase(Lang::En, value))
}

pub(super) fn sends(wire: &str) -> String {
    fact("sends", wire)
}

/// Lists what a node did in a step. Empty if none of its code ran, as in a pause.
pub(crate) fn of_step(record: &StepRecord, names: &[String]) -> Vec<String> {
    let mut facts = match (record.step.action, record.rule) {
        (Action::Restart(_), _) => vec!["boots".into()],
        (_, Some(rule)) => vec![fact("rule", rule)],
        _ => return Vec::new(),
    };
    if let Some(arrival) = &record.arrived {
        facts.push(fact("gets", &arrival.text));
        facts.push(fact("from", &names[arrival.at.from.index()]));
    }
    if let Some(command) = &record.command {
        facts.push(fact("gets", command));
    }
    if let Some(timer) = &record.fired {
        facts.push(fact("fires", &timer.name));
    }
    for sent in &record.sent {
        facts.push(sends(&sent.text));
        facts.push(fact("to", &names[sent.at.to.index()]));
    }
    for (timer, change) in &record.timers {
        facts.push(fact(
            if *change == TimerChange::Cancelled { "cancels" } else { "sets" },
            &timer.name,
        ));
    }
    for event in &record.events {
        facts.push(fact("event", event.verb.name));
    }
    // A crash in the middle of a step clears the memory. No line of code causes these changes, so skip them.
    for change in
        record.changes.iter().filter(|change| change.on_disk || record.crashed_mid_step().is_none())
    {
        facts.push(match &change.after {
            Some(value) => {
                row(if change.on_disk { "writes" } else { "notes" }, &change.label, value)
            }
            None => fact("drops", &phrase(Lang::En, &change.label)),
        });
    }
    if record.forced {
        facts.push("syncs".into());
    }
    facts
}

/// Lists a node's phase, memory and disk.
pub(crate) fn of_node(world: &Simulation, id: NodeId) -> Vec<String> {
    let world = world.world();
    let Some(glance) = world.node(id).map(|node| world.protocol().glance(id, node)) else {
        return Vec::new();
    };
    let phase = glance.badge.iter().map(|badge| fact("is", &phrase(Lang::En, badge)));
    let rows = glance.memory.iter().chain(&glance.disk);
    phase.chain(rows.map(|kept| row("has", &kept.label, &kept.value))).collect()
}

/// Lists the state of every node under its name, and the holders that lock servers have on record.
pub(crate) fn of_world(world: &Simulation, names: &[String], claims: &[Claim]) -> Vec<String> {
    let mut facts = Vec::new();
    for (node, name) in (0..).map(NodeId).zip(names) {
        facts.extend(of_node(world, node).iter().map(|fact| format!("{name} {fact}")));
        if world.world().memory(node).is_none() {
            facts.push(format!("{name} is down"));
        }
        for claim in Claimed::OnRecord.among(claims).filter(|claim| claim.lane == node) {
            facts.push(format!("{name} records {}", names[claim.whose.index()]));
        }
    }
    facts
}
