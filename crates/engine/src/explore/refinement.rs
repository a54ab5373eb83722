//! Checks that commit protocols refine Gray and Lamport's `TCommit`: every step either changes the banks' states as the
//! specification allows, or leaves them unchanged.

use std::sync::{Arc, Mutex};

use faultline_arenas::Role;
use faultline_arenas::actor::World;
use faultline_arenas::commit::TRANSFER;
use faultline_arenas::commit::database::{Database, Decision, Transaction};
use faultline_checker::specs::{ResourceManager, TCommit};
use faultline_checker::{Checker, Expectation, Model, Property};
use faultline_kernel::{Action, Fingerprint, NodeId, Rng, Step};

use super::adversary::Adversary;
use super::bounds::{Bounds, Fault, Faults, Way};
use super::packed::{Memo, Packed};
use super::state::{SearchState, Turn};
use super::{Question, TimedTask, at_the_start, timed};
use crate::catalog::{self, Setup};

type Settings = &'static [(&'static str, &'static str)];

/// A protocol, its settings, the bounds of the search, and whether `TCommit` is expected to allow every step.
type RefinementCase = (&'static str, Settings, fn() -> Bounds, bool);

/// The protocols whose banks prepare through `commit/database/`, with and without their mistakes.
const CASES: &[RefinementCase] = &[
    ("two-phase", &[], any_order, true),
    ("two-phase", &[], two_faults, true),
    ("two-phase", &[("presume", "nothing")], two_faults, true),
    ("two-phase", &[("presume", "commit")], two_faults, true),
    ("two-phase", &[("prepare-log", "lazy")], two_faults, false),
    ("two-phase", &[("decision-log", "lazy")], two_faults, false),
    ("two-phase", &[("in-doubt", "decide-alone")], two_faults, false),
    ("three-phase", &[], || two(Fault::Crash), true),
    ("three-phase", &[], || two(Fault::Cut), false),
    ("paxos-commit", &[], two_faults, true),
];

fn two(fault: Fault) -> Bounds {
    Bounds { faults: Faults::NONE.with(fault, 2), ..Bounds::timed(2) }
}

/// Returns the bounds of a timed search with one crash and one lost message.
fn two_faults() -> Bounds {
    let faults = Faults::NONE.with(Fault::Crash, 1).with(Fault::Drop, 1);
    Bounds { faults, ..Bounds::timed(2) }
}

/// Returns the bounds of an asynchronous search in which one timer may fire.
fn any_order() -> Bounds {
    Bounds::asynchronous(1)
}

/// A state of the search, paired with the corresponding state of the specification.
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    concrete: SearchState,
    /// The banks' states in each attempt at the transfer. Each start of the service is a new attempt, and these
    /// searches have at most two.
    attempts: [Vec<ResourceManager>; 2],
    /// Whether the specification allows the step that led to this state.
    is_allowed: bool,
}

#[derive(Clone)]
struct Refinement {
    search: Adversary,
    bounds: Bounds,
    memo: Arc<Mutex<Memo>>,
    specification: TCommit,
}

impl Model for Refinement {
    type State = State;
    type Action = Turn;

    fn initial_states(&self) -> Vec<State> {
        let working = vec![ResourceManager::Working; self.specification.managers];
        let attempts = [working.clone(), working];
        let initial = self.search.initial_states().into_iter();
        initial
            .map(|concrete| State { concrete, attempts: attempts.clone(), is_allowed: true })
            .collect()
    }

    fn actions(&self, state: &State, turns: &mut Vec<Turn>) {
        if matches!(self.bounds.way, Way::Asynchronous { .. }) {
            return self.search.actions(&state.concrete, turns);
        }
        let memo = &mut self.memo.lock().expect("no thread has panicked");
        timed::turns_within(&Packed::of(&state.concrete, memo), &self.bounds, memo, turns);
    }

