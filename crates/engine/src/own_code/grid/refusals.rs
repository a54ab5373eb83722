//! The reasons why SQL is refused, by all engines or by the chosen one.

use faultline_arenas::wallet::{self, ENGINE, Refusal};
use faultline_kernel::text::Lang;

use crate::catalog::Setup;

pub(super) fn refusal(setup: &Setup) -> Option<Refusal> {
    wallet::refusal(setup.open().world()).cloned()
}

/// Says why an answer leaves a setup's engine out, although it could run the file.
pub(super) fn left_out(setup: &Setup) -> Option<Refusal> {
    wallet::recipe_of(setup.entry.id, &setup.settings)?.foreign.clone()
}

/// Tells whether a setup's SQL is written for the other engine.
pub fn is_foreign(setup: &Setup) -> bool {
    left_out(setup).is_some() || refusal(setup).is_some_and(|why| why.is_for_other_engine)
}

/// Returns a setup for each engine to search: the `fixed` one, the one that the file is written for, or else both.
pub(super) fn engines(setup: Setup, fixed: &[String]) -> Vec<Setup> {
    let mut setups = super::varied(setup, &ENGINE, fixed);
    if setups.len() > 1
        && let Some(other) = setups.iter().position(is_foreign)
    {
        setups.remove(other);
    }
    setups
}

/// Lists the refusals by line, each with its engine's name unless the engines agree on it.
pub fn refusals(setup: Setup, fixed: &[String]) -> Vec<(Refusal, Option<&'static str>)> {
    let (setups, mut all) = (engines(setup, fixed), Vec::<(Refusal, _)>::new());
    for (setup, engine) in setups.iter().zip(ENGINE.values) {
        for why in refusal(setup).map(Refusal::each).unwrap_or_default() {
            if let Some((_, name)) = all.iter_mut().find(|(known, _)| *known == why) {
                *name = None;
            } else {
                let place = all.iter().take_while(|(known, _)| known.line <= why.line).count();
                all.insert(place, (why, (setups.len() > 1).then_some(engine.title.say(Lang::En))));
            }
        }
    }
    all
}
