//! The script that a run was opened from, with its title, its task and its comments.

use std::sync::{Arc, OnceLock};

use super::run::Run;
use crate::engine::Timeline;
use crate::engine::script::{Halt, Task};
use crate::engine::undone::Undone;
use crate::lessons::{Lesson, LessonState};

/// Of a run that is no lesson.
pub struct Origin {
    pub lesson: Arc<Lesson>,
    /// Where the script's moves lead to.
    end: usize,
    aftermath: OnceLock<Vec<Undone>>,
}

impl Origin {
    /// Whether a run is still what the script makes of it.
    pub fn is_of(&self, run: &Timeline) -> bool {
        run.branches().len() == 1
            && run.position() == self.end
            && *run.setup() == self.lesson.script.setup
    }

    /// Returns the faults that follow the damage in the script's own run.
    pub(super) fn aftermath(&self) -> &[Undone] {
        self.aftermath.get_or_init(|| self.lesson.script.play().timeline.aftermath())
    }
}

impl Run {
    /// `timeline` is what the script leads to. A script with texts or questions becomes a lesson.
    ///
    /// # Errors
    /// A move of a later run is not possible.
    pub fn of_script(lesson: Lesson, timeline: Timeline) -> Result<Run, Halt> {
        let script = &lesson.script;
        if !script.task.parts.is_empty() {
            let has_cover = lesson.has_cover();
            let mut lecture = LessonState::new(Arc::new(lesson))?;
            if has_cover {
                lecture.turn_to(0);
                lecture.arrive();
            }
            return Ok(Run::of_lesson(lecture));
        }
        // A fault that never happened is named by its line, so its script stays.
        let says_all = script.title.is_empty()
            && !timeline.undone().iter().any(|fault| fault.is_final(&timeline))
            && script.task == Task::default()
            && script.to_string() == lesson.source;
        let lesson = Arc::new(lesson);
        Ok(if says_all { Run::new(timeline) } else { Run::with_origin(lesson, timeline) })
    }

    /// A run that keeps the title and the task of the script that it comes from.
    pub fn with_origin(lesson: Arc<Lesson>, timeline: Timeline) -> Run {
        let end = timeline.position();
        let mut run = Run::new(timeline);
        run.origin = Some(Arc::new(Origin { lesson, end, aftermath: OnceLock::new() }));
        run
    }

    /// The user's own script that it belongs to.
    pub fn script(&self) -> Option<Arc<Lesson>> {
        let lecture = self.lecture().map(|it| Arc::clone(it.lesson())).filter(|it| it.is_own());
        lecture.or_else(|| self.origin.as_ref().map(|it| Arc::clone(&it.lesson)))
    }

    /// The script whose mistake is to be found and cured.
    pub fn script_to_cure(&self) -> Option<Arc<Lesson>> {
        self.script().filter(|it| it.script.task.is_to_be_cured)
    }
}
