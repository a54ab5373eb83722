//! SQL as databases store it: triggers, routines that call others, policies, random rows and MySQL's `:=`.

use super::sql::{cells, verdicts, with_file};
use crate::common::command::{run_script, said, stdout};

const FARE: &str = include_str!("../data/faults/ordinary/trigger-moves-money.sql");
const NESTED: &str = include_str!("../data/faults/ordinary/nested-function.sql");
const POLICY: &str = include_str!("../data/faults/ordinary/policy-and-definer.sql");
const VOUCHERS: &str = include_str!("../data/faults/ordinary/random-voucher.sql");

fn grid(name: &str, sql: &str) -> String {
    verdicts(&with_file("explore", name, sql, &["--json"])).join(" ")
}

/// Expects a refusal, and returns it.
fn refusal(name: &str, sql: &str) -> String {
    let output = with_file("explore", name, sql, &[]);
    assert_eq!(output.status.code(), Some(2), "{}", said(&output));
    said(&output)
}

#[test]
fn a_trigger_loses_an_update_until_it_locks_what_it_reads() {
    assert_eq!(grid("fare.sql", FARE), "broken safe_retry safe_retry");
    let locked = FARE.replacen("= NEW.card;", "= NEW.card FOR UPDATE;", 1);
    assert_eq!(grid("fare.sql", &locked), "safe safe_retry safe_retry");
}

#[test]
fn the_answer_tells_a_triggers_statements_from_those_to_type() {
    let answer = said(&with_file("explore", "fare-told.sql", FARE, &[]));
    for words in
        ["runs the trigger fare:", "the trigger ends, and INSERT goes on", "do not type them"]
    {
        assert!(answer.contains(words), "{answer}");
    }
    assert!(!answer.contains("Passed over") && !answer.contains("Warning"), "{answer}");
    assert!(
        said(&with_file("why", "fare-told.sql", FARE, &[])).contains("The mistake: lost update")
    );
}

const STOCK: &str = "CREATE TABLE stock (id INT PRIMARY KEY, n INT NOT NULL);
CREATE TABLE sales (id INT AUTO_INCREMENT PRIMARY KEY, n INT NOT NULL);
INSERT INTO stock VALUES (1, 5);
DELIMITER //
CREATE TRIGGER sell BEFORE INSERT ON sales FOR EACH ROW BEGIN
  DECLARE free INT;
  SELECT n INTO free FROM stock WHERE id = 1;
  IF free < NEW.n THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'sold out'; END IF;
  UPDATE stock SET n = n - NEW.n WHERE id = 1;
END //
DELIMITER ;
INSERT INTO sales (n) VALUES (2);
-- transaction: buy
INSERT INTO sales (n) VALUES (3);
-- never: oversold
SELECT * FROM stock WHERE n < 0;";

#[test]
fn a_trigger_of_mysql_oversells_what_the_setups_own_sale_has_left() {
    assert_eq!(grid("stock.sql", STOCK), "broken broken safe");
    let in_expression = STOCK.replace(
        "SELECT n INTO free FROM stock WHERE id = 1",
        "SET free = (SELECT n FROM stock WHERE id = 1)",
    );
    assert_eq!(grid("stock.sql", &in_expression), "safe safe safe");
}

#[test]
fn what_a_trigger_cannot_do_is_refused_by_name() {
    let refused = |sql: String| refusal("trigger-refused.sql", &sql);
    assert!(refused(STOCK.replace("UPDATE stock SET n", "UPDATE sales SET n")).contains("1442"));
    assert!(refused(STOCK.replace("VALUES (2)", "VALUES (9)")).contains("fails: TRIGGER … SIGNAL"));
    assert!(
        refused(FARE.replace("FOR EACH ROW", "FOR EACH STATEMENT")).contains("CREATE TRIGGER fare")
    );
    let endless =
        FARE.replace("RETURN NEW;", "INSERT INTO rides VALUES (NEW.id + 2, 1, 0); RETURN NEW;");
    assert!(refused(endless).contains("calls itself"));
}

