//! The database as a value: committed rows, open transactions, and locks.
//!
//! It has no transaction ids and no clock. A row is known by its primary key, a transaction by its
//! session, and a snapshot is a copy of the committed rows. So equal situations are equal values.

mod advisory;
mod answer;
mod arithmetic;
mod choice;
mod clock;
mod convert;
mod evaluate;
mod ids;
mod innodb;
mod like;
mod modes;
mod modify;
mod plan;
mod postgres;
mod race;
mod rows;
mod rules;
mod run;
mod select;
mod skips;
mod transaction;
mod triggers;
mod unknown;
mod unnoticed;
mod view;
mod writable;
mod writers;

use std::hash::{Hash, Hasher};

pub(crate) use answer::Fault;
pub use answer::{Answer, Failure};
pub use choice::Candidate;
pub(crate) use ids::Draw;
pub use ids::UnobservedIds;
use litemap::LiteMap;
pub use race::{Committed, Executed, Race, RaceKind, SqlHistory};
use rows::{Rows, add};
pub use rules::{Reach, RuleInputs};
use run::{Run, Wait};
use transaction::{Connection, Running, Transaction};
pub use view::{OtherLock, RowView, TableView};

use super::client::Ending;
use super::tree::{Datum, Engine, Level, Never, Recipe, Refusal, Schema, Shared, Sql};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Session(pub u32);

/// The session of the setup and of `never` queries.
const OBSERVER: Session = Session(u32::MAX);

/// A reason to end a statement that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Abort {
    Deadlock,
    LockTimeout,
}

/// A source of numbers that no rollback takes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Counter {
    /// A table and its column.
    Serial(usize, usize),
    Uuids(Session),
    /// The next id of a column for a session that [has its own series](Server::number_by_session).
    NextOwn(usize, usize, Session),
}

/// A value that does not tell two states of one search apart. Scripts expect the fingerprints without it.
#[derive(Clone, Debug, Default)]
pub struct Unhashed<T>(pub T);

impl<T> PartialEq for Unhashed<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Unhashed<T> {}

impl<T> Hash for Unhashed<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// PostgreSQL or MySQL. The caller decides who runs, who wakes, and who is a deadlock's victim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    schema: Shared<Schema>,
    level: Level,
    /// Whether the limits on rows apply, as they do to SQL that people bring.
    is_bounded: bool,
    /// Whether MySQL's clients connect with `CLIENT_FOUND_ROWS`.
    counts_matched: Unhashed<bool>,
    writers: writers::Writers,
    skips: skips::Skips,
    /// In a serial order, the rows that `SKIP LOCKED` passes over though they are free, and those to pick.
    forced_skips: Unhashed<skips::Skips>,
    /// `None` except in a serial order.
    id_plan: Unhashed<Option<Box<ids::IdPlan>>>,
    rows: Rows,
    counters: LiteMap<Counter, i128>,
    /// Sorted by session. A statement outside a transaction has one while it runs.
    open: Vec<Transaction>,
    /// Sorted by session; only those that differ from a new connection.
    connections: Vec<Connection>,
    /// The sessions whose statements wait, in order of arrival.
    queue: Vec<Session>,
    dependencies: postgres::Dependencies,
    innodb: innodb::Locks,
}

impl Recipe {
    /// Starts a server and runs the setup. Refuses a setup that fails or already breaks a `never`.
    pub fn server(&self, level: Level) -> Result<Server, Refusal> {
        let mut server = Server::new(&self.schema, Rows::new());
        let mut programs = self.setup_programs.iter();
        for command in &self.setup {
            if command.triggers.is_empty() {
                server.ask(&Sql::new(command, &[]))?;
                continue;
            }
            let alone =
                Recipe { programs: programs.next().into_iter().cloned().collect(), ..self.clone() };
            match alone.run_alone(0, &mut server, OBSERVER, &mut |_, _| 0)?.0 {
                Ending::Committed => {}
                Ending::RolledBack => {
                    let raise =
                        if self.engine() == Engine::MySql { "SIGNAL" } else { "RAISE EXCEPTION" };
                    return Err(failing(&format!("TRIGGER … {raise}")).at(command.line));
                }
                Ending::Failed(failure) => {
                    return Err(failing(&failure.to_string()).at(command.line));
                }
            }
        }
        server.disconnect(OBSERVER);
        if self.schema.timing.orders_readings {
            server.age_rows();
        }
        server.level = level;
        for never in &self.nevers {
            if let Some(row) = server.finds(never)?.first() {
                return Err(Refusal::new(
                    "`never: {}` already finds ({}) after the setup. It must find a row only when something went wrong.",
                    "初始化之后，`never: {}` 就已经查到了 ({})。它应当只在出错时才查到行。",
                    &[&never.name, &answer::listed(row)],
                )
                .at(never.line));
            }
        }
        Ok(server)
    }
}

