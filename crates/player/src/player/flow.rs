//! The timing of playback, which affects how a run's steps are shown but never changes them.
//!
//! The run stays at a step while the stage animates the next [`Leg`]: a wait, or the flight of
//! messages that travel together. The leg's steps are taken only when the animation ends, so a
//! fault applies to the state that the user sees.

use faultline_arenas::card::{Item, Machine};
use faultline_arenas::simulation::Simulation;
use faultline_engine::catalog::Setup;
use faultline_engine::{BranchId, Timeline};
use faultline_kernel::{Action, InFlight, NodeId, Span};
use faultline_pictures::key_moments::KeyMoment;

use super::pace::SHORTEST_MS;

/// The shortest wait that visibly changes a timer's ring.
pub(crate) const NOTICED: Span = Span::ms(20);
/// The maximum gap between the arrivals of messages that are animated together.
const TOGETHER: Span = Span::ms(100);
/// The maximum number of steps in a leg, unless the pacing needs more.
const MOST_STEPS: usize = 64;
/// The playback time of a lease that expires, whatever its simulated length.
const LEASE_MS: f64 = 4_400.0;
/// The factor by which a cluster's waits are slowed. It is constant so that timers count down evenly.
const CLUSTER_SLOWER: f64 = 9.0;
const LONGEST_WAIT_MS: f64 = 5_000.0;
/// A cluster's messages are animated faster after this many consecutive [`Leg`]s with no noticeable wait.
/// This happens during log repair, for example.
const CALM_LEGS: u32 = 8;

/// The duration of the leg after a key moment, whose sentence stays until the next key moment.
const KEY_MOMENT_MS: f64 = 1_000.0;
const NEWS_MS: f64 = 500.0;
const ROUTINE_MS: f64 = 320.0;

/// One animated stretch of playback, which covers one or more steps after the current step.
#[derive(Clone, Debug, PartialEq)]
pub struct Leg {
    pub(crate) steps: usize,
    /// The simulated time until the leg's first step. `wait` is the time until its last step.
    first_wait: Span,
    pub(crate) wait: Span,
    /// The message that the leg's first step delivers, if any. A script may deliver it before it is due.
    pub(crate) first: Option<InFlight>,
    /// Whether the leg skips over repeated steps, and so ends at the first step that is not a repeat.
    pub(crate) is_hurried: bool,
    /// The leg's duration at normal speed.
    pub(crate) ms: f64,
    /// The fraction that was complete at the wall-clock time `since_ms`. `tempo` is the speed since then.
    done: f64,
    since_ms: f64,
    pub(crate) tempo: f64,
}

/// A slowdown of playback while the user chooses a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hold {
    /// The mouse is near an envelope.
    Near,
    Slow,
    /// Playback stops, because the chosen envelope would otherwise arrive.
    Stop,
}

/// The kind of pace, which decides how long a leg takes.
#[derive(Clone, Copy)]
pub(crate) enum Pacing {
    /// Step by step, with time to read what matters.
    Watched,
    /// For an endless cluster, with the duration of a message's flight in milliseconds.
    Live(f64),
    /// `steps` steps take `ms` in total. Showing a lease expire can take additional time.
    Timed { steps: usize, ms: f64 },
}

/// The planner of legs. It remembers the leases and the waits that it has seen.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Pacer {
    /// The leases seen under `setup`, each with the longest remaining time observed.
    leases: Vec<Lease>,
    setup: Option<Setup>,
    legs_since_wait: u32,
    /// The step at which the last leg began.
    position: usize,
}

#[derive(Clone, PartialEq)]
struct Lease {
    node: NodeId,
    /// The name of the lease's timer; empty for a lease that was read from a card.
    name: String,
    left: Span,
    /// The cached result of `runs_out`, keyed by expiry time, branch and branch length.
    outlook: Option<((Span, BranchId, usize), Option<bool>)>,
}

