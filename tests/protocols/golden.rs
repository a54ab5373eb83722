//! Golden runs: every mistake breaks its law, and its cure keeps every law under the same faults. A
//! mistake that breaks no law costs messages or time, which its cure saves.
//!
//! The transcripts in `tests/data/golden/` read as stories. If one changes, behaviour has changed. Read
//! it, then accept it with `UPDATE_GOLDEN=1 cargo test --test native golden`.

use std::path::PathBuf;
use std::process::Output;

use crate::common::command::{run, run_script, stdout};
use faultline_arenas::ledger::{Law, Verdict};
use faultline_engine::script::{Expectation, Script};
use faultline_lessons::scripts::{BUILT_IN, BuiltIn};
use faultline_tiers::sweep;

/// More cures: the script, the cure's name, and what replaces what.
const MORE_CURES: &[(&str, &str, (&str, &str))] = &[
    ("each-has-what-the-other-wants", "wound-wait", ("set policy none", "set policy wound-wait")),
    ("each-has-what-the-other-wants", "time-out", ("set policy none", "set policy time-out")),
    ("each-has-what-the-other-wants", "detection", ("set policy none", "set policy detection")),
    ("two-proposers-two-values", "paxos", ("run agree/propose-accept", "run agree/paxos")),
    ("in-doubt-for-ever", "three-phase", ("run commit/two-phase", "run commit/three-phase")),
    (
        "three-phases-and-a-partition",
        "paxos-commit",
        ("run commit/three-phase", "run commit/paxos-commit"),
    ),
];

fn text(script: &str) -> &'static str {
    faultline_lessons::scripts::find(script).expect("a built-in script").text
}

/// The law that a script expects to be broken; `None` if it breaks none.
fn broken(script: &BuiltIn) -> Option<Law> {
    let read = Script::parse(script.text).unwrap_or_else(|why| panic!("{}: {why}", script.id));
    read.expectations.iter().find_map(|line| match line.what {
        Expectation::Law(law, Verdict::Broken) => Some(law),
        _ => None,
    })
}

/// Counts the healthy runs of a lesson that shows how something works.
fn sequels(script: &BuiltIn) -> usize {
    script.text.matches("\nthen run ").count()
}

fn breaking() -> impl Iterator<Item = (&'static str, Law)> {
    BUILT_IN.iter().filter_map(|script| Some((script.id, broken(script)?)))
}

/// Compares a transcript with the file, or renews the file.
fn hold(name: &str, output: &Output) {
    let transcript = stdout(output);
    let file =
        PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(format!("tests/data/golden/{name}.txt"));
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(&file, &transcript).expect("a writable file");
    }
    let golden = std::fs::read_to_string(&file).unwrap_or_default();
    for (number, (is, was)) in (1..).zip(transcript.lines().zip(golden.lines())) {
        assert_eq!(is, was, "{name}, line {number}");
    }
    assert_eq!(transcript.lines().count(), golden.lines().count(), "{name} has another length");
}

#[test]
fn every_mistake_breaks_its_law() {
    for (script, law) in breaking() {
        let output = run(&["run", script]);
        assert_eq!(output.status.code(), Some(1), "{script} breaks {}", law.name);
        let transcript = stdout(&output);
        assert!(!transcript.contains("unmet"), "{script}:\n{transcript}");
        hold(script, &output);
    }
}

#[test]
fn a_mistake_that_breaks_no_law_costs_messages_or_time() {
    for script in BUILT_IN.iter().filter(|script| broken(script).is_none() && sequels(script) == 0)
    {
        let output = run(&["run", script.id]);
        hold(script.id, &output);
        let costs = [output, run(&["run", script.id, "--cured"])].map(|output| {
            assert_eq!(output.status.code(), Some(0), "{} breaks no law", script.id);
            let transcript = stdout(&output);
            let times =
                transcript.lines().filter_map(|line| line.get(..17)?.trim().strip_suffix('s'));
            let end =
                times.filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok()).next_back();
            (transcript.matches("  -> ").count(), end.expect("a step"))
        });
        let [(messages, end), (fewer, earlier)] = costs;
        assert!(messages > fewer || end > earlier, "{}: {costs:?}", script.id);
    }
}

fn hold_cured(name: &str, output: &Output) {
    assert_eq!(output.status.code(), Some(0), "{name} keeps every law");
    hold(name, output);
}

#[test]
fn every_cure_keeps_every_law_under_the_same_faults() {
    for script in BUILT_IN.iter().filter(|script| sequels(script) == 0) {
        hold_cured(&format!("{}.cured", script.id), &run(&["run", script.id, "--cured"]));
    }
    for (id, name, (mistake, cure)) in MORE_CURES {
        let faults = text(id).split("\nsay").next().and_then(|text| text.split("\nplay").next());
        let script = format!("{}\nplay until quiet\n", faults.expect("it begins with them"));
        assert!(script.contains(mistake), "{id} has no line `{mistake}`");
        let output = run_script(&[], script.replace(mistake, cure).as_bytes());
        hold_cured(&format!("{id}.{name}"), &output);
    }
}

#[test]
fn every_healthy_run_keeps_every_law_and_the_last_stands_for_the_cure() {
    for script in BUILT_IN.iter().filter(|script| sequels(script) > 0) {
        let then = |number: usize| run(&["run", script.id, "--then", &number.to_string()]);
        let last = sequels(script);
        if broken(script).is_none() {
            hold_cured(script.id, &run(&["run", script.id]));
        }
        for number in 1..=last {
            hold_cured(&format!("{}.then-{number}", script.id), &then(number));
        }
        assert_eq!(run(&["run", script.id, "--cured"]), then(last), "{}", script.id);
        assert_eq!([0, last + 1].map(|number| then(number).status.code()), [Some(2); 2]);
    }
}

#[test]
fn every_mistake_is_led_back_to_its_cause_in_every_language() {
    for (script, law) in sweep(breaking()) {
        for lang in ["en", "zh"] {
            let output = run(&["why", script, "--law", law.name, "--lang", lang]);
            assert_eq!(output.status.code(), Some(1), "{script}: a law is broken");
            hold(&format!("{script}.why.{lang}"), &output);
        }
    }
}
