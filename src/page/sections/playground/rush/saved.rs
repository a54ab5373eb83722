//! A rush hour in a saved session. Its dots are not stored: the worker recomputes them when the rush hour is shown.

use faultline_engine::measure::rush::RushHour;
use faultline_player::base::route::Route;
use faultline_player::player::cx::PageCx;
use faultline_player::player::runs::{RunId, Runs};
use serde::{Deserialize, Serialize};

use super::Rush;
use crate::page::sections::playground::{Playground, PlaygroundScreen};

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedRush {
    /// The plan, in the format used in links.
    plan: String,
    /// Whether it is the Playground's open screen.
    hides_protocols: bool,
    /// The address of the lesson from which the rush hour was opened.
    lesson: Option<String>,
    /// The index of the run that was last opened from the rush hour.
    run: Option<usize>,
}

impl SavedRush {
    pub(crate) fn of(playground: &Playground, runs: &Runs) -> Option<SavedRush> {
        let rush = playground.rush.as_ref()?;
        Some(SavedRush {
            plan: rush.plan.text(),
            hides_protocols: playground.rush_shown().is_some(),
            lesson: rush.lesson.as_ref().map(Route::to_string),
            run: rush.run.as_ref().and_then(|run| runs.position(runs.id_of(run)?)),
        })
    }

    /// Restores the rush hour. `run` maps a saved run's index to the open run.
    pub(crate) fn restore(
        &self,
        playground: &mut Playground,
        cx: &PageCx,
        run: &dyn Fn(usize) -> Option<RunId>,
    ) {
        playground.rush = RushHour::read(&self.plan).ok().map(|plan| Rush {
            lesson: self.lesson.as_deref().and_then(Route::parse),
            run: self.run.and_then(run).map(|id| cx.runs[id].clone()),
            ..Rush::new(playground.with_own_names(cx, plan), cx.window.reduces_motion)
        });
        if self.hides_protocols && playground.rush.is_some() {
            playground.screen = PlaygroundScreen::RushHour;
        }
    }
}
