//! `faultline why` names the mistake and its line: in a protocol, and in the user's own SQL.

use serde_json::{Value, json};

use super::sql::{MYSQL, with_file};
use crate::common::command::{json as json_of, run, run_with_input, stdout};

const TABLES: &str = "CREATE TABLE stock (id INT PRIMARY KEY, n INT NOT NULL, state TEXT NOT NULL);
CREATE TABLE sales (id INT PRIMARY KEY, item INT NOT NULL);
INSERT INTO stock VALUES (1, 1, 'free'), (2, 1, 'free');
-- transaction: buy(me)
";
const CALLS: &str = "\n-- run: buy(1)\n-- run: buy(2)\n";

fn first_mistake(report: &Value) -> &Value {
    &report["accounts"][0]["mistakes"][0]
}

#[test]
fn json_has_the_name_the_setting_and_the_line() {
    let mistake = json_of(&run(&["why", "the-lock-that-expired", "--json"]));
    let [name, setting, line] =
        ["name", "setting", "line"].map(|key| &first_mistake(&mistake)[key]);
    assert_eq!(
        json!([name, setting, line]),
        json!(["stale lock holder", "fencing=off", "bank.charge(order, key=uuid4(),"])
    );
    for (script, kind) in [("in-doubt-for-ever", "limit"), ("double-spend", "mistake")] {
        let report = json_of(&run(&["why", script, "--json"]));
        let found = first_mistake(&report);
        assert_eq!(json!([found["kind"], found["setting"]]), json!([kind, null]));
    }
}

#[test]
fn the_law_that_the_page_explains_comes_first() {
    let report = json_of(&run(&["why", "the-forgotten-promise", "--json"]));
    assert_eq!(report["accounts"][0]["law"], "money_is_conserved");
}

#[test]
fn no_innocent_machine_is_blamed_and_the_deciding_step_is_told() {
    for (file, headline, told) in [
        (
            "verdicts/why-blames-the-holder.script",
            "whose lock has expired",
            "the charge of worker-a",
        ),
        ("verdicts/why-blames-the-retry.script", "The shop does not recognise", "rightly sends"),
        ("verdicts/why-has-no-cause.script", "approved on the cached balance", "is approved too"),
        (
            "reports/old-holder-goes-on.script",
            "after it learns that its lock is gone",
            "worker-a learns",
        ),
        (
            "reports/notified-too-early.script",
            "not yet committed",
            "treats the notification as handled",
        ),
        ("reports/lost-update.sql", "Line 5 reads “c = 100”, and line 6 writes over", "coins 80"),
        (
            "reports/unlock-then-commit.sql",
            "Line 8 releases the lock before the commit",
            "app-a releases its lock",
        ),
    ] {
        let said = stdout(&run(&["why", &format!("tests/data/faults/{file}")]));
        let explanation = said.split("\nWhy “").next().unwrap_or_default();
        assert!(
            explanation.contains(headline) && explanation.contains(told),
            "{file}:\n{explanation}"
        );
    }
}

#[test]
fn sql_gets_its_anomaly_with_the_two_statements() {
    let sold_out = "IF :n < 1 THEN ROLLBACK; RETURN; END IF;";
    let read = "SELECT n INTO :n FROM stock WHERE id = 1;";
    let write_back = "UPDATE stock SET n = :n + 5 WHERE id = 1;";
    let sell = "INSERT INTO sales VALUES (:me, 1);";
    let cases = [
        (format!("BEGIN;\n{read}\n{write_back}\nCOMMIT;"), "lost update", 6, "line 7"),
        (format!("{read}\n{write_back}"), "lost update", 5, "line 6"),
        (
            format!("BEGIN;\n{read}\n{sold_out}\nUPDATE stock SET n = n - 1 WHERE id = 1;\nCOMMIT;"),
            "check-then-act race", 6, "line 8",
        ),
        (
            format!("BEGIN;\nSELECT COUNT(*) INTO :n FROM stock WHERE id = 1 AND state = 'free';\n{sold_out}\nUPDATE stock SET state = 'sold', n = :me WHERE id = 1;\n{sell}\nCOMMIT;"),
            "check-then-act race", 6, "line 8",
        ),
        (
            format!("BEGIN;\nSELECT SUM(n) - 1 INTO :n FROM stock;\n{sold_out}\nUPDATE stock SET n = 0 WHERE id = :me;\nCOMMIT;"),
            "write skew", 6, "line 8",
        ),
        (
            format!("BEGIN;\nSELECT 1 - COUNT(*) INTO :n FROM sales WHERE item = 1;\n{sold_out}\n{sell}\nCOMMIT;"),
            "write skew", 6, "line 8",
        ),
        (
            "INSERT INTO sales SELECT :me, 1 FROM stock WHERE id = 1 AND NOT EXISTS (SELECT 1 FROM sales);".into(),
            "write skew", 5, "in one statement",
        ),
        (
            format!("BEGIN;\n{read}\n{sold_out}\nUPDATE stock SET n = n - 1 WHERE id = 1 AND n > 0;\n{sell}\nCOMMIT;"),
            "unchecked row count", 8, "line 9",
        ),
        (
            format!("BEGIN;\nSELECT pg_advisory_lock(1);\n{read}\n{write_back}\nSELECT pg_advisory_unlock(1);\nCOMMIT;"),
            "unlock before commit", 9, "line 7",
        ),
    ];
    for (nth, (body, name, line, other)) in cases.into_iter().enumerate() {
        let file = [TABLES, &body, CALLS].concat();
        let report = json_of(&with_file("why", &format!("anomaly-{nth}.sql"), file, &["--json"]));
        let mistake = first_mistake(&report);
        assert_eq!(json!([mistake["name"], mistake["line_number"]]), json!([name, line]), "{body}");
        assert!(mistake["sentence"].as_str().is_some_and(|it| it.contains(other)), "{mistake}");
    }
}

