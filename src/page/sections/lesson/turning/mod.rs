//! Turns the slides of a presentation. Going back undoes going forward.
//!
//! A course has its title, then its lessons, each followed by the plan's slides. A lesson has its opening, then its
//! parts. A part has up to four kinds of slide: its text, Fix it, its question, and the votes.

use faultline_lessons::plan::Extra;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::{Effect, PageCx};

use super::classroom::ClassMessage;
use super::{LessonMessage, RunScreen};
use crate::class::lead::{FixSlide, QuestionPhase, SlidePosition};
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;

/// A row of the agenda: a lesson's index in the course, and a slide relative to that lesson.
pub(crate) type AgendaItem = (usize, SlidePosition);

impl RunScreen {
    pub(crate) fn shows_slides(&self, cx: &PageCx) -> bool {
        cx.is_presenting() && self.run(cx).lesson_state().is_some()
    }

    pub(crate) fn is_at_title(&self, cx: &SectionCx) -> bool {
        self.shows_slides(cx)
            && self.slide_position == SlidePosition::Title
            && self.slide(cx).is_none()
    }

    /// Returns whether the slide shows only the title of the course or lesson. It replaces the
    /// lesson's cover, which would give away answers.
    pub(crate) fn is_at_opening(&self, cx: &SectionCx) -> bool {
        let opens = matches!(self.slide_position, SlidePosition::Title | SlidePosition::Opening)
            || self.run(cx).is_at_prologue();
        opens && self.shows_slides(cx) && self.slide(cx).is_none()
    }

    /// Finds the row of the agenda that the slide belongs to.
    pub(crate) fn agenda_item(&self, cx: &SectionCx) -> Option<AgendaItem> {
        let slide = match self.slide_position {
            SlidePosition::Opening => SlidePosition::Lesson,
            other => other,
        };
        Some((cx.course().number(self.run(cx).lesson_state()?.lesson())? - 1, slide))
    }

    /// Closes any dialog, or else returns the run to the slide's step. Returns `true` if the slide must not turn,
    /// because this closed a dialog or, with `onward`, skipped to the end of the playback.
    pub(crate) fn return_to_slide(&mut self, cx: &mut SectionCx, onward: bool) -> bool {
        if cx.close_dialog() {
            return true;
        }
        let finishes_move = onward && self.player.is_under_way(cx) && !self.is_at_opening(cx);
        self.come_back(cx);
        finishes_move
    }

    pub(crate) fn previous_slide(&mut self, cx: &mut SectionCx) {
        let Some(lesson_state) = self.run(cx).lesson_state() else { return };
        if self.is_at_title(cx) {
            return;
        }
        let (number, has_cover) = (lesson_state.number(), lesson_state.lesson().has_cover());
        let asks_apart =
            lesson_state.asks_apart() || cx.leads() && lesson_state.answer(cx.lang()).is_some();
        drop(lesson_state);
        if self.slide(cx).is_some() {
            self.slide_position =
                SlidePosition::past(self.slide_position.turned().saturating_sub(1));
        } else if let Some(slide) = self.fix_slide(cx, false) {
            self.show_fix_slide(cx, slide, false);
        } else if self.run(cx).is_at_fix() {
            self.pass_fix(cx, false);
        } else if self.phase(cx) == Some(Phase::Counted) {
            self.enter(cx, QuestionPhase::Asked);
        } else if self.question != QuestionPhase::Begun && asks_apart {
            self.enter(cx, QuestionPhase::Begun);
            self.finish_fix_it(cx);
        } else if number > usize::from(!has_cover) {
            self.finish_part(cx, number - 1);
        } else if !self.is_at_opening(cx) && self.has_opening(cx) {
            self.show_opening(cx);
        } else if let Some(id) = self.lesson_before(cx) {
            self.turn_to_lesson(cx, id);
            self.finish_lesson(cx, usize::MAX);
        } else if self.agenda_item(cx).is_some() && !cx.course().leaves_out(Extra::Welcome) {
            self.slide_position = SlidePosition::Title;
        }
    }

    /// Returns whether the lesson gets a title slide: it belongs to the course and is not plain text.
    fn has_opening(&self, cx: &SectionCx) -> bool {
        self.agenda_item(cx).is_some() && !self.run(cx).shows_text()
    }

    /// Shows the title slide of a lesson that is at its beginning.
    pub(crate) fn show_opening(&mut self, cx: &mut SectionCx) {
        let needs_slide = !self.run(cx).is_at_prologue() && self.has_opening(cx);
        self.slide_position =
            if needs_slide { SlidePosition::Opening } else { SlidePosition::Lesson };
    }

