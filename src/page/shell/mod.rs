//! The shell around the sections: the whole state, addresses, navigation, keys, and what the browser stores.
//!
//! [`saved`] keeps the session, with the learner's progress, in the browser's storage.

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod first_screen;
pub(crate) mod keys;
pub(crate) mod links;
pub(crate) mod message;
pub(crate) mod navigation;
pub mod saved;
pub(crate) mod state;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod view;
