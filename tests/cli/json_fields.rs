//! Every field that `--json` prints, in `json_fields.txt`: programs of others read them, so none may go away.

use std::collections::BTreeSet;

use faultline_tiers::{by_tier, is_thorough};
use serde_json::Value;

use crate::common::command::{json, run, run_with_input};

/// Under these, people's own names are the fields: `settings.fencing`.
const BY_NAME: [&str; 6] = ["settings", "set", "numbers", "trials", "argument", "result"];

/// Runs that together fill every field.
const RUNS: [(&[&str], &str); 23] = [
    (&["list"], ""),
    (&["code", "what-redis-forgot"], ""),
    (&["run", "the-lock-that-expired"], ""),
    (&["run", "-"], "run lock/none\nat 0s submit order 42\nask charges\nplay until quiet\n"),
    (&["run", "-"], "run lock/none\nat 0s submit order 42\nplay 3 steps\nresume bank\n"),
    (
        &["run", "-"],
        "run lock/none\nat 0s crash bank\nat 1s pause bank\nplay until quiet\nexpect order 42 charged 1 time\n",
    ),
    (&["explore", "lock/redis", "--max-crashes", "1", "--victim", "bank"], ""),
    (&["explore", "commit/xa", "--faults-end", "--max-drops", "1", "--at-once"], ""),
    (&["explore", "lock/redis", "--set", "fencing=off"], ""),
    (&["explore", "lock/redis", "--asynchronous", "--max-states", "9"], ""),
    (&["explore", "examples/transfer.py"], ""),
    (&["explore", "tests/data/transfers/saga.py"], ""),
    (&["compare", "slow-work", "--set", "watchdog=on"], ""),
    (&["why", "the-lock-that-expired"], ""),
    (&["sweep", "the-lock-that-expired", "--vary", "pause=20s..40s"], ""),
    (
        &["sweep", "the-lock-that-expired", "--vary", "pause=39s..40s", "--vary", "lease=30s..31s"],
        "",
    ),
    (&["experiment", "costs-commit"], ""),
    (&["experiment", "lock-tries", "--seeds", "1..2"], ""),
    (&["rush-hour", "lock/none", "--rate", "1", "--fault", "at 9s pause worker-a 40s"], ""),
    (&["weak-spots", "commit/two-phase"], ""),
    (&["trials", "commit"], ""),
    (
        &["linearizable", "--model", "register", "-"],
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":0,\"type\":\"ok\",\"value\":1}\n",
    ),
    (
        &["linearizable", "--model", "register", "-"],
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n",
    ),
];

fn fields(path: &str, value: &Value, all: &mut BTreeSet<String>) {
    match value {
        Value::Array(items) => {
            items.iter().for_each(|item| fields(&format!("{path}[]"), item, all));
        }
        Value::Object(object) => {
            let last = path.rsplit_once('.').map_or("", |(_, last)| last.trim_end_matches("[]"));
            for (name, value) in object {
                let name = if BY_NAME.contains(&last) { "*" } else { name };
                let path = format!("{path}.{name}");
                fields(&path, value, all);
                all.insert(path);
            }
        }
        _ => {}
    }
}

#[test]
fn no_field_of_json_goes_away() {
    let mut found = BTreeSet::new();
    // Only locks have contended costs, and their trials take long.
    for (arguments, input) in
        RUNS.into_iter().chain(by_tier(None, Some((&["trials", "lock"][..], ""))))
    {
        let arguments = [arguments, &["--json"]].concat();
        let output = if input.is_empty() {
            run(&arguments)
        } else {
            run_with_input(&arguments, input.as_bytes())
        };
        fields(arguments[0], &json(&output), &mut found);
    }
    let known: BTreeSet<String> =
        include_str!("../data/json_fields.txt").lines().map(str::to_owned).collect();
    let gone: Vec<_> = known
        .difference(&found)
        .filter(|field| is_thorough() || !field.contains("contended"))
        .collect();
    assert!(gone.is_empty(), "these fields are gone: {gone:#?}");
    let new: Vec<_> = found.difference(&known).collect();
    assert!(new.is_empty(), "add these to json_fields.txt: {new:#?}");
}
