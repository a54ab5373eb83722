//! A course that a learner takes alone: where it resumes, and the score.

use faultline_lessons::plan::Plan;
use faultline_lessons::reading_paths::ReadingPath;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::notice::Deleted;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;

use super::Learn;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::progress::Progress;
use crate::page::sections::{Screens, SectionCx};

/// A lesson's id, the number of right answers, and the number of questions.
pub(crate) type Score = (String, usize, usize);

impl RunScreen {
    /// Records the score of the lesson whose end is shown. Rereading a lesson without answering keeps the old score.
    pub(crate) fn note_score(&mut self, cx: &mut SectionCx, id: &str) {
        let scored = self.run(cx).lesson_state().map(|lesson_state| {
            let asking = (1..lesson_state.count())
                .filter(|page| !lesson_state.right_choices(page - 1).is_empty());
            (lesson_state.score(), asking.count())
        });
        let ((right, answered), questions) = scored.unwrap_or_default();
        let has_changed = self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.has_retired_answers());
        match cx.progress.scores.iter_mut().find(|(lesson, ..)| lesson == id) {
            Some(_) if answered == 0 => {}
            // Keep the points for questions that have since been removed.
            Some(score) if has_changed && right <= score.1 => {}
            Some(score) => {
                score.1 = right;
                score.2 = questions;
            }
            None => cx.progress.scores.push((id.into(), right, questions)),
        }
    }

    /// Returns whether the open lesson belongs to the course that the learner follows.
    pub(crate) fn follows_course(&self, cx: &SectionCx) -> bool {
        self.run(cx).lesson_state().is_some_and(|lesson_state| {
            cx.progress.followed.number(lesson_state.lesson()).is_some()
        })
    }

    /// Returns the route to the course's results, if a learner has its last lesson open.
    pub(crate) fn results_after_course(&self, cx: &SectionCx) -> Option<Route> {
        let is_last =
            cx.progress.followed.lessons.last() == Some(&self.run(cx).lesson_state()?.lesson().id);
        if is_last { cx.course_overview() } else { None }
    }
}

impl Progress {
    /// Returns the numbers of right answers and of questions in a finished lesson.
    pub(super) fn score_in(&self, id: &str) -> Option<(usize, usize)> {
        let score = self.scores.iter().find(|(lesson, ..)| lesson == id);
        score.map(|&(_, right, questions)| (right, questions))
    }

    /// Returns whether Learn has shown the lesson's end. This is stricter than `has_done`, which
    /// presenting also sets and starting over does not clear.
    pub(super) fn has_finished(&self, id: &str) -> bool {
        self.score_in(id).is_some()
            || self.stops.0.iter().any(|stop| stop.id == id && stop.part.is_empty())
    }

    /// Returns the course's lesson to resume: the last visited lesson if it is unfinished and the
    /// course `was_followed`, or else the first unfinished lesson.
    pub(super) fn next_in_course(&self, was_followed: bool) -> Option<&'static str> {
        let mut lessons = self.followed.lessons.iter().copied();
        let mut stops = self.stops.0.iter().rev();
        let last = stops.find_map(|stop| lessons.clone().find(|id| *id == stop.id));
        last.filter(|id| was_followed && !self.has_finished(id))
            .or_else(|| lessons.find(|id| !self.has_finished(id)))
    }

    /// Moves all progress in an edited lesson to its new id.
    pub(crate) fn move_progress(&mut self, old: &str, new: &str) {
        let stops = self.stops.0.iter_mut().map(|stop| &mut stop.id);
        let answers = self.answers.iter_mut().map(|(id, _)| id);
        let scores = self.scores.iter_mut().map(|(id, ..)| id);
        let goals = self.goals.iter_mut().map(|work| &mut work.lesson);
        let ids = stops.chain(answers).chain(scores).chain(goals).chain(&mut self.finished_lessons);
        for id in ids.filter(|id| *id == old) {
            new.clone_into(id);
        }
    }
}

impl SectionCx {
    pub(crate) fn leave_course(&mut self) {
        let what = Deleted::FollowedCourse(self.course_title());
        self.delete(what, &mut |cx| cx.progress.followed = Plan::default());
    }

    /// Returns the title of the followed course or reading path, which may be empty.
    pub(super) fn course_title(&self) -> String {
        match self.progress.followed.title.trim() {
            "" => ReadingPath::of(&self.progress.followed)
                .map_or("", |path| path.title.say(self.lang())),
            own => own,
        }
        .into()
    }

    /// Returns the route to the course's card, which slides and embedded lessons do not offer.
    pub(crate) fn course_overview(&self) -> Option<Route> {
        let is_alone = self.section() == Section::Learn && self.window.mode == DisplayMode::Whole;
        is_alone.then_some(Route::Home(Section::Learn))
    }
}

impl Learn {
    /// Follows a course, from where the learner stopped in it. A finished one opens at its results.
    pub(crate) fn follow_course(&mut self, cx: &mut SectionCx, plan: Plan) {
        cx.enter(Section::Learn);
        let old = &cx.progress.followed;
        let was_followed = old.lessons == plan.lessons;
        // The map offers a reading path again, but a trainer's course may have no other way back.
        let is_replaced = ReadingPath::of(old).is_none()
            && old.lessons.iter().any(|id| !plan.lessons.contains(id));
        if is_replaced {
            cx.leave_course();
        }
        let undo = cx.notice().filter(|_| is_replaced);
        cx.progress.followed = plan;
        match cx.progress.next_in_course(was_followed) {
            Some(id)
                if let Some(stop) = cx.progress.stops.within(id).cloned()
                    && let Some(lesson) = faultline_lessons::find(id) =>
            {
                self.run_screen.open_screen(cx, lesson, &stop.part)
            }
            Some(id) => self.run_screen.open_lesson(cx, id),
            None => {
                self.map.query.clear();
                self.open(cx, &Route::Home(Section::Learn));
            }
        }
        let notice = undo.or(cx.notice());
        cx.set_notice(notice);
    }

    /// Forgets the stops, answers, goals and scores of the course's lessons, and opens the first.
    pub(super) fn restart_course(&mut self, cx: &mut SectionCx) {
        let Some(&first) = cx.progress.followed.lessons.first() else { return };
        cx.keep_open_answers();
        cx.delete(Deleted::CourseAnswers(cx.course_title()), &mut |cx| {
            self.run_screen.open_lesson(cx, first);
            let Progress { followed, stops, answers, goals, scores, .. } = &mut cx.progress;
            let is_other = |id: &str| !followed.lessons.contains(&id);
            stops.0.retain(|stop| is_other(&stop.id));
            answers.retain(|(id, _)| is_other(id));
            goals.retain(|work| is_other(&work.lesson));
            scores.retain(|(id, ..)| is_other(id));
        });
    }
}
