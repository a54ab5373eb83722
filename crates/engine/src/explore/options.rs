//! The assumption that every fault ends in time.
//!
//! No protocol settles a payment while its bank stays down, or after its customer has given up. If every fault ends
//! before the customer's last retry, settlement can be checked under all kinds of fault, on all nodes.
//!
//! [`Bounds::within`] is then a deadline. The search does not advance to the deadline while a fault is active, and
//! never treats a run with an active fault as ended.

use faultline_arenas::Role;
use faultline_arenas::actor::{World, score};
use faultline_arenas::ledger::{Law, Settlement};
use faultline_kernel::{Action, Rng, Span, Step};

use super::state::{has_fault_to_end, is_held};
use super::{Bounds, Fault};
use crate::run::news::is_fault_or_repair;
use crate::run::timeline::Timeline;

/// The number of steps of an outage after which a customer who still retries is assumed to retry for ever.
const OUTAGE_STEPS: usize = 500;

/// Options of a timed search, in addition to its [`Question`](super::Question). An asynchronous search ignores them,
/// because it has no clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SearchOptions {
    /// Whether every fault ends before the [deadline](SearchOptions::deadline). Otherwise a fault may last for ever.
    pub faults_end: bool,
}

impl SearchOptions {
    /// The default options with [`SearchOptions::faults_end`].
    pub const FAULTS_END: SearchOptions = SearchOptions { faults_end: true };

    /// Returns the time, counted from `from`, before which every fault must end, or `None` if faults need not end. This
    /// is [`Bounds::within`], or the time until the customer's last retry if that is shorter. The latter is halved if
    /// clocks may be skewed.
    pub fn deadline(self, from: &Timeline, bounds: &Bounds) -> Option<Span> {
        // The search lets a skewed clock run twice as fast.
        let speed = if bounds.faults.of(Fault::Skew) > 0 { 2 } else { 1 };
        self.faults_end.then(|| match last_retry(from.world_to_search()) {
            Some(retry) => bounds.within.min(Span::us(retry.as_us() / speed)),
            None => bounds.within,
        })
    }
}

/// Measures the time until a customer's last retry, by crashing all other nodes. Returns `None` if no customer gives
/// up, or if giving up breaks no law, as when nothing has been paid yet.
fn last_retry(mut world: World) -> Option<Span> {
    let mut outage = Vec::new();
    for (node, member) in world.node_ids().zip(&world.protocol().members) {
        match member.role {
            Role::Gateway => outage.extend([Action::Restart(node), Action::Resume(node)]),
            _ => outage.push(Action::Crash { node, keep: 0 }),
        }
    }
    let commands = (0..).take(world.protocol().commands.len());
    outage.extend(commands.filter(|nth| !world.was_given(*nth)).map(Action::Command));
    for action in outage {
        // A node that is in this state already refuses the action.
        let _ = world.apply(&Step::now(action), &mut Rng::Least);
    }
    let mut now = Span::ZERO;
    let mut last_sends = vec![Span::ZERO; world.nodes().count()];
    for _ in 0..OUTAGE_STEPS {
        let step = world.ordinary_step()?;
        let outcome = world.apply(&step, &mut Rng::Least).ok()?;
        now = now + step.wait;
        let Some((customer, _)) = outcome.before else { continue };
        let score = score(&world);
        if score.books.payments.iter().any(|payment| payment.settlement == Settlement::GivenUp) {
            let is_broken = |law: &Law| law.is_of_the_end && law.is_broken(&score, || false);
            return world
                .protocol()
                .laws
                .iter()
                .any(is_broken)
                .then_some(last_sends[customer.index()]);
        }
        if !outcome.sent.is_empty() {
            last_sends[customer.index()] = now;
        }
    }
    None
}

/// Tells whether a run that breaks `law` at the step `breach` does so without a fault that outlasts `deadline`.
pub(super) fn keeps_deadline(run: &Timeline, law: Law, breach: usize, deadline: Span) -> bool {
    let time = |step| run.index().time(step);
    if time(breach) < deadline && law.is_broken(&run.branch().world(breach).score(), || false) {
        return true;
    }
    let is_in_time = |step, action| match action {
        Action::Delay(_, by) if !is_held(by) => time(step) + by < deadline,
        _ => {
            time(step) < deadline
                || !(is_fault_or_repair(action) || run.index().crashed_in(step).is_some())
        }
    };
    let last = (0..=run.len()).rfind(|step| time(*step) < deadline).unwrap_or(0);
    (1..).zip(run.branch().log()).all(|(step, entry)| is_in_time(step, entry.step.action))
        && !has_fault_to_end(run.branch().world(last).world())
}
