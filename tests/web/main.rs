//! The real page in a headless browser, told as its users' stories: `make web`.
#![cfg(target_arch = "wasm32")]

mod addresses;
mod code;
mod commits;
#[path = "../common/mod.rs"]
mod common;
mod determinism;
mod driver;
mod faults;
mod finding;
mod given_logs;
mod hand;
mod lessons;
mod links;
mod locks;
mod repair;
mod sessions;
mod stepping;
mod teaching;
mod timeline;
mod why;

inventory::submit!(faultline_protocols::BUILT_IN);
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
