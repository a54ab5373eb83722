//! The runs of released scripts end as they did, however the lessons are rewritten.

use faultline_engine::Script;
use faultline_engine::words::{Lang, narrate};

/// A script for each run of 10e07bce's built-in scripts: the first, the cured ones, and each `then run`. Its title is
/// its name, and it expects the fingerprint of its end. Empty lines stand between the scripts.
/// A later release adds runs that are new in it.
const RUNS: [&str; 4] = [
    include_str!("../../data/released/10e07bc/runs.txt"),
    include_str!("../../data/released/9e5a4c9/runs.txt"),
    include_str!("../../data/released/2819c9a/runs.txt"),
    include_str!("../../data/released/114ea0e/runs.txt"),
];

/// Runs that end differently since their model was corrected.
const CORRECTED: &[&str] = &[];

#[test]
fn every_released_run_ends_as_it_did() {
    let mut changed = Vec::new();
    for text in RUNS.iter().flat_map(|runs| runs.split("\n\n")) {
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

/// On each line a protocol, its customers' requests, and some steps of its run without faults, each with its fingerprint.
const PLAIN_RUNS: &str = concat!(
    include_str!("../../data/released/10e07bc/plain-runs.tsv"),
    include_str!("../../data/released/9e5a4c9/plain-runs.tsv"),
    include_str!("../../data/released/2819c9a/plain-runs.tsv"),
    include_str!("../../data/released/114ea0e/plain-runs.tsv")
);

/// State that a run does not use must not enter its hash; see docs/writing-a-protocol.md.
#[test]
fn every_released_protocol_passes_through_the_fingerprints_that_it_had() {
    assert_eq!(PLAIN_RUNS.lines().count(), 73);
    for line in PLAIN_RUNS.lines() {
        let [protocol, requests, moments @ ..] = &line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line} has too few columns");
        };
        let submits = requests.replace(", ", "\nat 0s submit ");
        for (steps, then) in moments.iter().map(|moment| moment.split_once(' ').expect(line)) {
            let text = format!("run {protocol}\nat 0s submit {submits}\nplay {steps} steps\n");
            let now = Script::parse(&text).expect(&text).play().timeline.fingerprint();
            assert_eq!(now.to_string(), then, "{text}");
        }
    }
}

#[test]
fn a_fingerprint_of_c487f020_that_has_changed_points_to_the_manual() {
    let text = "run checkout/webhooks\nset duplicates unchecked\nset payment at-once\nat 0s submit order 42\n\
        when shop-b answers drop shop-b -> provider\nplay until database ships #2\n\
        expect fingerprint 0715296f05e70a63\n";
    let played = Script::parse(text).expect(text).play();
    let [english, chinese] = Lang::ALL.map(|lang| narrate::unmet(lang, &played.unmet[0]));
    for said in [played.unmet[0].found.to_string(), english, chinese] {
        assert!(said.contains("docs/upgrading.md#fingerprints"), "{said}");
    }
    let manual = include_str!("../../../docs/upgrading.md");
    let (_, changed) = manual.split_once("\n## Fingerprints\n").expect("that heading");
    assert!(changed.contains("`checkout/webhooks`"));
}
