//! Learn: the map, and the lessons.

mod challenge;
pub(crate) mod lesson;
#[cfg(test)]
mod recipe_tests;
pub(crate) mod view;
