//! The nodes at which a run's broken laws show, for the stage and for the figure of Why?.

use faultline_arenas::damage::{self, Mark, Subject};
use faultline_arenas::ledger::{Fact, Law, PaymentId, Score};
use faultline_engine::Timeline;
use faultline_engine::words::stage as words;
use faultline_kernel::{Action, NodeId};

/// Lists the marks at a run's current step, ordered from the most serious law. The list is empty exactly when no law is
/// broken. A further law is left out if more than `most_nodes` nodes would then be marked.
pub(crate) fn marks(run: &Timeline, most_nodes: usize) -> Vec<Mark> {
    // Return early, because judging a run is slow.
    if run.index().standing_breaks(run.position()).next().is_none() {
        return Vec::new();
    }
    let (broken, is_over, forgotten) = (run.broken(), run.is_over(), forgotten(run));
    let mut marks = Vec::new();
    for &(law, step) in &broken {
        let own = damage::marks(run.world(), law, is_over, &forgotten);
        let (before, most) = (marks.len(), most_nodes.max(marked_nodes(&marks)));
        marks.extend(if own.is_empty() { unrepaired(run, law, step) } else { own });
        if before > 0 && marked_nodes(&marks) > most {
            marks.truncate(before);
        }
    }
    if let (Some(&(law, step)), []) = (broken.first(), &marks[..]) {
        // A law stays broken after its cause is gone, as when one of two holders has released the lock.
        marks = damage::marks(&run.branch().world(step as usize), law, false, &[]);
        for mark in &mut marks {
            mark.text = words::EARLIER.with([mark.text.clone()]);
            mark.subject = Subject::Node;
        }
        if marks.is_empty() {
            let actor = (1..=step as usize).rev().find_map(|step| run.index().node(step));
            let node = actor.unwrap_or(NodeId(0));
            marks.push(Mark { node, text: law.breach.into(), subject: Subject::Node });
        }
    }
    marks
}

fn marked_nodes(marks: &[Mark]) -> usize {
    (0..marks.len())
        .filter(|nth| marks[..*nth].iter().all(|mark| mark.node != marks[*nth].node))
        .count()
}

/// Lists the marks that are hidden only because a message is in flight, from the last step without such a message.
///
/// The law assumes that any message may carry a missing task, but this task was lost while no message was in flight.
fn unrepaired(run: &Timeline, law: Law, broke_at: u32) -> Vec<Mark> {
    /// The limit on looking back, since each step back replays a part of the run.
    const MOST_STEPS_BACK: usize = 16;
    let now = (law.facts)(&Score { under_way: false, ..run.world().score() }, false);
    if !now.iter().any(Fact::is_guilty) {
        return Vec::new();
    }
    let world = |step| run.branch().world(step);
    let recent = (broke_at as usize..run.position()).rev().take(MOST_STEPS_BACK);
    let calm = recent.map(world).find(|world| !world.score().under_way);
    let then = calm.unwrap_or_else(|| world(broke_at as usize));
    let mut guilty = (law.facts)(&then.score(), false).into_iter().filter(Fact::is_guilty);
    if guilty.clone().next().is_some() && guilty.all(|fact| now.contains(&fact)) {
        damage::marks(&then, law, false, &[])
    } else {
        Vec::new()
    }
}

/// Lists the promises that crashes have erased so far.
fn forgotten(run: &Timeline) -> Vec<(NodeId, PaymentId)> {
    let (changes, mut promises) = (run.index().posting_changes(), Vec::new());
    let log = &run.branch().log()[..run.position()];
    for ((_, before), (step, after)) in changes.iter().zip(&changes[1..]) {
        if let Some(Action::Crash { .. }) =
            log.get(*step as usize - 1).map(|entry| entry.step.action)
        {
            let gone =
                before.iter().filter(|posting| posting.times == 0 && !after.contains(posting));
            promises.extend(gone.map(|posting| (posting.at, posting.payment)));
        }
    }
    promises
}
