//! Random runs with many faults. They prove nothing, but reach states that are too deep for an exhaustive search.
//!
//! Each run draws its own configuration (Groce and others, "Swarm Testing", 2012): which kinds of fault occur, how
//! often, and for how long. Most faults are injected near a step with an event or a write, not between heartbeats.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use faultline_arenas::Role;
use faultline_checker::parallel;
use faultline_kernel::{Action, Fingerprint, NodeId};
use rand::RngExt;
use rand_pcg::Pcg32;

use super::bounds::{Bounds, BudgetCost, Fault};
use super::packed::{Memo, Packed};
use super::route::Route;
use super::state::Turn;
use super::{Found, Question, TimedTask, timed};
use crate::run::timeline::Timeline;

/// The maximum number of steps in a run.
const LONGEST: u32 = 800;
/// The number of consecutive steps without an event or a write after which a run ends.
const MOST_IDLE_STEPS: u32 = 200;
/// The work of each thread in one call of `go_on`, in cached steps.
const SLICE: u64 = 50_000;
/// The size at which a thread's cache is cleared. That costs little, since random runs seldom share their later states.
const MOST_BYTES: u64 = 128 << 20;

impl Bounds {
    /// Returns bounds for random runs: at most `faults` faults of processes, links and messages, and the last request
    /// at any moment.
    pub fn random(faults: u8) -> Bounds {
        Bounds { under_way: 60, any_time: true, ..Bounds::timed(faults) }
    }
}

/// A batch of random runs in progress. The result depends on the seed, but not on the number of threads.
pub struct RandomRuns {
    task: TimedTask,
    seed: u64,
    runs: u64,
    begun: AtomicU64,
    most_bytes: usize,
    threads: Vec<Thread>,
}

struct Thread {
    memo: Memo,
    steps: u64,
    /// The number of a run that breaks a law, and that run.
    found: Option<(u64, Route)>,
}

impl RandomRuns {
    /// The default for the maximum number of faults in a run.
    pub const FAULTS: u8 = 8;

    /// Prepares `runs` runs within the timed bounds of `question`, from where [`explore`](super::explore) would begin.
    pub fn new(from: &Timeline, question: &Question, runs: u64, seed: u64) -> RandomRuns {
        let (task, threads) =
            (TimedTask::new(from, &question.with_gap_law(from)), question.threads.max(1));
        let most_bytes = MOST_BYTES.min(question.limits.bytes / threads as u64) as usize;
        let thread = |_| Thread { memo: Memo::new(&task), steps: 0, found: None };
        let threads = (0..threads).map(thread).collect();
        RandomRuns { task, seed, runs, begun: 0.into(), most_bytes, threads }
    }

    /// Makes some more runs. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        let RandomRuns { task, seed, runs, begun, most_bytes, threads } = self;
        parallel::for_each(threads.len(), threads.iter_mut(), |Thread { memo, steps, found }| {
            let until = memo.effort + SLICE;
            while memo.effort < until && found.is_none() {
                let next = begun.try_update(Relaxed, Relaxed, |it| (it < *runs).then(|| it + 1));
                let Ok(nth) = next else { return };
                if memo.bytes() > *most_bytes {
                    memo.forget(task);
                }
                let rng = Pcg32::new(Fingerprint::of(&(*seed, nth)).0 as u64, 5);
                let (route, is_broken) = FaultProfile::draw(rng, &task.bounds).run(task, memo);
                *steps += u64::from(route.length);
                *found = is_broken.then_some((nth, route));
            }
        });
        self.first_breach().is_none() && self.done() < self.runs
    }

    fn first_breach(&self) -> Option<&(u64, Route)> {
        self.threads.iter().filter_map(|it| it.found.as_ref()).min_by_key(|(nth, _)| *nth)
    }

    /// Counts the runs so far, up to the first that breaks a law.
    pub fn done(&self) -> u64 {
        self.first_breach().map_or(self.begun.load(Relaxed), |(nth, _)| nth + 1)
    }

    /// Counts the steps of all runs.
    pub fn steps(&self) -> u64 {
        self.threads.iter().map(|it| it.steps).sum()
    }

    /// Returns the first run that breaks a law. The run is not minimised, so it may contain unnecessary faults.
    pub fn found(&self) -> Option<Found> {
        self.first_breach().map(|(_, route)| route.replay(&self.task))
    }
}

