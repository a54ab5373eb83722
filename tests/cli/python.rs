//! The answers about somebody's Python. `tests/corpora/` has the verdicts of whole folders of programs.

use std::fs;
use std::path::PathBuf;
use std::process::Output;

use crate::common::command::{json, run, run_script, run_with_input, said, stderr, stdout};

const WORKERS: &str = "tests/data/workers";

/// Returns the Python with redis, requests, httpx and stripe, which `make test-all` installs.
fn real_python() -> String {
    std::env::var("FAULTLINE_PYTHON").expect("FAULTLINE_PYTHON names a Python")
}

fn saved(name: &str, text: impl AsRef<[u8]>) -> String {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("python");
    fs::create_dir_all(&folder).and_then(|()| fs::write(folder.join(name), text)).expect("a file");
    folder.join(name).display().to_string()
}

fn explore(name: &str, program: &str) -> Output {
    run(&["explore", &saved(name, program)])
}

#[test]
fn a_pass_says_what_was_tried_and_leaves_the_counts_to_json() {
    let file = format!("{WORKERS}/judged/unused-option.py");
    assert_eq!(
        said(&run(&["explore", &file])),
        "No double charge found, and no false “paid”, under 1 fault.\n\
         Tried: crash, pause, cut, drop, duplicate, delay.\n\
         Partly tried: errors, outages, declines, forgotten keys, three orders.\n\
         Line 8 never ran.\n\
         This is no proof. Not tried: more faults, delays that outlast a key, long Redis downtime, many orders, rare numbers or dates.\n\
         Amounts are not judged.\n"
    );
    let report = json(&run(&["explore", &file, "--json"]));
    assert_eq!(
        (&report["verdict"], &report["laws"][0]["verdict"]),
        (&"holds".into(), &"holds".into())
    );
    let notes = report["notes"].to_string();
    assert!(
        ["Line 8 never ran", "second-order=", "states were searched"]
            .iter()
            .all(|part| notes.contains(part)),
        "{notes}"
    );
}

#[test]
#[ignore = "thorough"]
fn a_forgotten_key_is_blamed_on_a_lease_only_if_the_retry_waited_for_one() {
    let [no_lease, long_lease] =
        ["unused-option", "lease-outlives-key"].map(|name| format!("{WORKERS}/judged/{name}.py"));
    let told = said(&run(&["explore", &long_lease]));
    assert!(told.contains("Cure: keep leases far shorter than a day"), "{told}");

    let program = fs::read_to_string(long_lease).expect("a program");
    for file in [no_lease, saved("half-a-minute.py", program.replace("2 * 86400", "30"))] {
        let output = run(&[
            "explore",
            &file,
            "--set",
            "key-life=one-day",
            "--law",
            "an_order_is_charged_once",
            "--json",
        ]);
        let advice = json(&output)["advice"].to_string();
        assert!(
            advice.contains("Cure: before a late retry") && !advice.contains("lease"),
            "{advice}"
        );
    }
}

#[test]
#[ignore = "thorough"]
fn a_charge_of_one_cent_passes_and_is_told_that_amounts_are_not_judged() {
    let output = run(&["explore", &format!("{WORKERS}/untried/one-cent.py")]);
    assert!(
        output.status.success() && stdout(&output).contains("Amounts are not judged."),
        "{}",
        said(&output)
    );
}

#[test]
fn a_pass_speaks_only_of_what_was_asked() {
    let file = format!("{WORKERS}/judged/unused-option.py");
    let told =
        said(&run(&["explore", &file, "--law", "every_order_is_settled", "--max-drops", "1"]));
    assert!(
        told.starts_with("No breach of “") && !told.contains("crash") && !told.contains("outages"),
        "{told}"
    );
}

/// Each of these programs is faulty in a way that no search shows.
const UNTRIED: [(&str, &str); 6] = [
    ("charge-behind-a-setting", "Environment variables that kept their defaults: LEGACY."),
    ("check-by-a-setting", "Environment variables that kept their defaults: STRICT."),
    ("flush-after-a-hundred", " never ran."),
    ("watching-pipeline-kept", "many orders"),
    ("database-by-the-order", "rare numbers"),
    ("header-of-the-month", "or dates"),
];

fn names_what_was_not_tried(flags: &[&str]) {
    for (name, sentence) in UNTRIED {
        let output = run(&[&["explore", &format!("{WORKERS}/untried/{name}.py")], flags].concat());
        assert!(
            output.status.success() && stdout(&output).contains(sentence),
            "{name}: {}",
            said(&output)
        );
    }
}

#[test]
#[ignore = "thorough"]
fn a_faulty_program_that_passes_is_told_what_was_not_tried() {
    names_what_was_not_tried(&[]);
}

