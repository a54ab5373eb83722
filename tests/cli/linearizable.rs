//! `faultline linearizable`: verdicts, exit codes, JSON, and messages.

use std::process::Output;

use serde_json::{Value, json as value};

use crate::common::command::{json, run, run_with_input, stderr, stdout};

/// Judges a history that comes on standard input.
fn judge(model: &str, options: &[&str], history: impl AsRef<[u8]>) -> Output {
    let arguments = [&["linearizable", "--model", model, "-"], options].concat();
    run_with_input(&arguments, history.as_ref())
}

/// One event a line: `process type f value`, and a key if there is a fifth word.
fn history(events: &[&str]) -> String {
    let line = |event: &&str| {
        let words: Vec<&str> = event.split(' ').collect();
        let key = words.get(4).map_or_else(String::new, |key| format!(r#","key":"{key}""#));
        let [process, kind, f, value] = words[..4] else { panic!("four words in {event}") };
        format!(r#"{{"process":{process},"type":"{kind}","f":"{f}","value":{value}{key}}}"#) + "\n"
    };
    events.iter().map(line).collect()
}

/// A value is read after a newer one was written.
const STALE_READ: [&str; 6] = [
    "0 invoke write 1",
    "0 ok write 1",
    "1 invoke write 2",
    "1 ok write 2",
    "2 invoke read null",
    "2 ok read 1",
];

#[test]
fn what_fits_exits_with_0() {
    let fresh = history(&[&STALE_READ[..5], &["2 ok read 2"]].concat());
    let output = judge("register", &[], &fresh);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text =
        "register, 3 operations (0 failed, 0 unfinished), checked in 1 part\n\nlinearizable\n";
    assert_eq!(stdout(&output), text);
    let report = json(&judge("register", &["--json"], fresh));
    assert_eq!(report["model"], "register");
    assert_eq!(report["verdict"], "linearizable");
    assert_eq!(report["operations"], 3);
    assert_eq!(report["prefix"], 6);
    assert_eq!(report["cannot_place"], Value::Null);
    assert_eq!(report["order"], value!([1, 3, 5]));
}

#[test]
fn what_does_not_fit_exits_with_1_and_is_named() {
    let stale = history(&STALE_READ);
    let output = judge("register", &[], &stale);
    assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
    let text = stdout(&output);
    assert!(
        text.contains("not linearizable\n  longest linearizable prefix: up to line 5"),
        "{text}"
    );
    let named = "cannot be placed: process 2: read -> 1, invoked in line 5, ok in line 6";
    assert!(text.contains(named), "{text}");
    let report = json(&judge("register", &["--json"], stale));
    assert_eq!(report["verdict"], "not-linearizable");
    assert_eq!(report["prefix"], 5);
    let operation = value!({
        "process": 2, "f": "read", "key": null, "argument": null, "result": 1, "invoked": 5,
        "completed": 6
    });
    assert_eq!(report["cannot_place"], operation);
    assert_eq!(report["order"], value!([1, 3]));
}

/// For each model a history that is not linearizable, and the line of the operation that cannot be placed.
#[test]
fn every_model_knows_its_classic_mistake() {
    let lost_update =
        ["0 invoke cas [null,1]", "1 invoke cas [null,2]", "0 ok cas null", "1 ok cas null"];
    let lost_append = [
        r#"0 invoke append "a""#,
        r#"0 ok append null"#,
        r#"1 invoke append """#,
        "1 ok append null",
        "0 invoke get null",
        r#"0 ok get """#,
    ];
    let two_holders = [
        "0 invoke acquire null",
        "0 ok acquire null",
        "1 invoke acquire null",
        "1 ok acquire null",
    ];
    let token_back = [
        "0 invoke acquire null",
        "0 ok acquire 34",
        "0 invoke release 34",
        "0 ok release null",
        "1 invoke acquire null",
        "1 ok acquire 33",
    ];
    let late_release = [
        "0 invoke acquire null",
        "0 ok acquire 33",
        "1 invoke release null",
        "1 ok release null",
        "1 invoke acquire null",
        "1 ok acquire 34",
        "0 invoke release 33",
        "0 ok release null",
    ];
    let taken_twice = [
        "0 invoke enqueue 1",
        "0 ok enqueue 1",
        "0 invoke dequeue null",
        "1 invoke dequeue null",
        "0 ok dequeue 1",
        "1 ok dequeue 1",
    ];
    let out_of_order = [
        "0 invoke enqueue 1",
        "0 ok enqueue 1",
        "0 invoke enqueue 2",
        "0 ok enqueue 2",
        "0 invoke dequeue null",
        "0 ok dequeue 2",
    ];
    let overdrawn = [
        "0 invoke deposit 10",
        "0 ok deposit null",
        "1 invoke withdraw 7",
        "0 invoke withdraw 7",
        "0 ok withdraw null",
        "1 ok withdraw null",
    ];
    for (model, events, line) in [
        ("cas-register", &lost_update[..], 2),
        ("kv", &lost_append, 5),
        ("mutex", &two_holders, 3),
        ("fenced-lock", &token_back, 5),
        ("fenced-lock", &late_release, 7),
        ("fifo-queue", &taken_twice, 4),
        ("fifo-queue", &out_of_order, 5),
        ("account", &overdrawn, 3),
    ] {
        let output = judge(model, &["--json"], history(events));
        assert_eq!(output.status.code(), Some(1), "{model} {events:?} {}", stderr(&output));
        assert_eq!(json(&output)["cannot_place"]["invoked"], line, "{model} {events:?}");
    }
}

#[test]
fn what_failed_did_not_happen_and_what_is_open_may_have() {
    let seen = |kind: &str| {
        let write = format!("0 {kind} write 1");
        let events = ["0 invoke write 1", &write, "1 invoke read null", "1 ok read 1"];
        judge("register", &[], history(&events)).status.code()
    };
    assert_eq!(seen("fail"), Some(1));
    assert_eq!(seen("info"), Some(0));
    let unseen = ["0 invoke write 1", "1 invoke read null", "1 ok read null"];
    assert_eq!(judge("register", &[], history(&unseen)).status.code(), Some(0));
}

#[test]
fn numbers_are_compared_by_what_they_say() {
    for (written, seen, code) in [
        ("1", "1.0", 0),
        ("100", "1e2", 0),
        ("0", "-0", 0),
        ("[1,{\"a\":-2,\"b\":3}]", "[1.0,{\"b\":3,\"a\":-2.0}]", 0),
        ("1", "\"1\"", 1),
        ("9007199254740992", "9007199254740993", 1),
        // A float would hold both as one.
        ("100000000000000000001", "100000000000000000002", 2),
    ] {
        let (write, ok) = (format!("0 invoke write {written}"), format!("0 ok write {written}"));
        let read = format!("1 ok read {seen}");
        let output = judge("register", &[], history(&[&write, &ok, "1 invoke read null", &read]));
        assert_eq!(output.status.code(), Some(code), "{written} {seen}: {}", stderr(&output));
    }
    let output = judge("account", &[], history(&["0 invoke deposit 1.0", "0 ok deposit null"]));
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
}

/// An ok with the result false is probably a failure. Some logs repeat the argument as the result.
#[test]
fn a_false_result_is_refused_where_it_may_mean_a_failure() {
    for (model, f, argument, result, code) in [
        ("cas-register", "cas", "[null,2]", "false", 2),
        ("register", "write", "1", "false", 2),
        ("register", "write", "false", "false", 0),
        ("kv", "append", "\"a\"", "false", 2),
        ("mutex", "acquire", "null", "false", 2),
        ("fenced-lock", "acquire", "null", "false", 2),
        ("account", "withdraw", "0", "false", 2),
        ("fifo-queue", "enqueue", "false", "false", 0),
        ("cas-register", "cas", "[null,2]", "[null,2]", 0),
        ("cas-register", "cas", "[null,2]", "null", 0),
        ("cas-register", "cas", "[null,2]", "true", 0),
        ("mutex", "acquire", "null", "\"granted\"", 0),
        ("register", "read", "null", "false", 1),
    ] {
        let (invoke, ok) = (format!("0 invoke {f} {argument}"), format!("0 ok {f} {result}"));
        let output = judge(model, &[], history(&[&invoke, &ok]));
        assert_eq!(output.status.code(), Some(code), "{model} {f} {result}: {}", stderr(&output));
        if code == 2 {
            let message = stderr(&output);
            assert!(message.contains("line 2: ") && message.contains("fail\""), "{message}");
        }
    }
}

/// Cut off at the prefix, the history is linearizable; with one line more it is not.
#[test]
fn the_prefix_is_the_longest_that_is_linearizable() {
    let by_a_completion = [
        "0 invoke write 1",
        "1 invoke read null",
        "0 ok write 1",
        "2 invoke read null",
        "2 ok read 2",
        "3 invoke write 2",
        "3 ok write 2",
        "1 ok read null",
    ];
    let by_a_failure = [
        "0 invoke cas [null,1]",
        "1 invoke write 1",
        "2 invoke read null",
        "2 ok read 1",
        "0 fail cas [null,1]",
        "1 fail write 1",
    ];
    // The read of 2 is wrong at once; that of 1 when the last operation failed that can have written it.
    for (events, prefix, read) in [(&by_a_completion[..], 4, 4), (&by_a_failure, 5, 3)] {
        let report = json(&judge("cas-register", &["--json"], history(events)));
        assert_eq!(
            (&report["verdict"], &report["prefix"]),
            (&"not-linearizable".into(), &prefix.into())
        );
        assert_eq!(report["cannot_place"]["invoked"], read);
        for (lines, code) in [(prefix, 0), (prefix + 1, 1)] {
            let cut = judge("cas-register", &[], history(&events[..lines]));
            assert_eq!(cut.status.code(), Some(code), "{lines} lines: {}", stdout(&cut));
        }
    }
    let text = stdout(&judge("cas-register", &[], history(&by_a_failure)));
    assert!(text.contains("since another operation failed in line 6"), "{text}");
}

#[test]
fn the_example_in_the_help_is_linearizable() {
    let text = stdout(&run(&["linearizable", "--help"]));
    let example = text.lines().map(str::trim).filter(|line| line.starts_with('{'));
    let example: String = example.map(|line| format!("{line}\n")).collect();
    let report = json(&judge("cas-register", &["--json"], &example));
    assert_eq!((&report["verdict"], &report["operations"]), (&"linearizable".into(), &3.into()));
}

#[test]
fn every_key_is_an_object_of_its_own() {
    let events = [
        "0 invoke write 1 a",
        "1 invoke read null b",
        "0 ok write 1 a",
        "1 ok read null b",
        "1 invoke read null a",
        "1 ok read null a",
    ];
    assert_eq!(json(&judge("register", &["--json"], history(&events[..4])))["partitions"], 2);
    let report = json(&judge("register", &["--json"], history(&events)));
    assert_eq!(report["cannot_place"]["key"], "a");
}

#[test]
fn faults_blank_lines_and_other_fields_are_ignored() {
    let events = concat!(
        "\u{feff}{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"start\"}\r\n\n",
        "{\"process\":\":nemesis\",\"type\":\"info\",\"f\":\":start\"}\n",
        "{\"process\":\"one\",\"type\":\"invoke\",\"f\":\"get\",\"time\":1.5,\"index\":0}\r\n",
        "{\"process\":\"one\",\"type\":\"ok\",\"value\":null}\r\n",
    );
    let output = judge("kv", &[], events);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
}

#[test]
fn words_are_read_in_any_spelling_and_lines_with_any_end() {
    let stale = history(&STALE_READ).replace("invoke", ":invoke").replace("write", "Write ");
    for end in ["\n", "\r\n", "\r"] {
        let report = json(&judge("register", &["--json"], stale.replace('\n', end)));
        assert_eq!(
            (&report["verdict"], &report["prefix"]),
            (&value!("not-linearizable"), &value!(5))
        );
    }
}

#[test]
fn a_history_without_operations_has_no_verdict() {
    let fault = "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"start\"}\n";
    for history in ["", "\n\n", fault] {
        let output = judge("kv", &[], history);
        assert_eq!(output.status.code(), Some(2), "{history:?}");
        assert!(stderr(&output).contains("nothing to judge"), "{}", stderr(&output));
    }
}

/// Jepsen's `independent` writes `[key, value]`.
#[test]
fn keys_in_values_are_judged_one_by_one() {
    for (model, events) in [
        (
            "register",
            &[
                r#"0 invoke write ["a",1]"#,
                r#"0 ok write ["a",1]"#,
                r#"0 invoke write ["b",2]"#,
                r#"0 ok write ["b",2]"#,
                r#"1 invoke read ["a",null]"#,
                r#"1 ok read ["a",1]"#,
            ][..],
        ),
        (
            "cas-register",
            &[
                r#"0 invoke cas ["a",[null,1]]"#,
                r#"0 ok cas ["a",[null,1]]"#,
                r#"0 invoke cas ["b",[null,2]]"#,
                r#"0 ok cas ["b",[null,2]]"#,
                r#"1 invoke read ["b",null]"#,
                r#"1 ok read ["b",2]"#,
            ],
        ),
        (
            "kv",
            &[
                r#"0 invoke put ["a","x"]"#,
                "0 ok put null",
                r#"1 invoke get ["b",null]"#,
                r#"1 ok get ["b",""]"#,
            ],
        ),
        (
            "mutex",
            &[
                "0 invoke acquire [1,null]",
                "0 ok acquire [1,null]",
                "1 invoke acquire [2,null]",
                "1 ok acquire [2,null]",
            ],
        ),
        (
            "fenced-lock",
            &[
                "0 invoke acquire [1,null]",
                "0 ok acquire [1,7]",
                "1 invoke acquire [2,null]",
                "1 ok acquire [2,7]",
            ],
        ),
        (
            "fifo-queue",
            &[
                "0 invoke enqueue [1,5]",
                "0 ok enqueue null",
                "1 invoke dequeue [2,null]",
                "1 ok dequeue [2,null]",
            ],
        ),
        (
            "account",
            &[
                "0 invoke deposit [1,5]",
                "0 ok deposit null",
                "1 invoke balance [2,null]",
                "1 ok balance [2,0]",
            ],
        ),
    ] {
        let output = judge(model, &["--json"], history(events));
        assert_eq!(
            output.status.code(),
            Some(0),
            "{model}: {}{}",
            stdout(&output),
            stderr(&output)
        );
        let report = json(&output);
        assert_eq!(
            (&report["partitions"], &report["pairs"]),
            (&value!(2), &value!("keys")),
            "{model}"
        );
    }
}

/// A register can hold a pair: only a read's own value tells.
#[test]
fn pairs_that_may_be_values_are_read_as_such_and_the_answer_says_so() {
    let events =
        ["0 invoke write [1,2]", "0 ok write null", "1 invoke read null", "1 ok read [1,2]"];
    let output = judge("register", &[], history(&events));
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    assert!(stdout(&output).contains("pairs read as values of one object"), "{}", stdout(&output));
    let swaps = ["0 invoke cas [null,1]", "0 ok cas null"];
    assert_eq!(json(&judge("cas-register", &["--json"], history(&swaps)))["pairs"], Value::Null);
}

#[test]
fn a_history_that_cannot_be_read_exits_with_2_and_says_where() {
    let invoke = r#"{"process":0,"type":"invoke","f":"read"}"#;
    let info = r#"{"process":0,"type":"info"}"#;
    for (model, lines, message) in [
        ("register", "{\n", "line 1: column 1: it is no JSON"),
        ("register", "\n[1]", "line 2: it is no JSON object"),
        ("register", r#"{"type":"invoke","f":"read"}"#, "line 1: it has no 'process'"),
        ("register", r#"{"process":0,"f":"read"}"#, "write invoke, ok, fail or info"),
        ("register", r#"{"process":0,"type":"done"}"#, "there is no type 'done'"),
        (
            "register",
            r#"{"process":[],"type":"ok"}"#,
            "'process' is []; write a number or a string",
        ),
        ("register", r#"{"process":0,"type":"invoke","f":"writ"}"#, "did you mean 'write'?"),
        (
            "register",
            r#"{"process":0,"type":"invoke","f":"cas","value":[1,2]}"#,
            "it has read, write",
        ),
        ("register", r#"{"process":0,"type":"ok"}"#, "process 0 has nothing to complete"),
        (
            "register",
            &format!("{invoke}\n{invoke}"),
            "line 2: process 0 invokes an operation, but that of line 1 has not ended",
        ),
        (
            "register",
            &format!("{invoke}\n{info}\n{invoke}"),
            "line 3: process 0 invokes an operation after the 'info' of line 2",
        ),
        (
            "register",
            &format!("{invoke}\n{}", r#"{"process":0,"type":"ok","f":"write"}"#),
            "its 'f' is \"write\" and not \"read\"",
        ),
        (
            "register",
            &format!("{invoke}\n{}", r#"{"process":0,"type":"ok","key":"a"}"#),
            "its 'key' is \"a\" and not null",
        ),
        (
            "cas-register",
            r#"{"process":0,"type":"invoke","f":"cas","value":1}"#,
            "the value of cas's invoke is 1; it should be [old, new]",
        ),
        ("kv", r#"{"process":0,"type":"invoke","f":"put","value":1}"#, "it should be a string"),
        ("fifo-queue", r#"{"process":0,"type":"invoke","f":"enqueue"}"#, "anything but null"),
        (
            "account",
            r#"{"process":0,"type":"invoke","f":"deposit","value":-1}"#,
            "a whole number from 0",
        ),
        (
            "fenced-lock",
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"acquire\"}\n{\"process\":0,\"type\":\"ok\"}",
            "it should be the token",
        ),
    ] {
        let output = judge(model, &[], lines);
        assert_eq!(output.status.code(), Some(2), "{message}");
        assert!(stderr(&output).contains(message), "{message} in {}", stderr(&output));
        assert_eq!(stdout(&output), "");
    }
    let output = judge("register", &[], b"\n\xff\xfe\n");
    assert!(stderr(&output).contains("Line 2 is not UTF-8"), "{}", stderr(&output));
    assert_eq!(judge("registr", &[], "").status.code(), Some(2));
    let missing = run(&["linearizable", "--model", "kv", "no-such-file"]);
    assert_eq!(missing.status.code(), Some(2));
    assert!(stderr(&missing).contains("cannot read 'no-such-file'"), "{}", stderr(&missing));
}

#[test]
fn a_message_shows_only_the_beginning_of_a_long_value() {
    let event = format!(r#"{{"process":0,"type":"{}"}}"#, "x".repeat(100_000));
    let message = stderr(&judge("register", &[], &event));
    assert!(message.contains('…') && message.len() < 400, "{message:.400}");
}

/// So many deposits at once that nobody can try all their sums, and a balance that is none of them.
#[test]
fn a_search_that_takes_too_long_is_given_up_and_exits_with_3() {
    let deposits: Vec<u64> = (0..40).map(|number| 900 + number * number % 97).collect();
    let begin = deposits.iter().enumerate().map(|(at, sum)| format!("{at} invoke deposit {sum}"));
    let mut events: Vec<String> = begin.collect();
    let seen: u64 = deposits.iter().step_by(2).sum();
    for balance in [seen, seen + 1] {
        events.extend(["99 invoke balance null".into(), format!("99 ok balance {balance}")]);
    }
    events.extend((0..deposits.len()).map(|at| format!("{at} ok deposit null")));
    let events: Vec<&str> = events.iter().map(String::as_str).collect();
    let output = judge("account", &["--seconds", "1", "--json"], history(&events));
    assert_eq!(output.status.code(), Some(3), "{}", stderr(&output));
    let report = json(&output);
    assert_eq!((&report["verdict"], &report["prefix"]), (&"unfinished".into(), &Value::Null));
}