impl Server {
    fn new(schema: &Shared<Schema>, rows: Rows) -> Server {
        Server {
            schema: schema.clone(),
            level: Level::ReadCommitted,
            is_bounded: true,
            counts_matched: Unhashed(false),
            writers: writers::Writers::default(),
            skips: skips::Skips::default(),
            forced_skips: Unhashed::default(),
            id_plan: Unhashed(None),
            rows,
            counters: LiteMap::new(),
            open: Vec::new(),
            connections: Vec::new(),
            queue: Vec::new(),
            dependencies: postgres::Dependencies::default(),
            innodb: innodb::Locks::default(),
        }
    }

    /// Starts a server whose tables are empty, and may grow without a limit.
    pub(crate) fn empty(schema: Schema) -> Server {
        Server { is_bounded: false, ..Server::new(&Shared::new(schema), Rows::new()) }
    }

    /// Chooses whether MySQL counts a row that an update matches and leaves as it is. PostgreSQL always does.
    pub fn counting_matched(self, counts_matched: bool) -> Server {
        Server { counts_matched: Unhashed(counts_matched), ..self }
    }

    /// Lists the steps of each session's call whose changes a commit would keep.
    pub fn uncommitted_steps(&self) -> impl Iterator<Item = (Session, usize)> {
        self.open.iter().flat_map(|open| open.work.steps.0.iter().map(|&step| (open.session, step)))
    }

    pub fn engine(&self) -> Engine {
        self.schema.engine
    }

    /// Runs a statement of this server's recipe. Returns `None` if it waits. Wakes nobody.
    pub fn execute(&mut self, session: Session, sql: &Sql) -> Option<Answer> {
        if self.queue.contains(&session) {
            return Some(out_of_turn());
        }
        let place = self.place(session).unwrap_or_else(|| {
            let connection = self.connections.iter().find(|known| known.session == session);
            let level = connection.and_then(|known| known.next_level.or(known.level));
            let is_read_only = connection.is_some_and(|known| known.next_is_read_only.0);
            let place = self.open.partition_point(|open| open.session < session);
            self.open.insert(place, Transaction::new(session, level.unwrap_or(self.level)));
            self.open[place].is_read_only.0 = is_read_only;
            place
        });
        if let Some(row) = &sql.returned.0 {
            self.unsuspend(place, session, row.clone());
        } else {
            let group = sql.command.snapshot_group;
            if group != Some(self.open[place].snapshot_group.0) {
                self.end_snapshot(place);
                self.open[place].snapshot_group.0 = group.unwrap_or(0);
            }
            self.open[place].running = Some(Running::new(sql, &self.open[place].work.writes));
        }
        self.queue.push(session);
        self.resume(session)
    }

    /// Runs statements up to the first that waits or fails, and returns its answer, or else that of the last.
    pub fn execute_all(&mut self, session: Session, statements: &[Sql]) -> Option<Answer> {
        let mut answer = None;
        for sql in statements {
            answer = self.execute(session, sql);
            if !matches!(answer, Some(Answer::Done(..) | Answer::Rows(_))) {
                break;
            }
        }
        answer
    }

    /// Lists the sessions whose waiting statements can get further now, in order of arrival.
    pub fn runnable(&self) -> Vec<Session> {
        self.queue.iter().copied().filter(|&session| self.wait_of(session).is_none()).collect()
    }

    /// Continues a statement that waits. Returns `None` if it still waits, or waits again.
    pub fn resume(&mut self, session: Session) -> Option<Answer> {
        self.attempt(session, None).ok()
    }

    /// Lists the sessions that hold or come first for the lock that `session` waits for.
    pub fn waits_for(&self, session: Session) -> Vec<Session> {
        self.wait_of(session).map(|wait| wait.holders).unwrap_or_default()
    }

    /// Lists the members of a cycle of waits, the real server's likeliest victim first.
    ///
    /// InnoDB picks the transaction that has done least. In PostgreSQL, and among equals, it is the
    /// one that closed the cycle, provided that the others have waited for `deadlock_timeout`.
    pub fn deadlocked(&self) -> Vec<Session> {
        if self.queue.len() < 2 {
            return Vec::new();
        }
        let waits: Vec<_> = self.queue.iter().map(|&session| self.waits_for(session)).collect();
        let mut members: Vec<(usize, Session)> = Vec::new();
        for (&session, holders) in self.queue.iter().zip(&waits) {
            let mut behind = holders.clone();
            for _ in &self.queue {
                for (other, holders) in self.queue.iter().zip(&waits) {
                    if behind.contains(other) {
                        holders.iter().for_each(|&holder| add(&mut behind, holder));
                    }
                }
            }
            if behind.contains(&session) {
                let weight = if self.engine() == Engine::MySql { self.weight(session) } else { 0 };
                members
                    .insert(members.partition_point(|member| member.0 < weight), (weight, session));
            }
        }
        members.into_iter().map(|(_, session)| session).collect()
    }

    /// Ends a statement that waits with an error. `GET_LOCK` answers a timeout with 0 instead.
    pub fn abort(&mut self, session: Session, reason: Abort) -> Answer {
        self.attempt(session, Some(reason)).unwrap_or_else(|_| out_of_turn())
    }

