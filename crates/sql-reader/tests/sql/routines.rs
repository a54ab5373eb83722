//! Stored functions and procedures. `tests/fidelity` runs the same cases on real servers.

use faultline_kernel::text::Lang;
use faultline_sql::{Engine, Level, Next};
use faultline_sql_reader::read;

use super::schemas::check;
use super::search::verdict;
use super::{A, Console};

const TABLES: &str = include_str!("../../../../tests/data/sql/routines/tables.sql");
const CALL: &str = include_str!("../../../../tests/data/sql/routines/call.sql");
const WITHDRAW: &str = include_str!("../../../../tests/data/sql/transcripts/function.sql");

/// Lists an engine's cases: the title, and the whole file.
pub(super) fn cases(engine: Engine) -> Vec<(&'static str, String)> {
    let text = match engine {
        Engine::Postgres => include_str!("../../../../tests/data/sql/routines/postgres.sql"),
        Engine::MySql => include_str!("../../../../tests/data/sql/routines/mysql.sql"),
    };
    let cases = text.split("-- case: ").skip(1).filter_map(|case| case.split_once('\n'));
    cases.map(|(title, routine)| (title, format!("{TABLES}{routine};\n{CALL}"))).collect()
}

/// Runs the first call alone, and returns its statements with the server.
fn run(text: &str, engine: Engine) -> (Vec<String>, Console) {
    let recipe = read(text, engine).expect(text);
    let (mut server, mut call) = (recipe.server(Level::ReadCommitted).unwrap(), recipe.call(0));
    let mut sent = Vec::new();
    while let Next::Send(batch) = call.next(&recipe) {
        let answers: Vec<_> = batch.iter().filter_map(|sql| server.execute(A, sql)).collect();
        call.hear(&recipe, answers.last().unwrap());
        sent.extend(batch.iter().map(ToString::to_string));
    }
    assert!(matches!(call.next(&recipe), Next::End(_)), "{call:?}");
    (sent, Console { recipe, server })
}

#[test]
fn each_routine_leaves_what_its_title_says() {
    for engine in Engine::ALL {
        for (title, text) in cases(engine) {
            let seen = run(&text, engine).1.say(A, "SELECT n FROM seen").replace("0 rows", "");
            assert_eq!(
                seen.replace(['(', ')', ','], ""),
                title.split_once('→').unwrap().1.trim(),
                "{title}"
            );
        }
    }
}

#[test]
fn a_function_that_checks_without_a_lock_overdraws() {
    let verdicts = |text: &str| {
        Level::ALL.map(|level| verdict(&read(text, Engine::Postgres).unwrap(), level, 999).unwrap())
    };
    assert_eq!(verdicts(WITHDRAW), ["overdraft", "safe_retry", "safe_retry"]);
    assert_eq!(verdicts(&WITHDRAW.replacen("p_account;", "p_account FOR UPDATE;", 1))[0], "safe");
}

#[test]
fn a_trigger_races_whatever_fires_it_and_whatever_its_name() {
    let verdict = |text: &str| {
        verdict(&read(text, Engine::Postgres).unwrap(), Level::ReadCommitted, 999).unwrap()
    };
    let generated =
        include_str!("../../../../tests/data/faults/passes/trigger-of-generated-column.sql");
    let rule = "-- never: over\nSELECT * FROM budget WHERE remaining < 0";
    assert_eq!(verdict(&format!("{generated}\n{rule}")), "over");
    let early = include_str!("../../../../tests/data/faults/passes/trigger-before-foreign-key.sql");
    assert_eq!(verdict(early), "entry on a closed account");
    assert_eq!(verdict(&early.replace("\"CheckOpen\"", "CheckOpen")), "safe");
}

#[test]
fn a_function_is_sent_as_plain_statements() {
    let update = "UPDATE accounts SET balance = balance - 80 WHERE id = 1";
    for call in ["withdraw(1, 80)", "SELECT public.withdraw(p_amount => 80, p_account => '1');"] {
        let (sent, _) = run(&WITHDRAW.replace("withdraw(1, 80)", call), Engine::Postgres);
        assert_eq!(sent, ["BEGIN", "SELECT * FROM accounts WHERE id = 1", update, "COMMIT"]);
    }
}

