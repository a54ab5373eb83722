//! `faultline explore wallet.sql`, and the other commands with a file of SQL.

use std::fs;
use std::path::Path;
use std::process::Output;

use serde_json::Value;

use crate::common::command::{json, run, run_script, stderr, stdout};

pub(super) const RECIPES: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/crates/protocols/src/wallet/recipes");
pub(super) const MYSQL: [&str; 4] = ["--set", "engine=mysql", "--set", "isolation=repeatable-read"];

pub(super) fn recipe(name: &str) -> String {
    fs::read_to_string(format!("{RECIPES}/{name}.sql")).unwrap()
}

/// Saves SQL under a name that no other test uses, and gives the file to a command.
pub(super) fn with_file(command: &str, name: &str, sql: impl AsRef<[u8]>, more: &[&str]) -> Output {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, sql).unwrap();
    run(&[&[command, path.to_str().unwrap()], more].concat())
}

pub(super) fn cells(output: &Output) -> Vec<Value> {
    json(output)["cells"].as_array().expect("a grid").clone()
}

pub(super) fn verdicts(output: &Output) -> Vec<String> {
    cells(output).iter().map(|cell| cell["verdict"].as_str().unwrap().to_owned()).collect()
}

#[test]
#[ignore = "thorough"]
fn every_cell_has_the_verdict_of_the_real_servers_and_a_run_that_shows_it() {
    let truth = include_str!("../data/sql/truth.tsv").lines().skip(1);
    let truth: Vec<Vec<&str>> = truth.map(|line| line.split('\t').collect()).collect();
    assert_eq!(truth.len(), 60);
    for rows in truth.chunk_by(|one, next| one[0] == next[0]) {
        let output = run(&["explore", &format!("{RECIPES}/{}.sql", rows[0][0]), "--json"]);
        let is_safe = rows.iter().all(|row| row[4].starts_with("safe"));
        assert_eq!(output.status.code(), Some(i32::from(!is_safe)), "{}", rows[0][0]);
        for (row, cell) in rows.iter().zip(cells(&output)) {
            assert_eq!([&cell["engine"], &cell["isolation"]], [row[1], row[3]]);
            // The recording does not tell a duplicate key from a call that gives up by itself.
            let ours = match cell["verdict"].as_str().unwrap() {
                "broken" => cell["never"][0].as_str().unwrap(),
                "safe_error" => "safe",
                verdict => verdict,
            };
            assert_eq!(ours, row[4], "{row:?}");
            let played = run_script(&[], cell["script"].as_str().unwrap().as_bytes());
            let code = i32::from(cell["verdict"] == "broken");
            assert_eq!(played.status.code(), Some(code), "{row:?}\n{}", stdout(&played));
        }
    }
}

#[test]
fn one_cell_prints_a_run_that_plays_as_it_is() {
    let found = with_file("explore", "cell.sql", recipe("check-then-debit"), &MYSQL);
    assert_eq!(found.status.code(), Some(1));
    let played = run_script(&[], &found.stdout);
    assert_eq!(played.status.code(), Some(1));
    assert!(stdout(&played).contains("no_never_query_finds_a_row"), "{}", stdout(&played));
}

#[test]
fn a_lost_reply_to_commit_pays_twice_unless_the_request_has_a_key() {
    let sql = |key: &str| {
        format!(
            "CREATE TABLE payouts (id SERIAL PRIMARY KEY, request INT {key});
            -- transaction: pay(request)
            INSERT INTO payouts (request) VALUES (:request);
            -- run: pay(1)
            -- run: pay(2)
            -- never: paid_twice
            SELECT request FROM payouts GROUP BY request HAVING COUNT(*) > 1;"
        )
    };
    let cell = ["--set", "engine=postgres", "--set", "isolation=read-committed", "--json"];
    let with_a_fault = [&cell[..], &["--faults", "1"]].concat();
    assert_eq!(verdicts(&with_file("explore", "again.sql", sql(""), &cell)), ["safe"]);
    let found = cells(&with_file("explore", "again.sql", sql(""), &with_a_fault));
    assert_eq!((&found[0]["never"][0], &found[0]["faults"]), (&"paid_twice".into(), &1.into()));
    let cured = with_file("explore", "again.sql", sql("UNIQUE"), &with_a_fault);
    assert_eq!(cured.status.code(), Some(0), "{}", stdout(&cured));
}