#[test]
fn a_function_races_through_the_one_that_it_calls() {
    assert_eq!(grid("nested.sql", NESTED), "broken safe_retry safe_retry");
    assert_eq!(
        grid("nested.sql", &NESTED.replacen("= who;", "= who FOR UPDATE;", 1)),
        "safe safe_retry safe_retry"
    );
}

#[test]
fn a_transaction_may_call_a_function_alone_or_within_its_begin() {
    let calling = |body: &str| {
        let transaction =
            format!("-- transaction: pay(cost)\n{body}\n-- run: pay(80)\n-- run: pay(70)");
        grid(
            "calling.sql",
            &NESTED.replace("-- run: spend(1, 80)\n-- run: spend(1, 70)", &transaction),
        )
    };
    assert_eq!(calling("SELECT spend(1, :cost);"), "broken safe_retry safe_retry");
    let locking = "BEGIN; SELECT 1 FROM purses FOR UPDATE; SELECT spend(1, :cost); COMMIT;";
    assert_eq!(calling(locking), "safe safe_retry safe_retry");
    let apart =
        "IF coins_of(1) < :cost THEN RETURN; END IF; UPDATE purses SET coins = coins - :cost;";
    assert_eq!(calling(apart), "broken broken broken");
}

#[test]
fn a_stable_function_sees_one_state_and_a_volatile_one_may_see_two() {
    let sql = "CREATE TABLE purses (id INT PRIMARY KEY, coins INT);
CREATE TABLE totals (n INT);
INSERT INTO purses VALUES (1, 5), (2, 5);
CREATE FUNCTION coins(who INT) RETURNS INT STABLE LANGUAGE sql AS $$ SELECT coins FROM purses WHERE id = who $$;
-- transaction: count
INSERT INTO totals VALUES (coins(1) + coins(2));
-- transaction: move
UPDATE purses SET coins = coins + id * 2 - 3;
-- run: count()
-- run: move()
-- never: wrong_total
SELECT * FROM totals WHERE n <> 10;";
    assert_eq!(grid("stable.sql", sql), "safe safe safe");
    assert_eq!(grid("stable.sql", &sql.replace("STABLE", "")), "broken safe safe");
}

#[test]
fn a_function_for_each_row_or_behind_a_choice_is_refused() {
    let refused = |value: &str| {
        refusal("per-row.sql", &NESTED.replace("coins - cost WHERE", &format!("{value} WHERE")))
    };
    assert!(refused("coins_of(owner) - cost").contains("for each row"));
    assert!(refused("coins_of(who) - cost").contains("for each row"));
    let lazy = NESTED.replace("coins_of(who);", "COALESCE(cost, coins_of(who));").replacen(
        "= who;",
        "= who FOR UPDATE;",
        1,
    );
    assert!(refusal("per-row.sql", &lazy).contains("may be skipped"));
}

#[test]
fn a_policy_is_passed_over_for_the_owner_and_refused_for_others() {
    let answer = with_file("explore", "policy.sql", POLICY, &[]);
    assert!(said(&answer).contains("POLICY only_filled") && said(&answer).contains("overdraft"));
    assert!(refusal("policy.sql", &POLICY.replace("SECURITY DEFINER", "")).contains("only_filled"));
}

#[test]
fn a_call_names_its_user_who_is_taken_to_exist() {
    const USER: &str = "'00000000-0000-0000-0000-000000000001'";
    let sql = format!(
        "CREATE TABLE gifts (owner UUID REFERENCES auth.users, day DATE);
CREATE FUNCTION claim() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  IF NOT EXISTS (SELECT 1 FROM gifts WHERE owner = auth.uid()) THEN INSERT INTO gifts VALUES (auth.uid(), '2024-1-5'); END IF;
END $$;
-- run: claim() AS {USER}
-- run: claim() AS {USER}"
    );
    assert_eq!(grid("user.sql", &sql), "broken broken safe_retry");
    assert!(grid("user.sql", &sql.replacen("0001'", "0002'", 1)).starts_with("safe safe"));
    assert!(
        said(&with_file("explore", "user.sql", &sql, &[])).contains("refer to in auth.users exist")
    );
    assert!(
        refusal("user.sql", &sql.replace(&format!(" AS {USER}"), "")).contains("Name the user")
    );
}

