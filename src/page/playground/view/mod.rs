//! The components of the Playground.

pub(crate) mod faults;
mod saviour;
pub(crate) mod story;
mod switches;
mod tasks;

pub(crate) use crate::page::learn::view::home;
