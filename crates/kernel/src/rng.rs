//! Randomness as an input.
//!
//! A world holds no random generator, since its state would tell apart worlds that behave alike. Each
//! step gets its own generator instead, made from the run's seed and the step's number.

use std::fmt;
use std::str::FromStr;

use rand::RngExt;
use rand_pcg::Pcg32;

use crate::time::Span;

/// The seed that determines every random draw of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Seed {
    /// Draws are pseudo-random, and depend on this number and the step.
    Number(u64),
    /// Every draw gives the lowest value. Exhaustive searches use this so that equal worlds have equal successors,
    /// regardless of the step number.
    Least,
}

impl Seed {
    /// Returns the generator for one step. It does not depend on the draws of earlier steps.
    pub fn rng(self, step: u64) -> Rng {
        match self {
            Seed::Number(seed) => Rng::Seeded(Pcg32::new(seed, step)),
            Seed::Least => Rng::Least,
        }
    }

    /// Returns the seed with the next number. After [`Seed::Least`] comes 1.
    pub fn next(self) -> Seed {
        match self {
            Seed::Number(seed) => Seed::Number(seed.wrapping_add(1)),
            Seed::Least => Seed::Number(1),
        }
    }
}

/// Prints the seed in script syntax: `7`, or `least`.
impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Seed::Number(seed) => seed.fmt(f),
            Seed::Least => f.write_str("least"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeedError;

impl fmt::Display for SeedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a seed is a number from 0 to {}, or 'least'", u64::MAX)
    }
}

impl std::error::Error for SeedError {}

impl FromStr for Seed {
    type Err = SeedError;

    fn from_str(text: &str) -> Result<Seed, SeedError> {
        match text {
            "least" => Ok(Seed::Least),
            number => number.parse().map(Seed::Number).map_err(|_| SeedError),
        }
    }
}

/// The random draws of one step.
pub enum Rng {
    /// Every draw gives the lowest value.
    Least,
    Seeded(Pcg32),
}

impl Rng {
    /// Draws a span within `range`, inclusive.
    pub fn span(&mut self, range: (Span, Span)) -> Span {
        let (low, high) = (range.0.as_us(), range.1.as_us());
        match self {
            Rng::Seeded(generator) if low < high => Span::us(generator.random_range(low..=high)),
            _ => range.0,
        }
    }

    /// Draws a span within `range` to break a tie between `of` nodes. With `Rng::Least`, the values are spread evenly
    /// over the range by the node's index `nth`, so that they still differ.
    pub(crate) fn span_apart(&mut self, range: (Span, Span), nth: u8, of: u8) -> Span {
        match self {
            Rng::Seeded(_) => self.span(range),
            Rng::Least => {
                let width = range.1.minus(range.0).as_us();
                range.0 + Span::us(width * u64::from(nth) / u64::from(of.max(1)))
            }
        }
    }
}