#[test]
fn a_random_row_may_be_any_and_its_run_plays_again() {
    assert_eq!(grid("vouchers.sql", VOUCHERS), "broken safe_retry safe_retry");
    let skipping = VOUCHERS.replace("LIMIT 1", "LIMIT 1 FOR UPDATE SKIP LOCKED");
    assert_eq!(grid("vouchers.sql", &skipping), "safe safe_retry safe_retry");
    let last = format!(
        "{skipping}\n-- never: first_is_left\nSELECT 1 FROM vouchers HAVING SUM(holder * (2 - id)) = 0 AND SUM(holder) > 0;"
    );
    let found = with_file(
        "explore",
        "vouchers.sql",
        last,
        &["--set=engine=postgres", "--set=isolation=read-committed"],
    );
    assert!(stdout(&found).contains("choose-row-2"), "{}", said(&found));
    assert_eq!(run_script(&[], &found.stdout).status.code(), Some(1));
}

#[test]
fn a_random_number_elsewhere_is_refused_with_the_way_out() {
    for sql in [VOUCHERS.replace(" LIMIT 1", ""), VOUCHERS.replace("= :who", "= random()")] {
        assert!(refusal("random.sql", &sql).contains("make it a parameter"));
    }
}

#[test]
fn mysql_assigns_in_a_query_without_a_lock_and_in_an_update_with_one() {
    let sql = "CREATE TABLE counters (id INT PRIMARY KEY, n INT NOT NULL);
CREATE TABLE tickets (n INT);
INSERT INTO counters VALUES (1, 0);
-- transaction: draw
SELECT @n := n FROM counters WHERE id = 1;
UPDATE counters SET n = @n + 1 WHERE id = 1;
INSERT INTO tickets VALUES (@n);
-- never: twice
SELECT n FROM tickets GROUP BY n HAVING COUNT(*) > 1;";
    let found = cells(&with_file("explore", "assigns.sql", sql, &["--json"]));
    assert!(found.iter().all(|cell| cell["engine"] == "mysql" && cell["never"][0] == "twice"));
    let at_once = sql
        .replace("SELECT @n := n FROM counters WHERE id = 1;", "")
        .replace("= @n + 1", "= (@n := n) + 1");
    assert_eq!(grid("assigns.sql", &at_once), "safe safe safe");
    assert!(refusal("assigns.sql", &sql.replace(":= n FROM", ":= @n + n FROM")).contains("`:=`"));
}

/// A file in which two clients call `pay`, whose body may use some helpers.
fn paying(body: &str) -> String {
    format!(
        "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT);
INSERT INTO accounts VALUES (1, 100);
CREATE FUNCTION locked() RETURNS INT LANGUAGE sql AS $$ SELECT id FROM accounts WHERE id = 1 FOR UPDATE $$;
CREATE FUNCTION funds() RETURNS INT LANGUAGE sql STABLE RETURN (SELECT balance FROM accounts WHERE id = 1);
CREATE FUNCTION debts() RETURNS SETOF INT LANGUAGE sql AS $$ SELECT id FROM accounts WHERE balance < 0 $$;
CREATE FUNCTION pay() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  {body} THEN UPDATE accounts SET balance = balance - 80 WHERE id = 1; END IF;
END $$;
-- run: pay()
-- run: pay()
-- never: overdrawn
SELECT 1 FROM accounts WHERE balance < 0;"
    )
}

#[test]
fn a_lock_protects_a_stable_function_only_from_an_earlier_statement() {
    assert!(grid("pay.sql", &paying("PERFORM locked(); IF funds() >= 80")).starts_with("safe"));
    assert!(grid("pay.sql", &paying("IF funds() >= 80 AND locked() = 1")).starts_with("broken"));
    for read in ["funds()", "(SELECT balance FROM accounts WHERE id = 1)"] {
        let sql = paying(&format!("IF locked() = 1 AND {read} >= 80"));
        assert!(refusal("pay.sql", &sql).contains("a statement of its own"), "{read}");
    }
    let altered = paying("IF locked() = 1 AND funds() >= 80").replacen(
        "-- run",
        "ALTER FUNCTION funds() VOLATILE;\n-- run",
        1,
    );
    assert!(grid("pay.sql", &altered).starts_with("safe"));
}

