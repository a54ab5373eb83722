//! Of a schema, only what cannot affect the transactions is passed over.

use faultline_kernel::text::Lang;
use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level;
use faultline_sql_reader::read;

use super::calls::file_with;
use super::search::verdict;

/// The output of the real tools. Rails' files are that of the dumps with Rails' flags, and its list of migrations.
pub(super) const DUMPS: [(&str, Engine); 7] = [
    ("pg_dump", Postgres),
    ("pg_dump-clean-inserts", Postgres),
    ("django-postgres", Postgres),
    ("rails-postgres", Postgres),
    ("mysqldump", MySql),
    ("django-mysql", MySql),
    ("rails-mysql", MySql),
];

pub(super) fn dump(name: &str) -> String {
    String::from_utf8(super::file(&format!("tests/data/sql/schemas/{name}.sql"))).unwrap()
}

pub(super) fn answer(text: &str, engine: Engine) -> String {
    let found =
        read(text, engine).and_then(|recipe| verdict(&recipe, Level::ReadCommitted, 10_000));
    found.unwrap_or_else(|refusal| format!("{}: {}", refusal.line, refusal.say(Lang::En)))
}

/// Checks lines of `setup | transaction | start of the answer`. The setup is line 2, below the table `t`.
#[track_caller]
pub(super) fn check(engine: Engine, cases: &str) {
    let mut wrong = Vec::new();
    for case in cases.trim().lines() {
        let [setup, body, expected] = case.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{case}")
        };
        let found = answer(
            &file_with(body).replace("-- transaction", &format!("{setup};\n-- transaction")),
            engine,
        );
        wrong.extend((!found.starts_with(expected)).then(|| format!("{case}\n{found}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_tools_schema_shows_the_overdraft_and_its_cure() {
    for (name, engine) in DUMPS {
        assert_eq!(answer(&dump(name), engine), "overdraft", "{name}");
        assert_eq!(
            answer(&dump(name).replace("= 'open';", "= 'open' FOR UPDATE;"), engine),
            "safe",
            "{name}"
        );
    }
}

#[test]
fn copied_rows_keep_their_values_and_their_sequence() {
    let with = |query| {
        answer(&dump("pg_dump").replace("* FROM accounts WHERE balance < 0", query), Postgres)
    };
    assert!(with("note, is_test FROM accounts").contains("s;\t-- mysql"));
    assert!(with("1 FROM accounts WHERE opened > '2020-01-01'").contains("already finds"));
    assert_eq!(with("1 FROM payouts WHERE id = 3"), "overdraft");
    assert_eq!(with("1 FROM payouts WHERE id > 3"), "safe");
}

#[test]
fn code_is_refused_only_if_it_may_reach_a_table_in_use() {
    const TRIGGER: &str = "CREATE TABLE x (n INT); CREATE FUNCTION f() RETURNS trigger AS $$ BEGIN DELETE FROM t; END $$; \
        CREATE TRIGGER wipe AFTER INSERT ON x EXECUTE FUNCTION f()";
    const SECURE: &str = "ALTER TABLE t ENABLE ROW LEVEL SECURITY";
    const UNLESS: &str = "IF NOT EXISTS (SELECT 1 FROM pg_class WHERE relname =";
    const PAY: &str =
        "CREATE PROCEDURE p() LANGUAGE plpgsql AS $$ BEGIN UPDATE t SET v = v + 1; END $$";
    check(
        Postgres,
        &format!(
            "
        {TRIGGER} | SELECT 1 | safe
        {TRIGGER} | INSERT INTO x VALUES (1) | 2: `CREATE TRIGGER wipe` may affect `x`
        {TRIGGER}; INSERT INTO x VALUES (1) | SELECT 1 | 2: `CREATE TRIGGER wipe` may affect `t`
        {PAY} | SELECT 1 | safe
        {PAY}; CALL p() | SELECT 1 | 2: `CALL p` may affect `t`
        {PAY}; CALL p() | SELECT 1; -- run: p() | safe
        CREATE POLICY own ON t USING (v > 0) | SELECT v FROM t | safe
        {SECURE} | SELECT 1 | safe
        {SECURE} | SELECT v FROM t | 2: `ENABLE ROW LEVEL SECURITY`
        CREATE POLICY own ON t USING (v > 0); {SECURE} | SELECT v FROM t | 2: `CREATE POLICY own`
        CREATE RULE keep AS ON DELETE TO t DO INSTEAD NOTHING | SELECT 1 | 2: `CREATE RULE keep`
        DO $$ BEGIN CREATE ROLE app; END $$ | SELECT 1 | safe
        DO $$ BEGIN UPDATE t SET v = 1; END $$ | SELECT 1 | 2: `DO` may affect `t`
        DO $$ BEGIN CREATE UNIQUE INDEX one ON t (v); EXCEPTION WHEN duplicate_table THEN NULL; END $$ | INSERT INTO t VALUES (7, 5) ON CONFLICT (v) DO NOTHING | safe
        DO $$ BEGIN {UNLESS} 'one') THEN CREATE UNIQUE INDEX one ON t (v); END IF; END $$ | INSERT INTO t VALUES (7, 5) ON CONFLICT (v) DO NOTHING | safe
        DO $$ BEGIN {UNLESS} 'two') THEN CREATE UNIQUE INDEX one ON t (v); END IF; END $$ | SELECT 1 | 2: `DO` may affect `t`
        CREATE INDEX one ON t (v); DO $$ BEGIN {UNLESS} 'one') THEN CREATE UNIQUE INDEX one ON t (v); END IF; END $$ | SELECT 1 | 2: `DO` may affect `t`
        DO $$ BEGIN {UNLESS} 'w') THEN ALTER TABLE t ADD COLUMN w INT; UPDATE t SET w = 1; END IF; END $$ | SELECT 1 | 2: `DO` may affect `t`
        ALTER TABLE t ADD CHECK (v < 900); DO $$ BEGIN ALTER TABLE t ADD CONSTRAINT t_v_check CHECK (v < 9); EXCEPTION WHEN duplicate_object THEN NULL; END $$ | SELECT 1 | 2: `DO` may affect `t`
        DO $$ BEGIN {UNLESS} 'one' OR relname = 't') THEN CREATE UNIQUE INDEX one ON t (v); END IF; END $$ | SELECT 1 | 2: `DO` may affect `t`
        DO $$ BEGIN EXECUTE made_up; END $$ | SELECT 1 | 2: `DO` may affect `t`
        CREATE VIEW w AS SELECT * FROM t | SELECT * FROM w | 2: `CREATE VIEW w`
        CREATE TABLE x () INHERITS (t) | SELECT 1 | 2: `INHERITS (t)`
        SET default_transaction_isolation = serializable | SELECT 1 | 2: `SET default_
        SET a = 1 CREATE UNIQUE INDEX ON t (v) | SELECT 1 | 2: The SQL cannot be read
        CREATE UNIQUE INDEX ON tt (v) | SELECT 1 | 2: There is no table `tt`"
        ),
    );
}

#[test]
fn columns_and_constraints_block_only_where_they_count() {
    let rows = vec!["(1)"; 200].join(", ");
    check(Postgres, &format!("
        CREATE TABLE x (n INT); INSERT INTO x VALUES {rows} | SELECT 1 | safe
        CREATE TABLE x (n INT); INSERT INTO x VALUES {rows} | SELECT n FROM x | 2: The table `x` would have more
        CREATE TABLE x (n INT, p POINT) | SELECT n, p FROM x; INSERT INTO x (n) VALUES (1) | safe
        CREATE TABLE x (n INT, p POINT) | SELECT p INTO :p FROM x | 2: `point`
        CREATE TABLE x (key TEXT PRIMARY KEY) | INSERT INTO x (key) VALUES ('a'); DELETE FROM x WHERE key = 'a' | safe
        CREATE TABLE x (n INT REFERENCES t ON DELETE CASCADE, p POINT) | DELETE FROM t | 4: A foreign key refers
        CREATE TABLE x (n INT, u INT REFERENCES auth.users) | UPDATE x SET n = 1 WHERE u = 1 | safe
        CREATE TABLE x (n INT, u INT REFERENCES auth.users) | UPDATE x SET u = 1 | safe
        CREATE TABLE x (n INT, u INT REFERENCES users) | UPDATE x SET u = 1 | 2: There is no table `users`
        CREATE TABLE pay.t (n INT) | UPDATE pay.t SET n = t.n + 1 | safe
        CREATE TABLE x (n INT, EXCLUDE USING gist (n WITH &&)) | INSERT INTO x VALUES (1) | 2: `EXCLUDE`
        CREATE INDEX ON t USING hash (v) | UPDATE t SET v = 1000 | rich"));
    check(
        MySql,
        "
        CREATE INDEX i ON t (id DESC) | UPDATE t SET v = 1 WHERE id = 1 | 2: `INDEX (id DESC)`
        CREATE TABLE x (n INT, rest INT UNSIGNED AS (n - 5)) | UPDATE x SET n = 1 | 2:
        CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO DELETE FROM t | SELECT 1 | 2: `CREATE EVENT e`",
    );
}

#[test]
fn what_a_write_evaluates_may_call_only_harmless_functions() {
    const ADD: &str = "INSERT INTO x (n) VALUES (1)";
    const REFUSED: &str = "2: A write to `x` can call";
    check(Postgres, &format!("
        CREATE TABLE x (n INT, m INT DEFAULT ticket()) | {ADD} | {REFUSED} `ticket`
        CREATE TABLE x (n INT, m INT DEFAULT public.ticket()) | UPDATE x SET n = 1 | safe
        CREATE TABLE x (n INT, m INT DEFAULT public.ticket()) | INSERT INTO x (n, m) VALUES (1, 1) | safe
        CREATE TABLE x (n INT, m TEXT DEFAULT md5(random()::varchar(9))) | {ADD} | safe
        CREATE TABLE x (n INT, m TEXT DEFAULT app.md5('a')) | {ADD} | {REFUSED} `app.md5`
        CREATE FUNCTION md5() RETURNS int AS $$ DELETE FROM y $$; CREATE TABLE x (n INT, m INT DEFAULT md5()) | {ADD} | {REFUSED}
        CREATE TABLE x (n INT, m INT GENERATED ALWAYS AS (f(n)) STORED) | UPDATE x SET n = 1 | {REFUSED}
        CREATE TABLE x (n INT, m INT CHECK (f(m))) | UPDATE x SET n = 1 | {REFUSED}
        CREATE TABLE x (n INT); CREATE INDEX ON x (f(n)) | {ADD} | {REFUSED}
        CREATE TABLE x (n INT); CREATE INDEX ON x (n) WHERE f(n) | {ADD} | {REFUSED}
        CREATE TABLE x (n INT); CREATE INDEX ON x USING hash (abs(n)) WHERE (n IN (1)) | {ADD} | safe
        CREATE DOMAIN d AS INT DEFAULT f(); CREATE DOMAIN e AS d; CREATE TABLE x (n INT, m e) | {ADD} | {REFUSED}
        CREATE DOMAIN d AS INT DEFAULT f(); CREATE TABLE x (n INT, m d) | INSERT INTO x (n, m) VALUES (1, 1) | safe
        CREATE DOMAIN d AS INT CHECK (f(VALUE)); CREATE TABLE x (n INT, m d) | INSERT INTO x (n, m) VALUES (1, 1) | {REFUSED}
        CREATE DOMAIN d AS INT CHECK (f(VALUE)); CREATE DOMAIN e AS d; CREATE TABLE x (n INT, m e) | UPDATE x SET m = 1 | {REFUSED}
        CREATE DOMAIN d AS INT CHECK (f(VALUE)); CREATE TABLE x (n INT, m INT) | UPDATE x SET m = 1::public.d | {REFUSED}
        CREATE DOMAIN d AS INT; ALTER DOMAIN d ADD CHECK (f(VALUE)); CREATE TABLE x (n INT, m d) | {ADD} | {REFUSED}"));
}

#[test]
fn if_not_exists_skips_a_definition_whose_name_is_taken() {
    const UNIQUE: &str = "CREATE UNIQUE INDEX IF NOT EXISTS";
    const TWINS: &str = "ON t (v) | INSERT INTO t VALUES (2, 1000), (3, 1000)";
    let long = "i".repeat(63);
    check(
        Postgres,
        &format!(
            r#"
        {UNIQUE} i {TWINS} | safe
        CREATE INDEX i ON t (v); {UNIQUE} i {TWINS} | rich
        CREATE INDEX "I" ON t (v); {UNIQUE} i {TWINS} | safe
        CREATE INDEX {long}a ON t (v); {UNIQUE} {long}b {TWINS} | rich
        CREATE INDEX i ON t (v); DROP INDEX i; {UNIQUE} i {TWINS} | safe
        CREATE TABLE x (n INT CONSTRAINT i UNIQUE); {UNIQUE} i {TWINS} | rich
        CREATE TABLE pay.x (n INT CONSTRAINT i UNIQUE); {UNIQUE} i {TWINS} | safe
        CREATE SEQUENCE i; {UNIQUE} i {TWINS} | rich
        {UNIQUE} t {TWINS} | rich
        {UNIQUE} t_pkey {TWINS} | rich
        CREATE INDEX ON t (v); {UNIQUE} t_v_idx {TWINS} | rich
        CREATE INDEX ON t (abs(v)); {UNIQUE} t_abs_idx {TWINS} | 2: The name `t_abs_idx` may be taken
        CREATE INDEX x ON t (v); CREATE TABLE IF NOT EXISTS x (n INT) | DELETE FROM x | 2: The name `x` may be taken
        CREATE SEQUENCE s START 1000; CREATE SEQUENCE IF NOT EXISTS s START 1; CREATE TABLE x (n INT DEFAULT nextval('s'), m INT) | INSERT INTO x (m) VALUES (1) RETURNING n INTO :n; UPDATE t SET v = :n | rich"#
        ),
    );
    check(
        MySql,
        "CREATE PROCEDURE p() DELETE FROM t; CREATE PROCEDURE IF NOT EXISTS p() SELECT 1 | SELECT 1; -- run: p() | 2: `p` appears twice",
    );
}

#[test]
fn two_spellings_race_for_a_name_if_its_collation_equates_them() {
    let table = "CREATE TABLE tags (name VARCHAR(9)";
    let added = "CREATE TABLE tags (n INT) COLLATE=utf8mb4_bin; ALTER TABLE tags ADD name CHAR(9)";
    for (setup, a, b, races) in [
        (format!("{table})"), "ß", "ss", true),
        (format!("{table})"), "ß", "s", false),
        (format!("{table})"), "🍣", "🍺", false),
        (format!("{table}) COLLATE=utf8mb4_general_ci CHARSET=utf8mb4"), "ß", "s", true),
        (format!("{table} COLLATE utf8mb4_unicode_ci)"), "🍣", "🍺", true),
        (format!("{table}) CHARSET=latin1"), "ü", "y", true),
        (format!("{table} CHARACTER SET latin1)"), "ü", "u", false),
        (format!("{table} CHARACTER SET utf8mb4) COLLATE=utf8mb4_bin"), "a", "A", true),
        (format!("CREATE DATABASE d CHARSET = utf8; USE d; {table})"), "ß", "s", true),
        (added.to_owned(), "a", "A", false),
    ] {
        for passed_over in ["", "CREATE TABLE places (at POINT);"] {
            let text = format!(
                "{setup}; {passed_over}
                -- transaction: tag(name)
                IF :name = '🚫' THEN RETURN; END IF;
                SELECT COUNT(*) INTO :n FROM tags WHERE name = :name;
                IF :n = 0 THEN INSERT INTO tags (name) VALUES (:name); END IF;
                -- run: tag('{a}')
                -- run: tag('{b}')
                -- never: twice
                SELECT name FROM tags GROUP BY name HAVING COUNT(*) > 1;"
            );
            assert_eq!(answer(&text, MySql), if races { "twice" } else { "safe" }, "{text}");
        }
    }
}

#[test]
fn text_that_a_collation_might_fold_comes_with_an_assumption() {
    let is_stated = |engine, options: &str, value: &str| {
        let text = format!(
            "CREATE TABLE tags (name VARCHAR(9)) {options};
            -- transaction: untag(tag)
            DELETE FROM tags WHERE name = :tag;
            -- run: untag('{value}')"
        );
        format!("{:?}", read(&text, engine).unwrap()).contains("Your server may compare")
    };
    for value in ["ß", "ü", "🍣", "１", "か"] {
        assert!(is_stated(MySql, "", value), "{value}");
        assert!(!is_stated(MySql, "COLLATE=utf8mb4_bin", value) && !is_stated(Postgres, "", value));
    }
    assert!(!is_stated(MySql, "COMMENT='标签（旧）'", "张三"));
}

#[test]
fn two_spellings_are_refused_if_their_equality_is_in_doubt() {
    let tags = |rest: &str, a: &str, b: &str| {
        format!(
            "CREATE TABLE tags (name VARCHAR(9){rest};
            -- transaction: untag(tag)
            DELETE FROM tags WHERE name = :tag;
            -- run: untag('{a}')
            -- run: untag('{b}')"
        )
    };
    let unused =
        "); CREATE TABLE places (name TEXT, at POINT); INSERT INTO places VALUES ('カ', NULL)";
    for (rest, a, b, is_refused) in [
        (")", "か", "カ", true),
        (")", "か", "き", false),
        (")", "A1", "a１", true),
        (")", "é", "e\u{301}", true),
        (")", "ab", "a\u{ad}b", true),
        (")", "한", "\u{1112}\u{1161}\u{11ab}", true),
        (")", "张三（甲）", "张三（乙）", false),
        (") COLLATE=utf8mb4_unicode_ci", "ハハ", "パパ", true),
        (") COLLATE=utf8mb4_general_ci", "か", "カ", false),
        (") COLLATE=utf8mb4_bin", "か", "カ", false),
        (") COLLATE=utf8mb4_turkish_ci", "ALI", "ali", true),
        (") COLLATE=utf8mb4_turkish_ci", "Ali", "ali", false),
        (") COLLATE=utf8mb4_german2_ci", "Müller", "Mueller", true),
        (") COLLATE=utf8mb4_spanish_ci", "peña", "pena", true),
        (") CHARSET=gbk", "张三", "李四", false),
        (") CHARSET=gbk", "u1", "v1", false),
        (") CHARSET=gbk", "ALI", "ali", false),
        (") CHARSET=gbk", "y", "~", true),
        (") COLLATE=utf8mb4_roman_ci", "u1", "v1", true),
        (" COLLATE utf8mb4_general_ci, note TEXT)", "ß", "s", true),
        (" COLLATE utf8mb4_general_ci, note TEXT)", "é", "E", false),
        (unused, "か", "き", false),
    ] {
        let text = tags(rest, a, b);
        let refusal = format!(
            "5: The model cannot tell whether your collation takes '{b}' and '{a}' (line 4)"
        );
        let found = answer(&text, MySql);
        assert!(found.starts_with(if is_refused { &refusal } else { "safe" }), "{text}\n{found}");
    }
    assert_eq!(answer(&tags(")", "か", "カ"), Postgres), "safe");
    let greek = answer(&tags(")", "α", "b"), MySql);
    assert!(greek.contains("'α' has a letter whose case the collation ignores"), "{greek}");
    assert_eq!(answer(&tags(") COLLATE=utf8mb4_bin", "α", "b"), MySql), "safe");
    let unlisted = read(&tags(") CHARSET=gbk", "a", "b"), MySql).unwrap();
    assert!(format!("{unlisted:?}").contains("your collation, which is not modelled"));
}
