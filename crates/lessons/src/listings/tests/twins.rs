//! A twin behaves as its protocol does.

use faultline_arenas::gateway::MOST_ASKS;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::workload::{ASK_AGAIN, LEASE};
use faultline_arenas::wallet;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explore::{Bounds, Outcome, Question, Team, at_the_start, explore};
use faultline_engine::own_code::program::fails_undisturbed;
use faultline_kernel::text::Lang;
use faultline_tiers::sweep;

use super::{FILES, runs};
use crate::listings::twin;

fn twin(setup: &Setup) -> Option<Setup> {
    twin::read(&FILES, setup, Lang::En)
}

fn setup(arena: &str, id: &str, settings: &[(&str, &str)]) -> Setup {
    let mut setup = Setup::of(catalog::find(arena, id).unwrap());
    settings.iter().for_each(|(name, value)| setup.settings.set(name, value).unwrap());
    setup
}

fn changed(setup: &Setup) -> Vec<String> {
    setup.settings.changed().iter().map(ToString::to_string).collect()
}

/// Finds the fewest faults that break a safety law, and the fewest that break a law about the end.
fn verdict(setup: &Setup, laws: &[Law], faults: u8) -> Vec<Option<u8>> {
    let bounds = Bounds::timed(faults);
    let start = at_the_start(setup, bounds.way);
    let fewest = |question| match explore(&start, &question).finish().outcome {
        Outcome::Holds => None,
        Outcome::Broken(found) => Some(found.faults.total()),
        Outcome::Unfinished(why) => panic!("{why:?}"),
    };
    Question::new(bounds, laws).in_turn(&Team::of(&start)).into_iter().map(fewest).collect()
}

/// Lists the lock's laws on money.
/// Its other laws cannot be compared, as a program does not report when it believes it holds the lock.
fn comparable_laws(setup: &Setup) -> Vec<Law> {
    let mut laws = vec![Law::AN_ORDER_IS_CHARGED_ONCE];
    // A program's gateway waits until a dead holder's lease is over. A protocol's gateway may give up earlier.
    if setup.settings.time_of(&ASK_AGAIN).as_us() * u64::from(MOST_ASKS)
        > setup.settings.time_of(&LEASE).as_us()
    {
        laws.push(Law::EVERY_ORDER_IS_SETTLED);
    }
    laws
}

#[test]
#[ignore = "thorough"]
fn the_search_judges_the_lock_of_every_script_and_cure_like_its_twin() {
    let (mut seen, mut different) = (Vec::new(), Vec::new());
    for (name, script) in runs::scripts().into_iter().filter(|(name, _)| !name.starts_with("tests"))
    {
        let setup = script.setup;
        if setup.entry.arena.id == "lock"
            && !seen.contains(&setup)
            && let Some(twin) = twin(&setup)
        {
            let laws = comparable_laws(&setup);
            let [ours, twins] = [&setup, &twin].map(|setup| verdict(setup, &laws, 1));
            if ours != twins {
                different.push(format!("{name}: {ours:?}, but its twin {twins:?}"));
            }
            seen.push(setup);
        }
    }
    assert!(seen.len() >= 10 && different.is_empty(), "{different:#?}");
}

#[test]
#[ignore = "thorough"]
fn one_fault_breaks_a_lock_that_is_checked_again_and_its_twin() {
    let looks = [("fencing", "off"), ("recheck", "on"), ("release", "get-then-delete")];
    let lock = setup("lock", "redis", &looks);
    let twin = twin(&lock).unwrap();
    assert_eq!(twin.settings.program().unwrap().text().matches("redis.get(k)").count(), 2);
    assert_eq!(fails_undisturbed(&twin), None);
    for setup in [lock, twin] {
        assert_eq!(verdict(&setup, &[Law::AN_ORDER_IS_CHARGED_ONCE], 1), [Some(1)]);
    }
}

#[test]
fn the_search_judges_every_recipe_like_its_twin_in_every_database() {
    let recipes = catalog::all().filter(|entry| *entry.arena == wallet::ARENA);
    for recipe in sweep(recipes.filter(|entry| entry.id != wallet::OWN)) {
        for engine in wallet::ENGINE.values {
            for level in wallet::ISOLATION.values {
                let settings = [("engine", engine.name), ("isolation", level.name)];
                let setup = setup("wallet", recipe.id, &settings);
                let judged = |setup: &Setup| verdict(setup, setup.open().laws(), 0);
                assert_eq!(
                    judged(&twin(&setup).unwrap()),
                    judged(&setup),
                    "{} {settings:?}",
                    recipe.id
                );
            }
        }
    }
}

#[test]
#[ignore = "thorough"]
fn the_twin_of_the_redis_lock_pays_under_all_its_switches() {
    let mut setups = vec![setup("lock", "redis", &[])];
    for switch in setups[0].entry.knobs.switches {
        for mut setup in setups.clone() {
            let before = twin(&setup);
            setup.settings.set(switch.name, switch.values[1].name).unwrap();
            assert_ne!(twin(&setup), before, "{} changes nothing", switch.name);
            setups.push(setup);
        }
    }
    for setup in setups {
        assert_eq!(fails_undisturbed(&twin(&setup).unwrap()), None, "{:?}", changed(&setup));
    }
}

#[test]
fn a_setting_goes_into_the_text_or_stays_a_setting() {
    let lock = setup("lock", "redis", &[("lease", "1500ms"), ("work", "200ms"), ("workers", "3")]);
    let twin = twin(&lock).unwrap();
    let text = twin.settings.program().unwrap().text();
    assert!(text.contains("px=1500)") && text.contains("sleep(0.2)"), "{text}");
    assert_eq!(changed(&twin), ["shortest-sleep 200ms", "workers 3"]);
}

#[test]
fn own_code_and_locks_on_several_servers_have_no_twin() {
    for (arena, id) in
        [("lock", "python"), ("wallet", "sql"), ("lock", "redlock"), ("lock", "redis-failover")]
    {
        assert_eq!(twin(&setup(arena, id, &[])), None, "{id}");
    }
}
