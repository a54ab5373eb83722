//! The script that a search begins with, and warnings where the search departs from the script.

use faultline_arenas::simulation::Event;
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::script::Script;
use faultline_kernel::Seed;

use crate::cli::real_python::PythonOption;
use crate::cli::source::{Source, protocol_named};

/// Reads the script. A protocol's opening run stops at its first request, as no fault after its end could break a law.
pub(super) fn source(script: &str, python: &PythonOption) -> Result<Source, String> {
    let whole = Source::read_for(script, python)?;
    Ok(protocol_named(script).map_or(whole, Source::of_opening))
}

/// Returns a warning about the script's settings that the searched protocol does not have.
pub(super) fn left_behind(written: &Setup, setup: &Setup) -> Option<String> {
    let changed = written.settings.changed().into_iter();
    let left = changed.filter(|it| setup.settings.get(it.name) != Some(it.value));
    let mut left: Vec<String> = left.map(|setting| setting.to_string()).collect();
    if !written.settings.logs().is_empty() && setup.settings.logs().is_empty() {
        left.push("given logs".into());
    }
    (!left.is_empty()).then(|| {
        format!(
            "ignoring the script's {}: {}/{} has no such setting",
            left.join(", "),
            setup.entry.arena.id,
            setup.entry.id
        )
    })
}

/// Returns a warning if the script runs differently under `seed least`, which a search needs.
pub(super) fn other_draws(script: &Script, start: &Timeline) -> Option<String> {
    let Seed::Number(seed) = script.setup.seed else { return None };
    let played = script.play();
    let same = events(start).starts_with(&events(&played.timeline)) && played.error.is_none();
    (!same).then(|| {
        format!(
            "the search runs the script with `seed least`, and it goes differently than with its own \
             seed {seed}"
        )
    })
}

/// Returns a warning if every payment is settled at the script's end, so that faults can no longer do harm.
pub(super) fn nothing_left(start: &Timeline) -> Option<&'static str> {
    (start.world().commands().iter().all(|command| command.given) && start.is_quiet() && !start.is_unsettled() && start.broken().is_empty()).then_some(
        "the search begins at the script's end, where every payment is settled. To try faults during a payment, end the script earlier",
    )
}

fn events(run: &Timeline) -> Vec<&Event> {
    run.index().events().iter().map(|(_, event)| event).collect()
}