#[test]
fn a_procedure_may_have_a_delimiter_and_an_out_argument() {
    for (end, call) in [("$$", "f(1)"), ("//", "CALL f(1, @result)"), (";;", "f(1, NULL)")] {
        let text = format!(
            "{TABLES}DELIMITER {end}\nCREATE PROCEDURE shop.f(a INT, OUT result TEXT) BEGIN
            DELETE FROM t WHERE id = a; SET result = 'done'; SELECT result; END{end}\nDELIMITER ;\n-- run: {call}"
        );
        assert_eq!(run(&text, Engine::MySql).0, ["BEGIN", "DELETE FROM t WHERE id = 1", "COMMIT"]);
    }
}

#[test]
fn the_rest_is_refused_by_name_and_line() {
    for (statement, named) in [
        ("FOREACH p_amount IN ARRAY '{1}' LOOP NULL; END LOOP;", "FOREACH"),
        ("EXIT;", "fits no loop"),
        ("DECLARE c CURSOR FOR SELECT 1; BEGIN END;", "CURSOR"),
        ("EXECUTE 'DELETE FROM accounts';", "EXECUTE"),
        ("RETURN charge(p_amount);", "charge"),
        ("CALL withdraw(2, 1);", "Use CALL for a procedure"),
        ("DELETE FROM payouts WHERE withdraw(2, 1);", "for each row"),
        ("COMMIT;", "COMMIT"),
        ("RAISE NOTICE 'a' DELETE FROM payouts;", "semicolon"),
        ("DELETE FROM payouts WHERE state = auth.uid();", "Name the user"),
        ("DECLARE id INT; BEGIN DELETE FROM payouts WHERE id = 1; END;", "42702"),
    ] {
        let refusal =
            read(&WITHDRAW.replace("RETURN TRUE;", statement), Engine::Postgres).unwrap_err();
        assert!(refusal.line == 12 && refusal.say(Lang::En).contains(named), "{refusal:?}");
    }
    let said = |text: &str, engine| read(text, engine).unwrap_err().say(Lang::En);
    assert!(said(WITHDRAW, Engine::MySql).contains("written for PostgreSQL"));
}

