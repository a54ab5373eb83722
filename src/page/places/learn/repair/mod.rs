//! Repair the code: levels whose program has one mistake, and the checks that attack it.
//!
//! A transfer under Your code gets the same checks and the same answer.

mod checks;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;
mod work;

use faultline_engine::words::Text;
use faultline_lessons::levels::{self, Level};

use crate::page::shell::place::{Place, Screen};
use crate::page::shell::route::Route;
use crate::page::state::State;
pub(crate) use checks::Checks;
pub(crate) use work::{LevelWork, Repairs};

pub(crate) const TITLE: Text = Text::new("Repair the code", "修复代码");

/// A message about the level or the transfer on the screen.
#[derive(Clone, PartialEq)]
pub(crate) enum RepairMessage {
    Write(String),
    Check,
    /// Show the next hint, and after the last one the solution.
    Hint,
    UseSolution,
    StartOver,
    /// Swap the editor's text with the latest spare text.
    BringBack,
    /// Open the run that the checks have found.
    StepThrough,
}

impl Route {
    pub(crate) fn level(level: &Level) -> Route {
        Route::Repair(level.id.into())
    }
}

impl State {
    pub(crate) fn level_shown(&self) -> Option<&'static Level> {
        let is_at_learn = self.screen == Screen { place: Place::Learn, is_home: true };
        if is_at_learn { self.learn.level } else { None }
    }

    /// Opens a level, or the first unsolved one if `id` is empty. Returns `None` for an unknown id.
    #[inline(never)]
    pub(crate) fn open_level(&mut self, id: &str) -> Option<()> {
        let level = match id {
            "" => self.unsolved_level(0).or(levels::all().first()),
            _ => levels::find(id),
        }?;
        self.make_way();
        self.go_home(Place::Learn);
        self.learn.level = Some(level);
        Some(())
    }

    /// Finds the first unsolved level from index `from` on, wrapping around.
    fn unsolved_level(&self, from: usize) -> Option<&'static Level> {
        let mut in_turn = levels::all().iter().skip(from).chain(levels::all());
        in_turn.find(|level| !self.learn.repairs.has_solved(level))
    }

    /// Returns the route to the level whose checks have found the shown run.
    pub(crate) fn back_to_level(&self) -> Option<Route> {
        levels::find(self.run().guide.checked.as_ref()?).map(Route::level)
    }

    #[inline(never)]
    pub(crate) fn in_repair(&mut self, message: RepairMessage) {
        let Some(level) = self.level_shown() else {
            if message == RepairMessage::StepThrough {
                self.step_through();
            }
            return;
        };
        let work = self.learn.repairs.entry(level.id);
        match message {
            RepairMessage::Write(text) => work.write(level, text),
            RepairMessage::Check => {
                work.is_checked = true;
                self.checks.forget(level.id);
            }
            RepairMessage::Hint => work.show_hint(),
            RepairMessage::UseSolution => work.replace(level, level.solution),
            RepairMessage::StartOver => {
                work.replace(level, level.start);
                work.hints_shown = 0;
                self.checks.forget(level.id);
            }
            RepairMessage::BringBack => work.bring_back(level),
            RepairMessage::StepThrough => self.step_through(),
        }
    }
}
