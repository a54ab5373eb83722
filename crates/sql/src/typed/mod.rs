//! PostgreSQL for protocols whose statements are values in Rust: a [`Server`] that wakes its sessions by itself.

mod lower;
mod statement;
mod table;
mod waiting;

use litemap::LiteMap;
pub use statement::{
    Change, Condition, Isolation, Locking, Reply, SqlError, Statement, Value, Where,
};
pub use table::Table;
use waiting::Waiter;
pub use waiting::Waits;

use super::{Answer, Server, Session};

/// Replies in order. A statement that waits is answered by a later call.
pub type Replies = Vec<(Session, Reply)>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    server: Server,
    /// The server's rows, as [`Database::tables`] lends them.
    tables: Vec<Table>,
    sequences: LiteMap<&'static str, i64>,
    lock_timeouts_ms: LiteMap<Session, u64>,
    /// In the order in which they came.
    queue: Vec<Waiter>,
}

impl Database {
    pub fn new(tables: Vec<Table>, sequences: &[&'static str]) -> Database {
        let mut database = Database {
            server: Server::empty(lower::schema(&tables)),
            tables: tables.clone(),
            sequences: LiteMap::new(),
            lock_timeouts_ms: LiteMap::new(),
            queue: Vec::new(),
        };
        for sequence in sequences {
            database.sequences.insert(*sequence, 0);
        }
        for table in &tables {
            for row in table.committed() {
                database.run(Session(0), &Statement::Insert(table.name, row.to_vec()));
            }
        }
        database.look();
        database
    }

    /// What is on disk: everything committed, without sessions.
    pub fn durable(&self) -> Database {
        let (server, lock_timeouts_ms) = (self.server.durable(), LiteMap::new());
        let mut database = Database { server, lock_timeouts_ms, queue: Vec::new(), ..self.clone() };
        database.look();
        database
    }

    pub fn tables(&self) -> &[Table] {
        &self.tables
    }

    /// Whether a session has an open transaction and no running statement.
    pub fn is_idle_in_transaction(&self, session: Session) -> bool {
        self.server.in_transaction(session) && self.waiter(session).is_none()
    }

    /// A statement that waits gets its reply from a later call.
    pub fn execute(
        &mut self,
        waits: &mut dyn Waits,
        session: Session,
        statement: Statement,
    ) -> Replies {
        let reply = self.answer(session, &statement);
        if reply.is_none() {
            self.queue.push(Waiter::new(session, statement));
        }
        self.wake(waits, reply.map(|reply| (session, reply)))
    }

    /// A connection ends; its transaction is rolled back.
    pub fn disconnect(&mut self, waits: &mut dyn Waits, session: Session) -> Replies {
        self.leave_queue(waits, session);
        self.server.disconnect(session);
        self.lock_timeouts_ms.remove(&session);
        self.wake(waits, None)
    }

    /// Answers what concerns the session alone, and runs the rest. `None` if it waits.
    fn answer(&mut self, session: Session, statement: &Statement) -> Option<Reply> {
        let refuse = |what| Some(Reply::Error(SqlError::NotSupported(what)));
        let in_transaction = self.server.in_transaction(session);
        match statement {
            _ if self.waiter(session).is_some() => refuse("a statement while another waits"),
            Statement::Commit | Statement::Rollback => self.run(session, statement),
            _ if self.server.has_failed(session) => {
                Some(Reply::Error(SqlError::InFailedTransaction))
            }
            Statement::Begin(Isolation::RepeatableRead) if in_transaction => {
                refuse("a transaction in a transaction")
            }
            Statement::Begin(_) if in_transaction => Some(Reply::Done("BEGIN", None)),
            Statement::SetLockTimeout(_) if in_transaction => refuse("SET in a transaction"),
            Statement::SetLockTimeout(ms) => {
                self.lock_timeouts_ms.insert(session, *ms);
                Some(Reply::Done("SET", None))
            }
            _ => self.run(session, statement),
        }
    }

    fn run(&mut self, session: Session, statement: &Statement) -> Option<Reply> {
        let in_transaction = self.server.in_transaction(session);
        match lower::sql(&self.tables, statement) {
            Ok(sql) => {
                let answer = self.server.execute(session, &sql)?;
                Some(self.reply(session, statement, in_transaction, answer))
            }
            Err(error) => Some(self.fail(session, in_transaction, error)),
        }
    }

    fn reply(
        &mut self,
        session: Session,
        statement: &Statement,
        in_transaction: bool,
        answer: Answer,
    ) -> Reply {
        let reply = match statement {
            Statement::NextValue(sequence) => self.next_value(sequence),
            _ => lower::reply(&self.tables, statement, answer),
        };
        reply.unwrap_or_else(|error| self.fail(session, in_transaction, error))
    }

    /// Replies with an error, after which a transaction can only end.
    fn fail(&mut self, session: Session, in_transaction: bool, error: SqlError) -> Reply {
        if in_transaction {
            self.server.fail(session);
        }
        Reply::Error(error)
    }

    fn next_value(&mut self, sequence: &'static str) -> Result<Reply, SqlError> {
        let number = self.sequences.get_mut(sequence).ok_or(SqlError::UndefinedTable(sequence))?;
        *number += 1;
        Ok(Reply::Rows(vec![vec![Value::Integer(*number)]]))
    }

    /// Copies the server's rows, and finds the row that each waiter wants.
    fn look(&mut self) {
        self.queue.iter_mut().for_each(|waiter| waiter.row = None);
        for (nth, (table, view)) in self.tables.iter_mut().zip(self.server.tables()).enumerate() {
            for (at, row) in view.rows.iter().enumerate() {
                let wants = |it: &&mut Waiter| row.waiters.contains(&it.session) && it.queues();
                self.queue.iter_mut().filter(wants).for_each(|it| it.row = Some((nth, at)));
            }
            table.show(&view.rows);
        }
    }
}
