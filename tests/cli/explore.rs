//! `faultline explore`.

use std::process::{Command, Stdio};

use crate::common::command::{json, run, run_script, stderr};
use serde_json::Value;

const ONCE: &str = "an_order_is_charged_once";

#[test]
fn what_a_search_finds_can_be_run() {
    let output = run(&["explore", "lock/redis", "--set", "fencing=off", "--law", ONCE]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let found = run_script(&["--json"], &output.stdout);
    assert_eq!(found.status.code(), Some(1), "{}", stderr(&found));
    let report = json(&found);
    assert_eq!((&report["seed"], &report["settings"]["fencing"]), (&"least".into(), &"off".into()));
    assert_eq!(report["expectations"][0]["met"], true);
    let laws = report["laws"].as_array().expect("an array");
    let once = laws.iter().find(|law| law["law"] == ONCE).expect("the law");
    assert_eq!(once["verdict"], "broken");
}

#[test]
#[ignore = "thorough"]
fn a_search_says_what_it_came_to_and_exits_so() {
    for (arguments, code, verdict, law) in [
        (&["--law", ONCE][..], 0, "holds", Value::Null),
        (&["--set", "fencing=off", "--law", ONCE], 1, "broken", ONCE.into()),
        (&["--set", "fencing=off", "--asynchronous"], 1, "broken", ONCE.into()),
        (&["--set", "fencing=off", "--asynchronous", "--sleep-sets"], 1, "broken", ONCE.into()),
        (&["--law", ONCE, "--max-states", "99"], 3, "unfinished", Value::Null),
        (&["--law", ONCE, "--depth", "9", "--max-crashes", "1"], 3, "unfinished", Value::Null),
        (&["--faults", "0", "--max-under-way", "0", "--threads", "1"], 0, "holds", Value::Null),
    ] {
        let output = run(&[&["explore", "lock/redis", "--json"], arguments].concat());
        assert_eq!(output.status.code(), Some(code), "{arguments:?}: {}", stderr(&output));
        let report = json(&output);
        assert_eq!((&report["verdict"], &report["law"]), (&verdict.into(), &law), "{arguments:?}");
        assert_eq!(report["script"].is_null(), code != 1);
        assert_eq!(report["stopped"].is_null(), code != 3);
        assert!(report["distinct"].as_u64() <= report["generated"].as_u64());
    }
    let output = run(&["explore", "lock/redis", "--law", ONCE]);
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(text.starts_with("“An order is charged once” holds under 1 fault.\n"), "{text}");
    assert_eq!(stderr(&output), "", "progress is for terminals");
}

/// Behind a cut link the bank books every repeated Confirm, so its states grow without end.
#[test]
#[ignore = "thorough"]
fn once_a_law_is_broken_the_others_get_the_same_bounded_share_on_any_number_of_threads() {
    let [one, four] = ["1", "4"].map(|threads| {
        json(&run(&[
            "explore",
            "commit/tcc",
            "--set",
            "confirm=not-idempotent",
            "--json",
            "--threads",
            threads,
        ]))
    });
    assert_eq!(one["law"], "a_transfer_happens_once");
    let laws = one["laws"].as_array().expect("an array");
    let verdicts: Vec<&Value> = laws.iter().map(|law| &law["verdict"]).collect();
    assert_eq!(
        verdicts,
        ["broken", "broken", "broken", "broken", "undecided", "undecided", "holds"]
    );
    assert!(one["notes"].to_string().contains("The undecided ones may break, too"), "{one}");
    assert_eq!((&one["laws"], &one["notes"]), (&four["laws"], &four["notes"]));
}

#[test]
fn a_search_that_gives_up_says_what_is_certain() {
    let question =
        ["explore", "lock/redis", "--law", ONCE, "--faults", "2", "--max-states", "20000"];
    let output = run(&question);
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(
        text.lines()
            .next()
            .unwrap()
            .ends_with("Certain so far: “An order is charged once” holds under 1 fault."),
        "{text}"
    );
    assert_eq!(json(&run(&[&question[..], &["--json"]].concat()))["proved"], 1);
}

#[test]
fn a_search_goes_on_from_a_file() {
    let output = run(&["explore", "--from", "impatient-gateway", "--faults", "0", "--json"]);
    assert_eq!(output.status.code(), Some(1), "it is broken where it ends: {}", stderr(&output));
    let report = json(&output);
    let script = report["script"].as_str().expect("a script");
    assert_eq!(run_script(&[], script.as_bytes()).status.code(), Some(1), "{script}");
}

/// The script's settings apply even if the protocol is given as well.
#[test]
#[ignore = "thorough"]
fn a_search_from_a_file_keeps_what_the_file_sets() {
    let path = format!("{}/a_search_from_a_file.script", env!("CARGO_TARGET_TMPDIR"));
    let script =
        "run lock/redis\nset fencing off\nseed least\nat 0s submit order 42\nplay 4 steps\n";
    std::fs::write(&path, script).expect("it can be written");
    let search = |protocol: &[&str], set: &[&str]| {
        let question = ["--from", path.as_str(), "--faults", "1", "--law", ONCE, "--json"];
        run(&[&["explore"], protocol, &question, set].concat())
    };
    for (protocol, set, code, note) in [
        (&[][..], &[][..], 1, ""),
        (&["lock/redis"], &[], 1, ""),
        (&["lock/redis"], &["--set", "fencing=on"], 0, ""),
        (&["lock/row"], &[], 1, ""),
        (
            &["lock/optimistic"],
            &[],
            0,
            "faultline: ignoring the script's fencing off: lock/optimistic has no such setting\n",
        ),
    ] {
        let output = search(protocol, set);
        assert_eq!(output.status.code(), Some(code), "{protocol:?} {set:?}: {}", stderr(&output));
        assert_eq!(stderr(&output), note, "{protocol:?}");
    }
}

#[test]
fn a_search_from_a_script_says_when_its_own_seed_leads_elsewhere() {
    let note = |script: &str| stderr(&run(&["explore", "--from", script, "--faults", "0"]));
    assert_eq!(note("impatient-gateway"), "", "the same happens in the same order");
    assert_eq!(
        note("the-phantom-deadlock"),
        "faultline: the search runs the script with `seed least`, and it goes differently than with \
         its own seed 4\n\
         faultline: the search begins at the script's end, where every payment is settled. To try \
         faults during a payment, end the script earlier\n"
    );
}

/// Without --law, the user need not know which law a mistake breaks.
#[test]
#[ignore = "thorough"]
fn without_a_law_every_mistake_of_the_lock_in_redis_is_told_from_its_cure() {
    const NEVER: &str = "at most 1 fault (1 crash, 1 pause, 1 cut, 1 drop, 1 duplicate, 1 delay), \
                         at most 12 messages under way, within 60s";
    const IN_THE_END: &str = "every_order_is_settled: at most 1 fault (1 crash, 1 drop, 1 duplicate, 1 delay), \
                              at most 12 messages under way, within 60s, of nodes only worker-a, worker-b";
    let explore = |setting: &str| {
        let output = run(&["explore", "lock/redis", "--set", setting, "--json"]);
        (output.status.code(), json(&output))
    };
    for (mistake, law, cure) in [
        ("fencing=off", ONCE, "fencing=on"),
        ("release=delete", "at_most_one_holder", "release=compare-and-delete"),
        ("acquire=setnx-then-expire", "every_order_is_settled", "acquire=set-nx-px"),
        ("result=ignored", "at_most_one_holder", "result=checked"),
    ] {
        let (code, report) = explore(mistake);
        assert_eq!((code, &report["verdict"]), (Some(1), &"broken".into()), "{mistake}");
        assert_eq!((&report["law"], &report["faults"]), (&law.into(), &1.into()), "{mistake}");
        let played = run_script(&["--json"], report["script"].as_str().expect("one").as_bytes());
        assert_eq!(played.status.code(), Some(1), "{mistake}: {}", stderr(&played));
        let laws = json(&played)["laws"].as_array().expect("an array").clone();
        let broken = laws.iter().any(|one| one["law"] == law && one["verdict"] == "broken");
        assert!(broken, "{mistake}: {laws:?}");

        let (code, report) = explore(cure);
        assert_eq!((code, &report["verdict"]), (Some(0), &"holds".into()), "{cure}");
        assert_eq!(report["bounds"], format!("{NEVER}; {IN_THE_END}"));
    }
}

/// Limits apply to both searches.
#[test]
fn what_is_named_bounds_what_must_never_happen_and_what_must_happen_in_the_end() {
    for (arguments, bounds, note) in [
        (&["--faults", "0"][..], "no fault, at most 12 messages under way", ""),
        (
            &["--max-pauses", "1"],
            "at most 1 fault (1 pause), at most 12 messages under way, within 60s; every_order_is_settled: no \
             fault, at most 12 messages under way",
            "",
        ),
        (
            &["--max-crashes", "1", "--victim", "redis", "--victim", "worker-b"],
            "at most 1 fault (1 crash), at most 12 messages under way, within 60s, of nodes only redis, worker-b; \
             every_order_is_settled: at most 1 fault (1 crash), at most 12 messages under way, within 60s, of \
             nodes only worker-b",
            "",
        ),
        (
            &["--max-crashes", "0", "--max-under-way", "9", "--max-cuts", "0"],
            "at most 1 fault (1 pause, 1 drop, 1 duplicate, 1 delay), at most 9 messages under way, \
             within 60s; every_order_is_settled: at most 1 fault (1 drop, 1 duplicate, 1 delay), at most 9 \
             messages under way, within 60s",
            "",
        ),
        (
            &["--faults", "0", "--max-crashes", "9"],
            "no fault, at most 12 messages under way",
            "faultline: --max-crashes 9 has no effect above --faults 0, which limits all kinds \
             together\n",
        ),
    ] {
        let output = run(&[&["explore", "lock/redis", "--json"], arguments].concat());
        assert_eq!(json(&output)["bounds"], bounds, "{arguments:?}");
        assert_eq!(
            (output.status.code(), stderr(&output)),
            (Some(0), note.into()),
            "{arguments:?}"
        );
    }
}

/// What a search prints, and the most memory that its process has had, in KiB.
#[cfg(target_os = "linux")]
pub(super) fn searched(question: &[&str]) -> (Value, u64) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.args(["explore", "--threads", "1", "--json"]).args(question);
    let mut child = command.stdout(Stdio::piped()).spawn().expect("the binary starts");
    let status = format!("/proc/{}/status", child.id());
    let mut most = 0;
    while child.try_wait().expect("it can be asked").is_none() {
        let text = std::fs::read_to_string(&status).unwrap_or_default();
        let line = text.lines().find_map(|line| line.strip_prefix("VmHWM:"));
        let kib = line.and_then(|line| line.split_whitespace().next()?.parse().ok());
        most = kib.unwrap_or(most);
        std::thread::sleep(std::time::Duration::from_millis(2));
    }
    (json(&child.wait_with_output().expect("it has ended")), most)
}

