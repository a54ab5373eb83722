//! The command line: exit codes, JSON and messages.

use std::io::{Read, Write};
use std::process::Stdio;

use faultline_tiers::sweep;

use crate::common::command::{faultline, json, run, run_script, run_with_input, stderr, stdout};
use serde_json::Value;

const CALM: &str = "run lock/none\nat 0s submit order 42\nplay until quiet\n";

#[test]
fn list_names_everything() {
    let output = run(&["list"]);
    assert_eq!(output.status.code(), Some(0));
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    for word in ["lock/none", "ask-again", "an_order_is_charged_once", "impatient-gateway"] {
        assert!(text.contains(word), "{word} in {text}");
    }
    let listings = json(&run(&["list", "--json"]));
    let listings = listings.as_array().expect("an array");
    let none = listings.iter().find(|one| one["id"] == "none").expect("lock/none");
    assert_eq!(none["arena"], "lock");
    assert_eq!(none["title"], "No lock");
    assert_eq!(none["switches"][0]["name"], "key");
    assert_eq!(none["quantities"][0]["name"], "workers");
    assert_eq!(none["laws"][0], "an_order_is_charged_once");
    assert!(none["scripts"].as_array().expect("a list").contains(&"impatient-gateway".into()));
}

#[test]
fn a_good_run_exits_with_0() {
    let output = run_script(&[], CALM.as_bytes());
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(text.contains("! charges order 42 times 1"), "{text}");
    assert!(text.contains("\nfingerprint "), "{text}");
}