#[test]
#[ignore = "thorough: needs Python"]
fn cpython_names_the_same_as_not_tried() {
    names_what_was_not_tried(&["--python", &real_python()]);
}

#[test]
#[ignore = "thorough"]
fn a_doubt_leaves_the_laws_as_the_search_found_them() {
    for name in ["key-from-a-short-hash", "body-with-the-hour", "script-by-its-hash"] {
        let told = stdout(&run(&["explore", &format!("{WORKERS}/judged/{name}.py")]));
        assert!(
            told.starts_with("Cannot tell: line")
                && told.contains(" holds ")
                && !told.contains("undecided"),
            "{told}"
        );
    }
}

#[test]
fn a_module_that_is_not_simulated_is_refused_at_its_first_use() {
    for (import, usage, why) in [
        ("import asyncio", "asyncio.gather()", "asyncio.gather is not simulated"),
        ("import psycopg2.pool as pool", "print(pool)", "there is no database here"),
        ("import redis.cluster", "redis.cluster.RedisCluster()", "redis.cluster is not simulated"),
        ("from time import tzset", "tzset()", "time.tzset is not simulated"),
        (
            "from concurrent.futures import TimeoutError",
            "raise TimeoutError",
            "the module concurrent is not simulated",
        ),
        ("from . import keys", "keys.of(order)", "a program is one file here"),
    ] {
        let told =
            said(&explore("import.py", &format!("{import}\n\ndef pay(order):\n    {usage}\n")));
        assert!(told.contains("Cannot tell: line 4") && told.contains(why), "{told}");
    }
    let asks = "try:\n    import ujson\nexcept ImportError:\n    ujson = None\n\ndef pay(order):\n    pass\n";
    assert!(said(&explore("import.py", asks)).contains("Cannot tell: line 2"));
}

#[test]
fn a_key_expires_at_its_date_however_late_the_command_comes() {
    let script = |until: &str, times: u8| {
        format!(
            "run lock/python\nset persistence fsync-always\nset ask-again 60s\nat 0s slow worker-a -> redis 10s\n\
             at 0s submit order 42\nplay until {until}\nexpect redis expires {times} times\n\nprogram\n\
             import time, redis\n\ndef pay(order):\n    \
             date, client = int(time.time()) + 30, redis.Redis(socket_timeout=None)\n    \
             client.incr('tries')\n    client.set('lock', 1, nx=True, exat=date)\n    \
             time.sleep(600)\n"
        )
    };
    crate::common::as_expected(&script("29s", 0));
    crate::common::as_expected(&script("31s", 1));
}

#[test]
fn a_script_can_let_any_key_expire() {
    for key in ["LOCK", "锁 a=b"] {
        let program = format!(
            "import bank, redis\n\ndef pay(order):\n    \
             if not redis.Redis(socket_timeout=None).set('{key}', 1, nx=True, ex=30):\n        \
             return False\n    bank.charge(order)\n"
        );
        let file = saved("any-key.py", program);
        let found = run(&["explore", &file, "--asynchronous", "--law", "an_order_is_charged_once"]);
        let played = run_script(&[], &found.stdout);
        assert_eq!(played.status.code(), Some(1), "{}", said(&played));
    }
}

#[test]
fn a_gateway_waits_for_a_worker_that_polls_for_another_order() {
    let file = format!("{WORKERS}/judged/throttle-of-half-a-minute.py");
    let program = fs::read_to_string(file).expect("a program").replace("ex=30", "ex=60");
    let script = format!(
        "run lock/python\nset orders 2\nseed least\nat 0s submit order 42\nat 0s submit order 43\n\
         when worker-a calls-bank crash worker-b\nplay until quiet\n\
         expect every_order_is_settled holds\nprogram\n{program}"
    );
    let output = run_script(&[], script.as_bytes());
    assert_eq!(output.status.code(), Some(0), "{}", said(&output));
}

#[test]
fn a_program_that_fails_without_faults_is_told_why() {
    for (body, why) in [
        ("return False", "Does pay(order) charge the order?"),
        ("bank.charge(order, key=order)\n    return False", "though the bank has charged"),
        ("time.sleep(600)\n    bank.charge(order, key=order)", "line 4: pay still waits here"),
        (
            "requests.post('https://bank/charges', json={'order': f'{order:x}'})",
            "line 4: the bank reads order 2 here, but pay got order 42",
        ),
    ] {
        let program = format!("import bank, requests, time\n\ndef pay(order):\n    {body}\n");
        let output = explore("fails-at-once.py", &program);
        assert!(
            output.status.code() == Some(2) && said(&output).contains(why),
            "{}",
            said(&output)
        );
    }
}

