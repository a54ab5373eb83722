//! Searches the ordinary schedule with a few faults, for a run that a person can follow.
//!
//! Events happen when they are due, as the director would choose, with the least value of every
//! random draw. Between two events the adversary may add a fault. Undoing a fault is free and may
//! happen right after any later step, or never, so the search need not guess how long a pause
//! lasts.
//!
//! # The adversary waits until a fault matters
//! A fault that changes nothing before a certain step can just as well come right before that step.
//! So nothing is lost if:
//! - a node is only paused when the next step is its own, since its timers run on anyway;
//! - a message is only dropped, duplicated or delayed when it would arrive next;
//! - a link is only cut when a message would arrive on it next;
//! - a link only heals when that matters: an unordered one when a message would arrive on it next,
//!   a FIFO link when messages wait on it, and any link when nothing else happens.
//!
//! Crashes and clock faults are tried at every moment, because they change what is due: a restarted node starts its
//! timers anew. A crash may also occur within the next step, and then loses whatever the node has not synced yet. It
//! can come between two messages, as when a coordinator has told only one of two banks. It can also come between a
//! message and a later sync, as when a bank has voted but has not saved its promise.
//!
//! Restarts, resumptions and late deliveries are tried at every moment, too. Trying them only before a timer fires or a
//! message reaches the node saves up to 45 % of the states, but misses four of the mistakes in `tests/common/explored`.
//!
//! # How long faults last
//! Nodes that get no answer keep retrying, and a fault that ends after the tenth retry shows no more than one that ends
//! after the second. So faults begin and end within [`Bounds::within`], which outlasts every time-out. This saves more
//! than half of the states of a search with two faults. A fault that is still active after that period lasts for ever,
//! unless [`SearchOptions::faults_end`](super::SearchOptions::faults_end) forbids that.
//!
//! # Requests
//! All requests come at the start, one after the other. With [`Bounds::any_time`], the last one may come at any moment,
//! such as in the middle of a transfer or between the two steps of a payment. A [pass](super::passes) may leave some out.
//!
//! # Interleavings
//! If nodes run statements, timers that are due together are tried in every order, and this does not count as a fault.
//! With the least value of every random draw, no time passes between statements, so this covers every interleaving.
//!
//! # Delays
//! Messages are delayed only on unordered links. On a FIFO link a delay holds back all later messages, which is the
//! same as a cut. A delayed message takes a hundred hours longer than usual, so everything else happens first. The
//! adversary ends the delay by delivering the message early, as a user could. Otherwise it arrives eventually.
//! A [slow wire](super::slow_wire) delays all messages of a link.

use faultline_kernel::{Action, Clock, Dated, Jump, NodeId, Protocol, Rate, Span, Step};

use super::bounds::{Bounds, BudgetCost, Fault};
use super::packed::{ABOUT_TO_CRASH, DOWN, Memo, PAUSED, Packed, SKEWED};
use super::state::{HELD, SearchState, Turn, is_held};
use super::{TimedTask, slow_wire};

/// The rates that are tried for a skewed clock: twice as fast and half as fast.
const WRONG_RATES: [Option<Rate>; 2] = [Rate::permille(2_000), Rate::permille(500)];

/// Replaces the content of `turns` with the adversary's possible turns. Returns the next step of the ordinary schedule.
#[inline]
pub(super) fn turns(
    world: &Packed,
    task: &TimedTask,
    memo: &mut Memo,
    turns: &mut Vec<Turn>,
) -> Option<Step> {
    let next = turns_within(world, &task.bounds, memo, turns);
    if task.slows_a_wire {
        slow_wire::adapt(world, next, memo, turns);
    }
    next
}

