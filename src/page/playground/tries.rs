//! An arena's things to try. They tick themselves off from what was done to the run.

use super::{RequestAction, RequestButton, tasks};
use crate::engine::interference::{self, Interference, Source};
use crate::engine::partition::Partition;
use crate::engine::{By, Instruction, Timeline, Trigger};
use crate::kernel::{Action, InFlight, NodeId, Span};
use crate::protocols::playground::{Deed, Try};
use crate::protocols::simulation::{Health, Simulation};

/// Only so many of the latest steps by hand are looked at.
const MOST_BY_HAND: usize = 64;
/// Only so many of the first further deposits are looked at.
const MOST_DEPOSITS: usize = 8;
const PAUSE: Span = Span::s(40);

/// Lists the nodes that it can be done to in this world.
pub(super) fn chances(world: &Simulation, to_try: &Try) -> Vec<NodeId> {
    let mut targets = (to_try.targets)(world);
    targets.retain(|node| match to_try.deed {
        Deed::LoseFrom => last_from(world, *node).is_some(),
        _ => world.health(*node) == Some(Health::Up),
    });
    targets
}

/// Finds a node's message to the machine with the highest number: customers come first, and matter least.
fn last_from(world: &Simulation, node: NodeId) -> Option<InFlight> {
    world.world().network().flights().map(|(at, _)| at).filter(|at| at.from == node).last()
}

/// Makes the fault and the request of a thing to try at the run's current step. Returns `None` if one is refused.
pub(super) fn perform(run: &mut Timeline, to_try: &Try) -> Option<()> {
    if let Some(fault) = fault(run, to_try) {
        tasks::give(run, &fault)?;
    }
    if !matches!(to_try.deed, Deed::Ask | Deed::AskDivided) {
        return Some(());
    }
    let request = match RequestButton::all(run.setup()).first()?.press(run).ok()? {
        RequestAction::Give(request) => request,
        RequestAction::Grow(setup, request) => {
            *run = interference::retrace(run, setup).0;
            request
        }
    };
    run.give(Span::ZERO, &request, None).ok()
}

/// Returns the fault that it asks for at the run's current step.
fn fault(run: &Timeline, to_try: &Try) -> Option<Interference> {
    let world = run.world();
    let node = *chances(world, to_try).first()?;
    let actions = match to_try.deed {
        Deed::Crash => vec![Action::Crash { node, keep: 0 }],
        Deed::Pause => vec![Action::Pause(node)],
        Deed::LoseFrom => vec![Action::Drop(last_from(world, node)?)],
        Deed::AskDivided if !world.cuts().is_empty() => Vec::new(),
        Deed::CutOff | Deed::AskDivided => {
            let wall = Partition::around(node, &world.machines());
            let whole = wall.cuts().filter(|link| !world.cuts().contains(link));
            whole.map(|(from, to)| Action::Cut(from, to)).collect()
        }
        Deed::Ask => Vec::new(),
    };
    (!actions.is_empty()).then(|| Interference {
        source: Source::Rule(Trigger::At(run.now()), 0),
        instructions: actions.into_iter().map(Instruction::Do).collect(),
        lasts: (to_try.deed == Deed::Pause).then_some(PAUSE),
    })
}

/// Returns the kind of a fault, and its target.
pub(super) fn deed(action: Action) -> Option<(Deed, NodeId)> {
    match action {
        Action::Crash { node, .. } | Action::CrashSending { node, .. } => Some((Deed::Crash, node)),
        Action::Pause(node) => Some((Deed::Pause, node)),
        Action::Cut(node, _) => Some((Deed::CutOff, node)),
        Action::Drop(at) => Some((Deed::LoseFrom, at.from)),
        _ => None,
    }
}

/// Tells whether somebody has done it by hand in this branch.
pub(super) fn is_done(run: &Timeline, to_try: &Try) -> bool {
    let log = run.branch().log().iter().enumerate().rev();
    let by_hand = log.filter(|(_, entry)| matches!(entry.by, By::Hand { .. }));
    // Of a stream of deposits, the first few and the latest tell enough.
    let mut deposits = by_hand.clone().filter(|(_, entry)| entry.step.action.further().is_some());
    let deposits: Vec<_> =
        deposits.next().into_iter().chain(deposits.rev().take(MOST_DEPOSITS)).collect();
    let others = by_hand.filter(|(_, entry)| entry.step.action.further().is_none());
    let by_hand = others.take(MOST_BY_HAND).chain(deposits);
    by_hand.into_iter().any(|(before, entry)| {
        let world = || run.branch().world(before);
        let is_target = |node| (to_try.targets)(&world()).contains(&node);
        let asks = matches!(entry.step.action, Action::Command(_) | Action::Fire { .. });
        match to_try.deed {
            Deed::Ask => asks && run.index().node(before + 1).is_some_and(is_target),
            Deed::AskDivided => asks && !world().cuts().is_empty(),
            asked => deed(entry.step.action)
                .is_some_and(|(done, target)| done == asked && is_target(target)),
        }
    })
}
