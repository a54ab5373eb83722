//! The search that skips the orders of unnoticed statements, beside the search that tries them all.

use std::fs;
use std::path::{Path, PathBuf};

use faultline_arenas::wallet::unnoticed::Unnoticed;
use faultline_tiers::{by_tier, sweep};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::{Cell, Limits, Verdict, cells};
use crate::own_code::program::script_of_sql;

/// Searches each cell both ways, and expects the same answers. Returns the states of both.
fn compared(sql: &str, limits: Limits) -> [usize; 2] {
    let mut states = [0, 0];
    let grid = || cells(script_of_sql(sql).setup, &[], limits);
    for (mut reduced, mut whole) in grid().into_iter().zip(grid()) {
        while reduced.go_on() {}
        loop {
            // A search that restarts looks for them again.
            whole.searches.iter_mut().for_each(|search| search.unnoticed = Unnoticed::default());
            if !whole.go_on() {
                break;
            }
        }
        if whole.searches.iter().all(|search| search.reached.is_none()) {
            assert_eq!(
                answer(&reduced),
                answer(&whole),
                "{:?}\n{sql}",
                whole.worst().setup.settings
            );
            assert_eq!(
                reduced.run().index().broken_at(reduced.worst().laws[0]).is_some(),
                whole.run().index().broken_at(whole.worst().laws[0]).is_some(),
                "{sql}"
            );
        }
        states = [states[0] + reduced.states(), states[1] + whole.states()];
    }
    states
}

/// Lists all that an answer says about a cell, whatever the order in which it was found.
fn answer(cell: &Cell) -> Vec<String> {
    let mut facts: Vec<String> =
        cell.warnings().iter().map(|warning| format!("{warning:?}")).collect();
    for (nth, search) in cell.searches.iter().enumerate() {
        match &search.verdict {
            Verdict::Broken(rules) => {
                facts.extend(rules.iter().map(|rule| format!("{nth} {rule}")))
            }
            Verdict::CannotTell(_) => {}
            verdict => facts.push(format!("{nth} {verdict:?}")),
        }
        facts.push(format!(
            "{nth} {} {} {}",
            search.verdict.rank(),
            search.has_anomaly(),
            search.is_exhaustive()
        ));
    }
    facts.push(format!("{:?}", cell.one_way_checks()));
    facts.sort();
    facts
}

fn sql_files(folder: &Path, files: &mut Vec<PathBuf>) {
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            sql_files(&path, files);
        } else if path.extension().is_some_and(|extension| extension == "sql") {
            files.push(path);
        }
    }
}

#[test]
fn all_our_sql_gets_the_same_answers() {
    let (root, mut files) = (Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."), Vec::new());
    for folder in ["crates/protocols/src/wallet/recipes", "examples", "tests/data"] {
        sql_files(&root.join(folder), &mut files);
    }
    files.sort();
    for file in sweep(files) {
        let limits = Limits { states: by_tier(300, 30_000), ..Limits::DEFAULT };
        compared(&String::from_utf8_lossy(&fs::read(file).unwrap()), limits);
    }
}

const TABLES: &str = "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT NOT NULL);
CREATE TABLE items (id INT PRIMARY KEY, code INT UNIQUE, n INT CHECK (n < 9));
CREATE TABLE stock (id INT PRIMARY KEY, n INT CHECK (n >= 0));
CREATE TABLE prices (id INT PRIMARY KEY, n INT);
CREATE TABLE notes (n INT, price INT, FOREIGN KEY (price) REFERENCES prices (id));
INSERT INTO accounts VALUES (1, 100), (2, 0);
INSERT INTO items VALUES (500, 500, 0);
INSERT INTO stock VALUES (1, 2), (2, 3), (3, 1);
INSERT INTO prices VALUES (1, 5);
";
/// Statements that no call notices, unless one of the next list is there too. `#` is the statement's number.
const QUIET: [&str; 6] = [
    "INSERT INTO items VALUES (:me * 20 + #, :me * 20 + #, 1)",
    "INSERT INTO items VALUES (:me * 20 + #, #0 * 100 + :me, # + :me)",
    "UPDATE stock SET n = n - 1 WHERE id = :me",
    "SELECT n INTO :n FROM stock WHERE id = :me",
    "SELECT n INTO :n FROM prices WHERE id = 1",
    "INSERT INTO notes VALUES (:me, 1)",
];
const LOUD: [&str; 14] = [
    "SELECT balance INTO :n FROM accounts WHERE id = 1",
    "UPDATE accounts SET balance = :n - 60 WHERE id = 1",
    "UPDATE accounts SET balance = balance - 60 WHERE id = 1",
    "UPDATE accounts SET balance = :n WHERE id = 3 - :me",
    "SELECT SUM(balance) INTO :n FROM accounts",
    "IF :n < 60 THEN ROLLBACK; RETURN; END IF",
    "INSERT INTO items VALUES (:me * 20 + #, 7, 1)",
    "INSERT INTO items VALUES (:me * 20 + #, 500, 1)",
    "SELECT COUNT(*) INTO :n FROM items",
    "UPDATE stock SET n = n - 1 WHERE id = 3 - :me",
    "INSERT INTO stock VALUES (:me + 3, 1)",
    "UPDATE prices SET n = n + :me WHERE id = 1",
    "SAVEPOINT s; INSERT INTO items VALUES (:me * 20 + #, NULL, 1); ROLLBACK TO SAVEPOINT s",
    "COMMIT; BEGIN",
];

fn random_file(seed: u64) -> String {
    let mut rng = Pcg64Mcg::seed_from_u64(seed);
    let mut text = TABLES.to_owned();
    for name in ["a", "b"] {
        text += &format!("-- transaction: {name}(me)\nSET :n = 70;\nBEGIN;\n");
        for nth in 1..=rng.random_range(4..9) {
            let pool: &[&str] = if rng.random_bool(0.65) { &QUIET } else { &LOUD };
            text += &(pool[rng.random_range(0..pool.len())].replace('#', &nth.to_string()) + ";\n");
        }
        text += "COMMIT;\n";
    }
    let second = if rng.random_bool(0.5) { "a" } else { "b" };
    let third = if seed % 8 == 7 { "-- run: b(3)\n" } else { "" };
    text + &format!(
        "-- run: a(1)\n-- run: {second}(2)\n{third}-- never: overdraft\nSELECT * FROM accounts WHERE balance < 0;"
    )
}

#[test]
fn random_files_get_the_same_answers_and_many_in_fewer_states() {
    let seeds = by_tier(4, 400);
    let is_fewer = |seed: &u64| {
        let [reduced, whole] = compared(&random_file(*seed), Limits::DEFAULT);
        reduced < whole
    };
    assert!((0..seeds).filter(is_fewer).count() as u64 > seeds / 4);
}

#[test]
fn a_longer_row_of_unnoticed_inserts_makes_no_further_states() {
    let states = |inserts: usize| {
        let insert =
            |nth: usize| format!("INSERT INTO items VALUES (:me * 20 + {nth}, NULL, 1);\n");
        let inserts: String = (0..inserts).map(insert).collect();
        let sql = format!(
            "{}-- transaction: buy(me)\nBEGIN;\n{inserts}UPDATE accounts SET balance = balance - 1;\nCOMMIT;\n-- run: buy(1)\n-- run: buy(2)",
            TABLES.replace("code INT UNIQUE", "code INT")
        );
        compared(&sql, Limits::DEFAULT)[0]
    };
    assert_eq!(states(3), states(9));
}
