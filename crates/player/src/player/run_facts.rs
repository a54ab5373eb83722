//! The facts of a run that decide how it is played and shown.

use faultline_arenas::program::Language;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::protocol_title;
use faultline_lab::weak_spots::words;
use faultline_lessons::{ReviewTask, levels};

use super::free_play::{Guide, cluster};
use super::playback::SEEN_REPEATS;
use super::run::Run;
use super::say::FIRST_DRAFT;
use crate::base::route::Route;

impl Run {
    /// Tells whether the run that is shown belongs to no lesson, recipe or challenge.
    pub fn is_free(&self) -> bool {
        self.lesson_state().is_none() && self.script_to_cure().is_none() && self.challenge.is_none()
    }

    pub fn shows_cluster(&self) -> bool {
        self.is_free() && !cluster::members(&self.look()).is_empty()
    }

    /// Returns the guide for a new run that is derived from the shown run.
    pub fn inherited_guide(&self) -> Guide {
        match self.lesson_state() {
            Some(lesson_state) => {
                Guide { lesson: Some(lesson_state.lesson().id.into()), ..Guide::default() }
            }
            None => self.guide.clone(),
        }
    }

    /// Tells whether the run is a cluster in free play, which goes on while it has heartbeats. A draft ends with its
    /// workload.
    pub fn is_endless(&self) -> bool {
        self.is_free() && self.draft.is_none() && cluster::replicas(self.look().world()).len() > 1
    }

    /// Tells whether the run is at its last step, and nothing is left to watch.
    pub fn has_ended(&self) -> bool {
        let run = self.look();
        run.position() == run.len()
            && if self.is_endless() { run.next_in().is_none() } else { run.is_quiet() }
    }

    /// Tells whether the run only repeats itself until a rule is due, or a long fault ends.
    pub(crate) fn waits_for_rule(&self) -> bool {
        let run = self.look();
        run.index().repeats(run.position()) > SEEN_REPEATS && !run.is_undisturbed_from_here()
    }

    /// Tells whether the last step has broken a law. Two holders do not count in a run that goes on to its damage.
    pub(crate) fn has_just_broken(&self) -> bool {
        let run = self.look();
        let has_damage_ahead =
            || run.first_damage(run.len()).is_some_and(|(_, step)| step > run.position());
        run.index().breaks().iter().any(|(_, step)| *step as usize == run.position())
            && !has_damage_ahead()
    }

    /// Returns whether the lesson needs every message drawn. A timeline fitted to the whole run
    /// draws only notable steps.
    pub fn needs_messages_drawn(&self) -> bool {
        self.lesson_state().is_some_and(|it| it.number() > 0 && it.lesson().is_about_messages())
            && !self.calls_timeline()
    }

    pub fn calls_timeline(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.calls_timeline())
    }

    /// Returns whether the lesson has reached its last screen.
    pub fn is_at_end(&self) -> bool {
        self.lesson_state().is_some_and(|it| it.arrived() && it.ends())
    }

    /// Returns whether the lesson is at its cover, which shows the damage to be explained.
    pub fn is_at_prologue(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.number() == 0)
    }

    /// Returns whether the run is away from the step at which its lesson stops.
    pub fn is_short_of_its_beat(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| !lesson_state.arrived())
    }

    pub fn asks_apart(&self) -> bool {
        self.lesson_state().is_some_and(|it| it.asks_apart())
    }

    pub fn is_at_fix(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.is_at_fix())
    }

    pub fn shows_text(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.lesson().is_text())
    }

    pub(crate) fn lacks_interpreter(&self) -> bool {
        self.look().setup().entry.knobs.language() == Some(Language::Python)
            && !Language::Python.is_loaded()
    }

    /// Returns the route to the level whose checks have found the shown run.
    pub fn back_to_level(&self) -> Option<Route> {
        levels::find(self.guide.checked.as_ref()?).map(|level| Route::Repair(level.id.into()))
    }

    /// Returns whether the shown run belongs to a lesson and the learner has added no fault.
    pub(crate) fn follows_lesson(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.is_on_its_way())
    }

    pub fn title(&self, lang: Lang) -> String {
        let run = self;
        let entry = run.look().setup().entry;
        let lesson = run
            .lesson_state()
            .map(|lesson_state| lesson_state.lesson().clone())
            .or_else(|| run.script());
        let title =
            lesson.as_ref().map(|lesson| lesson.title(lang)).filter(|title| !title.is_empty());
        let title = title.unwrap_or(protocol_title(lang, entry.arena, entry.id));
        if run.is_draft_of(entry) {
            [title, FIRST_DRAFT.say(lang)].join(" · ")
        } else {
            title.into()
        }
    }

    /// Names the protocol and its changed settings. Those that a draft begins with are its mistakes, so they are left out.
    pub fn subject(&self, lang: Lang) -> String {
        let run = self.look();
        let (setup, entry) = (run.setup(), run.setup().entry);
        let Some(draft) = &self.draft else { return words::subject(lang, setup) };
        let title =
            [protocol_title(lang, entry.arena, entry.id), FIRST_DRAFT.say(lang)].map(String::from);
        let changes = words::differences(lang, setup, &draft.setup.under(entry));
        [title.into(), changes].concat().join(" · ")
    }

    pub fn review_task(&self) -> Option<ReviewTask> {
        self.lesson_state()?.review_task()
    }

    /// Tells whether this is a challenge or a review's Break it, and takes a fault rather than another order of statements.
    pub(crate) fn is_broken_by_faults(&self) -> bool {
        (self.challenge.is_some() || self.review_task() == Some(ReviewTask::Break))
            && !self.look().world().interleaves()
    }

    pub fn breaks_review(&self) -> bool {
        self.lesson_state().is_some_and(|lesson_state| lesson_state.breaks_review())
    }
}
