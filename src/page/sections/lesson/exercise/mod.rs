//! A class's exercise: the trainer sets it and plays its solutions, and each student's page submits a solution.
//!
//! The server judges and groups the solutions. A solution on the projector is a separate run beside the lesson's, and
//! closes as soon as anything else is shown. Addresses and sessions refer to the exercise's slide instead of that run.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_engine::script::Variation;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_engine::{Script, Timeline};
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use faultline_lessons::plan::Slide;
use faultline_player::player::cx::PageCx;
use faultline_player::player::run::{Opener, Run};
use faultline_player::player::runs::RunId;

use super::RunScreen;
use super::goal::PresentedGoal;
use crate::class::exercise::{SolutionCounts, Work};
use crate::class::lead::SlidePosition;
use crate::class::screen::Bilingual;
use crate::page::sections::SectionCx;

const SOLUTION: Text = Text::new("From the class: {}. {}", "学员的解法：{}。{}");

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Exercises {
    /// An exercise outside the course's plan. Its slide covers the slide at which the trainer set it.
    pub(crate) unplanned: Option<Exercise>,
    /// The number of classes begun so far, with which the server keeps their votes and solutions apart.
    pub(crate) round: u32,
    /// The exercise whose solution names are revealed. They are hidden at first, since they would
    /// help students who are still working.
    pub(crate) named: Option<Exercise>,
    pub(super) standing: Option<SolutionCounts>,
    pub(super) goal: PresentedGoal,
}

/// A run on the projector beside the course: a student's solution, the review's sample solution, or a part's variation.
#[derive(Clone, PartialEq)]
pub(crate) struct ProjectedRun {
    pub(super) story: Bilingual,
    /// The variation's index, if the run is a variation.
    pub(super) variation: Option<usize>,
    run: RunId,
    /// The lesson to come back to.
    pub(super) lesson: RunId,
}

impl RunScreen {
    pub(super) fn set_exercise(&mut self, cx: &mut SectionCx, kind: ExerciseKind) {
        self.come_back(cx);
        let exercise = self
            .run(cx)
            .lesson_state()
            .map(|lesson_state| Exercise::at(lesson_state.lesson(), kind));
        cx.classroom.exercises.unplanned = exercise;
        cx.close_dialog();
    }

    pub(crate) fn exercise(&self, cx: &SectionCx) -> Option<Exercise> {
        if let Slide::Exercise(exercise) = self.slide(cx)? { Some(exercise) } else { None }
    }

