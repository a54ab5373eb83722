//! A saved run: every branch as a script, and the position in its lesson.

use std::sync::Arc;

use faultline_engine::{By, Timeline};
use faultline_lessons::{Bookmark, GoalTry, Lesson, LessonState};
use faultline_player::base::section::Section;
use faultline_player::player::free_play::Guide;
use faultline_player::player::run::Run;
use faultline_player::player::saved_timeline::{
    Replayed, SavedTimeline, restore_timeline, save_timeline,
};
use serde::{Deserialize, Serialize};

use super::released::AnyLesson;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct SavedRun {
    pub lesson: Option<SavedLesson>,
    pub timeline: SavedTimeline,
    #[serde(default, skip_serializing_if = "Guide::is_empty")]
    pub guide: Guide,
    /// The run's section. If `None`, a lesson belongs to Learn and any other run to the Playground.
    #[serde(rename = "place")]
    pub section: Option<Section>,
    /// The undo history: the run before each recent change, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub undo: Vec<SavedTimeline>,
    /// The run of the fix that was chosen last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tryout: Option<SavedTimeline>,
    /// The learner's own try at "Your turn", while it is shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_try: Option<SavedTimeline>,
    /// The run of the interlude that is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interlude: Option<SavedTimeline>,
    /// The learner's tries at the lesson's goal. `win` is the run that reached the goal.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tries: Vec<GoalTry>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub win: Option<SavedTimeline>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(from = "AnyLesson")]
pub(super) struct SavedLesson {
    /// The lesson's id; empty for the user's own script.
    pub id: String,
    pub bookmark: Bookmark,
}

impl SavedRun {
    pub(super) fn of(run: &Run) -> SavedRun {
        let lesson = run.lesson_state().map(|lesson_state| SavedLesson {
            id: lesson_state.lesson().id.to_owned(),
            bookmark: lesson_state.bookmark(),
        });
        let of_lesson = run.teach_aside(|lesson_state| save_timeline(lesson_state.narrated_mut()));
        SavedRun {
            lesson,
            timeline: of_lesson.unwrap_or_else(|| run.saved()),
            guide: run.guide.clone(),
            section: Some(run.section),
            undo: save_undo(run),
            interlude: run
                .teach_aside(|lesson_state| lesson_state.interlude_run_mut().map(save_timeline))
                .flatten(),
            tries: run
                .teach_aside(|lesson_state| lesson_state.goal_record.tries.clone())
                .unwrap_or_default(),
            win: run
                .teach_aside(|lesson_state| {
                    lesson_state.goal_record.win.as_mut().map(save_timeline)
                })
                .flatten(),
            own_try: run
                .teach_aside(|lesson_state| lesson_state.own_try_mut().map(save_timeline))
                .flatten(),
            tryout: run
                .teach_aside(|lesson_state| lesson_state.tryout_mut().map(save_timeline))
                .flatten(),
        }
    }

    /// Returns the script of the current branch.
    pub(super) fn script(&self) -> Option<&String> {
        Some(&self.timeline.branches.get(self.timeline.current)?.script)
    }

    /// Replays the run. `own` is the user's script that the run was opened from.
    ///
    /// A lesson whose settings have changed since saving uses its current run. The saved run is
    /// then added to `displaced`, if the learner had changed it.
    pub(super) fn restore(
        &self,
        own: Option<Arc<Lesson>>,
        displaced: &mut Vec<Timeline>,
    ) -> Option<(Run, Replayed)> {
        let (timeline, mut fit) = restore_timeline(&self.timeline)?;
        let mut undo = &self.undo[..];
        let mut lesson_state = self.restore_lesson(own.as_ref());
        let lesson_setup =
            lesson_state.as_mut().map(|lesson_state| lesson_state.narrated_mut().setup().clone());
        // A run whose lesson no longer exists is restored without the lesson.
        let mut run = match (lesson_state, own) {
            (Some(mut lesson_state), _) if lesson_setup.as_ref() != Some(timeline.setup()) => {
                if has_own_moves(&timeline, lesson_state.timeline()) {
                    displaced.push(timeline);
                } else {
                    fit = Replayed::Whole;
                }
                undo = &[];
                lesson_state.arrive();
                Run::of_lesson(lesson_state)
            }
            (Some(mut lesson_state), _) => {
                *lesson_state.narrated_mut() = timeline;
                if let Some(run) = lesson_state.interlude_run_mut()
                    && let Some((saved, _)) = self.interlude.as_ref().and_then(restore_timeline)
                    && saved.setup() == run.setup()
                {
                    *run = saved;
                }
                if let Some((own_try, _)) = self.own_try.as_ref().and_then(restore_timeline) {
                    lesson_state.restore_own_try(own_try);
                }
                Run::of_lesson(lesson_state)
            }
            (None, Some(own)) => Run::with_origin(own, timeline),
            (None, None) => Run::new(timeline),
        };
        run.recall(&self.timeline);
        run.guide.clone_from(&self.guide);
        run.earlier = undo.iter().rev().cloned().map(Into::into).collect();
        run.section = self.section.unwrap_or(run.section);
        Some((run, fit))
    }

    fn restore_lesson(&self, own: Option<&Arc<Lesson>>) -> Option<LessonState> {
        let SavedLesson { id, bookmark } = self.lesson.as_ref()?;
        let lesson =
            faultline_lessons::find(id).or(own).filter(|it| !it.script.task.parts.is_empty())?;
        let mut lesson_state = LessonState::new(Arc::clone(lesson)).ok()?;
        lesson_state.goal_record.tries.clone_from(&self.tries);
        if let Some((win, Replayed::Whole)) = self.win.as_ref().and_then(restore_timeline) {
            lesson_state.goal_record.win = Some(win);
        }
        lesson_state.open_at(bookmark);
        Some(lesson_state)
    }
}

/// Returns whether `saved` has extra branches, or more manual moves than the lesson's run.
fn has_own_moves(saved: &Timeline, lessons: &Timeline) -> bool {
    let by_hand = |run: &Timeline| {
        run.branch().log().iter().filter(|entry| matches!(entry.by, By::Hand { .. })).count()
    };
    saved.branches().len() > 1 || by_hand(saved) > by_hand(lessons)
}

fn save_undo(run: &Run) -> Vec<SavedTimeline> {
    /// The size limit of a run's undo history, which leaves browser storage for the runs themselves.
    const MOST_BYTES: usize = 16 * 1024;
    let mut bytes = 0;
    let latest = run.earlier.iter().rev().take_while(|earlier| {
        bytes += earlier.branches.iter().map(|branch| branch.script.len()).sum::<usize>();
        bytes <= MOST_BYTES
    });
    latest.map(|earlier| SavedTimeline::clone(earlier)).collect()
}

/// Saves the lesson's other run, which the current part is not about.
pub(super) fn save_other_side(run: &Run) -> Option<SavedTimeline> {
    run.teach_aside(|lesson_state| lesson_state.aside_mut().map(save_timeline))?
}

pub(super) fn restore_other_side(
    saved: &SavedTimeline,
    run: &Run,
    displaced: &mut Vec<Timeline>,
) -> Option<()> {
    let (kept, Replayed::Whole) = restore_timeline(saved)? else { return None };
    run.teach_aside(|lesson_state| match lesson_state.aside_mut() {
        Some(other) if other.setup() == kept.setup() => *other = kept,
        Some(other) if has_own_moves(&kept, other) => displaced.push(kept),
        _ => {}
    });
    Some(())
}
