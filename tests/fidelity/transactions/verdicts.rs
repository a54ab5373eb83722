//! Holds the verdicts of `faultline explore` against PostgreSQL, for seeded mixes of ids, stale reads and skipped values.
//!
//! The server alone decides what is right. It runs two calls in every interleaving at read committed, and in both serial
//! orders with either call's id first. The calls race if an interleaving leaves rows that no serial run leaves.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use faultline_sql::{Engine, Level, Session};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::real::{Real, Response};
use crate::common::command::{json, run, said};

const SEEDS: u64 = 300;

const ROWS: &str = "DELETE FROM accounts; DELETE FROM orders; DELETE FROM events;
INSERT INTO accounts VALUES (1, 100, NULL, '2020-01-01');
INSERT INTO orders (amount) VALUES (0);";
const READ: &str = "SELECT balance, note, due, (SELECT MAX(id) FROM orders) FROM accounts WHERE id = 1 \
    INTO :balance, :note, :due, :last";
/// The meaning of `MAX(id)` in a serial order whose ids are swapped: the latest row's id.
const LATEST: &str = "id FROM orders ORDER BY xmin::text::bigint DESC LIMIT 1";
const DRAW: &str = "INSERT INTO orders (amount) VALUES (:amount) RETURNING id INTO :id";
const DEBIT: &str =
    "UPDATE accounts SET balance = balance - :amount, note = '', due = '2021-01-01' WHERE id = 1";

const NUMBERS: [&str; 12] = [
    ":amount",
    ":id",
    ":id + 1000",
    ":id % 2",
    ":id * :amount",
    ":last",
    ":last + 1",
    ":balance",
    ":balance - :amount",
    ":balance + :id",
    ":balance / 1000",
    "CASE WHEN :balance = 0 THEN 1 ELSE 0 END",
];
/// Types with values that must get a verdict. Each `#` is one of the numbers.
const KNOWN: [(&str, &str); 11] = [
    ("INT", "# + #"),
    ("INT", "#"),
    ("TEXT", "CONCAT('INV-', #)"),
    ("TEXT", "CONCAT(#, '/', #)"),
    ("JSONB", "jsonb_build_object('a', #, 'b', #)"),
    ("JSONB", "jsonb_build_object('a', jsonb_build_array(#, # > 0))"),
    ("JSONB", "jsonb_build_object('note', :note, 'a', #)"),
    ("JSONB", "jsonb_build_array(:due, #)"),
    ("JSONB", "to_jsonb(#)"),
    ("INT[]", "ARRAY[#, #]"),
    ("FLOAT", "#"),
];
/// Types with values for which “cannot tell” is allowed.
const HIDDEN: [(&str, &str); 6] = [
    ("TEXT", "md5(CONCAT(#, #))"),
    ("INT", "sign(#)"),
    ("JSONB", "jsonb_build_object('a', #, 'a', #)"),
    ("JSONB", "jsonb_build_object('a', #, 'b', floor(# / 500.0))"),
    ("JSONB", "to_jsonb(# >> 8)"),
    ("REAL", "# + 2000000000"),
];

struct Case {
    tables: String,
    /// The statements in three parts. Only the last takes a lock, so no finer interleaving has another result.
    parts: [Vec<String>; 3],
    amounts: [u32; 2],
    is_known: bool,
}

pub(crate) fn verdicts_agree_with_the_results_of_postgresql() {
    let mut real = Real::start(Engine::Postgres);
    let (mut counts, mut wrong) = (BTreeMap::<_, u64>::new(), Vec::new());
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("seeded-verdict.sql");
    let flags = ["--set=engine=postgres", "--set=isolation=read-committed", "--json"];
    for seed in 0..SEEDS {
        let case = Case::of(seed);
        fs::write(&path, case.file()).unwrap();
        let output = run(&[&["explore", path.to_str().unwrap()], &flags[..]].concat());
        let verdict = json(&output)["cells"][0]["verdict"].as_str().unwrap().to_owned();
        let races = case.races(&mut real);
        let is_right = match verdict.as_str() {
            "safe" => !races,
            "broken" => races,
            "cannot_tell" => !case.is_known && said(&output).contains("`events.payload`"),
            _ => false,
        };
        if !is_right {
            wrong.push(format!(
                "seed {seed}: {verdict}; the server races: {races}\n{}",
                case.file()
            ));
        }
        *counts.entry((verdict, races)).or_default() += 1;
    }
    println!("verdicts, and whether the server races: {counts:?}");
    assert!(wrong.is_empty(), "{} wrong:\n{}", wrong.len(), wrong.join("\n"));
    assert_eq!(counts.len(), 4, "each verdict occurs, and “cannot tell” with and without a race");
}