#[inline]
pub(super) fn turns_within(
    world: &Packed,
    bounds: &Bounds,
    memo: &mut Memo,
    turns: &mut Vec<Turn>,
) -> Option<Step> {
    turns.clear();
    let next = world.ordinary_step();
    for &nth in &world.open {
        if !world.is(memo.system().commands[usize::from(nth)].0, PAUSED | DOWN) {
            turns.push(Turn::free(Action::Command(nth)));
        }
    }
    // Requests come before anything else, except for the last request if `any_time` is set.
    if turns.len() > usize::from(bounds.any_time) {
        turns.truncate(1);
        return next;
    }
    if world.awaits_end_of_fault()
        && next.is_none_or(|step| !world.budget.lets_fault_last(step.wait))
    {
        // Time stands still until every fault has ended.
        ends(world, None, memo, turns);
        faults(world, None, bounds, memo, turns);
        return next;
    }
    turns.extend(next.map(|step| Turn { step, cost: BudgetCost::Nothing }));
    // A crash that the search has armed strikes in the next step. One that a script has armed may never strike.
    if world.flags & ABOUT_TO_CRASH != 0 && !memo.starts_armed {
        turns.retain(|turn| Some(turn.step) == next);
        return next;
    }
    if let Some(next @ Step { wait, action: Action::Fire { .. } }) = next
        && memo.system().interleaves
    {
        let others =
            world.timers_due(wait).map(|action| Step { wait, action }).filter(|it| *it != next);
        turns.extend(others.map(|step| Turn { step, cost: BudgetCost::Nothing }));
    }
    if next.is_none() || !world.budget.is_over() {
        ends(world, next, memo, turns);
        if world.budget.has_faults() {
            faults(world, next, bounds, memo, turns);
        }
    }
    next
}

/// Adds a turn to the counters: a restart at index 0, and each event at its verb's index plus 1.
#[inline]
pub(super) fn count(counts: &mut [u64], turn: &Turn, effect: Option<u32>, memo: &Memo) {
    let Some(effect) = effect else { return };
    counts[0] += u64::from(matches!(turn.step.action, Action::Restart(_)));
    memo.effect(effect).verbs.iter().for_each(|verb| counts[usize::from(*verb) + 1] += 1);
}

/// Adds the turns that end an active fault.
fn ends(world: &Packed, next: Option<Step>, memo: &Memo, turns: &mut Vec<Turn>) {
    if world.flags & (PAUSED | SKEWED | DOWN) != 0 {
        for id in world.node_ids() {
            let ends = [
                (PAUSED, Action::Resume(id)),
                (SKEWED, Action::Skew(id, Rate::TRUE)),
                (DOWN, Action::Restart(id)),
            ];
            let open = ends.into_iter().filter(|(flag, _)| world.is(id, *flag));
            open.for_each(|(_, end)| turns.push(Turn::free(end)));
        }
    }
    for &(from, to) in &world.cuts {
        let matters = match next {
            None => true,
            Some(_) if memo.is_fifo(from, to) => {
                world.flights.iter().any(|it| (it.from, it.to) == (from, to))
            }
            Some(step) => {
                matches!(step.action, Action::Deliver(at) if (at.from, at.to) == (from, to))
            }
        };
        if matters {
            turns.push(Turn::free(Action::Heal(from, to)));
        }
    }
    if world.flights.iter().any(|flight| is_held(flight.remaining)) {
        let held = world.deliverable().filter(|(_, flight)| is_held(flight.remaining));
        turns.extend(held.map(|(at, _)| Turn::free(Action::Deliver(at))));
    }
}

