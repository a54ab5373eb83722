//! Links the page's programs when they are not optimised, as under `make serve` and `trunk serve`.
//!
//! They get a longer stack. The parsers limit their depth to what fits into the default of 1 MiB once optimised. Past the
//! stack's end, the tab crashes.
//!
//! Their functions' names are left out, as those would be two thirds of the page's program.

use std::env;

const STACK_BYTES: usize = 8 << 20;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|found| found == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("OPT_LEVEL", "0") {
        println!("cargo::rustc-link-arg=-zstack-size={STACK_BYTES}");
        println!("cargo::rerun-if-env-changed=FAULTLINE_NAMES");
        if is("DEBUG", "false") && env::var_os("FAULTLINE_NAMES").is_none() {
            println!("cargo::rustc-link-arg-bins=--strip-all");
            // wasm-bindgen reads this section to learn which features of WebAssembly the program uses.
            println!("cargo::rustc-link-arg-bins=--keep-section=target_features");
        }
    }
}
