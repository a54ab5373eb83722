//! The page's state and its laboratory, without a browser.

mod lab;
mod released;
