//! The command line.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    faultline::cli::main()
}

/// Does nothing. It exists because cargo builds every binary for the browser tests.
#[cfg(target_arch = "wasm32")]
fn main() {}
