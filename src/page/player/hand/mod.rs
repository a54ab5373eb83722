//! Drag and drop of faults, from the tray or from within the run.
//!
//! The user's run does not change until the drop. Meanwhile the page previews each spot by playing
//! a few steps at a time, so that a long run does not block pointer events.

mod drop_fault;
pub(crate) mod goal;
mod held;
pub(crate) mod late_fault;
mod near_miss;
mod place_name;
mod places;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod tray;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_protocols::program::{self, Language};

use crate::page::shell::layer::Layer;
use crate::page::state::notice::Notice;
use crate::page::state::{DisplayMode, State};
pub(crate) use held::{FaultAim, FaultSource, HeldFault};

const NO_PLACE: Text = Text::new(
    "This run has no place for that. Try another fault, or begin again.",
    "这次运行里没有能放它的位置。请换一种故障，或重新开始。",
);

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum HandMessage {
    /// Pick a fault up. The number says how many steps fit on the timeline.
    Take(FaultSource, usize),
    Aim(FaultAim),
    /// Move the held fault to the next or the previous spot on its lane.
    Nudge {
        later: bool,
    },
    /// Show later steps, or earlier ones.
    Scroll {
        later: bool,
    },
    /// Play a few steps of the place that is being tried.
    Work,
    /// Try one more spot for a goal's hint.
    PaintHint,
    Drop,
    Cancel,
}

/// Lists the runs that one fault from the tray of `run` can give.
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) fn tray_drops(
    run: &crate::page::player::run::Run,
) -> impl Iterator<Item = faultline_engine::Timeline> {
    let taken =
        (0..tray::faults(run).len()).filter_map(|nth| FaultSource::Tray(nth).take_from(run));
    taken.flat_map(|(fault, baseline)| {
        let places = baseline.places(fault, 1..=baseline.run.len());
        places.into_iter().filter_map(move |spot| baseline.struck(fault, spot))
    })
}

impl State {
    /// Tells whether the shown run has a tray of faults.
    pub(crate) fn has_tray(&self) -> bool {
        (self.is_free() || self.run().is_broken_by_faults())
            && self.guise != DisplayMode::Embedded
            && self.is_player_uncovered()
            && !self.lacks_interpreter()
            // A recorded program can replay only the faults that it was recorded with.
            && self.run().look().setup().settings.program().and_then(|program| program.versions()).is_none()
    }

    fn is_player_uncovered(&self) -> bool {
        self.top_screen() == Layer::Player
            && self.comparison.is_none()
            && self.why.is_none()
            && self.teach.exercises.watched.is_none()
            && !self.lab.is_open()
    }

    fn lacks_interpreter(&self) -> bool {
        self.run().look().setup().entry.knobs.language() == Some(Language::Python)
            && !Language::Python.is_loaded()
    }

    /// Requests the Python interpreter as soon as a run opens, because the tray plays that run ahead.
    pub(crate) fn ask_for_interpreter(&self) {
        if self.lacks_interpreter() && self.top_screen() == Layer::Player && self.is_free() {
            program::note_awaited(Language::Python, true);
        }
    }

    #[inline(never)]
    pub(crate) fn in_hand(&mut self, message: HandMessage) {
        match (message, self.hand.as_mut().map(Rc::make_mut)) {
            (HandMessage::Take(source, room), _) => self.take_fault(source, room),
            (HandMessage::Aim(aim), Some(held)) => held.aim_at(aim),
            (HandMessage::Nudge { later }, Some(held)) => held.nudge(later),
            (HandMessage::Scroll { later }, Some(held)) => held.scroll(later),
            (HandMessage::Work, Some(held)) => held.work(),
            (HandMessage::PaintHint, _) => return self.paint_goal_hint(),
            (HandMessage::Drop, Some(held)) if held.is_of_goal() => self.drop_goal_fault(),
            (HandMessage::Drop, _) => self.drop_fault(),
            (HandMessage::Cancel, _) => self.put_fault_back(),
            (_, None) => {}
        }
        self.follow_goal_fault();
    }

    fn take_fault(&mut self, source: FaultSource, room: usize) {
        self.put_fault_back();
        let held = match source {
            FaultSource::Goal if self.hands_out_fault() => self.take_goal_fault(room),
            _ if self.has_tray() => HeldFault::take(self, source, room),
            _ => return,
        };
        self.hand = held.map(Rc::new);
        self.notice = self.hand.is_none().then(|| Notice::Plain(NO_PLACE.say(self.lang).into()));
        self.playing &= self.hand.is_none();
        self.stepped = false;
        self.selected = None;
    }

    /// Cancels the drag, and resumes playback if the run was playing before.
    pub(crate) fn put_fault_back(&mut self) {
        if let Some(held) = self.hand.take() {
            self.playing = held.was_playing;
        }
    }

    /// Discards the held fault if its run has changed or is no longer visible.
    pub(crate) fn end_stale_hand(&mut self) {
        let Some(held) = &self.hand else { return };
        if held.run != *self.run()
            || held.lang != self.lang
            || self.playing
            || self.dialog.is_some()
            || !(self.has_tray() || self.hands_out_fault())
        {
            self.hand = None;
        }
    }
}
