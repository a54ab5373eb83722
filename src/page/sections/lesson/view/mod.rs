//! The components of a lesson.

pub(crate) mod ending;
pub(crate) mod goal;
pub(crate) mod question;
pub(crate) mod screen;
pub(crate) mod term_card;
pub(crate) mod terms;
pub(crate) mod words;
pub(crate) mod your_turn;
