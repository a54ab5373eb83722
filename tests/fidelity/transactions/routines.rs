//! Stored routines and triggers. The real server runs them itself, and the model the statements that it makes of them.
//!
//! A rival holds a lock, so that the call stops half way. It looks at what the call has locked and
//! committed by then, changes a row, and lets it go on.

use faultline_sql::{Answer, Call, Engine, Level, Next, Recipe, Server, Session};
use faultline_sql_reader::{read, read_statement};

use super::real::{Real, Response};

const TABLES: &str = include_str!("../../data/sql/routines/tables.sql");
const CALL: &str = include_str!("../../data/sql/routines/call.sql");
const CALLER: Session = Session(0);
const RIVAL: Session = Session(1);
const OBSTACLES: [&str; 5] = [
    "SELECT 1",
    "SELECT id FROM gate WHERE id = 1 FOR UPDATE",
    "UPDATE t SET v = 50 WHERE id = 1",
    "INSERT INTO t (id, v) VALUES (9, 9)",
    "SELECT id FROM e WHERE id = 2 FOR UPDATE",
];

pub(crate) fn routines_run_as_in_postgresql() {
    compare(Engine::Postgres, include_str!("../../data/sql/routines/postgres.sql"));
}

pub(crate) fn routines_run_as_in_mysql() {
    compare(Engine::MySql, include_str!("../../data/sql/routines/mysql.sql"));
}

fn compare(engine: Engine, cases: &str) {
    let (mut real, mut differences) = (Real::start(engine), Vec::new());
    for (title, routine) in
        cases.split("-- case: ").skip(1).filter_map(|case| case.split_once('\n'))
    {
        let recipe = read(&format!("{TABLES}{routine};\n{CALL}"), engine).expect(title);
        let call = if routine.contains("FUNCTION f(") { "SELECT f(80)" } else { "CALL f(80)" };
        for level in Level::ALL {
            for obstacle in OBSTACLES {
                real.reset(TABLES, level);
                for statement in statements(routine) {
                    real.ask(&statement);
                }
                let mut model = Model {
                    recipe: &recipe,
                    server: recipe.server(level).expect(title),
                    call: recipe.call(0),
                };
                let (ours, theirs) =
                    (story(&mut model, obstacle, call), story(&mut real, obstacle, call));
                if ours != theirs {
                    differences.push(format!(
                        "{title}, {}, {obstacle}\n model {ours:?}\n real  {theirs:?}",
                        level.name()
                    ));
                }
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

/// Splits a case before each line that begins a statement without indentation.
fn statements(case: &str) -> Vec<String> {
    let marked = ["CREATE", "DROP", "INSERT"].iter().fold(case.to_owned(), |case, verb| {
        case.replace(&format!(";\n{verb}"), &format!("\0{verb}"))
    });
    marked.split('\0').map(str::to_owned).collect()
}

trait Database {
    /// Starts the routine, and tells whether it has to wait.
    fn call_waits(&mut self, sql: &str) -> bool;
    /// Runs a statement of the rival, and returns its values or its error.
    fn rival(&mut self, sql: &str) -> Vec<String>;
}

/// Returns what the rival sees.
fn story(database: &mut dyn Database, obstacle: &str, call: &str) -> Vec<Vec<String>> {
    database.rival("BEGIN");
    database.rival(obstacle);
    let mut seen = vec![vec![format!("waits: {}", database.call_waits(call))]];
    for lock in ["SHARE", "UPDATE"] {
        for id in 1..=3 {
            seen.push(
                database.rival(&format!("SELECT v FROM t WHERE id = {id} FOR {lock} SKIP LOCKED")),
            );
        }
    }
    if seen.last().is_some_and(|free| !free.is_empty()) {
        database.rival("UPDATE t SET v = v + 7 WHERE id = 3");
    }
    seen.push(database.rival("SELECT id FROM e WHERE id = 1 FOR UPDATE SKIP LOCKED"));
    database.rival("COMMIT");
    let tables = ["id, v FROM t", "id, v FROM e", "n FROM seen"];
    seen.extend(tables.map(|rows| database.rival(&format!("SELECT {rows} ORDER BY 1"))));
    seen
}

impl Database for Real {
    fn call_waits(&mut self, sql: &str) -> bool {
        self.send(CALLER, sql).is_empty()
    }

    fn rival(&mut self, sql: &str) -> Vec<String> {
        match self.send(RIVAL, sql).remove(&RIVAL).expect("the rival never waits") {
            Response::Rows(rows) => rows.concat(),
            Response::Count(_) => Vec::new(),
            Response::Error(code) => vec![code],
        }
    }
}

struct Model<'r> {
    recipe: &'r Recipe,
    server: Server,
    call: Call,
}

impl Database for Model<'_> {
    fn call_waits(&mut self, _: &str) -> bool {
        while let Next::Send(batch) = self.call.next(self.recipe) {
            let Some(answer) = self.server.execute_all(CALLER, &batch) else { return true };
            self.call.hear(self.recipe, &answer);
        }
        assert!(matches!(self.call.next(self.recipe), Next::End(_)), "{:?}", self.call);
        false
    }

    fn rival(&mut self, sql: &str) -> Vec<String> {
        let answer = self.server.execute(RIVAL, &read_statement(self.recipe, sql).expect(sql));
        if self.server.runnable().contains(&CALLER)
            && let Some(answer) = self.server.resume(CALLER)
        {
            self.call.hear(self.recipe, &answer);
            self.call_waits("");
        }
        match answer.expect("the rival never waits") {
            Answer::Rows(rows) => rows.iter().flatten().map(ToString::to_string).collect(),
            Answer::Done(..) => Vec::new(),
            Answer::Failed(failure) => vec![failure.code().to_owned()],
            other => panic!("{other}"),
        }
    }
}