#[test]
fn a_routine_cannot_be_called_after_its_drop() {
    const F: &str =
        "CREATE FUNCTION f(a INT) RETURNS void LANGUAGE sql AS $$ UPDATE t SET v = a $$";
    const P: &str = "CREATE PROCEDURE f(a INT) UPDATE t SET v = a";
    const WITH_OUTPUT: &str =
        "CREATE PROCEDURE f(a INT, OUT b INT) LANGUAGE plpgsql AS $$ BEGIN b := a; END $$";
    const FIRED: &str = "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.v := 999; RETURN NEW; END $$; \
        CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f(); INSERT INTO t VALUES (2, 1)";
    const DROPPED: &str = "2: `f` is called, but this statement may drop it";
    check(Engine::Postgres, &format!("
        {F}; DROP FUNCTION f | SELECT f(1000) | {DROPPED}
        {F}; DROP FUNCTION f(integer) | SELECT 1; -- run: f(1000) | {DROPPED}
        {F}; DROP ROUTINE IF EXISTS g(INT, INT), public.f(a INT) CASCADE | SELECT f(1000) | {DROPPED}
        {WITH_OUTPUT}; DROP PROCEDURE f(INT) | SELECT 1; -- run: f(1) | {DROPPED}
        {WITH_OUTPUT}; DROP PROCEDURE f(INT, INT) | SELECT 1; -- run: f(1) | {DROPPED}
        {FIRED}; DROP FUNCTION f CASCADE | UPDATE t SET v = v + 1 | rich
        {F}; DROP FUNCTION f | DELETE FROM t | safe
        {F}; DROP FUNCTION IF EXISTS f(INT, TEXT), g(INT) | SELECT f(1000) | rich
        {F}; DROP FUNCTION f; {F} | SELECT f(1000) | rich"));
    check(
        Engine::MySql,
        &format!(
            "
        {P}; DROP PROCEDURE IF EXISTS `f` | CALL f(1000) | {DROPPED}
        {P}; DROP FUNCTION IF EXISTS f | CALL f(1000) | rich
        DROP PROCEDURE IF EXISTS f; {P} | CALL f(1000) | rich"
        ),
    );
}

#[test]
fn a_run_that_reaches_what_is_not_modelled_gets_no_verdict() {
    for (statements, named) in [
        (
            "IF p_amount > 75 THEN UPDATE payouts SET state = pg_sleep_for(1) || state; END IF;",
            "PG_SLEEP_FOR",
        ),
        ("FOR i IN 1..p_amount LOOP NULL; END LOOP;", "more than 10 turns"),
        (
            "LOOP EXIT WHEN EXISTS (SELECT 1 FROM accounts WHERE id = 9); END LOOP;",
            "give it a limit",
        ),
    ] {
        let text = WITHDRAW.replace("RETURN TRUE;", &format!("{statements} RETURN TRUE;"));
        let recipe = read(&text, Engine::Postgres).expect(statements);
        let refusal = verdict(&recipe, Level::ReadCommitted, 999).unwrap_err();
        assert!(refusal.line == 12 && refusal.say(Lang::En).contains(named), "{refusal:?}");
    }
}

#[test]
fn a_loop_takes_ten_rows_and_no_more() {
    let total = |rows: usize| {
        let values: Vec<String> = (1..=rows).map(|id| format!("({id})")).collect();
        let text = format!(
            "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES {};
            CREATE FUNCTION f() RETURNS void LANGUAGE plpgsql AS $$ DECLARE n INT; total INT := 100; BEGIN
              FOR n IN SELECT id FROM t LOOP total := total + n; END LOOP; INSERT INTO t VALUES (total); END $$;
            -- run: f()
            -- never: summed
            SELECT * FROM t WHERE id = 155",
            values.join(", ")
        );
        verdict(&read(&text, Engine::Postgres).unwrap(), Level::ReadCommitted, 999)
    };
    assert_eq!(total(10).unwrap(), "summed");
    assert!(total(11).unwrap_err().say(Lang::En).contains("more than 10 rows"));
}

#[test]
fn an_ambiguous_name_is_refused_in_a_value_that_nothing_reads() {
    let with = |value: &str| {
        let text = format!(
            "CREATE TABLE t (n INT); CREATE FUNCTION f(n INT) RETURNS void LANGUAGE plpgsql AS
            $$ BEGIN UPDATE t SET n = {value}; END $$;\n-- run: f(1)"
        );
        read(&text, Engine::Postgres)
    };
    assert!(with("n - 1").unwrap_err().say(Lang::En).contains("42702"));
    assert!(with("sqrt(n)").is_err());
    assert!(with("sqrt(t.n)").is_ok());
}

#[test]
fn after_a_handled_deadlock_mysql_commits_each_statement() {
    let text = format!(
        "{TABLES}CREATE PROCEDURE f(a INT, b INT) BEGIN
          DECLARE failed BOOL DEFAULT FALSE;
          DECLARE CONTINUE HANDLER FOR SQLEXCEPTION SET failed = TRUE;
          START TRANSACTION;
          UPDATE t SET v = v - 1 WHERE id = a;
          UPDATE t SET v = v + 1 WHERE id = b;
          INSERT INTO seen VALUES (a - 9 * failed);
          IF failed THEN ROLLBACK; ELSE COMMIT; END IF;
        END;\n-- run: f(1, 2)\n-- run: f(2, 1)\n-- never: stray\nSELECT n FROM seen WHERE n < 0"
    );
    let recipe = read(&text, Engine::MySql).unwrap();
    assert_eq!(verdict(&recipe, Level::RepeatableRead, 999).unwrap(), "stray");
}

#[test]
fn parameters_may_be_spelled_as_dumps_spell_them() {
    let postgres = "CREATE TYPE mood AS ENUM ('two');
        CREATE FUNCTION f(a public.mood DEFAULT 'two'::public.mood) RETURNS void LANGUAGE sql
        AS $_$ UPDATE t SET note = a $_$;\n-- run: f()";
    let mysql = "CREATE PROCEDURE `f`(IN `a` VARCHAR(9) CHARSET utf8mb4) UPDATE t SET note = a;\n-- run: f('two')";
    for (engine, routine) in [(Engine::Postgres, postgres), (Engine::MySql, mysql)] {
        assert_eq!(run(&format!("{TABLES}{routine}"), engine).0[1], "UPDATE t SET note = 'two'");
    }
}
