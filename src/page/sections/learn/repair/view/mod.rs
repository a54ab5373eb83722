//! The components of Repair the code.

pub(crate) mod answer;
mod figure;
pub(crate) mod level;
pub(crate) mod links;
