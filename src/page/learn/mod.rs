//! Learn: the map, and the lessons.

mod challenge;
pub(crate) mod lesson;
pub(crate) mod view;
