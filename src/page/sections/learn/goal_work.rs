//! A learner's tries and win at a lesson's goal, as they outlast the run of that lesson.

use faultline_lessons::{GoalTry, LessonState};
use faultline_player::player::saved_timeline::{
    Replayed, SavedTimeline, restore_timeline, save_timeline,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct GoalWork {
    #[serde(rename = "lesson")]
    pub(crate) lesson: String,
    /// The tries. Two misses among them unlock the hint.
    #[serde(rename = "tries")]
    tries: Vec<GoalTry>,
    #[serde(rename = "win", skip_serializing_if = "Option::is_none")]
    win: Option<SavedTimeline>,
}

/// Puts the `earlier` tries that `tries` lacks before them, so that the last try stays the last.
fn join(tries: &mut Vec<GoalTry>, earlier: &[GoalTry]) {
    let mut missing = earlier.to_vec();
    for tried in &*tries {
        if let Some(at) = missing.iter().position(|other| other == tried) {
            missing.remove(at);
        }
    }
    tries.splice(0..0, missing);
}

impl GoalWork {
    /// Returns `None` if the goal has not been tried.
    pub(super) fn of(lesson_state: &mut LessonState) -> Option<GoalWork> {
        let lesson = lesson_state.lesson().id.to_owned();
        let record = &mut lesson_state.goal_record;
        let (tries, win) = (record.tries.clone(), record.win.as_mut().map(save_timeline));
        (!tries.is_empty()).then_some(GoalWork { lesson, tries, win })
    }

    pub(crate) fn absorb(&mut self, earlier: &GoalWork) {
        join(&mut self.tries, &earlier.tries);
        self.win = self.win.take().or_else(|| earlier.win.clone());
    }

    /// Adds this work to the open lesson. A win that no longer plays to its end is left out.
    pub(super) fn restore(&self, lesson_state: &mut LessonState) {
        let record = &mut lesson_state.goal_record;
        join(&mut record.tries, &self.tries);
        if record.win.is_none()
            && let Some((win, Replayed::Whole)) = self.win.as_ref().and_then(restore_timeline)
        {
            record.win = Some(win);
        }
    }
}
