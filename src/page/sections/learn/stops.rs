//! A learner's way through the lessons: where they stopped in each, and which comes next.

use std::sync::Arc;

use faultline_lessons::{AS_PUBLISHED, Lesson, chapters};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::{FIRST_LESSON, Route};
use faultline_player::base::section::Section;
use faultline_player::player::run::Opener;
use faultline_player::player::runs::RunId;
use serde::{Deserialize, Serialize};

use super::Learn;
use crate::page::sections::lesson::{LessonMessage, RunScreen};
use crate::page::sections::progress::Progress;
use crate::page::sections::progress::item::Item;
use crate::page::sections::{Screens, SectionCx};

/// The part at which a learner left a lesson. It is stored as its route.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub(crate) struct Stop {
    pub(crate) id: String,
    /// The part's name. Empty after the lesson's end, so that the lesson reopens at its cover.
    pub(super) part: String,
}

impl Stop {
    pub(super) fn route(&self) -> Route {
        Route::Lesson { section: Section::Learn, id: self.id.clone(), part: self.part.clone() }
    }

    /// Returns the number of the part, if this release has it.
    pub(super) fn number(&self) -> Option<usize> {
        faultline_lessons::find(&self.id)?.part_named(&self.part)
    }

    /// Moves on to `other`, if that is further.
    pub(crate) fn absorb(&mut self, other: &Stop) {
        let reach = |stop: &Stop| (stop.part.is_empty(), stop.number());
        if reach(other) > reach(self) {
            self.clone_from(other);
        }
    }
}

impl From<Stop> for String {
    fn from(stop: Stop) -> String {
        stop.route().to_string()
    }
}

impl TryFrom<String> for Stop {
    type Error = &'static str;

    fn try_from(route: String) -> Result<Stop, Self::Error> {
        match Route::parse(&route) {
            Some(Route::Lesson { id, part, .. }) => Ok(Stop { id, part }),
            _ => Err("no lesson's address"),
        }
    }
}

/// One stop for each lesson that was begun, the latest last.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Stops(pub(crate) Vec<Stop>);

impl Stops {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn note(&mut self, stop: Stop) {
        self.0.retain(|older| older.id != stop.id);
        self.0.push(stop);
    }

    /// Finds the stop in a lesson that was left before its end.
    pub(super) fn within(&self, id: &str) -> Option<&Stop> {
        self.0.iter().find(|stop| stop.id == id && !stop.part.is_empty())
    }
}

impl Progress {
    pub(crate) fn has_done(&self, id: &str) -> bool {
        self.finished_lessons.iter().any(|done| done == id)
    }

    /// Tells whether no lesson was begun yet.
    pub(super) fn is_newcomer(&self) -> bool {
        self.finished_lessons.is_empty() && self.stops.is_empty()
    }

    /// Returns the route to where a lesson was left, or else to its cover.
    pub(crate) fn way_into(&self, id: &str) -> Route {
        self.stops.within(id).map_or_else(|| Route::lesson(id), Stop::route)
    }
}

impl SectionCx {
    pub(super) fn has_open(&self, id: &str) -> bool {
        self.listed_lesson(id).is_some_and(|(_, open)| open == id)
    }

