//! Sheets as HTML, for programs written against version 0.1. The page draws sheets as components.

use faultline_lab::ask::Drawn;
use faultline_lab::sheet::Sheet;

/// Writes each block as the page draws it. In a browser, [`Drawn::parts`] stays empty.
#[deprecated(note = "read `Sheet::blocks`")]
pub fn draw(sheet: &Sheet) -> Drawn {
    let drawn = Drawn::new(sheet.clone());
    #[cfg(not(target_arch = "wasm32"))]
    let drawn = drawn.with_parts(crate::page::questions::sheet::written, None, &[]);
    drawn
}
