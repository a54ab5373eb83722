//! The adversary's choices about a slow wire, which makes every message on one link late.
//!
//! A delay of one message is not enough against a node that retries: the retry arrives in time. A cut is not enough
//! either, because it loses what it stops. A slow wire holds back all attempts, and delivers them later.
//!
//! The search does not guess the delay. It begins with [`HELD`], so that everything else happens first. At any later
//! wait it may decide that the first late message arrives now, and that fixes the delay of all of them. The wire gets
//! fast again before any message that it would hold back, and at the latest when the period for faults ends.
//!
//! # What keeps the search small
//! - A slow wire is the only fault of its run.
//! - Copies of a message that is held back do not make a new state, so a node that only retries repeats its states.
//!   The search then depends on its order, and so it runs on one thread.
//! - A wire holds back at most [`MOST_HELD`] different messages.
//! - Hours of retries would make each moment a choice, with all copies to deliver after it. So beyond that many
//!   messages, the adversary chooses only when their number has doubled, or before a message that is no copy.
//!
//! A FIFO link is never slowed down, for the reason for which none of its messages is [delayed](super::timed).

use faultline_arenas::actor::World;
use faultline_arenas::ledger::Law;
use faultline_kernel::{Action, InFlight, Protocol, Rng, Span, Step};

use super::Found;
use super::bounds::{Bounds, BudgetCost, Fault, Way};
use super::packed::{Memo, Packed};
use super::state::{HELD, Turn, is_held};
use crate::run::slow::Slow;

/// The most messages that a wire holds back, not counting copies.
const MOST_HELD: usize = 12;

impl Bounds {
    /// Lists those of `laws` that a search also checks under a slow wire, which counts as a delay.
    ///
    /// A slow wire stops all progress while it lasts, as a cut does. So liveness is checked under both or neither.
    pub(crate) fn judged_under_slow_wire(&self, laws: &[Law]) -> Vec<Law> {
        let allows = |fault| self.budget().allows(BudgetCost::Fault(fault), 1);
        let is_judged = |law: &Law| !law.is_of_the_end || allows(Fault::Cut);
        let judged = Vec::from_iter(laws.iter().copied().filter(is_judged));
        let is_tried = matches!(self.way, Way::Timed { .. })
            && allows(Fault::Delay)
            && judged != [Law::EVERY_LINE_IS_SIMULATED];
        if is_tried { judged } else { Vec::new() }
    }
}

impl Found {
    pub(crate) fn slows_a_wire(&self) -> bool {
        self.steps.iter().any(|step| Slow::of(step.action).is_some())
    }
}

/// Changes the `turns` of a search that allows one delay, so that the delay is a slow wire. `next` is the next step of
/// the ordinary schedule.
pub(super) fn adapt(world: &Packed, next: Option<Step>, memo: &mut Memo, turns: &mut Vec<Turn>) {
    let Some(wire) = world.slow else {
        return turns.retain_mut(|turn| {
            let Action::Delay(InFlight { from, to, .. }, by) = turn.step.action else {
                return true;
            };
            let wire = Slow { from, to, by };
            turn.step.action = wire.action();
            // A message that the script before the search has delayed would not be late by the same time.
            from != to
                && world.flights_on(wire).all(|flight| flight.remaining <= latency(wire, memo))
        });
    };
    // The late messages arrive in their order, so none of them is delivered alone.
    turns.retain(|turn| {
        Some(turn.step) == next
            || !matches!(turn.step.action, Action::Deliver(at) if wire.carries(at))
    });
    let time = world.budget.time();
    let wait = next.map_or(time, |step| step.wait.min(time));
    let halfway = Span::us(wait.as_us() / 2);
    let (is_last_chance, count) = (wait == time, world.flights_on(wire).count());
    let is_skipped =
        wire.by == HELD && count > MOST_HELD && !count.is_power_of_two() && !is_last_chance;
    let sent = next.and_then(|step| sent_on(wire, step, world, memo));
    if sent.is_some() || is_last_chance && !wire.by.is_zero() {
        let must_end = is_last_chance
            || match wire.by {
                HELD => world.different_flights_on(wire) >= MOST_HELD,
                by => !world.budget.lets_fault_last(wait + by + latency(wire, memo)),
            };
        if must_end {
            turns.clear();
        }
        // A wire that has held back only one message is the delay of that message.
        let is_plain_delay = wire.by == HELD && count < 2;
        if !is_plain_delay && (must_end || !is_skipped || sent == Some(Sent::New)) {
            let action = Slow { by: Span::ZERO, ..wire }.action();
            let step = Step { wait: if is_last_chance { halfway } else { wait }, action };
            turns.push(Turn { step, cost: BudgetCost::Nothing });
        }
    }
    if !is_skipped {
        turns.extend(arrival(wire, halfway, world, memo));
    }
}

