//! The page's drawings as pictures that stand alone. The command line writes them as SVG files.

#[cfg(not(target_arch = "wasm32"))]
mod file;
#[cfg(not(target_arch = "wasm32"))]
mod inline;
pub mod poster;
#[cfg(not(target_arch = "wasm32"))]
mod selector;

#[cfg(not(target_arch = "wasm32"))]
pub use file::{of, of_explanation, of_weak_spots};
