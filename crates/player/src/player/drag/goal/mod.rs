//! The fault that the learner spots to reach a lesson's goal. While the fault is held, the stage
//! shows only the step that it points at. The outcome appears after the drop.

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{Spot, SpotFault};
use faultline_engine::script::View;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::LessonState;

use super::held::{FaultAim, FaultSource, HeldFault, spots_on_stage};
use super::spots;
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::run::Run;

/// The minimum number of visible steps after the script's own solution, however narrow the window is.
const STEPS_PAST_SOLUTION: usize = 8;

/// Returns the instruction for placing a goal's fault.
pub(crate) fn how_to_place(fault: SpotFault) -> Text {
    if fault.hits_messages() {
        Text::new("Drag it onto an arrow of the timeline.", "把它拖到时间线的某个箭头上。")
    } else if matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood) {
        Text::new(
            "Drag it onto a lane. On a bolt, it strikes before a message leaves.",
            "把它拖到泳道上。放在闪电上，表示消息还没发出就崩溃。",
        )
    } else {
        Text::new("Drag it onto a lane of the timeline.", "把它拖到时间线的某条泳道上。")
    }
}

impl HeldFault {
    /// Creates the fault of the open goal. `room` is the number of steps that fit on the timeline.
    pub(super) fn of_goal(run: &Run, lang: Lang, room: usize) -> Option<HeldFault> {
        let lesson_state = run.lesson_state()?;
        let goal = lesson_state.goal_in_hand()?;
        let mut held = HeldFault::new(
            run,
            lang,
            FaultSource::Goal,
            goal.fault.kind,
            Rc::clone(&goal.baseline),
        );
        held.last_step = *goal.steps().end();
        held.steps = 1..=room.max(goal.fault.after + STEPS_PAST_SOLUTION);
        held.show_around(0);
        Some(held)
    }

    /// Returns `spot`, unless a goal's fault wins there. Then returns the first spot of its row that misses.
    pub(super) fn miss_near(&self, spot: Spot) -> Spot {
        let lesson_state = self.run.lesson_state();
        let Some(goal) = lesson_state.as_ref().and_then(|lesson_state| lesson_state.goal()) else {
            return spot;
        };
        let misses = |spot: &Spot| goal.run_at(*spot).is_some_and(|run| !goal.is_met_by(&run));
        [spot].into_iter().chain(spots::row(&self.spots, spot)).find(misses).unwrap_or(spot)
    }

    pub fn is_of_goal(&self) -> bool {
        self.source == FaultSource::Goal
    }
}

impl Player {
    /// Returns whether the screen shows a goal that gives the learner a fault to place.
    pub(crate) fn hands_out_fault(&self, cx: &PageCx) -> bool {
        self.run(cx)
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.goal_in_hand().is_some())
            && self.is_player_uncovered(cx)
    }

    pub(super) fn take_goal_fault(&mut self, cx: &mut PageCx, room: usize) -> Option<HeldFault> {
        self.end_own_try(cx);
        // Leave the timeline-only view, because the outcome is shown on the stage.
        cx.preferences.choose_view(cx.preferences.view().filter(|view| *view != View::Timeline));
        HeldFault::of_goal(self.run(cx), cx.lang(), room)
    }

    /// Moves the stage to the step at which the goal's fault is aimed.
    pub(super) fn follow_goal_fault(&mut self, cx: &mut PageCx) {
        let run = self.run_mut(cx);
        let Some(held) = self.panel_mut::<HeldFault>().filter(|held| held.is_of_goal()) else {
            return;
        };
        if let FaultAim::Timeline(spot) = held.aim {
            run.teach(|lesson_state| lesson_state.timeline_mut().seek(spot.after));
        }
        held.run = run.clone();
        // Map each envelope to its arrow's spot, which is at the step that sent the message.
        let on_stage = spots_on_stage(&run.look(), &held.baseline, held.fault).into_iter();
        let spots = on_stage.filter_map(|spot| {
            let mut spots = held.spots.iter().copied();
            spots.find(|other| {
                *other == spot || held.fault.hits_messages() && other.target == spot.target
            })
        });
        held.on_stage = spots.collect();
    }

    pub(super) fn drop_goal_fault(&mut self, cx: &mut PageCx) {
        if let Some(spot) = self.close_panel::<HeldFault>(cx).and_then(|held| held.aim.spot()) {
            self.run_mut(cx).teach(|lesson_state| lesson_state.place_fault(spot));
            self.play_to_screen(cx, true);
        }
    }

    /// Tries one more spot for the goal's hint. Only the lanes are redrawn, so playback is not disturbed.
    pub(super) fn paint_goal_hint(&self, cx: &PageCx) {
        self.run(cx).teach_aside(LessonState::paint_hint);
    }
}
