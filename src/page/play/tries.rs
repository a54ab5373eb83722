//! Things to try. They tick themselves off from what was done to the run.

use crate::catalog::Setup;
use crate::engine::{By, Timeline};
use crate::kernel::{Action, NodeId};
use crate::protocols::playground::{Deed, Try};
use crate::protocols::simulation::Simulation;

const OFFERED: usize = 3;
/// A chance that has not come after so many steps will not come.
const PATIENCE: usize = 150;
/// Only so many of the latest steps by hand are looked at.
const MOST_BY_HAND: usize = 64;

/// Lists the things to try with a protocol.
pub(crate) fn tries(setup: &Setup) -> Vec<&'static Try> {
    let all = super::playground(setup.entry).map_or(&[][..], |it| it.tries);
    let mut run = super::opening(setup.entry);
    all.iter().filter(|it| go_to_chance(&mut run, it)).take(OFFERED).collect()
}

/// Lists the nodes that it can be done to in this world.
pub(super) fn chances(world: &Simulation, it: &Try) -> Vec<NodeId> {
    let mut targets = (it.targets)(world);
    if it.deed == Deed::LoseFrom {
        targets.retain(|node| world.world().network().flights().any(|(at, _)| at.from == *node));
    }
    targets
}

/// Goes to the next moment at which it can be done, or else to the first. Returns whether there is one.
pub(crate) fn go_to_chance(run: &mut Timeline, it: &Try) -> bool {
    let here = run.position();
    for start in [here, 0] {
        run.seek(start);
        for _ in 0..PATIENCE {
            if !chances(run.world(), it).is_empty() {
                return true;
            }
            if run.step().is_err() {
                break;
            }
        }
    }
    run.seek(here);
    false
}

/// Tells whether somebody has done it by hand in this branch.
pub(crate) fn is_done(run: &Timeline, it: &Try) -> bool {
    let log = run.branch().log().iter().enumerate().rev();
    let by_hand = log.filter(|(_, entry)| matches!(entry.by, By::Hand { .. })).take(MOST_BY_HAND);
    by_hand.into_iter().any(|(before, entry)| {
        let target = match (it.deed, entry.step.action) {
            (Deed::Crash, Action::Crash { node, .. } | Action::CrashSending { node, .. })
            | (Deed::Pause, Action::Pause(node))
            | (Deed::CutOff, Action::Cut(node, _)) => Some(node),
            (Deed::LoseFrom, Action::Drop(at)) => Some(at.from),
            (Deed::Ask | Deed::AskDivided, Action::Command(_) | Action::Fire { .. }) => None,
            _ => return false,
        };
        let world = run.branch().world(before);
        let targets = (it.targets)(&world);
        match target {
            Some(node) => targets.contains(&node),
            None if it.deed == Deed::AskDivided => !world.cuts().is_empty(),
            None => run.index().node(before + 1).is_some_and(|node| targets.contains(&node)),
        }
    })
}
