//! What a script can break with one fault, the search breaks too, or it names the fault as not tried.

use faultline_arenas::ledger::Law;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explore::{
    Bounds, Fault, Faults, Outcome, Question, ScriptFault, after_script, at_the_start, explore,
    tries_any_time,
};
use faultline_engine::{Script, Timeline};
use faultline_kernel::{Delivery, Protocol};
use faultline_tiers::sweep;

const ATOMIC: Law = Law::A_TRANSFER_IS_ATOMIC;
const CATCHES_UP: Law = Law::THE_CACHE_CATCHES_UP;

fn setup(text: &str) -> Setup {
    Script::parse(text).unwrap().setup
}

fn broken_in(text: &str) -> Vec<Law> {
    let played = Script::parse(text).unwrap().play();
    assert_eq!(played.error, None, "{text}");
    played.timeline.broken().into_iter().map(|(law, _)| law).collect()
}

fn one(fault: Fault) -> Bounds {
    Bounds { faults: Faults::NONE.with(fault, 1), ..Bounds::timed(1) }
}

/// Searches, and returns the script of a breach once it has been played.
fn breach_after(from: &Timeline, bounds: Bounds, law: Law) -> Option<String> {
    let (within, any_time) = (Bounds::outlasting(from.setup()), tries_any_time(from));
    let question = Question::new(Bounds { within, any_time, ..bounds }, &[law]);
    match explore(from, &question).raising_limits().finish().outcome {
        Outcome::Holds => None,
        Outcome::Unfinished(why) => panic!("{why:?}"),
        Outcome::Broken(found) => {
            let text = found.small_script(from, law, "").unwrap().to_string();
            assert!(broken_in(&text).contains(&law), "{text}");
            Some(text)
        }
    }
}

fn breach(setup: &Setup, bounds: Bounds, law: Law) -> Option<String> {
    breach_after(&at_the_start(setup, bounds.way), bounds, law)
}

#[test]
fn a_slow_wire_holds_back_every_retry_until_the_saga_gives_up() {
    let saga = |barrier| setup(&format!("run commit/saga\nset deadline 5s\nset barrier {barrier}"));
    let text = breach(&saga("off"), one(Fault::Delay), ATOMIC).expect("a step hangs");
    assert!(text.contains("slow transfers -> bank-") && !text.contains("delay"), "{text}");
    assert_eq!(breach(&saga("on"), one(Fault::Delay), ATOMIC), None);
}

#[test]
#[ignore = "thorough"]
fn no_deadline_is_long_enough_for_a_slow_wire() {
    for deadline in ["2s", "60s", "600s"] {
        let saga = setup(&format!("run commit/saga\nset barrier off\nset deadline {deadline}"));
        assert!(breach(&saga, Bounds::timed(1), ATOMIC).is_some(), "{deadline}");
    }
}

#[test]
fn a_slow_wire_counts_against_settlement_only_where_a_cut_does() {
    let settled = [Law::EVERY_ORDER_IS_SETTLED];
    assert_eq!(breach(&setup("run lock/redis"), one(Fault::Delay), settled[0]), None);
    let is_left_out = |bounds: Bounds| {
        bounds.left_out(&settled, [].into_iter()).faults.contains(&ScriptFault::SlowWire)
    };
    assert!(is_left_out(one(Fault::Delay)) && !is_left_out(Bounds::timed(1)));
}

#[test]
fn a_run_that_is_found_after_a_script_with_a_slow_wire_replays() {
    let text = "run lock/redis\nset fencing off\nat 0s submit order 42\nslow bank -> worker-a 1s\nplay 2 steps";
    let from = after_script(&Script::parse(text).unwrap(), Bounds::timed(1).way).unwrap();
    assert!(breach_after(&from, one(Fault::Pause), Law::AN_ORDER_IS_CHARGED_ONCE).is_some());
}

#[test]
fn without_faults_every_fault_of_a_script_is_listed_as_not_tried() {
    let left_out = |bounds: Bounds| bounds.left_out(&[ATOMIC], [].into_iter()).faults;
    assert_eq!(left_out(Bounds::timed(0)), Vec::from_iter(ScriptFault::all()));
    let names = |bounds| Vec::from_iter(left_out(bounds).into_iter().map(ScriptFault::name));
    assert_eq!(
        names(Bounds::timed(2).with(Fault::Jump, 1).with(Fault::Skew, 1)),
        ["clock jumps back", "early timers", "early deliveries"]
    );
    let at_random = Bounds::random(8).left_out_at_random([].into_iter());
    assert!(at_random.faults.contains(&ScriptFault::SlowWire));
}

