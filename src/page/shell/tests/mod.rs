//! Tests of the whole page.

mod flow;
mod lasting;
mod navigation;
mod player;
mod wander;