/// The memory limit is close to what a search uses besides the program itself.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "thorough"]
fn a_search_that_gives_up_at_so_much_memory_has_taken_about_that() {
    let (_, program) = searched(&["lock/redis", "--max-states", "5000"]);
    for (question, bound) in [
        (&["lock/redis", "--faults", "2", "--law", "money_is_conserved"][..], 30),
        (&["lock/zookeeper-sequential", "--asynchronous"], 35),
        (&["lock/redis-failover", "--faults", "2", "--law", "money_is_conserved"], 40),
        (&["agree/raft", "--faults", "2", "--law", "one_leader_a_term"], 30),
    ] {
        let limit = ["--memory-mb", &bound.to_string()];
        let (report, most) = searched(&[question, &limit].concat());
        assert_eq!(report["stopped"], "the memory limit was reached", "{question:?}");
        let ratio = (most - program) as f64 / f64::from(bound * 1024);
        assert!((0.6..1.2).contains(&ratio), "{question:?} took {ratio:.2} times its bound");
    }
}

#[test]
fn a_bad_question_exits_with_2_and_says_what_is_wrong() {
    for (arguments, message) in [
        (&["lock/reddis"][..], "Did you mean 'lock/redis'?"),
        (&["redis"], "Did you mean 'lock/redis'?"),
        (&["redlok"], "Did you mean 'lock/redlock'?"),
        (&["lok/file"], "Did you mean 'lock/file'?"),
        (&[], "ARENA/PROTOCOL"),
        (&["lock/redis", "--law", "an_order_is_eaten"], "Available: an_order_is_charged_once"),
        (
            &["lock/redis", "--asynchronous", "--law", "at_most_one_holder"],
            "no clocks to judge this law by",
        ),
        (&["lock/redis", "--asynchronous", "--faults", "1"], "cannot be used with"),
        (&["lock/redis", "--asynchronous", "--max-pauses", "1"], "cannot be used with"),
        (&["lock/redis", "--max-timers", "3"], "--asynchronous"),
        (&["lock/redis", "--sleep-sets"], "--asynchronous"),
        (&["lock/redis", "--victim", "worker-z"], "Available: gateway, worker-a"),
        (&["lock/redis", "--set", "fencing"], "--set NAME=VALUE"),
        (&["lock/redis", "--threads", "0"], "--threads"),
        (&["lock/redis", "--seed", "1"], "--random"),
        (&["lock/redis", "--random", "0"], "--random"),
        (&["--from", "no-such-file"], "cannot read 'no-such-file'"),
    ] {
        let output = run(&[&["explore"], arguments].concat());
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
    }
}

