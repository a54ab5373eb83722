//! Somebody's own SQL is told in its own names, and a paste without markers gets a proposal.

use faultline_engine::words::Lang;
use faultline_sql::Engine;
use faultline_sql_reader::{Marked, read};

use super::sql::with_file;
use crate::common::command::{json, stderr, stdout};

const SEATS: &str = "CREATE TABLE shows (id INT PRIMARY KEY, seats INT);
INSERT INTO shows VALUES (7, 3), (9, 0);\n";
const BOOK: &str = "BEGIN;
SELECT seats INTO :free FROM shows WHERE id = :show;
IF :free < :wanted THEN ROLLBACK; RETURN; END IF;
UPDATE shows SET seats = seats - :wanted WHERE id = :show;
COMMIT;\n";
const RULES: &str = "-- never: too_many\nSELECT * FROM shows WHERE seats > 3;
-- never: overbooked\nSELECT * FROM shows WHERE seats < 0;\n";

fn booking(second: &str) -> String {
    format!(
        "{SEATS}-- transaction: book(show, wanted)\n{BOOK}-- run: book(7, 2)\n-- run: {second}\n{RULES}"
    )
}

#[test]
fn a_booking_is_told_by_its_calls_and_by_the_query_that_finds_a_row() {
    for asked in
        ["run", "run --mermaid", "run --svg", "why", "why --lang zh", "run --mermaid --lang zh"]
    {
        let words: Vec<_> = asked.split(' ').collect();
        let told = stdout(&with_file(words[0], "names.sql", booking("book(7, 3)"), &words[1..]));
        assert!(told.contains("book(7, 3)") && told.contains("“overbooked”"), "{asked}: {told}");
        assert!(!told.contains("“too_many”"), "{asked}: {told}");
        // An SVG's font is base64, which spells any short word by chance.
        let font = told.split("base64,").nth(1).and_then(|rest| rest.split(')').next());
        let told =
            told.replace(font.unwrap_or_default(), "").replace("wallet/sql", "").to_lowercase();
        for foreign in ["alice", "pay", "paid", "wallet", "money", "customer", "付款", "用户", "钱"]
        {
            assert!(!told.contains(foreign), "{asked} says {foreign}: {told}");
        }
    }
}

#[test]
fn equal_calls_are_numbered_and_json_keeps_the_words_of_scripts() {
    let run = |more| with_file("run", "names-equal.sql", booking("book(7, 2)"), more);
    assert!(stdout(&run(&[])).contains("call book(7, 2) #2"));
    let first = &json(&run(&["--json"]))["steps"][0];
    assert_eq!(
        [&first["action"], &first["events"][0]["text"]],
        ["submit payment 1", "submits payment 1"]
    );
}

/// Returns the notes and the marked text.
fn marked(paste: &str) -> (String, String) {
    let answer = Marked::of(paste, Lang::En).expect(paste).for_page(Lang::En);
    let (notes, text) = answer.split_once("\n\n").unwrap();
    (notes.into(), text.into())
}

#[test]
fn the_proposed_calls_of_a_booking_compete_for_its_seats() {
    let paste = format!("{SEATS}{BOOK}{RULES}");
    let refused = with_file("explore", "names-bare.sql", &paste, &[]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(stderr(&refused).contains("3  -- transaction: update_shows(show, wanted)"));
    let (notes, text) = marked(&paste);
    assert!(notes.contains("`show = 7`, `wanted = 3`"), "{notes}");
    assert_eq!(with_file("explore", "names-marked.sql", text, &[]).status.code(), Some(1));
}

#[test]
#[ignore = "thorough"]
fn each_kind_of_paste_runs_with_its_markers_and_loses_nothing() {
    let function = "CREATE FUNCTION book(p INT) RETURNS void AS $$ BEGIN
        UPDATE shows SET seats = seats - 1 WHERE id = p; END $$ LANGUAGE plpgsql;\n";
    for (body, second_call) in [
        ("UPDATE shows SET seats = seats - 1", "update_shows()"),
        ("INSERT INTO shows VALUES (1, 1); BEGIN; DELETE FROM shows; COMMIT;", "delete_shows()"),
        ("INSERT INTO shows (id, seats) VALUES (%s, 5); -- a new one", "insert_shows(2)"),
        (
            "UPDATE shows SET seats = seats - ? WHERE id = ?; UPDATE shows SET seats = seats + ? WHERE id = ?;",
            "update_shows(3, 7, 9)",
        ),
        ("Hibernate:\n  update shows set seats=? where id=?", "update_shows(2, 7)"),
        (
            "<delete id=\"drop\">\nDELETE FROM shows WHERE id = #{show.id}\n</delete>",
            "delete_shows(7)",
        ),
        (function, "book(7)"),
        (&format!("{function}SELECT book(\n9);"), "book(9)"),
    ] {
        let paste = format!("{SEATS}{body}");
        let (_, text) = marked(&paste);
        assert_eq!(read(&text, Engine::Postgres).expect(&text).title(1), second_call);
        let mut kept = text.chars();
        assert!(
            paste
                .split_whitespace()
                .flat_map(str::chars)
                .all(|letter| kept.any(|own| own == letter)),
            "{text}"
        );
        assert!(Marked::of(&text, Lang::En).is_none());
        // The page asks after every letter that is typed.
        (SEATS.len()..paste.len()).for_each(|end| drop(Marked::of(&paste[..end], Lang::Zh)));
    }
}

#[test]
fn numbers_that_count_through_a_paste_become_names() {
    let (_, text) = marked(
        "UPDATE a SET n = n - $1 WHERE id = $2;\nUPDATE a SET n = n + $1, s = '$1' WHERE id = $3;",
    );
    assert!(text.contains("n + :n_amount, s = '$1' WHERE id = :a_id2;"), "{text}");
}

#[test]
fn the_notes_name_missing_tables_and_rows() {
    assert!(marked(BOOK).0.contains("Still missing: `CREATE TABLE` for `shows`"));
    let table = SEATS.lines().next().unwrap();
    assert!(marked(&format!("{table}\n{BOOK}")).0.contains("Still missing: rows in `shows`"));
    assert!(!marked(&format!("{SEATS}{BOOK}")).0.contains("Still missing"));
    assert!(Marked::of(SEATS, Lang::En).is_none());
}
