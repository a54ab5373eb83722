//! The script that a run was opened from, with its title, its task and its comments.

use std::sync::{Arc, OnceLock};

use faultline_engine::Timeline;
use faultline_engine::run::undone::Undone;
use faultline_engine::script::{Halt, Task};
use faultline_lessons::{Lesson, LessonState};

use super::run::Run;

/// The source script of a run that is not shown as a lesson.
pub struct Origin {
    pub lesson: Arc<Lesson>,
    /// The step at which the script's moves end.
    end: usize,
    aftermath: OnceLock<Vec<Undone>>,
}

impl Origin {
    /// Returns whether `run` still has the script's setup, a single branch, and the script's final position.
    pub fn is_of(&self, run: &Timeline) -> bool {
        run.branches().len() == 1
            && run.position() == self.end
            && *run.setup() == self.lesson.script.setup
    }

    /// Returns the faults that follow the damage in the script's own run.
    pub(crate) fn aftermath(&self) -> &[Undone] {
        self.aftermath.get_or_init(|| self.lesson.script.play().timeline.aftermath())
    }
}

impl Run {
    /// Creates a run from a script and the `timeline` that playing it produced. A script with texts
    /// or questions becomes a lesson.
    ///
    /// # Errors
    /// Fails if one of the script's later runs has an impossible move.
    pub fn of_script(lesson: Lesson, timeline: Timeline) -> Result<Run, Halt> {
        let script = &lesson.script;
        if !script.task.parts.is_empty() {
            let has_cover = lesson.has_cover();
            let mut lesson_state = LessonState::new(Arc::new(lesson))?;
            if has_cover {
                lesson_state.turn_to(0);
                lesson_state.arrive();
            }
            return Ok(Run::of_lesson(lesson_state));
        }
        // Keep the script if a fault never happened, because the warning cites the fault's line.
        let says_all = script.title.is_empty()
            && !timeline.undone().iter().any(|fault| fault.is_final(&timeline))
            && script.task == Task::default()
            && script.to_string() == lesson.source;
        let lesson = Arc::new(lesson);
        Ok(if says_all { Run::new(timeline) } else { Run::with_origin(lesson, timeline) })
    }

    /// Creates a run that keeps the title and the task of its script.
    pub fn with_origin(lesson: Arc<Lesson>, timeline: Timeline) -> Run {
        let end = timeline.position();
        let mut run = Run::new(timeline);
        run.origin = Some(Arc::new(Origin { lesson, end, aftermath: OnceLock::new() }));
        run
    }

    /// Returns the user's own script that the run was opened from.
    pub fn script(&self) -> Option<Arc<Lesson>> {
        let lesson_state =
            self.lesson_state().map(|it| Arc::clone(it.lesson())).filter(|it| it.is_own());
        lesson_state.or_else(|| self.origin.as_ref().map(|it| Arc::clone(&it.lesson)))
    }

    /// Returns the run's script if its task is to find and cure a mistake.
    pub fn script_to_cure(&self) -> Option<Arc<Lesson>> {
        self.script().filter(|it| it.script.task.is_to_be_cured)
    }
}
