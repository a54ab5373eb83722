//! “Safe” needs a witness: each call takes part, each rule watches a row that changes, and no result goes unseen.

use std::process::Output;

use serde_json::Value;

use super::sql::{cells, with_file};
use crate::common::command::{json, run_script, run_with_input, stderr, stdout};

const TABLES: &str = "
    CREATE TABLE accounts (id INT PRIMARY KEY, kind VARCHAR(9), balance INT NOT NULL);
    CREATE TABLE ledger (id SERIAL PRIMARY KEY, account INT NOT NULL, amount INT NOT NULL);
    CREATE TABLE alarms (total INT);
    INSERT INTO accounts VALUES (1, 'bank', 100), (2, 'shop', 100);";

const READ_COMMITTED: [&str; 2] = ["postgres", "read-committed"];
const REPEATABLE_READ: [&str; 2] = ["postgres", "repeatable-read"];
const MYSQL: [&str; 2] = ["mysql", "read-committed"];

fn ask(command: &str, sql: &str, [engine, level]: [&str; 2]) -> Output {
    let test = std::thread::current().name().unwrap().replace(':', "-");
    let (engine, level) = (format!("--set=engine={engine}"), format!("--set=isolation={level}"));
    let flags = [&engine, &level, "--json"];
    with_file(command, &format!("{test}.sql"), format!("{TABLES}\n{sql}"), &flags)
}

fn cell(sql: &str, place: [&str; 2]) -> Value {
    let output = ask("explore", sql, place);
    assert!(!output.stdout.is_empty(), "{sql}\n{}", stderr(&output));
    cells(&output).remove(0)
}

/// Returns a cell's verdict, and after it the kinds of its warnings about calls and rules.
fn answer(sql: &str, place: [&str; 2]) -> String {
    let cell = cell(sql, place);
    let kinds =
        cell["warnings"].as_array().unwrap().iter().map(|own| own["kind"].as_str().unwrap());
    let kinds = kinds.filter(|kind| kind.ends_with("_call") || kind.ends_with("_rule"));
    cell["verdict"].as_str().into_iter().chain(kinds).collect::<Vec<_>>().join(" ")
}

const WITHDRAW: &str = "
    CREATE FUNCTION debit(n int) RETURNS void LANGUAGE sql AS $$
      UPDATE accounts SET balance = balance - n WHERE id = 1 AND balance >= n $$;
    -- transaction: withdraw(account, amount)
    UPDATE accounts SET balance = balance - :amount WHERE id = :account AND balance >= :amount;
    -- transaction: logged(amount)
    INSERT INTO alarms VALUES (0);
    INSERT INTO ledger (account, amount) VALUES (1, :amount);
    -- run: withdraw(1, 80)";

#[test]
fn a_call_that_never_takes_effect_is_not_tested_unless_it_is_marked() {
    for (line, expected) in [
        ("-- run: withdraw(1, 70)", "safe"),
        ("-- run: withdraw(9, 70)", "not_tested idle_call"),
        ("-- run: withdraw(1, 0)", "not_tested idle_call"),
        ("-- run: debit(700)", "not_tested idle_call"),
        ("-- run: logged(NULL)", "not_tested failing_call"),
        ("-- run: withdraw(1, 700) declined", "safe"),
        ("-- run: withdraw(1, 700); DECLINED; -- too much", "safe"),
        ("-- run withdraw(1, 700) declined", "safe"),
        ("-- run: withdraw(1, 700) -- declined", "not_tested idle_call"),
        ("-- run: SELECT debit(700) declined", "safe"),
        ("-- run: logged(NULL) declined", "safe_error"),
        ("-- run: debit(700) declined\n-- run: debit(800)", "not_tested idle_call"),
    ] {
        assert_eq!(answer(&format!("{WITHDRAW}\n{line}"), READ_COMMITTED), expected, "{line}");
    }
}

#[test]
fn a_slip_beside_the_mark_is_refused() {
    for (line, said) in [
        ("-- run: withdraw(1, 700) denied", "Only the word `declined` may follow"),
        ("-- rnu: withdraw(1, 700) declined", "looks like a call"),
    ] {
        let output = ask("explore", &format!("{WITHDRAW}\n{line}"), READ_COMMITTED);
        assert!(stderr(&output).contains(said), "{line}: {}", stderr(&output));
    }
}

#[test]
fn every_search_says_what_to_correct_in_an_idle_call() {
    let sql = format!("{WITHDRAW}\n-- run: withdraw(9, 70)");
    let script = format!("run wallet/sql\nprogram\n{TABLES}{sql}");
    let from = run_with_input(&["explore", "--from", "-", "--faults=0"], script.as_bytes());
    for output in [ask("explore", &sql, READ_COMMITTED), ask("why", &sql, READ_COMMITTED), from] {
        let said = stdout(&output);
        assert_eq!(output.status.code(), Some(2), "{said}");
        assert!(said.contains("Not tested: a call") && said.contains("word “declined”"), "{said}");
    }
}

