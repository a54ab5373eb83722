//! SQL as text on PostgreSQL and MySQL: recorded runs of real servers, and the rules beyond them.

mod calls;
mod choices;
mod cures;
mod locks;
mod measured;
mod mutated;
mod names;
mod pasted;
mod recorded;
mod refusals;
mod remedies;
mod routines;
mod schemas;
mod search;
mod slips;
mod typing;
mod values;

use std::path::Path;

use faultline_sql::{Answer, Engine, Level, Recipe, Server, Session};
use faultline_sql_reader::{read_setup, read_statement};

const A: Session = Session(0);
const B: Session = Session(1);

/// Reads a file of the repository: the tests of the command line and of real servers use the same ones.
fn file(path: &str) -> Vec<u8> {
    std::fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).expect(path)
}

fn recipe_text(name: &str) -> String {
    String::from_utf8(file(&format!("crates/protocols/src/wallet/recipes/{name}.sql"))).unwrap()
}

/// A server to type statements into.
struct Console {
    recipe: Recipe,
    server: Server,
}

impl Console {
    fn new(engine: Engine, level: Level, setup: &str) -> Console {
        let recipe = read_setup(setup, engine).unwrap();
        Console { server: recipe.server(level).unwrap(), recipe }
    }

    /// Runs statements, and returns the last answer: its text, an error's code, or "waits".
    fn say(&mut self, session: Session, statements: &str) -> String {
        let mut last = None;
        for text in statements.split(';') {
            assert!(
                !matches!(last, Some(Answer::Failed(_) | Answer::Refused(_))),
                "{last:?} before {text}"
            );
            last = match read_statement(&self.recipe, text) {
                Ok(sql) => self.server.execute(session, &sql),
                Err(refusal) => Some(Answer::Refused(refusal)),
            };
        }
        shown(last)
    }

    fn resume(&mut self, session: Session) -> String {
        assert!(self.server.runnable().contains(&session));
        shown(self.server.resume(session))
    }
}

fn shown(answer: Option<Answer>) -> String {
    match answer {
        None => "waits".to_owned(),
        Some(Answer::Failed(failure)) => failure.code().to_owned(),
        Some(answer) => answer.to_string(),
    }
}
