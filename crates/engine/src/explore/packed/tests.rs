//! Compares packed worlds with the kernel's worlds on random walks.

use faultline_arenas::program::recipes;
use faultline_tiers::{by_tier, sweep};
use rand::RngExt;
use rand_pcg::Pcg32;

use super::{Memo, Packed};
use crate::Script;
use crate::catalog::{self, Setup};
use crate::explore::passes::Pass;
use crate::explore::route::Route;
use crate::explore::{Bounds, Fault, Question, TimedTask, at_the_start, timed};
use crate::own_code::program::script_of;

/// Takes seeded walks, and returns how many steps were compared.
fn compare(setup: &Setup, walks: u64) -> u64 {
    let bounds = Bounds::timed(5).with(Fault::Jump, 1).with(Fault::Skew, 1);
    let bounds = Bounds { any_time: true, within: Bounds::outlasting(setup), ..bounds };
    let from = at_the_start(setup, bounds.way);
    let task = TimedTask::new(&from, &Question::new(bounds, from.world().laws()));
    let (mut memo, mut turns, mut steps) = (Memo::new(&task), Vec::new(), 0);
    let name = format!("{} {:?}", setup.entry.id, setup.settings.changed());
    for seed in 0..walks {
        let mut dice = Pcg32::new(seed, 3);
        let (mut real, mut packed) = (task.start.clone(), Packed::of(&task.start, &mut memo));
        for _ in 0..150 {
            assert!(packed.unpack(&memo) == real, "{name}, seed {seed}");
            assert_eq!(packed.is_broken(&mut memo), !real.broken(&task.laws).is_empty(), "{name}");
            assert_eq!(packed.ordinary_step(), real.world.ordinary_step(), "{name}");
            assert_eq!(packed.is_over(&mut memo), real.world.is_over(), "{name}, seed {seed}");
            timed::turns(&packed, &task, &mut memo, &mut turns);
            assert!(turns.iter().all(|turn| real.may(&turn.step.action).is_ok()), "{name}");
            let choices = if dice.random_ratio(1, 8) { turns.len().max(1) } else { 1 };
            let Some(turn) = turns.get(dice.random_range(0..choices as u32) as usize) else {
                break;
            };
            real = real.step(turn).expect("what is offered can happen").0;
            packed.take(turn, &mut memo);
            steps += 1;
        }
    }
    steps
}

#[test]
fn packed_worlds_step_as_the_kernel_does_in_every_protocol_and_with_every_switch() {
    let mut steps = 0;
    for entry in sweep(catalog::all()) {
        steps += compare(&Setup::of(entry), 20);
        for switch in entry.knobs.switches {
            for value in &switch.values[1..] {
                let mut setup = Setup::of(entry);
                setup.settings.set(switch.name, value.name).expect("the switch has this value");
                steps += compare(&setup, 5);
            }
        }
    }
    assert!(steps > by_tier(1_000, 100_000), "only {steps} steps were compared");
}

/// The kernel stops looking for a cycle once only a long timer changes. A packed world plays every step.
#[test]
fn both_see_the_same_cycles_while_a_gateway_waits_for_long() {
    let raft = catalog::find("agree", "raft").expect("it is in the catalog");
    for entry in [raft].into_iter().chain(sweep(catalog::all())) {
        for patience in ["6s", "600s"] {
            let mut setup = Setup::of(entry);
            if setup.settings.set("ask-again", patience).is_ok() {
                compare(&setup, by_tier(4, 40));
            }
        }
    }
}

#[test]
fn packed_worlds_step_as_the_kernel_does_with_a_python_program() {
    for recipe in recipes::ALL {
        let script = Script::parse(&script_of(recipe.text)).expect("a recipe is a program");
        assert!(compare(&script.setup, 5) > 50);
    }
}

/// The search fixes a slow wire's delay late and has no steps for it. A script names the delay at the start.
#[test]
fn a_walk_over_a_slow_wire_ends_in_the_same_world_as_its_script() {
    let mut slowed = 0;
    for entry in sweep(catalog::all()) {
        let setup = Setup::of(entry);
        let bounds = Bounds { within: Bounds::outlasting(&setup), ..Bounds::timed(1) };
        let from = at_the_start(&setup, bounds.way);
        let question = Question::new(bounds, from.world().laws());
        let base = TimedTask::new(&from, &question);
        let last = Pass::all(&base.start.world, &question, 1).pop_back().expect("a pass");
        let task = last.task(base, &question);
        let (mut memo, mut turns) = (Memo::new(&task), Vec::new());
        for seed in 0..by_tier(8, 30) {
            let mut dice = Pcg32::new(seed, 3);
            let (mut packed, mut route) = (task.first_world(&mut memo), Route::default());
            for _ in 0..120 {
                let next = timed::turns(&packed, &task, &mut memo, &mut turns);
                let choices = if dice.random_ratio(1, 4) { turns.len().max(1) } else { 1 };
                let Some(turn) = turns.get(dice.random_range(0..choices as u32) as usize) else {
                    break;
                };
                packed.take(turn, &mut memo);
                route.push(*turn, next);
            }
            let found = route.on_the_kernel(&task);
            let text = found.script(&from, "").expect("it can be played").to_string();
            let run = Script::parse(&text).expect("a script").play().timeline;
            assert!(*run.world().world() == packed.unpack(&memo).world, "{text}");
            assert!(!text.contains("\ndelay "), "the wire delays its messages itself: {text}");
            slowed += usize::from(found.slows_a_wire());
        }
    }
    assert!(slowed > by_tier(5, 500), "only {slowed} walks had a slow wire");
}
