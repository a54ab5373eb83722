//! The asynchronous search, which ignores time and so has the strongest adversary.
//!
//! Any message in flight may arrive next (on a FIFO link, only the first), and any running timer may fire next. So a
//! law that holds here is proved, within the bounds, for all latencies and clocks. No time passes, so timers keep their
//! initial values and do not add states.
//!
//! # Faults that need no action of their own
//! The free order of events already covers pauses, delays, cuts of an unordered link, clock jumps and skewed clocks. A
//! node that is not chosen is paused, a message that is not chosen is late, and a timer fires whenever the adversary
//! likes. On an unordered link a message that never arrives is lost. On a FIFO link a loss lets later messages arrive,
//! so there it counts as a fault.
//!
//! A crash just before one of a step's messages is tried only if that message would use a FIFO link. On an unordered
//! link the message may be lost anyway.
//!
//! # Laws that are not judged
//! The search skips laws that [rest on clocks](crate::ledger::Law::rests_on_clocks). A lease means nothing without
//! clocks, and no order is sure to be settled if every event can be put off for ever.

use super::bounds::{Bounds, Cost, Fault};
use super::moment::{Moment, Turn};
use crate::kernel::{Action, InFlight, NodeId, Protocol, Step};

pub(super) fn turns(start: &Moment, moment: &Moment, bounds: &Bounds, turns: &mut Vec<Turn>) {
    moment.requests(turns);
    deliveries(moment, turns);
    timers(moment, turns);
    // A crash that a script has armed may never strike, so the other nodes must not wait for it.
    if let Some(node) = moment.about_to_crash()
        && start.about_to_crash().is_none()
    {
        return turns.retain(|turn| touched(moment, turn) == [Some(node), None]);
    }
    let steps: Vec<Step> = turns.iter().map(|turn| turn.step).collect();
    for step in steps {
        let matters = |at: InFlight| moment.is_fifo(at.from, at.to);
        moment.crashes_during(step, bounds, matters, turns);
    }
    moment.crashes(bounds, turns);
    faults_of_messages(moment, turns);
}

/// Tells whether two turns commute. Turns at different nodes usually do, because each changes only its own node, takes
/// from its incoming links, and appends to its outgoing links. Planning a mid-step crash commutes with nothing, because
/// that node's step must follow immediately.
pub(super) fn independent(moment: &Moment, one: &Turn, other: &Turn) -> bool {
    if [one, other].iter().any(|it| matches!(it.step.action, Action::CrashSending { .. })) {
        return false;
    }
    let (here, there) = (touched(moment, one), touched(moment, other));
    let apart = !here.iter().flatten().any(|node| there.contains(&Some(*node)));
    apart
        && moment.budget.allows_both(one.cost, other.cost)
        && keeps_its_place(moment, one, &there)
        && keeps_its_place(moment, other, &here)
}

/// Adds the possible deliveries. On an unordered link, skips a message that equals the one before it, or whose receiver
/// is not running.
fn deliveries(moment: &Moment, turns: &mut Vec<Turn>) {
    let is_lost = |at: InFlight| {
        !moment.is_fifo(at.from, at.to)
            && moment.world.node(at.to).is_none_or(|node| !node.life.is_up())
    };
    let flights = moment.world.network().flights().map(|(at, _)| at);
    let next = flights.filter(|at| {
        moment.may(&Action::Deliver(*at)).is_ok() && !is_lost(*at) && !says_the_same(moment, *at)
    });
    turns.extend(next.map(|at| Turn::free(Action::Deliver(at))));
}

/// Tells whether the message at `at` equals the one before it on its link.
fn says_the_same(moment: &Moment, at: InFlight) -> bool {
    let network = moment.world.network();
    let before = at.nth.checked_sub(1).and_then(|nth| network.get(InFlight { nth, ..at }));
    before.is_some() && before == network.get(at)
}

fn timers(moment: &Moment, turns: &mut Vec<Turn>) {
    if !moment.budget.allows(Cost::Timer, 1) {
        return;
    }
    for (id, node) in moment.world.nodes().filter(|(_, node)| node.life.is_up()) {
        let count = node.life.process().map_or(0, |process| process.timers.len());
        let fire = |timer| Step::now(Action::Fire { node: id, timer });
        let all = 0..u16::try_from(count).unwrap_or(u16::MAX);
        turns.extend(all.map(|timer| Turn { step: fire(timer), cost: Cost::Timer }));
    }
}

/// Adds the message faults: drops on FIFO links, and duplicates on unordered links.
fn faults_of_messages(moment: &Moment, turns: &mut Vec<Turn>) {
    for (at, _) in moment.world.network().flights() {
        let (action, fault) = if moment.is_fifo(at.from, at.to) {
            (Action::Drop(at), Fault::Drop)
        } else {
            (Action::Duplicate(at), Fault::Duplicate)
        };
        let cost = Cost::Fault(fault);
        if moment.budget.allows(cost, 1) && !says_the_same(moment, at) {
            turns.push(Turn { step: Step::now(action), cost });
        }
    }
}

/// Returns the nodes that a turn affects. A duplicate also counts for the sender, because it is appended to the link as
/// if it had been sent again.
fn touched(moment: &Moment, turn: &Turn) -> [Option<NodeId>; 2] {
    match turn.step.action {
        Action::Deliver(at) | Action::Drop(at) => [Some(at.to), None],
        Action::Duplicate(at) => [Some(at.to), Some(at.from)],
        Action::Fire { node, .. } | Action::Crash { node, .. } | Action::Restart(node) => {
            [Some(node), None]
        }
        Action::Command(nth) => {
            let commands = &moment.world.protocol().commands;
            [commands.get(usize::from(nth)).map(|(node, _)| *node), None]
        }
        _ => [None, None],
    }
}

/// Tells whether the turn's message keeps its position if one of `senders` sends on the same link. New messages go to
/// the end of a FIFO link. On an unordered link they overtake slower messages, which can exist if the search began
/// after a script.
fn keeps_its_place(moment: &Moment, turn: &Turn, senders: &[Option<NodeId>; 2]) -> bool {
    let (Action::Deliver(at) | Action::Drop(at) | Action::Duplicate(at)) = turn.step.action else {
        return true;
    };
    !senders.contains(&Some(at.from)) || moment.is_fifo(at.from, at.to) || {
        let least = moment.world.protocol().link(at.from, at.to).latency.0;
        moment.world.network().get(at).is_none_or(|flight| flight.remaining <= least)
    }
}
