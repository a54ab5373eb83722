//! The runs that a protocol's listings and purposes are checked against.

use std::fs;
use std::path::Path;

use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::run::instruction::Instruction;
use faultline_engine::{Script, Timeline};
use faultline_kernel::{Action, NodeId, Seed, Span};
use rand::RngExt;
use rand_pcg::Pcg32;

use crate::scripts::BUILT_IN;

const RANDOM_RUNS: u64 = 24;
const RANDOM_STEPS: usize = 150;

/// Lists the cures of a script.
pub(super) fn cures(script: &Script) -> Vec<Script> {
    let others = script.with_other_cures().filter_map(|other| other.cured());
    script.cured().into_iter().chain(others).collect()
}

/// Lists every built-in script, its cures and further runs, and the scripts that reach rare lines. Each has a name.
pub(crate) fn scripts() -> Vec<(String, Script)> {
    let mut all = Vec::new();
    for built_in in BUILT_IN {
        let (script, sequels) = Script::parse_with_sequels(built_in.text).unwrap();
        let cures = cures(&script);
        all.push((built_in.id.into(), script));
        all.extend(
            (1..).zip(sequels).map(|(nth, run)| (format!("{}, then {nth}", built_in.id), run)),
        );
        all.extend(cures.into_iter().map(|cure| (format!("{}, cured", built_in.id), cure)));
    }
    for path in super::paths(Path::new("tests/data/listings"), "script") {
        let script = Script::parse(&fs::read_to_string(&path).unwrap());
        let name = path.display().to_string();
        all.push((name.clone(), script.unwrap_or_else(|errors| panic!("{name}: {errors}"))));
    }
    all
}

/// Plays each value of each switch without faults, and then random switches under random faults.
pub(crate) fn random(entry: &'static Entry) -> Vec<(String, Timeline)> {
    let mut runs = vec![play(Setup::of(entry), None)];
    for switch in entry.knobs.switches {
        for value in &switch.values[1..] {
            let mut setup = Setup::of(entry);
            setup.settings.set(switch.name, value.name).unwrap();
            runs.push(play(setup, None));
        }
    }
    for seed in 0..RANDOM_RUNS {
        let mut dice = Pcg32::new(seed, 1);
        let mut setup =
            Setup { seed: seed.to_string().parse::<Seed>().unwrap(), ..Setup::of(entry) };
        for switch in entry.knobs.switches {
            let value = switch.values[dice.random_range(0..switch.values.len())];
            setup.settings.set(switch.name, value.name).unwrap();
        }
        runs.push(play(setup, Some(dice)));
    }
    (1..).map(|nth| format!("random {nth}")).zip(runs).collect()
}

/// Crashes a machine before each send of each rule, in a run without other faults.
pub(super) fn crashes_in_mid_step(entry: &'static Entry) -> Vec<(String, Timeline)> {
    let (whole, mut runs, mut seen) = (play(Setup::of(entry), None), Vec::new(), Vec::new());
    for (before, record) in (0..whole.len()).map(|step| (step, whole.record(step + 1).unwrap())) {
        let Some(node) = record.node else { continue };
        for sends in 0..record.sent.len() as u16 {
            if !seen.contains(&(record.rule, sends)) {
                seen.push((record.rule, sends));
                let mut run = whole.clone();
                run.seek(before);
                let crash = Instruction::Do(Action::CrashSending { node, sends });
                if run.give(record.step.wait, &crash, None).is_ok() {
                    runs.push((format!("a crash after {sends} sends"), run));
                }
            }
        }
    }
    runs
}

fn play(setup: Setup, mut dice: Option<Pcg32>) -> Timeline {
    let mut run = Timeline::new(setup, Vec::new());
    let mut commands = run.world().commands().into_iter();
    for round in 0..RANDOM_STEPS {
        let is_still = round == 0 || run.step().is_err();
        // The world refuses a command or a fault that does not fit, and the run goes on without it.
        if (is_still || round % 6 == 0)
            && let Some(command) = commands.next()
        {
            _ = run.give(Span::ZERO, &Instruction::Do(Action::Command(command.nth)), None);
        } else if is_still {
            break;
        }
        if let Some((fault, lasts)) = dice.as_mut().and_then(|dice| fault(&run, dice)) {
            _ = run.give(Span::ZERO, &Instruction::Do(fault), lasts);
        }
    }
    run
}

/// Draws a fault and its duration, for about one step in ten.
fn fault(run: &Timeline, dice: &mut Pcg32) -> Option<(Action, Option<Span>)> {
    let node = run.index().node(run.len()).unwrap_or(NodeId(0));
    let flight = run.world().world().network().flights().next().map(|(at, _)| at);
    let span = Span::s([1, 7, 40][dice.random_range(0..3)]);
    match dice.random_range(0..50) {
        0 => Some((Action::Crash { node, keep: 0 }, Some(span))),
        1 => Some((Action::Pause(node), Some(span))),
        2 => Some((Action::Drop(flight?), None)),
        3 => Some((Action::Delay(flight?, span), None)),
        4 => Some((Action::Duplicate(flight?), None)),
        _ => None,
    }
}