    /// Goes to the first slide of a part of the open lesson.
    pub(super) fn begin_part(&mut self, cx: &mut SectionCx, number: usize) {
        self.player.run_mut(cx).teach(|lesson_state| lesson_state.turn_to(number));
        self.slide_position = SlidePosition::Lesson;
        cx.close_dialog();
        self.enter(cx, QuestionPhase::Begun);
    }

    /// Goes to the last slide of a part.
    fn finish_part(&mut self, cx: &mut SectionCx, number: usize) {
        self.begin_part(cx, number);
        if self
            .run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.question(cx.lang()).is_some())
        {
            self.enter(cx, if cx.leads() { QuestionPhase::Counted } else { QuestionPhase::Asked });
        } else {
            self.finish_fix_it(cx);
        }
    }

    /// Goes to the last slide of Fix it, if that comes next.
    fn finish_fix_it(&mut self, cx: &mut SectionCx) {
        if self.passes_fix(cx, true) {
            self.open_fix(cx);
            self.show_fix_slide(cx, FixSlide::List(Phase::Answered), false);
        }
    }

    /// Goes to the end of the open lesson, and then forward by at most `slides` of the plan's slides.
    fn finish_lesson(&mut self, cx: &mut SectionCx, slides: usize) {
        let last = self.run(cx).lesson_state().map_or(0, |lesson_state| lesson_state.count());
        self.finish_part(cx, last);
        self.slide_position = SlidePosition::past(slides.min(self.slides(cx).len()));
    }

    /// Returns the course's previous lesson or, outside a course, the lesson that was presented before.
    fn lesson_before(&self, cx: &SectionCx) -> Option<&'static str> {
        if let Some((at, _)) = self.agenda_item(cx) {
            return Some(cx.course().lessons[at.checked_sub(1)?]);
        }
        let here = self.run(cx).lesson_state()?.lesson().id;
        cx.classroom.responses.iter().map(|(id, _)| *id).take_while(|id| *id != here).last()
    }

    /// Opens another lesson for the same class, which keeps its predictions and the fixes that it has tried.
    pub(super) fn turn_to_lesson(&mut self, cx: &mut SectionCx, id: &str) {
        let left = self
            .run(cx)
            .lesson_state()
            .map(|lesson_state| (lesson_state.lesson().id, lesson_state.responses()));
        if !matches!(self.player.section(), Section::Learn | Section::Teach) {
            return cx.queue(LessonMessage::Open(
                faultline_lessons::find(id).map_or("", |lesson| lesson.id),
            ));
        }
        let left = match left {
            Some(left) if self.shows_slides(cx) => left,
            _ => return self.open_lesson(cx, id),
        };
        match cx.classroom.responses.iter_mut().find(|(known, _)| *known == left.0) {
            Some(known) => *known = left,
            None => cx.classroom.responses.push(left),
        }
        let fixes = std::mem::take(&mut cx.progress.fixes);
        self.open_lesson(cx, id);
        cx.progress.fixes = fixes;
        if let Some((_, responses)) =
            cx.classroom.responses.iter().find(|(known, _)| *known == id).cloned()
        {
            self.player
                .run_mut(cx)
                .teach(|lesson_state| lesson_state.restore_responses(&responses));
        }
        self.come_back(cx);
        self.show_opening(cx);
    }

    pub(super) fn jump_to(&mut self, cx: &mut SectionCx, (lesson, slide): AgendaItem) {
        let Some(&id) = cx.course().lessons.get(lesson) else { return };
        if !matches!(self.player.section(), Section::Learn | Section::Teach) {
            cx.queue(Effect::Enter(Section::Learn));
            return cx.queue(ClassMessage::Jump((lesson, slide)));
        }
        self.turn_to_lesson(cx, id);
        match slide {
            SlidePosition::Title => self.slide_position = slide,
            SlidePosition::Opening | SlidePosition::Lesson => {}
            SlidePosition::After(_) => self.finish_lesson(cx, slide.turned()),
        }
    }

    /// Begins presenting. If Teach shows a run that a tool has opened, first returns to the lesson.
    pub(crate) fn begin_presenting(&mut self, cx: &mut SectionCx) {
        let is_astray = cx.section() == Section::Teach && cx.classroom.is_projected;
        if is_astray && self.addressed_run(cx).lesson_state().is_none() {
            self.player.make_way(cx);
            self.come_back(cx);
        }
        cx.window.mode = DisplayMode::Presented;
    }
}

impl SectionCx {
    /// Ends presenting. A trainer returns to Teach.
    pub(crate) fn leave_presentation(&mut self) {
        if self.section() == Section::Teach || self.classroom.class.is_some() {
            self.go(&Route::Home(Section::Teach));
        }
        self.window.mode = DisplayMode::Whole;
    }
}

#[cfg(test)]
mod tests;