#[test]
fn a_call_whose_only_write_reports_damage_need_not_write() {
    for (value, rule, expected) in [
        (":total", "SELECT * FROM alarms", "safe"),
        ("1", "SELECT * FROM alarms WHERE total = 1", "safe"),
        ("2", "SELECT * FROM alarms WHERE total = 1", "not_tested untested_rule idle_call"),
        (
            ":total",
            "SELECT * FROM alarms WHERE total IS NULL",
            "not_tested untested_rule idle_call",
        ),
    ] {
        let sql = format!(
            "{WITHDRAW}
            -- transaction: audit
            SELECT SUM(balance) INTO :total FROM accounts;
            IF :total < 0 THEN INSERT INTO alarms VALUES ({value}); END IF;
            -- run: audit()
            -- never: alarm
            {rule};"
        );
        assert_eq!(answer(&sql, READ_COMMITTED), expected, "{value} {rule}");
    }
}

/// Tells whether two calls that `write` put a rule to the test.
fn tests(write: &str, rule: &str) -> bool {
    let sql = format!(
        "-- transaction: go(n)\n{write};\n-- run: go(1)\n-- run: go(2)\n-- never: wrong\n{rule};"
    );
    match &*answer(&sql, READ_COMMITTED) {
        "safe" => true,
        "not_tested untested_rule" => false,
        other => panic!("{other}: {sql}"),
    }
}

#[test]
fn a_rule_must_select_a_row_that_is_updated() {
    let debit = "UPDATE accounts SET balance = balance - :n WHERE id = 2";
    let all_columns = "UPDATE accounts SET kind = 'shop', balance = balance - :n WHERE id = 2";
    let moves = "UPDATE accounts SET kind = 'shut', balance = balance - :n WHERE id = 2";
    for (write, condition, is_tested) in [
        (debit, "id = 2 AND balance < 0", true),
        (debit, "id = 1 AND balance < 0", false),
        (debit, "id < 2 AND balance < 0", false),
        (debit, "kind = 'shpo' AND balance < 0", false),
        (debit, "id = 1 AND balance < 0 OR id = 3 AND balance > 500", false),
        (debit, "id = 1 AND balance < 0 OR balance > 500", true),
        (debit, "id = 1 AND (SELECT SUM(balance) FROM accounts) < 0", true),
        (debit, "id = 3 AND (SELECT SUM(balance) FROM accounts) < 0", false),
        (all_columns, "kind = 'bank' AND balance < 0", false),
        (moves, "kind = 'shut' AND balance < 0", true),
    ] {
        let rule = format!("SELECT * FROM accounts WHERE {condition}");
        assert_eq!(tests(write, &rule), is_tested, "{write}: {rule}");
    }
}

#[test]
fn a_rule_must_select_a_row_that_is_inserted_also_through_a_join() {
    let entry = "INSERT INTO ledger (account, amount) VALUES (2, :n)";
    for rule in [
        "SELECT SUM(amount) FROM ledger WHERE account = # HAVING SUM(amount) < 0",
        "SELECT * FROM ledger WHERE account = # AND amount < 0",
        "SELECT a.id FROM accounts a JOIN ledger l ON l.account = a.id WHERE a.id = # GROUP BY a.id HAVING SUM(l.amount) < 0",
        "SELECT * FROM accounts a WHERE a.id = # AND (SELECT SUM(amount) FROM ledger WHERE account = a.id) < 0",
        "SELECT a.id FROM accounts a LEFT JOIN ledger l ON l.account = a.id WHERE a.id = # AND l.amount < 0",
    ] {
        let tested = ["1", "2"].map(|account| tests(entry, &rule.replace('#', account)));
        assert_eq!(tested, [false, true], "{rule}");
    }
    let computed = "INSERT INTO alarms SELECT SUM(balance) FROM accounts";
    assert!(tests(computed, "SELECT * FROM alarms WHERE total = 250"));
}

#[test]
fn a_routines_argument_is_fixed_and_what_a_trigger_sets_is_not() {
    let open = "CREATE FUNCTION enrol(n int, k text) RETURNS void LANGUAGE sql AS $$
          INSERT INTO accounts VALUES (n, k, 0) $$;
        -- run: enrol(3, 'shop')
        -- run: enrol(4, 'shop')
        -- never: two
        SELECT COUNT(*) FROM accounts WHERE kind = 'bank' HAVING COUNT(*) > 1;";
    assert_eq!(answer(open, READ_COMMITTED), "not_tested untested_rule");
    let flagged = format!(
        "CREATE FUNCTION flag() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          IF NEW.balance < 0 THEN NEW.kind := 'debt'; END IF; RETURN NEW; END $$;
        CREATE TRIGGER flag BEFORE UPDATE ON accounts FOR EACH ROW EXECUTE FUNCTION flag();
        -- transaction: go
        {BUMP}
        -- never: debt
        SELECT * FROM accounts WHERE kind = 'debt' AND balance < 0;"
    );
    assert_eq!(answer(&flagged, READ_COMMITTED), "safe");
}

