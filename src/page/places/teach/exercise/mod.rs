//! A class's exercise: the trainer sets it and plays its solutions, and each student's page submits a solution.
//!
//! The server judges and groups the solutions. A solution on the projector is a separate run beside the lesson's, and
//! closes as soon as anything else is shown. Addresses and sessions refer to the exercise's slide instead of that run.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_engine::script::Variation;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Script, Timeline};
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use faultline_lessons::plan::Slide;
use serde::{Deserialize, Serialize};

use super::class::Bilingual;
use super::goal::{GoalCounts, PresentedGoal};
use super::results::Tally;
use super::turning::SlidePosition;
use crate::page::player::run::Run;
use crate::page::state::{DisplayMode, State};

const COUNT: Text = Text::new("{} begun · {} solved", "{} 人已开始 · {} 人已完成");
const SOLUTION: Text = Text::new("From the class: {}. {}", "学员的解法：{}。{}");

/// The server's count of the latest exercise or goal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SolutionCounts {
    /// The [`Exercises::round`] in which the exercise was set.
    pub(crate) round: u32,
    /// A tally with one right choice per group of solutions, largest first. The last choice counts
    /// the students who have only begun.
    pub(crate) tally: Tally,
    /// A script for each group that has a name.
    pub(crate) runs: Vec<String>,
    /// The first picks among the fixes, or the numbers of hints that were taken.
    #[serde(default)]
    pub(crate) effort: Tally,
    pub(crate) goal: Option<GoalCounts>,
}

impl SolutionCounts {
    pub(super) fn count(&self, lang: Lang) -> String {
        let counts = [self.tally.voters(), self.tally.right_votes()].map(|count| count.to_string());
        fill(COUNT.say(lang), &counts)
    }

    /// Writes the count, the groups, and the first picks or the hints, one a line.
    pub(super) fn lines(&self, lang: Lang) -> String {
        [self.count(lang), self.tally.counted(lang), self.effort.counted(lang)].join("\n")
    }
}

/// A student's work on an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    /// The exercise's id.
    #[serde(rename = "drill")]
    pub(crate) exercise: String,
    /// The name of the fix that was tried first.
    pub(crate) first_pick: String,
    pub(crate) hints: usize,
    /// A script or the name of a fix; empty until the exercise is solved.
    pub(crate) solution: String,
    /// Whether `solution` is a level's program that has never passed. Hand-ins of 0.2.0 do not say.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_draft: bool,
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Exercises {
    /// An exercise outside the course's plan. Its slide covers the slide at which the trainer set it.
    pub(crate) unplanned: Option<Exercise>,
    /// The number of classes begun so far, with which the server keeps their votes and solutions apart.
    pub(crate) round: u32,
    /// The exercise whose solution names are revealed. They are hidden at first, since they would
    /// help students who are still working.
    pub(super) named: Option<Exercise>,
    pub(super) standing: Option<SolutionCounts>,
    pub(crate) watched: Option<ProjectedRun>,
    pub(super) goal: PresentedGoal,
}

/// A run on the projector beside the course: a student's solution, the review's sample solution, or a part's variation.
#[derive(Clone, PartialEq)]
pub(crate) struct ProjectedRun {
    pub(super) story: Bilingual,
    /// The variation's index, if the run is a variation.
    pub(super) variation: Option<usize>,
    run: Run,
    /// The lesson to come back to.
    lesson: Run,
}

impl State {
    pub(super) fn set_exercise(&mut self, kind: ExerciseKind) {
        self.come_back();
        let exercise =
            self.run().lesson_state().map(|lesson_state| Exercise::at(lesson_state.lesson(), kind));
        self.teach.exercises.unplanned = exercise;
        self.dialog = None;
    }

    pub(super) fn exercise(&self) -> Option<Exercise> {
        if let Slide::Exercise(exercise) = self.slide()? { Some(exercise) } else { None }
    }

    /// Returns the count of the exercise or goal whose slide is shown.
    pub(super) fn standing(&self) -> Option<&SolutionCounts> {
        let id = self.exercise().map(Exercise::id).or_else(|| self.class_goal())?;
        let Exercises { standing, round, .. } = &self.teach.exercises;
        standing.as_ref().filter(|known| known.round == *round && known.tally.question == id)
    }

    pub(super) fn watch_solution(&mut self, group: usize) -> Option<()> {
        let SolutionCounts { tally, runs, .. } = self.standing()?;
        let timeline = Script::parse(runs.get(group)?).ok()?.play().timeline;
        let name = tally.choices.get(group)?;
        let exercise = self.exercise()?;
        let story = Bilingual::of(|lang| {
            fill(SOLUTION.say(lang), &[name.say(lang), &exercise.reason(lang, &name.en)])
        });
        self.teach.exercises.named = self.exercise();
        self.play_solution(timeline, story, None);
        Some(())
    }

    /// Plays variation `nth` of the open part, or the next variation if `nth` is `None`.
    pub(super) fn vary(&mut self, nth: Option<usize>) -> Option<()> {
        let shown = self.teach.exercises.watched.as_ref().and_then(|watched| watched.variation);
        let variations = self.variations();
        let nth =
            nth.or(shown.map(|shown| shown + 1)).unwrap_or(0).checked_rem(variations.len())?;
        self.close_solution();
        self.come_back();
        let story = Bilingual::of(|lang| variations[nth].text.say(lang).into());
        self.play_solution(variations[nth].play(), story, Some(nth));
        Some(())
    }