#[test]
fn a_broken_law_exits_with_1() {
    let output = run(&["run", "impatient-gateway", "--json"]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let report = json(&output);
    assert_eq!(report["protocol"], "none");
    assert_eq!(report["settings"]["ask-again"], "1s");
    let laws = report["laws"].as_array().expect("an array");
    let once = laws.iter().find(|law| law["law"] == "an_order_is_charged_once").expect("the law");
    assert_eq!(once["verdict"], "broken");
    let step = once["broken_at"].as_u64().expect("a step") as usize;
    assert_eq!(report["steps"][step - 1]["events"][0]["verb"], "charges");
    assert_eq!(report["steps"][step - 1]["events"][0]["numbers"]["times"], 2);
    for expectation in report["expectations"].as_array().expect("an array") {
        assert_eq!(expectation["met"], true, "{expectation}");
    }
    assert_eq!(report["error"], Value::Null);
}

#[test]
fn why_tells_what_a_broken_law_needed() {
    let output = run(&["why", "the-lock-that-expired", "--json"]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let report = json(&output);
    let account = &report["accounts"][0];
    assert_eq!(account["law"], "an_order_is_charged_once");
    assert_eq!(account["thorough"], true);
    let links = account["links"].as_array().expect("an array");
    assert!(links.len() <= 8, "{links:?}");
    assert_eq!(links.last().expect("a last link")["step"], account["broken_at"]);
    let pause = links.iter().find(|link| link["part"] == "needed").expect("the pause");
    assert_eq!(pause["sentence"], "worker-a is paused; messages to it wait.");
}

#[test]
fn sweep_tells_from_which_pause_on_alice_pays_twice() {
    let report = json(&run(&["sweep", "the-lock-that-expired", "--json"]));
    let pause = &report[0];
    assert_eq!(pause["number"], "How long to pause worker-a: 40 s");
    assert_eq!(pause["endings"][0]["broken"], Value::Array(Vec::new()));
    assert_eq!(pause["endings"][1]["broken"][0], "an_order_is_charged_once");
}

#[test]
#[ignore = "thorough"]
fn two_numbers_make_a_map() {
    let vary = ["--vary", "pause=20s..40s", "--vary", "lease=30s..31s"];
    let command = [&["sweep", "the-lock-that-expired"], &vary[..]].concat();
    let csv = stdout(&run(&[&command[..], &["--csv"]].concat()));
    assert!(csv.starts_with("pause,lease,ending\n20,30,\"Order 42 charged once\"\n"), "{csv}");
    assert!(csv.contains("\n40,30,\"Order 42 charged twice\"\n"), "{csv}");
    let svg = stdout(&run(&[&command[..], &["--svg"]].concat()));
    assert!(svg.starts_with("<svg ") && svg.contains("Order 42 charged twice</text>"), "{svg}");
}

/// `tests/page/colours.test.mjs` compares them with the style sheet's.
#[test]
fn the_picture_of_a_run_has_plain_colours_and_the_pages_font() {
    let svg = stdout(&run(&["run", "the-lock-that-expired", "--svg"]));
    let picture = roxmltree::Document::parse(&svg).expect("well-formed XML");
    let attributes = picture.descendants().flat_map(|node| node.attributes());
    let paints = attributes.filter(|it| ["fill", "stroke"].contains(&it.name()));
    let paints: Vec<&str> = paints.map(|it| it.value()).collect();
    let is_plain = |it: &&str| *it == "none" || it.starts_with('#') || it.starts_with("url(#");
    assert!(paints.len() > 100 && paints.iter().all(is_plain), "{paints:?}");
    let styles = picture.descendants().filter(|node| node.has_tag_name("style"));
    let styles: Vec<&str> = styles.filter_map(|style| style.text()).collect();
    assert!(matches!(styles[..], [font] if font.starts_with("@font-face { font-family: Inter;")));
    assert!(!svg.contains("var("), "{svg}");
}

#[test]
fn sweep_refuses_what_it_cannot_vary() {
    for (arguments, message) in [
        (&["--vary", "pase=0s..60s"][..], "did you mean 'pause'?"),
        (&["--vary", "crash=0s..60s"], "how long it lasts, as in 'pause worker-a 40s'"),
        (&["--vary", "pause=5s"], "write two values, as in 0s..60s"),
        (&["--vary", "lease=0s..5s"], "it goes from 1s to 600s"),
        (&["--vary", "pause=5s..1s"], "the first value must be the smaller one"),
        (&["--vary", "pause", "--svg"], "a map needs two numbers"),
    ] {
        let output = run(&[&["sweep", "the-lock-that-expired"], arguments].concat());
        assert_eq!(output.status.code(), Some(2), "{message}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
    }
}

#[test]
#[ignore = "thorough"]
fn rows_of_an_experiment_add_up_to_a_figure() {
    let measure = |seeds| stdout(&run(&["experiment", "lock-tries", "--seeds", seeds, "--csv"]));
    let rows = [measure("1..2"), measure("3..4")].concat();
    assert!(rows.contains("\nlock-tries,etcd 4s,1,2,2\n"), "{rows}");
    let file = std::env::temp_dir().join(format!("faultline-rows-{}.csv", std::process::id()));
    std::fs::write(&file, rows).expect("a folder for temporary files");
    let together = ["experiment", "lock-tries", "--rows", file.to_str().expect("a plain path")];
    assert_eq!(stdout(&run(&[&together[..], &["--csv"]].concat())), measure("1..4"));
    let svg = stdout(&run(&[&together[..], &["--svg", "--lang", "zh"]].concat()));
    assert!(svg.contains("要申请多少次才能拿到锁？</text>"), "{svg}");
    std::fs::write(&file, "lock-tries,redis 4s,1,2\n").expect("the same folder");
    let output = run(&together);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("line 1 is no row of 'lock-tries'"), "{}", stderr(&output));
    let _ = std::fs::remove_file(file);
}

#[test]
fn an_experiment_tells_what_a_payment_costs() {
    let csv = stdout(&run(&["experiment", "costs-commit", "--csv"]));
    for (measure, count) in [("messages", 8), ("rounds", 4), ("forced-writes", 5)] {
        let row = format!("\ncosts-commit,two-phase,{measure},1,{count}\n");
        assert!(csv.contains(&row), "{row} in {csv}");
    }
}

#[test]
fn why_says_so_when_no_law_is_broken() {
    let output = run(&["why", "the-lock-that-expired", "--set", "fencing=on"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    assert!(String::from_utf8_lossy(&output.stdout).contains("No law is broken."));
    assert!(stdout(&output).contains("With “Fencing tokens: off”: order charged twice."));
    let law = ["--law", "money_is_conserved", "--lang", "zh"];
    let output = run(&[&["why", "slow-work"], &law[..]].concat());
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    assert!(String::from_utf8_lossy(&output.stdout).contains("没有被违反"));
}

#[test]
fn why_refuses_what_it_cannot_answer() {
    for (arguments, message) in [
        (&["slow-work", "--law", "gravity"][..], "there is no such law. Available: an_order_is"),
        (&["slow-works"], "did you mean 'slow-work'?"),
        (&["slow-work", "--lang", "fr"], "use en or zh\n"),
        (&["slow-work", "--set", "workers=9"], "it goes from 2 to 6"),
    ] {
        let output = run(&[&["why"], arguments].concat());
        assert_eq!(output.status.code(), Some(2), "{message}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
    }
}

#[test]
fn compare_exits_with_1_where_the_runs_differ_and_with_0_where_not() {
    let same = run(&["compare", "slow-work", "slow-work"]);
    assert_eq!(same.status.code(), Some(0), "{}", stderr(&same));
    assert!(String::from_utf8_lossy(&same.stdout).contains("The same happens in both."));
    let output = run(&["compare", "slow-work", "--set", "watchdog=on", "--json"]);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let report = json(&output);
    assert_eq!(report["alike"], false);
    let books = ["Order 42 charged twice", "Order 42 charged once"];
    assert_eq!(report["books"], serde_json::json!(books));
    let row = report["first_difference"]["row"].as_u64().expect("a row") as usize;
    assert_eq!(report["rows"][row]["alike"], "differs");
    let chinese = run(&["compare", "slow-work", "--set", "watchdog=on", "--lang", "zh"]);
    assert!(String::from_utf8_lossy(&chinese.stdout).contains("从这里开始不同"));
}

#[test]
fn compare_keeps_a_bank_cut_off_and_names_a_missing_fault() {
    let compared = |script: &str, change| {
        let output = run_with_input(&["compare", "-", "--set", change], script.as_bytes());
        String::from_utf8(output.stdout).unwrap()
    };
    let cut_off = "run commit/three-phase\nat 0s submit transfer 7\nat 11ms cut bank-south <-> transfers 20s\n\
        at 11ms cut bank-south <-> bank-north 20s\nplay until quiet";
    let cuts = |change| compared(cut_off, change).matches("cut bank-south ->").count();
    assert_eq!(cuts("banks=4"), 2 + 4);
    let late = "run lock/redis\nset work 40s\nset fencing off\nset watchdog off\nat 0s submit order 42\n\
        when worker-b acquires pause worker-b 1s\nplay until quiet";
    assert!(compared(late, "work=2s").ends_with("fault did not happen here: pause worker-b\n"));
}

#[test]
fn compare_refuses_what_it_cannot_do() {
    for (arguments, message) in [
        (&["slow-work"][..], "nothing to compare"),
        (&["-", "-"], "only one of the two"),
        (&["slow-work", "no-work"], "cannot read 'no-work'"),
        (&["slow-work", "--set", "watchdog"], "--set NAME=VALUE"),
    ] {
        let mut command = faultline(&[&["compare"], arguments].concat());
        let output = command.stdin(Stdio::null()).output().expect("the binary starts");
        assert_eq!(output.status.code(), Some(2), "{message}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
    }
}

#[test]
fn an_unmet_expectation_exits_with_1() {
    let script = format!("{CALM}expect order 42 charged 2 times\n");
    let output = run_script(&["--json"], script.as_bytes());
    assert_eq!(output.status.code(), Some(1));
    let expectation = &json(&output)["expectations"][0];
    assert_eq!(expectation["met"], false);
    assert_eq!(expectation["found"], "1 time");
    assert_eq!(expectation["line"], 4);
}

#[test]
fn another_setting_is_another_run() {
    let output = run(&["run", "impatient-gateway", "--set", "ask-again=10s", "--json"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let report = json(&output);
    assert_eq!(report["settings"]["ask-again"], "10s");
    assert_eq!(report["expectations"][0]["met"], Value::Null);
    let fingerprint = |seed: &str| {
        json(&run(&["run", "impatient-gateway", "--json", "--seed", seed]))["steps"].clone()
    };
    assert_ne!(fingerprint("1"), fingerprint("2"));
    assert_eq!(fingerprint("2"), fingerprint("2"));
}

#[test]
fn the_least_seed_is_a_word_in_scripts_and_arguments() {
    let argued = json(&run_script(&["--json", "--seed", "least"], CALM.as_bytes()));
    assert_eq!(argued["seed"], "least");
    assert_eq!(argued["steps"][0]["sent"][0]["latency_us"], 5_000, "the shortest there is");
    let script = CALM.replace("\nat", "\nseed least\nat");
    let written = json(&run_script(&["--json"], script.as_bytes()));
    assert_eq!(written["fingerprint"], argued["fingerprint"]);
}

#[test]
fn bad_input_exits_with_2_and_says_where() {
    for (arguments, script, message) in [
        (
            &[][..],
            &b"run lock/none\ncrash bnk\n"[..],
            "line 2, columns 7-9: there is no node 'bnk'",
        ),
        (&[], b"run lock/none\nresume bank\n", "line 2: 'resume bank' is not possible"),
        (&[], b"\xcb\xf8\xb9\xfd\xc6\xda", "UTF-8"),
        (&[], &[b'#'; 300 << 10], "larger than 256 KiB"),
        (&["--set", "workers=9"], CALM.as_bytes(), "it goes from 2 to 6"),
        (&["--set", "fencing=on"], CALM.as_bytes(), "there is no setting 'fencing'"),
        (&["--set", "workers"], CALM.as_bytes(), "--set NAME=VALUE"),
        (&["--seed", "x"], CALM.as_bytes(), "--seed"),
    ] {
        let output = run_script(arguments, script);
        assert_eq!(output.status.code(), Some(2), "{message}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
    }
    let output = run(&["run", "impatient-gatway"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("did you mean 'impatient-gateway'?"), "{}", stderr(&output));
    assert_eq!(run(&["nonsense"]).status.code(), Some(2));
}

#[test]
fn a_run_that_halts_is_shown_as_far_as_it_came() {
    let script = "run lock/none\nat 0s submit order 42\nplay 3 steps\nresume bank\nplay 1s\n";
    let output = run_script(&["--json"], script.as_bytes());
    assert_eq!(output.status.code(), Some(2));
    let report = json(&output);
    assert_eq!(report["steps"].as_array().map(Vec::len), Some(3));
    assert_eq!(report["error"]["line"], 4);
}

#[test]
fn a_reader_that_goes_away_is_no_error() {
    let moves = "pause bank\nresume bank\n".repeat(4_000);
    let script = format!("run lock/none\n{moves}");
    let mut command = faultline(&["run", "-"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    child.stdin.take().expect("a standard input").write_all(script.as_bytes()).expect("it reads");
    let mut first = [0; 16];
    let mut stdout = child.stdout.take().expect("a standard output");
    stdout.read_exact(&mut first).expect("it writes");
    drop(stdout);
    let output = child.wait_with_output().expect("it ends");
    assert_eq!(stderr(&output), "");
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn the_help_and_a_refusal_name_the_same_languages() {
    for command in ["why", "compare", "trials"] {
        let help = run(&[command, "--help"]);
        assert!(String::from_utf8_lossy(&help.stdout).contains("`en` or `zh`"), "{command}");
        let refused = stderr(&run(&[command, "--lang", "fr"]));
        assert!(refused.contains("use en or zh\n"), "{refused}");
    }
}

#[test]
fn a_right_cure_is_no_error_however_it_is_named() {
    for script in sweep(faultline_lessons::scripts::BUILT_IN) {
        let cures = script.text.lines().filter_map(|line| line.strip_prefix("cure "));
        // What follows another protocol sets that one.
        let cures = cures.take_while(|cure| !cure.starts_with("run "));
        for setting in cures.filter_map(|cure| cure.trim_start_matches("or ").strip_prefix("set "))
        {
            let output = run(&["run", script.id, "--set", &setting.replace(' ', "=")]);
            assert_eq!(
                output.status.code(),
                Some(0),
                "{} {setting}: {}",
                script.id,
                stderr(&output)
            );
        }
    }
}

#[test]
fn a_cure_that_only_dodges_the_fault_is_no_good_run() {
    let script = "run lock/redis\nset fencing off\nat 0s submit order 42\nwhen redis grants pause worker-a 40s\n\
        when redis expires pause gateway 1s\nplay until quiet\ncure set lease 60s\nplay until quiet\n";
    let output = run_script(&["--cured"], script.as_bytes());
    assert!(
        output.status.code() == Some(2) && stderr(&output).contains("never happened"),
        "{}",
        stderr(&output)
    );
}

#[test]
fn scripts_take_hours() {
    let played = |time: &str| {
        let output = run_script(
            &[],
            format!("run commit/card\nset key-lifetime {time}\nelapse {time}\n").as_bytes(),
        );
        assert_eq!(output.status.code(), Some(0), "{time}: {}", stderr(&output));
        stdout(&output)
    };
    assert!(["24h", "24 hours", "24小时"].iter().all(|time| played(time) == played("86400s")));
}

/// That every law holds says nothing of a fault that never came.
#[test]
fn a_fault_that_never_happens_is_no_good_run() {
    const BATCH: &str = "run queue/redis-list\nset top-ups 1\nseed least\nat 0s submit top-ups\n";
    for (rule, why) in [
        ("when worker-a takes delay worker-b -> bank 5s", "no message number 1 is in flight there"),
        ("when worker-a takes #2 crash worker-a", "the run ended before its moment came"),
        ("at 1s submit top-ups", "top-ups can be submitted only once"),
    ] {
        let output =
            run_script(&["--json"], format!("{BATCH}{rule}\nplay until quiet\n").as_bytes());
        assert_eq!(output.status.code(), Some(2), "{rule}");
        let undone = &json(&output)["undone"][0];
        assert_eq!(undone["line"], 5, "{rule}");
        assert!(undone["why"].as_str().is_some_and(|said| said.contains(why)), "{undone}");
        assert!(stderr(&output).contains("never happened"), "{}", stderr(&output));
    }
    let why = run_with_input(
        &["why", "-"],
        format!("{BATCH}when worker-a takes #2 crash worker-a\nplay until quiet\n").as_bytes(),
    );
    assert_eq!(why.status.code(), Some(2), "{}", stderr(&why));
    let calm = format!("{CALM}expect order 42 charged 1 time\n");
    let resumed = calm.replace("play until", "at 3s resume worker-a\nplay until");
    assert_eq!(run_script(&[], resumed.as_bytes()).status.code(), Some(0), "nobody was paused");
}

#[test]
fn a_fault_that_never_happens_comes_with_its_reason_and_what_would_work() {
    let complaint = |lines: &str| {
        let script = format!("run lock/redis\nat 0s submit order 42\n{lines}\n");
        let output = run_script(&[], script.as_bytes());
        assert_eq!(output.status.code(), Some(2), "{lines}");
        stderr(&output)
    };
    for (rule, reason) in [
        (
            "when bank charges drop worker-a -> gateway",
            "worker-a sends it later, at step 10, and “cut worker-a -> gateway” would lose it",
        ),
        ("when bank charges drop worker-a -> redis", "“cut worker-a -> redis” would hold it back"),
        (
            "when bank charges delay worker-a -> gateway 5s",
            "“slow worker-a -> gateway 5s” would delay it",
        ),
        ("when bank charges #9 crash bank", "“bank charges” occurred only once"),
        ("when worker-b acquires crash bank", "“worker-b acquires” did not occur"),
        (&"at 200ms submit order 42\n".repeat(4), "its limit of further requests"),
        (&"play 1s\nsubmit order 42\n".repeat(4), "its limit of further requests"),
    ] {
        let said = complaint(&format!("{rule}\nplay until quiet"));
        assert!(said.contains(reason), "{said}");
    }
    assert!(complaint("at 9s crash bank\nplay 1s").contains("the run stops before its moment"));
}

/// PowerShell writes UTF-16, Notepad a byte order mark.
#[test]
fn a_script_is_read_as_windows_saves_it() {
    let text = CALM.replace('\n', "\r\n");
    let little: Vec<u8> =
        "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let plain = json(&run_script(&["--json"], CALM.as_bytes()));
    for saved in [little, format!("\u{feff}{text}").into_bytes()] {
        let output = run_script(&["--json"], &saved);
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        assert_eq!(json(&output)["fingerprint"], plain["fingerprint"]);
    }
}

/// Alice has paid, and the service that should pay bob is gone for good.
#[test]
fn half_a_transfer_is_no_whole_one_because_a_node_is_away() {
    let script = "run commit/debit-credit\nseed least\nat 0s submit transfer 7\n\
                  when bank-north applies crash transfers\nplay until quiet\n\
                  expect a_transfer_is_atomic broken\n";
    let report = json(&run_script(&["--json"], script.as_bytes()));
    assert_eq!(report["expectations"][0]["met"], true, "{}", report["laws"]);
    let queue = "run queue/redis-list\nseed least\nat 0s submit top-ups\n\
                 when worker-a takes crash worker-a\nplay until quiet\nexpect no_top_up_is_lost broken\n";
    let report = json(&run_script(&["--json"], queue.as_bytes()));
    assert_eq!(report["expectations"][0]["met"], true, "{}", report["laws"]);
}
