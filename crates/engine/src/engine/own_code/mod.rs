//! Runs the user's Python or SQL without faults.

pub mod grid;
pub mod program;