#[test]
fn a_victim_that_is_named_twice_is_one() {
    let victims = ["--victim", "worker-b", "--victim", "worker-a", "--victim", "worker-b"];
    let output = run(&[&["explore", "lock/redis", "--max-crashes", "1"], &victims[..]].concat());
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(text.contains("only worker-b, worker-a may fail"), "{text}{}", stderr(&output));
    assert_eq!(text.matches("worker-b, worker-a, worker-b").count(), 0, "{text}");
}

/// A crash of the coordinator blocks everybody, but the law on the end is not asked about it.
#[test]
fn an_answer_says_what_it_leaves_out() {
    let output = run(&["explore", "commit/two-phase", "--json"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let left_out = json(&output)["left_out"].clone();
    assert_eq!(
        left_out[0]["faults"],
        serde_json::json!([
            "clock jumps",
            "skewed clocks",
            "clock jumps back",
            "two-way cuts",
            "early timers",
            "early deliveries"
        ])
    );
    assert_eq!(left_out[1]["laws"], serde_json::json!(["every_transfer_is_settled"]));
    let faults = left_out[1]["faults"].as_array().expect("an array");
    for fault in ["crashes", "pauses", "cuts", "slow wires"] {
        assert!(faults.contains(&fault.into()), "{fault} in {faults:?}");
    }
    let nodes = json(&run(&["explore", "lock/redis", "--json"]))["left_out"][1]["nodes"].clone();
    assert_eq!(nodes, serde_json::json!(["gateway", "redis", "bank"]));
}

/// Returns the exit code and the text of a search.
fn said(arguments: &str) -> (Option<i32>, String) {
    let output = run(&["explore"].into_iter().chain(arguments.split(' ')).collect::<Vec<_>>());
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

#[test]
fn two_phase_commit_is_safe_and_blocks_and_its_answer_plays_that_run() {
    let (code, text) = said("commit/two-phase");
    let headline =
        "# The money is safe under 1 fault, but 1 crash of the coordinator blocks the transfer.\n";
    assert!(code == Some(0) && text.starts_with(headline), "{text}");
    assert!(text.contains("\nwhen bank-south promises crash transfers\n"), "{text}");
    let played = json(&run_script(&["--json"], text.as_bytes()));
    assert_eq!(played["expectations"][0]["met"], true);

    let (code, text) = said("commit/paxos-commit");
    assert!(code == Some(0) && text.starts_with("The money is safe under 1 fault."), "{text}");
}

#[test]
fn a_broken_law_comes_with_those_that_still_hold() {
    let report = json(&run(&["explore", "lock/redis", "--set", "fencing=off", "--json"]));
    assert_eq!(report["summary"], "Not safe: “An order is charged once” breaks with 1 pause.");
    let rows = report["laws"].as_array().expect("an array").iter();
    let verdicts: Vec<&Value> = rows.map(|row| &row["verdict"]).collect();
    assert_eq!(verdicts, ["broken", "holds", "holds", "holds", "holds", "holds"]);
}

/// Without a lock, two workers are at work before the second one charges.
#[test]
fn of_several_broken_laws_the_first_line_names_the_one_whose_run_is_printed() {
    let report = json(&run(&["explore", "lock/none", "--json"]));
    assert_eq!([&report["laws"][0]["verdict"], &report["law"]], ["broken", "at_most_one_holder"]);
    let summary = report["summary"].as_str().expect("a line");
    assert!(summary.starts_with("Not safe: “One worker at a time” breaks"), "{summary}");
}

#[test]
#[ignore = "thorough"]
fn runs_that_a_limit_cut_off_are_counted_and_an_unset_limit_rises() {
    let (code, text) = said("agree/raft --max-pauses 1 --law one_leader_a_term --max-under-way 12");
    assert!(
        code == Some(0) && text.lines().next().unwrap().contains(". Limits cut off "),
        "{text}"
    );
    assert!(text.contains(" runs in which the messages under way exceeded 12."), "{text}");
    let (_, text) = said("agree/raft --max-pauses 1 --law one_leader_a_term");
    assert!(!text.contains("exceeded 12."), "{text}");
}

#[test]
#[ignore = "thorough"]
fn a_mistake_brings_its_workload_unless_the_user_has_set_another() {
    for mistake in [
        "commit/saga --set barrier=off",
        "commit/saga --set order=credit-first",
        "commit/three-phase",
    ] {
        let (code, text) = said(mistake);
        assert!(code == Some(1) && text.contains("To show it, the search used: "), "{text}");
    }
    let (code, text) = said("commit/saga --set order=credit-first --set bob=saves");
    let headline = "No law breaks under 1 fault, but “order credit-first” is a known mistake";
    assert!(code == Some(0) && text.lines().next().unwrap().contains(headline), "{text}");
    assert!(text.contains("does not show. Also, 1 crash of the orchestrator blocks"), "{text}");
}

#[test]
#[ignore = "thorough"]
fn random_runs_find_a_script_or_nothing_but_never_a_proof() {
    let (code, text) = said("commit/two-phase --random 500");
    assert!(code == Some(3) && text.starts_with("No breach of “"), "{text}");
    assert!(
        text.contains("“Money is conserved”") && text.contains("” found in 500 runs."),
        "{text}"
    );
    assert!(!text.contains("holds"), "{text}");

    let (code, text) = said("lock/redis --set fencing=off --random 5000 --seed 7");
    assert!(code == Some(1) && text.starts_with("# Not safe: random run "), "{text}");
    assert_eq!(json(&run_script(&["--json"], text.as_bytes()))["expectations"][0]["met"], true);
}

#[test]
#[ignore = "thorough"]
fn a_loss_leads_the_answer_also_beside_a_known_mistake() {
    let line = "checkout/webhooks --set paid-order=left-alone --set duplicates=unchecked";
    let (_, text) = said(line);
    assert!(
        text.lines().next().unwrap().contains("database") && text.contains("known mistake"),
        "{text}"
    );
}