impl Case {
    fn of(seed: u64) -> Case {
        let mut rng = Pcg64Mcg::seed_from_u64(seed);
        let nth = rng.random_range(0..KNOWN.len() + HIDDEN.len());
        let (of_type, template) = KNOWN.iter().chain(&HIDDEN).nth(nth).unwrap();
        let mut value = (*template).to_owned();
        while value.contains('#') {
            let number = NUMBERS[rng.random_range(0..NUMBERS.len())];
            value = value.replacen('#', &format!("({number})"), 1);
        }
        let store: &str = &match rng.random_range(0..3) {
            0 => format!("INSERT INTO events VALUES (:id, {value})"),
            1 => format!("INSERT INTO events VALUES (:amount, {value})"),
            _ => format!("INSERT INTO events VALUES (0, {value})"),
        };
        let parts = match rng.random_range(0..5) {
            0 | 1 => [vec!["BEGIN", READ], vec![DRAW], vec![DEBIT, store, "COMMIT"]],
            2 | 3 => [vec!["BEGIN", DRAW], vec![READ], vec![DEBIT, store, "COMMIT"]],
            _ => [vec!["BEGIN"], vec![DRAW], vec![DEBIT, READ, store, "COMMIT"]],
        };
        Case {
            tables: format!(
                "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT, note TEXT, due DATE);
CREATE TABLE orders (id SERIAL PRIMARY KEY, amount INT);
CREATE TABLE events (subject INT, payload {of_type});"
            ),
            parts: parts.map(|part| part.into_iter().map(str::to_owned).collect()),
            amounts: [30, if rng.random_bool(0.5) { 30 } else { 20 }],
            is_known: nth < KNOWN.len(),
        }
    }

    fn file(&self) -> String {
        // The check uses the read, which would otherwise make some cases “not tested”.
        let checked = format!("{READ};\nIF :balance < 0 THEN RETURN; END IF");
        let body = self.parts.concat().join(";\n").replace(READ, &checked);
        let (tables, [first, second]) = (&self.tables, self.amounts);
        format!(
            "{tables}\n{ROWS}\n-- transaction: buy(amount)\n{body};\n-- run: buy({first})\n-- run: buy({second})\n"
        )
    }

    fn races(&self, real: &mut Real) -> bool {
        real.reset(&self.tables, Level::ReadCommitted);
        let mut serial = Vec::new();
        for turns in [0b000_111, 0b111_000] {
            serial.extend([[2, 3], [3, 2]].map(|ids| self.play(real, turns, Some(ids))));
        }
        let mut interleavings = (0..1_u8 << 6).filter(|turns| turns.count_ones() == 3);
        interleavings.any(|turns| !serial.contains(&self.play(real, turns, None)))
    }

    /// Returns the rows after a run in which each bit of `turns` names the call that sends its next part.
    fn play(&self, real: &mut Real, turns: u8, ids: Option<[u32; 2]>) -> Vec<Vec<String>> {
        let next_id = |id: u32| format!("SELECT setval('orders_id_seq', {id}, FALSE)");
        real.ask(&next_id(1));
        real.ask(ROWS);
        let mut calls = self
            .amounts
            .map(|amount| (self.parts.iter(), vec![(":amount".to_owned(), amount.to_string())]));
        for call in (0..6).map(|turn| usize::from(turns >> turn & 1)) {
            let (parts, variables) = &mut calls[call];
            if let Some(ids) = ids {
                real.ask(&next_id(ids[call]));
            }
            for statement in parts.next().unwrap() {
                let highest = "MAX(id) FROM orders";
                let sql = statement.replace(highest, if ids.is_some() { LATEST } else { highest });
                send(real, Session(call as u32), &sql, variables);
            }
        }
        real.ask(
            "SELECT a::text FROM accounts a UNION ALL SELECT 'order' || o::text FROM orders o \
            UNION ALL SELECT 'event' || e::text FROM events e ORDER BY 1",
        )
    }
}

/// Sends a statement with the values of `variables`, and adds those of its `INTO`.
fn send(real: &mut Real, session: Session, statement: &str, variables: &mut Vec<(String, String)>) {
    let (sql, into) = statement.split_at(statement.find("INTO :").unwrap_or(statement.len()));
    let sql = variables.iter().fold(sql.to_owned(), |sql, (name, value)| sql.replace(name, value));
    let literal = |value: &String| {
        if value == "NULL" || value.parse::<i64>().is_ok() {
            value.clone()
        } else {
            format!("'{value}'")
        }
    };
    match real.send(session, &sql).remove(&session) {
        Some(Response::Rows(rows)) => {
            variables.extend(
                into.trim_start_matches("INTO ")
                    .split(", ")
                    .map(str::to_owned)
                    .zip(rows[0].iter().map(literal)),
            );
        }
        Some(Response::Count(_)) => {}
        other => panic!("{other:?} for {sql}"),
    }
}
