//! The Rust that the last release showed to its users still compiles, in a crate that depends on `faultline` alone.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::common::command::stderr;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const RELEASED: &str = "tests/data/released/ef356f5/library";

#[test]
#[ignore = "thorough"]
fn the_released_examples_and_manual_compile_outside_the_workspace() {
    let (root, scratch) = (Path::new(ROOT), Path::new(env!("CARGO_TARGET_TMPDIR")));
    let package = scratch.join("outside");
    fs::create_dir_all(package.join("src/bin")).unwrap();
    let manifest = format!(
        "[workspace]\n[package]\nname = 'outside'\nedition = '2024'\n[dependencies]\nfaultline = {{ path = '{ROOT}' }}\n\
         [profile.dev]\ndebug = false\n"
    );
    fs::write(package.join("Cargo.toml"), manifest).unwrap();
    fs::copy(root.join("Cargo.lock"), package.join("Cargo.lock")).unwrap();
    for program in ["own_lock", "own_commit", "manual"] {
        let released = root.join(format!("{RELEASED}/{program}.rs.txt"));
        fs::copy(released, package.join(format!("src/bin/{program}.rs"))).unwrap();
    }
    let mut cargo = Command::new(env!("CARGO"));
    // The workspace's own folder has most of the dependencies already.
    cargo.args(["check", "--offline", "--all-targets", "--target-dir"]).arg(scratch.join(".."));
    let checked = cargo.current_dir(package).output().unwrap();
    assert!(checked.status.success(), "{}", stderr(&checked));
}
