//! The other worlds in which a Python program is searched, once it has survived the usual one.
//!
//! The kernel only loses and delays messages. What a program sees of that is a setting, and so are its luck and the
//! number of orders. Each is tried alone, and only if the program could notice it.

use super::{Bounds, Chosen, Fault, Faults, Question, Way, after_script, at_the_start};
use crate::catalog::Setup;
use crate::engine::{Script, Timeline};
use crate::kernel::Span;
use crate::protocols::Role;
use crate::protocols::program::Coverage;
use crate::protocols::program::settings::{CHANCE, LUCK, NO_ANSWER, ORDERS};

/// The time in which two orders overtake each other by a pause.
const OVERLAP: Span = Span::s(3);

/// Lists the starts of the other worlds with their questions. `asked` are those that were answered from `from`.
pub(super) fn others(
    from: &Timeline,
    asked: &[Question],
    met: &Coverage,
    chosen: &Chosen,
) -> Vec<(Timeline, Question)> {
    let changed = from.setup().settings.changed();
    let with = |name: &str, value: &str| {
        let is_chosen =
            chosen.settings.iter().any(|it| it == name) || changed.iter().any(|it| it.name == name);
        let mut setup = from.setup().clone();
        (!is_chosen && setup.settings.set(name, value).is_ok()).then_some(setup)
    };
    let start = |setup: Setup| at_the_start(&setup, Way::Timed { faults: 0 });
    let mut all = Vec::new();
    let mut ask = |start: &dyn Fn() -> Option<Timeline>,
                   bounds: &dyn Fn(&Bounds) -> Option<Bounds>| {
        let question = |it: &Question| Some(Question { bounds: bounds(&it.bounds)?, ..it.clone() });
        all.extend(asked.iter().filter_map(question).filter_map(|it| Some((start()?, it))));
    };
    ask(&|| with(ORDERS.name, "3").map(start), &|bounds| {
        Some(Bounds { any_time: true, ..faultless(bounds) })
    });
    ask(&|| with(ORDERS.name, "2").map(start), &|bounds| {
        let pauses = only(bounds, &[Fault::Pause])?;
        Some(Bounds { way: Way::Timed { faults: 1 }, within: OVERLAP, ..pauses })
    });
    // The module `bank` raises the same for every status.
    let symptoms = &NO_ANSWER.values[1..if met.uses_http { NO_ANSWER.values.len() } else { 3 }];
    // Nobody charges and then answers 429.
    for symptom in symptoms.iter().filter(|it| it.name != "429") {
        ask(&|| with(NO_ANSWER.name, symptom.name).map(start), &|bounds| {
            only(bounds, &[Fault::Drop, Fault::Delay])
        });
    }
    for luck in CHANCE.values[1..].iter().filter(|_| met.uses_random) {
        ask(&|| with(CHANCE.name, luck.name).map(start), &|bounds| Some(bounds.clone()));
    }
    for percent in (5..100).step_by(10).filter(|_| met.uses_random) {
        // The first question is the one about the money.
        ask(&|| with(LUCK.name, &percent.to_string()).map(start), &|bounds| {
            only(bounds, &[Fault::Drop]).filter(|_| *bounds == asked[0].bounds)
        });
    }
    // While a server is down, every request to it fails. Once it is back, the order must be paid.
    let (world, first) = (from.world(), &asked[0].bounds);
    for (role, symptoms) in [(Role::Bank, symptoms), (Role::Server, &symptoms[..1])] {
        let server = world.nodes_as(role)[0];
        let may_crash = first.faults.of(Fault::Crash) > 0 && first.may_suffer(server);
        for symptom in symptoms.iter().filter(|_| may_crash) {
            let outage = || {
                after_outage(&with(NO_ANSWER.name, symptom.name)?, &world.names()[server.index()])
            };
            ask(&outage, &|bounds| Some(faultless(bounds)));
        }
    }
    all
}

fn faultless(bounds: &Bounds) -> Bounds {
    Bounds { way: Way::Timed { faults: 0 }, faults: Faults::NONE, ..bounds.clone() }
}

/// Keeps only these kinds of faults. `None` if none of them is allowed.
fn only(bounds: &Bounds, kinds: &[Fault]) -> Option<Bounds> {
    let faults =
        kinds.iter().fold(Faults::NONE, |kept, kind| kept.with(*kind, bounds.faults.of(*kind)));
    (faults != Faults::NONE).then(|| Bounds { faults, ..bounds.clone() })
}

fn after_outage(setup: &Setup, server: &str) -> Option<Timeline> {
    let script = format!(
        "run lock/python\nat 0s submit order 42\nat 0s crash {server} 60s\nplay until 61s\n"
    );
    after_script(&Script::parse_in(&script, setup).ok()?, Way::Timed { faults: 0 }).ok()
}
