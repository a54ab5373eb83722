//! The client: the steps that a call takes through its transaction.

use faultline_sql::{Datum, Ending, Engine, Level, Next, Recipe};
use faultline_sql_reader::read;

use super::search::verdict;
use super::{A, recipe_text};

pub(super) fn file_with(body: &str) -> String {
    format!(
        "CREATE TABLE t (id INT PRIMARY KEY, v INT CHECK (v >= 0)); INSERT INTO t VALUES (1, 100);
-- transaction: pay(amount)
{body}
-- run: pay(80)
-- never: rich
SELECT * FROM t WHERE v > 999"
    )
}

/// Runs a transaction alone, and lists its steps.
fn steps(engine: Engine, body: &str) -> Vec<String> {
    let recipe = read(&file_with(body), engine).unwrap();
    let (mut server, mut call) = (recipe.server(Level::ReadCommitted).unwrap(), recipe.call(0));
    let mut steps = Vec::new();
    loop {
        match call.next(&recipe) {
            Next::Send(batch) => {
                let answers: Vec<_> =
                    batch.iter().filter_map(|sql| server.execute(A, sql)).collect();
                call.hear(&recipe, answers.last().unwrap());
                steps.push(batch.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "));
            }
            step @ (Next::Lock(_) | Next::Unlock(_)) => {
                call.locked(&recipe);
                steps.push(format!("{step:?}"));
            }
            Next::End(Ending::Failed(failure)) => {
                return [steps, vec![failure.to_string()]].concat();
            }
            last => return [steps, vec![format!("{last:?}")]].concat(),
        }
    }
}

#[test]
fn a_variable_needs_no_colon_where_no_column_has_its_name() {
    let body = "SELECT v INTO :funds FROM t; IF funds > amount THEN UPDATE t SET v = funds - Amount; END IF;";
    for engine in Engine::ALL {
        assert_eq!(steps(engine, body)[1], "BEGIN; UPDATE t SET v = 100 - 80");
    }
}

#[test]
fn a_write_outside_a_transaction_takes_two_steps() {
    let body =
        "update t\n  set v = v - :Amount; if not found then return; end if; SELECT ROW_COUNT()";
    let expected = ["BEGIN; update t set v = v - 80", "COMMIT", "SELECT 1", "End(Committed)"];
    assert_eq!(steps(Engine::Postgres, body), expected);
}

#[test]
fn branches_are_taken_in_the_client() {
    for (limit, taken) in [(90, "SELECT 1"), (100, "SELECT 2"), (110, "SELECT (-20)")] {
        let body = format!(
            "SELECT v FROM t INTO @v; SET @rest = @amount - @v;
            IF @v > {limit} THEN SELECT 1; ELSIF @v = {limit} THEN IF TRUE THEN SELECT 2; END IF; ELSE SELECT @rest; END IF"
        );
        assert_eq!(steps(Engine::MySql, &body), ["SELECT v FROM t", taken, "End(RolledBack)"]);
    }
}

#[test]
fn an_error_rolls_back_and_unlocks() {
    let body = "BEGIN; CALL redis_lock('w:' || :amount); UPDATE t SET v = -1; COMMIT;";
    let error = "ERROR 3819: Check constraint 't_check' is violated.";
    let expected =
        [r#"Lock("w:80")"#, "BEGIN; UPDATE t SET v = -1", "ROLLBACK", r#"Unlock("w:80")"#, error];
    assert_eq!(steps(Engine::MySql, body), expected);
}

#[test]
fn leaving_an_open_transaction_rolls_it_back() {
    for (begin, leave) in [
        ("BEGIN", "RETURN"),
        ("SET autocommit = 0", "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'no'"),
    ] {
        let body = format!("{begin}; DELETE FROM t; {leave}; COMMIT");
        assert_eq!(
            steps(Engine::MySql, &body),
            ["BEGIN; DELETE FROM t", "ROLLBACK", "End(RolledBack)"]
        );
    }
}

#[test]
fn a_call_shows_its_line_and_variables() {
    let recipe = read(&recipe_text("for-update"), Engine::Postgres).unwrap();
    let (mut server, mut call) = (recipe.server(Level::ReadCommitted).unwrap(), recipe.call(0));
    assert_eq!((recipe.title(0), call.line(&recipe)), ("withdraw(1, 80)", Some(8)));
    assert_eq!(recipe.listing(0)[0], (7, "BEGIN;".to_owned()));
    let Next::Send(batch) = call.next(&recipe) else { panic!() };
    let answers: Vec<_> = batch.iter().filter_map(|sql| server.execute(A, sql)).collect();
    call.hear(&recipe, &answers[1]);
    assert_eq!(call.variables(&recipe), [("balance".to_owned(), Datum::whole(100))]);
    assert_eq!(call.line(&recipe), Some(10));
}

#[test]
fn an_article_with_a_version_column_gets_its_verdict() {
    let article = "\u{feff}```sql\r
CREATE TABLE wallet (id INT PRIMARY KEY, balance DECIMAL(10,2), version INT DEFAULT 0, updated TIMESTAMP);\r
INSERT INTO wallet VALUES (1, 100.00, 0, NOW());\r
--Transaction : spend( amount )\r
mysql> start transaction;\r
mysql> select balance, version into :b, :v from wallet where id = 1;\r
if :b < :amount then rollback; return; end if;\r
mysql> update wallet set balance = balance - :amount, version = version + 1, updated = now()\r
    -> where id = 1 and version = :v;\r
mysql> commit;\r
# run: spend(80.50)\r
-- RUN: spend(70);\r
-- never: overdraft\r
select * from wallet where balance < 0\r
```";
    let judge = |text: &str| {
        verdict(&read(text, Engine::MySql).unwrap(), Level::RepeatableRead, 1000).unwrap()
    };
    assert_eq!(judge(article), "safe");
    assert_eq!(judge(&article.replace(" and version = :v", "")), "overdraft");
}

#[test]
fn recipes_and_their_states_can_cross_threads() {
    fn crosses<T: Send + Sync>() {}
    crosses::<(Recipe, faultline_sql::Server, faultline_sql::Call)>();
}
