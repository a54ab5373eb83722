//! The runs that one machine cannot tell from the user's.
//!
//! A machine knows only its inputs. Two runs look alike to it if it gets the same inputs, in the same order, at the
//! same times apart from ordinary latency. Its own faults count as inputs, so its clock is the same in both.
//!
//! The candidates are the user's run with its last fault taken away, replaced, or joined by another. Thousands of them
//! are played, so a `Probe` keeps no records, and only those that are offered become timelines. A search that finds
//! none proves nothing: other faults, or more of them, may look alike too.

pub(crate) mod ending;
pub(crate) mod facts;
mod inputs;
mod probe;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_arenas::Role;
use faultline_arenas::simulation::{Health, StepRecord};
use faultline_kernel::{Action, Delivery, NodeId, Protocol, Span};

use crate::run::partition::Partition;
use crate::{RunFault, Timeline};
use facts::{Difference, Facts, Rank};
use inputs::Inputs;
use probe::{Origin, Probe, Progress, Taken};

/// The number of runs that are offered besides the user's.
const MOST_OFFERED: usize = 2;
/// The number of latest steps at which faults are tried.
const MOST_MOMENTS: usize = 300;
/// The number of steps after which no earlier moment is tried, with the last fault and again without it.
const MOST_STEPS: usize = 40_000;
/// The time for which a machine is down if it restarts.
const SHORT_CRASH: Span = Span::s(1);

/// What was done to the user's run to get another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Change {
    TakenAway,
    Replaced,
    Joined,
}

/// A run that the machine cannot tell from the user's.
pub struct OtherRun {
    /// The run, at the step that corresponds to the user's. It goes on from there if it only ends differently.
    pub run: Timeline,
    pub change: Change,
    /// The step of the fault that the user's run lacks.
    pub(crate) fault: Option<usize>,
    /// The fact in which it differs most, or `None` if it only ends differently.
    pub(crate) difference: Option<Difference>,
    /// In a run that is ruled out, the machine's step that would have come before its latest one.
    pub(crate) missing: Option<StepRecord>,
}

/// The result of a search for runs that look alike.
pub struct Alike {
    /// The user's run at the step in question. It goes on to its end if the other run only ends differently.
    pub own: Timeline,
    pub machine: NodeId,
    pub others: Vec<OtherRun>,
    /// The step of the user's fault that the other runs vary.
    pub(crate) fault: Option<usize>,
    /// Whether a fault of the user was taken away or replaced.
    pub(crate) varies_a_fault: bool,
    /// The number of runs that were tried.
    pub tried: usize,
    /// The first step after which faults were tried.
    pub(crate) first_tried: usize,
    /// The probes of `others`, as far as these differ already.
    probes: Vec<Probe>,
}

/// A candidate that has come as far as the user's run.
struct Survivor {
    probe: Probe,
    /// The steps that it shares with its origin.
    shared: Rc<[Taken]>,
    change: Change,
    /// How hard its fault is to explain: a lost message has 0.
    oddity: usize,
    differences: Vec<Difference>,
}

impl Alike {
    /// Searches for the runs that `machine` cannot tell from `run` at its current step.
    pub fn find(run: &Timeline, machine: NodeId) -> Alike {
        let now = run.position();
        let mut faults = RunFault::all(run);
        faults.retain(|fault| fault.strikes <= now);
        // The machine's own crash or pause is part of what it has lived through.
        let varied = faults.iter().rfind(|fault| run.index().node(fault.step) != Some(machine));
        let mut alike = Alike {
            own: run.until(now),
            machine,
            others: Vec::new(),
            fault: varied.or(faults.last()).map(|fault| fault.step),
            varies_a_fault: varied.is_some(),
            tried: 0,
            first_tried: 0,
            probes: Vec::new(),
        };
        if run.world().health(machine).is_none_or(|health| health == Health::Down) {
            return alike;
        }
        let inputs = Inputs::of(run, machine);
        let facts = Facts::of_run(run);
        let mut best = Vec::new();
        for without in varied.map(Some).into_iter().chain([None]) {
            let origin = Rc::new(Origin::of(run, without));
            alike.vary(&origin, &inputs, &facts, &mut best);
        }
        best.sort_by_key(Survivor::merit);
        let is_weighty = best.first().is_some_and(|first| first.lead().rank() < Rank::Holder);
        // What the user's own later fault does to the money matters more than who holds a lock now.
        if !is_weighty && alike.end_differently(run, best.is_empty()) {
            return alike;
        }
        let mut shown: Vec<Difference> = Vec::new();
        for survivor in best {
            let lead = survivor.lead().clone();
            if alike.others.len() < MOST_OFFERED && !shown.iter().any(|known| known.is_like(&lead))
            {
                alike.others.push(OtherRun {
                    run: survivor.probe.timeline(&survivor.shared, &inputs),
                    change: survivor.change,
                    fault: (survivor.change != Change::TakenAway)
                        .then_some(survivor.shared.len() + 1),
                    difference: Some(lead),
                    missing: None,
                });
                shown.extend(survivor.differences);
                alike.probes.push(survivor.probe);
            }
        }
        alike
    }

    /// Finds the runs that were offered at the machine's previous step, and keeps those that its current step rules out.
    /// Returns `None` unless the current step is the machine's.
    pub fn ruled_out(run: &Timeline, machine: NodeId) -> Option<Alike> {
        let is_own = |step: &usize| run.index().node(*step) == Some(machine);
        let now = Some(run.position()).filter(is_own)?;
        let mut before = run.clone();
        before.seek((1..now).rfind(is_own)?);
        let mut alike = Alike::find(&before, machine);
        let inputs = Inputs::of(run, machine);
        let mut probes = std::mem::take(&mut alike.probes).into_iter();
        alike.others.retain_mut(|other| {
            let anew = || Probe::new(&Rc::new(Origin::of(&other.run, None)));
            let mut probe = probes.next().unwrap_or_else(anew);
            if probe.catch_up(&inputs) {
                return false;
            }
            other.missing = probe.early_input(&inputs);
            true
        });
        Some(alike)
    }

