//! The database as a node. [`Server`] executes the statements; this file adds connections and time-outs.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};
use faultline_sql::{
    Abort, Answer, Engine, Level, Recipe, Refusal, SerialOrders, Server, Session, Unhashed,
};
use litemap::LiteMap;

use super::books::Books;
use super::wire::{Query, Reply};
use super::{app_name, event, laws, payment_of, view};
use crate::Glance;
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Machine};
use crate::ledger::{Booked, Booking, Cents, Law, Score};
use crate::wording::{Timed, TimerWords};

/// PostgreSQL's `deadlock_timeout`. InnoDB looks for a deadlock at once.
const DEADLOCK_TIMEOUT: Span = Span::s(1);
/// `innodb_lock_wait_timeout`. PostgreSQL's `lock_timeout` is off.
const LOCK_WAIT_TIMEOUT: Span = Span::s(50);

/// The beginning of the names of the timers that choose a row where SQL leaves the order open.
pub const PICK: &str = "choose-row-";

pub(super) struct Database {
    pub(super) recipe: Arc<Recipe>,
    /// The server after the recipe's setup.
    pub(super) start: Server,
    /// The serial orders of the calls, or `None` if the serial check is off.
    pub(super) serial_orders: Option<Arc<SerialOrders>>,
    pub(super) engine: Engine,
    pub(super) level: Level,
    /// The time after which an idle transaction is rolled back. Zero turns the time-out off.
    pub(super) idle_timeout: Span,
    pub(super) laws: &'static [Law],
    pub(super) books: Books,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    pub(super) server: Server,
    /// The attempt that each application server is connected with.
    pub(super) connections: LiteMap<NodeId, u8>,
    /// The pending wake-up or deadlock timers. The first to fire decides which session is woken or aborted.
    choices: Vec<Timer>,
}

/// The database's disk: the committed state, and the results of the checks on it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stored {
    pub(super) server: Server,
    /// The application servers that have committed a change, in order of their names.
    pub(super) writers: Vec<NodeId>,
    /// The names of the `never` queries that find a row.
    pub(super) found: Vec<String>,
    /// The reason why a `never` query cannot be evaluated.
    pub(super) refusal: Option<Refusal>,
    /// The same serial orders as in [`Database`], for callers that have only a world.
    pub(super) serial_orders: Unhashed<Option<Arc<SerialOrders>>>,
}

impl Dated for Stored {}

/// The database's timers. Among wake-ups or victims that are due together, the likeliest has the lowest `rank` and
/// fires first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Wake {
        rank: u8,
        app: NodeId,
    },
    Deadlock {
        rank: u8,
        app: NodeId,
    },
    LockWait(NodeId),
    Idle(NodeId),
    /// A lock timeout that the session has set itself. Unlike the default one, it is tried in every order.
    OwnLockWait(NodeId),
    /// The choice of this row, from 0, among those that a statement may take.
    Pick(usize, RowName),
}

/// A name such as `lots (id 2)`. The server's state decides it, so it adds nothing to a fingerprint.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RowName(String);

impl Hash for RowName {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        let (app, name, title, fired) = match *self {
            Timer::Pick(nth, RowName(ref row)) => {
                let title = Text::new("picks {}", "选中 {}");
                let fired = Text::new(
                    "{it} may take any of several rows, and picks {}",
                    "{it}有多行可选，选中了 {}",
                );
                return TimerWords {
                    of: row.clone(),
                    ..TimerWords::new(PICK, title, fired).of(nth + 1)
                };
            }
            Timer::Wake { app, .. } => (
                app,
                "choose-to-wake-",
                Text::new("wakes {}", "唤醒 {}"),
                Text::new("{it} lets {} go on first", "{it}先唤醒 {}"),
            ),
            Timer::Deadlock { app, .. } => (
                app,
                "choose-victim-",
                Text::new("deadlock ends {}", "死锁：终止 {}"),
                Text::new("{it} looks for a deadlock at {}", "{it}检查 {} 是否陷入死锁"),
            ),
            Timer::LockWait(app) | Timer::OwnLockWait(app) => (
                app,
                if *self == Timer::LockWait(app) { "lock-wait-" } else { "choose-timeout-" },
                Text::new("{} stops waiting", "{} 等锁超时"),
                Text::new("{} has waited too long for a lock at {it}", "{} 在 {it}等锁超时"),
            ),
            Timer::Idle(app) => (
                app,
                "idle-",
                Text::new("session of {} closed", "关闭 {} 的会话"),
                Text::new(
                    "{it} has heard nothing from {} for too long",
                    "{it}太久没有收到 {} 的语句",
                ),
            ),
        };
        TimerWords::new(name, title, fired).of(app_name(app))
    }
}

