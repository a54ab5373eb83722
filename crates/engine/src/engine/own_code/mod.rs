//! Runs the Python or SQL that somebody brought, without faults.

pub mod grid;
pub mod program;