const MOVE: &str = "
    -- transaction: move
    BEGIN;
    UPDATE accounts SET balance = balance - 50 WHERE id = 1;
    UPDATE accounts SET balance = balance + 50 WHERE id = 2;
    COMMIT;
    -- run: move()
    -- run: report()";
const READS: &str = "SELECT balance INTO a FROM accounts WHERE id = 1; SELECT balance INTO b FROM accounts WHERE id = 2;";

fn report(end: &str) -> String {
    let reads = READS.replace("INTO ", "INTO :");
    format!("-- transaction: report\nBEGIN; {reads} COMMIT; {end}\n{MOVE}")
}

#[test]
fn a_call_that_only_reads_is_compared_by_what_it_returns() {
    for (end, expected) in [
        ("SELECT :a + :b;", "broken"),
        ("RETURN :a + :b;", "broken"),
        ("IF :a + :b <> 200 THEN RETURN 'wrong'; END IF; RETURN 'right';", "broken"),
        ("SELECT :b;", "safe"),
        ("SELECT * FROM accounts;", "safe"),
        ("IF :a + :b <> 200 THEN RETURN; END IF; SELECT :a + :b;", "safe"),
        ("SELECT :a, :b; IF :a + :b <> 200 THEN RAISE EXCEPTION 'again'; END IF;", "safe"),
        ("", "safe uncompared_call"),
    ] {
        assert_eq!(answer(&report(end), READ_COMMITTED), expected, "{end}");
    }
    assert_eq!(answer(&report("SELECT :a + :b;"), REPEATABLE_READ), "safe");
}

#[test]
fn a_wrong_sum_is_named_and_its_run_replays() {
    let anomaly = &cell(&report("SELECT :a + :b;"), READ_COMMITTED)["anomaly"];
    let text = anomaly["text"].as_str().unwrap();
    assert!(text.contains("report() returns 250") && text.contains("returns 200"), "{text}");
    let played = run_script(&[], anomaly["script"].as_str().unwrap().as_bytes());
    assert_eq!(played.status.code(), Some(1));
}

#[test]
fn a_routine_that_only_reads_is_compared_too() {
    let function = |head: &str, end: &str| {
        format!(
            "CREATE FUNCTION {head} LANGUAGE plpgsql AS $$ DECLARE a int; b int; BEGIN {READS} {end} END $$;"
        )
    };
    let procedure =
        |end: &str| format!("CREATE PROCEDURE report() BEGIN DECLARE a, b INT; {READS} {end} END;");
    let called = function("total() RETURNS int", "RETURN a + b;")
        + "\n-- transaction: report\nSELECT total();";
    let json = "RETURN json_build_object('sum', a + b);";
    for (routine, place, expected) in [
        (function("report() RETURNS int", "RETURN a + b;"), READ_COMMITTED, "broken"),
        (function("report() RETURNS int", "RETURN a + b;"), REPEATABLE_READ, "safe"),
        (function("report(OUT total int)", "total := a + b;"), READ_COMMITTED, "broken"),
        (
            function("report() RETURNS TABLE (n int)", "RETURN QUERY SELECT a + b;"),
            READ_COMMITTED,
            "broken",
        ),
        (function("report() RETURNS json", json), READ_COMMITTED, "safe uncompared_call"),
        (called, READ_COMMITTED, "broken"),
        (procedure("SELECT a + b AS total;"), MYSQL, "broken"),
        (procedure("SELECT a;"), MYSQL, "safe"),
    ] {
        assert_eq!(answer(&format!("{routine}{MOVE}"), place), expected, "{routine}");
    }
}

#[test]
fn returned_ids_may_differ_from_those_of_a_serial_order() {
    let sql = "-- transaction: book(n)
        INSERT INTO ledger (account, amount) VALUES (1, :n);
        -- transaction: list
        SELECT id, id * 10, amount FROM ledger;
        -- run: book(1)
        -- run: book(2)
        -- run: list()";
    assert_eq!(answer(sql, READ_COMMITTED), "safe");
}

const BUMP: &str = "UPDATE accounts SET balance = balance + 1 WHERE id = 1;";

fn twice(returns: &str, body: &str) -> String {
    let sql = format!(
        "CREATE FUNCTION go() RETURNS {returns} LANGUAGE plpgsql AS $$ DECLARE ok boolean := true; BEGIN {body} END $$;
        -- run: go()
        -- run: go()"
    );
    answer(&sql.replace("CATCH", "EXCEPTION WHEN serialization_failure THEN"), REPEATABLE_READ)
}