#[test]
fn a_lease_that_runs_out_overdraws_what_is_safe_without_faults() {
    let sql = recipe("unlock-after-commit");
    assert_eq!(with_file("explore", "lease.sql", &sql, &MYSQL).status.code(), Some(0));
    let faults = [&MYSQL[..], &["--faults", "1"]].concat();
    assert_eq!(with_file("explore", "lease.sql", &sql, &faults).status.code(), Some(1));
}

#[test]
fn what_is_not_simulated_is_refused_with_its_line_by_every_command() {
    let sql = recipe("guarded-update").replace("COMMIT;", "LOCK TABLES accounts WRITE;\nCOMMIT;");
    for command in ["explore", "run", "why"] {
        let output = with_file(command, "refused.sql", &sql, &[]);
        let said = stdout(&output) + &stderr(&output);
        assert_eq!(output.status.code(), Some(2), "{command}: {said}");
        assert!(said.contains("Line 12") && said.contains("LOCK"), "{command}: {said}");
    }
}

#[test]
fn sql_that_never_writes_is_not_called_safe() {
    let sql = recipe("guarded-update").replace(", 80)", ", 800)").replace(", 70)", ", 700)");
    let output = with_file("explore", "idle.sql", sql, &["--json"]);
    assert_eq!((output.status.code(), verdicts(&output)), (Some(2), vec!["cannot_tell".into(); 6]));
}

#[test]
fn a_search_that_reaches_its_limit_is_not_called_safe() {
    let output = with_file("explore", "limit.sql", recipe("for-update"), &["--max-states", "3"]);
    assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
}

#[test]
#[ignore = "thorough"]
fn files_as_editors_and_blogs_give_them_have_the_grid_of_the_clean_one() {
    let clean = recipe("check-then-debit");
    let utf_16 = format!("\u{feff}{clean}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let forms: [(&str, Vec<u8>); 5] = [
        ("windows.sql", format!("\u{feff}{}", clean.replace('\n', "\r\n")).into()),
        ("utf-16.sql", utf_16),
        ("CAPITALS.SQL", clean.to_uppercase().into()),
        ("fenced.sql", format!("```sql\n{clean}```\n").into()),
        ("blog.sql", clean.replace(' ', "\u{a0}").into()),
    ];
    let expected = verdicts(&with_file("explore", "clean.sql", &clean, &["--json"]));
    for (name, bytes) in forms {
        let output = with_file("explore", name, bytes, &["--json"]);
        assert_eq!(output.status.code(), Some(1), "{name}: {}{}", stdout(&output), stderr(&output));
        assert_eq!(verdicts(&output), expected, "{name}");
    }
}

#[test]
fn a_mistake_that_would_make_anything_safe_is_named() {
    for (nth, (right, wrong, said)) in [
        ("-- run: withdraw(2", "-- run 2: withdraw(2", "Write `-- run: withdraw(2, 70)`"),
        ("-- run: withdraw(2", "-- rnu: withdraw(2", "looks like a call"),
        ("-- run: withdraw(2", "-- withdraw(2", "looks like a call"),
        ("-- run: withdraw(2, 70)", "", "A race takes two calls"),
        ("balance < 0", "balance = NULL", "Write IS NULL"),
        ("BEGIN;", "BEGIN", "needs a `;`"),
    ]
    .into_iter()
    .enumerate()
    {
        let sql = recipe("check-then-debit").replace(right, wrong);
        let output = with_file("explore", &format!("mistake-{nth}.sql"), sql, &[]);
        let all = stdout(&output) + &stderr(&output);
        assert!(output.status.code() == Some(2) && all.contains(said), "{wrong}: {all}");
    }
    let idle = recipe("check-then-debit").replace(", 70)", ", 700)");
    let said = stdout(&with_file("explore", "one-idle.sql", idle, &[]));
    assert!(said.contains("Call 2 never changes a row"), "{said}");
}

#[test]
fn why_blames_the_read_that_came_before_the_other_commit() {
    let said = stdout(&with_file("why", "why.sql", recipe("check-then-debit"), &[]));
    let lines: Vec<&str> = said.lines().collect();
    let races: Vec<_> = lines.windows(2).filter(|it| it[1].contains("Had it come after")).collect();
    assert!(matches!(races[..], [only] if only[0].contains("SELECT balance")), "{said}");
}

#[test]
fn a_payment_whose_commit_went_unheard_is_not_called_declined() {
    let script = "run wallet/guarded-update
        at 0s submit payment 1
        when database commits drop database -> app-a
        play until quiet
        expect balance alice 20.00
        expect app-a gives-up
        expect app-a declines 0 times";
    let output = run_script(&[], script.as_bytes());
    assert_eq!(output.status.code(), Some(0), "{}{}", stdout(&output), stderr(&output));
}