impl Leg {
    /// Groups between `least` and `most` of the next steps into a leg.
    fn of(run: &Timeline, least: usize, most: usize) -> Leg {
        let flights = run.world().world().network().flights();
        let mut flying: Vec<_> = flights.map(|(at, flight)| (at, flight.remaining)).collect();
        let wait = run.next_in().unwrap_or_default();
        let mut leg = Leg {
            steps: 1,
            first_wait: wait,
            wait,
            first: None,
            is_hurried: false,
            ms: 0.0,
            done: 0.0,
            since_ms: 0.0,
            tempo: 0.0,
        };
        let mut is_together = true;
        for (nth, step) in run.steps_ahead().take(most).enumerate() {
            let wait = if nth == 0 { step.wait } else { leg.wait + step.wait };
            let message = if let Action::Deliver(at) = step.action { Some(at) } else { None };
            if nth == 0 {
                leg.first_wait = wait;
                leg.first = message;
            }
            let arrives = |(at, left): &(InFlight, Span)| {
                message.is_some_and(|it| (it.from, it.to) == (at.from, at.to)) && *left <= wait
            };
            let old = flying.iter().position(arrives).map(|at| flying.remove(at));
            is_together &= old.is_some() && wait <= leg.first_wait + TOGETHER;
            if nth >= least && !is_together {
                break;
            }
            leg.steps = nth + 1;
            leg.wait = wait;
        }
        leg
    }

    /// Makes a leg that takes `ms`, however long its step waits.
    pub(crate) fn lasting(run: &Timeline, ms: f64) -> Leg {
        Leg { ms, ..Leg::of(run, 1, 1) }
    }

    /// Returns the fraction of the leg that is complete at the wall-clock time `now_ms`.
    pub(crate) fn share(&self, now_ms: f64) -> f64 {
        (self.done + (now_ms - self.since_ms) * self.tempo / self.ms).clamp(0.0, 1.0)
    }

    /// Returns the simulated time that has passed since the current step.
    pub fn passed(&self, now_ms: f64) -> Span {
        Span::us((self.wait.as_us() as f64 * self.share(now_ms)) as u64)
    }

    /// Returns the simulated wait before a fault that is injected now. A very short wait, as during a message's flight,
    /// becomes zero, so that the fault directly follows the step that prompted it.
    pub(crate) fn wait_for_fault(&self, now_ms: f64) -> Span {
        let passed = Span::ms(self.passed(now_ms).min(self.first_wait).as_ms());
        if passed < NOTICED { Span::ZERO } else { passed }
    }

    /// Returns the milliseconds from the leg's last change of speed to its end, or `None` while it is paused.
    pub fn left_ms(&self) -> Option<u32> {
        (self.tempo > 0.0).then(|| ((1.0 - self.done) * self.ms / self.tempo) as u32)
    }

    /// Returns the simulated seconds per real second.
    pub fn rate(&self) -> f64 {
        self.wait.as_s() * 1000.0 * self.tempo / self.ms
    }

    pub(crate) fn set_tempo(&mut self, tempo: f64, now_ms: f64) {
        if tempo != self.tempo {
            self.done = self.share(now_ms);
            self.since_ms = now_ms;
            self.tempo = tempo;
        }
    }
}

impl Pacer {
    /// Plans the next leg, with at most `most` steps.
    pub(crate) fn leg(&mut self, run: &Timeline, pacing: Pacing, most: usize) -> Leg {
        let (repeats, shortest) = (run.index().repeats(run.position()), f64::from(SHORTEST_MS));
        let lease = self.expiring_lease(run, repeats);
        let least = match pacing {
            Pacing::Watched => repeats / 2,
            Pacing::Live(_) => 1,
            Pacing::Timed { steps, ms } => (steps as f64 * shortest / ms).ceil() as usize,
        };
        let most = most.clamp(1, MOST_STEPS.max(least));
        let mut leg = Leg::of(run, least.clamp(1, most), most);
        // Shorten the leg so that a lease visibly counts down, even during repeated steps.
        while leg.steps > 1 && lease.is_some_and(|whole| leg.wait.as_us() > whole.as_us() / 8) {
            leg = Leg::of(run, leg.steps / 2, leg.steps / 2);
        }
        self.legs_since_wait = if leg.wait < NOTICED { self.legs_since_wait + 1 } else { 0 };
        let waited = 90.0 * f64::from((leg.wait.as_ms() + 1).ilog2().min(16));
        let taken = std::mem::replace(&mut self.position, run.position()) + 1..=run.position();
        let is_at_key_moment = matches!(pacing, Pacing::Watched)
            && taken.rev().take(MOST_STEPS).any(|step| KeyMoment::at(run, step).is_some());
        let usual = match pacing {
            Pacing::Watched if is_at_key_moment => KEY_MOMENT_MS.max(waited),
            Pacing::Watched if repeats > 0 => shortest,
            Pacing::Watched => if run.is_at_news() { NEWS_MS } else { ROUTINE_MS }.max(waited),
            Pacing::Live(flight) => {
                let hurry = f64::from(self.legs_since_wait.max(CALM_LEGS)) / f64::from(CALM_LEGS);
                let flight = if leg.first.is_some() { flight / hurry } else { 0.0 };
                flight.max((leg.wait.as_s() * 1000.0 * CLUSTER_SLOWER).min(LONGEST_WAIT_MS))
            }
            Pacing::Timed { steps, ms } => ms * leg.steps as f64 / steps as f64,
        };
        let drained =
            lease.map_or(0.0, |whole| LEASE_MS * (leg.wait.as_s() / whole.as_s()).min(1.0));
        // An expiring lease sets the pace of the waits within it, so that it counts down evenly.
        let is_even = drained >= 2.0 * shortest && leg.first.is_none() && !is_at_key_moment;
        leg.ms = if is_even { drained } else { usual.max(drained).max(shortest) };
        leg.is_hurried = matches!(pacing, Pacing::Watched) && least > 1;
        leg
    }

