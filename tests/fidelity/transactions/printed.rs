//! Types the columns that `faultline explore` prints into real sessions, as a reader would.

use std::collections::BTreeMap;
use std::fs;

use faultline_sql::{Engine, Level, Session};

use super::real::{Real, Response};
use super::recipes::Source;
use crate::common::command::{run, stdout};

const FOLDERS: [&str; 2] = ["crates/protocols/src/wallet/recipes", "tests/data/sql/transcripts"];

pub(crate) fn printed_answers_replay_in_postgresql() {
    replay_all(Engine::Postgres, &["ERROR 40001", "ERROR 40P01", "ERROR 23514", "AS snapshot"]);
}

pub(crate) fn printed_answers_replay_in_mysql() {
    replay_all(Engine::MySql, &["ERROR 1213", "ERROR 3819"]);
}

fn replay_all(engine: Engine, phrases: &[&str]) {
    let (mut real, mut answers) = (Real::start(engine), Vec::new());
    for file in FOLDERS.iter().flat_map(|folder| fs::read_dir(folder).unwrap().flatten()) {
        let path = file.path().display().to_string();
        if !path.ends_with(".sql") {
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let tables = text.split("CREATE FUNCTION").next().unwrap();
        for level in Level::ALL {
            let cell = [
                format!("--set=engine={}", engine.id()),
                format!("--set=isolation={}", level.id()),
            ];
            let printed = stdout(&run(&["explore", &path, &cell[0], &cell[1]]));
            let Some((_, answer)) = printed.split_once("# Statement by statement") else {
                assert!(!printed.contains("BROKEN"), "{printed}");
                continue;
            };
            // The answer has to set the level itself.
            let other = Level::ALL[(level as usize + 1) % 3];
            real.reset(&Source::of(tables, engine).setup, other);
            Reader { answer, uuids: Vec::new() }.replay(&mut real);
            println!("{path}, {}: the same", level.id());
            answers.push(answer.to_owned());
        }
    }
    for wanted in phrases.iter().chain(&[
        "stops waiting",
        "Redis: locks",
        "D: buy",
        "A UUID",
        "Only this run leaves",
    ]) {
        assert!(answers.iter().any(|answer| answer.contains(wanted)), "no answer has {wanted}");
    }
}

/// A statement, or the end of its wait, with the comments below it.
#[derive(Debug)]
struct Entry {
    session: Session,
    sql: String,
    result: Vec<String>,
}

/// Reads the indented lines, whose columns are `width` apart.
fn entries(lines: &[&str], width: usize) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    for line in lines.iter().filter_map(|line| line.strip_prefix("#   ")) {
        let text = line.trim_start();
        let indent = line.len() - text.len();
        let session = Session((indent / width) as u32);
        let entry = |sql: &str| Entry { session, sql: sql.into(), result: Vec::new() };
        match (text.strip_prefix("-- "), entries.last_mut()) {
            (Some(remark), _) if remark.starts_with("Redis:") => {}
            (Some(remark), _) if remark.ends_with("stops waiting:") => entries.push(entry("")),
            (Some(more), Some(last)) if more.starts_with(' ') => {
                *last.result.last_mut().unwrap() += &more[1..]
            }
            (Some(result), Some(last)) => last.result.push(result.into()),
            (None, Some(last)) if !indent.is_multiple_of(width) => last.sql += &format!("\n{line}"),
            (Some(result), None) => {
                entries.push(Entry { result: vec![result.into()], ..entry("") })
            }
            _ => entries.push(entry(text)),
        }
    }
    entries
}

/// Reads the values of `a = 1, b = 'text'`.
fn values(row: &str) -> Vec<String> {
    let (mut is_quoted, mut depth) = (false, 0);
    let columns = row.split(|letter| {
        is_quoted ^= letter == '\'';
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        letter == ',' && !is_quoted && depth == 0
    });
    let values = columns.filter_map(|column| column.rsplit(" = ").next());
    values.map(|value| value.trim_matches('\'').replace("''", "'")).collect()
}

