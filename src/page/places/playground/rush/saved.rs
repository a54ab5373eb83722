//! A rush hour in a saved session. Its dots are not stored: the worker recomputes them when the
//! rush hour is shown.

use faultline_engine::measure::rush::RushHour;
use serde::{Deserialize, Serialize};

use super::Rush;
use crate::page::player::run::Run;
use crate::page::shell::route::Route;
use crate::page::state::State;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedRush {
    /// The plan, in the format used in links.
    plan: String,
    hides_protocols: bool,
    /// The address of the lesson from which the rush hour was opened.
    lesson: Option<String>,
    /// The index of the run that was last opened from the rush hour.
    run: Option<usize>,
}

impl SavedRush {
    pub(crate) fn of(state: &State) -> Option<SavedRush> {
        let rush = state.rush.as_ref()?;
        Some(SavedRush {
            plan: rush.plan.text(),
            hides_protocols: rush.hides_protocols,
            lesson: rush.lesson.as_ref().map(Route::to_string),
            run: rush.run.as_ref().and_then(|run| state.index_of(run)),
        })
    }

    /// Restores the rush hour. `run` maps a saved run's index to the open run.
    pub(crate) fn restore(&self, run: impl Fn(usize) -> Option<Run>, still: bool) -> Option<Rush> {
        Some(Rush {
            hides_protocols: self.hides_protocols,
            lesson: self.lesson.as_deref().and_then(Route::parse),
            run: self.run.and_then(run),
            ..Rush::new(RushHour::read(&self.plan).ok()?, still)
        })
    }
}
