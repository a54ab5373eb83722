//! Runs the command line as a user would.
#![allow(unreachable_pub, reason = "a module of several test crates")]

use std::io::Write;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

pub fn faultline(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(arguments);
    command
}

pub fn run(arguments: &[&str]) -> Output {
    faultline(arguments).output().expect("the binary starts")
}

/// The script goes to standard input.
pub fn run_script(arguments: &[&str], script: &[u8]) -> Output {
    run_with_input(&[&["run", "-"], arguments].concat(), script)
}

pub fn run_with_input(arguments: &[&str], input: &[u8]) -> Output {
    let mut command = faultline(arguments);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    let mut stdin = child.stdin.take().expect("it has a standard input");
    // The program may stop reading before the end if there is too much.
    let _ = stdin.write_all(input);
    drop(stdin);
    child.wait_with_output().expect("it ends")
}

pub fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

pub fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Returns both streams.
pub fn said(output: &Output) -> String {
    stdout(output) + &stderr(output)
}

pub fn json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).expect("standard output is JSON")
}