struct Reader<'a> {
    answer: &'a str,
    /// Each stand-in, with the UUID that the server has returned for it.
    uuids: Vec<(String, String)>,
}

impl Reader<'_> {
    fn replay(&mut self, real: &mut Real) {
        let (answer, lines) = (self.answer, self.answer.lines().collect::<Vec<_>>());
        let parts: Vec<&[&str]> = lines.split(|line| ["#", ""].contains(line)).collect();
        let [start, [_heads, rules, columns @ ..], findings, ..] = parts[..] else {
            panic!("{answer}")
        };
        let rules: Vec<&str> = rules.split_whitespace().skip(1).collect();
        for session in (0..rules.len() as u32).map(Session) {
            let replies = real.send(session, &entries(start, usize::MAX)[0].sql);
            assert_eq!(replies[&session], Response::Count(0), "{answer}");
        }
        let mut replies = BTreeMap::new();
        for entry in entries(columns, rules[0].len() + 2) {
            if !entry.sql.is_empty() {
                assert!(replies.is_empty(), "{replies:?} before {entry:?}{answer}");
                let sql = self
                    .uuids
                    .iter()
                    .fold(entry.sql.clone(), |sql, (ours, real)| sql.replace(ours, real));
                replies = real.send(entry.session, &sql);
                // A person types more slowly than `deadlock_timeout`.
                std::thread::sleep(std::time::Duration::from_millis(if replies.is_empty() {
                    100
                } else {
                    0
                }));
            }
            if !entry.result.first().is_some_and(|result| result.starts_with("waits")) {
                self.compare(&entry, replies.remove(&entry.session));
            }
        }
        assert!(replies.is_empty(), "{replies:?} at the end{answer}");
        for entry in entries(findings, usize::MAX) {
            if entry.sql.is_empty() {
                entry.result.iter().for_each(|sentence| self.check_left_rows(sentence, real));
            } else {
                self.compare(&entry, Some(Response::Rows(real.ask(&entry.sql))));
            }
        }
    }

    /// Looks for the rows of “Only this run leaves accounts (id 1, balance 30).”
    fn check_left_rows(&mut self, sentence: &str, real: &mut Real) {
        let Some(rows) = sentence.strip_prefix("Only this run leaves ") else { return };
        for row in rows.trim_end_matches(").").split(") and ") {
            let (table, cells) = row.split_once(" (").unwrap();
            let cells: Vec<_> =
                cells.split(", ").map(|cell| cell.replacen(' ', " = ", 1)).collect();
            let left = real.ask(&format!("SELECT * FROM {table}"));
            assert!(
                left.iter().any(|real| self.is_row(&cells.join(", "), real)),
                "{left:?}{}",
                self.answer
            );
        }
    }

    fn compare(&mut self, entry: &Entry, response: Option<Response>) {
        let first = entry.result.first().map_or("0 rows affected", String::as_str);
        let is_same = match &response {
            None => false,
            Some(Response::Error(code)) => first.starts_with(&format!("ERROR {code}:")),
            Some(Response::Count(count)) => first.starts_with(&format!("{count} row")),
            Some(Response::Rows(rows)) if rows.is_empty() => first == "no rows",
            Some(Response::Rows(rows)) => {
                rows.len() == entry.result.len()
                    && rows
                        .iter()
                        .all(|real| entry.result.iter().any(|ours| self.is_row(ours, real)))
            }
        };
        assert!(is_same, "{entry:?} gets {response:?}{}", self.answer);
    }

    fn is_row(&mut self, printed: &str, real: &[String]) -> bool {
        let printed = values(printed);
        printed.len() == real.len()
            && printed.into_iter().zip(real).all(|(ours, real)| {
                if ours.starts_with("facade00-")
                    && self.uuids.iter().all(|(known, _)| *known != ours)
                {
                    self.uuids.push((ours.clone(), real.clone()));
                }
                ours == *real
                    || matches!((ours.as_str(), real.as_str()), ("TRUE", "t") | ("FALSE", "f"))
                    || ours.starts_with("NOW()")
                    || self.uuids.contains(&(ours, real.clone()))
            })
    }
}
