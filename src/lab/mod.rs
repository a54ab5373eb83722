//! The laboratory: long-running jobs, such as searches, in a web worker.

#[cfg(any(feature = "page", not(feature = "browser")))]
pub mod html;

pub use faultline_lab::*;
