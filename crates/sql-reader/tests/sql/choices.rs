//! The rows that a statement may take where SQL leaves their order open. `tests/fidelity` asks real servers.

use std::collections::BTreeSet;

use faultline_kernel::text::Lang;
use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::{Answer, Level, Next, Recipe, Server};
use faultline_sql_reader::{read, read_statement};

use super::search::verdict;
use super::{A, B};

const LOTS: &str = "CREATE TABLE lots (id INT PRIMARY KEY, tier INT NOT NULL, qty INT NOT NULL);
CREATE TABLE seen (id INT PRIMARY KEY, n INT);
INSERT INTO lots VALUES (1, 1, 30), (2, 1, 20), (3, 2, 10), (4, 2, 10);";
const NOTE: &str = "INSERT INTO seen VALUES (1, :n)";

/// Runs the first call with every pick, and lists what each run leaves in `seen`, or its refusal.
fn runs(recipe: &Recipe, server: Server) -> Vec<String> {
    let look = read_statement(recipe, "SELECT n FROM seen ORDER BY id").unwrap();
    let (mut open, mut ends) = (vec![(server, recipe.call(0))], Vec::new());
    while let Some((mut server, call)) = open.pop() {
        match call.next(recipe) {
            Next::Send(batch) => {
                let answer = server.execute_all(A, &batch);
                for (server, answer) in server.outcomes(answer) {
                    let mut call = call.clone();
                    call.hear(recipe, &answer.expect("no wait"));
                    open.push((server, call));
                }
            }
            Next::Refused(_) => ends.push("refused".to_owned()),
            _ => ends.push(
                server.execute(A, &look).unwrap().to_string().replace(['(', ')', ',', ' '], ""),
            ),
        }
    }
    ends.sort();
    ends
}

fn transaction(engine: Engine, setup: &str, body: &str) -> Recipe {
    read(&format!("{setup}\n-- transaction: go\n{body};"), engine).expect(body)
}

fn alone(recipe: &Recipe) -> String {
    runs(recipe, recipe.server(Level::ReadCommitted).unwrap()).join(" ")
}

/// Checks lines of `SQL => runs`, or `SQL => PostgreSQL's | MySQL's`. A value appears once for each run that keeps it in `n`.
#[track_caller]
fn check(engines: &[Engine], setup: &str, cases: &str) {
    for &engine in engines {
        for (sql, runs) in cases.lines().filter_map(|line| line.trim().split_once(" => ")) {
            let (postgres, mysql) = runs.split_once(" | ").unwrap_or((runs, runs));
            let note = if sql.contains("@n") { NOTE.replace(":n", "@n") } else { NOTE.to_owned() };
            let found = alone(&transaction(engine, setup, &format!("{sql}; {note}")));
            assert_eq!(
                found,
                if engine == Postgres { postgres } else { mysql },
                "{engine:?}: {sql}"
            );
        }
    }
}

#[test]
fn any_row_of_a_tie_may_come_first() {
    check(
        &Engine::ALL,
        LOTS,
        "
        SELECT id INTO :n FROM lots ORDER BY tier LIMIT 1 => 1 2
        SELECT id INTO :n FROM lots ORDER BY tier DESC => 3 4
        SELECT id INTO :n FROM lots ORDER BY tier LIMIT 1 FOR UPDATE => 1 2
        SELECT id INTO :n FROM lots ORDER BY tier FOR UPDATE => 1 2
        SELECT (SELECT id FROM lots ORDER BY tier LIMIT 1) INTO :n => 1 2
        SELECT tier INTO :n FROM lots GROUP BY tier ORDER BY COUNT(*) LIMIT 1 => 1 2
        SELECT DISTINCT qty INTO :n FROM lots => 10 20 30
        SELECT b.id INTO :n FROM lots a JOIN lots b ON b.tier = a.tier WHERE a.id = 3 => 3 4",
    );
}

