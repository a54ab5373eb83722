//! The model against what PostgreSQL 15.18 and MySQL 8.4.2 did, as `tests/data/sql/` records it.

use std::collections::{BTreeMap, HashMap};

use faultline_sql::{Abort, Answer, Datum, Engine, Level, Recipe, Server, Session, Sql};
use faultline_sql_reader::{read, read_setup, read_statement};
use faultline_tiers::by_tier;
use serde_json::{Value, json};

use super::search::verdict;
use super::{file, recipe_text};

fn engine(id: &str) -> Engine {
    Engine::ALL.into_iter().find(|engine| engine.id() == id).unwrap()
}

fn level(word: &str) -> Level {
    Level::ALL.into_iter().find(|level| level.id() == word || level.name() == word).unwrap()
}

#[test]
fn every_recipe_gets_the_verdicts_of_the_real_servers() {
    let truth = String::from_utf8(file("tests/data/sql/truth.tsv")).unwrap();
    let cells: Vec<Vec<&str>> =
        truth.lines().skip(1).map(|line| line.split('\t').collect()).collect();
    assert_eq!(cells.len(), 60);
    for cell in cells {
        let read = read(&recipe_text(cell[0]), engine(cell[1]));
        let recipe = Recipe::from_bytes(&Recipe::to_bytes(&read)).unwrap().unwrap();
        assert_eq!(verdict(&recipe, level(cell[3]), 10_000).unwrap(), cell[4], "{cell:?}");
    }
}

#[derive(serde::Deserialize)]
struct Trace {
    name: String,
    engine: String,
    level: String,
    setup: Vec<String>,
    /// A session, its statement, and the replies that came before all was at rest again.
    steps: Vec<(char, String, Replies)>,
}

type Replies = BTreeMap<char, (String, Value)>;

fn gunzip(packed: &[u8]) -> String {
    const HAS_NAME: u8 = 8;
    let name =
        packed[10..].iter().position(|&byte| byte == 0).filter(|_| packed[3] & HAS_NAME != 0);
    let stream = &packed[10 + name.map_or(0, |length| length + 1)..];
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec(stream).unwrap()).unwrap()
}

fn reply(answer: Answer) -> (String, Value) {
    let value = |datum: &Datum| json!(datum.cents().map(|cents| cents / 100));
    match answer {
        Answer::Done(_, count) => ("count".into(), json!(count.unwrap_or(0))),
        Answer::Rows(rows) => (
            "rows".into(),
            rows.iter().map(|row| row.iter().map(value).collect::<Value>()).collect(),
        ),
        Answer::Failed(failure) => ("error".into(), json!(failure.code())),
        Answer::Refused(_) | Answer::Fires(_) => ("refused".into(), json!(answer.to_string())),
    }
}

/// Sorts the rows: no recorded query has `ORDER BY`.
fn sorted(mut replies: Replies) -> Replies {
    for rows in replies.values_mut().filter_map(|(_, value)| value.as_array_mut()) {
        rows.sort_by_key(Value::to_string);
    }
    replies
}

/// Sends a statement, and wakes others in order. A deadlock's victim is the real server's.
fn send(server: &mut Server, who: char, sql: &Sql, real: &Replies) -> Replies {
    let name = |session: Session| char::from_u32(session.0).unwrap();
    let was_victim = |session: &Session| {
        real.get(&name(*session)).is_some_and(|(_, code)| code == "40P01" || code == "1213")
    };
    let mut replies = Replies::new();
    let mut last = (Session(who.into()), server.execute(Session(who.into()), sql));
    loop {
        replies.extend(last.1.map(|answer| (name(last.0), reply(answer))));
        last = if let Some(&next) = server.runnable().first() {
            (next, server.resume(next))
        } else if let Some(victim) = server.deadlocked().into_iter().max_by_key(was_victim) {
            (victim, Some(server.abort(victim, Abort::Deadlock)))
        } else {
            return replies;
        };
    }
}

#[test]
fn recorded_runs_replay_alike() {
    let traces = gunzip(&file("tests/data/sql/traces.jsonl.gz"));
    assert_eq!(traces.lines().count(), 2736);
    let mut known: HashMap<_, (Recipe, Server, HashMap<String, Sql>)> = HashMap::new();
    for line in traces.lines().step_by(by_tier(23, 1)) {
        let trace: Trace = serde_json::from_str(line).unwrap();
        let key = (trace.setup.join(";"), engine(&trace.engine), level(&trace.level));
        let (recipe, start, statements) =
            known.entry(key).or_insert_with_key(|(setup, engine, level)| {
                let recipe = read_setup(setup, *engine).unwrap();
                (recipe.clone(), recipe.server(*level).unwrap(), HashMap::new())
            });
        let mut server = start.clone();
        for (who, text, real) in trace.steps {
            let sql = statements
                .entry(text)
                .or_insert_with_key(|text| read_statement(recipe, text).unwrap());
            let ours = send(&mut server, who, sql, &real);
            assert_eq!(sorted(ours), sorted(real), "{} at {who}: {sql} in {line}", trace.name);
        }
    }
}
