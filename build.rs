//! Gives the page's programs a longer stack when they are not optimised, as under `make serve` and `trunk serve`.
//!
//! The parsers limit their depth to what fits into the default of 1 MiB once optimised. Past the stack's end, the tab crashes.

use std::env;

const STACK_BYTES: usize = 8 << 20;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|found| found == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("OPT_LEVEL", "0") {
        println!("cargo::rustc-link-arg=-zstack-size={STACK_BYTES}");
    }
}