    /// Returns the count of the exercise or goal whose slide is shown.
    pub(crate) fn standing<'a>(&self, cx: &'a SectionCx) -> Option<&'a SolutionCounts> {
        let id = self.exercise(cx).map(Exercise::id).or_else(|| self.class_goal(cx))?;
        let Exercises { standing, round, .. } = &cx.classroom.exercises;
        standing.as_ref().filter(|known| known.round == *round && known.tally.question == id)
    }

    pub(super) fn watch_solution(&mut self, cx: &mut SectionCx, group: usize) -> Option<()> {
        let SolutionCounts { tally, runs, .. } = self.standing(cx)?;
        let timeline = Script::parse(runs.get(group)?).ok()?.play().timeline;
        let name = tally.choices.get(group)?;
        let exercise = self.exercise(cx)?;
        let story = Bilingual::of(|lang| {
            fill(SOLUTION.say(lang), &[name.say(lang), &exercise.reason(lang, &name.en)])
        });
        cx.classroom.exercises.named = self.exercise(cx);
        self.play_solution(cx, timeline, story, None);
        Some(())
    }

    /// Plays variation `nth` of the open part, or the next variation if `nth` is `None`.
    pub(super) fn vary(&mut self, cx: &mut SectionCx, nth: Option<usize>) -> Option<()> {
        let shown = self.projected.as_ref().and_then(|watched| watched.variation);
        let variations = self.variations(cx);
        let nth =
            nth.or(shown.map(|shown| shown + 1)).unwrap_or(0).checked_rem(variations.len())?;
        self.close_solution(cx);
        self.come_back(cx);
        let story = Bilingual::of(|lang| variations[nth].text.say(lang).into());
        self.play_solution(cx, variations[nth].play(), story, Some(nth));
        Some(())
    }

    /// Lists the variations of the current part, also while one of them is shown.
    pub(crate) fn variations(&self, cx: &SectionCx) -> Vec<Variation> {
        let is_at_part = self.slide_position == SlidePosition::Lesson
            && cx.classroom.exercises.unplanned.is_none();
        match self.addressed_run(cx).lesson_state() {
            Some(lesson_state) if is_at_part => {
                lesson_state.variations().into_iter().cloned().collect()
            }
            _ => Vec::new(),
        }
    }

    fn play_solution(
        &mut self,
        cx: &mut PageCx,
        mut timeline: Timeline,
        story: Bilingual,
        variation: Option<usize>,
    ) {
        if !cx.window.reduces_motion {
            timeline.seek(0);
        }
        let (mut run, lesson) = (Run::new(timeline), self.player.run_id(cx));
        run.opener = Some(Opener::Projector);
        self.player.open(cx, run);
        self.projected =
            Some(ProjectedRun { story, variation, run: self.player.run_id(cx), lesson });
        self.player.set_playing(!cx.window.reduces_motion);
        self.player.stop_at_beat(false);
        self.player.show_whole_run(true);
    }

    /// Returns the shown run, or the lesson's run while a solution or variation is on the projector.
    pub(crate) fn addressed_run<'a>(&self, cx: &'a PageCx) -> &'a Run {
        match &self.projected {
            Some(ProjectedRun { run, lesson, .. }) if *run == self.player.run_id(cx) => {
                &cx.runs[*lesson]
            }
            _ => self.run(cx),
        }
    }

    /// Returns whether the slide reveals its solutions' names, or `None` if there are no solutions.
    pub(super) fn names_solutions(&self, cx: &SectionCx) -> Option<bool> {
        self.standing(cx)?.runs.first().map(|_| cx.classroom.exercises.named == self.exercise(cx))
    }

    /// Returns the slide's exercise if no solution has come in.
    pub(super) fn unsolved_exercise(&self, cx: &SectionCx) -> Option<Exercise> {
        let exercise = self.exercise(cx)?;
        if self.names_solutions(cx).is_none() { Some(exercise) } else { None }
    }

    pub(crate) fn shows_variation(&self) -> bool {
        self.projected.as_ref().is_some_and(|watched| watched.variation.is_some())
    }

    /// Closes the solution on the projector. Returns whether one was open.
    pub(crate) fn close_solution(&mut self, cx: &mut PageCx) -> bool {
        let Some(ProjectedRun { run, lesson, .. }) = self.projected.take() else { return false };
        let was_shown = run == self.player.run_id(cx);
        // A run that the trainer has replayed with a change is theirs.
        if cx.runs[run].opener == Some(Opener::Projector) {
            cx.runs.close(run);
            if was_shown {
                self.player.close_menu();
                self.player.show_run(cx, lesson);
            }
        }
        true
    }

    /// Returns the story of the solution or the variation on the projector.
    pub(crate) fn projected_story(&self) -> Option<&Bilingual> {
        Some(&self.projected.as_ref()?.story)
    }

    /// Handles Next or Previous between an exercise, its named groups and a solution. Returns
    /// whether the press was handled.
    pub(crate) fn turn_from_exercise(&mut self, cx: &mut SectionCx, onward: bool) -> bool {
        if cx.dialog().is_some() {
            return false;
        }
        if onward
            && let Some((run, [en, zh])) = self.unsolved_exercise(cx).and_then(Exercise::answer)
        {
            self.play_solution(cx, run, Bilingual { en, zh }, None);
            return true;
        }
        if onward && self.names_solutions(cx) == Some(true) && self.watch_solution(cx, 0).is_some()
        {
            return true;
        }
        let is_variation = self.shows_variation();
        if self.close_solution(cx) && (!onward || is_variation) {
            return true;
        }
        if self.names_solutions(cx) == Some(!onward) {
            cx.classroom.exercises.named = if onward { self.exercise(cx) } else { None };
            return true;
        }
        cx.classroom.exercises.unplanned.take().is_some()
    }

    /// Closes a solution and an unplanned exercise.
    pub(crate) fn leave_exercise(&mut self, cx: &mut SectionCx) {
        self.close_solution(cx);
        cx.classroom.exercises.unplanned = None;
    }

    /// Closes the solution and the unplanned exercise if presenting has ended or another run is
    /// shown. Also resets the slides of a goal that is no longer shown.
    pub(crate) fn leave_hidden_exercise(&mut self, cx: &mut SectionCx) {
        let has_left = !cx.is_presenting() && !self.shows_variation();
        let watched = self.projected.as_ref();
        if has_left
            || watched.is_some_and(|watched| {
                watched.run != self.player.run_id(cx)
                    || self.run(cx).opener != Some(Opener::Projector)
            })
        {
            self.leave_exercise(cx);
        }
        self.follow_class_goal(cx);
    }

    /// Returns the work that the screen shows, if it is at one of a review's exercises.
    pub(crate) fn exercise_work(&self, cx: &SectionCx) -> Option<Work> {
        let lesson_state = self.run(cx).lesson_state()?;
        let review = lesson_state.review.as_ref()?;
        let exercise = lesson_state.vote_id(&lesson_state.part_name());
        let Some(attempts) = self.attempts(cx) else {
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

impl RunScreen {
    /// Returns a copy of the screen that is back at the lesson, or `None` if no solution is projected.
    pub(crate) fn without_solution(&self, cx: &PageCx) -> Option<RunScreen> {
        let (lesson, mut screen) =
            (self.projected.as_ref()?.lesson, RunScreen { projected: None, ..self.clone() });
        screen.player.restore(cx, Some(lesson), self.player.node(), self.player.shows_whole_run());
        Some(screen)
    }
}
