//! What is passed over must be SQL that the server accepts. `tests/fidelity` holds seeded slips against PostgreSQL.

use faultline_sql::Engine::{MySql, Postgres};

use super::schemas::{answer, check};

const X: &str = "CREATE TABLE x (n INT, note VARCHAR(40), at TIMESTAMP, detail JSON)";

fn file(name: &str) -> String {
    String::from_utf8(super::file(&format!("tests/data/sql/slips/{name}.sql"))).unwrap()
}

#[test]
fn a_slip_in_an_unread_value_is_refused_by_both_engines() {
    for engine in [Postgres, MySql] {
        check(engine, &format!("
            {X} | UPDATE x SET note = 'paid' n = 1 | 4: The SQL cannot be read at `n = 1`
            {X} | UPDATE x SET n = 1 + | 4: The SQL cannot be read
            {X} | UPDATE x SET note = md5('a') WHER n = 1 | 4: The SQL cannot be read at `WHER
            {X} | INSERT INTO x (note) VALUES (two words) | 4: The SQL cannot be read at `words`
            {X} | UPDATE x SET note = nope | 4: There is no column `nope`
            {X} | UPDATE x SET note = x.nope | 4: `x` has no column `nope`
            {X} | UPDATE x SET note = md5(y.note) | 4: There is no column `y.note`
            {X} | UPDATE x SET note = CASE WHEN nope THEN md5('a') END | 4: There is no column `nope`
            {X} | UPDATE x SET at = NOW | 4: There is no column `NOW`
            {X} | UPDATE x SET n = 'abc' | 4: 'abc' does not fit `n`, whose type is INT
            {X} | UPDATE x SET at = 5 | 4: 5 does not fit `at`
            {X} | UPDATE x SET at = :amount | 4: In `at = :amount`, 
            {X} | UPDATE x SET detail = 'paid' | 4: 'paid' does not fit `detail`
            {X} | UPDATE x SET note = lower() | 4: `lower` has the wrong number of arguments
            {X} | UPDATE x SET note = CAST(md5('a') AS CHRA) | 4: The type `CHRA` is unknown"));
    }
}

#[test]
fn each_engine_has_its_own_functions_and_quotes() {
    check(Postgres, &format!("
        {X} | UPDATE x SET note = \"paid\" | 4: There is no column `paid`
        {X} | UPDATE x SET n = unix_timestamp() | 4: PostgreSQL has no `unix_timestamp()`
        {X} | UPDATE x SET detail = json_build_object('a') | 4: `json_build_object` has the wrong number
        {X} | UPDATE x SET detail = jsonb_build_object('a', 1), n = floor(extract(epoch FROM now())) | safe
        {X} | UPDATE x SET at = '2020-01-01 10:00:00.25+02', note = current_user, detail = row_to_json(x) | safe"));
    check(MySql, &format!("
        {X} | UPDATE x SET at = NOW() + INTERVAL nope DAY | 4: There is no column `nope`
        {X} | UPDATE x SET detail = jsonb_build_object('a', 1) | 4: MySQL has no `jsonb_build_object()`
        {X} | UPDATE x SET note = md5(\"paid\"), n = unix_timestamp() DIV 60, detail = json_set(detail, '$.a', detail->>'$.b') | safe
        {X} | INSERT INTO x (note) VALUES (_utf8mb4'a' 'b') ON DUPLICATE KEY UPDATE note = md5(VALUES(note)) | safe"));
}

#[test]
fn a_constant_that_names_its_type_must_be_of_it() {
    check(Postgres, &format!("
        {X} | UPDATE x SET at = now() + INTERVAL '1 dya' | 4: `INTERVAL '1 dya'` is no value
        {X} | UPDATE x SET at = now() + '1 dya'::interval | 4: `'1 dya'::INTERVAL` is no value
        {X} | UPDATE x SET note = to_char(DATE 'tody', 'YYYY') | 4: `DATE 'tody'` is no value
        {X} | UPDATE x SET at = now() + INTERVAL '1 Year 2 mons 04:05' - 'PT5M'::interval + INTERVAL '3' MONTH | safe"));
}

#[test]
fn a_slip_in_a_table_cannot_take_its_key_away() {
    const USE: &str = "INSERT INTO x (n) VALUES (1)";
    check(Postgres, &format!("
        CREATE TABLE x (n INT PRIMRY KEY) | {USE} | 2: The SQL cannot be read at `PRIMRY KEY`
        CREATE TABLE x (n INT, a TEXT b TEXT) | {USE} | 2: The SQL cannot be read at `b TEXT`
        CREATE TABLE x (n INT, a TXET) | {USE} | 2: The type `TXET` is unknown
        CREATE TABLE x (n INT, a TEXT DEFAULT none) | {USE} | 2: `x` has no column `none`
        CREATE TABLE x (n INT, a INET); INSERT INTO x VALUES (1, 'home') | {USE} | 2: 'home' does not fit `a`
        CREATE TABLE x (n INT, a public.mood, b CITEXT) | {USE} | safe"));
}

#[test]
fn the_files_with_slips_name_line_and_cause() {
    for (name, expected) in [
        ("missing-comma", "10: The SQL cannot be read at `balance = balance -`"),
        ("unknown-name", "5: There is no column `nope`"),
        ("wrong-type", "8: 'birthday' does not fit `points`"),
        ("unknown-result", "8: `rets` is not a declared variable"),
        ("much-passed-over", "safe"),
        ("much-reported", "safe"),
    ] {
        let found = answer(&file(name), Postgres);
        assert!(found.starts_with(expected), "{name}: {found}");
    }
}

#[test]
fn a_record_reads_only_the_fields_that_are_used() {
    let twice = "-- never: twice\nSELECT id FROM payments WHERE id > 2;";
    let with = |test: &str| file("whole-row").replace("paid.refunded", test) + twice;
    assert_eq!(answer(&with("paid.refunded"), Postgres), "twice");
    for test in ["paid.detail IS NULL", "paid IS NOT NULL"] {
        assert!(answer(&with(test), Postgres).starts_with("10: `JSONB_BUILD_OBJECT"), "{test}");
    }
}
