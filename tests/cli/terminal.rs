//! What the program adds for a person at a terminal. `script` of util-linux provides one.

use std::process::{Command, Stdio};

use crate::common::command::{run, run_with_input, stdout};

fn in_terminal(arguments: &str) -> String {
    let command = format!("'{}' {arguments} 2>/dev/null", env!("CARGO_BIN_EXE_faultline"));
    let output =
        Command::new("script").args(["-qec", &command, "/dev/null"]).stdin(Stdio::null()).output();
    stdout(&output.expect("`script` is installed")).replace('\r', "")
}

#[test]
fn the_help_has_three_examples() {
    let help = stdout(&run(&["--help"]));
    assert_eq!(help.matches("\n  faultline ").count(), 3, "{help}");
    assert!(help.contains("explore wallet.sql") && help.contains("explore worker.py"), "{help}");
}

#[test]
fn the_list_has_a_line_for_each_protocol_and_the_settings_of_one() {
    let all = in_terminal("list");
    assert_eq!(all.lines().count(), faultline_engine::catalog::all().count() + 2, "{all}");
    assert!(all.lines().all(|line| line.chars().count() <= 100), "{all}");
    let one = in_terminal("list lock/redis");
    assert!(one.contains("set watchdog") && stdout(&run(&["list"])).contains(&one), "{one}");
}

#[test]
fn a_run_has_a_legend_and_ends_with_a_sentence() {
    for (more, sentence) in [("", " breaks the law “"), ("--cured", "Every law holds in this run.")]
    {
        let told = in_terminal(&format!("run the-lock-that-expired {more}"));
        assert!(told.contains("! what happens"), "{told}");
        assert!(told.lines().last().unwrap().contains(sentence), "{told}");
    }
    let piped = stdout(&run(&["run", "the-lock-that-expired"]));
    assert!(
        piped.lines().last().unwrap().starts_with("fingerprint ")
            && !piped.contains("what happens")
    );
}

#[test]
fn why_begins_with_the_columns_of_your_sql() {
    const FILE: &str = "tests/data/sql/cures/postgres-schema.sql";
    let columns_come_first =
        |told: &str| told.find("A: withdraw(80)").unwrap() < told.find("app-a").unwrap();
    assert!(columns_come_first(&in_terminal(&format!("why {FILE}"))));
    assert!(!columns_come_first(&stdout(&run(&["why", FILE]))));
}

#[test]
fn a_machine_that_is_still_paused_is_named_in_a_pipe_too() {
    for (length, is_named) in [("", true), ("40s", false)] {
        let script = format!(
            "run lock/redis\nat 0s submit order 42\nat 1s pause worker-a {length}\nplay until quiet"
        );
        let told = stdout(&run_with_input(&["run", "-"], script.as_bytes()));
        assert_eq!(told.contains("worker-a is still paused"), is_named, "{told}");
    }
}
