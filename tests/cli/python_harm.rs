//! Harm that a user's Python has done is a verdict, whatever else the program does that cannot be judged.

use std::fs;
use std::path::PathBuf;

use crate::common::command::{json, run, run_script, said};

/// Charges twice, and then meets a line that is not simulated.
const TWICE_THEN_GAP: &str = "bank.charge(order)\n    bank.charge(order)\n    bank.refund(order)";

/// Stops at a line that is not simulated. Only because of that does the gateway ask for a second charge.
const GAP_THEN_TWICE: &str = "bank.charge(order)\n    bank.refund(order)";

fn saved(name: &str, text: &str) -> String {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("python-harm");
    fs::create_dir_all(&folder).and_then(|()| fs::write(folder.join(name), text)).expect("a file");
    folder.join(name).display().to_string()
}

fn worker(name: &str, body: &str) -> String {
    saved(name, &format!("import bank, redis, time\n\ndef pay(order):\n    {body}\n"))
}

#[track_caller]
fn assert_answers(arguments: &[&str], code: i32, words: &str) {
    let output = run(arguments);
    let answer = said(&output);
    assert!(output.status.code() == Some(code) && answer.contains(words), "{answer}");
    assert_eq!(answer.contains("Cannot tell"), code == 2, "{answer}");
}

#[test]
fn harm_without_a_fault_is_a_verdict_and_names_its_cause() {
    for (body, cause) in [
        ("bank.charge(order)\n    {}['id']", "After the charge, line 5 raises “KeyError: 'id'”"),
        ("bank.charge(order)\n    return False", "After line 4, pay(order) returns False"),
        ("return", "pay returns although the order is not charged"),
    ] {
        let file = worker("harms-at-once.py", body);
        assert_answers(&["explore", &file], 1, cause);
        assert_answers(&["run", &file], 1, "broken");
    }
}

#[test]
fn harm_before_a_gap_is_a_verdict_in_every_command() {
    let file = worker("twice-then-gap.py", TWICE_THEN_GAP);
    assert_answers(&["explore", &file], 1, "Not safe: “An order is charged once”");
    assert_answers(&["explore", &file, "--random", "5"], 1, "Not safe: random run");
    assert_answers(&["run", &file], 1, "The harm is done before line 6");
    assert_answers(&["why", &file], 1, "charged twice");
    assert_eq!(run_script(&[], &run(&["explore", &file]).stdout).status.code(), Some(1));
}

#[test]
fn harm_after_a_gap_is_none() {
    let file = worker("gap-then-twice.py", GAP_THEN_TWICE);
    for command in ["explore", "run", "why"] {
        assert_answers(&[command, &file], 2, "Cannot tell: line 5");
    }
    assert_eq!(json(&run(&["run", &file, "--json"]))["laws"][0]["verdict"], "undecided");
}

#[test]
fn a_fault_that_does_harm_before_a_gap_is_found_and_mapped() {
    let body = "try:
        bank.charge(order)
    except TimeoutError:
        bank.charge(order)
        bank.refund(order)";
    let file = worker("retry-then-gap.py", body);
    assert_answers(
        &["explore", &file, "--max-delays", "1"],
        1,
        "“An order is charged once” breaks",
    );
    assert_answers(&["weak-spots", &file, "--fault", "drop"], 1, "charged twice");
}

#[test]
fn a_transfer_that_is_booked_twice_before_a_gap_fails_its_check() {
    let with_long_ids = |harm: &str| {
        let text = format!(
            "def transfer(id):\n    north.debit(key=id)\n    if id > 1000:\n        {harm}\n        \
             north.refund()\n    south.credit(key=id)\n    return True\n"
        );
        saved("long-ids.py", &text)
    };
    let twice = with_long_ids("north.debit(key=-id)");
    assert_answers(&["explore", &twice], 1, "booked it twice before line 5");
    assert_answers(&["explore", &with_long_ids("pass")], 2, "Cannot tell: line 5");
}

#[test]
fn an_async_context_manager_gets_its_verdict() {
    let file = "tests/data/faults/single/05-async-with-a-lock.py";
    assert_answers(&["explore", file], 1, "Line 21 charges without an idempotency key");
}

/// Reports “paid” once Redis has refused `tries` commands.
fn gives_up(client: &str, tries: u32, pause: &str) -> String {
    let body = format!(
        "for _ in range({tries}):
        try:
            {client}.get('done')
            return bank.charge(order, key=order)
        except redis.ConnectionError:
            {pause}"
    );
    worker(&format!("gives-up-after-{tries}.py"), &body)
}

#[test]
#[ignore = "thorough"]
fn retries_outlast_an_outage_only_if_real_ones_would() {
    let from_url = "redis.from_url('redis://localhost')";
    for file in [
        gives_up("redis.Redis()", 3, "pass"),
        gives_up("redis.Redis()", 12, "pass"),
        gives_up(from_url, 100, "time.sleep(0.1)"),
    ] {
        assert_answers(&["explore", &file], 1, "pay returns although the order is not charged");
    }
}

#[test]
#[ignore = "thorough"]
fn a_real_python_runs_out_of_tries_too() {
    let python = std::env::var("FAULTLINE_PYTHON").expect("FAULTLINE_PYTHON names a Python");
    let file = gives_up("redis.Redis()", 7, "pass");
    assert_answers(&["explore", &file, "--python", &python], 1, "seen as refused connections");
}
