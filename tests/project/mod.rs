//! The project itself: its layers and its manual.

mod layers;
mod manual;
mod naming;
mod stored_names;
