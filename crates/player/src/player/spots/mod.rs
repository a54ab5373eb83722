//! The marks of spots and their outcomes, which a dragged fault and a map of weak spots share.

pub(crate) mod drawing;
pub(crate) mod geometry;
pub(crate) mod legend;
pub(crate) mod poster;
