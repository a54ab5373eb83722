//! A newcomer's first answer: examples that compete, and words that claim no more than was tried.

use faultline_engine::words::Lang;
use faultline_sql_reader::Marked;

use super::sql::with_file;
use crate::common::command::stdout;

const SHOWS: &str = "CREATE TABLE shows (id INT PRIMARY KEY, seats INT);
INSERT INTO shows VALUES (7, 30);\n";
const TAKE: &str = "UPDATE shows SET seats = seats - 1 WHERE id = 7";

fn function(body: &str) -> String {
    format!(
        "{SHOWS}CREATE FUNCTION book(wanted INT) RETURNS void AS $$ DECLARE n INT; free INT; r RECORD; BEGIN
        {body} END $$ LANGUAGE plpgsql;\n"
    )
}

fn twice(setup: &str, body: &str) -> String {
    format!("{setup}-- transaction: book()\n{body};\n-- run: book()\n-- run: book()\n")
}

fn answer(name: &str, sql: &str) -> (Option<i32>, String) {
    let output = with_file("explore", &format!("first-{name}.sql"), sql, &[]);
    (output.status.code(), stdout(&output))
}

fn assert_proposed(paste: &str, arguments: &str) {
    let text = Marked::of(paste, Lang::En).expect(paste).text;
    assert!(text.ends_with(&format!("({arguments})\n")), "{text}");
}

#[test]
fn an_example_amount_is_all_that_its_variable_has_read() {
    for check in [
        "SELECT seats INTO free FROM shows; IF free - wanted < 0",
        "SELECT id, COALESCE(s.seats, 0) INTO n, free FROM shows s; IF wanted > free",
        "SELECT id, seats FROM shows INTO STRICT n, free; IF free < $1",
        "SELECT * INTO r FROM shows; IF wanted > r.seats",
        "free := (SELECT seats FROM shows); n := free - wanted; IF n < 0",
    ] {
        assert_proposed(&function(&format!("{check} THEN RETURN; END IF; {TAKE};")), "30");
    }
    let body = "SELECT seats INTO :free FROM shows;\nIF :free < :wanted THEN RETURN; END IF;
        UPDATE shows SET seats = seats - ?;";
    assert_proposed(&format!("{SHOWS}{body}"), "30, 30");
}

#[test]
fn examples_fit_a_generated_id_and_a_stored_date() {
    let paste =
        "CREATE TABLE shows (id INT AUTO_INCREMENT PRIMARY KEY, ends DATETIME) AUTO_INCREMENT=500;
        INSERT INTO shows (ends) VALUES ('2019-05-01 20:00:00');
        DELETE FROM shows WHERE id = :show AND ends >= :day;";
    assert_proposed(paste, "500, '2019-05-01 20:00:00'");
}

#[test]
fn a_safe_answer_names_the_check_that_its_values_never_turn() {
    let booking = function(
        "SELECT seats INTO STRICT free FROM shows WHERE id = 7 FOR UPDATE;
        IF free < wanted THEN RETURN; END IF;
        UPDATE shows SET seats = seats - wanted WHERE id = 7;",
    );
    for (one, other, is_named) in
        [(1, "(1)", true), (1, "(99) declined", true), (20, "(20)", false)]
    {
        let (code, told) =
            answer("check", &format!("{booking}-- run: book({one})\n-- run: book{other}"));
        assert_eq!(code, Some(0), "{told}");
        assert!(told.contains("holds for these rows and these calls’ values"), "{told}");
        assert_eq!(told.contains("Line 5: a check goes the same way"), is_named, "{told}");
        assert!(!told.contains("Line 4"), "{told}");
    }
}

#[test]
fn sql_of_one_engine_is_answered_for_that_engine_first() {
    for (body, title, engine) in [
        ("INSERT IGNORE INTO shows VALUES (8, 1)", "MySQL", "mysql"),
        ("DELETE FROM shows WHERE id = 7 RETURNING id", "PostgreSQL", "postgres"),
    ] {
        let (code, told) = answer("engine", &twice(SHOWS, body));
        assert_eq!(code, Some(2));
        assert!(told.starts_with(&format!("{title} – Safe: ")), "{told}");
        assert!(told.lines().nth(3).unwrap().contains(engine), "{told}");
        assert!(
            told.contains(&format!("If you use {title}, add --set engine={engine} ")),
            "{told}"
        );
        assert!(
            told.ends_with(&format!("engine={engine} --set isolation=read-committed\n")),
            "{told}"
        );
    }
}

#[test]
fn no_run_is_offered_without_a_verdict() {
    let (_, told) = answer("none", &twice(SHOWS, "DELETE FROM shows WHERE id = 8"));
    assert!(told.starts_with("No verdict for 6 of 6") && !told.contains("--set"), "{told}");
}

#[test]
fn a_random_uuid_has_one_spelling_and_the_files_own_values_keep_theirs() {
    let setup =
        "CREATE TABLE shows (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), hall TEXT, seats INT);
        INSERT INTO shows (hall, seats) VALUES ('uuid-7-7', 30);\n";
    let body = "SELECT id INTO :show FROM shows;
        SELECT (SELECT seats FROM shows WHERE id = :show) INTO :free;
        UPDATE shows SET seats = :free - 1";
    let (_, told) = answer("uuid", &twice(setup, body));
    assert!(told.contains("(id 'facade00-0000-4000-8000-000000000001', hall 'uuid-7-7'"), "{told}");
    assert!(told.contains("begins with facade00") && !told.contains("uuid-0"), "{told}");
    let why = stdout(&with_file("why", "first-uuid.sql", twice(setup, body), &[]));
    assert!(why.contains("facade00") && !why.contains("uuid-0"), "{why}");
}

#[test]
fn the_statements_of_a_mysql_function_come_with_a_caution() {
    let sql = format!(
        "{SHOWS}CREATE TABLE tickets (id INT PRIMARY KEY);
        CREATE FUNCTION book(seat INT) RETURNS INT BEGIN
        DECLARE sold INT; SELECT COUNT(*) INTO sold FROM tickets;
        IF sold = 0 THEN INSERT INTO tickets VALUES (seat); END IF; RETURN 1; END;
-- run: book(1)\n-- run: book(2)"
    );
    let (_, told) = answer("function", &sql);
    assert!(told.contains("Typed one by one, its queries can see newer rows"), "{told}");
}
