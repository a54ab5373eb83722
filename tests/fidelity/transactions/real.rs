//! A real server with several sessions. It says itself who waits, so no result depends on its speed.

use std::any::Any;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

use faultline_sql::{Engine, Level, MAX_CALLS, Session};

use super::real_mysql::RealMySql;
use crate::sql::real_postgres::RealPostgres;

/// The time after which a server counts as stuck.
pub(super) const PATIENCE: Duration = Duration::from_secs(60);

/// A reply of either engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Response {
    Rows(Vec<Vec<String>>),
    /// The number of rows written; 0 for a statement such as `COMMIT`.
    Count(u64),
    /// PostgreSQL's SQLSTATE, or MySQL's error number.
    Error(String),
}

type Connection = Box<dyn FnMut(&str) -> Response + Send>;

/// The SQL that differs between the engines.
struct Dialect {
    own_id: &'static str,
    /// Finds pairs of ids: who waits, and for whom.
    waits: &'static str,
    /// Goes before `TRANSACTION ISOLATION LEVEL`.
    set_session: &'static str,
    unlock_all: &'static str,
    new_schema: &'static [&'static str],
}

const POSTGRES: Dialect = Dialect {
    own_id: "SELECT pg_backend_pid()",
    waits: "SELECT pid, unnest(pg_blocking_pids(pid)) FROM pg_stat_get_activity(NULL)",
    set_session: "SET SESSION CHARACTERISTICS AS",
    unlock_all: "DISCARD ALL",
    new_schema: &["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"],
};

const MYSQL: Dialect = Dialect {
    own_id: "SELECT PS_CURRENT_THREAD_ID()",
    // A row lock can carry the id of another thread that touched it. A table lock has its owner's.
    waits: "SELECT r.thread_id, h.thread_id FROM performance_schema.data_lock_waits w
        JOIN performance_schema.data_locks r
        ON r.engine_transaction_id = w.requesting_engine_transaction_id AND r.lock_type = 'TABLE'
        JOIN performance_schema.data_locks h
        ON h.engine_transaction_id = w.blocking_engine_transaction_id AND h.lock_type = 'TABLE'
        UNION ALL SELECT w.owner_thread_id, h.owner_thread_id
        FROM performance_schema.metadata_locks w JOIN performance_schema.metadata_locks h
        ON h.object_name = w.object_name AND h.lock_status = 'GRANTED'
        WHERE w.object_type = 'USER LEVEL LOCK' AND w.lock_status = 'PENDING'",
    set_session: "SET SESSION",
    unlock_all: "DO RELEASE_ALL_LOCKS()",
    new_schema: &["DROP SCHEMA IF EXISTS scratch", "CREATE SCHEMA scratch", "USE scratch"],
};

pub(crate) struct Real {
    pub engine: Engine,
    dialect: &'static Dialect,
    observer: Connection,
    /// Each session's id in the server, and the way to its thread.
    sessions: Vec<(String, Sender<String>)>,
    replies: Receiver<(Session, Response)>,
    unanswered: BTreeSet<Session>,
    _server: Box<dyn Any>,
}

impl Real {
    pub(crate) fn start(engine: Engine) -> Real {
        if engine == Engine::Postgres {
            let server = RealPostgres::start(Duration::from_millis(2));
            Real::connect(engine, &POSTGRES, server, |server| {
                let mut wire = server.connect();
                Box::new(move |sql| wire.query(sql))
            })
        } else {
            Real::connect(engine, &MYSQL, RealMySql::start(), |server| {
                let mut wire = server.connect(0);
                wire.query("CREATE SCHEMA IF NOT EXISTS scratch");
                wire.query("USE scratch");
                Box::new(move |sql| wire.query(sql))
            })
        }
    }

