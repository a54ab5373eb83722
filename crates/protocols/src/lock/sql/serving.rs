//! The database server as a node of the arena. It writes its log before it answers.

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, Item, LockState, Machine, Slip, Stamp};
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::{JobId, ORDER, cards};
use faultline_arenas::wording::{Timed, TimerWords, idle_in_transaction};
use faultline_arenas::{Glance, Role, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};
use faultline_sql::{Database, Replies, Session, SqlError, Statement, Value, Waits};
use litemap::LiteMap;

use super::{Ask, Connection, Message, PessimisticLock, marked};
use crate::lock::record;

/// PostgreSQL's default `deadlock_timeout`: how long a session waits for a lock before it checks for a deadlock.
const DEADLOCK_TIMEOUT: Span = Span::s(1);

#[derive(Clone, Debug)]
pub(super) struct Server {
    /// The initial contents of the database.
    pub tables: Database,
    pub limits: Limits,
    /// The function that finds the lock's holder in the tables.
    pub holder: fn(&Database) -> Option<NodeId>,
    /// The clients' settings, if they lock rows in a transaction. The card needs them to show who waits for which row.
    pub row_locks: Option<PessimisticLock>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// Whether the server checks for deadlocks.
    pub detection: bool,
    /// PostgreSQL's `idle_in_transaction_session_timeout`, or `None` for no limit.
    pub idle: Option<Span>,
}

impl Limits {
    /// The limits for protocols whose transactions are single statements, and so need no idle time-out.
    pub(super) const SHORT: Limits = Limits { detection: true, idle: None };
}

