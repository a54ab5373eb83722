//! Which random numbers a step gets.
//!
//! Step `n` usually gets the `n`th draw of the seed. So one more step, such as a fault, changes every later latency and
//! random time-out. A run that is to look like another one lends its steps the draws that they had there.

use std::fmt;

use faultline_kernel::{Rng, Seed};

/// The steps that do not get the draw after that of the step before, in ascending order, each with its draw. Both count
/// from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draws(Vec<(u32, u32)>);

impl Draws {
    /// Returns the number of a step's draw.
    pub(crate) fn of(&self, step: usize) -> usize {
        match self.0[..self.0.partition_point(|(first, _)| *first as usize <= step)] {
            [.., (first, draw)] => (draw as usize).saturating_add(step - first as usize),
            [] => step,
        }
    }

    /// Returns the generator of a step.
    pub(crate) fn rng(&self, seed: Seed, step: usize) -> Rng {
        seed.rng(self.of(step) as u64 - 1)
    }

    /// Gives `step` a draw, and the later steps those after it. Returns `None` if a later step has its own already.
    pub(crate) fn set(&mut self, step: u32, draw: u32) -> Option<()> {
        let last = self.0.last().map_or(0, |(last, _)| *last);
        (step > last && draw > 0).then(|| {
            if self.of(step as usize) != draw as usize {
                self.0.push((step, draw));
            }
        })
    }

    /// Reads one word of a script's `seed` line, such as `12:9`.
    pub(crate) fn read(&mut self, word: &str) -> Option<()> {
        let (step, draw) = word.split_once(':')?;
        self.set(step.parse().ok()?, draw.parse().ok()?)
    }
}

/// Prints the words that follow the seed in a script, each after a space.
impl fmt::Display for Draws {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(step, draw)| write!(f, " {step}:{draw}"))
    }
}
