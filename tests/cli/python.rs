//! Programs that were written to get a wrong verdict: in our interpreter, in CPython, past the limits, and as pasted.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use crate::common::command::{json, run, run_script, run_with_input, stderr, stdout};

const WORKERS: &str = "tests/data/workers";

fn files_in(folder: &str) -> Vec<String> {
    let files = fs::read_dir(Path::new(WORKERS).join(folder)).expect("a folder of programs");
    let mut files: Vec<String> =
        files.flatten().map(|it| it.path().display().to_string()).collect();
    files.sort();
    files
}

/// Reads `# Exit 1: …` in a program's first line.
fn right_exit(file: &str) -> Option<i32> {
    fs::read_to_string(file).ok()?.strip_prefix("# Exit ")?[..1].parse().ok()
}

/// Returns the Python with redis, requests, httpx and stripe, which `make test` installs.
fn real_python() -> Option<String> {
    let python = std::env::var("FAULTLINE_PYTHON").ok();
    assert!(python.is_some() || std::env::var_os("CI").is_none(), "FAULTLINE_PYTHON is not set");
    python
}

fn said(output: &Output) -> String {
    stdout(output) + &stderr(output)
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
fn our_interpreter_judges_every_hard_program_rightly() {
    for file in files_in("judged") {
        let output = run(&["explore", &file]);
        assert_eq!(output.status.code(), right_exit(&file), "{file}: {}", said(&output));
        if right_exit(&file) == Some(1) {
            assert_eq!(run_script(&[], &output.stdout).status.code(), Some(1), "{file}");
        }
    }
}

/// Commit 5543016 judges each of them rightly.
#[test]
fn everyday_programs_keep_their_verdict() {
    let is_wrong = |file: &String| run(&["explore", file]).status.code() != right_exit(file);
    assert_eq!(files_in("everyday").into_iter().filter(is_wrong).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn an_answer_names_the_settings_that_it_has_tried_or_trusts() {
    for (name, sentences) in [
        ("gateway-by-a-setting", &["It was also searched with GATEWAY=sdk."][..]),
        ("charge-behind-a-setting", &["It fails with LEGACY=1.", "Cannot tell: line 8"]),
        ("key-by-a-setting", &["workers with different values of this setting"]),
        ("merchant-from-the-environment", &["It must be the same in every worker"]),
    ] {
        let said = said(&run(&["explore", &format!("{WORKERS}/judged/{name}.py")]));
        assert!(sentences.iter().all(|it| said.contains(it)), "{said}");
    }
}

#[test]
fn the_endurance_run_names_the_order_and_the_day_that_fail() {
    let said = said(&run(&["explore", &format!("{WORKERS}/judged/licence-of-thirty-days.py")]));
    let parts =
        ["Cannot tell: line 12", "order 73031", "2027-02-28", "AssertionError: the trial is over"];
    assert!(parts.iter().all(|it| said.contains(it)), "{said}");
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
fn a_search_that_tries_no_other_environment_cannot_tell() {
    let program = "import bank, os\n\ndef pay(order):\n    bank.charge(order, key=None if os.getenv('OLD') else order)\n";
    let file = saved("switch-in-a-line.py", program);
    let output = run(&["explore", &file, "--asynchronous", "--max-drops", "1"]);
    assert_eq!(output.status.code(), Some(2), "{}", said(&output));
}

#[test]
fn a_program_that_fails_without_faults_is_told_why() {
    for (body, why) in [
        ("return", "Does pay(order) charge the order?"),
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
fn a_refusal_is_told_as_one() {
    let said = said(&run(&["explore", &format!("{WORKERS}/judged/conflict-taken-for-paid.py")]));
    assert!(said.contains("It takes a refusal with HTTP 409"), "{said}");
}

#[test]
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
fn safe_comes_without_the_script_of_a_blocking_crash() {
    let file = format!("{WORKERS}/judged/fence-for-all-orders.py");
    let said = said(&run(&["explore", &file]));
    assert!(
        said.contains("1 crash of redis blocks") && !said.contains("run lock/python"),
        "{said}"
    );
}

#[test]
fn cpython_judges_them_alike_and_runs_what_ours_refuses() {
    let Some(python) = real_python() else { return };
    for file in files_in("real") {
        let output = run(&["explore", &file]);
        assert!(
            output.status.code() == Some(2) && said(&output).contains("Cannot tell: line"),
            "{file}: {}",
            said(&output)
        );
    }
    for file in [files_in("judged"), files_in("real")].concat() {
        let output = run(&["explore", &file, "--python", &python]);
        assert_eq!(output.status.code(), right_exit(&file), "{file}: {}", said(&output));
    }
}

#[test]
fn what_cpython_finds_plays_and_is_explained_without_it() {
    let Some(python) = real_python() else { return };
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
    let told = stdout(&explore("unreached.py", program));
    assert!(told.contains("never ran, so nothing is known of them: 5–6."), "{told}");
    assert!(
        told.contains("ConnectionResetError (line 7), Declined (line 7), TimeoutError (line 7), Unavailable (line 7)"),
        "{told}"
    );
}

#[test]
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

#[test]
fn a_program_past_a_limit_ends_with_its_line() {
    for file in files_in("limits") {
        let output = run(&["run", &file]);
        let names_line =
            output.status.code() == Some(2) && stderr(&output).contains("Cannot tell: line ");
        // It is large only if its shared parts are counted again and again.
        let runs = file.ends_with("shared-tuples.py") || file.ends_with("across-a-call.py");
        assert!(names_line || runs && output.status.success(), "{file}: {}", stderr(&output));
    }
}

#[test]
fn pasted_code_runs_like_the_clean_file() {
    for file in files_in("pasted") {
        let name = file
            .rsplit(['/', '\\'])
            .next()
            .and_then(|it| it.strip_suffix(".txt"))
            .expect("NAME.txt");
        let output = run(&["run", &saved(name, fs::read(&file).expect("a file"))]);
        let is_script = name.ends_with(".script");
        assert_eq!(output.status.code(), Some(i32::from(is_script)), "{name}: {}", stderr(&output));
        assert!(stdout(&output).contains("! charges order 42"), "{name}");
    }
}
