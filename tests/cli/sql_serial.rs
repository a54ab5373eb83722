//! SQL without a rule: can the calls give a result that no serial order gives?

use std::fs;

use serde_json::Value;

use super::sql::{MYSQL, RECIPES, cells, verdicts, with_file};
use crate::common::command::{json, run_script, stderr, stdout};

const LOST_UPDATE: &str = include_str!("../data/sql/transcripts/lost-update.sql");
const NEVER_TYPO: &str = include_str!("../data/sql/serial/never-typo.sql");
const VERSION_CHECK: &str = include_str!("../data/sql/serial/version-check.sql");
const TRANSFER: &str = include_str!("../data/sql/serial/transfer.sql");

const LAST_ITEM: &str = "CREATE TABLE items (id INT PRIMARY KEY, stock INT);
    INSERT INTO items VALUES (1, 1);
    -- transaction: buy()
    BEGIN;
    SELECT stock INTO :stock FROM items WHERE id = 1;
    IF :stock > 0 THEN UPDATE items SET stock = :stock - 1 WHERE id = 1; END IF;
    COMMIT;\n";

fn without_never(sql: &str) -> &str {
    sql.split("-- never:").next().unwrap()
}

/// Draws the grid: PostgreSQL's three levels, then MySQL's. `!` is a result that no serial order gives.
fn anomalies(name: &str, sql: &str) -> String {
    let output = with_file("explore", &format!("serial-{name}.sql"), sql, &["--json"]);
    assert!(matches!(output.status.code(), Some(0 | 1)), "{}{}", stdout(&output), stderr(&output));
    let sign = |cell: &Value| if cell["anomaly"].is_null() { '.' } else { '!' };
    let signs: String = cells(&output).iter().map(sign).collect();
    format!("{} {}", &signs[..3], &signs[3..])
}

#[test]
fn where_the_rules_decide_alone_what_they_miss_stands_beside_the_verdict() {
    for (sql, code, label, names) in [
        (LOST_UPDATE, 0, "rule holds, not serializable", ["holds", "safe"]),
        (NEVER_TYPO, 2, "rows that “overdraft” does not select", ["not_tested"; 2]),
    ] {
        assert_eq!(anomalies("missed", sql), "!.. !!.");
        let explore = |more: &[&str]| {
            with_file(
                "explore",
                "serial-missed.sql",
                sql,
                &[&MYSQL[..], &["--set=serial-check=auto"], more].concat(),
            )
        };
        let (text, report) = (explore(&[]), json(&explore(&["--json"])));
        assert_eq!(text.status.code(), Some(code));
        assert!(stdout(&text).contains(label), "{}", stdout(&text));
        assert!(!stdout(&text).contains("Safe"));
        let cell = &report["cells"][0];
        assert_eq!([&report["verdict"], &cell["verdict"]], names);
        let played = run_script(&[], cell["anomaly"]["script"].as_str().unwrap().as_bytes());
        assert!(stdout(&played).contains(cell["anomaly"]["text"].as_str().unwrap()));
        assert_eq!(explore(&["--set", "serial-check=always"]).status.code(), Some(1));
    }
}

#[test]
fn without_a_never_query_every_command_says_what_differs() {
    let sql = LAST_ITEM.replace("(1, 1)", "(1, 5)");
    let [found, run, why] = ["explore", "run", "why"]
        .map(|command| with_file(command, "serial-commands.sql", &sql, &MYSQL));
    let played = run_script(&[], &found.stdout);
    assert!(stdout(&played).contains("  met"), "{}", stdout(&played));
    for output in [found, run, why, played] {
        let said = stdout(&output);
        assert_eq!(output.status.code(), Some(1), "{said}");
        assert!(said.contains("Only this run leaves items (id 1, stock 4)."), "{said}");
        assert!(said.contains("Only the serial order leaves items (id 1, stock 3)."), "{said}");
    }
}

