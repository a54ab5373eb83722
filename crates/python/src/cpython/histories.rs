//! The histories that have been run: where each one ends, and what it costs to replay.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use super::process::{Failure, Report};
use crate::{Call, Data, Paused, Reply};

/// Seconds of replay that are worth a checkpoint, which costs a fork.
const REPLAY_PER_CHECKPOINT: f64 = 0.004;

const DOES_NOT_REPEAT: &str = "the program does not repeat itself: with the same replies, it made other calls. \
    It depends on something that is not simulated, such as a file or the address of an object";

struct Known {
    paused: Paused,
    /// A checksum of all its calls, if the program can go on.
    trail: Option<u32>,
    can_fork: bool,
    /// The kind of its last step: see [`kind_of_step`].
    step: u64,
}

#[derive(Default)]
pub(super) struct Histories {
    by_state: HashMap<u128, Known>,
    /// The least time that each kind of step took. The first steps of a fork take longer, as they copy pages.
    seconds: HashMap<u64, f64>,
}

impl Histories {
    pub(super) fn paused(&self, state: u128) -> Option<Paused> {
        self.by_state.get(&state).map(|known| known.paused.clone())
    }

    /// Checks a report on the last of `states` against earlier ones, and keeps it. It took `steps` replies.
    pub(super) fn add(
        &mut self,
        states: &[u128],
        report: Report,
        steps: usize,
    ) -> Result<Paused, Failure> {
        let count = states.len() - 1;
        if self.contradicts(states, &report) {
            let before = self.by_state.get(&states[count.saturating_sub(1)]);
            let line = before.map_or(report.paused.line, |known| known.paused.line);
            return Err(Failure { what: DOES_NOT_REPEAT.into(), line });
        }
        let paused = Paused { state: states[count], ..report.paused };
        let step = kind_of_step(&paused);
        if steps == 1 {
            let least = self.seconds.entry(step).or_insert(report.seconds);
            *least = least.min(report.seconds);
        }
        let trail = goes_on(&paused).then_some(report.trail);
        Ok(self.keep(Known { can_fork: report.can_fork && trail.is_some(), paused, trail, step }))
    }

    /// Ends a history with the call `gap`.
    pub(super) fn add_gap(&mut self, state: u128, Failure { what, line }: Failure) -> Paused {
        let arguments = vec![Data::Str(what), Data::List(vec![Data::Str("ran".into())])];
        let call = Some(Call { name: "gap".into(), arguments });
        let paused = Paused {
            call,
            line,
            state,
            ended: None,
            variables: Vec::new(),
            printed: String::new(),
        };
        self.keep(Known { paused, trail: None, can_fork: false, step: 0 })
    }

    /// Keeps the first answer for a history, so that all who ask get the same.
    fn keep(&mut self, known: Known) -> Paused {
        self.by_state.entry(known.paused.state).or_insert(known).paused.clone()
    }

    fn contradicts(&self, states: &[u128], report: &Report) -> bool {
        let count = states.len() - 1;
        let trail = |at: usize| self.by_state.get(&states[at])?.trail;
        if report.replies < count {
            return trail(report.replies).is_some();
        }
        let before = count.checked_sub(1).and_then(trail);
        before.is_some_and(|it| it != report.trail_before)
            || trail(count).is_some_and(|it| it != report.trail)
    }

    /// Picks where a replay from `start` through `states` should leave checkpoints.
    pub(super) fn checkpoints(&self, states: &[u128], start: usize) -> Vec<usize> {
        let (mut stops, mut seconds) = (Vec::new(), 0.0);
        for (at, state) in states.iter().enumerate().skip(start + 1) {
            let Some(known) = self.by_state.get(state) else { continue };
            seconds += self.seconds.get(&known.step).unwrap_or(&0.0);
            if known.can_fork && seconds > REPLAY_PER_CHECKPOINT {
                stops.push(at);
                seconds = 0.0;
            }
        }
        stops
    }
}

/// Hashes each prefix of a history, from the empty one to the whole.
///
/// Only the replies tell where a program is: CPython does not show, for one, how far a `for` loop has come.
pub(super) fn states(replies: &[Reply]) -> Vec<u128> {
    let mut hasher = DefaultHasher::new();
    let mut states = vec![1];
    for reply in replies {
        reply.hash(&mut hasher);
        let high = hasher.finish();
        high.hash(&mut hasher);
        states.push(u128::from(high) << 64 | u128::from(hasher.finish()));
    }
    states
}

/// Tells whether a program takes another reply.
pub(super) fn goes_on(paused: &Paused) -> bool {
    paused.call.as_ref().is_some_and(|call| call.name != "gap")
}

/// Hashes what steps that take about as long have in common: the lines that they ran, and where they end.
fn kind_of_step(paused: &Paused) -> u64 {
    let mut hasher = DefaultHasher::new();
    let call =
        paused.call.as_ref().map(|call| (&call.name, call.arguments.len(), call.arguments.last()));
    (paused.line, call).hash(&mut hasher);
    hasher.finish()
}