pub(super) fn session(app: NodeId) -> Session {
    Session(app.0.into())
}

pub(super) fn app_of(Session(number): Session) -> NodeId {
    NodeId(number as u8)
}

type Context<'a, 'w> = Cx<'a, 'w, Database>;

impl Actor for Database {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        self.stored(self.start.durable())
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let server = cx.disk().server.clone();
        Memory { server, connections: LiteMap::new(), choices: Vec::new() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let Some(query) = message.get() else { return Rule("ignore") };
        let rule = rule!(self.execute(memory, from, query, cx));
        self.schedule_waiters(memory, cx);
        rule
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        let rule = match timer {
            Timer::Wake { app, .. } => rule!(self.resume(memory, app, cx)),
            Timer::Deadlock { app, .. } => rule!(self.abort(memory, app, Abort::Deadlock, cx)),
            Timer::LockWait(app) | Timer::OwnLockWait(app) => {
                rule!(self.abort(memory, app, Abort::LockTimeout, cx))
            }
            Timer::Pick(nth, _) => rule!(self.pick(memory, nth, cx)),
            Timer::Idle(app) => rule!(close_session(memory, app, cx)),
        };
        self.schedule_waiters(memory, cx);
        rule
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        view::glance(node.memory, node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        view::card(self, node.memory, node.disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        self.books.report(node.id, &node.disk.server, score);
        let has_written = |app: &NodeId| {
            node.disk.writers.contains(app) || node.disk.server.writers() >> app.0 & 1 == 1
        };
        for app in (0..node.id.0).map(NodeId).filter(has_written) {
            let written = Booking { at: node.id, amount: Cents(0), state: Booked::Done };
            score.books.payment(payment_of(app), Cents(0)).bookings.push(written);
        }
        let found = node.disk.found.iter().map(|query| laws::finds(node.id, query, self.laws));
        let refused = node.disk.refusal.as_ref().map(|_| laws::not_simulated(node.id));
        score.claims.extend(found.chain(refused));
        // The application servers report first, so `score` already shows which calls are still open.
        if node.disk.anomaly(score).is_some() {
            score.claims.push(laws::not_serializable(node.id));
        } else if node.disk.serial_doubt(score).is_some() {
            score.claims.push(laws::not_simulated(node.id));
        }
    }
}

impl Database {
    /// Executes the statements of a query, up to the first that waits or fails.
    fn execute(&self, memory: &mut Memory, app: NodeId, query: &Query, cx: &mut Context) {
        if memory.connections.get(&app) != Some(&query.attempt) {
            // A crash or a time-out ended this session. The rest of its transaction must not run in a new one.
            if !query.connects {
                return cx.send(app, Reply::Closed(query.attempt));
            }
            // Roll back the previous attempt's session, so that the retry does not wait for its locks.
            close_session(memory, app, cx);
            memory.connections.insert(app, query.attempt);
        }
        let answer = memory.server.execute_all(session(app), &query.statements);
        self.reply_or_wait(memory, app, answer, cx);
    }

    /// Lets a statement take one of the rows whose order SQL leaves open.
    fn pick(&self, memory: &mut Memory, nth: usize, cx: &mut Context) {
        let Some((undecided, _)) = memory.server.undecided() else { return };
        let answer = memory.server.pick(undecided, nth);
        self.reply_or_wait(memory, app_of(undecided), answer, cx);
    }

    fn reply_or_wait(
        &self,
        memory: &Memory,
        app: NodeId,
        answer: Option<Answer>,
        cx: &mut Context,
    ) {
        match answer {
            Some(answer) => self.reply(memory, app, answer, cx),
            None if memory.server.undecided().is_some_and(|(own, _)| own == session(app)) => {}
            None => self.wait(memory, app, cx),
        }
    }

    fn wait(&self, memory: &Memory, app: NodeId, cx: &mut Context) {
        cx.happens(event::WAITS.of([app.into()]));
        cx.cancel_timer(Timer::Idle(app));
        if let Some(millis) = memory.server.lock_timeout(session(app)) {
            cx.set_timer(Timer::OwnLockWait(app), Span::ms(millis.into()));
        } else if self.engine == Engine::MySql {
            cx.set_timer(Timer::LockWait(app), LOCK_WAIT_TIMEOUT);
        }
    }

    /// Resumes a statement whose lock has become free. The statement may then block on another lock.
    fn resume(&self, memory: &mut Memory, app: NodeId, cx: &mut Context) {
        if let Some(answer) = memory.server.resume(session(app)) {
            self.reply(memory, app, answer, cx);
        }
    }

    /// Ends a waiting statement with an error.
    fn abort(&self, memory: &mut Memory, app: NodeId, why: Abort, cx: &mut Context) {
        let answer = memory.server.abort(session(app), why);
        self.reply(memory, app, answer, cx);
    }

    /// Saves the committed state, and then sends the answer to a statement.
    fn reply(&self, memory: &Memory, app: NodeId, answer: Answer, cx: &mut Context) {
        // A commit is on disk before the client hears of it, so a crash cannot undo an acknowledged payment.
        let durable = memory.server.durable();
        if cx.disk().server.has_rows_of(&durable) {
            if cx.disk().server != durable {
                cx.save(Stored { server: durable, ..cx.disk().clone() });
            }
        } else {
            let mut writers = cx.disk().writers.clone();
            if let Err(at) = writers.binary_search(&app)
                && view::committed(&durable) != view::committed(&cx.disk().server)
            {
                writers.insert(at, app);
            }
            cx.save(Stored { writers, ..self.stored(durable) });
        }
        match &answer {
            Answer::Done("COMMIT", _) => cx.happens(event::COMMITS.of([app.into()])),
            Answer::Failed(why) if why.is_deadlock() => {
                cx.happens(event::DEADLOCKS.of([app.into()]))
            }
            Answer::Failed(why) if why.is_serialization() => {
                cx.happens(event::CONFLICTS.of([app.into()]));
            }
            _ => {}
        }
        cx.cancel_timer(Timer::LockWait(app));
        cx.cancel_timer(Timer::OwnLockWait(app));
        if memory.server.in_transaction(session(app)) && !self.idle_timeout.is_zero() {
            cx.set_timer(Timer::Idle(app), self.idle_timeout);
        } else {
            cx.cancel_timer(Timer::Idle(app));
        }
        if let Some(&attempt) = memory.connections.get(&app) {
            cx.send(app, Reply::Answer(attempt, answer));
        }
    }

    /// Resumes the sessions whose locks are free, and looks for deadlocks. If a real server could wake or abort any of
    /// several sessions, or take any of several rows, each gets a timer.
    fn schedule_waiters(&self, memory: &mut Memory, cx: &mut Context) {
        let mut runnable = memory.server.runnable();
        while let [only] = runnable[..] {
            self.resume(memory, app_of(only), cx);
            runnable = memory.server.runnable();
        }
        let ranked = |sessions: Vec<Session>| (0..).zip(sessions.into_iter().map(app_of));
        let (choices, wait): (Vec<Timer>, _) = if memory.server.undecided().is_some() {
            let rows = memory.server.candidates().into_iter().enumerate();
            (rows.map(|(nth, row)| Timer::Pick(nth, RowName(row.name))).collect(), Span::ZERO)
        } else if runnable.is_empty() {
            let victims = ranked(memory.server.deadlocked());
            let wait = if self.engine == Engine::Postgres { DEADLOCK_TIMEOUT } else { Span::ZERO };
            (victims.map(|(rank, app)| Timer::Deadlock { rank, app }).collect(), wait)
        } else {
            (ranked(runnable).map(|(rank, app)| Timer::Wake { rank, app }).collect(), Span::ZERO)
        };
        for old in memory.choices.iter().filter(|it| !choices.contains(it)) {
            cx.cancel_timer(old.clone());
        }
        for new in &choices {
            if !cx.is_set(new.clone()) {
                cx.set_timer(new.clone(), wait);
            }
        }
        memory.choices = choices;
    }

    /// Builds the disk's content from `server`, and runs the `never` queries on its committed rows.
    fn stored(&self, server: Server) -> Stored {
        let mut stored = Stored {
            server,
            writers: Vec::new(),
            found: Vec::new(),
            refusal: None,
            serial_orders: Unhashed(self.serial_orders.clone()),
        };
        for never in self.recipe.nevers() {
            match stored.server.finds(never) {
                Ok(rows) => stored.found.extend(rows.first().map(|_| never.name.clone())),
                Err(refusal) => stored.refusal = Some(refusal),
            }
        }
        stored
    }
}

/// Closes a connection and rolls back its open transaction. The client finds out with its next statement.
fn close_session(memory: &mut Memory, app: NodeId, cx: &mut Context) {
    if memory.connections.remove(&app).is_some() {
        if memory.server.in_transaction(session(app)) {
            cx.happens(event::CLOSES.of([app.into()]));
        }
        memory.server.disconnect(session(app));
        cx.cancel_timer(Timer::Idle(app));
        cx.cancel_timer(Timer::LockWait(app));
        cx.cancel_timer(Timer::OwnLockWait(app));
    }
}
