//! What a newcomer types first. `hints.rs` has the refusals.

use std::fs;
use std::path::Path;

use faultline_tiers::sweep;

use crate::common::command::{
    faultline, json, run, run_script, run_with_input, said, stderr, stdout,
};

#[test]
fn a_protocols_name_plays_its_opening_run_to_the_end() {
    for entry in sweep(faultline_engine::catalog::all()) {
        let output = run(&["run", &format!("{}/{}", entry.arena.id, entry.id), "--json"]);
        assert_eq!(stderr(&output), "", "{}", entry.id);
        let report = json(&output);
        assert_eq!(report["protocol"], entry.id);
        assert!(!report["laws"].to_string().contains("undecided"), "{}", entry.id);
    }
}

#[test]
fn every_command_takes_a_protocol_for_a_script() {
    for (command, code, expected) in [
        ("run lock/redis --lang en", 0, "charges order 42"),
        ("why lock/redis", 0, "faultline explore lock/redis"),
        ("why lock/redis --lang zh", 0, "没有注入任何故障"),
        ("sweep lock/redis --vary lease", 0, "Order 42 charged once"),
        ("compare lock/redis lock/none", 1, "redis"),
        (
            "explore --from lock/redis --set fencing=off --max-pauses 1 --law an_order_is_charged_once",
            1,
            "pause worker-a",
        ),
        ("weak-spots cache/cache-aside --fault second-request --json", 0, "second-request"),
    ] {
        let output = run(&command.split(' ').collect::<Vec<_>>());
        let said = said(&output);
        assert_eq!(output.status.code(), Some(code), "{command}: {said}");
        assert!(said.contains(expected) && !said.contains("never happened"), "{command}: {said}");
    }
}

#[test]
fn a_file_comes_before_the_protocol_of_its_name() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("first-commands");
    fs::create_dir_all(folder.join("lock")).unwrap();
    fs::write(folder.join("lock/redis"), "run lock/none\n").unwrap();
    let output = faultline(&["run", "lock/redis", "--json"]).current_dir(folder).output().unwrap();
    assert_eq!(json(&output)["protocol"], "none");
}

#[test]
fn a_call_that_is_not_modelled_is_not_reported_as_a_time_out() {
    let script = "run lock/python\nat 0s submit order 42\nplay until quiet\nprogram\n\
        import redis\ndef pay(order):\n    redis.Redis().time()\n";
    let output = run_script(&[], script.as_bytes());
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        stderr(&output),
        "faultline: Cannot tell: line 3: in Redis, 'time' is not modelled by Faultline\n"
    );
}

#[test]
#[ignore = "thorough"]
fn weak_spots_says_when_stuck_runs_do_not_count() {
    for (options, code) in
        [(["--lang", "en"], 0), (["--lang", "zh"], 0), (["--fault", "crash-for-good"], 1)]
    {
        let output = run(&[["weak-spots", "commit/two-phase"], options].concat());
        assert_eq!(output.status.code(), Some(code));
        assert_eq!(stdout(&output).contains("`--fault crash-for-good`"), code == 0);
    }
}

#[test]
fn a_run_gives_no_verdict_beyond_a_line_that_is_not_simulated() {
    let script = b"run lock/python\nsubmit order 42\nplay until quiet\nprogram\nimport redis\ndef pay(order):\n    redis.Redis().time()\n";
    let told = said(&run_script(&[], script));
    assert!(told.contains("undecided") && told.contains("'time' is not modelled"), "{told}");
    assert!(!told.contains("Timeout") && !told.contains("holds"), "{told}");
}

#[test]
fn a_good_run_and_a_map_state_their_assumption() {
    for arguments in [&["run", "commit/xa"][..], &["weak-spots", "commit/xa", "--fault", "crash"]] {
        assert!(stdout(&run(arguments)).contains("Assumes a short lock_timeout"), "{arguments:?}");
    }
}

#[test]
fn a_search_from_a_finished_run_says_that_nothing_is_left() {
    for (end, warns) in [("play until quiet", true), ("play 2 steps", false)] {
        let script = format!("run lock/none\nsubmit order 42\n{end}");
        let output =
            run_with_input(&["explore", "--from", "-", "--faults", "0"], script.as_bytes());
        assert_eq!(stderr(&output).contains("end the script earlier"), warns, "{end}");
    }
}

#[test]
fn why_draws_its_headline_figure_and_sentences() {
    let svg = stdout(&run(&["why", "the-lock-that-expired", "--svg"]));
    assert!(svg.starts_with("<svg") && !svg.contains("var("));
    for part in ["diagram-headline", ">paused for 40 s<", "diagram-sentence"] {
        assert!(svg.contains(part), "{part}");
    }
}