/// Returns the turn that fixes the wire's delay so that its first late message arrives after `wait`, if that is possible.
fn arrival(wire: Slow, wait: Span, world: &Packed, memo: &Memo) -> Option<Turn> {
    let mut held =
        world.flights_on(wire).map(|flight| flight.remaining).filter(|left| is_held(*left));
    let first = held.next()?;
    let by = (HELD + wait).minus(first);
    let last_arrival = (held.last().unwrap_or(first) + by).minus(HELD);
    // In the middle of a wait, the arrival ties with no other step.
    let is_possible = !wait.is_zero()
        && by > latency(wire, memo)
        && !is_held(by + latency(wire, memo))
        && world.budget.lets_fault_last(last_arrival);
    is_possible.then(|| Turn::free(Slow { by, ..wire }.action()))
}

fn latency(wire: Slow, memo: &Memo) -> Span {
    memo.system().link(wire.from, wire.to).latency.1
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sent {
    /// Only copies of messages that are on the wire.
    Copies,
    New,
}

/// Tells what `step` sends on the wire. Returns `None` if it sends nothing there, or the wire is fast again.
fn sent_on(wire: Slow, step: Step, world: &Packed, memo: &mut Memo) -> Option<Sent> {
    let (Action::Deliver(InFlight { to: node, .. }) | Action::Fire { node, .. }) = step.action
    else {
        return None;
    };
    if node != wire.from || wire.by.is_zero() {
        return None;
    }
    let effect = world.clone().take(&Turn { step, cost: BudgetCost::Nothing }, memo)?;
    let mut sent = memo.effect(effect).sends.iter().filter(|sent| sent.to == wire.to).peekable();
    sent.peek()?;
    Some(if sent.all(|sent| world.has_copy_of(sent)) { Sent::Copies } else { Sent::New })
}

/// A translator of the search's turns into the steps of a run, in which the wire has its final delay from the start, and
/// each message is delayed in a step of its own.
pub(super) struct SlowReplay {
    by: Span,
    /// The wire, while it is slow.
    wire: Option<Slow>,
}

impl SlowReplay {
    /// Prepares to translate a run that has these turns besides its ordinary ones.
    pub(super) fn of(detours: impl Iterator<Item = Turn>) -> SlowReplay {
        let delays = detours.filter_map(|turn| Some(Slow::of(turn.step.action)?.by));
        SlowReplay { by: delays.filter(|by| !by.is_zero()).min().unwrap_or(HELD), wire: None }
    }

    /// Lists the turns that stand for the search's `turn` in `world`.
    pub(super) fn translate(&mut self, turn: Turn, world: &World) -> Vec<Turn> {
        let (turn, fresh): (Turn, Vec<InFlight>) = match (Slow::of(turn.step.action), self.wire) {
            (Some(start @ Slow { by: HELD, .. }), _) => {
                let wire = *self.wire.insert(Slow { by: self.by, ..start });
                let flights = world.network().flights().map(|(at, _)| at);
                let turn = Turn { step: Step::now(wire.action()), ..turn };
                (turn, flights.filter(|at| wire.carries(*at)).collect())
            }
            (Some(Slow { by: Span::ZERO, .. }), _) => {
                self.wire = None;
                (turn, Vec::new())
            }
            (Some(_), _) => return Vec::new(),
            (None, Some(wire)) => {
                let outcome = world.clone().apply(&turn.step, &mut Rng::Least);
                let sent = outcome.into_iter().flat_map(|outcome| outcome.sent).map(|sent| sent.at);
                (turn, sent.filter(|at| wire.carries(*at)).collect())
            }
            (None, None) => (turn, Vec::new()),
        };
        // A delayed message goes to the back, and the next one takes its place.
        let delays = fresh.iter().map(|_| Turn::free(Action::Delay(fresh[0], self.by)));
        [turn].into_iter().chain(delays).collect()
    }

    /// Returns the step that makes the wire fast again, if it is still slow. No run is over while a slow wire disturbs it.
    pub(super) fn end(self) -> Option<Step> {
        self.wire.map(|wire| Step::now(Slow { by: Span::ZERO, ..wire }.action()))
    }
}