#[test]
#[ignore = "thorough"]
fn a_refusal_is_told_as_one() {
    let said = said(&run(&["explore", &format!("{WORKERS}/judged/conflict-taken-for-paid.py")]));
    assert!(said.contains("It takes a refusal with HTTP 409"), "{said}");
}

#[test]
#[ignore = "thorough"]
fn no_fault_is_blamed_for_what_a_later_order_does_alone() {
    let file = format!("{WORKERS}/judged/key-from-last-digits.py");
    let marker = "import bank, redis\n\ndef pay(order):\n    if not redis.Redis().get('paid'):\n        \
        bank.charge(order, key=order)\n        redis.Redis().set('paid', 1)\n";
    for file in [file, saved("one-marker.py", marker)] {
        let output =
            run(&["explore", &file, "--set", "orders=2", "--set", "second-order=4200000042"]);
        assert!(stdout(&output).contains("It takes no fault at all."), "{}", said(&output));
    }
}

#[test]
fn a_request_that_may_be_a_second_charge_is_a_gap_in_the_run_too() {
    let output = run(&["run", &format!("{WORKERS}/judged/ledger-beside-the-bank.py")]);
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("Cannot tell: line 7"), "{}", said(&output));
    assert_eq!(stdout(&output).matches("! charges order 42").count(), 1, "{}", said(&output));
}