    /// Chooses the lesson after this one: in the trainer's course, or else on the map.
    pub fn lesson_after(&self, lesson: &Lesson) -> Option<&'static Arc<Lesson>> {
        if self.course().lessons.contains(&lesson.id) {
            return self.course().after(lesson);
        }
        if lesson.is_own() {
            return None;
        }
        if let Some(chapter) = chapters::examined_by(lesson.id) {
            return faultline_lessons::find(chapters::after(
                chapter.level(true).last()?.id,
                &self.progress.finished_lessons,
            )?);
        }
        if chapters::position(lesson.id).is_none() {
            return AS_PUBLISHED.iter().skip_while(|recipe| recipe.id != lesson.id).nth(1);
        }
        // The first screen's lesson is in the middle of the map. A learner who began there
        // continues at the map's start.
        let mut earlier = chapters::all().take_while(|listed| listed.id != lesson.id);
        if lesson.id == FIRST_LESSON && !earlier.any(|listed| self.progress.has_done(listed.id)) {
            return faultline_lessons::find(chapters::all().next()?.id);
        }
        let review = chapters::review_after(lesson.id, &self.progress.finished_lessons);
        faultline_lessons::find(
            review.or_else(|| chapters::after(lesson.id, &self.progress.finished_lessons))?,
        )
    }

    /// Chooses the lesson that Continue leads to. There is none when all are done.
    pub(super) fn lesson_to_continue(&self) -> Option<&'static Arc<Lesson>> {
        let stops = &self.progress.stops;
        let visited =
            self.progress.finished_lessons.iter().chain(stops.0.iter().map(|stop| &stop.id));
        // A course or a reading path comes first, also after a look at another lesson.
        if let Some(id) = self.progress.next_in_course(true) {
            return faultline_lessons::find(id);
        }
        let last = visited.rev().find_map(|id| faultline_lessons::find(id));
        if last.is_some_and(|last| {
            stops.within(last.id).is_some() && !self.progress.has_finished(last.id)
        }) {
            return last;
        }
        let next = last.and_then(|last| self.lesson_after(last)).map(|next| next.id);
        let core = chapters::all().filter(|listed| listed.is_core);
        let map = core.chain(chapters::all()).map(|listed| listed.id);
        let mut candidates = next.into_iter().chain(map);
        faultline_lessons::find(candidates.find(|id| !self.progress.has_done(id))?)
    }

    /// Finds the lesson that was shown last, in any section.
    pub(crate) fn latest_lesson(&self) -> Option<RunId> {
        self.runs.find_latest(|run| run.lesson_state().is_some())
    }
}

impl RunScreen {
    /// Returns the message that goes back to the lesson that the shown run came from, if any.
    pub(crate) fn back_to_lesson(&self, cx: &SectionCx) -> Option<AnyMessage> {
        let open = self.lesson_at(cx).or_else(|| cx.latest_lesson()).map(|at| &cx.runs[at]);
        let open_id = open.and_then(|run| Some(run.lesson_state()?.lesson().id));
        let challenged = self.run(cx).challenge.as_ref().map(|challenge| challenge.lesson);
        match challenged.or(self.run(cx).guide.lesson.as_deref()) {
            Some(id) if Some(id) == open_id => Some(LessonMessage::Resume.into()),
            Some(id) => {
                Some(PageMessage::Go(cx.progress.way_into(faultline_lessons::find(id)?.id)).into())
            }
            None if matches!(self.run(cx).opener, Some(Opener::Cell(_)))
                || self.run(cx).back_to_level().is_some() =>
            {
                None
            }
            // A run found by a lesson's tools belongs to the same section as the lesson.
            None => (open?.section == self.run(cx).section).then(|| LessonMessage::Resume.into()),
        }
    }
}

impl Learn {
    /// Returns the stop at the part that Learn shows. Viewing a cover does not count as beginning the lesson.
    fn stop_on_screen(&self, cx: &SectionCx) -> Option<Stop> {
        let run = self.run_screen.addressed_run(cx);
        let Route::Lesson { section: Section::Learn, id, part } = run.route() else { return None };
        let is_over = run.lesson_state()?.ends() && cx.progress.has_done(&id);
        (self.shows_player() && !part.is_empty())
            .then(|| Stop { id, part: if is_over { String::new() } else { part } })
    }

    /// Records the part that the learner has just come to.
    pub(super) fn note_stop(&mut self, cx: &mut SectionCx) {
        let stop = self.stop_on_screen(cx);
        let has_moved = std::mem::replace(&mut self.shown_stop, stop.clone()) != stop;
        let Some(stop) = stop.filter(|_| has_moved) else { return };
        if self.run_screen.run(cx).lesson_state().is_some_and(|lesson_state| lesson_state.ends()) {
            // Clear the finder, whose results would hide the map with the new tick.
            self.map.query.clear();
        }
        if stop.part.is_empty() {
            self.run_screen.note_score(cx, &stop.id);
        }
        cx.progress.stops.note(stop);
    }

    /// Keeps a restored screen from counting as a move, unless its lesson has never had a stop.
    pub(crate) fn resume_stops(&mut self, cx: &SectionCx) {
        self.shown_stop = self.stop_on_screen(cx).filter(|stop| {
            cx.progress.stops.0.iter().any(|known| known.id == stop.id)
                || cx.progress.history.has_deleted(&Item::Stop(stop.clone()))
        });
    }
}
