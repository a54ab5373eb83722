//! The shell around the places: addresses, navigation, keys, and what the browser stores.
//!
//! [`saved`] keeps the session, with the learner's progress, in the browser's storage.

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod first_screen;
pub(crate) mod keys;
pub(crate) mod layer;
pub(crate) mod opening;
pub(crate) mod place;
pub(crate) mod progress;
pub(crate) mod route;
pub(crate) mod run_link;
pub mod saved;
pub mod scripts;
pub(crate) mod view;