    /// Tells whether no fact differs yet, and the other run ends differently.
    pub fn differs_later(&self) -> bool {
        self.others.iter().any(|other| other.difference.is_none())
    }

    /// Tries every fault at the latest moments of `origin` at which it still looks like the user's run.
    fn vary(
        &mut self,
        origin: &Rc<Origin>,
        inputs: &Inputs,
        own: &Facts,
        best: &mut Vec<Survivor>,
    ) {
        let mut probe = Probe::new(origin);
        let (mut moments, mut taken) = (VecDeque::new(), Vec::new());
        let progress = loop {
            taken.append(&mut probe.taken);
            moments.push_back((taken.len(), probe.clone()));
            if moments.len() > MOST_MOMENTS {
                moments.pop_front();
            }
            match probe.step(inputs) {
                Progress::Stepped => {}
                progress => break progress,
            }
        };
        let mut keep = |probe: Probe, shared: &[Taken], change, oddity| {
            let differences = probe.facts().differences(own);
            if differences.is_empty() || !probe.has_all_faults() {
                return;
            }
            let survivor = Survivor { probe, shared: shared.into(), change, oddity, differences };
            match best.iter_mut().find(|known| known.lead().is_like(survivor.lead())) {
                Some(known) if known.merit() <= survivor.merit() => {}
                Some(known) => *known = survivor,
                None => best.push(survivor),
            }
        };
        if origin.lacks_a_fault {
            self.tried += 1;
            if progress == Progress::Arrived {
                keep(probe, &taken, Change::TakenAway, 0);
            }
        }
        let change = if origin.lacks_a_fault { Change::Replaced } else { Change::Joined };
        let (mut steps, mut first_tried) = (0, 0);
        for (after, moment) in moments.iter().rev() {
            if steps > MOST_STEPS {
                break;
            }
            first_tried = *after;
            let (last, next) = (after.checked_sub(1).map(|last| &taken[last]), taken.get(*after));
            for (oddity, actions, lasts) in faults(moment, inputs, last, next) {
                let mut probe = moment.clone();
                if probe.inject(&actions, lasts, inputs) {
                    let has_arrived = probe.catch_up(inputs);
                    self.tried += 1;
                    steps += probe.taken.len();
                    // A planned crash that has not struck yet is no fault so far.
                    if has_arrived && !probe.awaits_crash(&actions[0]) {
                        keep(probe, &taken[..*after], change, oddity);
                    }
                }
            }
        }
        self.first_tried = self.first_tried.max(first_tried);
    }
}

impl Survivor {
    /// Returns the fact in which it differs most.
    fn lead(&self) -> &Difference {
        &self.differences[0]
    }

    /// Returns a key that sorts the run to offer first: the weightiest fact, by the fewest and simplest faults.
    fn merit(&self) -> (Rank, Change, usize) {
        (self.lead().rank(), self.change, self.oddity)
    }
}

/// Lists the faults to try between the steps `last` and `next`, each with its oddity, actions and length.
///
/// A fault has the same effect at any moment between two steps that concern its victim, so only the first is tried.
fn faults(
    moment: &Probe,
    inputs: &Inputs,
    last: Option<&Taken>,
    next: Option<&Taken>,
) -> Vec<(usize, Vec<Action>, Option<Span>)> {
    let (simulation, mut faults) = (&moment.world, Vec::new());
    let world = simulation.world();
    let is_server = |node: &NodeId| simulation.role(*node) != Some(Role::Gateway);
    let may_crash = |node: &NodeId| is_server(node) && *node != inputs.machine;
    let left = inputs.time.minus(moment.now);
    for at in last.map_or(&[][..], |last| &last.sent) {
        faults.push((0, vec![Action::Drop(*at)], None));
        // On a connection, a delay also holds up the messages behind.
        if world.protocol().link(at.from, at.to).delivery == Delivery::Fifo {
            faults.push((4, vec![Action::Delay(*at, Span::s(left.as_ms() / 1_000 + 2))], None));
        }
    }
    let is_concerned = |node: &NodeId| last.is_none_or(|last| last.node == Some(*node));
    for node in world.node_ids().filter(is_concerned).filter(may_crash) {
        let crash = vec![Action::Crash { node, keep: 0 }];
        faults.extend((left > SHORT_CRASH).then(|| (5, crash.clone(), Some(SHORT_CRASH))));
        faults.push((1, crash, None));
    }
    if let Some(next) = next
        && let Some(node) = next.node.filter(may_crash)
    {
        let points = (0..next.sent.len() as u16).chain(next.saves_late.then_some(Action::SAVING));
        faults.extend(points.map(|sends| (2, vec![Action::CrashSending { node, sends }], None)));
    }
    let sender = last.and_then(|last| match last.entry.step.action {
        Action::Deliver(at) if last.node.is_some() => Some(at.from),
        _ => None,
    });
    let machines = simulation.machines();
    for node in world.node_ids().filter(|node| is_concerned(node) || sender == Some(*node)) {
        if is_server(&node) {
            let wall = Partition::around(node, &machines);
            faults.push((3, wall.cuts().map(|(from, to)| Action::Cut(from, to)).collect(), None));
        }
    }
    faults
}
