//! "Make a lesson of this run": finds the incident, and asks the worker for a talk about it.

#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Script, Timeline};
use faultline_lab::Shown;
use faultline_lab::run_text::RunTextAsk;
use faultline_player::player::run::Run;
use faultline_player::player::scripts;

fn has_damage(run: &Timeline) -> bool {
    run.index().standing_breaks(run.len()).next().is_some()
}

/// Returns the run from before the last change, if the change altered the setup but not the number of faults.
fn before_change_of_setup(run: &Run) -> Option<Run> {
    let old = Script::parse(&run.earlier.last()?.branches.first()?.script).ok()?;
    if old.setup == *run.look().setup() {
        return None;
    }
    let faults = |run: &Run| RunFault::all(&run.look()).len();
    run.undone().filter(|before| faults(before) == faults(run))
}

/// Builds the request for the lesson of a run, or of the damaged run that the user has just fixed. `kept` has the ids of
/// the user's own lessons.
#[inline(never)]
fn lesson_ask(lang: Lang, run: &Run, kept: &[&str]) -> Option<RunTextAsk> {
    let before = before_change_of_setup(run);
    let (damaged, fixed) = if !has_damage(&run.look()) {
        (before.as_ref()?, Some(run))
    } else if RunFault::all(&run.look()).is_empty() {
        // The earlier run may be a protocol's opening, which nobody has chosen as a fix.
        (run, None)
    } else {
        (run, before.as_ref())
    };
    let mut whole = damaged.look().clone();
    whole.play_out_within(MOST_PLAYED);
    let (law, _) = whole.headline_law()?;
    let shown =
        Shown { title: String::new(), script: scripts::whole(&whole), step: whole.len() as u32 };
    let fixed = fixed.map(|run| scripts::whole(&run.look())).unwrap_or_default();
    let titles =
        kept.iter().filter_map(|id| Some(faultline_lessons::find(id)?.title(lang).to_owned()));
    Some(RunTextAsk::lesson(lang, shown, law.name, fixed, titles.collect()))
}
