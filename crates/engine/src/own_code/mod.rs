//! Runs the user's Python or SQL without faults, and finds the line to blame in a transfer.

pub mod bank_calls;
pub mod blame;
pub mod grid;
pub mod program;
