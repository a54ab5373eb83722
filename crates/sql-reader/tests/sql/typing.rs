//! The type that each literal and operation gets. `tests/fidelity/transactions/typing/` holds all of it against real servers.

use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level;
use faultline_sql_reader::read;

use super::calls::file_with;
use super::refusals::assert_refused;
use super::search::verdict;
use super::values::check;
use super::{A, Console};

const ORDERS: &str = "
    CREATE TYPE states AS ENUM ('new', 'paid', 'done');
    CREATE TABLE orders (id INT PRIMARY KEY, cents INT, state states, code CHAR(4), note VARCHAR(6), day DATE,
        seen TIMESTAMP, sent TIMESTAMPTZ);
    INSERT INTO orders VALUES
        (1, 3000000, 'done', 'a   ', 'INV_1', '2024-03-01', '2024-03-01 09:00:00', '2024-03-01 09:00:00'),
        (2, 1, 'new', 'b', 'inv-2     ', NULL, NULL, NULL),
        (3, 1, 'paid', NULL, NULL, NULL, NULL, NULL)";

/// Checks lines of `SQL => words` that the refusal has.
#[track_caller]
fn check_refused(engines: &[Engine], cases: &str) {
    for &engine in engines {
        for (sql, words) in cases.lines().filter_map(|line| line.trim().split_once(" => ")) {
            let answer = Console::new(engine, Level::ReadCommitted, ORDERS).say(A, sql);
            assert!(answer.contains(words), "{engine:?}: {sql} gives {answer}");
        }
    }
}

#[test]
fn quoted_text_takes_the_type_beside_it() {
    check(
        &Engine::ALL,
        ORDERS,
        "
        SELECT COUNT(*) FROM orders WHERE day = '2024-03-01 10:00:00' => 1 | 0
        SELECT COUNT(*) FROM orders WHERE day IN ('2024-03-01 10:00:00', '2024-03-05') => 1 | 0
        SELECT COUNT(*) FROM orders WHERE DATE(seen) >= '2024-03-01 10:00:00' => 1 | 0
        UPDATE orders SET sent = '2024-03-01 12:00:00+01:00'; SELECT MAX(sent) FROM orders => '2024-03-01 11:00:00'
        UPDATE orders SET seen = '2024-03-01 12:00:00+01:00'; SELECT MAX(seen) FROM orders => '2024-03-01 12:00:00' | '2024-03-01 11:00:00'",
    );
}

#[test]
fn a_char_has_no_trailing_spaces_and_a_varchar_loses_the_excess() {
    check(
        &Engine::ALL,
        ORDERS,
        "
        SELECT id FROM orders WHERE code = 'a' => 1
        SELECT note FROM orders WHERE id = 2 => 'inv-2 '",
    );
}

#[test]
fn integers_overflow_in_their_own_type() {
    check(
        &Engine::ALL,
        ORDERS,
        "
        SELECT cents * 750 FROM orders WHERE id = 1 => 22003 | 2250000000
        SELECT cents * 4000000000 FROM orders WHERE id = 1 => 12000000000000000
        SELECT cents * 4000000000000000 FROM orders WHERE id = 1 => 22003 | 1690",
    );
}

#[test]
fn quotients_have_each_engines_places() {
    check(
        &Engine::ALL,
        ORDERS,
        "
        SELECT AVG(cents) FROM orders => 1000000.666666666667 | 1000000.6667
        SELECT 1.0 / 3 * 3 => 0.99999999999999999999 | 1.00000
        SELECT AVG(cents) FROM orders WHERE id > 3 => NULL",
    );
}

#[test]
fn enums_are_ordered_by_their_labels_where_the_engine_does_so() {
    check(
        &Engine::ALL,
        ORDERS,
        "
        SELECT id FROM orders ORDER BY state => (2), (3), (1)
        SELECT MAX(state) FROM orders => 'done' | 'paid'
        SELECT id FROM orders WHERE state < 'paid' ORDER BY id => 2 | (1), (2)",
    );
}

#[test]
fn a_label_that_is_added_later_takes_its_place() {
    let file =
        "CREATE TYPE rank AS ENUM ('low', 'high'); ALTER TYPE rank ADD VALUE 'mid' BEFORE 'high';
        CREATE TABLE jobs (id INT PRIMARY KEY, rank rank); INSERT INTO jobs VALUES (1, 'low');
        -- transaction: raise
        UPDATE jobs SET rank = 'mid' WHERE id = 1;
        -- never: too_high
        SELECT * FROM jobs WHERE rank >= 'high'";
    let judge =
        |text: &str| verdict(&read(text, Postgres).unwrap(), Level::ReadCommitted, 1000).unwrap();
    assert_eq!(judge(file), "safe");
    assert_eq!(judge(&file.replace("BEFORE", "AFTER")), "too_high");
}