#[test]
fn a_serialization_failure_that_a_handler_swallows_is_no_retry() {
    for (returns, body) in [
        ("void", format!("{BUMP} CATCH NULL;")),
        ("void", format!("{BUMP} EXCEPTION WHEN OTHERS THEN RAISE NOTICE 'lost';")),
        ("void", format!("FOR i IN 1..2 LOOP BEGIN {BUMP} RETURN; CATCH NULL; END; END LOOP;")),
        ("boolean", format!("BEGIN {BUMP} CATCH ok := false; END; RETURN true;")),
        ("boolean", format!("{BUMP} RETURN true; CATCH RETURN true;")),
    ] {
        assert_eq!(twice(returns, &body), "broken", "{body}");
    }
    let harmless = "UPDATE accounts SET kind = 'shut' WHERE id = 1; CATCH NULL;";
    assert_eq!(twice("void", harmless), "safe");
}

#[test]
fn a_handler_that_tells_the_caller_still_asks_for_a_retry() {
    let tries = format!("FOR i IN 1..2 LOOP BEGIN {BUMP} RETURN true; CATCH NULL; END; END LOOP;");
    for body in [
        format!("{BUMP} RETURN true; CATCH RETURN false;"),
        format!("BEGIN {BUMP} CATCH RAISE; END; RETURN true;"),
        format!("BEGIN {BUMP} CATCH ok := false; END; RETURN ok;"),
        format!(
            "BEGIN {BUMP} CATCH ok := false; END; IF ok THEN RETURN true; END IF; RETURN false;"
        ),
        format!("{tries} RETURN false;"),
        format!("{tries} RAISE EXCEPTION 'busy';"),
    ] {
        assert_eq!(twice("boolean", &body), "safe_retry", "{body}");
    }
}

#[test]
fn a_report_that_the_calling_function_discards_tells_nobody() {
    for (call, expected) in
        [("PERFORM bump(); RETURN true;", "broken"), ("RETURN bump();", "safe_retry")]
    {
        let sql = format!(
            "CREATE FUNCTION bump() RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
              {BUMP} RETURN true; EXCEPTION WHEN serialization_failure THEN RETURN false; END $$;
            CREATE FUNCTION go() RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN {call} END $$;
            -- run: go()
            -- run: go()"
        );
        assert_eq!(answer(&sql, REPEATABLE_READ), expected, "{call}");
    }
}

#[test]
fn mysqls_deadlock_can_be_swallowed_too() {
    for (handler, expected) in [
        ("ROLLBACK", "broken"),
        ("BEGIN ROLLBACK; RESIGNAL; END", "safe_deadlock"),
        ("BEGIN ROLLBACK; SELECT 'failed'; END", "safe_deadlock"),
    ] {
        let sql = format!(
            "CREATE PROCEDURE pay(a INT, b INT) BEGIN
              DECLARE EXIT HANDLER FOR SQLEXCEPTION {handler};
              START TRANSACTION;
              UPDATE accounts SET balance = balance - a WHERE id = a;
              UPDATE accounts SET balance = balance + a WHERE id = b;
              COMMIT;
            END;
            -- run: pay(1, 2)
            -- run: pay(2, 1)"
        );
        assert_eq!(answer(&sql, MYSQL), expected, "{handler}");
    }
}

#[test]
fn a_headline_says_what_a_condition_has_found() {
    for (check, found) in [
        ("IF EXISTS (SELECT 1 FROM ledger) THEN", "finds no row"),
        ("IF NOT EXISTS (SELECT 1 FROM ledger) THEN NULL; ELSE", "finds no row"),
        ("IF (SELECT COUNT(*) FROM ledger) > 0 THEN", "finds its condition false"),
        ("PERFORM 1 FROM ledger; IF FOUND THEN", "finds no row"),
        ("IF entries() > 0 THEN", "reads “entries() = 0”"),
        ("IF positive((SELECT COUNT(*) FROM ledger)) THEN", "reads “0”"),
    ] {
        let sql = format!(
            "CREATE FUNCTION entries() RETURNS bigint LANGUAGE sql AS $$ SELECT COUNT(*) FROM ledger $$;
            CREATE FUNCTION positive(n bigint) RETURNS boolean LANGUAGE sql AS $$ SELECT n > 0 $$;
            CREATE FUNCTION go() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
              {check} RETURN; END IF;
              INSERT INTO ledger (account, amount) VALUES (1, 5);
            END $$;
            -- run: go()
            -- run: go()"
        );
        let said = json(&ask("why", &sql, READ_COMMITTED))["accounts"][0].to_string();
        assert!(said.contains(found) && !said.contains("(SELECT)"), "{check}: {said}");
    }
}
