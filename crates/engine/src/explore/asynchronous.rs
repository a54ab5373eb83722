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
//! The search skips laws that [rest on clocks](faultline_arenas::ledger::Law::rests_on_clocks). A lease means nothing without
//! clocks, and no order is sure to be settled if every event can be put off for ever.

use faultline_kernel::{Action, InFlight, NodeId, Protocol, Step};

use super::bounds::{Bounds, BudgetCost, Fault};
use super::state::{SearchState, Turn};

pub(super) fn turns(
    start: &SearchState,
    state: &SearchState,
    bounds: &Bounds,
    turns: &mut Vec<Turn>,
) {
    state.requests(turns);
    deliveries(state, turns);
    timers(state, turns);
    // A crash that a script has armed may never strike, so the other nodes must not wait for it.
    if let Some(node) = state.about_to_crash()
        && start.about_to_crash().is_none()
    {
        return turns.retain(|turn| touched(state, turn) == [Some(node), None]);
    }
    let steps: Vec<Step> = turns.iter().map(|turn| turn.step).collect();
    for step in steps {
        let matters = |at: InFlight| state.is_fifo(at.from, at.to);
        state.crashes_during(step, bounds, matters, turns);
    }
    state.crashes(bounds, turns);
    faults_of_messages(state, turns);
}

/// Tells whether two turns commute. Turns at different nodes usually do, because each changes only its own node, takes
/// from its incoming links, and appends to its outgoing links. Planning a mid-step crash commutes with nothing, because
/// that node's step must follow immediately.
pub(super) fn independent(state: &SearchState, one: &Turn, other: &Turn) -> bool {
    if [one, other].iter().any(|it| matches!(it.step.action, Action::CrashSending { .. })) {
        return false;
    }
    let (here, there) = (touched(state, one), touched(state, other));
    let apart = !here.iter().flatten().any(|node| there.contains(&Some(*node)));
    apart
        && state.budget.allows_both(one.cost, other.cost)
        && keeps_its_place(state, one, &there)
        && keeps_its_place(state, other, &here)
}

/// Adds the possible deliveries. On an unordered link, skips a message that equals the one before it, or whose receiver
/// is not running.
fn deliveries(state: &SearchState, turns: &mut Vec<Turn>) {
    let is_lost = |at: InFlight| {
        !state.is_fifo(at.from, at.to)
            && state.world.node(at.to).is_none_or(|node| !node.life.is_up())
    };
    let flights = state.world.network().flights().map(|(at, _)| at);
    let next = flights.filter(|at| {
        state.may(&Action::Deliver(*at)).is_ok() && !is_lost(*at) && !repeats_previous(state, *at)
    });
    turns.extend(next.map(|at| Turn::free(Action::Deliver(at))));
}

/// Tells whether the message at `at` equals the one before it on its link.
fn repeats_previous(state: &SearchState, at: InFlight) -> bool {
    let network = state.world.network();
    let before = at.nth.checked_sub(1).and_then(|nth| network.get(InFlight { nth, ..at }));
    before.is_some() && before == network.get(at)
}

fn timers(state: &SearchState, turns: &mut Vec<Turn>) {
    if !state.budget.allows(BudgetCost::Timer, 1) {
        return;
    }
    for (id, node) in state.world.nodes().filter(|(_, node)| node.life.is_up()) {
        let count = node.life.process().map_or(0, |process| process.timers.len());
        let fire = |timer| Step::now(Action::Fire { node: id, timer });
        let all = 0..u16::try_from(count).unwrap_or(u16::MAX);
        turns.extend(all.map(|timer| Turn { step: fire(timer), cost: BudgetCost::Timer }));
    }
}

/// Adds the message faults: drops on FIFO links, and duplicates on unordered links.
fn faults_of_messages(state: &SearchState, turns: &mut Vec<Turn>) {
    for (at, _) in state.world.network().flights() {
        let (action, fault) = if state.is_fifo(at.from, at.to) {
            (Action::Drop(at), Fault::Drop)
        } else {
            (Action::Duplicate(at), Fault::Duplicate)
        };
        let cost = BudgetCost::Fault(fault);
        if state.budget.allows(cost, 1) && !repeats_previous(state, at) {
            turns.push(Turn { step: Step::now(action), cost });
        }
    }
}

/// Returns the nodes that a turn affects. A duplicate also counts for the sender, because it is appended to the link as
/// if it had been sent again.
fn touched(state: &SearchState, turn: &Turn) -> [Option<NodeId>; 2] {
    match turn.step.action {
        Action::Deliver(at) | Action::Drop(at) => [Some(at.to), None],
        Action::Duplicate(at) => [Some(at.to), Some(at.from)],
        Action::Fire { node, .. } | Action::Crash { node, .. } | Action::Restart(node) => {
            [Some(node), None]
        }
        Action::Command(nth) => {
            let commands = &state.world.protocol().commands;
            [commands.get(usize::from(nth)).map(|(node, _)| *node), None]
        }
        _ => [None, None],
    }
}

/// Tells whether the turn's message keeps its position if one of `senders` sends on the same link. New messages go to
/// the end of a FIFO link. On an unordered link they overtake slower messages, which can exist if the search began
/// after a script.
fn keeps_its_place(state: &SearchState, turn: &Turn, senders: &[Option<NodeId>; 2]) -> bool {
    let (Action::Deliver(at) | Action::Drop(at) | Action::Duplicate(at)) = turn.step.action else {
        return true;
    };
    !senders.contains(&Some(at.from)) || state.is_fifo(at.from, at.to) || {
        let least = state.world.protocol().link(at.from, at.to).latency.0;
        state.world.network().get(at).is_none_or(|flight| flight.remaining <= least)
    }
}
