//! Uses random walks to test the properties of the model that the checker relies on.

use faultline_arenas::actor::World;
use faultline_arenas::ledger::Law;
use faultline_checker::{Checker, Model, Strategy};
use faultline_kernel::Protocol;
use rand::RngExt;
use rand_pcg::Pcg32;

use super::adversary::Adversary;
use super::bounds::{Bounds, Fault};
use super::state::{SearchState, Turn};
use crate::catalog::{self, Setup};

fn walk<M: Model>(model: &M, seed: u64, mut look: impl FnMut(&M::State, &[M::Action])) {
    let mut dice = Pcg32::new(seed, 11);
    let mut state = model.initial_states().swap_remove(0);
    for _ in 0..60 {
        let mut actions = Vec::new();
        model.actions(&state, &mut actions);
        look(&state, &actions);
        if actions.is_empty() {
            return;
        }
        let action = &actions[dice.random_range(0..actions.len() as u64) as usize];
        state = model.next_state(&state, action).expect("what is offered can happen");
    }
}

fn worlds() -> impl Iterator<Item = World> {
    let switches: [&[(&str, &str)]; 3] =
        [&[], &[("acquire", "setnx-then-expire"), ("workers", "3")], &[("watchdog", "on")]];
    switches.into_iter().map(|settings| {
        let entry = catalog::find("lock", "redis").expect("it is in the catalog");
        let mut setup = Setup::of(entry);
        for (name, value) in settings {
            setup.settings.set(name, value).expect("the setting exists");
        }
        setup.open().world().clone()
    })
}

/// Independent turns lead to the same state in either order, and neither prevents the other.
#[test]
#[ignore = "thorough"]
fn independent_turns_commute() {
    let mut pairs = 0;
    for world in worlds() {
        let bounds = Bounds::asynchronous(8)
            .with(Fault::Crash, 2)
            .with(Fault::Drop, 2)
            .with(Fault::Duplicate, 3);
        let model = Adversary::new(&world, bounds, Vec::new());
        for seed in 1..=40 {
            walk(&model, seed, |state, turns| pairs += commuting(&model, state, turns));
        }
    }
    assert!(pairs > 30_000, "only {pairs} pairs were independent");
}

fn commuting(model: &Adversary, state: &SearchState, turns: &[Turn]) -> usize {
    let mut pairs = 0;
    for (at, one) in turns.iter().enumerate() {
        for other in &turns[at + 1..] {
            if !model.independent(state, one, other) {
                continue;
            }
            let both = |first: &Turn, second: &Turn| {
                state.step(first).and_then(|(state, _)| state.step(second)).map(|(state, _)| state)
            };
            let (there, back) = (both(one, other), both(other, one));
            assert!(there.is_some() && there == back, "{one:?} and {other:?} do not commute");
            pairs += 1;
        }
    }
    pairs
}

/// In an asynchronous search, timers and messages keep their initial times, so time adds no states.
#[test]
fn no_time_goes_by_without_time() {
    for world in worlds() {
        let model = Adversary::new(&world, Bounds::asynchronous(8), Vec::new());
        for seed in 1..=20 {
            walk(&model, seed, |state, _| {
                for (at, flight) in state.world.network().flights() {
                    let latency = state.world.protocol().link(at.from, at.to).latency.0;
                    assert_eq!(flight.remaining, latency);
                }
            });
        }
    }
}

/// Sleep sets skip orders of turns, but no state.
#[test]
#[ignore = "thorough"]
fn sleep_sets_see_the_same_moments() {
    for world in worlds() {
        let bounds = Bounds::asynchronous(2).with(Fault::Crash, 1).with(Fault::Drop, 1);
        let model = || Adversary::new(&world, bounds.clone(), vec![Law::MONEY_IS_CONSERVED]);
        let plain = Checker::new(model()).threads(1).run();
        let asleep = Checker::new(model()).strategy(Strategy::SleepSets).run();
        assert!(plain.holds() && asleep.holds());
        let (plain, asleep) = (plain.statistics, asleep.statistics);
        assert_eq!((plain.distinct, plain.depth), (asleep.distinct, asleep.depth));
        assert!(asleep.generated < plain.generated);
    }
}
