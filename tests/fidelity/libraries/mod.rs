//! The modules of our Python interpreter beside CPython with the real redis-py and requests.
//!
//! `libraries/compare.py` runs the snippets of `libraries/*.txt` with both, and asks this process for our interpreter.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

use faultline_python::{self as python, Reply};
use serde::Deserialize;

use crate::installed;
use crate::redis::real_server::RealServer;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fidelity/libraries/compare.py");

/// A program, and the replies that it has had.
#[derive(Deserialize)]
struct Request {
    text: String,
    replies: Vec<Reply>,
}

pub(crate) fn snippets_print_and_send_what_they_do_with_the_real_libraries() {
    let server = RealServer::start_with(&["--databases", "4"]);
    let mut script = Command::new(installed::python_with_libraries().expect("a Python is named"))
        .args(["-B", SCRIPT, &server.port.to_string()])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("Python starts");
    let mut answers = script.stdin.take().expect("a pipe to Python");
    for line in BufReader::new(script.stdout.take().expect("a pipe from Python")).lines() {
        let request: Request = serde_json::from_str(&line.expect("a line")).expect("a request");
        let paused = python::run(&request.text, &request.replies);
        writeln!(answers, "{}", paused.write()).expect("Python reads the answer");
    }
    assert!(script.wait().expect("Python ends").success(), "the differences are above");
}
