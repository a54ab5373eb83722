//! An arena's suggested actions (`Try`): performing them, and detecting from a run that they are done.

use faultline_arenas::playground::{Deed, Try};
use faultline_arenas::simulation::{Health, Simulation};
use faultline_engine::replay::interference::{self, Interference, Source};
use faultline_engine::run::partition::Partition;
use faultline_engine::{By, Instruction, Timeline, Trigger};
use faultline_kernel::{Action, InFlight, NodeId, Span};

use super::requests::{RequestAction, RequestButton};
use super::tasks;

/// The number of most recent manual steps that `is_done` checks.
const MOST_BY_HAND: usize = 64;
/// The number of earliest extra deposits that `is_done` checks.
const MOST_DEPOSITS: usize = 8;
const PAUSE: Span = Span::s(40);

/// Lists the nodes to which `to_try` can be applied in `world`.
pub(super) fn chances(world: &Simulation, to_try: &Try) -> Vec<NodeId> {
    let mut targets = (to_try.targets)(world);
    targets.retain(|node| match to_try.deed {
        Deed::LoseFrom => last_from(world, *node).is_some(),
        _ => world.health(*node) == Some(Health::Up),
    });
    targets
}

/// Finds the message from `node` to the highest-numbered machine. Customers have the lowest
/// numbers, and their messages matter least.
fn last_from(world: &Simulation, node: NodeId) -> Option<InFlight> {
    world.world().network().flights().map(|(at, _)| at).filter(|at| at.from == node).last()
}

/// Performs the fault and the request of `to_try` at the run's current step. Returns `None` if
/// either is refused.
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

/// Returns the fault that `to_try` asks for at the run's current step.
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

/// Returns whether `to_try` has been performed manually in this branch.
pub(super) fn is_done(run: &Timeline, to_try: &Try) -> bool {
    let log = run.branch().log().iter().enumerate().rev();
    let by_hand = log.filter(|(_, entry)| matches!(entry.by, By::Hand { .. }));
    // In a stream of deposits, checking the first few and the latest is enough.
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
