//! The runs of released scripts end as they did, however the lessons are rewritten.

use faultline::engine::Script;

/// A script for each run of 10e07bce's built-in scripts: the first, the cured ones, and each `then run`. Its title is
/// its name, and it expects the fingerprint of its end. Empty lines stand between the scripts.
const RUNS: &str = include_str!("../../data/released/10e07bc/runs.txt");

/// Runs that end differently since their model was corrected.
const CORRECTED: &[&str] = &[];

#[test]
fn every_released_run_ends_as_it_did() {
    let mut changed = Vec::new();
    for text in RUNS.split("\n\n") {
        let script = Script::parse(text).expect(text);
        assert!(text.contains("\nexpect fingerprint "), "{text}");
        let played = script.play();
        if played.error.is_some() || !played.unmet.is_empty() {
            println!("{text}\n{:?} {:?}\n", played.error, played.unmet);
            changed.push(script.title.own.to_string());
        }
    }
    assert_eq!(changed, CORRECTED);
}
