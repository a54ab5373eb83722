//! Free play: a protocol at its beginning, its customers' buttons, and things to try.

mod requests;
#[cfg(test)]
mod tests;
mod tries;

use crate::catalog::{self, Entry, Setup};
use crate::engine::grid::all_at_once;
use crate::engine::interference::{self, Interference};
use crate::engine::{Instruction, Rule, Timeline, Trigger, Until};
use crate::kernel::{Action, Span};
use crate::protocols::PLAYGROUNDS;
use crate::protocols::playground::Playground;
pub(crate) use requests::{Button, Press, busiest};
pub(crate) use tries::{go_to_chance, is_done, tries};

/// Finds a protocol by its name in scripts: `lock/redis`.
pub(crate) fn find(id: &str) -> Option<&'static Entry> {
    id.split_once('/').and_then(|(arena, id)| catalog::find(arena, id))
}

pub(crate) fn id(entry: &Entry) -> String {
    format!("{}/{}", entry.arena.id, entry.id)
}

fn playground(entry: &Entry) -> Option<&'static Playground> {
    PLAYGROUNDS.iter().copied().find(|it| it.arena == entry.arena)
}

/// Opens a protocol with its own defaults, and with its first request under way. Where statements interleave, all are.
pub(crate) fn opening(entry: &'static Entry) -> Timeline {
    if Setup::of(entry).open().interleaves() {
        return all_at_once(Setup::of(entry));
    }
    let instruction = Instruction::Do(Action::Command(0));
    let request = Rule { trigger: Trigger::At(Span::ZERO), instruction, lasts: None, line: 1 };
    under_way(Timeline::new(Setup::of(entry), vec![request]))
}

/// Takes a new run's first step, if it has one. Where statements interleave, it takes that of each request.
pub(crate) fn under_way(mut run: Timeline) -> Timeline {
    let steps = if run.world().interleaves() { run.rules().len() as u32 } else { 1 };
    let _ = run.play(Until::Steps(steps));
    run
}

/// Returns a value that stays the same while a run only plays.
pub(crate) fn course(run: &Timeline) -> (Setup, Vec<Interference>) {
    (run.setup().clone(), interference::list(run, run.len()))
}