    /// Rolls back, releases the session's advisory locks, and forgets its settings.
    pub fn disconnect(&mut self, session: Session) {
        if let Some(place) = self.place(session) {
            self.end(place, false);
            self.open.remove(place);
        }
        self.queue.retain(|&waiting| waiting != session);
        self.connections.retain(|connection| connection.session != session);
    }

    /// Returns what a crash leaves: the committed rows, and the counters.
    pub fn durable(&self) -> Server {
        let mut left = Server::new(&self.schema, self.rows.clone());
        (left.is_bounded, left.counts_matched.0) = (self.is_bounded, self.counts_matched.0);
        (left.writers, left.skips) = (self.writers, self.skips.clone());
        (left.level, left.counters) = (self.level, self.counters.clone());
        if self.engine() == Engine::MySql {
            left.innodb.spots = left.needed_spots();
        }
        left
    }

    /// Tells whether two servers have the same committed rows.
    pub fn has_rows_of(&self, other: &Server) -> bool {
        self.rows == other.rows
    }

    /// Tells whether the session has sent `BEGIN`, and that transaction has not ended.
    pub fn in_transaction(&self, session: Session) -> bool {
        self.place(session).is_some_and(|place| self.open[place].is_explicit)
    }

    /// Runs a `never` query on the committed rows. Where their order is open, it takes one in which it finds something.
    pub fn finds(&self, never: &Never) -> Result<Vec<Vec<Datum>>, Refusal> {
        let mut server = Server::new(&self.schema, self.rows.clone());
        let sql = Sql::new(&never.query, &[]);
        let (answer, mut found) = (server.execute(OBSERVER, &sql), Ok(Vec::new()));
        for (_, answer) in server.outcomes(answer) {
            match rows_in(answer, &sql) {
                Ok(rows) if rows.is_empty() => {}
                Ok(rows) => return Ok(rows),
                refused => found = refused,
            }
        }
        found
    }

    /// Runs a statement that must succeed while nobody else is connected. It takes rows in the order of their keys.
    fn ask(&mut self, sql: &Sql) -> Result<Vec<Vec<Datum>>, Refusal> {
        let answer = self.execute(OBSERVER, sql);
        rows_in(self.decide(answer, &mut |_, _| 0), sql)
    }

    fn place(&self, session: Session) -> Option<usize> {
        self.open.iter().position(|open| open.session == session)
    }

    /// Finds what a statement waits for by trying it on a copy, so no stale wait is ever stored.
    /// Returns `None` if the statement gets further, or if there is none.
    fn wait_of(&self, session: Session) -> Option<Wait> {
        if !self.queue.contains(&session) {
            return None;
        }
        let mut copy = self.clone();
        copy.attempt(session, None).err().flatten().filter(|_| copy == *self)
    }

    /// Runs a session's statement as far as it gets. `Err(None)` means that it has none.
    fn attempt(&mut self, session: Session, abort: Option<Abort>) -> Result<Answer, Option<Wait>> {
        let place = self.place(session).ok_or(None)?;
        let sql = self.open[place].running.as_ref().ok_or(None)?.sql.clone();
        let schema = self.schema.clone();
        let answer = Run::new(self, &schema, &sql, place).answer(abort);
        self.connections.retain(|connection| *connection != Connection::new(connection.session));
        let answer = answer?;
        self.queue.retain(|&waiting| waiting != session);
        let transaction = &mut self.open[place];
        transaction.running = None;
        if !transaction.is_explicit {
            self.open.remove(place);
        } else if sql.command.snapshot_group.is_none() {
            self.end_snapshot(place);
        }
        Ok(answer)
    }

    /// Ends a statement's snapshot at read committed. In MySQL, a trigger has that of its statement.
    fn end_snapshot(&mut self, place: usize) {
        let is_postgres = self.engine() == Engine::Postgres;
        let own = &mut self.open[place];
        if own.level == Level::ReadCommitted && (is_postgres || own.suspended.0.is_empty()) {
            own.drop_snapshot();
        }
    }
}

fn rows_in(answer: Option<Answer>, sql: &Sql) -> Result<Vec<Vec<Datum>>, Refusal> {
    match answer {
        Some(Answer::Rows(rows)) => Ok(rows),
        Some(Answer::Refused(refusal)) => Err(refusal),
        Some(Answer::Failed(failure)) => Err(failing(&failure.to_string()).at(sql.line())),
        Some(Answer::Done(..) | Answer::Fires(_)) | None => Ok(Vec::new()),
    }
}

fn failing(error: &str) -> Refusal {
    Refusal::new(
        "This statement fails: {}. Correct it, or the rows before it.",
        "这条语句执行失败：{}。请修改它，或它之前的数据。",
        &[error],
    )
}

fn out_of_turn() -> Answer {
    Answer::Refused(Refusal::new(
        "A connection runs one statement at a time.",
        "一个连接同一时间只能执行一条语句。",
        &[],
    ))
}
