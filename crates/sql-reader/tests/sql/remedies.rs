//! A refusal points at what to edit, and the file runs after the edit that it asks for.

use faultline_kernel::text::Lang;
use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level;
use faultline_sql_reader::{Marked, read};

use super::refusals::assert_refused;
use super::search::verdict;

/// Makes a file with two parcels on line 2, and `body` from line 4 on.
fn parcels(sent: &str, body: &str) -> String {
    format!(
        "CREATE TABLE parcels (id INT PRIMARY KEY, kg INT, van TEXT, sent TIMESTAMP DEFAULT NOW()); CREATE INDEX by_kg ON parcels (kg);
        INSERT INTO parcels VALUES (1, 5, 'a', DEFAULT), (2, 7, 'a', {sent});
        -- transaction: ship(driver)
        {body}
        -- run: ship('b')"
    )
}

#[track_caller]
fn assert_mended(engine: Engine, text: &str, line: u32, words: &str, [old, new]: [&str; 2]) {
    assert_refused(engine, text, line, words);
    let recipe = read(&text.replace(old, new), engine).unwrap();
    verdict(&recipe, Level::RepeatableRead, 1000).unwrap();
}

#[test]
fn a_parameter_replaces_an_unknown_function() {
    for (call, words) in [
        ("sqlc.arg(driver)", "Write `:driver`"),
        ("sqlc.narg('driver')", "Write `:driver`"),
        ("SOUNDEX(:driver)", "a constant or a parameter"),
        ("fleet.next_van()", "a constant or a parameter"),
    ] {
        let text = parcels("NULL", &format!("UPDATE parcels\nSET van = {call};"));
        assert_mended(Postgres, &text, 5, words, [call, ":driver"]);
    }
}

#[test]
fn a_limited_update_runs_without_its_order() {
    let text = parcels("NULL", "UPDATE parcels SET van = :driver ORDER BY kg LIMIT 1;");
    assert_mended(MySql, &text, 4, "Remove the ORDER BY", ["ORDER BY kg", ""]);
}

#[test]
fn every_line_of_a_statement_names_its_engine() {
    let old = "DELETE FROM parcels\nRETURNING id;";
    let new =
        "DELETE FROM parcels -- postgres\nRETURNING id; -- postgres\nDELETE FROM parcels; -- mysql";
    assert_mended(MySql, &parcels("NULL", old), 4, "every line of this statement", [old, new]);
}

#[test]
fn a_date_near_today_is_refused_where_it_is_written() {
    let dump = "SELECT pg_catalog.set_config('search_path', '', false); ";
    for (head, date) in [("", "'2027-03-04'"), (dump, "'2027-03-04 05:06:07.120+00'")] {
        let text = head.to_owned() + &parcels(date, "DELETE FROM parcels WHERE sent < NOW();");
        assert_mended(Postgres, &text, 2, "well before 2026", ["2027", "2020"]);
    }
}

#[test]
fn rows_need_their_own_times_to_be_sorted() {
    let text = parcels("DEFAULT", "SELECT id FROM parcels ORDER BY sent LIMIT 1;");
    for engine in Engine::ALL {
        let edit = ["DEFAULT);", "NOW() - INTERVAL '1' DAY);"];
        assert_mended(engine, &text, 4, "each row with its own time", edit);
    }
}

const ROUTINE: &str = "CREATE PROCEDURE emptyVans() BEGIN DELETE FROM vans; END;\n";
const VANS: &str = "CREATE TABLE vans (id INT PRIMARY KEY);\n";

#[test]
fn a_routine_gets_its_table_at_the_top_of_the_file() {
    let text = format!("{ROUTINE}-- run: emptyVans()");
    assert_mended(MySql, &text, 1, "top of the file", [ROUTINE, &format!("{VANS}{ROUTINE}")]);
}