    /// Returns the full length of the shortest lease that is running out.
    fn expiring_lease(&mut self, run: &Timeline, repeats: usize) -> Option<Span> {
        if self.setup.as_ref() != Some(run.setup()) {
            self.setup = Some(run.setup().clone());
            self.leases = Vec::new();
        }
        let whole = |lease: Lease| {
            let at = self.leases.iter().position(|known| known.is(&lease)).unwrap_or_else(|| {
                self.leases.push(lease.clone());
                self.leases.len() - 1
            });
            let whole = lease.left.max(self.leases[at].left);
            self.leases[at].left = whole;
            // If the recorded steps do not decide it, assume that the lease expires, unless it has
            // been renewed for a long time.
            let asked = (run.now() + lease.left, run.current(), run.len());
            let known = &mut self.leases[at].outlook;
            known.take_if(|(question, _)| *question != asked);
            known
                .get_or_insert_with(|| (asked, lease.runs_out(run, whole)))
                .1
                .unwrap_or(repeats < 4 * MOST_STEPS)
                .then_some(whole)
        };
        leases(run.world()).into_iter().filter_map(whole).min()
    }
}

impl Lease {
    fn is(&self, other: &Lease) -> bool {
        (self.node, &self.name) == (other.node, &other.name)
    }

    /// Returns whether the lease expires without being renewed or released, or `None` if the
    /// recorded steps end too early to tell.
    fn runs_out(&self, run: &Timeline, whole: Span) -> Option<bool> {
        let end = run.now() + self.left;
        let step = run.index().first_after(end.minus(Span::us(1))) - 1;
        let most = end.minus(run.index().time(step)) + Span::us(whole.as_us() / 16);
        let goes_on = |later: &Lease| later.is(self) && later.left <= most;
        let is_still_there = || leases(&run.branch().world(step)).iter().any(goes_on);
        match step < run.len() {
            true => Some(is_still_there()),
            false => (step > run.position() && !is_still_there()).then_some(false),
        }
    }
}

/// Lists the active leases: timers that end a lease, and items on cards that show a remaining time.
fn leases(world: &Simulation) -> Vec<Lease> {
    let mut all = Vec::new();
    for (node, machine) in (0..).map(NodeId).zip(world.machines()) {
        let timers = world.timers(node).into_iter().filter(|timer| timer.ends_lease);
        all.extend(timers.map(|timer| Lease {
            node,
            name: timer.name,
            left: timer.remaining,
            outlook: None,
        }));
        // Skip replicas: building a card would copy the whole log, and their leases are timers anyway.
        let card = (machine != Machine::Replica).then(|| world.card(node)).flatten();
        for item in card.into_iter().flat_map(|card| card.memory.into_iter().chain(card.disk)) {
            let left = match item {
                Item::Lock(lock) => lock.left,
                Item::Slip(slip) => slip.left,
                _ => None,
            };
            all.extend(left.map(|left| Lease { node, name: String::new(), left, outlook: None }));
        }
    }
    all.retain(|lease| !lease.left.is_zero());
    all
}
