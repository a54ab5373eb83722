//! Turns the slides of a presentation. Going back undoes going forward.
//!
//! A course has its title, then its lessons, each followed by the plan's slides. A lesson has its opening, then its
//! parts. A part has up to four kinds of slide: its text, Fix it, its question, and the votes.

use serde::{Deserialize, Serialize};

use super::class::{Phase, Stage};
use crate::page::places::learn::fix::FixSlide;
use crate::page::shell::place::Place;
use crate::page::state::{DisplayMode, State};

/// The position of the shown slide, relative to the open lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum SlidePosition {
    /// The course's title, before its first lesson.
    Title,
    /// The title slide of a course's lesson that has no cover. In other lessons, the title slide replaces the cover.
    Opening,
    Lesson,
    /// The plan's slide with this index after the lesson's end.
    After(usize),
}

impl SlidePosition {
    /// Returns the position that is `slides` slides past the lesson's end.
    pub(crate) fn past(slides: usize) -> SlidePosition {
        slides.checked_sub(1).map_or(SlidePosition::Lesson, SlidePosition::After)
    }

    /// Returns how many slides past the lesson's end this position is.
    pub(crate) fn turned(self) -> usize {
        if let SlidePosition::After(nth) = self { nth + 1 } else { 0 }
    }
}

/// A row of the agenda: a lesson's index in the course, and a slide relative to that lesson.
pub(crate) type Item = (usize, SlidePosition);

impl State {
    pub(crate) fn shows_slides(&self) -> bool {
        self.guise == DisplayMode::Presented
            && !self.screen.is_home
            && self.run().lesson_state().is_some()
    }

    pub(crate) fn is_at_title(&self) -> bool {
        self.shows_slides() && self.slide_position == SlidePosition::Title && self.slide().is_none()
    }

    /// Returns whether the slide shows only the title of the course or lesson. It replaces the
    /// lesson's cover, which would give away answers.
    pub(crate) fn is_at_opening(&self) -> bool {
        let opens = matches!(self.slide_position, SlidePosition::Title | SlidePosition::Opening)
            || self.is_at_prologue();
        opens && self.shows_slides() && self.slide().is_none()
    }

    /// Finds the row of the agenda that the slide belongs to.
    pub(crate) fn agenda_item(&self) -> Option<Item> {
        let slide = match self.slide_position {
            SlidePosition::Opening => SlidePosition::Lesson,
            other => other,
        };
        Some((self.course().number(self.run().lesson_state()?.lesson())? - 1, slide))
    }

    /// Closes any dialog, or else returns the run to the slide's step. Returns `true` if the slide must not turn,
    /// because this closed a dialog or, with `onward`, skipped to the end of the playback.
    pub(crate) fn return_to_slide(&mut self, onward: bool) -> bool {
        if self.dialog.take().is_some() {
            return true;
        }
        let finishes_move = onward && self.is_under_way() && !self.is_at_opening();
        self.come_back();
        finishes_move
    }

    pub(crate) fn previous_slide(&mut self) {
        let Some(lesson_state) = self.run().lesson_state() else { return };
        if self.is_at_title() {
            return;
        }
        let (number, has_cover) = (lesson_state.number(), lesson_state.lesson().has_cover());
        let asks_apart =
            lesson_state.asks_apart() || self.leads() && lesson_state.answer(self.lang).is_some();
        drop(lesson_state);
        if self.slide().is_some() {
            self.slide_position =
                SlidePosition::past(self.slide_position.turned().saturating_sub(1));
        } else if let Some(slide) = self.fix_slide(false) {
            self.show_fix_slide(slide, false);
        } else if self.is_at_fix() {
            self.pass_fix(false);
        } else if self.phase() == Some(Phase::Counted) {
            self.enter(Stage::Asked);
        } else if self.stage != Stage::Begun && asks_apart {
            self.enter(Stage::Begun);
            self.finish_fix_it();
        } else if number > usize::from(!has_cover) {
            self.finish_part(number - 1);
        } else if !self.is_at_opening() && self.has_opening() {
            self.show_opening();
        } else if let Some(id) = self.lesson_before() {
            self.turn_to_lesson(id);
            self.finish_lesson(usize::MAX);
        } else if self.agenda_item().is_some() {
            self.slide_position = SlidePosition::Title;
        }
    }

