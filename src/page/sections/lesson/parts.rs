//! Lessons: the run plays to the end of the next beat and stops there.

use std::sync::Arc;

use faultline_lessons::{Bookmark, Lesson, LessonState};
use faultline_player::base::notice::Notice;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::player::film::Film;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;

use super::RunScreen;
use crate::class::lead::{QuestionPhase, SlidePosition};
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;

/// Creates a lesson's run at its cover, or at its first part if it has no cover. With `still`, the
/// run jumps to that screen's step.
pub(crate) fn begin(id: &str, still: bool) -> Option<Run> {
    let mut lesson_state = LessonState::new(Arc::clone(faultline_lessons::find(id)?)).ok()?;
    lesson_state.turn_to(usize::from(!lesson_state.lesson().has_cover()));
    if still {
        lesson_state.arrive();
    }
    Some(Run::of_lesson(lesson_state))
}

impl RunScreen {
    /// Returns the section's lesson: the shown run if that is one.
    pub fn lesson_at(&self, cx: &PageCx) -> Option<RunId> {
        let is_it =
            |run: &Run| run.section == self.player.section() && run.lesson_state().is_some();
        if is_it(self.run(cx)) { Some(self.player.run_id(cx)) } else { cx.runs.find(is_it) }
    }

    /// Tells whether the lesson's question is on the screen, if it has one.
    pub(crate) fn shows_question(&self, cx: &SectionCx) -> bool {
        match self.phase(cx) {
            Some(phase) => matches!(phase, Phase::Open | Phase::Counted),
            None => {
                !cx.leads() && (self.question != QuestionPhase::Begun || !self.run(cx).asks_apart())
            }
        }
    }

    /// Goes to the next or previous screen: a page's text, or its question.
    pub(crate) fn go_on(&mut self, cx: &mut SectionCx, onward: bool) {
        match (self.question, onward) {
            (QuestionPhase::Begun, true)
                if self.run(cx).asks_apart() && !self.player.is_under_way(cx) =>
            {
                self.enter(cx, QuestionPhase::Asked);
            }
            (QuestionPhase::Asked, false) if self.run(cx).asks_apart() => {
                self.enter(cx, QuestionPhase::Begun)
            }
            _ => self.turn(cx, onward),
        }
    }

    /// Goes to another screen of the same page.
    pub(crate) fn enter(&mut self, cx: &mut SectionCx, phase: QuestionPhase) {
        self.note_question(cx, phase);
        self.come_back(cx);
    }

    pub(crate) fn note_question(&mut self, cx: &mut PageCx, phase: QuestionPhase) {
        self.question = phase;
        if let Some(at) = self.lesson_at(cx) {
            cx.runs[at].teach(|lesson_state| {
                let side = lesson_state.side();
                lesson_state.show_question(phase != QuestionPhase::Begun);
                // In sessions of earlier releases, the cured run has not started yet at its question.
                if lesson_state.side() != side && lesson_state.position() == 0 {
                    lesson_state.arrive();
                }
            });
        }
    }

    /// Goes to the next or previous page. During playback, Next skips to the end of the current page instead.
    pub(crate) fn turn(&mut self, cx: &mut SectionCx, onward: bool) {
        let Some(at) = self.lesson_at(cx) else { return };
        if onward && self.player.is_under_way(cx) && !self.run(cx).is_at_prologue() {
            self.come_back(cx);
            return;
        }
        self.player.show_run(cx, at);
        self.question = QuestionPhase::Begun;
        self.slide_position = SlidePosition::Lesson;
        let plays = cx.runs[at].teach(|lesson_state| {
            let here = lesson_state.number();
            let number = if onward { lesson_state.next_number() } else { here.max(2) - 1 };
            let goes_on = lesson_state.turn_to(number) && onward;
            if goes_on {
                lesson_state.enter_page(true);
            }
            goes_on && number > 1 && number == here + 1
        });
        self.player.play_to_screen(cx, plays == Some(true));
        self.note_done(cx);
    }

    /// Marks the lesson as done if a turn has led to its end; a link to there does not count. Reviews are marked by
    /// `note_review`.
    pub(super) fn note_done(&mut self, cx: &mut SectionCx) {
        let ended = self
            .run(cx)
            .lesson_state()
            .filter(|lesson_state| lesson_state.ends() && lesson_state.review.is_none());
        let id =
            ended.as_ref().map(|lesson_state| lesson_state.lesson().id).filter(|id| !id.is_empty());
        drop(ended);
        if let Some(id) = id.filter(|id| !cx.progress.has_done(id)) {
            cx.progress.finished_lessons.push(id.to_owned());
        }
    }

    /// Returns to the lesson's current beat.
    pub(crate) fn come_back(&mut self, cx: &mut PageCx) {
        let Some(at) = self.lesson_at(cx) else { return };
        self.player.show_run(cx, at);
        cx.runs[at].teach(LessonState::arrive);
    }

    pub(crate) fn predict(&mut self, cx: &mut SectionCx, choice: usize) {
        if let Some(at) = self.lesson_at(cx) {
            cx.runs[at].teach(|lesson_state| lesson_state.predict(choice));
            self.turn(cx, true);
        }
    }

