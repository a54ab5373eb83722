//! Divides a run's moves at the steps where a lesson stops.

use faultline_engine::{Anchor, Move, Timeline, Until};

/// Returns the moves of the whole run, and for each of the ascending `steps` the number of moves that lead to it.
pub(super) fn moves_with_stops(run: &Timeline, steps: &[usize]) -> (Vec<Move>, Vec<usize>) {
    let (mut moves, mut ends) = (Vec::new(), Vec::new());
    let mut here = 0;
    for whole in run.moves(run.len()) {
        let Move::Play(Until::Steps(count)) = whole else {
            here += 1;
            moves.push(whole);
            ends.push(here);
            continue;
        };
        let span = here + 1..here + count as usize;
        for end in steps.iter().copied().filter(|step| span.contains(step)).chain([span.end]) {
            // Several parts may stop at one step.
            if end == here {
                continue;
            }
            let until = if end == run.len() && run.is_quiet() && !steps.contains(&end) {
                Until::Quiet
            } else {
                event_at(run, end).map_or(Until::Steps((end - here) as u32), Until::Happens)
            };
            here = end;
            moves.push(Move::Play(until));
            ends.push(here);
        }
    }
    (moves, steps.iter().map(|step| ends.partition_point(|end| end <= step)).collect())
}

/// Identifies a step by its event. Unlike a step count, an event stays valid when the author adds an earlier stop.
pub(super) fn event_at(run: &Timeline, step: usize) -> Option<Anchor> {
    let (_, event) = run.index().events_between(step, step).last()?;
    let first = Anchor { node: event.node, verb: event.verb.name, nth: 1 };
    let so_far = run.index().events_between(1, step).iter().filter(|(_, other)| first.is(other));
    Some(Anchor { nth: so_far.count().try_into().ok()?, ..first })
}
