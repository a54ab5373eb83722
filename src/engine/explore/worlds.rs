//! The other worlds in which a Python program is searched, once it has survived the usual one.
//!
//! The kernel only loses and delays messages. What a program sees of that is a setting, and so are its luck and the
//! number of orders. Each is tried alone, and only if the program could notice it.

use super::{Bounds, Chosen, Fault, Faults, Question, Way};
use crate::catalog::Setup;
use crate::protocols::lock::python::settings::{CHANCE, NO_ANSWER, ORDERS};
use crate::protocols::program::Coverage;

/// The faults that leave a request unanswered, before or after it has taken effect.
const UNANSWERED: [Fault; 2] = [Fault::Drop, Fault::Delay];

/// Lists the setups with their questions. `asked` are those that were answered in `setup`.
pub(super) fn others(
    setup: &Setup,
    asked: &[Question],
    met: &Coverage,
    chosen: &Chosen,
) -> Vec<(Setup, Question)> {
    let changed = setup.settings.changed();
    let with = |name: &str, value: &str| {
        let is_chosen =
            chosen.settings.iter().any(|it| it == name) || changed.iter().any(|it| it.name == name);
        let mut setup = setup.clone();
        (!is_chosen && setup.settings.set(name, value).is_ok()).then_some(setup)
    };
    let mut all = Vec::new();
    let mut ask = |setup: Option<Setup>, bounds: &dyn Fn(&Bounds) -> Option<Bounds>| {
        let questions = asked
            .iter()
            .filter_map(|it| Some(Question { bounds: bounds(&it.bounds)?, ..it.clone() }));
        all.extend(questions.filter_map(|question| Some((setup.clone()?, question))));
    };
    ask(with(ORDERS.name, "2"), &|bounds| {
        Some(Bounds {
            way: Way::Timed { faults: 0 },
            faults: Faults::NONE,
            any_time: true,
            ..bounds.clone()
        })
    });
    // The module `bank` raises the same for every status.
    let symptoms = &NO_ANSWER.values[1..if met.uses_http { NO_ANSWER.values.len() } else { 3 }];
    for symptom in symptoms {
        ask(with(NO_ANSWER.name, symptom.name), &|bounds| {
            let keep = |kept: Faults, fault| kept.with(fault, bounds.faults.of(fault));
            let faults = UNANSWERED.into_iter().fold(Faults::NONE, keep);
            (faults != Faults::NONE).then(|| Bounds { faults, ..bounds.clone() })
        });
    }
    for luck in CHANCE.values[1..].iter().filter(|_| met.uses_random) {
        ask(with(CHANCE.name, luck.name), &|bounds| Some(bounds.clone()));
    }
    all
}