#[test]
fn a_call_that_may_not_run_or_may_give_no_row_is_refused() {
    for (body, why) in [
        ("PERFORM locked() WHERE 1 > 2; IF funds() >= 80", "may be skipped"),
        ("PERFORM locked() LIMIT 0; IF funds() >= 80", "may be skipped"),
        ("PERFORM debts(); IF NOT FOUND", "SETOF"),
        ("PERFORM * FROM debts(); IF NOT FOUND", "SETOF"),
        ("IF locked() BETWEEN 1 AND 2", "BETWEEN"),
    ] {
        assert!(refusal("pay.sql", &paying(body)).contains(why), "{body}");
    }
    let stable = FARE.replacen("RETURNS trigger", "RETURNS trigger STABLE", 1);
    assert!(refusal("fare.sql", &stable).contains("STABLE"));
}

#[test]
fn a_trigger_that_counts_versions_makes_every_update_a_change() {
    let sql = "CREATE TABLE coupons (id INT PRIMARY KEY, used INT, version INT NOT NULL, UNIQUE INDEX own (id ASC) VISIBLE);
CREATE TABLE gifts (who INT PRIMARY KEY);
INSERT INTO coupons VALUES (1, 0, 0);
CREATE TRIGGER counts BEFORE UPDATE ON coupons FOR EACH ROW SET NEW.version = OLD.version + 1;
-- transaction: redeem(who)
UPDATE coupons SET used = 1 WHERE id = 1;
IF ROW_COUNT() = 1 THEN INSERT INTO gifts VALUES (:who); END IF;
-- run: redeem(1)
-- run: redeem(2)
-- never: twice
SELECT 1 FROM gifts HAVING COUNT(*) > 1;";
    let changed = ["--json", "--set=row-count=changed"];
    assert_eq!(verdicts(&with_file("explore", "coupon.sql", sql, &changed)), ["broken"; 3]);
}

#[test]
fn a_paste_is_told_to_call_the_routine_that_no_other_calls() {
    let paste = "CREATE TABLE a (id INT PRIMARY KEY, n INT);
CREATE FUNCTION pay(amount INT) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  IF (SELECT n FROM a WHERE id = 1) >= amount THEN PERFORM debit(amount); END IF;
END $$;
CREATE FUNCTION debit(amount INT) RETURNS void LANGUAGE sql AS $$ UPDATE a SET n = n - amount WHERE id = 1 $$;";
    assert!(refusal("paste.sql", paste).contains("-- run: pay("));
}

const CART: &str = "CREATE TABLE stock (id INT PRIMARY KEY, n INT NOT NULL);
CREATE TABLE cart (buyer INT, item INT, n INT, seen INET, PRIMARY KEY (buyer, item));
INSERT INTO stock VALUES (1, 9), (2, 1);
INSERT INTO cart (buyer, item, n) VALUES (1, 1, 1), (1, 2, 1), (2, 2, 1);
CREATE FUNCTION check_out(who INT) RETURNS void LANGUAGE plpgsql AS $$
DECLARE line RECORD; free INT;
BEGIN
  FOR line IN SELECT * FROM cart WHERE buyer = who ORDER BY item LOOP
    SELECT n INTO free FROM stock WHERE id = line.item;
    IF free < line.n THEN RAISE EXCEPTION 'sold out'; END IF;
    UPDATE stock SET n = n - line.n WHERE id = line.item;
  END LOOP;
END $$;
-- run: check_out(1)
-- run: check_out(2)
-- never: oversold
SELECT * FROM stock WHERE n < 0;";

#[test]
fn a_loop_oversells_in_its_second_turn_until_it_locks() {
    assert_eq!(grid("cart.sql", CART), "broken safe_retry safe_retry");
    let locked = CART.replacen("= line.item;", "= line.item FOR UPDATE;", 1);
    assert_eq!(grid("cart.sql", &locked), "safe safe_retry safe_retry");
    let answer = said(&with_file("explore", "cart.sql", &locked, &[]));
    assert!(!answer.contains("never commits") && !answer.contains("same way"), "{answer}");
}

