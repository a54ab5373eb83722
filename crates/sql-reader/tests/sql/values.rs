//! Types, expressions and queries, as one connection sees them.

use faultline_sql::Engine::{self, MySql, Postgres};
use faultline_sql::Level;

use super::{A, Console};

const SHOP: &str = "
    CREATE TABLE users (id INT PRIMARY KEY, name VARCHAR(8) UNIQUE, balance DECIMAL(6, 2) NOT NULL DEFAULT 0);
    CREATE TABLE ledger (id SERIAL PRIMARY KEY, user_id INT, amount NUMERIC(6, 2), at TIMESTAMP DEFAULT NOW(),
        FOREIGN KEY (user_id) REFERENCES users (id) ON DELETE CASCADE);
    INSERT INTO users VALUES (1, 'Alice', 100), (2, 'Bob', '0.1'), (3, NULL, DEFAULT);
    INSERT INTO ledger (user_id, amount, at) VALUES (1, 60, '2024-01-02'), (1, 40, '2024-01-01 09:30:00')";

/// Checks lines of `SQL => answer`, or `SQL => PostgreSQL's | MySQL's`, each on a fresh server.
#[track_caller]
pub(super) fn check(engines: &[Engine], setup: &str, cases: &str) {
    for &engine in engines {
        for (sql, answers) in cases.lines().filter_map(|line| line.trim().split_once(" => ")) {
            let (postgres, mysql) = answers.split_once(" | ").unwrap_or((answers, answers));
            let answer = Console::new(engine, Level::ReadCommitted, setup).say(A, sql);
            assert_eq!(
                answer,
                if engine == Postgres { postgres } else { mysql },
                "{engine:?}: {sql}"
            );
        }
    }
}

