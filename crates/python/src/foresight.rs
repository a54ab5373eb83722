//! Runs on through a loop whose replies repeat, so that most of its calls need no replay.
//!
//! When the last replies have a period, a run does not end at its call. It notes what it would have returned, guesses that
//! the period goes on, and does so for as many calls as the period has lasted. A note is used only for exactly the
//! replies that led to it, so a wrong guess costs time and changes no result.

use std::collections::VecDeque;

use crate::{Paused, Reply};

/// In replies.
const LONGEST_PERIOD: usize = 16;
/// A period must have lasted for this many replies. Most loops end sooner, or come back to the same state.
const FEWEST_REPEATED: usize = 8;
const MOST_KEPT: usize = 8;

/// The replies that one run has taken, and its guesses of the next.
#[derive(Default)]
pub(super) struct Guesses<'p> {
    /// The real replies, followed by the guesses.
    heard: Vec<&'p Reply>,
    /// For each period from 1, how many of the last replies equal the one that came a period earlier.
    repeated: [usize; LONGEST_PERIOD],
    /// Made at the first call without a reply.
    plan: Option<Plan>,
    /// What the run would have returned before each guess.
    pub notes: Vec<Paused>,
}

#[derive(Default)]
struct Plan {
    period: usize,
    guesses: usize,
    /// In steps, for the whole run and its notes.
    budget: usize,
}

impl<'p> Guesses<'p> {
    /// Makes no guess at all.
    #[cfg(test)]
    pub(super) fn none() -> Guesses<'p> {
        Guesses { plan: Some(Plan::default()), ..Guesses::default() }
    }

    pub(super) fn hear(&mut self, reply: &'p Reply) {
        for (repeated, earlier) in self.repeated.iter_mut().zip(self.heard.iter().rev()) {
            *repeated = if *earlier == reply { *repeated + 1 } else { 0 };
        }
        self.heard.push(reply);
    }

    /// Finds the period of the last replies, and for how many it has lasted.
    pub(super) fn period(&self) -> Option<(usize, usize)> {
        let periods = (1..=LONGEST_PERIOD).zip(self.repeated);
        let lasting =
            periods.filter(|(period, repeated)| *repeated >= FEWEST_REPEATED.max(*period));
        lasting.max_by_key(|(_, repeated)| *repeated)
    }

    /// Guesses the next reply, unless the guesses have cost a few times as much as the replay. `steps` counts from the
    /// start of the run, and `steps_to_note` is the work of pausing at this call.
    pub(super) fn next(&mut self, steps: usize, steps_to_note: usize) -> Option<&'p Reply> {
        let (period, guesses) = self.period()?;
        let plan = self.plan.get_or_insert(Plan { period, guesses, budget: 4 * steps });
        plan.budget = plan.budget.saturating_sub(steps_to_note);
        let is_worth_it = self.notes.len() < plan.guesses && steps <= plan.budget;
        is_worth_it.then(|| self.heard[self.heard.len() - plan.period])
    }
}

/// The notes of the latest runs that guessed.
#[derive(Default)]
pub(super) struct Foreseen(VecDeque<Future>);

struct Future {
    /// The real replies, followed by the guesses.
    replies: Vec<Reply>,
    /// The last is for all `replies`, the one before it for one reply less, and so on.
    results: Vec<Paused>,
}

impl Foreseen {
    pub(super) fn find(&self, replies: &[Reply]) -> Option<&Paused> {
        self.0.iter().find_map(|future| {
            let unused = future.replies.len().checked_sub(replies.len())?;
            let result = future.results.iter().nth_back(unused)?;
            future.replies.starts_with(replies).then_some(result)
        })
    }

    /// Keeps the notes of a run that ended with `last`, and returns its result for the real replies.
    pub(super) fn keep(&mut self, guesses: Guesses<'_>, last: Paused) -> Paused {
        let Some(first) = guesses.notes.first().cloned() else { return last };
        let replies = guesses.heard.into_iter().cloned().collect();
        let results = guesses.notes.into_iter().chain([last]).collect();
        self.0.truncate(MOST_KEPT - 1);
        self.0.push_front(Future { replies, results });
        first
    }
}
