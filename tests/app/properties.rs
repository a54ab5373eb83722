//! What is said about a run is true: checked on 50 seeded runs with several faults in each arena.

use faultline::page::FreePlayMessage;
use faultline_arenas::ledger::{Law, Verdict};
use faultline_arenas::settings::Range;
use faultline_engine::catalog::{self, ARENAS, Arena, Setup};
use faultline_engine::explain::what_if::{Dial, Sweep};
use faultline_engine::explain::why::why;
use faultline_engine::script::judge;
use faultline_engine::words::{self, Lang, what_if};
use faultline_engine::{By, Instruction, Rule, Script, Timeline, Trigger, Until};
use faultline_kernel::{Action, NodeId, Seed, Span};
use faultline_tiers::by_tier;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::session::Session;
use crate::common::command::{run_script, run_with_input, stdout};

const RUNS: u64 = 50;

fn pick<'a, T>(rng: &mut Pcg32, all: &'a [T]) -> Option<&'a T> {
    all.get(rng.random_range(0..all.len().max(1)))
}

/// Returns the script of each run, with a generator for further choices.
fn runs() -> impl Iterator<Item = (String, Pcg32)> {
    ARENAS.iter().flat_map(|arena| {
        (0..by_tier(1, RUNS)).map(move |seed| {
            let mut rng = Pcg32::seed_from_u64(seed);
            let run = with_faults(with_mistakes(arena, seed, &mut rng), &mut rng);
            (Script::of(&run, "").to_string(), rng)
        })
    })
}

/// Takes the arena's protocols in turn, each with about half of its mistakes.
fn with_mistakes(arena: &Arena, seed: u64, rng: &mut Pcg32) -> Setup {
    let all = catalog::all().filter(|entry| entry.arena == arena && entry.id != "python");
    let all: Vec<_> = all.collect();
    let mut setup = Setup { seed: Seed::Number(seed), ..Setup::of(all[seed as usize % all.len()]) };
    for switch in setup.entry.knobs.switches {
        if let Some(mistake) = switch.values.iter().find(|value| value.is_mistake)
            && rng.random_bool(0.5)
        {
            setup.settings.set(switch.name, mistake.name).expect("one of its values");
        }
    }
    setup
}

/// Makes three faults by hand. In every other run, what is away comes back once all others have waited in vain.
fn with_faults(setup: Setup, rng: &mut Pcg32) -> Timeline {
    let requests = setup.open().commands().into_iter().take(2).map(|command| Rule {
        trigger: Trigger::At(Span::ZERO),
        instruction: Instruction::Do(Action::Command(command.nth)),
        lasts: None,
        line: 1,
    });
    let mut run = Timeline::new(setup, requests.collect());
    // Replicas exchange heartbeats, and time out within a second.
    let long = if run.setup().entry.arena.id == "agree" { Span::s(1) } else { Span::s(40) };
    let mut repairs = Vec::new();
    while faults(&run).len() < 3 {
        let _ = run.play(Until::Steps(rng.random_range(2..7)));
        let node = NodeId(rng.random_range(0..run.world().names().len() as u8));
        let message = pick(rng, &run.world().flights()).map(|flight| flight.at);
        let (action, lasts) = match (rng.random_range(0..7), message) {
            (0, Some(at)) => (Action::Drop(at), None),
            (1, Some(at)) => (Action::Duplicate(at), None),
            (2, Some(at)) => (Action::Delay(at, long), None),
            (3, Some(at)) => (Action::Cut(at.from, at.to), Some(long)),
            (4, _) => (Action::Crash { node, keep: 0 }, None),
            (5, _) => (Action::Crash { node, keep: 0 }, Some(Span::s(1))),
            _ => (Action::Pause(node), Some(long)),
        };
        let fault = Instruction::Do(action);
        if run.give(Span::ZERO, &fault, lasts).is_ok() && lasts.is_none() {
            repairs.extend(fault.inverse());
        }
    }
    play_on(&mut run, 400);
    if rng.random_bool(0.5) {
        for repair in repairs {
            let _ = run.give(Span::ZERO, &repair, None);
        }
        play_on(&mut run, 400);
    }
    run
}

/// Returns whether the run has come to rest.
fn play_on(run: &mut Timeline, steps: usize) -> bool {
    run.seek(run.len());
    run.limit(run.len() + steps);
    run.play(Until::Quiet).is_ok()
}

/// Lists the steps by hand, which follow the script's rules in “My faults”.
fn faults(run: &Timeline) -> Vec<u32> {
    let steps = (1..).zip(run.branch().log());
    steps.filter(|(_, entry)| matches!(entry.by, By::Hand { .. })).map(|(step, _)| step).collect()
}

fn broken(run: &Timeline) -> Vec<Law> {
    let reports = judge(run).into_iter();
    reports.filter(|report| report.verdict == Verdict::Broken).map(|report| report.law).collect()
}

fn shown(session: &Session) -> Timeline {
    session.page.run().look().clone()
}