#[test]
fn the_last_item_is_sold_twice_though_the_rows_are_those_of_one_sale() {
    assert_eq!(anomalies("last", LAST_ITEM), "!.. !!.");
    let ruled = format!("{LAST_ITEM}-- never: oversold\nSELECT * FROM items WHERE stock < 0;");
    assert_eq!(anomalies("last", &ruled), "!.. !!.");
    assert_eq!(anomalies("last", &LAST_ITEM.replacen("= 1;", "= 1 FOR UPDATE;", 1)), "... ...");
}

#[test]
fn a_call_that_loses_a_version_check_is_left_out() {
    assert_eq!(anomalies("version", VERSION_CHECK), "... ...");
    let commits_anyway = without_never(VERSION_CHECK).replace("ROLLBACK", "COMMIT");
    assert_eq!(anomalies("version", &commits_anyway), "... ...");
}

#[test]
fn generated_values_may_differ_but_a_child_must_have_its_own_parent() {
    assert_eq!(anomalies("ids", TRANSFER), "... ...");
    let guessed = "SELECT MAX(id) INTO :move FROM moves;\nINSERT INTO postings";
    assert_eq!(anomalies("ids", &TRANSFER.replace("INSERT INTO postings", guessed)), "!.. !!.");
}

#[test]
fn an_upsert_that_only_locks_is_no_write() {
    let sql = "CREATE TABLE tags (id SERIAL PRIMARY KEY, name VARCHAR(9) UNIQUE);
        -- transaction: get_or_create()
        SELECT id INTO :id FROM tags WHERE name = 'new';
        IF :id IS NOT NULL THEN RETURN; END IF;
        INSERT INTO tags (name) VALUES ('new')
        ON CONFLICT (name) DO UPDATE SET name = EXCLUDED.name; -- postgres
        ON DUPLICATE KEY UPDATE name = name; -- mysql\n";
    assert_eq!(anomalies("upsert", sql), "... ...");
}

#[test]
fn skip_locked_may_pass_over_the_job_of_a_call_that_rolls_back() {
    let sql = "CREATE TABLE jobs (id INT PRIMARY KEY, worker INT);
        INSERT INTO jobs VALUES (1, 0), (2, 0);
        -- transaction: work(worker)
        BEGIN;
        SELECT id INTO :job FROM jobs WHERE worker = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
        UPDATE jobs SET worker = :worker WHERE id = :job;
        IF :worker = 9 THEN ROLLBACK; RETURN; END IF;
        COMMIT;
        -- run: work(1)
        -- run: work(9) declined";
    assert_eq!(anomalies("skip", sql), "... ...");
    let unlocked_at_once = sql.replace("work(9) declined", "work(2)").replace("BEGIN;", "");
    assert_eq!(anomalies("skip", &unlocked_at_once), "!!! !!!");
}

#[test]
fn a_sweep_may_skip_a_row_in_the_middle() {
    let sql = "CREATE TABLE jobs (id INT PRIMARY KEY, cost INT);
        CREATE TABLE batches (cost INT);
        INSERT INTO jobs VALUES (1, 1), (2, 10), (3, 100);
        -- transaction: sweep()
        INSERT INTO batches SELECT cost FROM jobs FOR UPDATE SKIP LOCKED;
        -- transaction: edit()
        UPDATE jobs SET cost = 20 WHERE id = 2;
        -- run: sweep()
        -- run: edit()";
    assert_eq!(anomalies("sweep", sql), "... ...");
}

#[test]
fn no_level_protects_a_call_of_several_transactions() {
    let autocommitted = LAST_ITEM.replace("BEGIN;", "").replace("COMMIT;", "");
    assert_eq!(anomalies("autocommit", &autocommitted), "!!! !!!");
}

