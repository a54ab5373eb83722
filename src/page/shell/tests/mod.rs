//! Tests of the whole page.

mod flow;
mod lasting;
mod navigation;
pub(crate) mod player;
pub(crate) mod questions;
mod wander;
