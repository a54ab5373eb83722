//! Workers that people wrote in Python: what one fault can do to them, and what they are told if they cannot run.

use std::fs;

use crate::common::command::{json, run, run_script, run_with_input, stderr, stdout};

const ONCE: &str = "an_order_is_charged_once";

/// Searches under one fault.
fn explore(program: &str) -> std::process::Output {
    run(&["explore", program, "--law", ONCE])
}

#[test]
#[ignore = "thorough"]
fn one_fault_breaks_what_articles_pass_on_but_not_the_cures() {
    let recipes = "crates/arenas/src/program/recipes";
    for (program, breaks) in [
        (format!("{recipes}/compare-and-delete.py"), true),
        (format!("{recipes}/redis-py-lock.py"), true),
        (format!("{recipes}/retry-over-http.py"), true),
        (format!("{recipes}/key-per-order.py"), false),
        (format!("{recipes}/fencing-token.py"), false),
        ("tests/data/workers/setnx-finally-delete.py".into(), true),
        ("tests/data/workers/setnx-then-expire.py".into(), false),
        ("tests/data/workers/result-ignored.py".into(), true),
        ("tests/data/workers/check-then-charge.py".into(), true),
        ("tests/data/workers/retry-on-timeout.py".into(), true),
        ("tests/data/workers/contextmanager-lock.py".into(), true),
        ("tests/data/workers/class-lock.py".into(), true),
        ("tests/data/workers/lua-lock.py".into(), true),
        ("tests/data/workers/done-in-memory.py".into(), true),
        ("tests/data/workers/key-per-attempt.py".into(), true),
        ("tests/data/workers/fresh-uuid-each-turn.py".into(), false),
        ("tests/data/workers/key-per-order-over-http.py".into(), false),
        ("tests/data/workers/key-from-clock.py".into(), true),
        ("tests/data/workers/deadline.py".into(), false),
    ] {
        let output = explore(&program);
        assert_eq!(output.status.code(), Some(i32::from(breaks)), "{program}: {}", stderr(&output));
        if breaks {
            let again = run_script(&[], &output.stdout);
            assert_eq!(again.status.code(), Some(1), "{program}: {}", stdout(&again));
        }
    }
}

#[test]
#[ignore = "thorough"]
fn a_program_that_pays_nobody_is_refused_with_its_line() {
    for (program, why) in [
        ("busy-wait", "line 6: this loop waits for time to pass"),
        ("endless", "line 5: the program has used up its"),
        ("syntax", "line 3: SyntaxError"),
        ("typo", "line 9: bank.chrage is not simulated"),
        ("receipt", "line 7: the format 'zz'"),
    ] {
        let output = explore(&format!("tests/data/workers/bad-{program}.py"));
        assert_eq!(output.status.code(), Some(2), "{program}");
        assert!(stderr(&output).contains(why), "{program}: {}", stderr(&output));
    }
    let denied = explore("tests/data/workers/bad-denied.py");
    assert_eq!(denied.status.code(), Some(1), "it charges twice without a fault");
    assert!(stdout(&denied).contains("pay(order) returns False, though the bank has charged"));
    let output = run(&["run", "tests/data/workers/bad-syntax.py"]);
    assert_eq!((output.status.code(), stdout(&output).as_str()), (Some(2), ""));
}

#[test]
fn a_lock_that_expires_when_the_next_worker_asks_is_granted_anew() {
    let program = "import bank, redis, time\nr = redis.Redis()\n\ndef pay(order):\n    \
        while not r.set('lock', 'x', nx=True, px=10000):\n        time.sleep(1)\n    \
        time.sleep(30)\n    bank.charge(order, key=str(order))\n";
    let script = format!(
        "run lock/python\nseed least\nat 0s submit order 42\nplay until quiet\nprogram\n{program}"
    );
    let output = run_script(&[], script.as_bytes());
    let told = stdout(&output);
    assert!(told.contains("! expires order 42  ! grants order 42 worker-b"), "{told}");
}

#[test]
fn a_program_can_stand_in_a_script_and_runs_as_it_does_alone() {
    let file = "tests/data/workers/check-then-charge.py";
    let program = fs::read_to_string(file).expect("a readable program");
    let alone = run(&["run", file, "--json"]);
    assert_eq!(alone.status.code(), Some(0), "{}", stderr(&alone));
    for program in [program.clone(), format!("\u{feff}{}", program.replace('\n', "\r\n"))] {
        let script =
            format!("run lock/python\nat 0s submit order 42\nplay until quiet\nprogram\n{program}");
        let inside = run_script(&["--json"], script.as_bytes());
        assert_eq!(json(&inside)["fingerprint"], json(&alone)["fingerprint"]);
    }
    let script = format!("run lock/none\nprogram\n{program}");
    let refused = run_script(&[], script.as_bytes());
    assert!(stderr(&refused).contains("this protocol runs no program"), "{}", stderr(&refused));
}

#[test]
fn faults_attach_to_the_calls_of_a_program() {
    let program = "crates/arenas/src/program/recipes/compare-and-delete.py";
    let program = fs::read_to_string(program).expect("a readable program");
    let script = format!(
        "run lock/python\nat 0s submit order 42\nwhen worker-a sleeps pause worker-a 40s\n\
         when worker-b calls-redis #2 duplicate worker-b -> bank\nplay until quiet\nprogram\n{program}"
    );
    let output = run_with_input(&["why", "-"], script.as_bytes());
    assert!(stdout(&output).contains("charges order 42 a second time"), "{}", stdout(&output));
}
