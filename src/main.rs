//! The page.

inventory::submit!(faultline_protocols::BUILT_IN);

fn main() {
    if cfg!(target_arch = "wasm32") {
        faultline::page::start();
    } else {
        faultline::needs_a_browser();
    }
}