    fn next_state(&self, state: &State, turn: &Turn) -> Option<State> {
        let concrete = self.search.next_state(&state.concrete, turn)?;
        let mut attempts = state.attempts.clone();
        for (epoch, managers) in (1..).zip(&mut attempts) {
            let txn = Transaction { transfer: TRANSFER, epoch };
            for (bank, manager) in banks(&concrete.world).zip(managers) {
                *manager = refined(&concrete.world, bank, txn, *manager);
            }
        }
        let mut steps = state.attempts.iter().zip(&attempts);
        let is_allowed = steps.all(|(before, after)| self.allows(before, after));
        Some(State { concrete, attempts, is_allowed })
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property {
            name: "the specification allows every step",
            expectation: Expectation::Always,
            holds: |_, state| state.is_allowed,
        }]
    }

    /// Hashes a state with the adversary's remaining time rounded up to 10 seconds. With the exact time, nodes that
    /// retry for ever would never repeat a state.
    fn fingerprint(&self, State { concrete, attempts, is_allowed }: &State) -> Fingerprint {
        let time = concrete.budget.time().as_ms().div_ceil(10_000);
        Fingerprint::of(&(&concrete.world, concrete.budget.faults(), time, attempts, is_allowed))
    }

    fn within_bounds(&self, state: &State) -> bool {
        self.search.within_bounds(&state.concrete)
    }
}

impl Refinement {
    fn allows(&self, before: &Vec<ResourceManager>, after: &Vec<ResourceManager>) -> bool {
        let mut steps = Vec::new();
        self.specification.actions(before, &mut steps);
        let mut steps = steps.iter().map(|step| self.specification.next_state(before, step));
        before == after || steps.any(|next| next.as_ref() == Some(after))
    }
}

fn banks(world: &World) -> impl Iterator<Item = NodeId> {
    let members = (0..).map(NodeId).zip(&world.protocol().members);
    members.filter(|(_, member)| member.role == Role::Bank).map(|(id, _)| id)
}

/// Maps a bank's state to the specification's (the refinement mapping). A bank counts as prepared once no crash can
/// undo that. A commit or abort counts immediately and permanently, since a bank that forgets it will be told again.
fn refined(world: &World, bank: NodeId, txn: Transaction, was: ResourceManager) -> ResourceManager {
    use ResourceManager::{Aborted, Committed, Prepared, Working};
    match (database(world, bank).outcome_of(txn), was) {
        (Some(Decision::Commit), _) => Committed,
        (Some(Decision::Abort), _) => Aborted,
        (None, Committed | Aborted) => was,
        (None, Working | Prepared) => {
            let mut world = world.clone();
            // The crash is refused if the bank is already down, but then it has no unsynced writes to lose.
            let _ = world.apply(&Step::now(Action::Crash { node: bank, keep: 0 }), &mut Rng::Least);
            if database(&world, bank).in_doubt() == Some(txn) { Prepared } else { Working }
        }
    }
}

fn database(world: &World, bank: NodeId) -> &Database {
    let disk = world.node(bank).and_then(|node| node.disk.read().get());
    disk.expect("a bank that can promise")
}

#[test]
#[ignore = "thorough"]
fn a_commit_protocol_takes_only_steps_that_tcommit_allows() {
    for (protocol, settings, bounds, refines) in CASES {
        let entry = catalog::find("commit", protocol).expect("it is in the catalog");
        let mut setup = Setup::of(entry);
        for (name, value) in *settings {
            setup.settings.set(name, value).expect("the setting exists");
        }
        let bounds = bounds();
        let start = at_the_start(&setup, bounds.way);
        let memo = Memo::new(&TimedTask::new(&start, &Question::new(bounds.clone(), &[])));
        let (start, memo) = (start.world().world(), Arc::new(Mutex::new(memo)));
        let specification = TCommit { managers: banks(start).count() };
        let search = Adversary::new(start, bounds.clone(), Vec::new());
        let report = Checker::new(Refinement { search, bounds, memo, specification }).run();
        assert_eq!(report.holds(), *refines, "{protocol} {settings:?}");
    }
}
