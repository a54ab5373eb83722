//! The four places. Each has its state, its messages, a `view` and a style sheet.
//!
//! A place shows its home or a run in the one player, and keeps both while the user is elsewhere.

pub(crate) mod code;
pub(crate) mod learn;
pub(crate) mod playground;
pub(crate) mod teach;
