//! Translates the faults of a lesson's run into the fault kinds and bounds of a search.

use faultline_kernel::{Action, NodeId, Span};

use crate::explore::{Bounds, Fault, Faults, Way};
use crate::replay::fault::fault_of;
use crate::replay::{self, interference};
use crate::{By, Entry, Timeline};

/// Lists the faults that have happened up to a run's current step.
fn suffered(run: &Timeline) -> impl Iterator<Item = (Fault, Option<NodeId>)> {
    // The director's delays belong to a slow wire, which is one fault.
    let given =
        run.branch().log()[..run.position()].iter().filter(|entry| entry.by != By::Director);
    given.filter_map(|entry| fault_of(entry.step.action))
}

pub(super) fn count(run: &Timeline) -> Faults {
    suffered(run)
        .fold(Faults::NONE, |all, (kind, _)| all.with(kind, all.of(kind).saturating_add(1)))
}

/// Narrows `bounds` to the kinds of faults in `run` and to the nodes that they hit. `names` are the names of the nodes
/// that `bounds` refers to.
pub(super) fn like_those_of(run: &Timeline, bounds: &Bounds, names: &[String]) -> Bounds {
    let faults =
        count(run).kinds().fold(Faults::NONE, |kept, kind| kept.with(kind, bounds.faults.of(kind)));
    let theirs = run.world().names();
    let namesakes = suffered(run).filter_map(|(_, victim)| {
        let name = &theirs[victim?.index()];
        names.iter().position(|other| other == name).map(|at| NodeId(at as u8))
    });
    let victims = namesakes.filter(|victim| bounds.may_suffer(*victim)).collect();
    Bounds { faults, victims: Some(victims), ..bounds.clone() }
}

/// Replays `run` with its timed faults lasting as long as `bounds` allow. Returns `None` if the bounds do not allow the
/// run's faults.
pub(super) fn prolonged(run: &Timeline, bounds: &Bounds) -> Option<Timeline> {
    let is_allowed = |(kind, victim): (Fault, Option<NodeId>)| {
        bounds.faults.of(kind) > 0 && victim.is_none_or(|victim| bounds.may_suffer(victim))
    };
    if !suffered(run).all(is_allowed) || bounds.way < (Way::Timed { faults: count(run).total() }) {
        return None;
    }
    let mut list = interference::list(run, run.len());
    for fault in list.iter_mut().filter(|fault| fault.length().flatten().is_some()) {
        fault.set_length(Some(bounds.within));
    }
    Some(replay::played_out(run, &list, run.setup().clone()).0)
}

/// Returns the time at which a run's last fault begins or ends, or its last request comes.
pub(super) fn last_change(run: &Timeline) -> Span {
    let is_change = |entry: &Entry| entry.by != By::Director && entry.step.action != Action::Elapse;
    run.branch().log().iter().rposition(is_change).map_or(Span::ZERO, |at| run.index().time(at + 1))
}

#[cfg(test)]
mod tests {
    use faultline_arenas::ledger::Law;

    use super::*;
    use crate::Script;

    #[test]
    fn a_prolonged_pause_outlasts_the_lease_if_the_attack_allows_it() {
        let text = "run lock/redis\nset fencing off\nat 0s submit order 42\n\
                    when worker-a acquires pause worker-a 5s\nplay until quiet";
        let run = Script::parse(text).unwrap().play().timeline;
        assert_eq!(run.broken(), []);
        let longer = prolonged(&run, &Bounds::timed(1)).unwrap();
        assert_eq!(longer.broken()[0].0, Law::AN_ORDER_IS_CHARGED_ONCE);
        assert!(prolonged(&run, &Bounds::timed(1).with(Fault::Pause, 0)).is_none());
    }
}