/// The randomly drawn fault configuration of one run.
struct FaultProfile {
    rng: Pcg32,
    /// A bit set of the kinds of fault that are enabled.
    kinds: u8,
    spares_gateways: bool,
    /// A bit set of the events near which faults are injected. The highest bit stands for any disk write.
    targets: u64,
    // In the next three fields, a value of `n` means a probability of 1/n at each step.
    near_target: u32,
    elsewhere: u32,
    end: u32,
}

impl FaultProfile {
    fn draw(mut rng: Pcg32, bounds: &Bounds) -> FaultProfile {
        let allowed: Vec<Fault> = bounds.faults.kinds().collect();
        let one = allowed.get(rng.random_range(0..allowed.len().max(1) as u32) as usize);
        FaultProfile {
            kinds: rng.random::<u8>() & rng.random::<u8>() | one.map_or(0, |it| 1 << *it as u8),
            spares_gateways: rng.random_ratio(3, 4),
            targets: rng.random::<u64>() & (rng.random::<u64>() | rng.random::<u64>()),
            near_target: 1 << rng.random_range(1..4u8),
            elsewhere: 1 << rng.random_range(4..10u8),
            end: 1 << rng.random_range(1..8u8),
            rng,
        }
    }

    fn one_in(&mut self, chances: u32) -> bool {
        self.rng.random::<u32>().is_multiple_of(chances)
    }

    /// Plays one run. Returns it, and whether it breaks a law in its last step.
    fn run(mut self, task: &TimedTask, memo: &mut Memo) -> (Route, bool) {
        let mut world = Packed::of(&task.start, memo);
        let (mut next, mut route, mut turns) = (world.clone(), Route::default(), Vec::new());
        let (mut target, mut aims_until, mut news_at) = (None, 0, 0);
        while !world.is_broken(memo) {
            let is_crowded = world.flights.len() > task.bounds.under_way.into();
            if route.length >= LONGEST.min(news_at + MOST_IDLE_STEPS) || is_crowded {
                return (route, false);
            }
            let must_ask = world.open.len() > usize::from(task.bounds.any_time);
            let step = world.ordinary_step();
            let ordinary = step.map(|step| Turn { step, cost: BudgetCost::Nothing });
            next.copy_from(&world);
            let effect = ordinary.and_then(|turn| next.take(&turn, memo));
            if let Some(effect) = effect.map(|it| memo.effect(it))
                && (effect.has_written || effect.has_events)
            {
                news_at = route.length;
                let bits = effect.verbs.iter().map(|verb| verb % 63);
                if bits
                    .chain(effect.has_written.then_some(63))
                    .any(|it| self.targets >> it & 1 == 1)
                {
                    target = step.and_then(|it| node(it.action));
                    aims_until = news_at + 3;
                }
            }
            let aims = route.length < aims_until && self.one_in(self.near_target);
            let strikes = aims || self.one_in(self.elsewhere);
            let ends = must_ask || ordinary.is_none() || self.one_in(self.end);
            turns.clear();
            if strikes || ends {
                timed::turns(&world, task, memo, &mut turns);
            }
            turns.retain(|turn| match turn.cost {
                BudgetCost::Fault(fault) => {
                    let target = if aims { target } else { None };
                    strikes && self.allows(fault, turn.step.action, target, memo)
                }
                BudgetCost::Nothing | BudgetCost::Timer => ends && Some(*turn) != ordinary,
            });
            let turn = if turns.is_empty() {
                let Some(turn) = ordinary else { return (route, false) };
                std::mem::swap(&mut world, &mut next);
                turn
            } else {
                let turn = turns[self.rng.random_range(0..turns.len() as u32) as usize];
                world.take(&turn, memo);
                turn
            };
            route.push(turn, step);
        }
        (route, true)
    }

    /// Tells whether this run's configuration allows a fault. If there is a `target`, only that node may crash.
    fn allows(&self, fault: Fault, action: Action, target: Option<NodeId>, memo: &Memo) -> bool {
        let is_gateway = |id: NodeId| memo.system().members[id.index()].role == Role::Gateway;
        self.kinds >> fault as u8 & 1 == 1
            && !(self.spares_gateways && node(action).is_some_and(is_gateway))
            && (fault != Fault::Crash || target.is_none() || target == node(action))
    }
}

/// Returns the node that an action happens to.
fn node(action: Action) -> Option<NodeId> {
    match action {
        Action::Deliver(at) => Some(at.to),
        Action::Fire { node, .. }
        | Action::Crash { node, .. }
        | Action::CrashSending { node, .. }
        | Action::Pause(node) => Some(node),
        _ => None,
    }
}