#[test]
fn a_limit_takes_each_set_of_rows_once() {
    check(&[Postgres], LOTS, "
        SELECT SUM(id) INTO :n FROM lots WHERE id IN (SELECT id FROM lots LIMIT 2) => 3 4 5 5 6 7
        SELECT SUM(id) INTO :n FROM lots WHERE id IN (SELECT id FROM lots ORDER BY tier LIMIT 3) => 6 7");
    check(
        &[MySql],
        LOTS,
        "
        DELETE FROM lots ORDER BY tier LIMIT 3; SELECT MAX(id) INTO :n FROM lots => 3 4
        UPDATE lots SET qty = 0 ORDER BY tier LIMIT 1; SELECT SUM(qty) INTO :n FROM lots => 40 50",
    );
}

#[test]
fn nothing_branches_where_no_order_can_show() {
    check(
        &Engine::ALL,
        LOTS,
        "
        SELECT id INTO :n FROM lots ORDER BY tier, id LIMIT 1 => 1
        SELECT id INTO :n FROM lots ORDER BY qty DESC LIMIT 1 => 1
        SELECT qty INTO :n FROM lots ORDER BY qty LIMIT 1 => 10
        SELECT 1 INTO :n FROM lots LIMIT 1 => 1
        SELECT COUNT(*) INTO :n FROM lots WHERE EXISTS (SELECT id FROM lots) => 4
        SELECT id FROM lots ORDER BY tier LIMIT 1; SET @n = 0 => 0
        SELECT id FROM lots ORDER BY tier LIMIT 2 FOR UPDATE; SET @n = 0 => 0",
    );
}

#[test]
fn innodb_has_no_other_order_than_that_of_its_indexes() {
    check(
        &Engine::ALL,
        LOTS,
        "
        SELECT id INTO :n FROM lots LIMIT 1 => 1 2 3 4 | 1
        SELECT qty INTO :n FROM lots => 10 20 30 | 30
        SELECT id INTO :n FROM lots WHERE tier = 2 LIMIT 1 FOR UPDATE => 3 4 | 3",
    );
    check(
        &[MySql],
        &format!("{LOTS} CREATE INDEX by_qty ON lots (qty);"),
        "
        SELECT id INTO :n FROM lots LIMIT 1 => 1 2 3 4
        SELECT tier INTO :n FROM lots WHERE qty > 0 LIMIT 1 => 1 2
        SELECT tier INTO :n FROM lots LIMIT 1 => 1
        SELECT id INTO :n FROM lots WHERE qty = 10 LIMIT 1 => 3",
    );
}

#[test]
fn variables_keep_any_first_or_last_row() {
    check(&[Postgres], LOTS, "UPDATE lots SET qty = 0 WHERE tier = 2 RETURNING id INTO :n => 3 4");
    check(
        &[MySql],
        LOTS,
        "
        SELECT @n := id FROM lots ORDER BY tier => 3 4
        SELECT @n := id FROM lots => 4
        UPDATE lots SET qty = (@n := id) ORDER BY tier DESC => 1 2",
    );
}

#[test]
fn of_two_rows_with_one_key_an_upsert_may_keep_either() {
    let copy = |key| {
        format!(
            "INSERT INTO seen SELECT {key}, qty FROM lots WHERE tier = 1 ON CONFLICT DO NOTHING"
        )
    };
    assert_eq!(alone(&transaction(Postgres, LOTS, &copy("tier"))), "20 30");
    assert_eq!(alone(&transaction(Postgres, LOTS, &copy("id"))), "3020");
}

#[test]
fn a_locked_row_that_is_skipped_is_no_choice() {
    let body = format!("SELECT id INTO :n FROM lots LIMIT 1 FOR UPDATE SKIP LOCKED; {NOTE}");
    let recipe = transaction(Postgres, LOTS, &body);
    let mut server = recipe.server(Level::ReadCommitted).unwrap();
    let hold = ["BEGIN", "SELECT id FROM lots WHERE tier = 1 FOR UPDATE"];
    server.execute_all(B, &hold.map(|sql| read_statement(&recipe, sql).unwrap()));
    assert_eq!(runs(&recipe, server), ["3", "4"]);
}

fn digits(more_rows: &str, query: &str) -> Recipe {
    let function = format!(
        "CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$ DECLARE lot RECORD; digits INT := 0; BEGIN
        FOR lot IN {query} LOOP digits := 10 * digits + lot.id; END LOOP; INSERT INTO seen VALUES (1, digits); END $$;"
    );
    read(&format!("{LOTS}{more_rows}{function}\n-- run: f()"), Postgres).unwrap()
}

#[test]
fn a_loop_takes_each_tie_in_every_order() {
    assert_eq!(alone(&digits("", "SELECT id FROM lots ORDER BY tier")), "1234 1243 2134 2143");
    assert_eq!(alone(&digits("", "SELECT id FROM lots ORDER BY tier, id")), "1234");
    let all = alone(&digits("", "SELECT id FROM lots"));
    assert_eq!(BTreeSet::from_iter(all.split(' ')).len(), 24);
}

#[test]
fn a_loop_that_only_adds_has_one_order() {
    let runs = |turn: &str, result: &str| {
        let function = format!(
            "CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$ DECLARE lot RECORD; total INT := 0; BEGIN
            FOR lot IN SELECT * FROM lots WHERE tier = 1 LOOP {turn}; END LOOP; INSERT INTO seen VALUES (1, {result}); END $$;"
        );
        alone(&read(&format!("{LOTS}{function}\n-- run: f()"), Postgres).unwrap())
    };
    assert_eq!(runs("total := total + 2 * lot.qty", "total"), "100");
    assert_eq!(runs("IF lot.id > 1 THEN total := total - ABS(lot.qty); END IF", "total"), "-20");
    assert_eq!(runs("total := total + lot.qty", "lot.id"), "1 2");
    assert_eq!(runs("total := total + total + lot.qty", "total"), "70 80");
    assert_eq!(runs("IF total = 0 THEN total := total + lot.qty; END IF", "total"), "20 30");
    assert_eq!(runs("total := total + lot.qty; EXIT", "total"), "20 30");
}

#[test]
fn of_too_many_orders_one_is_run_and_the_rest_is_refused() {
    let recipe = digits("INSERT INTO lots VALUES (5, 1, 0);", "SELECT id FROM lots");
    assert_eq!(alone(&recipe), "12345 refused");
    let refusal = verdict(&recipe, Level::ReadCommitted, 99).unwrap_err();
    assert!(refusal.say(Lang::En).contains("End the ORDER BY with a unique key"), "{refusal:?}");
}

#[test]
fn a_rule_is_broken_if_any_order_finds_a_row() {
    let rule =
        "-- never: empty\nSELECT 1 FROM seen WHERE n = (SELECT id FROM lots ORDER BY tier LIMIT 1)";
    let recipe = transaction(Postgres, LOTS, &format!("INSERT INTO seen VALUES (1, 2);\n{rule}"));
    assert_eq!(verdict(&recipe, Level::ReadCommitted, 99).unwrap(), "empty");
}

#[test]
fn a_candidate_is_named_by_its_key() {
    let recipe = transaction(Postgres, LOTS, "SELECT 1");
    let mut server = recipe.server(Level::ReadCommitted).unwrap();
    let sql = read_statement(&recipe, "SELECT id FROM lots ORDER BY qty LIMIT 1").unwrap();
    assert_eq!(server.execute(A, &sql), None);
    let names: Vec<String> = server.candidates().into_iter().map(|row| row.name).collect();
    assert_eq!(names, ["lots (id 3)", "lots (id 4)"]);
    assert_eq!(server.pick(A, 1).as_ref().map(Answer::to_string).unwrap(), "4");
}