    /// Lists the variations of the current part, also while one of them is shown.
    pub(crate) fn variations(&self) -> Vec<Variation> {
        let is_at_part = self.slide_position == SlidePosition::Lesson
            && self.teach.exercises.unplanned.is_none();
        match self.addressed_run().lesson_state() {
            Some(lesson_state) if is_at_part => {
                lesson_state.variations().into_iter().cloned().collect()
            }
            _ => Vec::new(),
        }
    }

    fn play_solution(
        &mut self,
        mut timeline: Timeline,
        story: Bilingual,
        variation: Option<usize>,
    ) {
        if !self.still {
            timeline.seek(0);
        }
        let run = Run::new(timeline);
        self.teach.exercises.watched =
            Some(ProjectedRun { story, variation, run: run.clone(), lesson: self.run().clone() });
        self.open(run);
        self.playing = !self.still;
        self.to_beat = false;
        self.fit = true;
    }

    /// Returns the shown run, or the lesson's run while a solution or variation is on the projector.
    pub(crate) fn addressed_run(&self) -> &Run {
        match &self.teach.exercises.watched {
            Some(ProjectedRun { run, lesson, .. }) if run.is(self.run()) => lesson,
            _ => self.run(),
        }
    }

    /// Returns a copy of the state with the projected solution closed, or `None` if no solution is projected.
    pub(crate) fn without_solution(&self) -> Option<State> {
        let mut page = self.teach.exercises.watched.as_ref().map(|_| self.clone())?;
        page.close_solution();
        Some(page)
    }

    /// Returns whether the slide reveals its solutions' names, or `None` if there are no solutions.
    pub(super) fn names_solutions(&self) -> Option<bool> {
        self.standing()?.runs.first().map(|_| self.teach.exercises.named == self.exercise())
    }

    /// Returns the slide's exercise if no solution has come in.
    pub(super) fn unsolved_exercise(&self) -> Option<Exercise> {
        let exercise = self.exercise()?;
        if self.names_solutions().is_none() { Some(exercise) } else { None }
    }

    pub(super) fn shows_variation(&self) -> bool {
        self.teach.exercises.watched.as_ref().is_some_and(|watched| watched.variation.is_some())
    }

    /// Closes the solution on the projector. Returns whether one was open.
    pub(crate) fn close_solution(&mut self) -> bool {
        let shown = self.addressed_run().clone();
        let Some(ProjectedRun { run, .. }) = self.teach.exercises.watched.take() else {
            return false;
        };
        if self.runs.len() > 1 {
            self.runs.retain(|open| !open.is(&run));
        }
        self.at = self.index_of(&shown).unwrap_or(0);
        self.playing = false;
        self.selected = None;
        self.deselect();
        true
    }

    /// Handles Next or Previous between an exercise, its named groups and a solution. Returns
    /// whether the press was handled.
    pub(crate) fn turn_from_exercise(&mut self, onward: bool) -> bool {
        if self.dialog.is_some() {
            return false;
        }
        if onward && let Some((run, [en, zh])) = self.unsolved_exercise().and_then(Exercise::answer)
        {
            self.play_solution(run, Bilingual { en, zh }, None);
            return true;
        }
        if onward && self.names_solutions() == Some(true) && self.watch_solution(0).is_some() {
            return true;
        }
        let is_variation = self.shows_variation();
        if self.close_solution() && (!onward || is_variation) {
            return true;
        }
        if self.names_solutions() == Some(!onward) {
            self.teach.exercises.named = if onward { self.exercise() } else { None };
            return true;
        }
        self.teach.exercises.unplanned.take().is_some()
    }

    /// Closes a solution and an unplanned exercise.
    pub(crate) fn leave_exercise(&mut self) {
        self.close_solution();
        self.teach.exercises.unplanned = None;
    }

    /// Closes the solution and the unplanned exercise if presenting has ended or another run is
    /// shown. Also resets the slides of a goal that is no longer shown.
    pub(crate) fn leave_hidden_exercise(&mut self) {
        let has_left = self.guise != DisplayMode::Presented && !self.shows_variation();
        let watched = self.teach.exercises.watched.as_ref();
        if has_left || watched.is_some_and(|watched| !watched.run.is(self.run())) {
            self.leave_exercise();
        }
        self.follow_class_goal();
    }

    /// Returns the work that the screen shows, if it is at one of a review's exercises.
    pub(crate) fn exercise_work(&self) -> Option<Work> {
        if self.screen.is_home {
            return None;
        }
        let lesson_state = self.run().lesson_state()?;
        let review = lesson_state.review.as_ref()?;
        let exercise = lesson_state.vote_id(&lesson_state.part_name());
        let Some(attempts) = self.attempts() else {
            let solution = lesson_state
                .review_task()
                .and_then(|_| review.break_it.solution(lesson_state.timeline()));
            let (hints, solution) = (review.hints, solution.unwrap_or_default());
            return Some(Work { exercise, hints, solution, ..Work::default() });
        };
        let [first_pick, solution] =
            [attempts.tried.first(), attempts.on_stage().filter(|fix| fix.works())]
                .map(|fix| fix.map(|fix| fix.name.clone()).unwrap_or_default());
        Some(Work { exercise, first_pick, solution, ..Work::default() })
    }
}
