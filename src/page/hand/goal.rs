//! The one fault of a lesson's goal. In the hand it shows only its moment; its outcome comes with the drop.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::rc::Rc;

use super::held::places_on_stage;
use super::{FaultAim, FaultSource, HeldFault};
use crate::engine::script::View;
use crate::engine::weak_spots::SpotFault;
use crate::lessons::LessonState;
use crate::page::run::Run;
use crate::page::state::State;
use crate::words::{Lang, Text};

/// The steps after the script's own solution that are in sight, however narrow the window is.
const STEPS_PAST_SOLUTION: usize = 8;

/// Says how a goal's fault is placed.
pub(crate) fn how_to_place(fault: SpotFault) -> Text {
    if fault.hits_messages() {
        Text::new("Drag it onto an arrow of the timeline.", "把它拖到时间线的某个箭头上。")
    } else if matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood) {
        Text::new(
            "Drag it onto a lane. A square is in the middle of a step.",
            "把它拖到某条泳道上。小方块表示步骤执行到一半。",
        )
    } else {
        Text::new("Drag it onto a lane of the timeline.", "把它拖到时间线的某条泳道上。")
    }
}

impl HeldFault {
    /// Lays out the fault of the open goal, over a timeline with `room` for so many steps.
    pub(super) fn of_goal(run: &Run, lang: Lang, room: usize) -> Option<HeldFault> {
        let lecture = run.lecture()?;
        let goal = lecture.goal_in_hand()?;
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

    pub(crate) fn is_of_goal(&self) -> bool {
        self.source == FaultSource::Goal
    }
}

impl State {
    /// Tells whether the screen is a goal that hands out a fault.
    pub(crate) fn hands_out_fault(&self) -> bool {
        self.run().lecture().is_some_and(|lecture| lecture.goal_in_hand().is_some())
            && self.is_player_uncovered()
    }

    pub(super) fn take_goal_fault(&mut self, room: usize) -> Option<HeldFault> {
        self.end_own_try();
        // The outcome belongs on the stage.
        self.view.take_if(|view| *view == View::Timeline);
        HeldFault::of_goal(self.run(), self.lang, room)
    }

    /// Brings the stage to the moment under the hand.
    pub(super) fn follow_goal_fault(&mut self) {
        let Some(held) = self.hand.as_mut().filter(|held| held.is_of_goal()).map(Rc::make_mut)
        else {
            return;
        };
        let run = &mut self.runs[self.at];
        if let FaultAim::Timeline(spot) = held.aim {
            run.teach(|lecture| lecture.timeline_mut().seek(spot.after));
        }
        held.run = run.clone();
        // An envelope stands for its arrow, whose place is the step that sent it.
        let on_stage = places_on_stage(&run.look(), &held.baseline, held.fault).into_iter();
        let places = on_stage.filter_map(|spot| {
            let mut places = held.places.iter().copied();
            places.find(|place| {
                *place == spot || held.fault.hits_messages() && place.target == spot.target
            })
        });
        held.on_stage = places.collect();
    }

    pub(super) fn drop_goal_fault(&mut self) {
        if let Some(spot) = self.hand.take().and_then(|held| held.aim.spot()) {
            self.runs[self.at].teach(|lecture| lecture.place_fault(spot));
            self.play_to_screen(true);
        }
    }

    /// Adds a place to the goal's map. Only the lanes are drawn again, so a run that plays is not disturbed.
    pub(super) fn paint_goal_hint(&self) {
        self.run().teach_aside(LessonState::paint_hint);
    }
}
