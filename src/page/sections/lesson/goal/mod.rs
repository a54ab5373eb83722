//! A lesson's goal, played by a class. Each phone tries, the server judges, and the clicker reveals the tries in steps.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::json;
use faultline_lessons::{GoalRecord, LessonState};
use faultline_player::player::cx::PageCx;

use super::RunScreen;
use crate::class::exercise::Work;
use crate::class::goal::{GoalCounts, GoalMove, GoalSlide};
use crate::class::lead::SlidePosition;
use crate::class::screen::{Bilingual, Phase, Shown};
use crate::page::sections::SectionCx;

const COUNT: Text =
    Text::new("On your phone. Tries: {} · Wins: {}", "请在手机上动手。已尝试 {} 次 · {} 人成功");
const FIRST_TRIES: Text = Text::new(
    "First tries: {0} of {1} won. In the end: {2} of {1}.",
    "{1} 人参与：{0} 人一次成功，最终 {2} 人成功。",
);
const NO_TRIES: Text = Text::new("Nobody has tried.", "没有人尝试。");
const OF_STUDENT: Text = Text::new("A winning run from the class.", "这是学员的成功做法。");
const OF_SCRIPT: Text = Text::new("The lesson’s own solution.", "这是本课的参考做法。");

/// The trainer's position among the slides of the open goal.
#[derive(Clone, Default, PartialEq)]
pub(super) struct PresentedGoal {
    id: Option<String>,
    slide: GoalSlide,
    plays_student: bool,
}

/// Returns the open goal's id in messages and results, which is also its address in Learn. The
/// user's own lessons have no such id, because the server does not know them.
fn goal_id(lesson_state: &LessonState) -> Option<String> {
    (lesson_state.goal().is_some() && !lesson_state.lesson().is_own())
        .then(|| lesson_state.vote_id(&lesson_state.part_name()))
}

impl RunScreen {
    /// Returns the id of the goal that a class is at.
    pub(crate) fn class_goal(&self, cx: &SectionCx) -> Option<String> {
        cx.classroom.class.as_ref()?;
        goal_id(&*self.addressed_run(cx).lesson_state()?)
    }

    /// Returns the current slide of the class's goal, unless another slide covers it.
    pub(crate) fn goal_slide(&self, cx: &SectionCx) -> Option<GoalSlide> {
        let exercises = &cx.classroom.exercises;
        self.class_goal(cx)?;
        (self.slide_position == SlidePosition::Lesson && exercises.unplanned.is_none())
            .then_some(exercises.goal.slide)
    }

