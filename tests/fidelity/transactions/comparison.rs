//! One run on the model and on a real server, statement by statement.

use std::collections::BTreeMap;
use std::fmt::Write;

use faultline_sql::{Abort, Answer, Datum, Engine, Level, MAX_CALLS, Recipe, Server, Session, Sql};

use super::real::{Real, Response};

/// The statements of a run, up to the one that the model and the server answered differently.
pub(crate) type Difference = String;

pub(super) type Answers = BTreeMap<Session, Answer>;

/// Repeats a run that differs. A fault of the model comes again. A rare race inside the server does
/// not, such as a waiter that wakes before the transaction in its way has cleaned up.
pub(super) fn confirmed<T>(
    mut run: impl FnMut() -> Result<T, Difference>,
) -> Result<T, Difference> {
    let first = match run() {
        Err(difference) => difference,
        same => return same,
    };
    run().or_else(|_| run()).inspect(|_| println!("differed only at first:\n{first}"))
}

/// The ways in which the model can come to rest after a statement: one for each deadlock victim and each pick of rows.
#[derive(Default)]
pub(super) struct Forecast {
    ends: Vec<(Server, Answers)>,
    /// Whether the real result depends on timing: two statements wake at once, or a deadlock can go
    /// unnoticed because one of its members also waits for an outsider.
    pub is_race: bool,
}

impl Forecast {
    fn new(server: Server, session: Session, answer: Option<Answer>) -> Forecast {
        let mut forecast = Forecast::default();
        forecast.follow(server, Answers::new(), session, answer);
        forecast
    }

    /// Goes on from a statement's answer, with each row that it may have yet to pick.
    fn follow(
        &mut self,
        server: Server,
        answers: Answers,
        session: Session,
        answer: Option<Answer>,
    ) {
        for (server, answer) in server.outcomes(answer) {
            let mut answers = answers.clone();
            answers.extend(answer.map(|answer| (session, answer)));
            self.settle(server, answers);
        }
    }

    fn settle(&mut self, mut server: Server, answers: Answers) {
        if let [session, others @ ..] = server.runnable().as_slice() {
            self.is_race |= !others.is_empty();
            // InnoDB grants a lock by the waiters' weights, which need not give the order of arrival.
            let has_rival =
                (0..MAX_CALLS as u32).any(|it| server.waits_for(Session(it)).contains(session));
            self.is_race |= has_rival && server.engine() == Engine::MySql;
            let answer = server.resume(*session);
            return self.follow(server, answers, *session, answer);
        }
        let cycle = server.deadlocked();
        for &victim in &cycle {
            self.is_race |= server.waits_for(victim).len() > 1;
            let (mut server, mut answers) = (server.clone(), answers.clone());
            answers.insert(victim, server.abort(victim, Abort::Deadlock));
            self.settle(server, answers);
        }
        if cycle.is_empty() {
            self.ends.push((server, answers));
        }
    }

    pub(super) fn is_refused(&self) -> bool {
        self.ends.iter().flat_map(|end| end.1.values()).any(|it| matches!(it, Answer::Refused(_)))
    }
}

pub(super) struct Comparison<'r> {
    pub model: Server,
    real: &'r mut Real,
    /// The statements that wait.
    unanswered: BTreeMap<Session, String>,
    log: String,
}

impl<'r> Comparison<'r> {
    pub(super) fn start(real: &'r mut Real, recipe: &Recipe, setup: &str, level: Level) -> Self {
        real.reset(setup, level);
        let model = recipe.server(level).expect("a setup that the model runs");
        Comparison { model, real, unanswered: BTreeMap::new(), log: format!("{}\n", level.name()) }
    }

    pub(super) fn waits(&self, session: Session) -> bool {
        self.unanswered.contains_key(&session)
    }

    pub(super) fn forecast(&self, session: Session, sql: &Sql) -> Forecast {
        let mut server = self.model.clone();
        let answer = server.execute(session, sql);
        Forecast::new(server, session, answer)
    }

