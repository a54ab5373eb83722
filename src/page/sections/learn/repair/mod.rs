//! Repair the code: levels whose program has one mistake, and the checks that attack it.
//!
//! A transfer under Your code gets the same checks and the same answer.

pub(crate) mod checks;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;
pub(crate) mod work;

use faultline_engine::words::Text;
use faultline_lab::message::Topic;
use faultline_lab::repair::RepairAsk;
use faultline_lessons::levels::{self, Level};
use faultline_player::base::message::sendable;
use faultline_player::base::route::Route;

use super::{Learn, LearnScreen};
use crate::page::sections::SectionCx;
use crate::page::sections::progress::Progress;

pub(crate) const TITLE: Text = Text::new("Repair the code", "修复代码");

/// A message about the level or the transfer on the screen.
#[derive(Clone, PartialEq)]
pub enum RepairMessage {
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

pub(crate) fn level_route(level: &Level) -> Route {
    Route::Repair(level.id.into())
}

impl Progress {
    /// Finds a level, or the first unsolved one if `id` is empty.
    pub(crate) fn level_named(&self, id: &str) -> Option<&'static Level> {
        if id.is_empty() {
            self.unsolved_level(0).or(levels::all().first())
        } else {
            levels::find(id)
        }
    }

    /// Finds the first unsolved level from index `from` on, wrapping around.
    fn unsolved_level(&self, from: usize) -> Option<&'static Level> {
        let mut in_turn = levels::all().iter().skip(from).chain(levels::all());
        in_turn.find(|level| !self.repairs.has_solved(level))
    }
}

sendable!(RepairMessage);

impl Learn {
    pub(super) fn ask_for_checks(&mut self, cx: &mut SectionCx, level: &'static Level) {
        if let Some(work) = cx.progress.repairs.of(level.id).filter(|work| work.is_checked) {
            let text = work.text(level);
            self.checks.ask(&mut cx.page.jobs, level.id, text, &|number| {
                RepairAsk::for_level(number, level, text)
            });
        }
        cx.jobs.prepare(Topic::Repair);
    }

    #[inline(never)]
    pub(crate) fn update_level(&mut self, cx: &mut SectionCx, message: RepairMessage) {
        let LearnScreen::Level(level) = self.screen else { return };
        let work = cx.progress.repairs.entry(level.id);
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
            RepairMessage::StepThrough => self
                .checks
                .of(level.id)
                .into_iter()
                .for_each(|program| program.step_through(&mut self.run_screen.player, cx)),
        }
    }
}
