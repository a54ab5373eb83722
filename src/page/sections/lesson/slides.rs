//! The slides of a course around its lessons.

use std::sync::Arc;

use faultline_engine::words::{Lang, Text};
use faultline_lessons::plan::{Extra, Plan, Slide};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;

use super::RunScreen;
use crate::class::lead::SlidePosition;
use crate::class::results::{ROWS_PER_SLIDE, hardest_first};
use crate::page::sections::SectionCx;

pub(crate) const TITLE: Text = Text::new("How payment systems lose money", "支付系统是怎样丢钱的");

impl SectionCx {
    /// Returns the course that the open section goes through; it may have no lessons.
    pub(crate) fn course(&self) -> &Plan {
        if self.section() == Section::Teach {
            &self.classroom.presented
        } else {
            &self.progress.followed
        }
    }

    /// Counts the slides that the class's results fill.
    pub(super) fn result_slides(&self) -> usize {
        hardest_first(&self.progress.results, &self.classroom.cohort).len().div_ceil(ROWS_PER_SLIDE)
    }
}

impl RunScreen {
    /// Returns the heading of the slide that opens the course or the lesson.
    pub(crate) fn opening_title(&self, cx: &SectionCx, lang: Lang) -> String {
        match self.run(cx).lesson_state() {
            Some(lesson_state) if !self.is_at_title(cx) => lesson_state.lesson().title(lang).into(),
            _ => match cx.course().title.trim() {
                "" => TITLE.say(lang).into(),
                own => own.into(),
            },
        }
    }

    /// Returns the slide that the projector shows in place of the lesson.
    pub(crate) fn slide(&self, cx: &SectionCx) -> Option<Slide> {
        if let Some(exercise) = cx.classroom.exercises.unplanned {
            let is_due = cx.is_presenting() && self.projected.is_none();
            return is_due.then_some(Slide::Exercise(exercise));
        }
        let is_due = cx.is_presenting() && self.run(cx).is_at_end();
        match self.slide_position {
            SlidePosition::After(nth) if is_due => self.slides(cx).get(nth).copied(),
            _ => None,
        }
    }

    /// Lists the slides that follow the open lesson.
    pub(super) fn slides(&self, cx: &SectionCx) -> Vec<Slide> {
        let mut slides = match self.run(cx).lesson_state() {
            Some(lesson_state) if cx.is_presenting() => {
                cx.course().slides_after(lesson_state.lesson())
            }
            _ => Vec::new(),
        };
        if slides.last() == Some(&Slide::Results) {
            slides.resize(slides.len() - 1 + cx.result_slides(), Slide::Results);
        }
        slides
    }

    /// Returns the shown slide's index among the result slides.
    pub(crate) fn result_slide(&self, cx: &SectionCx) -> usize {
        self.slide_position.turned().saturating_sub(self.slides(cx).len() + 1 - cx.result_slides())
    }

    /// Goes on from a lesson's end: to a slide, or to the next lesson.
    pub(crate) fn open_next(&mut self, cx: &mut SectionCx) {
        let turned = self.slide_position.turned();
        if turned < self.slides(cx).len() {
            self.slide_position = SlidePosition::After(turned);
            return;
        }
        if let Some(route) = self.table_after_review(cx).or_else(|| self.results_after_course(cx)) {
            return cx.go(&route);
        }
        let here =
            self.run(cx).lesson_state().map(|lesson_state| Arc::clone(lesson_state.lesson()));
        match here.and_then(|here| cx.lesson_after(&here)) {
            Some(next) => self.turn_to_lesson(cx, next.id),
            None => cx.notify(Notice::LastSlide),
        }
    }

    /// Presents a course from its title, or from its first lesson if it has no welcome.
    pub(crate) fn begin_course(&mut self, cx: &mut SectionCx, plan: Plan) {
        let Some(&first) = plan.lessons.first() else { return };
        cx.classroom.presented = plan;
        self.open_lesson(cx, first);
        self.come_back(cx);
        if cx.classroom.presented.leaves_out(Extra::Welcome) {
            self.show_opening(cx);
        } else {
            self.slide_position = SlidePosition::Title;
        }
    }

    /// Remembers the part that Teach is presenting, and starts its slide's countdown.
    pub(super) fn follow_slides(&mut self, cx: &mut SectionCx) {
        if cx.is_presenting()
            && let route @ Route::Lesson { section: Section::Teach, .. } =
                self.addressed_run(cx).route()
        {
            cx.classroom.left_at = Some(route);
        }
        self.start_countdown(cx);
    }
}
