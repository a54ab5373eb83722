//! Slips of the pen in our own files: what PostgreSQL rejects for its syntax or a name, the model must refuse.
//!
//! Each comma is dropped in turn, and each word is misspelt in two seeded ways.

use std::fs;

use faultline_sql::{Engine, Level, Session};
use faultline_sql_reader::read;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use super::real::{Real, Response};
use super::recipes::FOLDER;

const WITH_MUCH_PASSED_OVER: [&str; 3] = [
    include_str!("../../data/sql/slips/much-passed-over.sql"),
    include_str!("../../data/sql/slips/much-reported.sql"),
    include_str!("../../data/sql/slips/whole-row.sql"),
];

pub(crate) fn no_slip_that_postgresql_rejects_is_read() {
    let (mut real, mut rng) = (Real::start(Engine::Postgres), Pcg64Mcg::seed_from_u64(102));
    let paths = fs::read_dir(FOLDER).expect("the recipes").flatten().map(|file| file.path());
    let recipes = paths.filter(|path| path.extension().is_some_and(|ending| ending == "sql"));
    let mut files: Vec<_> = recipes.map(|path| fs::read_to_string(path).expect("a file")).collect();
    files.sort();
    files.extend(WITH_MUCH_PASSED_OVER.map(str::to_owned));
    let (mut tried, mut missed) = (0, Vec::new());
    for file in &files {
        read(file, Engine::Postgres).expect(file);
        assert_eq!(rejection(&mut real, file), None, "{file}");
        assert!(rejection(&mut real, &file.replace("WHERE", "WHERE,")).is_some(), "{file}");
        for (line, slipped) in slips(file, &mut rng) {
            tried += 1;
            if read(&slipped, Engine::Postgres).is_ok() {
                missed.extend(rejection(&mut real, &slipped).map(|code| format!("{code}: {line}")));
            }
        }
    }
    println!("{tried} slips in {} files", files.len());
    assert!(tried > 3000 && missed.is_empty(), "of {tried}:\n{}", missed.join("\n"));
}

fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

/// Lists the file with each slip, after the line that has it.
fn slips(file: &str, rng: &mut Pcg64Mcg) -> Vec<(String, String)> {
    let (lines, mut all): (Vec<&str>, _) = (file.lines().collect(), Vec::new());
    for (number, line) in lines.iter().enumerate().filter(|(_, line)| !line.ends_with("-- mysql")) {
        let code = line.split("--").next().unwrap_or_default();
        for (start, first) in code.char_indices() {
            let word = code[start..].split(|letter| !is_in_word(letter)).next().unwrap_or_default();
            let edits = if first == ',' {
                vec![(start..start + 1, "")]
            } else if first.is_ascii_alphabetic() && !code[..start].ends_with(is_in_word) {
                let [lost, added] = [(); 2].map(|()| start + rng.random_range(0..word.len()));
                vec![(lost..lost + 1, ""), (added..added, "q")]
            } else {
                continue;
            };
            for (range, letters) in edits {
                let (mut slip, mut slipped) = ((*line).to_owned(), lines.clone());
                slip.replace_range(range, letters);
                slipped[number] = &slip;
                all.push((slip.clone(), slipped.join("\n")));
            }
        }
    }
    all
}

/// Runs a file's setup, statements and calls of routines. Returns the first error of class 42: syntax, or a name.
fn rejection(real: &mut Real, file: &str) -> Option<String> {
    let code = |text: &str| {
        let lines = text.lines().filter(|line| !line.ends_with("-- mysql"));
        lines.filter_map(|line| line.split("--").next()).collect::<Vec<_>>().join("\n")
    };
    let (setup, rest) = file.split_at(file.find("-- transaction:").unwrap_or(file.len()));
    let mut statements = vec![code(setup)];
    statements.extend(code(rest).split(';').filter_map(as_sent));
    let calls = setup.lines().filter_map(|line| line.strip_prefix("-- run:"));
    statements.extend(calls.map(|call| format!("SELECT {call}")));
    real.reset("", Level::ReadCommitted);
    for (nth, sql) in statements.iter().enumerate() {
        match real.send(Session(0), sql).into_values().next() {
            Some(Response::Error(code)) if code.starts_with("42") => return Some(code),
            // Without its setup, every name would be unknown.
            Some(Response::Error(_)) if nth == 0 => break,
            _ => {}
        }
    }
    None
}

/// Writes 1 for each variable, and drops `INTO`. `None` for what the client does, and for `BEGIN`: an error must not
/// abort the statements after it.
fn as_sent(statement: &str) -> Option<String> {
    let first = statement.split_whitespace().next()?;
    if ["IF", "ELSE", "END", "RETURN", "CALL", "BEGIN"].contains(&first) {
        return None;
    }
    let mut sql = statement.replace("::", "\0");
    if let Some(into) = sql.find("INTO :") {
        let length = sql[into..].find("FROM").unwrap_or(sql.len() - into);
        sql.replace_range(into..into + length, "");
    }
    let mut parts = sql.split(':');
    let start = parts.next()?.to_owned();
    let sql = parts.fold(start, |sql, part| match part.trim_start_matches(is_in_word) {
        rest if rest == part => format!("{sql}:{rest}"),
        rest => format!("{sql}(1){rest}"),
    });
    Some(sql.replace('\0', "::"))
}