#[test]
fn a_query_in_with_takes_a_job_twice_until_it_locks() {
    let queue = "CREATE TABLE jobs (id BIGSERIAL PRIMARY KEY, takers INT NOT NULL DEFAULT 0);
INSERT INTO jobs DEFAULT VALUES;
-- transaction: take
WITH next AS (SELECT id FROM jobs WHERE takers = 0 LIMIT 1)
UPDATE jobs j SET takers = takers + 1 FROM next WHERE j.id = next.id;
-- never: twice
SELECT * FROM jobs WHERE takers > 1;";
    assert_eq!(grid("with.sql", queue), "broken safe_retry safe_retry");
    let locked = queue.replace("LIMIT 1", "LIMIT 1 FOR UPDATE SKIP LOCKED");
    assert_eq!(grid("with.sql", &locked), "safe safe_retry safe_retry");
    let guarded = queue.replace("next.id;", "next.id AND takers = 0;");
    assert_eq!(grid("with.sql", &guarded), "safe safe_retry safe_retry");
    for (old, new) in [("takers + 1", "next.id"), ("j.id", "id")] {
        assert!(refusal("with.sql", &queue.replace(old, new)).contains("`WITH"));
    }
}

#[test]
fn an_upsert_that_sets_a_key_to_its_own_value_waits_for_a_childs_lock() {
    let upsert = "CREATE TABLE counts (id BIGSERIAL PRIMARY KEY, n INT);
CREATE TABLE users (id INT PRIMARY KEY, code INT UNIQUE, seen INT);
CREATE TABLE visits (id INT PRIMARY KEY, code INT REFERENCES users (code));
INSERT INTO counts VALUES (1, 0);
INSERT INTO users VALUES (1, 10, 0);
-- transaction: visit
BEGIN; INSERT INTO visits VALUES (1, 10); UPDATE counts SET n = n + 1 WHERE id = 1; COMMIT;
-- transaction: sign_in
BEGIN; UPDATE counts SET n = n + 1 WHERE id = 1;
INSERT INTO users VALUES (1, 10, 0) ON CONFLICT (id) DO UPDATE SET code = excluded.code, seen = 1; COMMIT;
-- run: visit()
-- run: sign_in()";
    assert!(grid("upsert.sql", upsert).starts_with("safe_deadlock "));
    assert!(grid("upsert.sql", &upsert.replace("code = excluded.code, ", "")).starts_with("safe "));
}

#[test]
fn a_trigger_may_compare_whole_rows_and_sees_no_user_in_the_setup() {
    let audit = "CREATE TABLE docs (id INT PRIMARY KEY, v INT);
CREATE TABLE audit (who UUID);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO audit VALUES (auth.uid()); RETURN NULL; END $$;
CREATE TRIGGER note AFTER UPDATE ON docs FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) EXECUTE FUNCTION note();
CREATE FUNCTION edit(new_v INT) RETURNS void LANGUAGE sql AS $$ UPDATE docs SET v = new_v $$;
INSERT INTO docs VALUES (1, 0);
UPDATE docs SET v = 1;
-- run: edit(2) AS '00000000-0000-0000-0000-000000000001'
-- run: edit(2) AS '00000000-0000-0000-0000-000000000002'
-- never: noted_twice
SELECT COUNT(who) FROM audit HAVING COUNT(who) > 1;";
    assert_eq!(grid("audit.sql", audit), "safe safe_retry safe_retry");
    let two_edits = audit.replacen("edit(2)", "edit(3)", 1);
    assert_eq!(grid("audit.sql", &two_edits), "broken broken broken");
}

#[test]
fn a_quote_that_only_mysql_reads_leaves_postgresql_out() {
    let quoted = STOCK.replace("'sold out'", r"'it\'s sold out'");
    assert_eq!(grid("stock-quoted.sql", &quoted), "broken broken safe");
}

#[test]
fn a_trigger_that_empties_a_required_column_fails_its_statement() {
    let emptied = STOCK
        .replace("INSERT INTO sales (n) VALUES (2);", "")
        .replace("\nEND //", "\n  SET NEW.n = NULL;\nEND //");
    assert!(said(&with_file("explore", "stock-null.sql", &emptied, &[])).contains("ERROR 1048"));
}
