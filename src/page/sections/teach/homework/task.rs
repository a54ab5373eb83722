//! What a trainer can set as homework.

use faultline_engine::words::Lang;
use faultline_engine::words::text::labelled;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::levels::{self, Level};

use crate::page::sections::learn::repair;

#[derive(Clone, Copy, PartialEq)]
pub enum HomeworkTask {
    Exercise(Exercise),
    Level(&'static Level),
}

impl HomeworkTask {
    pub(super) fn all() -> Vec<HomeworkTask> {
        let levels = levels::all().iter().map(HomeworkTask::Level);
        Exercise::all().map(HomeworkTask::Exercise).chain(levels).collect()
    }

    /// Lists the tasks that `is_wanted` accepts, in the order of [`HomeworkTask::all`].
    pub(super) fn matching(is_wanted: &dyn Fn(&HomeworkTask) -> bool) -> Vec<HomeworkTask> {
        let mut tasks = HomeworkTask::all();
        tasks.retain(is_wanted);
        tasks
    }

    pub(crate) fn with_id(id: &str) -> Option<HomeworkTask> {
        match id.strip_prefix("repair/") {
            Some(level) => levels::find(level).map(HomeworkTask::Level),
            None => Exercise::with_id(id).map(HomeworkTask::Exercise),
        }
    }

    /// Returns the task's name in hand-ins, which is also its address in Learn: `repair/undo`.
    pub(super) fn id(self) -> String {
        match self {
            HomeworkTask::Exercise(exercise) => exercise.id(),
            HomeworkTask::Level(level) => ["repair/", level.id].concat(),
        }
    }

    /// Returns the task's name in a link to homework: `locks-break`, `repair-undo`.
    pub(super) fn short_name(self) -> String {
        self.id().trim_start_matches("review-").replace('/', "-")
    }

    pub(super) fn title(self, lang: Lang) -> String {
        match self {
            HomeworkTask::Exercise(exercise) => exercise.title(lang),
            HomeworkTask::Level(level) => {
                labelled(lang, repair::TITLE.say(lang), level.title.say(lang))
            }
        }
    }
}
