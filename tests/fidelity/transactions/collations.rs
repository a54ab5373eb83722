//! The texts that MySQL's collations, and its named locks, take for equal.

use std::collections::HashMap;
use std::fs;

use faultline_kernel::text::Lang;
use faultline_sql::{Engine, Level, Session};
use faultline_sql_reader::{read, read_setup};

use super::clock::say;
use super::comparison::Comparison;
use super::real::Real;

pub(crate) fn texts_are_equal_as_in_mysql() {
    let real = &mut Real::start(Engine::MySql);
    for options in [
        "",
        "CHARSET=utf8mb3",
        "CHARSET=latin1",
        "COLLATE=utf8mb4_general_ci",
        "COLLATE=utf8mb4_unicode_ci",
        "COLLATE=utf8mb4_unicode_520_ci",
        "COLLATE=utf8mb4_bin",
    ] {
        let mut texts: Vec<String> = ('a'..='z').chain('À'..='ÿ').map(String::from).collect();
        texts.extend(["A", "ss", "ae", "oe", "th", "[", "]"].map(String::from));
        if !options.starts_with("CHARSET") {
            texts.extend(["🍣", "🍺"].map(String::from));
        }
        let setup = format!(
            "CREATE TABLE t (id INT PRIMARY KEY) {options}; ALTER TABLE t ADD name VARCHAR(2)"
        );
        let recipe = read_setup(&setup, Engine::MySql).unwrap();
        let mut both = Comparison::start(real, &recipe, &setup, Level::ReadCommitted);
        let mut compare = |session: u32, sql: &str| {
            say(&mut both, &recipe, Session(session), sql)
                .unwrap_or_else(|difference| panic!("{setup}\n{difference}"));
        };
        for (id, text) in texts.iter().enumerate() {
            compare(0, &format!("INSERT INTO t VALUES ({id}, '{text}')"));
            compare(0, &format!("SELECT id FROM t WHERE name = '{text}' ORDER BY id"));
        }
        for (session, name) in [(0, "é"), (1, "É"), (1, "e"), (0, "E")] {
            compare(session, &format!("SELECT GET_LOCK('{name}', 0)"));
        }
    }
}

/// Wherever a collation and the default disagree on one or two letters, a file with both spellings is refused.
pub(crate) fn spellings_that_a_language_compares_otherwise_are_refused() {
    let mut real = Real::start(Engine::MySql);
    let letters = ('a'..='z').chain('A'..='Z').chain('À'..='ÿ').map(String::from);
    let texts = letters.chain(["aa", "ae", "oe", "ss", "th", "ue"].map(String::from));
    let rows = texts.map(|text| format!("ROW('{text}')")).collect::<Vec<_>>().join(", ");
    let languages = "SELECT collation_name FROM information_schema.collations
        WHERE collation_name RLIKE '^utf8mb4.*_ci$' AND collation_name NOT RLIKE 'general|unicode|_as_'";
    let (mut pairs, mut missed) = (0, Vec::new());
    for name in real.ask(languages).concat() {
        for pair in real.ask(&format!(
            "WITH t (x) AS (VALUES {rows}) SELECT a.x, b.x FROM t a, t b
            WHERE HEX(a.x) < HEX(b.x) AND (a.x = b.x) <> (a.x = b.x COLLATE {name})"
        )) {
            let file = format!(
                "CREATE TABLE t (x TEXT) COLLATE={name};\n-- transaction: f()\nDELETE FROM t WHERE x IN ('{}');",
                pair.join("', '")
            );
            pairs += 1;
            if !read(&file, Engine::MySql).is_err_and(|it| it.say(Lang::En).contains("for equal")) {
                missed.push(format!("{name} {pair:?}"));
            }
        }
    }
    assert!(pairs > 1000 && missed.is_empty(), "of {pairs}: {}", missed.join("\n"));
}

/// Spells each character with the first ones that have its weights, and compares the list with the parser's.
pub(crate) fn the_table_of_spellings_is_that_of_mysql() {
    const TABLE: &str = "crates/sql-reader/src/spellings.txt";
    let all = weights_of_all_characters();
    let firsts: HashMap<&[String], char> =
        all.iter().rev().map(|(letter, weights)| (&weights[..], *letter)).collect();
    let hex = |letter: &char| format!("{:X}", u32::from(*letter));
    // The model has rules for these, or refuses them wherever they stand.
    let is_settled = |letter: char| {
        matches!(letter, '\0'..='\x7f' | 'À'..='ÿ' | '가'..='힣')
            || letter > 'ÿ' && (letter.is_lowercase() || letter.is_uppercase())
    };
    let entry = |(letter, weights): &(char, Vec<String>)| {
        let others: Option<Vec<_>> = weights.chunks(1).map(|it| firsts.get(it).map(hex)).collect();
        let (from, to) = (hex(letter), others?.join("+"));
        (from != to && !is_settled(*letter)).then(|| format!("{from}={to}"))
    };
    let entries: Vec<String> = all.iter().filter_map(entry).collect();
    let table: String = entries.chunks(32).map(|line| line.join(" ") + "\n").collect();
    let derived = concat!(env!("CARGO_TARGET_TMPDIR"), "/spellings.txt");
    fs::write(derived, &table).unwrap();
    assert!(table == fs::read_to_string(TABLE).unwrap(), "{TABLE} differs from {derived}");
}

/// Asks for the weights in the default collation. One that begins with FB has eight digits, and any other has four.
fn weights_of_all_characters() -> Vec<(char, Vec<String>)> {
    let mut real = Real::start(Engine::MySql);
    real.ask("SET cte_max_recursion_depth = 1000000");
    let rows = real.ask(
        "WITH RECURSIVE t (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < 0xE01EF)
        SELECT n, REGEXP_REPLACE(HEX(WEIGHT_STRING(CONVERT(CHAR(n USING utf32) USING utf8mb4))), 'FB.{6}|.{4}', '$0 ')
        FROM t WHERE n NOT BETWEEN 0xD800 AND 0xDFFF AND n NOT BETWEEN 0x30000 AND 0xDFFFF ORDER BY n",
    );
    let parsed = |row: &Vec<String>| {
        let letter = char::from_u32(row[0].parse().unwrap()).unwrap();
        (letter, row[1].split_whitespace().map(String::from).collect())
    };
    rows.iter().map(parsed).collect()
}
