//! The lessons as static pages without JavaScript, for search engines, link previews and printing.
//!
//! `faultline plain-pages` writes them into the built site. Their styles are in `static/plain.css`.

#[cfg(not(target_arch = "wasm32"))]
mod contents;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod files;
#[cfg(not(target_arch = "wasm32"))]
mod lesson;

use faultline_engine::words::Lang;

/// The name of the `<meta>` by which index.html says that its site has these pages.
pub(crate) const MARK: &str = "plain-pages";

/// Returns the folder of a lesson's page within the site, or the index's folder if `lesson` is `None`.
pub(crate) fn path(lang: Lang, lesson: Option<&str>) -> String {
    let names = [Some("learn"), lesson, (lang != Lang::En).then(|| lang.short())];
    names.into_iter().flatten().flat_map(|name| [name, "/"]).collect()
}