#[test]
fn a_routine_keeps_the_case_of_its_name() {
    let text = format!("{VANS}{ROUTINE}");
    assert_refused(MySql, &text, 0, "The file has: emptyVans");
    assert!(Marked::of(&text, Lang::En).unwrap().text.contains("-- run: emptyVans()"));
    assert_eq!(read(&(text + "-- run: EMPTYVANS()"), MySql).unwrap().title(0), "emptyVans()");
}

#[test]
fn a_statement_runs_in_the_form_that_its_refusal_names() {
    for (body, words, edit) in [
        (
            "DELETE FROM parcels WHERE DATE_FORMAT(sent, '%Y-%m-%d') = '2020-01-01'",
            "`DATE(…)`",
            ["_FORMAT(sent, '%Y-%m-%d')", "(sent)"],
        ),
        (
            "DELETE FROM parcels WHERE SOUNDEX(van) = 'a'",
            "column as it is",
            ["SOUNDEX(van)", "van"],
        ),
        ("INSERT INTO parcels (parcels.id) VALUES (3)", "without its table", ["parcels.id", "id"]),
        ("DELETE FROM parcels WHERE van = 'a '", "trailing space", ["'a '", "'a'"]),
        ("UPDATE parcels SET van = @who", "`@who` has no value", ["(driver)", "(who)"]),
    ] {
        assert_mended(MySql, &parcels("NULL", body), 4, words, edit);
    }
}

#[test]
fn autocommit_leaves_the_setup() {
    let setting = "SET autocommit = 0;";
    let text = setting.to_owned() + &parcels("NULL", "DELETE FROM parcels;");
    assert_mended(MySql, &text, 1, "Remove it", [setting, ""]);
}

#[test]
fn a_do_block_becomes_a_procedure() {
    let [old, new] = ["-- transaction: p\nDO", "CREATE PROCEDURE p() LANGUAGE plpgsql AS"];
    let text =
        format!("CREATE TABLE t (n INT);\n{old} $$ BEGIN DELETE FROM t; END $$;\n-- run: p()");
    assert_mended(Postgres, &text, 3, new, [old, new]);
}

#[test]
fn a_typo_is_answered_with_the_name_that_it_meant() {
    for (typo, meant) in [("UPDTE", "UPDATE"), ("parcles", "parcels"), ("snet", "sent")] {
        let body = "UPDATE parcels SET kg = 1 WHERE sent IS NULL;".replace(meant, typo);
        let words = format!("Did you mean `{meant}`?");
        assert_mended(Postgres, &parcels("NULL", &body), 4, &words, [typo, meant]);
    }
}

const BOOKING: &str = "CREATE TABLE seats (id INT PRIMARY KEY, taken INT);
CREATE TABLE bookings (id SERIAL PRIMARY KEY, seat_id INT REFERENCES seats (id), guest INT);
BEGIN;
SELECT taken FROM seats WHERE id = ?;
INSERT INTO bookings (seat_id, guest) VALUES (?, ?);
COMMIT;";

#[test]
fn markers_give_a_foreign_key_the_value_of_its_parent() {
    for id in ["BIGSERIAL", "INT AUTO_INCREMENT"] {
        let text = Marked::of(&BOOKING.replace("SERIAL", id), Lang::En).unwrap().text;
        assert!(text.contains("(1, 1, 1)") && text.contains("(1, 1, 2)"), "{text}");
    }
}

#[test]
fn an_inline_reference_is_noted_where_mysql_ignores_it() {
    let is_noted = |paste: &str, engine| {
        let recipe = read(&Marked::of(paste, Lang::En).unwrap().text, engine).unwrap();
        format!("{recipe:?}").contains("ignores the inline `REFERENCES` of `bookings.seat_id`")
    };
    assert!(is_noted(BOOKING, MySql) && !is_noted(BOOKING, Postgres));
    let key = "guest INT, FOREIGN KEY (seat_id) REFERENCES seats (id)";
    assert!(!is_noted(&BOOKING.replace("guest INT", key), MySql));
    assert!(!is_noted(&BOOKING.replace("INSERT", "-- INSERT"), MySql));
}
