//! The lessons as static pages without JavaScript, for search engines, link previews and printing.
//!
//! `faultline plain-pages` writes them into the built site. Their styles are in `static/plain.css`.

#[cfg(not(target_arch = "wasm32"))]
mod contents;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod files;
#[cfg(not(target_arch = "wasm32"))]
mod lesson;