    fn connect<S: Any>(
        engine: Engine,
        dialect: &'static Dialect,
        server: S,
        connect: fn(&S) -> Connection,
    ) -> Real {
        let (reply, replies) = mpsc::channel();
        let mut sessions = Vec::new();
        for session in (0..MAX_CALLS as u32).map(Session) {
            let (mut connection, reply) = (connect(&server), reply.clone());
            let Response::Rows(id) = connection(dialect.own_id) else { panic!("no id") };
            let (send, statements) = mpsc::channel::<String>();
            thread::spawn(move || {
                statements.iter().try_for_each(|sql| reply.send((session, connection(&sql))))
            });
            sessions.push((id[0][0].clone(), send));
        }
        let (observer, unanswered) = (connect(&server), BTreeSet::new());
        Real { engine, dialect, observer, sessions, replies, unanswered, _server: Box::new(server) }
    }

    /// Ends all transactions and makes new tables: old row versions would change locks and plans.
    pub(super) fn reset(&mut self, setup: &str, level: Level) {
        let set_level =
            format!("{} TRANSACTION ISOLATION LEVEL {}", self.dialect.set_session, level.name());
        let mut left: BTreeSet<_> = (0..MAX_CALLS as u32).map(Session).collect();
        while let Some(&session) = left.difference(&self.unanswered).next() {
            for sql in ["ROLLBACK", self.dialect.unlock_all, &set_level] {
                self.send(session, sql);
            }
            left.remove(&session);
        }
        let mut dollars = 0;
        let ends_statement = |letter: char| {
            dollars += usize::from(letter == '$');
            letter == ';' && dollars.is_multiple_of(4)
        };
        for sql in self.dialect.new_schema.iter().copied().chain(setup.split(ends_statement)) {
            if !sql.trim().is_empty() {
                self.ask(sql);
            }
        }
    }

    /// Returns a statement that releases a session's advisory locks, as closing its connection would.
    pub(super) fn unlock_all(&self) -> &'static str {
        self.dialect.unlock_all
    }

    /// Runs a statement outside the sessions.
    pub(super) fn respond(&mut self, sql: &str) -> Response {
        (self.observer)(sql)
    }

    /// Runs a statement that must succeed, outside the sessions.
    pub(super) fn ask(&mut self, sql: &str) -> Vec<Vec<String>> {
        match self.respond(sql) {
            Response::Rows(rows) => rows,
            Response::Count(_) => Vec::new(),
            Response::Error(code) => panic!("error {code} for {sql}"),
        }
    }

    /// Sends a statement, and collects replies until every session is idle or waits for an idle one.
    pub(super) fn send(&mut self, session: Session, sql: &str) -> BTreeMap<Session, Response> {
        self.sessions[session.0 as usize].1.send(sql.to_owned()).expect("a session's thread");
        self.unanswered.insert(session);
        let (mut replies, deadline) = (BTreeMap::new(), Instant::now() + PATIENCE);
        // A list of waits is not read at one instant, so it has to hold twice in a row.
        let mut at_rest = 0;
        while !self.unanswered.is_empty() && at_rest < 2 {
            assert!(Instant::now() < deadline, "the server does not come to rest after {sql}");
            let pause = Duration::from_micros(if at_rest == 0 { 1000 } else { 0 });
            if let Ok((session, response)) = self.replies.recv_timeout(pause) {
                self.unanswered.remove(&session);
                replies.insert(session, response);
                at_rest = 0;
            } else {
                at_rest = if self.is_at_rest() { at_rest + 1 } else { 0 };
            }
        }
        replies
    }

    /// Tells whether all unanswered statements wait, with no deadlock left for the server to break.
    fn is_at_rest(&mut self) -> bool {
        let mut waits = self.ask(self.dialect.waits);
        let id = |session: &Session| &self.sessions[session.0 as usize].0;
        let all_wait = self.unanswered.iter().all(|it| waits.iter().any(|wait| wait[0] == *id(it)));
        // Only a cycle survives the removal of the waits for those who do not wait.
        for _ in 0..MAX_CALLS {
            let waiters: Vec<_> = waits.iter().map(|wait| wait[0].clone()).collect();
            waits.retain(|wait| waiters.contains(&wait[1]));
        }
        all_wait && waits.is_empty()
    }
}