#[test]
fn a_call_that_only_a_race_leaves_half_done_is_found() {
    let sql = "CREATE TABLE orders (id SERIAL PRIMARY KEY);
        CREATE TABLE items (id INT PRIMARY KEY, stock INT CHECK (stock >= 0));
        INSERT INTO items VALUES (1, 2);
        -- transaction: buy()
        INSERT INTO orders VALUES (DEFAULT);
        UPDATE items SET stock = stock - 1 WHERE id = 1;";
    // A serialization failure tells the application to try again.
    assert_eq!(anomalies("half", sql), "... ...");
    // With one item, the second call is left half done in a serial order too.
    assert_eq!(anomalies("half", &sql.replace("(1, 2)", "(1, 1)")), "... ...");
    let gives_up = "BEGIN; SELECT id INTO :id FROM items FOR UPDATE NOWAIT; UPDATE items SET stock = stock - 1; COMMIT;";
    let sql = sql.replace("UPDATE items SET stock = stock - 1 WHERE id = 1;", gives_up);
    assert_eq!(anomalies("half", &sql), "!!! !!!");
}

#[test]
fn a_call_that_is_repeated_after_a_lost_reply_must_take_effect_once() {
    let sql = "CREATE TABLE payouts (id SERIAL PRIMARY KEY, request INT UNIQUE);
        -- transaction: pay(request)
        INSERT INTO payouts (request) VALUES (:request);
        -- run: pay(1)
        -- run: pay(2)";
    let flags = [&MYSQL[..], &["--faults", "1", "--json"]].concat();
    let explore =
        |sql: &str| cells(&with_file("explore", "serial-again.sql", sql, &flags)).remove(0);
    assert_eq!(explore(sql)["verdict"], "safe");
    let found = explore(&sql.replace(" UNIQUE", ""));
    assert_eq!((&found["verdict"], &found["faults"]), (&"broken".into(), &1.into()));
    assert!(found["anomaly"]["text"].as_str().unwrap().contains("Only this run leaves payouts"));
}

#[test]
#[ignore = "thorough"]
fn every_recipe_has_the_same_grid_without_its_rule() {
    let paths = fs::read_dir(RECIPES).unwrap().map(|entry| entry.unwrap().path());
    for path in paths.filter(|path| path.extension() == Some("sql".as_ref())) {
        let sql = fs::read_to_string(&path).unwrap();
        let [ruled, unruled] = [&sql, without_never(&sql)]
            .map(|sql| verdicts(&with_file("explore", "serial-recipe.sql", sql, &["--json"])));
        assert_eq!(unruled, ruled, "{path:?}");
        assert!(unruled[2] != "broken" && unruled[5] != "broken", "serializable: {path:?}");
    }
}

#[test]
fn three_transactions_are_too_many_to_run_twice_each() {
    let sql = format!("{LAST_ITEM}-- transaction: a()\nSELECT 1;\n-- transaction: b()\nSELECT 2;");
    let output = with_file("explore", "serial-many.sql", sql, &[]);
    let said = stdout(&output) + &stderr(&output);
    assert!(output.status.code() == Some(2) && said.contains("takes 6 calls"), "{said}");
}

#[test]
fn the_order_of_changes_that_are_not_computed_is_no_verdict() {
    let set = |value: &str| format!("UPDATE a SET n = {value} WHERE id = 1;");
    let additions = format!("{}\n{}", set("n - 80"), set("n + 5"));
    let lost = "SELECT k INTO :k FROM a WHERE id = 1; UPDATE a SET k = :k + 1 WHERE id = 1;";
    for (body, verdict) in [
        (additions.clone(), "cannot_tell"),
        (set("n * 2") + &set("n + 1"), "cannot_tell"),
        (set("n + 1").repeat(2), "safe"),
        (format!("BEGIN; {additions} COMMIT;"), "safe"),
        (format!("{additions}\n-- never: negative\nSELECT id FROM a WHERE k < 0;"), "cannot_tell"),
        (format!("{additions} {lost}"), "broken"),
    ] {
        let sql = format!(
            "CREATE TABLE a (id INT PRIMARY KEY, n FLOAT, k INT); INSERT INTO a VALUES (1, 100, 0);
            -- transaction: change()
            {body}"
        );
        let output =
            with_file("explore", "serial-float.sql", &sql, &["--set=engine=mysql", "--json"]);
        assert_eq!(verdicts(&output), [verdict; 3], "{body}");
    }
}
