//! The components of Repair the code.

mod answer;
mod figure;
mod level;
mod links;

pub(crate) use answer::{line_marks, transfer_answer};
pub(crate) use level::screen;
pub(crate) use links::{BACK, SECTION, level_row, link, link_from_lesson, map_section};
