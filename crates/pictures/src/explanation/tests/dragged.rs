//! Seeded runs as a visitor of the Playground makes them: some mistakes on, and one or two faults from the tray.

use faultline_arenas::settings::Setting;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::run::partition::Partition;
use faultline_engine::words::Lang;
use faultline_engine::{Instruction, Script, Timeline};
use faultline_kernel::{Action, NodeId, Span};
use faultline_tiers::{by_tier, sweep};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

use crate::explanation::Explanation;

/// The number of steps after the last fault within which a run ends.
const MOST_STEPS: usize = 600;

#[test]
fn nine_dragged_faults_in_ten_get_a_name() {
    let (mut named, mut unnamed) = (0, Vec::new());
    let built_in = catalog::all().filter(|entry| !entry.knobs.run_programs());
    for entry in sweep(built_in) {
        for seed in 0..by_tier(3, 60) {
            let run = run(entry, seed);
            let Some((law, _)) = run.headline_law() else { continue };
            match Explanation::of_law(&run, law, Lang::En).filter(|why| !why.culprits.is_empty()) {
                Some(_) => named += 1,
                None => unnamed.push((entry.id, seed)),
            }
        }
    }
    assert!(named > 0 && named >= 9 * unnamed.len(), "{named} are named, but not {unnamed:?}");
}

/// Plays a protocol's opening run, or the requests of one of its stories, with `seed % 3` mistakes and random faults.
pub(super) fn run(entry: &'static Entry, seed: u64) -> Timeline {
    let dice = &mut Pcg32::new(seed, 1);
    let mut script = opening(entry, dice);
    script.rules.retain(|rule| matches!(rule.instruction, Instruction::Do(Action::Command(_))));
    make_mistakes(&mut script.setup, seed % 3, dice);
    let mut run = Timeline::new(script.setup, script.rules);
    run.play_out_within(MOST_STEPS);
    for _ in 0..*[1, 1, 2].choose(dice).unwrap_or(&1) {
        let busy = run.index().events().last().map_or(run.len(), |(step, _)| *step as usize);
        let mut struck = run.until(dice.random_range(run.len().min(1)..=busy));
        struck.seek(struck.len());
        let (actions, lasts) = fault(&struck, dice);
        for action in actions {
            // The world refuses a fault that does not fit, such as a pause of a machine that is down.
            _ = struck.give(Span::ZERO, &Instruction::Do(action), lasts);
        }
        struck.play_out_within(MOST_STEPS);
        run = struck;
    }
    run
}

/// Chooses a script whose requests are rules: from the protocol's story, or among its built-in scripts.
fn opening(entry: &'static Entry, dice: &mut Pcg32) -> Script {
    let first_line = format!("run {}/{}\n", entry.arena.id, entry.id);
    let stories = faultline_lessons::stories::text(entry).unwrap_or_default().split("\n\n");
    let stories = stories.filter_map(|story| Some(&story[story.find(&first_line)?..]));
    let built_in = faultline_lessons::scripts::BUILT_IN.iter().map(|script| script.text);
    let texts = stories.chain(built_in.filter(|text| text.contains(&first_line)));
    let scripts = texts.filter_map(|text| Script::parse(text).ok());
    let scripts =
        scripts.filter(|script| script.setup.entry.id == entry.id && !script.rules.is_empty());
    let scripts: Vec<Script> = scripts.collect();
    let bare = || Script::new(Setup::of(entry), Vec::new(), Vec::new());
    scripts.choose(dice).cloned().unwrap_or_else(bare)
}

/// Switches mistakes on until the setup has `count` of them, or all.
fn make_mistakes(setup: &mut Setup, count: u64, dice: &mut Pcg32) {
    for _ in mistakes_in(setup).len() as u64..count {
        let made = mistakes_in(setup);
        let switches = setup.entry.knobs.switches.iter();
        let free = switches.filter(|switch| made.iter().all(|mistake| mistake.name != switch.name));
        let values = free.flat_map(|switch| switch.values.iter().map(|value| (switch.name, value)));
        let values: Vec<_> = values.filter(|(_, value)| value.is_mistake).collect();
        if let Some((switch, value)) = values.choose(dice) {
            setup.settings.set(switch, value.name).expect("the switch has this value");
        }
    }
}

pub(super) fn mistakes_in(setup: &Setup) -> Vec<Setting> {
    let all = faultline_engine::explore::Mistake::all_in(setup);
    all.filter_map(|mistake| mistake.setting).collect()
}

/// Draws a fault for the run's last step: most often on the machine that has just acted, or on a message under way.
fn fault(run: &Timeline, dice: &mut Pcg32) -> (Vec<Action>, Option<Span>) {
    let machines = run.world().machines();
    let inside = (0..).map(NodeId).zip(&machines).filter(|(_, machine)| !machine.is_outside());
    let mut nodes: Vec<NodeId> = inside.map(|(node, _)| node).collect();
    let actor = run.index().node(run.len()).filter(|node| nodes.contains(node));
    nodes.extend(actor.into_iter().cycle().take(machines.len()));
    let node = *nodes.choose(dice).expect("a protocol has a machine");
    let flights: Vec<_> = run.world().flights().iter().map(|flight| flight.at).collect();
    let length = Span::s(*[1, 5, 15, 40, 40].choose(dice).unwrap_or(&40));
    match (dice.random_range(0..10), flights.choose(dice)) {
        (0, _) => (vec![Action::Crash { node, keep: 0 }], None),
        (1 | 2, _) => (vec![Action::Crash { node, keep: 0 }], Some(length)),
        (3, _) => {
            let wall = Partition::around(node, &machines);
            (wall.cuts().map(|(from, to)| Action::Cut(from, to)).collect(), Some(length))
        }
        (4 | 5, Some(at)) => (vec![Action::Drop(*at)], None),
        (6, Some(at)) => (vec![Action::Delay(*at, length)], None),
        (7, Some(at)) => (vec![Action::Duplicate(*at)], None),
        _ => (vec![Action::Pause(node)], Some(length)),
    }
}