fn faults(
    world: &Packed,
    next: Option<Step>,
    bounds: &Bounds,
    memo: &mut Memo,
    turns: &mut Vec<Turn>,
) {
    let allows = |fault| world.budget.allows(BudgetCost::Fault(fault), 1);
    let mut offer = |fault, action| {
        if allows(fault) {
            turns.push(Turn { step: Step::now(action), cost: BudgetCost::Fault(fault) });
        }
    };
    let may_suffer = |node: &NodeId| bounds.may_suffer(*node) && !world.is(*node, DOWN);
    let stepping = match next.map(|step| step.action) {
        Some(Action::Deliver(at)) => {
            let is_fifo = memo.is_fifo(at.from, at.to);
            if !world.is_lost(at) {
                if at.from != at.to {
                    offer(Fault::Cut, Action::Cut(at.from, at.to));
                }
                offer(Fault::Drop, Action::Drop(at));
                if !is_fifo {
                    offer(Fault::Duplicate, Action::Duplicate(at));
                }
            }
            if !is_fifo {
                offer(Fault::Delay, Action::Delay(at, HELD));
            }
            Some(at.to)
        }
        Some(Action::Fire { node, .. }) => Some(node),
        _ => None,
    };
    if let (Some(step), Some(node)) = (next, stepping.filter(may_suffer)) {
        offer(Fault::Pause, Action::Pause(node));
        if allows(Fault::Crash)
            && world.budget.lets_fault_last(step.wait)
            && let Some(effect) =
                world.clone().take(&Turn { step, cost: BudgetCost::Nothing }, memo)
        {
            let effect = memo.effect(effect);
            // If the step writes nothing, a crash before its first message is equivalent to a crash before the step.
            for sends in u16::from(!effect.has_written)..effect.sends.len() as u16 {
                offer(Fault::Crash, Action::CrashSending { node, sends });
            }
            if effect.saves_after_sending {
                offer(Fault::Crash, Action::CrashSending { node, sends: Action::SAVING });
            }
        }
    }
    for node in world.node_ids().filter(|node| allows(Fault::Crash) && may_suffer(node)) {
        let unsynced = world.node_with_zeroed_timers(node, memo).disk.unsynced() as u16;
        (0..=unsynced).for_each(|keep| offer(Fault::Crash, Action::Crash { node, keep }));
    }
    if allows(Fault::Jump) || allows(Fault::Skew) {
        faults_of_clocks(&world.unpack(memo), bounds, turns);
    }
}

fn faults_of_clocks(state: &SearchState, bounds: &Bounds, turns: &mut Vec<Turn>) {
    for id in state.world.node_ids().filter(|id| bounds.may_suffer(*id)) {
        let jump = BudgetCost::Fault(Fault::Jump);
        if state.budget.allows(jump, 1) {
            let step = |by| Step::now(Action::Jump(id, Jump::Forward(by)));
            let mut waits: Vec<Span> = wall_clock_waits(state, id).collect();
            for date in dates(state, id) {
                if !waits.contains(&date) {
                    waits.push(date);
                }
            }
            turns.extend(waits.into_iter().map(|by| Turn { step: step(by), cost: jump }));
        }
        let skew = BudgetCost::Fault(Fault::Skew);
        let is_true = state.world.node(id).is_some_and(|node| node.rate == Rate::TRUE);
        if is_true && state.budget.allows(skew, 1) {
            let step = |rate| Step::now(Action::Skew(id, rate));
            let rates = WRONG_RATES.into_iter().flatten();
            turns.extend(rates.map(|rate| Turn { step: step(rate), cost: skew }));
        }
    }
}

/// Lists the remaining times of a node's wall-clock timers that are not due yet, by the node's own clock.
fn wall_clock_waits(state: &SearchState, id: NodeId) -> impl Iterator<Item = Span> {
    let protocol = state.world.protocol();
    let process = state.world.node(id).and_then(|node| node.life.process());
    let timers = process.into_iter().flat_map(|process| process.timers.iter());
    let by_wall = timers.filter(move |(timer, _)| protocol.clock(id, timer) == Clock::Wall);
    by_wall.map(|(_, left)| left.local()).filter(|left| !left.is_zero())
}

/// Lists the remaining times of the dates that are compared with a node's clock. These are the dates on its own disk
/// or, if it has none but sends timestamps, the dates on the other nodes' disks.
fn dates(state: &SearchState, id: NodeId) -> Vec<Span> {
    let mut dates = Vec::new();
    let Some(disk) = state.world.node(id).map(|node| node.disk.read()) else { return dates };
    // Try a clock jump on a copy of the disk. The copy changes only if it stores dates or a clock offset.
    let mut jumped = disk.clone();
    jumped.set_clock(Jump::Forward(HELD));
    if jumped != *disk {
        let compared = state.world.nodes().filter(|(other, _)| *other == id || !disk.is_dated());
        for (_, node) in compared {
            node.disk.read().clone().each_date(&mut |left| dates.push(left.local()));
        }
    }
    dates.retain(|left| !left.is_zero());
    dates
}