    pub(crate) fn goal_counts<'a>(&self, cx: &'a SectionCx) -> Option<&'a GoalCounts> {
        self.standing(cx)?.goal.as_ref()
    }

    /// Handles Next or Previous among the slides of a class's goal. Returns whether the press was handled.
    #[inline(never)]
    pub(crate) fn turn_at_class_goal(&mut self, cx: &mut SectionCx, onward: bool) -> bool {
        let Some(slide) = self.goal_slide(cx) else { return false };
        if cx.close_dialog() {
            return true;
        }
        if onward && self.player.is_under_way(cx) {
            self.come_back(cx);
        } else if let Some(next) = slide.beside(onward) {
            self.show_goal_slide(cx, next, onward);
        } else {
            // A win would skip the parts that tell the solution, and the trainer's notes with them.
            let plays_student = cx.classroom.exercises.goal.plays_student;
            self.player.run_mut(cx).teach(|lesson_state| {
                let is_told = lesson_state
                    .goal_texts()
                    .is_some_and(|goal| goal.parts_above < lesson_state.number());
                if is_told || !plays_student {
                    lesson_state.goal_record = GoalRecord::default();
                }
            });
            return false;
        }
        true
    }

    #[inline(never)]
    pub(crate) fn show_goal_slide(&mut self, cx: &mut SectionCx, slide: GoalSlide, may_play: bool) {
        let plays = slide == GoalSlide::WinningRun;
        let winner = self.goal_counts(cx).and_then(|counts| counts.winner.clone());
        cx.classroom.exercises.goal = PresentedGoal {
            id: self.class_goal(cx),
            slide,
            plays_student: plays && winner.is_some(),
        };
        self.player.run_mut(cx).teach(|lesson_state| {
            lesson_state.end_own_try();
            lesson_state.goal_record = GoalRecord::default();
            let has_window = slide >= GoalSlide::Window;
            if lesson_state.goal().is_some_and(|goal| goal.hint.is_some() != has_window) {
                lesson_state.show_hint(has_window);
            }
            if plays && let Some(winner) = winner.or_else(|| GoalMove::of_script(lesson_state)) {
                winner.make(lesson_state);
            }
        });
        self.player.play_to_screen(cx, may_play);
    }

    /// Resets to the first slide when the goal changes. On later slides, marks the class's first tries on the timeline.
    #[inline(never)]
    pub(super) fn follow_class_goal(&mut self, cx: &mut SectionCx) {
        let id = self.class_goal(cx);
        if id != cx.classroom.exercises.goal.id {
            cx.classroom.exercises.goal = PresentedGoal { id, ..PresentedGoal::default() };
        }
        let Some(slide) = self.goal_slide(cx) else { return };
        let marks = match self.goal_counts(cx) {
            Some(counts) if !slide.is_open() => counts.first_tries.clone(),
            _ => Vec::new(),
        };
        self.run(cx).teach_aside(|lesson_state| lesson_state.goal_record.of_class = marks);
    }

    /// Says how the class is doing at its goal.
    pub(crate) fn goal_status(&self, cx: &SectionCx, lang: Lang) -> Option<String> {
        let tally = self.standing(cx).map(|standing| &standing.tally);
        let (players, wins) = tally.map_or((0, 0), |tally| (tally.voters(), tally.right_votes()));
        let (text, counts) = match (self.goal_slide(cx)?, self.goal_counts(cx)) {
            (GoalSlide::Open, counts) => {
                (COUNT, vec![counts.map_or(0, |counts| counts.tries as u64), wins])
            }
            (GoalSlide::WinningRun, _) if cx.classroom.exercises.goal.plays_student => {
                (OF_STUDENT, Vec::new())
            }
            (GoalSlide::WinningRun, _) => (OF_SCRIPT, Vec::new()),
            (_, Some(counts)) if players > 0 => {
                let at_once = counts.first_tries.iter().filter(|tried| tried.is_won).count();
                (FIRST_TRIES, vec![at_once as u64, players, wins])
            }
            _ => (NO_TRIES, Vec::new()),
        };
        Some(fill(text.say(lang), &Vec::from_iter(counts.iter().map(u64::to_string))))
    }

    /// Fills in the phones' screen for the open goal.
    pub(super) fn shown_goal(
        &self,
        cx: &SectionCx,
        lesson_state: &LessonState,
        shown: Shown,
    ) -> Option<Shown> {
        let goal = lesson_state.goal_texts()?;
        Some(Shown {
            exercise: self.class_goal(cx).unwrap_or_default(),
            goal_slide: cx.classroom.exercises.goal.slide,
            asks: Bilingual::of(|lang| goal.text.say(lang).into()),
            text: Bilingual::of(|lang| goal.premise.say(lang).into()),
            ..shown
        })
    }

    /// Fills in the phones' screen for the figure that follows a goal. Each phone keeps its result of the goal.
    pub(super) fn shown_after_goal(
        &self,
        cx: &SectionCx,
        lesson_state: &LessonState,
        shown: Shown,
    ) -> Option<Shown> {
        let (text, screen) = (shown.text.clone(), lesson_state.vote_id(&lesson_state.part_name()));
        let (part, _) =
            screen.rsplit_once('/').filter(|_| !lesson_state.lesson().is_own()).unwrap_or_default();
        Some(Shown {
            phase: Phase::Reading,
            exercise: if part.is_empty() { String::new() } else { format!("{part}/goal") },
            goal_slide: GoalSlide::WinningRun,
            text,
            ..self.shown_goal(cx, lesson_state, shown)?
        })
    }

    /// Returns a student's work at the open goal. Its solution is the [`GoalMove`] of the shown try, won or not.
    #[inline(never)]
    pub(crate) fn goal_work(&self, cx: &PageCx) -> Option<Work> {
        let lesson_state = self.run(cx).lesson_state()?;
        let (exercise, goal) = (goal_id(&lesson_state)?, lesson_state.goal()?);
        let made = if !lesson_state.shows_own_try() || lesson_state.is_scheduling() {
            None
        } else if goal.is_order() {
            Some(GoalMove::order_in(lesson_state.scripted_run(), goal))
        } else {
            lesson_state.goal_record.tries.last().and_then(|last| last.spot).map(GoalMove::Fault)
        };
        let solution = made.as_ref().map(json::write).unwrap_or_default();
        Some(Work { exercise, solution, ..Work::default() })
    }
}