#[test]
fn sql_that_is_wrong_in_every_order_is_not_blamed_on_a_race() {
    let body = "BEGIN;\nSELECT n INTO :n FROM stock WHERE id = 1;\nUPDATE stock SET n = n - 1 WHERE id = 1 AND :n < 9;\nCOMMIT;";
    let file =
        [TABLES, body, CALLS, "-- never: oversold\nSELECT id FROM stock WHERE n < 0;\n"].concat();
    let report = json_of(&with_file("why", "always-wrong.sql", file, &["--json"]));
    assert_eq!(report["accounts"][0]["mistakes"], json!([]));
}

#[test]
fn a_write_back_that_mysql_counts_as_no_change_is_still_a_lost_update() {
    let body = "BEGIN;\nSELECT n INTO :n FROM stock WHERE id = 1;\nUPDATE stock SET n = :n - 1 WHERE id = 1;\nINSERT INTO sales VALUES (:me, 1);\nCOMMIT;";
    let arguments = [&MYSQL[..], &["--json"]].concat();
    let report =
        json_of(&with_file("why", "unchanged.sql", [TABLES, body, CALLS].concat(), &arguments));
    assert_eq!(first_mistake(&report)["name"], "lost update");
}

#[test]
fn fixes_come_with_their_diffs_and_verdicts_the_best_first() {
    let output = run(&["why", "double-spend", "--fixes"]);
    assert_eq!(output.status.code(), Some(1));
    let text = stdout(&output);
    assert!(
        text.contains("1. Move the check into the UPDATE [holds]\n") && text.contains("     + "),
        "{text}"
    );
    let report = json_of(&run(&["why", "in-doubt-for-ever", "--fixes", "--json"]));
    let fixes = report["fixes"].as_array().unwrap();
    let standings = Vec::from_iter(fixes.iter().map(|fix| fix["standing"].as_str().unwrap()));
    assert_eq!(standings, ["holds", "conditional", "refuted", "refuted", "refuted"]);
    assert!(fixes[2]["script"].as_str().unwrap().contains("run commit/three-phase"));
    assert!(json_of(&run(&["why", "in-doubt-for-ever", "--json"])).get("fixes").is_none());
}

#[test]
fn two_workers_on_one_order_are_no_harm_to_money_in_explore_either() {
    let text = stdout(&run(&["explore", "lock/optimistic"]));
    assert!(
        text.starts_with("# The money is safe under 1 fault, but “One worker at a time”"),
        "{text}"
    );
}

#[test]
fn the_advice_for_a_run_that_has_not_ended_can_be_followed() {
    let why = |lease: &str, moves: &str| {
        let script = format!(
            "run queue/claimed-jobs\nset lease {lease}\nat 0s submit top-ups\nwhen worker-a takes crash worker-a 5s\n{moves}"
        );
        let output = run_with_input(&["why", "-"], script.as_bytes());
        assert_eq!(output.status.code(), Some(0), "{script}");
        stdout(&output)
    };
    let said = why("86400s", "play 10s");
    assert!(said.contains("Top-up 1 is still open."), "{said}");
    let (_, advice) = said.split_once("use `set lease ").expect(&said);
    let (lease, _) = advice.split_once("` and add the line `play until quiet`").expect(&said);
    assert!(why(lease, "play 10s").contains("To see its end, add the line `play until quiet`."));
    assert!(!why(lease, "play 10s\nplay until quiet").contains("The script stops"));
}