#[test]
fn further_requests_do_not_hide_what_the_first_ones_break() {
    for load in ["payments 3", "readers 2"] {
        let cache = setup(&format!("run cache/leases\nset order cache-first\nset {load}"));
        assert!(breach(&cache, one(Fault::Pause), CATCHES_UP).is_some(), "{load}");
    }
}

#[test]
fn an_old_balance_counts_if_only_its_expiry_ends_it() {
    let slow_reader = |settings: &str| {
        broken_in(&format!(
            "run cache/cache-aside\nset payments 1\n{settings}\nat 0s show balance 1\nat 0s submit payment 1
             when database reads pause app-b 1s\nplay until quiet"
        ))
    };
    for exptime in [0, 1, 1_800] {
        assert_eq!(slow_reader(&format!("set exptime {exptime}")), [CATCHES_UP]);
        assert_eq!(slow_reader(&format!("set exptime {exptime}\nset delete-again 2s")), []);
        assert_eq!(
            slow_reader(&format!("set exptime {exptime}\nset delete-again 500ms")),
            [CATCHES_UP]
        );
    }
    let expiring =
        |protocol| setup(&format!("run cache/{protocol}\nset payments 1\nset exptime 1800"));
    assert!(breach(&expiring("cache-aside"), one(Fault::Pause), CATCHES_UP).is_some());
    assert_eq!(breach(&expiring("leases"), one(Fault::Pause), CATCHES_UP), None);
}

/// Lists a protocol's default setup, and those that differ from it in one switch.
fn variants(entry: &'static catalog::Entry) -> Vec<Setup> {
    let mut setups = vec![Setup::of(entry)];
    for switch in entry.knobs.switches {
        for value in &switch.values[1..] {
            let mut setup = Setup::of(entry);
            setup.settings.set(switch.name, value.name).unwrap();
            setups.push(setup);
        }
    }
    setups
}

/// Lists scripts with one slow wire each, on every link that the run without faults uses and that keeps no order.
fn with_slow_wires(from: &Timeline) -> Vec<String> {
    let requests =
        from.world().commands().into_iter().map(|command| format!("at 0s {}\n", command.text));
    let start = Script::new(from.setup().clone(), Vec::new(), Vec::new()).to_string()
        + &String::from_iter(requests);
    let run = Script::parse(&format!("{start}play 2s")).unwrap().play().timeline;
    let mut links = Vec::from_iter(run.index().messages().iter().map(|sent| (sent.from, sent.to)));
    links.sort();
    links.dedup();
    let system = run.world().world().protocol();
    links
        .retain(|(from, to)| from != to && system.link(*from, *to).delivery == Delivery::Unordered);
    let names = run.world().names();
    let scripts = links.into_iter().flat_map(|(from, to)| {
        let wire = format!("{} -> {}", names[from.index()], names[to.index()]);
        ["700ms for 10s", "3s for 10s", "9s for 6s"]
            .map(|times| format!("{start}at 0s slow {wire} {times}\nplay 20s"))
    });
    scripts.collect()
}

#[test]
#[ignore = "thorough"]
fn the_search_breaks_every_safety_law_that_a_scripted_slow_wire_breaks() {
    let (mut missed, mut compared) = (Vec::new(), 0);
    for setup in sweep(catalog::all()).flat_map(variants) {
        let (from, mut laws) = (at_the_start(&setup, Bounds::timed(1).way), Vec::new());
        for text in with_slow_wires(&from) {
            for law in broken_in(&text) {
                if !law.is_of_the_end && !laws.contains(&law) {
                    laws.push(law);
                    compared += 1;
                    missed.extend(
                        breach(&setup, one(Fault::Delay), law)
                            .is_none()
                            .then(|| format!("{law:?} in {text}")),
                    );
                }
            }
        }
    }
    assert!(missed.is_empty() && compared > 0, "{}", missed.join("\n\n"));
}