/// Returns the laws that are broken if one plays the page's run on to its end.
fn broken_in_the_end(session: &Session) -> Vec<Law> {
    let mut run = shown(session);
    play_on(&mut run, 2_000);
    broken(&run)
}

fn after(script: &str, change: FreePlayMessage) -> Session {
    let mut session = Session::with(script);
    session.send(change);
    session
}

#[test]
fn the_page_and_the_command_line_judge_a_script_alike() {
    let (mut red, mut recovered) = (0, 0);
    for (script, _) in runs() {
        let session = Session::with(&script);
        let code = run_script(&[], script.as_bytes()).status.code();
        assert_eq!(session.is_red(), code == Some(1), "{script}");
        red += usize::from(session.is_red());
        recovered += usize::from(!session.is_red() && !shown(&session).index().breaks().is_empty());
    }
    assert!(
        red >= by_tier(1, 50) && recovered >= by_tier(0, 3),
        "{red} red, {recovered} recovered"
    );
}

#[test]
fn removing_a_fault_does_what_why_has_said() {
    let (mut needed, mut replaceable) = (0, 0);
    for (script, _) in runs() {
        let run = shown(&Session::with(&script));
        for law in broken(&run) {
            let account = why(&run, law).expect(&script);
            let causes = words::why::account(Lang::En, &run, &account);
            let remarks = words::why::remarks(Lang::En, &account).concat();
            for (nth, step) in (run.rules().len()..).zip(faults(&run)) {
                let cause = causes.iter().find(|cause| cause.step == step);
                let note = cause.map_or("", |cause| &cause.note);
                let is_needed = note == "Without this, the law is not broken.";
                let is_spare = remarks.contains(&format!("Step {step} was not needed"));
                if is_needed || is_spare || note.ends_with("the law breaks in another way.") {
                    let without = after(&script, FreePlayMessage::RemoveFault(nth));
                    let holds = !broken_in_the_end(&without).contains(&law);
                    assert_eq!(holds, is_needed, "{law:?} without step {step} of\n{script}");
                    *if is_needed { &mut needed } else { &mut replaceable } += 1;
                }
            }
        }
    }
    assert!(
        needed >= by_tier(1, 50) && replaceable >= by_tier(0, 20),
        "{needed} needed, {replaceable} not"
    );
}

#[test]
fn a_number_that_makes_no_difference_was_tried_at_both_ends() {
    let mut claims = 0;
    for (script, mut rng) in runs() {
        let session = Session::with(&script);
        // A run without an end has no outcome to compare.
        if !shown(&session).is_quiet() {
            continue;
        }
        let sweeps = Sweep::all(&shown(&session));
        let Some(dial @ Dial::Setting(quantity)) = pick(&mut rng, &sweeps).map(|sweep| &sweep.dial)
        else {
            continue;
        };
        let said = run_with_input(&["sweep", "-", "--vary", quantity.name], script.as_bytes());
        assert!(said.status.success(), "{} of\n{script}", quantity.name);
        let said = stdout(&said);
        let [_, only_ending] = said.lines().collect::<Vec<_>>()[..] else { continue };
        let ends = match quantity.range {
            Range::Time { least, most, .. } => {
                [least, most].map(|end| (end.as_us(), end.to_string()))
            }
            Range::Count { least, most, .. } => [least, most].map(|end| (end, end.to_string())),
        };
        for (end, typed) in ends {
            assert!(only_ending.contains(&what_if::value(Lang::En, dial, end)), "{said}{script}");
            let changed = after(&script, FreePlayMessage::Set(quantity.name, typed));
            assert_eq!(broken_in_the_end(&changed), broken_in_the_end(&session), "{said}{script}");
        }
        claims += 1;
    }
    assert!(claims >= by_tier(1, 50), "{claims}");
}

#[test]
fn a_run_that_is_played_again_ends_at_its_outcome() {
    let mut checked = 0;
    for (script, mut rng) in runs() {
        let run = shown(&Session::with(&script));
        if !run.is_quiet() {
            continue;
        }
        let (knobs, first) = (run.setup().entry.knobs, run.rules().len());
        let switched = pick(&mut rng, knobs.switches).and_then(|switch| {
            Some(FreePlayMessage::Set(switch.name, pick(&mut rng, switch.values)?.name.into()))
        });
        let slower = pick(&mut rng, knobs.quantities)
            .map(|number| FreePlayMessage::Set(number.name, "25s".into()));
        let edits = [
            FreePlayMessage::RemoveFault(first),
            FreePlayMessage::FaultLasts(first, Some(Span::s(15))),
        ];
        for change in edits.into_iter().chain(switched).chain(slower) {
            let session = after(&script, change);
            let mut again = shown(&session);
            again.seek(again.len());
            let outcome = broken_in_the_end(&session);
            let told = Script::of(&again, "");
            assert_eq!(broken(&again), outcome, "{script}became\n{told}");
            assert_eq!(session.is_red(), !outcome.is_empty(), "{script}became\n{told}");
            checked += 1;
        }
    }
    assert!(checked >= by_tier(1, 500), "{checked}");
}
