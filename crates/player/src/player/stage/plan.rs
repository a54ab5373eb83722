//! Decides what the stage keeps from one run to the next, so that machines keep their places.

use faultline_engine::words::Lang;
use faultline_lessons::Side;
use faultline_pictures::stage::StageNeeds;

use crate::player::run::Run;

/// Computes the space that the stage needs for a run, and for the other runs of its lesson.
pub(super) fn survey(run: &Run, lang: Lang) -> StageNeeds {
    let now = run.look();
    let mut survey = if run.lesson_state().is_some() {
        StageNeeds::of(&now, lang)
    } else {
        StageNeeds::with_sql(&now, lang)
    };
    if let Some(lesson_state) = run.lesson_state() {
        let others = lesson_state.timelines().iter().filter(|other| !std::ptr::eq(*other, &*now));
        for other in others {
            if other.world().names() == survey.cast.names {
                survey.cast.include(&StageNeeds::of(other, lang).cast);
            }
        }
        // A survey looks only at the first steps of a long run, but the lesson shows its cure's end too.
        let cured = lesson_state.rehearsed(Side::Cure);
        if cured.world().names() == survey.cast.names {
            survey.cast.include(&StageNeeds::at_playhead(cured, lang).cast);
        }
    }
    survey
}

/// Returns whether `run` reuses the layout of `before`: within one lesson, or in free play with the
/// same protocol and program.
pub(super) fn continues(before: &Run, run: &Run) -> bool {
    let (old, new) = (before.look(), run.look());
    let (old, new) = (old.setup(), new.setup());
    let is_same_system =
        std::ptr::eq(old.entry, new.entry) && old.settings.program() == new.settings.program();
    before.is(run) || is_same_system && run.lesson_state().is_none() && run.script().is_none()
}