    pub(super) fn disconnect(&mut self, session: Session) -> Result<Answers, Difference> {
        let mut server = self.model.clone();
        server.disconnect(session);
        let forecast = Forecast::new(server, session, Some(Answer::Done("", None)));
        self.send(session, self.real.unlock_all(), forecast)
    }

    /// Runs a statement on the real server, and moves the model to the end that has the same replies.
    pub(super) fn send(
        &mut self,
        session: Session,
        sql: &str,
        forecast: Forecast,
    ) -> Result<Answers, Difference> {
        self.unanswered.insert(session, sql.to_owned());
        let replies = self.real.send(session, sql);
        let _ = writeln!(self.log, "  {}: {sql} → {replies:?}", session.0);
        let fits = |answers: &Answers| {
            let is_same =
                |(session, answer)| is_same(answer, &replies[session], &self.unanswered[session]);
            answers.keys().eq(replies.keys()) && answers.iter().all(is_same)
        };
        let Some((model, answers)) = forecast.ends.iter().find(|end| fits(&end.1)).cloned() else {
            let shown = |answers: &Answers| {
                answers.iter().map(|(session, it)| format!("{}: {it}", session.0)).collect()
            };
            let expected: Vec<Vec<String>> =
                forecast.ends.iter().map(|end| shown(&end.1)).collect();
            return Err(format!("{}  the model: {expected:?}", self.log));
        };
        self.model = model;
        self.unanswered.retain(|session, _| !answers.contains_key(session));
        Ok(answers)
    }

    /// Checks that a query finds `rows` among the real server's committed rows.
    pub(super) fn check(&mut self, query: &str, rows: Vec<Vec<Datum>>) -> Result<(), Difference> {
        let (ours, theirs) = (Answer::Rows(rows), Response::Rows(self.real.ask(query)));
        if is_same(&ours, &theirs, query) {
            return Ok(());
        }
        Err(format!("{}  {query} → {theirs:?}\n  the model: {ours}", self.log))
    }

    pub(super) fn check_tables(&mut self) -> Result<(), Difference> {
        self.model.tables().into_iter().try_for_each(|table| {
            let rows = table.rows.into_iter().filter_map(|row| row.committed).collect();
            self.check(&format!("SELECT * FROM {}", table.name), rows)
        })
    }
}

/// Compares replies. The order of rows counts only if the statement asks for one.
fn is_same(ours: &Answer, theirs: &Response, sql: &str) -> bool {
    match (ours, theirs) {
        (Answer::Done(_, count), Response::Count(real)) => count.unwrap_or(0) == *real,
        (Answer::Failed(failure), Response::Error(code)) => failure.code() == code,
        (Answer::Rows(rows), Response::Rows(real)) => {
            let mut left: Vec<_> = real.iter().collect();
            let all_found = rows.iter().all(|row| {
                let found = left.iter().position(|real| {
                    row.len() == real.len()
                        && row.iter().zip(*real).all(|(it, text)| is_shown_as(it, text))
                });
                found
                    .filter(|&nth| nth == 0 || !sql.contains("ORDER BY"))
                    .map(|nth| left.remove(nth))
                    .is_some()
            });
            all_found && left.is_empty()
        }
        _ => false,
    }
}

pub(super) fn is_shown_as(value: &Datum, text: &str) -> bool {
    match value {
        Datum::Now | Datum::Uuid(..) => text != "NULL",
        Datum::Bool(truth) => text == if *truth { "t" } else { "f" },
        // The model shows no padding of a CHAR, no zone, and a time of day for a date.
        Datum::Text(value) => value == text || value == text.trim_end_matches(' '),
        Datum::Time(value) if value.contains('~') => text != "NULL",
        Datum::Time(value) => {
            value == text.trim_end_matches("+00") || value.strip_suffix(" 00:00:00") == Some(text)
        }
        Datum::Null => text == "NULL",
        Datum::Number(number) => amount(&number.to_string()) == amount(text),
    }
}

/// Drops the zeros at the end of a fraction: MySQL pads a `COALESCE` or a `CASE` to its widest branch.
fn amount(number: &str) -> &str {
    if number.contains('.') { number.trim_end_matches('0').trim_end_matches('.') } else { number }
}
