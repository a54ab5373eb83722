//! Drag and drop of faults, from the tray or from within the run.
//!
//! The user's run does not change until the drop. Meanwhile the page previews each spot by playing
//! a few steps at a time, so that a long run does not block pointer events.

mod drop_fault;
pub(crate) mod goal;
pub mod held;
pub mod late_fault;
pub mod near_miss;
pub mod spot_name;
pub(crate) mod spots;
pub mod tray;
pub mod view;

use std::rc::Rc;

use faultline_arenas::program::{self, Language};
use faultline_engine::words::Text;

use super::Player;
use super::cx::PageCx;
use super::panel::{Coverage, Escaped, Panel};
use super::run::Opener;
use crate::base::choices::DisplayMode;
use crate::base::notice::Notice;
pub use held::{FaultAim, FaultSource, HeldFault};

const NO_SPOT: Text = Text::new(
    "This run has no place for that. Try another fault, or begin again.",
    "这次运行里没有能放它的位置。请换一种故障，或重新开始。",
);

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DragMessage {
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
    /// Play a few steps of the spot that is being tried.
    Work,
    /// Try one more spot for a goal's hint.
    PaintHint,
    Drop,
    Cancel,
}

impl Player {
    /// Tells whether the shown run has a tray of faults.
    pub fn has_tray(&self, cx: &PageCx) -> bool {
        (self.run(cx).is_free() || self.run(cx).is_broken_by_faults())
            && cx.window.mode != DisplayMode::Embedded
            && self.is_player_uncovered(cx)
            && !self.run(cx).lacks_interpreter()
            // A recorded program can replay only the faults that it was recorded with.
            && self.run(cx).look().setup().settings.program().and_then(|program| program.versions()).is_none()
    }

    fn is_player_uncovered(&self, cx: &PageCx) -> bool {
        self.cover() == Coverage::Nothing && self.run(cx).opener != Some(Opener::Projector)
    }

    /// Requests the Python interpreter as soon as a run opens, because the tray plays that run ahead.
    pub fn ask_for_interpreter(&self, cx: &PageCx) {
        if self.run(cx).lacks_interpreter()
            && self.cover() != Coverage::Window
            && self.run(cx).is_free()
        {
            program::note_awaited(Language::Python, true);
        }
    }

    #[inline(never)]
    pub(crate) fn update_drag(&mut self, cx: &mut PageCx, message: DragMessage) {
        match (message, self.panel_mut::<HeldFault>()) {
            (DragMessage::Take(source, room), _) => self.take_fault(cx, source, room),
            (DragMessage::Aim(aim), Some(held)) => held.aim_at(aim),
            (DragMessage::Nudge { later }, Some(held)) => held.nudge(later),
            (DragMessage::Scroll { later }, Some(held)) => held.scroll(later),
            (DragMessage::Work, Some(held)) => held.work(),
            (DragMessage::PaintHint, _) => return self.paint_goal_hint(cx),
            (DragMessage::Drop, Some(held)) if held.is_of_goal() => self.drop_goal_fault(cx),
            (DragMessage::Drop, _) => self.drop_fault(cx),
            (DragMessage::Cancel, _) => self.put_fault_back(cx),
            (_, None) => {}
        }
        self.follow_goal_fault(cx);
    }

    fn take_fault(&mut self, cx: &mut PageCx, source: FaultSource, room: usize) {
        self.put_fault_back(cx);
        let held = match source {
            FaultSource::Goal if self.hands_out_fault(cx) => self.take_goal_fault(cx, room),
            _ if self.has_tray(cx) => HeldFault::take(self, cx, source, room),
            _ => return,
        };
        cx.set_notice(held.is_none().then(|| Notice::Plain(NO_SPOT.say(cx.lang()).into())));
        if let Some(held) = held {
            self.stop();
            self.open_panel(cx, Rc::new(held));
        }
        self.end_animation();
        self.close_menu();
    }

    /// Cancels the drag, and resumes playback if the run was playing before.
    pub(crate) fn put_fault_back(&mut self, cx: &mut PageCx) {
        if let Some(held) = self.close_panel::<HeldFault>(cx) {
            self.set_playing(held.was_playing);
        }
    }
}

impl Panel for HeldFault {
    /// A held fault is discarded if its run has changed or is no longer visible.
    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        self.run == *player.run(cx)
            && self.lang == cx.lang()
            && !player.is_playing()
            && cx.dialog().is_none()
            && (player.has_tray(cx) || player.hands_out_fault(cx))
    }

    fn escape(&self, player: &mut Player, cx: &mut PageCx) -> Escaped {
        player.put_fault_back(cx);
        Escaped::Handled
    }
}
