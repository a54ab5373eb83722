//! A rush hour in a session. Its dots are not stored: the worker plays them again once it is in sight.

use serde::{Deserialize, Serialize};

use super::Rush;
use crate::engine::rush::RushHour;
use crate::page::route::Route;
use crate::page::run::Run;
use crate::page::state::State;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedRush {
    /// The plan, as in its link.
    plan: String,
    hides_protocols: bool,
    /// The address of the lesson that has led here.
    lesson: Option<String>,
    /// The place of the run that leads back to it.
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

    /// Restores the rush hour. `run` finds a saved run among the open ones.
    pub(crate) fn restore(&self, run: impl Fn(usize) -> Option<Run>, still: bool) -> Option<Rush> {
        Some(Rush {
            hides_protocols: self.hides_protocols,
            lesson: self.lesson.as_deref().and_then(Route::parse),
            run: self.run.and_then(run),
            ..Rush::new(RushHour::read(&self.plan).ok()?, still)
        })
    }
}