#[test]
#[ignore = "thorough"]
fn a_pass_comes_without_the_script_of_a_blocking_crash() {
    let file = format!("{WORKERS}/judged/fence-for-all-orders.py");
    let said = said(&run(&["explore", &file]));
    assert!(
        said.contains("1 crash of redis blocks") && !said.contains("run lock/python"),
        "{said}"
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn what_cpython_finds_plays_and_is_explained_without_it() {
    let python = real_python();
    let found =
        run(&["explore", &format!("{WORKERS}/real/stripe-without-key.py"), "--python", &python]);
    assert!(stdout(&found).contains("It ran in CPython 3."), "{}", said(&found));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
    let why =
        |flags: &[&str]| stdout(&run_with_input(&[&["why", "-"], flags].concat(), &found.stdout));
    assert!(why(&[]).contains("a second time"), "{}", why(&[]));
    assert_eq!(why(&[]), why(&["--python", &python]));

    let elsewhere =
        stdout(&found).replace("play until quiet", "at 0s pause bank 200s\nplay until quiet");
    let output = run_script(&[], elsewhere.as_bytes());
    assert!(
        output.status.code() == Some(2) && stderr(&output).contains("not in the recording"),
        "{}",
        said(&output)
    );
}

/// Explores a program of `secrets/`, and checks that its script plays alike, and holds no secret of `settings.py`.
/// Returns the script and its recording.
fn shared(name: &str, flags: &[&str], code: i32) -> (String, String) {
    let file = format!("{WORKERS}/secrets/{name}.py");
    let found = run(&[&["explore", &file, "--python", &real_python()], flags].concat());
    assert_eq!(found.status.code(), Some(code), "{}", said(&found));
    let played = run_script(&[], &found.stdout);
    assert_eq!(played.status.code(), Some(code), "{}", said(&played));
    assert!(!said(&played).contains("not in the recording"), "{}", said(&played));
    let (script, recording) =
        (stdout(&found), stdout(&run_with_input(&["recording", "-"], &found.stdout)));
    for text in [&script, &recording] {
        assert!(!text.to_lowercase().contains("madeup"), "{text}");
    }
    (script, recording)
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_shared_script_has_its_source_and_placeholders_for_secrets() {
    let (script, recording) = shared("query-and-body", &[], 1);
    assert!(script.contains("## This script includes the program's source.\n"), "{script}");
    let request = r#""https://bank.example/charges?api_key={$1}", b"{\"order\": 42, \"amount\": 100, \"client_secret\": \"{$2}\"}""#;
    assert!(recording.contains(request), "{recording}");
}

#[test]
#[ignore = "thorough: needs Python"]
fn no_secret_in_a_request_a_command_or_a_result_is_shared() {
    let (script, _) = shared("everywhere", &[], 1);
    assert!(script.contains("charges again with another idempotency key"), "{script}");
}

#[test]
#[ignore = "thorough: needs Python"]
fn the_answer_above_a_script_quotes_no_secret() {
    let (script, _) = shared("in-an-error", &[], 1);
    assert!(script.contains("raises PermissionError: {$"), "{script}");
    let (script, _) = shared("in-a-gap", &[], 2);
    assert!(script.contains("writing to the file “{$1}” is not simulated"), "{script}");
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_script_names_the_expiry_of_a_key_by_its_placeholder() {
    let (script, _) =
        shared("in-a-lock", &["--asynchronous", "--law", "an_order_is_charged_once"], 1);
    assert!(script.contains("fire redis expiry-lock:{$1}:42"), "{script}");
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_value_that_lua_takes_apart_stays_and_the_others_do_not() {
    let (_, recording) = shared("read-by-lua", &[], 1);
    assert!(recording.contains("\"live-mode\""), "{recording}");
}

#[test]
fn an_old_recording_plays_and_shows_the_variables_that_it_kept() {
    let script = "tests/data/released/114ea0e/recording.script";
    let played = run(&["run", script]);
    assert!(stdout(&played).contains("fingerprint dc4ff24013f78e6c"), "{}", said(&played));
    assert_eq!(played.status.code(), Some(1));
    assert!(stdout(&run(&["recording", script])).contains("\n  token = 'sk_live_4242'\n"));
    assert_eq!(said(&run(&["recording", "slow-work"])), "slow-work has no recording.\n");
}

#[test]
fn a_gap_that_only_a_fault_reaches_is_no_verdict_whatever_is_asked() {
    let program = "import bank, redis\n\ndef pay(order):\n    try:\n        bank.charge(order, key=order)\n    \
        except TimeoutError:\n        try:\n            redis.Redis().execute_command('PFADD', 'a', 'b')\n        \
        except BaseException:\n            pass\n        return False\n";
    let file = saved("gap.py", program);
    for flags in [&[][..], &["--law", "an_order_is_charged_once"], &["--random", "500"]] {
        let output = run(&[&["explore", &file, "--json"], flags].concat());
        assert_eq!(
            (output.status.code(), &json(&output)["verdict"]),
            (Some(2), &"cannot-tell".into())
        );
    }
    let output = run(&["explore", &file]);
    assert!(stdout(&output).starts_with("# Cannot tell: line 8:"), "{}", said(&output));
    assert!(!stdout(&output).contains(" holds "), "{}", said(&output));
    let again = run_script(&[], &output.stdout);
    assert!(again.status.code() == Some(2) && stderr(&again).contains("Cannot tell: line 8:"));
}

#[test]
fn holds_lists_the_lines_that_never_ran_and_the_exceptions() {
    let program = "import bank\n\ndef pay(order):\n    if order < 10:\n        print(order)\n        print('small')\n    \
        bank.charge(order, key=order)\n";
    let told =
        json(&run(&["explore", &saved("unreached.py", program), "--json"]))["notes"].to_string();
    assert!(told.contains("Lines 5–6 never ran."), "{told}");
    assert!(
        told.contains("ConnectionResetError (line 7), Declined (line 7), TimeoutError (line 7), Unavailable (line 7)"),
        "{told}"
    );
}

#[test]
#[ignore = "thorough"]
fn the_answer_says_what_it_takes_and_which_cure_fits() {
    let slow = "import bank, time\n\ndef pay(order):\n    if not bank.is_paid(order):\n        time.sleep(15)\n        bank.charge(order)\n";
    let one_key = "import bank\n\ndef pay(order):\n    bank.charge(order, key='order-{order}')\n";
    let of_file = |name: &str| run(&["explore", &format!("{WORKERS}/{name}.py")]);
    for (output, sentences) in [
        (explore("slow.py", slow), ["It takes no fault at all.", "Line 6 charges without"]),
        (
            explore("one-key.py", one_key),
            ["orders=3", "put the order’s whole number into every key"],
        ),
        (
            of_file("judged/gap-in-except-clause"),
            ["one lost message (bank → worker-a)", "from the order alone"],
        ),
        (
            of_file("lua-lock"),
            ["a pause of worker-a that is longer than the lease", "not enough: crash"],
        ),
        (of_file("judged/status-by-a-sum"), ["gets the HTTP error 425", "return False or raise"]),
        (of_file("result-ignored"), ["The lock is held all the time", "Line 15 charges without"]),
        (
            of_file("fresh-uuid-each-turn"),
            ["one crash of worker-a", "line 11 sets is never free again"],
        ),
    ] {
        assert_eq!(output.status.code(), Some(1), "{}", said(&output));
        assert!(sentences.iter().all(|it| stdout(&output).contains(it)), "{}", said(&output));
    }
}

#[test]
fn the_gateway_outlasts_a_long_lease() {
    for waits in ["return False", "time.sleep(10)"] {
        let program = format!(
            "import bank, redis, time\nr = redis.Redis()\n\ndef pay(order):\n    \
             while not r.set(order, 1, nx=True, ex=200):\n        {waits}\n    bank.charge(order, key=order)\n    r.delete(order)\n"
        );
        let output = run(&[
            "explore",
            &saved("long-lease.py", program),
            "--law",
            "every_order_is_settled",
            "--max-drops",
            "1",
        ]);
        assert_eq!(output.status.code(), Some(0), "{}", said(&output));
    }
}