    /// Returns whether the lesson shows an unanswered question.
    pub(crate) fn is_asking(&self, cx: &SectionCx) -> bool {
        self.run(cx).lesson_state().is_some_and(|it| {
            let is_answered =
                it.prediction().is_some() || it.votes().iter().any(|count| *count > 0);
            it.arrived()
                && !is_answered
                && self.shows_question(cx)
                && it.question(cx.lang()).is_some()
        })
    }

    /// Goes to the screen of a lesson that a route names.
    pub(crate) fn open_screen(&mut self, cx: &mut SectionCx, lesson: &Lesson, part: &str) {
        self.open_part(cx, lesson.id, lesson.part_named(part).unwrap_or(0));
        self.player.run_mut(cx).teach(|lesson_state| lesson_state.open_named_screen(part));
        self.player.show_whole_run(self.player.shows_whole_run() || self.run(cx).calls_timeline());
        if part == faultline_lessons::FIX_IT {
            self.open_fix(cx);
        }
    }

    /// Goes to a part of a lesson, opening the lesson first if necessary.
    pub(crate) fn open_part(&mut self, cx: &mut SectionCx, id: &str, number: usize) {
        self.player.make_way(cx);
        match cx.listed_lesson(id).filter(|(_, open)| *open == id) {
            Some((at, _)) => self.player.show_run(cx, at),
            None if number == 0 => return self.open_lesson(cx, id),
            None => {
                self.open_lesson(cx, id);
                self.recall_answers(cx, id, LessonState::open_at);
                cx.show_stored_goal();
            }
        }
        self.player.run_mut(cx).teach(|lesson_state| {
            lesson_state.turn_to(number);
            lesson_state.arrive();
        });
        self.question = QuestionPhase::Begun;
        self.slide_position = SlidePosition::Lesson;
        self.player.stop();
        self.player.show_whole_run(!self.run(cx).needs_messages_drawn());
    }

    /// Calls `take` with the shown lesson and the bookmark that Learn has stored for it, if any.
    fn recall_answers(
        &mut self,
        cx: &mut SectionCx,
        id: &str,
        take: fn(&mut LessonState, &Bookmark),
    ) {
        if cx.section() == Section::Learn
            && let Some(bookmark) = cx.progress.answers_in(id).cloned()
        {
            self.player.run_mut(cx).teach(|lesson_state| take(lesson_state, &bookmark));
        }
    }

    pub(crate) fn open_lesson(&mut self, cx: &mut SectionCx, id: &str) {
        let Some(run) = begin(id, cx.window.reduces_motion) else {
            cx.notify(Notice::NothingFurther);
            return;
        };
        // Playing the cover would reveal the goal's solution. The first screen's films are the exception.
        let is_film = Film::of(id).is_some()
            && self.player.film(cx).is_some()
            && cx.runs.on_screen() == Some(self.player.run_id(cx));
        run.teach_aside(|lesson_state| {
            (!is_film && lesson_state.tells_solution()).then(|| lesson_state.arrive())
        });
        self.player.make_way(cx);
        cx.progress.fixes.reopen_voting(cx.section());
        if cx.section() == Section::Teach {
            // The next class has tried nothing yet.
            cx.progress.fixes.clear(Section::Teach);
        }
        match cx.listed_lesson(id) {
            Some((at, _)) => {
                cx.keep_open_answers();
                // Keep the runs that the learner made in the replaced lesson, as runs of the Playground.
                let own = cx.runs[at].teach_aside(LessonState::take_own_runs).unwrap_or_default();
                cx.runs.replace(at, run);
                cx.runs.keep(own, Some(at));
                self.player.show_run(cx, at);
            }
            None => self.player.open(cx, run),
        }
        self.recall_answers(cx, id, LessonState::mark_new_questions);
        self.question = QuestionPhase::Begun;
        self.slide_position = SlidePosition::Lesson;
        self.player.set_playing(!cx.window.reduces_motion);
        self.player.stop_at_beat(true);
        self.player.show_whole_run(!self.run(cx).needs_messages_drawn());
    }
}

impl SectionCx {
    /// Returns the run and the id of the open section's lesson. A session of an earlier release may
    /// have both a lesson and a recipe open; `wanted` is then preferred.
    pub(crate) fn listed_lesson(&self, wanted: &str) -> Option<(RunId, &'static str)> {
        let own = self.runs.iter().filter(|(_, run)| run.section == self.section());
        own.filter_map(|(at, run)| Some((at, run.lesson_state()?.lesson().id)))
            .filter(|(_, id)| !id.is_empty())
            .min_by_key(|(_, id)| *id != wanted)
    }
}

impl RunScreen {
    /// Tells whether a lesson's paragraphs are shown. A projector has only sentences.
    pub(crate) fn shows_more(&self, cx: &PageCx) -> bool {
        cx.preferences.wants_more() && !cx.is_presenting() && !self.run(cx).is_at_prologue()
    }
}
