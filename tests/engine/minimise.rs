//! Minimised counterexamples still break the law, and contain nothing that could be left out.

use crate::common::{anything, setup, wander};
use faultline_arenas::ledger::Law;
use faultline_arenas::lock;
use faultline_engine::explain::minimise::{minimise, without};
use faultline_engine::replay::rerun::breach;
use faultline_engine::script::Script;
use faultline_engine::{Instruction, Move, Timeline, Until};
use faultline_kernel::{Action, NodeId, Span};
use faultline_tiers::sweep;

fn breaks(script: &Script, law: Law) -> bool {
    let performance = script.play();
    performance.error.is_none() && breach(&performance.timeline, law).is_some()
}

fn instructions(script: &Script) -> usize {
    let given = script.moves.iter().filter(|one| matches!(one.what, Move::Give { .. }));
    script.rules.len() + given.count()
}

/// A run as a search finds it: some ordinary steps, an instruction, some ordinary steps, and so on.
fn found(protocol: &str, settings: &[(&str, &str)], moves: &[(usize, Action)]) -> Script {
    let mut run = Timeline::new(setup(protocol, settings, 1), Vec::new());
    for (steps, action) in moves {
        let played = (0..*steps).try_for_each(|_| run.step());
        played.expect("there is something due");
        run.give(Span::ZERO, &Instruction::Do(*action), None).expect("a legal instruction");
    }
    run.play(Until::Quiet).expect("it ends");
    Script::of(&run, "")
}

const WORKER_A: NodeId = NodeId(1);

#[test]
fn a_run_of_steps_becomes_a_script_that_people_can_read() {
    let settings = [("fencing", "off"), ("ask-again", "25s")];
    let moves = [
        (0, Action::Command(0)),
        (3, Action::Pause(WORKER_A)),
        // Worker B is asked, waits, retries and charges.
        (15, Action::Pause(NodeId(0))),
        (0, Action::Resume(NodeId(0))),
        (2, Action::Resume(WORKER_A)),
    ];
    let script = found("redis", &settings, &moves);
    let law = Law::AN_ORDER_IS_CHARGED_ONCE;
    assert!(breaks(&script, law), "{script}");
    let small = minimise(&script, law).expect("it breaks the law");
    assert!(small.thorough);
    assert_eq!(
        small.script.to_string(),
        "run lock/redis\nset ask-again 25s\nset fencing off\n\n\
         at 0s submit order 42\nwhen worker-a acquires pause worker-a 30s\n\n\
         play until quiet\n\n\
         expect an_order_is_charged_once broken\n"
    );
}

#[test]
fn a_built_in_script_has_nothing_to_leave_out() {
    for built_in in sweep(faultline_lessons::scripts::BUILT_IN) {
        let script = Script::parse(built_in.text).expect("a script");
        let run = script.play().timeline;
        for (law, _) in run.index().breaks() {
            let small = minimise(&script, *law).expect("it breaks the law").script;
            assert!(small.play().unmet.is_empty(), "{}:\n{small}", built_in.id);
            assert!(instructions(&small) <= instructions(&script), "{}:\n{small}", built_in.id);
            assert_eq!(small.title.own, script.title.own);
            assert_eq!(minimise(&small, *law).expect("it breaks the law").script, small);
        }
    }
}

#[test]
fn what_breaks_no_law_is_not_made_small() {
    let script = Script::parse("run lock/none\nat 0s submit order 42\nplay until quiet\n");
    let script = script.expect("a script");
    assert!(lock::LAWS.into_iter().all(|law| minimise(&script, law).is_none()));
    assert!(without(&script, 1).is_none());
}

#[test]
#[ignore = "thorough"]
fn a_wandering_run_is_made_as_small_as_it_can_be() {
    let mut made = 0;
    for seed in 1..=60 {
        let settings: &[(&str, &str)] = match seed % 3 {
            0 => &[("fencing", "off"), ("ask-again", "1s"), ("result", "ignored")],
            1 => &[("fencing", "off"), ("lease", "1s")],
            _ => &[("release", "delete"), ("fencing", "off"), ("workers", "3")],
        };
        let mut run = Timeline::new(setup("redis", settings, seed), Vec::new());
        wander(&mut run, 80, seed, anything);
        let script = Script::of(&run, "");
        let Some((law, _)) = run.index().breaks().first().copied() else { continue };
        // A law about the end can be broken in the middle and hold at the end.
        let Some(small) = minimise(&script, law) else { continue };
        made += 1;
        let small = small.script;
        assert!(breaks(&small, law), "seed {seed}:\n{small}");
        assert!(instructions(&small) <= instructions(&script), "seed {seed}:\n{small}");
        let again = Script::parse(&small.to_string());
        assert_eq!(again.as_ref(), Ok(&small), "seed {seed}");
        for nth in 0..instructions(&small) {
            let less = without(&small, nth).expect("it has so many instructions");
            assert!(!breaks(&less, law), "seed {seed} does without instruction {nth}:\n{small}");
        }
        if std::env::var_os("SHOW").is_some() {
            println!(
                "seed {seed}, {} -> {} instructions\n{small}\n",
                instructions(&script),
                instructions(&small)
            );
        }
    }
    assert!(made >= 12, "only {made} runs were made small");
}
