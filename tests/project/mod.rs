//! The project itself: its layers and its manual.

mod layers;
mod manual;
mod naming;
