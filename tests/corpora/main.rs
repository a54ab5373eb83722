//! The Python programs of `tests/data/workers/`, each as a test of its own. Its first line has its right exit code.
//!
//! | folder | programs |
//! | --- | --- |
//! | `everyday` | as people write them |
//! | `judged` | written to get a wrong verdict; both engines must agree |
//! | `real` | only CPython runs them |
//! | `limits` | they go past a limit of our interpreter |
//! | `pasted` | as they come from a blog |
//!
//! The tests in CPython are ignored unless `FAULTLINE_PYTHON` names one with redis, requests, httpx and stripe.

#[allow(dead_code, reason = "the other tests use the rest")]
#[path = "../common/command.rs"]
mod command;

use std::path::Path;
use std::process::ExitCode;
use std::{env, fs};

use command::{run, run_script, said, stderr, stdout};
use libtest_mimic::{Arguments, Trial};

const PYTHON: &str = "FAULTLINE_PYTHON";

fn main() -> ExitCode {
    let needs_python = |trials: Vec<Trial>| {
        let is_missing = env::var_os(PYTHON).is_none();
        trials.into_iter().map(|trial| trial.with_ignored_flag(is_missing)).collect()
    };
    let trials = [
        needs_python(each("judged", "cpython", is_judged_rightly_in_cpython)),
        needs_python(each("real", "cpython", is_judged_rightly_in_cpython)),
        each("judged", "built_in", is_judged_rightly),
        each("everyday", "built_in", is_judged_rightly),
        each("real", "built_in", is_refused_with_a_line),
        each("limits", "built_in", ends_with_its_line),
        each("pasted", "built_in", runs_like_the_clean_file),
    ];
    libtest_mimic::run(&Arguments::from_args(), trials.into_iter().flatten().collect()).exit_code()
}

/// Makes a test of each file in a folder, but for the module that some programs import.
fn each(folder: &str, engine: &str, test: fn(&str)) -> Vec<Trial> {
    let files = fs::read_dir(format!("tests/data/workers/{folder}")).expect("a folder of programs");
    let mut names: Vec<String> =
        files.flatten().map(|file| file.file_name().display().to_string()).collect();
    names.retain(|name| name != "leases.py");
    names.sort();
    let trial = |name: String| {
        let file = format!("tests/data/workers/{folder}/{name}");
        Trial::test(format!("{engine}::{folder}::{name}"), move || {
            test(&file);
            Ok(())
        })
    };
    names.into_iter().map(trial).collect()
}

fn is_judged_rightly(file: &str) {
    judge(file, &[]);
}

fn is_judged_rightly_in_cpython(file: &str) {
    judge(file, &["--python", &env::var(PYTHON).expect("a Python is named")]);
}

/// Checks the exit code, that a pass is told briefly and as no proof, and that a run which was found plays again.
fn judge(file: &str, flags: &[&str]) {
    let text = fs::read_to_string(file).expect("a program");
    let right: i32 = text
        .strip_prefix("# Exit ")
        .and_then(|rest| rest[..1].parse().ok())
        .expect("its exit code");
    let output = run(&[&["explore", file], flags].concat());
    let answer = said(&output);
    assert_eq!(output.status.code(), Some(right), "{answer}");
    if right == 0 {
        assert!(
            answer.starts_with("No double charge found") && answer.contains("no proof"),
            "{answer}"
        );
        assert!(answer.split_whitespace().count() < 88 && !answer.contains("safe"), "{answer}");
    } else if right == 1 {
        let again = run_script(&[], &output.stdout);
        assert_eq!(again.status.code(), Some(1), "{}", said(&again));
    }
}

fn is_refused_with_a_line(file: &str) {
    let output = run(&["explore", file]);
    assert_eq!(output.status.code(), Some(2), "{}", said(&output));
    assert!(said(&output).contains("Cannot tell: line"), "{}", said(&output));
}

fn ends_with_its_line(file: &str) {
    let output = run(&["run", file]);
    let names_line =
        output.status.code() == Some(2) && stderr(&output).contains("Cannot tell: line ");
    // These are large only if their shared parts are counted again and again.
    let runs = file.ends_with("shared-tuples.py") || file.ends_with("across-a-call.py");
    assert!(names_line || runs && output.status.success(), "{}", stderr(&output));
}

fn runs_like_the_clean_file(file: &str) {
    let name = Path::new(file).file_stem().expect("NAME.txt");
    let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::copy(file, &copy).expect("a copy under its own name");
    let output = run(&["run", &copy.display().to_string()]);
    let is_script = file.ends_with(".script.txt");
    assert_eq!(output.status.code(), Some(i32::from(is_script)), "{}", stderr(&output));
    assert!(stdout(&output).contains("! charges order 42"));
}
