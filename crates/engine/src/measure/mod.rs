//! Measures protocols over many runs: their costs, the faults that they survive, and the chance of damage.

pub mod costs;
pub mod experiment;
pub mod rush;
pub mod trials;
