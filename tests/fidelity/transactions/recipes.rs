//! Every interleaving of the calls in a file of SQL.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use faultline_sql::{Answer, Call, Engine, Level, Next, Recipe, Session};
use faultline_sql_reader::read;

use super::comparison::{Answers, Comparison, Difference, confirmed};
use super::real::Real;

pub(super) const FOLDER: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/crates/protocols/src/wallet/recipes");

pub(super) fn compare_all(real: &mut Real) {
    let files = fs::read_dir(FOLDER).expect("the recipes").flatten().map(|file| file.path());
    let files: BTreeSet<_> =
        files.filter(|it| it.extension().is_some_and(|it| it == "sql")).collect();
    assert!(!files.is_empty());
    for file in files {
        let text = fs::read_to_string(&file).expect("a recipe");
        let recipe = read(&text, real.engine).expect("a recipe that the model reads");
        let name = file.file_name().expect("a name").display();
        for level in Level::ALL {
            match compare(real, &recipe, &Source::of(&text, real.engine), level) {
                Ok((runs, found)) => {
                    println!("{name}, {}: {runs} runs agree; {found:?}", level.id())
                }
                Err(difference) => panic!("{name}, {difference}"),
            }
        }
    }
}

/// The parts of a file that the real server gets as they were written.
pub(crate) struct Source {
    pub(super) setup: String,
    nevers: Vec<String>,
}

impl Source {
    pub(crate) fn of(text: &str, engine: Engine) -> Source {
        let other = if engine == Engine::Postgres { "-- mysql" } else { "-- postgres" };
        let code = |text: &str| {
            let lines = text.lines().filter(|line| !line.ends_with(other));
            lines.filter_map(|line| line.split("--").next()).collect::<Vec<_>>().join("\n")
        };
        let setup = text.split("-- transaction:").next().expect("a first part");
        let nevers = text.split("-- never:").skip(1).filter_map(|it| it.split_once('\n'));
        Source { setup: code(setup), nevers: nevers.map(|(_name, query)| code(query)).collect() }
    }
}

/// Returns the number of interleavings, and the broken `never`s and the error codes in any of them.
pub(crate) fn compare(
    real: &mut Real,
    recipe: &Recipe,
    source: &Source,
    level: Level,
) -> Result<(usize, BTreeSet<String>), Difference> {
    let (mut prefixes, mut runs, mut found) = (vec![Vec::new()], 0, BTreeSet::new());
    while let Some(prefix) = prefixes.pop() {
        prefixes.extend(confirmed(|| {
            let comparison = Comparison::start(real, recipe, &source.setup, level);
            let calls =
                (0..recipe.calls()).map(|nth| (Session(nth as u32), recipe.call(nth))).collect();
            Run { comparison, recipe, source, calls, redis: BTreeSet::new(), found: &mut found }
                .follow(&prefix)
        })?);
        runs += 1;
    }
    Ok((runs, found))
}

struct Run<'r> {
    comparison: Comparison<'r>,
    recipe: &'r Recipe,
    source: &'r Source,
    /// The calls that have not ended.
    calls: BTreeMap<Session, Call>,
    /// The locks outside the database that are held.
    redis: BTreeSet<String>,
    found: &'r mut BTreeSet<String>,
}

impl Run<'_> {
    /// Makes the choices in `prefix`, then always the first. Returns the prefixes of the others.
    fn follow(mut self, prefix: &[usize]) -> Result<Vec<Vec<usize>>, Difference> {
        let (mut choices, mut branches) = (Vec::new(), Vec::new());
        while let ready @ [_, ..] = self.ready().as_slice() {
            let given = prefix.get(choices.len());
            if given.is_none() {
                branches.extend((1..ready.len()).map(|other| [&choices[..], &[other]].concat()));
            }
            // Fewer can be ready than last time, if the server has chosen another deadlock victim.
            let choice = given.map_or(0, |given| given % ready.len());
            choices.push(choice);
            self.step(ready[choice])?;
        }
        self.comparison.check_tables().map(|()| branches)
    }

    fn ready(&self) -> Vec<Session> {
        let mut ready = Vec::new();
        for (&session, call) in &self.calls {
            let is_locked_out =
                matches!(call.next(self.recipe), Next::Lock(name) if self.redis.contains(&name));
            ready.extend((!is_locked_out && !self.comparison.waits(session)).then_some(session));
        }
        ready
    }

    fn step(&mut self, session: Session) -> Result<(), Difference> {
        let call = self.calls.get_mut(&session).expect("a call that has not ended");
        let mut answers = Answers::new();
        match call.next(self.recipe) {
            Next::Send(batch) => {
                for sql in &batch {
                    let forecast = self.comparison.forecast(session, sql);
                    answers = self.comparison.send(session, &sql.to_string(), forecast)?;
                }
                if batch.iter().any(|sql| sql.keyword() == "COMMIT") {
                    self.check_nevers()?;
                }
            }
            Next::Lock(name) => {
                self.redis.insert(name);
                call.locked(self.recipe);
            }
            Next::Unlock(name) => {
                self.redis.remove(&name);
                call.locked(self.recipe);
            }
            Next::End(_) => {}
            Next::Refused(refusal) => return Err(format!("{refusal:?}")),
        }
        self.hear(answers)
    }

    /// Hands out answers, and disconnects the calls that end.
    fn hear(&mut self, answers: Answers) -> Result<(), Difference> {
        for (session, answer) in answers {
            if let Answer::Failed(failure) = &answer {
                self.found.insert(failure.code().to_owned());
            }
            self.calls.entry(session).and_modify(|call| call.hear(self.recipe, &answer));
        }
        let ended =
            self.calls.iter().find(|(_, call)| matches!(call.next(self.recipe), Next::End(_)));
        let Some((&session, _)) = ended else { return Ok(()) };
        self.calls.remove(&session);
        let woken = self.comparison.disconnect(session)?;
        self.hear(woken)
    }

    fn check_nevers(&mut self) -> Result<(), Difference> {
        for (never, query) in self.recipe.nevers().iter().zip(&self.source.nevers) {
            let rows = self.comparison.model.finds(never).map_err(|it| format!("{it:?}"))?;
            self.found.extend((!rows.is_empty()).then(|| never.name.clone()));
            self.comparison.check(query, rows)?;
        }
        Ok(())
    }
}
