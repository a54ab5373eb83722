//! The code beside the picture: each role's listing, with a badge on the line that each machine is on.
//!
//! `rows` decides what each line shows, in plain Rust. `panel` and `line` draw the lines, and
//! `scroll` keeps the relevant lines visible.

mod excerpt;
mod line;
pub mod panel;
pub mod printed_code;
mod rows;
mod scroll;
pub mod still;
#[cfg(test)]
mod tests;
pub(crate) mod why_marks;
