//! Correct implementations of objects, and generated histories of clients that use them concurrently.
#![allow(unreachable_pub, reason = "a module of several test crates")]
#![allow(dead_code, reason = "not every test crate needs everything")]

mod objects;

use std::collections::BTreeSet;

use faultline_checker::linearizability::{History, Operation, Outcome};
use rand::RngExt;
use rand_pcg::Pcg32;

pub use objects::*;

/// A single-threaded reference implementation. It runs forwards, whereas the checker's models work backwards.
pub trait Object: Clone + Default {
    type Input: Clone;
    type Output: Clone + PartialEq;

    /// Applies an operation and returns its result, or `None` if the operation fails.
    fn answer(&mut self, input: &Self::Input) -> Option<Self::Output>;

    /// Returns the object after the operation, or `None` if the operation cannot return `output`. An `output` of `None`
    /// matches any result.
    fn after(&self, input: &Self::Input, output: Option<&Self::Output>) -> Option<Self> {
        let mut next = self.clone();
        let answer = next.answer(input)?;
        output.is_none_or(|output| *output == answer).then_some(next)
    }
}

/// A history of objects, each with a key.
pub type Keyed<O> = History<(u64, <O as Object>::Input), <O as Object>::Output>;

/// The parameters of a generated history.
#[derive(Clone, Copy)]
pub struct Plan {
    pub clients: usize,
    pub operations: usize,
    pub keys: u64,
    /// The number of operations per thousand that never return.
    pub lost: u64,
    pub seed: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Invoke,
    Effect,
    Return,
}

/// Generates a history of clients that each run one operation at a time. An operation takes effect at a random time
/// between its invocation and its return. `ask` chooses each operation, given its number.
pub fn simulate<O: Object>(plan: &Plan, ask: fn(&mut Pcg32, u64) -> O::Input) -> Keyed<O> {
    let mut dice = Pcg32::new(plan.seed, 11);
    let mut history = History::default();
    let mut objects = vec![O::default(); plan.keys as usize];
    let mut agenda: BTreeSet<(u64, usize, Phase)> = BTreeSet::new();
    let mut answers: Vec<Option<O::Output>> = vec![None; plan.clients];
    let mut under_way = vec![0; plan.clients];
    for client in 0..plan.clients {
        agenda.insert((dice.random_range(0..1_000), client, Phase::Invoke));
    }
    while let Some((now, client, phase)) = agenda.pop_first() {
        let id = under_way[client];
        let (pause, next) = match phase {
            Phase::Invoke if history.operations().len() == plan.operations => continue,
            Phase::Invoke => {
                let input = ask(&mut dice, history.operations().len() as u64);
                under_way[client] = history.invoke((dice.random_range(0..plan.keys), input));
                (1_000, Phase::Effect)
            }
            Phase::Effect => {
                let is_lost = dice.random_range(0..1_000) < plan.lost;
                if !is_lost || dice.random_range(0..2u8) == 0 {
                    let (key, input) = &history.operations()[id].input;
                    answers[client] = objects[*key as usize].answer(input);
                }
                if is_lost { (100, Phase::Invoke) } else { (1_000, Phase::Return) }
            }
            Phase::Return => {
                match answers[client].take() {
                    Some(output) => history.complete(id, output),
                    None => history.fail(id),
                }
                (100, Phase::Invoke)
            }
        };
        agenda.insert((now + dice.random_range(1..=pause), client, next));
    }
    history
}

/// Copies the first `events` events of `history`, mapping each result with `output`.
pub fn replay<I: Clone, O: Clone>(
    history: &History<I, O>,
    events: usize,
    output: impl Fn(usize, &O) -> O,
) -> History<I, O> {
    let mut all: Vec<(usize, usize)> = Vec::new();
    for (id, operation) in history.operations().iter().enumerate() {
        all.extend(
            [Some(operation.invoked), operation.ended()].into_iter().flatten().map(|at| (at, id)),
        );
    }
    all.sort_unstable();
    let mut replayed = History::default();
    for (at, id) in all.into_iter().take_while(|(at, _)| *at < events) {
        let Operation { input, invoked, outcome } = &history.operations()[id];
        match outcome {
            _ if at == *invoked => _ = replayed.invoke(input.clone()),
            Outcome::Ok { output: right, .. } => replayed.complete(id, output(id, right)),
            _ => replayed.fail(id),
        }
    }
    replayed
}

/// Copies `history` with one wrong result: the first in its second half for which `wrong` returns a replacement.
pub fn with_a_mistake<I: Clone, O: Clone>(
    history: &History<I, O>,
    wrong: impl Fn(&I, &O) -> Option<O>,
) -> Option<History<I, O>> {
    let mut later = history.operations().iter().enumerate().skip(history.operations().len() / 2);
    let (target, mistake) = later.find_map(|(id, one)| match &one.outcome {
        Outcome::Ok { output, .. } => Some((id, wrong(&one.input, output)?)),
        _ => None,
    })?;
    let output = |id, right: &O| if id == target { mistake.clone() } else { right.clone() };
    Some(replay(history, usize::MAX, output))
}