#[test]
fn like_follows_the_collation_and_nulls_go_where_they_are_told() {
    check(
        &Engine::ALL,
        ORDERS,
        r"
        SELECT COUNT(*) FROM orders WHERE note LIKE 'INV_%' => 1 | 2
        SELECT id FROM orders WHERE note LIKE '%\_%' => 1
        SELECT id FROM orders WHERE note LIKE CONCAT('%', id) => 1
        SELECT id FROM orders WHERE note NOT LIKE '%!_%' ESCAPE '!' => 2",
    );
    check(
        &[Postgres],
        ORDERS,
        "
        SELECT id FROM orders ORDER BY code NULLS FIRST => (3), (1), (2)
        SELECT id FROM orders ORDER BY code DESC NULLS LAST => (2), (1), (3)",
    );
}

#[test]
fn what_the_table_lacks_is_refused_in_the_files_words() {
    check_refused(&Engine::ALL, "
        SELECT 1 FROM orders WHERE state = 'payed' => 'payed' is not a label of its enum. Write one of these: new, paid, done.
        SELECT 1 FROM orders WHERE day = '2024-02-30' => '2024-02-30' is read as
        SELECT 1 FROM orders WHERE id = 1 AND note = cents => In `note = cents`, TEXT and
        UPDATE orders SET day = note => In `day = note`, TEXT does not become DATE
        SELECT DISTINCT cents FROM orders ORDER BY id => must be in the select list");
    check_refused(&[Postgres], "
        SELECT 1 FROM orders WHERE cents = '1.5' => '1.5' is read as INTEGER
        UPDATE orders SET state = CASE WHEN id = 1 THEN 'new' ELSE 'paid' END => TEXT does not become ENUM
        SELECT 1 FROM orders WHERE code LIKE 'a' => In `code LIKE 'a'`, CHAR
        SELECT COALESCE(cents, 2147483647 + 1) FROM orders => does not fit
        SELECT note::int FROM orders => Use a value or a column of that type
        SELECT ROUND(cents) / 2 FROM orders => cast its argument to NUMERIC
        SELECT 1 FROM orders WHERE seen < '2024-03-01 09:00:00.6' => Write it in whole seconds
        SELECT IFNULL(cents, 0) FROM orders => PostgreSQL has no `ifnull(…, …)`
        SELECT NOW() - INTERVAL 5 DAY => PostgreSQL has no `INTERVAL 5 DAY`");
    check_refused(
        &[MySql],
        "
        SELECT cents - '0.1' FROM orders => Write a number without quotes
        SELECT COALESCE(day, '2099-12-31') FROM orders => CAST('2024-01-31' AS DATE)
        SELECT CAST(cents AS BIGINT) FROM orders => MySQL has no `CAST(… AS BIGINT)`
        SELECT 1 FROM orders WHERE sent < '2024-03-01 10:00:00+01:00' => may drop it here
        SELECT id FROM orders ORDER BY code NULLS LAST => MySQL has no `NULLS LAST`",
    );
}

#[test]
fn a_routines_parameter_keeps_its_declared_type() {
    let file = "CREATE TABLE fees (id INT PRIMARY KEY, fee BIGINT); INSERT INTO fees VALUES (1, 0);
        CREATE FUNCTION charge(cents BIGINT) RETURNS void LANGUAGE plpgsql AS $$
        BEGIN UPDATE fees SET fee = cents * 750 WHERE id = 1; END $$;
        -- run: charge(3000000)";
    assert_eq!(verdict(&read(file, Postgres).unwrap(), Level::ReadCommitted, 100).unwrap(), "safe");
    assert_refused(Postgres, &file.replace("cents BIGINT", "cents INT"), 3, "does not fit");
}

#[test]
fn an_offset_is_refused_beside_a_dump_in_another_zone() {
    let file = "SET standard_conforming_strings = on;
        CREATE TABLE holds (id INT PRIMARY KEY, until TIMESTAMPTZ);
        INSERT INTO holds VALUES (1, '2024-03-01 10:00:00+01');
        -- transaction: release
        DELETE FROM holds WHERE until = '2024-03-01 10:00:00+01:00';";
    assert_refused(Postgres, file, 5, "the server’s own zone");
    read(&file.replace(":00+01'", ":00+00'"), Postgres).unwrap();
}

#[test]
fn one_engines_spelling_leaves_the_other_out() {
    for (value, other) in [
        ("IFNULL(v, 0)", Postgres),
        ("v::bigint", MySql),
        ("CASE WHEN NOW() > NOW() - INTERVAL '1 day' THEN 1 END", MySql),
        ("CASE WHEN NOW() > NOW() - INTERVAL 1 DAY THEN 1 END", Postgres),
    ] {
        let file = file_with(&format!("UPDATE t SET v = {value}"));
        let is_left_out = |engine| match read(&file, engine) {
            Ok(recipe) => recipe.foreign.is_some(),
            Err(refusal) => refusal.is_for_other_engine,
        };
        assert_eq!(
            Engine::ALL.map(is_left_out),
            Engine::ALL.map(|engine| engine == other),
            "{value}"
        );
    }
}

#[test]
fn order_by_means_a_column_of_the_result_where_postgresql_does() {
    check(&[Postgres], ORDERS, "
        SELECT cents FROM orders ORDER BY (1), id LIMIT 1 => 1
        UPDATE orders SET cents = 4 WHERE id > 1; SELECT cents::text FROM orders ORDER BY cents LIMIT 1 => '3000000'");
}

#[test]
fn texts_are_joined_after_their_arithmetic() {
    check(&[Postgres], ORDERS, "
        SELECT 'no. ' || id + 1000 FROM orders WHERE id = 1 => 'no. 1001'
        SELECT id + 1 || ' of ' || id * 3 + 4 * 2 - 1 || '.' FROM orders WHERE id = 2 => '3 of 13.'");
}

#[test]
fn what_postgresql_reads_otherwise_is_refused() {
    check_refused(
        &[Postgres],
        "
        SELECT cents # 1 FROM orders => cannot be read at `#`
        SELECT cents /* a /* b */ + 1 -- */ => nests comments
        SELECT 1 FROM orders WHERE cents!=-5 => cannot be read at `!=-`
        SELECT 1 FROM orders WHERE 1 < id < TRUE => cannot be read
        INSERT INTO orders (id) SELECT DISTINCT '7' => TEXT does not become INTEGER
        SELECT NULL >= cents * 750 FROM orders => may or may not compute it",
    );
    for setting in [
        "TIME ZONE 'Asia/Tokyo'",
        "standard_conforming_strings = off",
        "transform_null_equals = on",
    ] {
        assert_refused(
            Postgres,
            &format!("SET {setting};\n{}", file_with("UPDATE t SET v = 1")),
            1,
            "SET",
        );
    }
}

#[test]
fn a_shift_of_unique_values_is_refused_in_either_direction() {
    let setup = "CREATE TABLE line (id INT PRIMARY KEY, place INT UNIQUE); INSERT INTO line VALUES (1, 1), (2, 2)";
    let answer = |by| {
        Console::new(Postgres, Level::ReadCommitted, setup)
            .say(A, &format!("UPDATE line SET place = place + {by}"))
    };
    assert!(
        answer(1).contains("their order decides") && answer(-1).contains("their order decides")
    );
    assert_eq!(answer(2), "UPDATE 2");
}

/// Writes a file that calls a function of PL/pgSQL with 80.
fn with_function(body: &str) -> String {
    format!(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 100);
        CREATE FUNCTION debit(n INT) RETURNS void LANGUAGE plpgsql AS $$ BEGIN UPDATE t SET v = v - n; END $$;
        CREATE FUNCTION pay(amount INT) RETURNS void LANGUAGE plpgsql AS $$ {body} END $$;
        -- run: pay(80)"
    )
}

#[test]
fn what_pl_pgsql_rejects_is_refused() {
    for (body, words) in [
        ("BEGIN SELECT 1 FROM t FOR UPDATE; PERFORM debit(amount);", "no destination"),
        ("BEGIN SELECT pg_advisory_xact_lock(1);", "no destination"),
        ("BEGIN UPDATE t SET v = 0 RETURNING v;", "no destination"),
        ("DECLARE fee CONSTANT INT := 1; BEGIN fee := 2; PERFORM debit(fee);", "CONSTANT"),
    ] {
        assert_refused(Postgres, &with_function(body), 3, words);
    }
    let wide = with_function("DECLARE n BIGINT := amount; BEGIN PERFORM debit(n);");
    assert_refused(Postgres, &wide, 2, "BIGINT does not become INTEGER");
    let right = with_function(
        "DECLARE fee CONSTANT INT := 1; BEGIN PERFORM 1 FROM t FOR UPDATE; PERFORM debit(amount + fee);",
    );
    read(&right, Postgres).unwrap();
    assert_refused(
        Postgres,
        &right.replace("pay(80)", "pay(19.99)"),
        3,
        "DECIMAL does not become INTEGER",
    );
}

#[test]
fn a_column_that_the_server_fills_is_computed_or_refused_where_it_counts() {
    let stamped = "CREATE TABLE t (id INT PRIMARY KEY, v INT, twice INT); INSERT INTO t VALUES (1, 50, 100);
        CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.twice := NEW.v * 2; RETURN NEW; END $$;
        CREATE TRIGGER fill BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION fill();
        -- transaction: add
        UPDATE t SET v = v + 1;\n";
    let ruled =
        read(&format!("{stamped}-- never: large\nSELECT id FROM t WHERE twice > 100"), Postgres);
    assert_eq!(verdict(&ruled.unwrap(), Level::ReadCommitted, 100).unwrap(), "large");
    let report = format!("{stamped}-- transaction: report\nSELECT twice FROM t;");
    assert_refused(Postgres, &report, 7, "returns `t.twice`");

    let domain = "CREATE DOMAIN email AS TEXT NOT NULL; CREATE TABLE users (id INT, mail email);
        -- transaction: add
        INSERT INTO users (id) VALUES (1);";
    assert_refused(Postgres, domain, 1, "`users.mail`");
}
