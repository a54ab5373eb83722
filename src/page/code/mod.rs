//! Your code: SQL, Python and scripts.

pub mod own;
pub(crate) mod view;
