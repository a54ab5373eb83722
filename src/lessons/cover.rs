//! The step at which a lesson's cover rests.

use super::rehearsal::Rehearsal;
use crate::engine::Script;
use crate::ledger::Law;

/// Laws whose breach leads to the damage, and has cost no customer anything yet.
const PRECURSORS: [Law; 3] =
    [Law::AT_MOST_ONE_HOLDER, Law::ONE_LEADER_A_TERM, Law::REPLICAS_NEVER_DISAGREE];

/// Finds the step that does the damage. If no law breaks, finds the moment at which the lesson judges its cure.
pub(super) fn telling_step(script: &Script, mistake: &Rehearsal) -> Option<usize> {
    let run = mistake.timeline();
    if run.index().breaks().is_empty() {
        let question = script.task.parts.iter().rfind(|part| !part.cured)?.question.as_ref()?;
        return mistake.step_at(question.moment.as_ref()?.what, &run.world().names());
    }
    let (_, step) = run.index().breaks().iter().find(|(law, _)| !PRECURSORS.contains(law))?;
    Some(*step as usize)
}
