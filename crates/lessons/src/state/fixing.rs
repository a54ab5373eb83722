//! Fix it: the screen between the last text about the mistake and the question about the cure.
//!
//! It belongs to the same page as that text, so parts keep their numbers.
//! While it is open, a fix's run may replace the lesson's run.

use faultline_engine::Timeline;
use faultline_engine::script::FixIt;

use super::LessonState;
use crate::rehearsal::Rehearsal;

/// The name of Fix it in addresses and bookmarks.
pub const FIX_IT: &str = "fix";

/// A run that temporarily replaces the lesson's run, for a fix, an interlude, or the learner's own try.
pub(super) struct Tryout {
    /// A serial number, which distinguishes tryouts that have the same setup.
    number: usize,
    pub(super) rehearsal: Rehearsal,
    pub(super) stage: Timeline,
    /// The step at which playing stops.
    pub(super) end: usize,
}

impl Tryout {
    /// Returns the run if the learner has changed it.
    pub(super) fn if_changed(self) -> Option<Timeline> {
        self.rehearsal.is_left_by(&self.stage).then_some(self.stage)
    }
}

impl LessonState {
    /// Creates a tryout that plays `stage` from step `from` up to its current playhead.
    pub(super) fn new_tryout(&mut self, mut stage: Timeline, from: usize) -> Tryout {
        let (rehearsal, end) = (Rehearsal::of_run(stage.clone()), stage.position());
        stage.seek(from.min(end));
        self.tryouts += 1;
        Tryout { number: self.tryouts, rehearsal, end, stage }
    }

    pub fn fix_it(&self) -> Option<&FixIt> {
        self.fix_it.as_ref()
    }

    /// Returns the number, from 1, of the page that has Fix it after its text.
    pub fn fix_page(&self) -> Option<usize> {
        self.fix_it.as_ref().map(|_| self.climax() + 1)
    }

    pub fn is_at_fix(&self) -> bool {
        self.is_at_fix
    }

    /// Tells whether the next screen is Fix it.
    pub fn is_before_fix(&self) -> bool {
        self.fix_page() == Some(self.number()) && !self.is_at_fix && !self.is_at_question
    }

    /// Tells whether Previous leads to Fix it.
    pub fn is_after_fix(&self) -> bool {
        self.fix_page().map(|page| page + usize::from(!self.is_at_question)) == Some(self.number())
    }

    /// Tells whether this is the lesson's last screen.
    pub fn ends(&self) -> bool {
        self.number() == self.count() && !self.is_before_fix() && self.screen_beside(true).is_none()
    }

    /// Opens Fix it, if the lesson has it. [`LessonState::turn_to`] leaves it.
    pub fn turn_to_fix(&mut self) {
        if let Some(page) = self.fix_page() {
            self.turn_to(page);
            self.arrive();
            self.is_at_fix = true;
        }
    }

    /// Shows a fix's run up to its playhead, or the lesson's damage for `None`. Returns the run that this
    /// replaces, if the learner has changed it.
    pub fn try_out(&mut self, run: Option<Timeline>) -> Option<Timeline> {
        let old = self.tryout.take();
        self.tryout = run.map(|stage| self.new_tryout(stage, usize::MAX));
        old.and_then(Tryout::if_changed)
    }

    /// Returns the run of a fix, also while another stop is open.
    pub fn tryout_mut(&mut self) -> Option<&mut Timeline> {
        self.tryout.as_mut().map(|tryout| &mut tryout.stage)
    }

    /// Identifies the run of a fix or of a try, while one is shown.
    pub fn tryout_number(&self) -> Option<usize> {
        self.shown_tryout().map(|tryout| tryout.number)
    }

    pub(super) fn shows_fix(&self) -> bool {
        self.is_at_fix || self.own_try.is_none() && self.ends_with_own_fix()
    }

    pub(super) fn shown_tryout(&self) -> Option<&Tryout> {
        let own = self.own_try.as_ref().map(|own| &own.tryout);
        if self.shows_fix() {
            self.tryout.as_ref()
        } else {
            own.or_else(|| self.interlude.as_ref()?.tryout.as_ref())
        }
    }
}
