//! The step that a lesson's cover shows.

use faultline_engine::Script;
use faultline_kernel::Span;

use crate::rehearsal::Rehearsal;

/// The time after a breach within which a change of a balance is still shown on the cover.
const SOON: Span = Span::ms(50);

/// Finds the step that does the damage. If no law breaks, finds the moment at which the lesson judges its cure.
pub(super) fn telling_step(script: &Script, mistake: &Rehearsal) -> Option<usize> {
    let run = mistake.timeline();
    if run.index().breaks().is_empty() {
        let question = script.task.parts.iter().rfind(|part| !part.cured)?.question.as_ref()?;
        return mistake.step_at(question.moment.as_ref()?.what, &run.world().names());
    }
    let ((_, broken), index) = (run.first_damage(run.len())?, run.index());
    let accounts = |step| run.branch().world(step).books().accounts;
    let mut soon = broken + 1..index.first_after(index.time(broken) + SOON);
    Some(
        soon.rfind(|step| index.is_news(*step) && accounts(*step) != accounts(step - 1))
            .unwrap_or(broken),
    )
}