/// The server's state in memory. Each session has a connection, and at most one pending request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    database: Database,
    open: LiteMap<Session, Connection>,
    asked: LiteMap<Session, (JobId, Ask)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    /// A session has waited long enough to check for a deadlock.
    Deadlock(Session),
    /// A session has waited for a lock for too long.
    Lock(Session),
    /// A session has been idle in its transaction for too long.
    Idle(Session),
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Deadlock(session) => TimerWords::new(
                "deadlock-timeout-",
                Text::new("deadlock check", "检测死锁"),
                Text::new(
                    "At {it} a session has waited long enough to check for a deadlock",
                    "{it}上有会话等锁太久，开始检测死锁",
                ),
            )
            .of(session.0),
            Timer::Lock(session) => TimerWords::new(
                "lock-timeout-",
                Text::new("lock time-out", "锁超时"),
                Text::new("At {it} a session times out waiting for a lock", "{it}上有会话等锁超时"),
            )
            .of(session.0),
            Timer::Idle(session) => idle_in_transaction(session.0),
        }
    }
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Memory;
    type Disk = Database;
    type Timer = Timer;

    fn new_disk(&self) -> Database {
        self.tables.clone()
    }

    fn boot(&self, cx: &mut Cx) -> Memory {
        Memory { database: cx.disk().clone(), open: LiteMap::new(), asked: LiteMap::new() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> Rule {
        let before = (self.holder)(&memory.database);
        let session = Session(u32::from(from.0));
        let rule = match message.get() {
            Some(Message::Connect(connection)) => {
                rule!(self.connect(memory, session, *connection, cx))
            }
            Some(Message::Request { connection, job, ask, statement }) => {
                if memory.open.get(&session) == Some(connection) {
                    rule!(self.execute(memory, session, (*job, *ask), statement, cx))
                } else {
                    rule!(refuse(from, *connection, cx))
                }
            }
            _ => Rule("ignore"),
        };
        self.settle(memory, before, cx);
        rule
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Cx) -> Rule {
        let before = (self.holder)(&memory.database);
        let rule = match timer {
            Timer::Deadlock(session) => rule!(self.look_for_deadlock(memory, session, cx)),
            Timer::Lock(session) => rule!(self.end_wait(memory, session, cx)),
            Timer::Idle(session) => rule!(self.close_idle(memory, session, cx)),
        };
        self.settle(memory, before, cx);
        rule
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |row: &[Value]| {
            let values: Vec<String> = row.iter().map(Value::to_string).collect();
            Row::new(Text::new("row", "行"), format!("({})", values.join(",")))
        };
        Glance::of([], node.disk.tables().iter().flat_map(|table| table.committed().map(row)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let rows = node.disk.tables().iter().flat_map(|table| table.committed());
        if let Some(recipe) = &self.row_locks {
            return Card::of(rows.filter_map(|row| row_lock(recipe, row.first()?, node)), []);
        }
        let mut disk = Vec::new();
        let has_locks = node.disk.tables().iter().any(|table| table.name == "locks");
        for row in rows {
            if let ([_, owner, version], false) = (row, has_locks) {
                disk.push(Item::token(phrase!("order’s version", "订单的版本"), version));
                let written = |worker| {
                    Slip::new(phrase!("wrote it", "写入者"), "", Stamp::Open).by(worker).into()
                };
                disk.push(marked(owner).map_or(Item::Space, written));
            } else if let [_, owner, version, ..] = row {
                let version = phrase!("version {}", "版本 {}", version);
                disk.push(cards::lock(marked(owner), None, Some(version)));
            }
        }
        if disk.is_empty() {
            disk.push(cards::lock(None, None, None));
        }
        Card::of([], disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let holder = node.memory.and_then(|memory| (self.holder)(&memory.database));
        record::report(node.id, holder, score);
    }
}

/// Shows who has locked a row, and who waits for it.
fn row_lock(recipe: &PessimisticLock, row: &Value, server: &Seen<Server>) -> Option<Item> {
    let (Memory { database, asked, .. }, Value::Text(name)) = (server.memory?, row) else {
        return None;
    };
    let holder = database.tables().first()?.holder(row);
    let mut waiting = Vec::new();
    for (&session, &(_, ask)) in asked.iter() {
        let ahead = database.waits_for(session);
        if ahead.is_some() && recipe.row_name(node(session), ORDER, ask) == *row {
            waiting.insert(if ahead == holder { 0 } else { waiting.len() }, node(session));
        }
    }
    let left = holder.and_then(|session| server.remaining(&Timer::Idle(session)));
    let (name, holder) = (Some(name.into()), holder.map(node));
    Some(Item::Lock(LockState { name, holder, left, note: None, waiting }))
}

impl Server {
    /// Accepts a client's new connection, and rolls back any transaction left open on its previous one.
    fn connect(&self, memory: &mut Memory, session: Session, connection: Connection, cx: &mut Cx) {
        if memory.open.get(&session) != Some(&connection) {
            self.hang_up(memory, session, cx);
            memory.open.insert(session, connection);
        }
    }

    /// Ends a session, and rolls back its open transaction.
    fn hang_up(&self, memory: &mut Memory, session: Session, cx: &mut Cx) {
        memory.open.remove(&session);
        memory.asked.remove(&session);
        let replies = memory.database.disconnect(&mut self.waits(cx), session);
        memory.reply(replies, cx);
    }

    /// Executes a statement, and replies to every session whose statement completes as a result.
    fn execute(
        &self,
        memory: &mut Memory,
        session: Session,
        asked: (JobId, Ask),
        statement: &Statement,
        cx: &mut Cx,
    ) {
        cx.cancel_timer(Timer::Idle(session));
        memory.asked.insert(session, asked);
        let replies = memory.database.execute(&mut self.waits(cx), session, statement.clone());
        memory.reply(replies, cx);
    }

    /// Checks a session for a deadlock after it has waited for a second. If there is one, aborts its transaction.
    fn look_for_deadlock(&self, memory: &mut Memory, session: Session, cx: &mut Cx) {
        let replies = memory.database.deadlock_timeout(&mut self.waits(cx), session);
        memory.reply(replies, cx);
    }

    /// Fails the statement of a session that has waited too long for a lock.
    fn end_wait(&self, memory: &mut Memory, session: Session, cx: &mut Cx) {
        let replies = memory.database.lock_timeout(&mut self.waits(cx), session);
        memory.reply(replies, cx);
    }

    /// Closes the connection of a session that has been idle in a transaction for too long, which releases its locks.
    fn close_idle(&self, memory: &mut Memory, session: Session, cx: &mut Cx) {
        let connection = memory.open.get(&session).copied();
        self.hang_up(memory, session, cx);
        if let Some(connection) = connection {
            let error = Some(SqlError::IdleInTransaction);
            cx.send(node(session), Message::Closed(connection, error));
        }
    }

    /// Sets the idle time-outs, and reports a new holder.
    fn settle(&self, memory: &Memory, before: Option<NodeId>, cx: &mut Cx) {
        for worker in cx.nodes(Role::Worker) {
            let session = Session(u32::from(worker.0));
            let is_idle = memory.database.is_idle_in_transaction(session);
            let limit = if is_idle { self.limits.idle } else { None };
            match (limit, cx.is_set(Timer::Idle(session))) {
                (Some(idle), false) => cx.set_timer(Timer::Idle(session), idle),
                (None, true) => cx.cancel_timer(Timer::Idle(session)),
                _ => {}
            }
        }
        record::changes(before, (self.holder)(&memory.database), cx);
    }

    fn waits<'c, 'a, 'w>(&self, cx: &'c mut Cx<'a, 'w>) -> LockWaitTimers<'c, 'a, 'w> {
        LockWaitTimers { detection: self.limits.detection, cx }
    }
}

impl Memory {
    /// Writes the log, and only then answers: a commit is durable before its client hears of it.
    fn reply(&mut self, replies: Replies, cx: &mut Cx) {
        cx.save(self.database.durable());
        for (session, reply) in replies {
            let connection = self.open.get(&session).copied();
            if let (Some(connection), Some((job, ask))) = (connection, self.asked.remove(&session))
            {
                cx.send(node(session), Message::Reply { connection, job, ask, reply });
            }
        }
    }
}

/// Refuses a request over a connection that the server no longer knows.
fn refuse(to: NodeId, connection: Connection, cx: &mut Cx) {
    cx.send(to, Message::Closed(connection, None));
}

/// Returns the node of a session's worker. Both have the same number.
fn node(session: Session) -> NodeId {
    NodeId(session.0 as u8)
}

/// An adapter that keeps the deadlock and lock time-outs of sessions as the node's timers.
struct LockWaitTimers<'c, 'a, 'w> {
    detection: bool,
    cx: &'c mut Cx<'a, 'w>,
}

impl Waits for LockWaitTimers<'_, '_, '_> {
    fn begin(&mut self, session: Session, lock_timeout_ms: Option<u64>) {
        if self.detection {
            self.cx.set_timer(Timer::Deadlock(session), DEADLOCK_TIMEOUT);
        }
        if let Some(ms) = lock_timeout_ms {
            self.cx.set_timer(Timer::Lock(session), Span::ms(ms));
        }
    }

    fn end(&mut self, session: Session) {
        self.cx.cancel_timer(Timer::Deadlock(session));
        self.cx.cancel_timer(Timer::Lock(session));
    }
}