    /// Returns whether the lesson gets a title slide: it belongs to the course and is not plain text.
    fn has_opening(&self) -> bool {
        self.agenda_item().is_some() && !self.shows_text()
    }

    pub(crate) fn shows_text(&self) -> bool {
        self.run().lesson_state().is_some_and(|lesson_state| lesson_state.lesson().is_text())
    }

    /// Shows the title slide of a lesson that is at its beginning.
    pub(crate) fn show_opening(&mut self) {
        let needs_slide = !self.is_at_prologue() && self.has_opening();
        self.slide_position =
            if needs_slide { SlidePosition::Opening } else { SlidePosition::Lesson };
    }

    /// Goes to the first slide of a part of the open lesson.
    pub(super) fn begin_part(&mut self, number: usize) {
        self.runs[self.at].teach(|lesson_state| lesson_state.turn_to(number));
        self.slide_position = SlidePosition::Lesson;
        self.dialog = None;
        self.enter(Stage::Begun);
    }

    /// Goes to the last slide of a part.
    fn finish_part(&mut self, number: usize) {
        self.begin_part(number);
        if self
            .run()
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.question(self.lang).is_some())
        {
            self.enter(if self.leads() { Stage::Counted } else { Stage::Asked });
        } else {
            self.finish_fix_it();
        }
    }

    /// Goes to the last slide of Fix it, if that comes next.
    fn finish_fix_it(&mut self) {
        if self.passes_fix(true) {
            self.open_fix();
            self.show_fix_slide(FixSlide::List(Phase::Answered), false);
        }
    }

    /// Goes to the end of the open lesson, and then forward by at most `slides` of the plan's slides.
    fn finish_lesson(&mut self, slides: usize) {
        let last = self.run().lesson_state().map_or(0, |lesson_state| lesson_state.count());
        self.finish_part(last);
        self.slide_position = SlidePosition::past(slides.min(self.slides().len()));
    }

    /// Returns the course's previous lesson or, outside a course, the lesson that was presented before.
    fn lesson_before(&self) -> Option<&'static str> {
        if let Some((at, _)) = self.agenda_item() {
            return Some(self.course().lessons[at.checked_sub(1)?]);
        }
        let here = self.run().lesson_state()?.lesson().id;
        self.teach.responses.iter().map(|(id, _)| *id).take_while(|id| *id != here).last()
    }

    /// Opens another lesson for the same class, which keeps its predictions and the fixes that it has tried.
    pub(super) fn turn_to_lesson(&mut self, id: &str) {
        let left = self
            .run()
            .lesson_state()
            .map(|lesson_state| (lesson_state.lesson().id, lesson_state.responses()));
        let left = match left {
            Some(left) if self.shows_slides() => left,
            _ => return self.open_lesson(id),
        };
        match self.teach.responses.iter_mut().find(|(known, _)| *known == left.0) {
            Some(known) => *known = left,
            None => self.teach.responses.push(left),
        }
        let fixes = std::mem::take(&mut self.learn.fixes);
        self.open_lesson(id);
        self.learn.fixes = fixes;
        if let Some((_, responses)) = self.teach.responses.iter().find(|(known, _)| *known == id) {
            self.runs[self.at].teach(|lesson_state| lesson_state.restore_responses(responses));
        }
        self.come_back();
        self.show_opening();
    }

    pub(super) fn jump_to(&mut self, (lesson, slide): Item) {
        let Some(&id) = self.course().lessons.get(lesson) else { return };
        self.turn_to_lesson(id);
        match slide {
            SlidePosition::Title => self.slide_position = slide,
            SlidePosition::Opening | SlidePosition::Lesson => {}
            SlidePosition::After(_) => self.finish_lesson(slide.turned()),
        }
    }

    /// Begins presenting. If Teach shows a run that a tool has opened, first returns to the lesson.
    pub(crate) fn begin_presenting(&mut self) {
        let is_astray = self.screen.place == Place::Teach && self.teach.is_projected;
        if is_astray && self.addressed_run().lesson_state().is_none() {
            self.make_way();
            self.come_back();
        }
        self.guise = DisplayMode::Presented;
    }

    /// Ends presenting. A trainer returns to Teach.
    pub(crate) fn leave_presentation(&mut self) {
        if self.screen.place == Place::Teach || self.class.is_some() {
            self.go_home(Place::Teach);
        }
        self.guise = DisplayMode::Whole;
    }
}

#[cfg(test)]
mod tests;
