//! A learner's way through the lessons: where they stopped in each, and which comes next.

use std::sync::Arc;

use faultline_lessons::{AS_PUBLISHED, Lesson, chapters};
use serde::{Deserialize, Serialize};

use crate::page::shell::opening::FIRST_LESSON;
use crate::page::shell::place::{Place, Screen};
use crate::page::shell::progress::Item;
use crate::page::shell::route::Route;
use crate::page::state::{Act, State};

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
        Route::Lesson { place: Place::Learn, id: self.id.clone(), part: self.part.clone() }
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

impl State {
    pub(super) fn has_done(&self, id: &str) -> bool {
        self.done.iter().any(|done| done == id)
    }

    pub(super) fn has_open(&self, id: &str) -> bool {
        self.listed_lesson(id).is_some_and(|(_, open)| open == id)
    }

    /// Returns the stop at the part that Learn shows. Viewing a cover does not count as beginning the lesson.
    fn stop_on_screen(&self) -> Option<Stop> {
        let Route::Lesson { place: Place::Learn, id, part } = self.route() else { return None };
        let is_over = self.run().lesson_state()?.ends() && self.has_done(&id);
        (!part.is_empty()).then(|| Stop { id, part: if is_over { String::new() } else { part } })
    }

    /// Records the part that the learner has just come to.
    pub(in crate::page) fn note_stop(&mut self) {
        let Screen { place, is_home } = self.screen;
        if !is_home || !matches!(place, Place::Learn | Place::Teach) {
            self.progress.opened = None;
        }
        let stop = self.stop_on_screen();
        let has_moved = std::mem::replace(&mut self.learn.shown_stop, stop.clone()) != stop;
        let Some(stop) = stop.filter(|_| has_moved) else { return };
        if self.run().lesson_state().is_some_and(|lesson_state| lesson_state.ends()) {
            // Clear the finder, whose results would hide the map with the new tick.
            self.learn.map.query.clear();
        }
        if stop.part.is_empty() {
            self.note_score(&stop.id);
        }
        self.learn.stops.note(stop);
    }

    /// Keeps a restored screen from counting as a move, unless its lesson has never had a stop.
    pub(crate) fn resume_stops(&mut self) {
        self.learn.shown_stop = self.stop_on_screen().filter(|stop| {
            self.learn.stops.0.iter().any(|known| known.id == stop.id)
                || self.progress.history.has_deleted(&Item::Stop(stop.clone()))
        });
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
                &self.done,
            )?);
        }
        if chapters::position(lesson.id).is_none() {
            return AS_PUBLISHED.iter().skip_while(|recipe| recipe.id != lesson.id).nth(1);
        }
        // The first screen's lesson is in the middle of the map. A learner who began there
        // continues at the map's start.
        let mut earlier = chapters::all().take_while(|listed| listed.id != lesson.id);
        if lesson.id == FIRST_LESSON && !earlier.any(|listed| self.has_done(listed.id)) {
            return faultline_lessons::find(chapters::all().next()?.id);
        }
        let review = chapters::review_after(lesson.id, &self.done);
        faultline_lessons::find(review.or_else(|| chapters::after(lesson.id, &self.done))?)
    }

    /// Chooses the lesson that Continue leads to. There is none when all are done.
    pub(super) fn lesson_to_continue(&self) -> Option<&'static Arc<Lesson>> {
        let stops = &self.learn.stops;
        let visited = self.done.iter().chain(stops.0.iter().map(|stop| &stop.id));
        let last = visited.rev().find_map(|id| faultline_lessons::find(id));
        if last.is_some_and(|last| stops.within(last.id).is_some()) {
            return last;
        }
        let next = last.and_then(|last| self.lesson_after(last)).map(|next| next.id);
        let core = chapters::all().filter(|listed| listed.is_core);
        let map = core.chain(chapters::all()).map(|listed| listed.id);
        let mut candidates = self.plan.lessons.iter().copied().chain(next).chain(map);
        faultline_lessons::find(candidates.find(|id| !self.has_done(id))?)
    }

    /// Tells whether no lesson was begun yet.
    pub(super) fn is_newcomer(&self) -> bool {
        self.done.is_empty() && self.learn.stops.is_empty()
    }

    /// Returns the act that goes back to the lesson that the shown run came from, if any.
    pub(crate) fn back_to_lesson(&self) -> Option<Act> {
        let open = self.lesson_at().map(|at| &self.runs[at]);
        let open_id = open.and_then(|run| Some(run.lesson_state()?.lesson().id));
        let challenged = self.challenge_shown().map(|challenge| challenge.lesson);
        match challenged.or(self.run().guide.lesson.as_deref()) {
            Some(id) if Some(id) == open_id => Some(Act::LessonHere),
            Some(id) => {
                Some(Act::Follow(self.way_into(faultline_lessons::find(id)?.id).to_string()))
            }
            None if self.table_of_run().is_some() || self.back_to_level().is_some() => None,
            // A run found by a lesson's tools belongs to the same place as the lesson.
            None => (open?.place == self.run().place).then_some(Act::LessonHere),
        }
    }

    /// Returns the route to where a lesson was left, or else to its cover.
    pub(crate) fn way_into(&self, id: &str) -> Route {
        self.learn.stops.within(id).map_or_else(|| Route::lesson(id), Stop::route)
    }
}
