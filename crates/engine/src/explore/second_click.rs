//! A search in which the customer clicks twice. The second click is part of every run, and does not count as a fault.

use std::collections::BTreeSet;

use faultline_arenas::actor::World;
use faultline_kernel::{Action, Protocol, Span};

use crate::run::instruction::Instruction;
use crate::run::timeline::Timeline;

/// The request that is repeated.
const FIRST: u16 = 0;

/// Tells whether the protocol of a run lets its customer click twice.
pub fn can_click_twice(run: &Timeline) -> bool {
    run.world().world().protocol().may_repeat(FIRST)
}

/// Prepares `from` for a search with a second click. Submits all open requests, so that the second click is the last
/// request. Returns `None` if a second click is not possible.
pub fn with_second_click(mut from: Timeline) -> Option<Timeline> {
    for command in from.world().commands().into_iter().filter(|command| !command.given) {
        // If the node is down or paused, the search gives the command later.
        let _ = from.give(Span::ZERO, &Instruction::Do(Action::Command(command.nth)), None);
    }
    let world = from.world().world();
    from.awaits_second_click = can_click_twice(&from)
        && world.was_given(FIRST)
        && world.further_given() < world.protocol().most_further_commands();
    Some(from).filter(|from| from.awaits_second_click)
}

impl Timeline {
    /// Tells whether a search from here has a second click.
    pub fn awaits_second_click(&self) -> bool {
        self.awaits_second_click
    }

    /// Tells whether the customer has clicked twice so far.
    pub fn has_second_click(&self) -> bool {
        can_click_twice(self) && self.world().world().further_given() > 0
    }

    /// Returns the step in which the customer first repeats a request.
    pub fn second_click(&self) -> Option<usize> {
        let mut given = BTreeSet::new();
        (1..).zip(self.branch().log()).find_map(|(step, entry)| match entry.step.action {
            Action::Command(nth @ ..Action::FIRST_FURTHER) if !given.insert(nth) => Some(step),
            _ => None,
        })
    }

    /// Returns the world from which a search begins.
    pub(super) fn world_to_search(&self) -> World {
        let mut world = self.world().world().clone();
        if self.awaits_second_click {
            world.reopen(FIRST);
        }
        world
    }
}