#[test]
fn decimals_are_exact() {
    check(&Engine::ALL, SHOP, "
        SELECT balance + 0.2 FROM users WHERE id = 2 => 0.30
        SELECT balance * 0.015, -balance, ROUND(2.5), 7 % 4 FROM users WHERE id = 1 => (1.50000, -100.00, 3, 3)
        SELECT 1.0 / 8 => 0.12500000000000000000 | 0.12500
        SELECT 7 / 2 => 3 | 3.5000
        UPDATE users SET balance = 1.005 WHERE id = 1.0; SELECT balance FROM users WHERE id = '1' => 1.01
        UPDATE users SET balance = 10000 => 22003 | 1264
        SELECT CAST('1.25' AS DECIMAL(4, 1)) => 1.3");
}

#[test]
fn constraints_hold() {
    check(
        &Engine::ALL,
        SHOP,
        "
        UPDATE users SET name = 'Maximilian' WHERE id = 1 => 22001 | 1406
        UPDATE users SET balance = NULL => 23502 | 1048
        INSERT INTO users (id) VALUES (3000000000) => 22003 | 1264
        INSERT INTO ledger (user_id) VALUES (9) => 23503 | 1452
        SELECT (SELECT id FROM users) => 21000 | 1242",
    );
}

#[test]
fn functions_and_conditions_follow_each_engine() {
    check(&Engine::ALL, SHOP, "
        SELECT COALESCE(NULL, 2), COALESCE(1, 2), ABS(-3), LEAST(4, 5), NULLIF(1, 1) => (2, 1, 3, 4, NULL)
        SELECT GREATEST(1, NULL), CONCAT('a', 1, NULL) => (1, 'a1') | (NULL, NULL)
        SELECT 1 < 2, 1 IN (2, NULL), NULL IS NOT TRUE => (TRUE, NULL, TRUE) | (1, NULL, 1)
        SELECT id FROM users WHERE id BETWEEN 2 AND 3 AND id NOT IN (3) OR 1 > id => 2
        SELECT CASE WHEN balance > 1 THEN 'rich' ELSE 'poor' END FROM users WHERE id < 3 => ('rich'), ('poor')
        SELECT CASE id WHEN 2 THEN 0 END FROM users => (NULL), (0), (NULL)
        SELECT id FROM users ORDER BY name LIMIT 1 => 1 | 3
        UPDATE users SET balance = 5, name = balance WHERE id = 1; SELECT name FROM users WHERE id = 1 => '100.00' | '5.00'");
}

#[test]
fn names_may_be_quoted_and_aliased() {
    check(
        &Engine::ALL,
        SHOP,
        r#"
        select U.`Balance` as b from "users" as u where u."id" = 1 => 100.00
        UPDATE users u SET balance = u.balance + 1 WHERE u.id = 1 => UPDATE 1
        SELECT id AS n FROM public.users ORDER BY n DESC LIMIT 2 => (3), (2)"#,
    );
    check(&[MySql], SHOP, r#"SELECT id FROM users WHERE name = "Bob" => 2"#);
}

#[test]
fn plain_reads_join_group_and_correlate() {
    check(&Engine::ALL, SHOP, "
        SELECT u.name, l.amount FROM users u JOIN ledger l ON u.id = l.user_id ORDER BY 2 => ('Alice', 40.00), ('Alice', 60.00)
        SELECT u.id FROM users u LEFT JOIN ledger l ON l.user_id = u.id GROUP BY u.id HAVING u.balance <> COALESCE(SUM(amount), 0) => 2
        SELECT COUNT(*), COUNT(DISTINCT user_id) FROM users, ledger WHERE users.id = user_id => (2, 1)
        SELECT id FROM users u WHERE balance = (SELECT SUM(amount) FROM ledger WHERE user_id = u.id) => 1
        SELECT id FROM users u WHERE NOT EXISTS (SELECT 1 FROM ledger l WHERE l.id = (SELECT u.id)) => 3
        SELECT id FROM users WHERE id NOT IN (SELECT user_id FROM ledger) => (2), (3)
        SELECT DISTINCT user_id FROM ledger => 1
        SELECT SUM(amount), COUNT(*) FROM ledger WHERE id = 9 => (NULL, 0)");
}

#[test]
fn mysql_ignores_case_and_accents_unless_the_collation_is_binary() {
    check(
        &Engine::ALL,
        SHOP,
        "
        SELECT id FROM users WHERE name = 'ALÍCE' => (0 rows) | 1
        INSERT INTO users (id, name) VALUES (4, 'bob') => INSERT 1 | 1062",
    );
    let binary =
        "CREATE TABLE t (k VARCHAR(4) PRIMARY KEY) COLLATE=utf8mb4_bin; INSERT INTO t VALUES ('a')";
    check(&[MySql], binary, "INSERT INTO t VALUES ('A') => INSERT 1");
}

#[test]
fn times_and_uuids_have_stand_ins() {
    check(&Engine::ALL, SHOP, "
        SELECT amount FROM ledger WHERE at >= '2024-01-01' ORDER BY at LIMIT 1 => 40.00
        INSERT INTO ledger (user_id) VALUES (2); SELECT id, at FROM ledger WHERE user_id = 2 => (3, NOW())
        SELECT CURRENT_TIMESTAMP + INTERVAL '1' DAY => NOW() + INTERVAL '1' DAY");
    let setup = "CREATE TABLE t (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), n INT); INSERT INTO t (n) VALUES (1)";
    for (engine, uuid) in [(Postgres, "gen_random_uuid()"), (MySql, "UUID()")] {
        let insert = format!("INSERT INTO t VALUES ({uuid}, 2), (DEFAULT, 3)");
        check(&[engine], setup, &format!("{insert}; SELECT COUNT(DISTINCT id) FROM t => 3"));
    }
}

#[test]
fn upserts_follow_each_engine() {
    check(&[Postgres], SHOP, "
        INSERT INTO users AS u VALUES (1, 'x', 5) ON CONFLICT (id) DO UPDATE SET balance = u.balance + excluded.balance RETURNING balance => 105.00
        INSERT INTO users VALUES (1) ON CONFLICT (id) DO UPDATE SET balance = 1 WHERE users.balance < 0 => INSERT 0
        INSERT INTO users VALUES (5), (5) ON CONFLICT (id) DO UPDATE SET balance = 1 => 21000");
    check(&[MySql], SHOP, "
        INSERT INTO users VALUES (1, 'x', 5) ON DUPLICATE KEY UPDATE balance = balance + VALUES(balance) => INSERT 2
        INSERT INTO users VALUES (1, 'x', 5) AS new ON DUPLICATE KEY UPDATE balance = new.balance; SELECT MAX(balance) FROM users => 5.00
        INSERT INTO users VALUES (9, 'bob', 5) ON DUPLICATE KEY UPDATE id = id => INSERT 0
        INSERT INTO ledger (user_id) SELECT 1 FROM DUAL; SELECT LAST_INSERT_ID() => 3
        UPDATE users SET balance = 100 ORDER BY id LIMIT 2 => UPDATE 1");
}

#[test]
fn tables_of_a_mysql_dump_work_on_both_engines() {
    let setup = "
        CREATE DATABASE IF NOT EXISTS bank DEFAULT CHARACTER SET utf8mb4; USE bank;
        DROP TABLE IF EXISTS `wallet`;
        CREATE TABLE IF NOT EXISTS `wallet` (
          `id` bigint(20) unsigned NOT NULL AUTO_INCREMENT COMMENT '主键',
          `owner` varchar(32) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci NOT NULL DEFAULT '',
          `cents` int(11) UNSIGNED NOT NULL DEFAULT '0',
          `fee` decimal(10,2) unsigned DEFAULT NULL,
          `state` enum('open','closed') DEFAULT 'open',
          `changed` datetime(3) DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP(3),
          PRIMARY KEY (`id`) USING BTREE, UNIQUE KEY `uk_owner` (`owner`), KEY `idx_state` (`state`)
        ) ENGINE=InnoDB AUTO_INCREMENT=7 DEFAULT CHARSET=utf8mb4 ROW_FORMAT=DYNAMIC COMMENT='钱包';
        INSERT INTO wallet (owner, cents) VALUES ('a', 10)";
    check(
        &Engine::ALL,
        setup,
        "
        UPDATE wallet SET cents = 4; SELECT * FROM wallet => (7, 'a', 4, NULL, 'open', NOW())
        UPDATE wallet SET cents = cents - 11 => 22003 | 1690
        SELECT id FROM wallet WHERE cents - 11 >= 0 => (0 rows) | 1690
        UPDATE wallet SET fee = -1 => 22003 | 1264
        UPDATE wallet SET state = 'gone' => 'gone' is not a label of its enum. Write one of these: open, closed.
        INSERT INTO wallet (owner) VALUES ('a') => 23505 | 1062",
    );
}

#[test]
fn tables_of_a_postgresql_script_work_on_both_engines() {
    let setup = r#"
        CREATE EXTENSION IF NOT EXISTS "uuid-ossp";
        CREATE TYPE side AS ENUM ('debit', 'credit');
        CREATE TABLE accounts (id BIGINT GENERATED ALWAYS AS IDENTITY, balance NUMERIC(9,2), active BOOLEAN DEFAULT TRUE,
            meta JSONB DEFAULT '{}'::jsonb, opened TIMESTAMP WITH TIME ZONE);
        CREATE TABLE entries (account BIGINT REFERENCES accounts, side side);
        INSERT INTO accounts VALUES (DEFAULT, 5, FALSE, NULL, NULL);
        ALTER TABLE accounts ADD PRIMARY KEY (id), ADD CONSTRAINT covered CHECK (balance >= 0);
        ALTER TABLE accounts ADD COLUMN version INT NOT NULL DEFAULT 0;
        CREATE INDEX ON entries USING btree (account);
        COMMENT ON TABLE accounts IS 'Wallets'"#;
    check(&Engine::ALL, setup, "
        SELECT id, version FROM accounts WHERE NOT active => (1, 0)
        UPDATE accounts SET balance = balance - 6 => 23514 | 3819
        INSERT INTO entries VALUES (1, 'debit'), (1, 'debit'); SELECT * FROM entries => (1, 'debit'), (1, 'debit')
        INSERT INTO entries VALUES (2, 'debit') => 23503 | INSERT 1");
}
