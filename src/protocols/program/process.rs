//! One process of a program that takes a single way, and so keeps no [`Place`](super::Place) to come back to.

use super::call::{self, Channel, Need, Start};
use super::{Ending, Lines, Program, ending};
use crate::python::{Call, Reply};

/// The replies after which a process in our interpreter should end, since each call replays all before it.
const MOST_REPLAYED: usize = 60;

/// The same for a real Python, which takes 2,000.
const MOST_IN_REAL_PYTHON: usize = 1_800;

pub(super) struct Process<'p> {
    program: &'p Program,
    replies: Vec<Reply>,
    /// The states in which it has waited for an order, each with the number of replies up to there.
    rests: Vec<(u128, usize)>,
}

/// The next call of a [`Process`].
pub(super) struct Step {
    pub need: Need,
    pub starts: Vec<(Channel, Start)>,
    pub line: u32,
    pub ended: Option<Ending>,
}

impl<'p> Process<'p> {
    pub(super) fn new(program: &'p Program) -> Process<'p> {
        Process { program, replies: Vec::new(), rests: Vec::new() }
    }

    /// Tells whether it runs in a real Python, where a late order takes no longer than the first.
    pub(super) fn is_real(&self) -> bool {
        self.program.real_python().is_some()
    }

    /// Tells whether another order might lead past a limit of its engine.
    pub(super) fn is_worn_out(&self) -> bool {
        self.replies.len() > if self.is_real() { MOST_IN_REAL_PYTHON } else { MOST_REPLAYED }
    }

    /// Answers the last call. Returns `None` if the program cannot be loaded.
    pub(super) fn go_on(&mut self, reply: Reply) -> Option<Step> {
        self.replies.push(reply);
        let paused = self.program.paused(&self.replies)?;
        let Call { name, mut arguments } = paused.call?;
        Lines::take_from(&mut arguments);
        let (need, starts) = call::read(&name, &arguments);
        if need == Need::Order {
            self.rest(paused.state);
        }
        Some(Step { need, starts, line: paused.line, ended: paused.ended.map(ending) })
    }

    /// Forgets the replies that have only led back to an earlier state.
    fn rest(&mut self, state: u128) {
        match self.rests.iter().position(|it| it.0 == state) {
            Some(at) => {
                self.replies.truncate(self.rests[at].1);
                self.rests.truncate(at + 1);
            }
            None => self.rests.push((state, self.replies.len())),
        }
    }
}
