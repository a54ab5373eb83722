//! Jobs in a table: a worker locks the first row that nobody else has locked, and keeps its transaction open while it
//! works.
//!
//! Source: the PostgreSQL manual, `SELECT`, "The Locking Clause": `SKIP LOCKED` "can be used to avoid lock contention
//! with multiple consumers accessing a queue-like table".
//!
//! If a worker's machine dies, nobody closes its connection, and the row stays locked until
//! `idle_in_transaction_session_timeout` expires. PostgreSQL has it off by default: then only TCP keepalives free the
//! row, on Linux after more than two hours. The time-out must be longer than the longest job, or that job is rolled
//! back every time and never ends. The model has no keepalives: with `idle-timeout` off, the row stays locked until its
//! worker is back.
//!
//! The accounts are in the same database. `effect: in-transaction` changes the account and the job in one transaction:
//! both or neither. With `effect: outside-transaction` the account is changed over another connection, and is committed
//! even if the job is rolled back: then the next worker credits the top-up again.
//!
//! # What is not modelled
//! Each message has several statements, as PostgreSQL's simple query protocol allows. A crash always takes down the
//! whole machine. If only a process died, its system would close the connection, and PostgreSQL would roll back at
//! once. A worker that reconnects ends its old session. Until it is connected, it repeats the same connection request.

mod server;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::Machine;
use faultline_arenas::connection::{self, Connection, Numbering, Starts};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED};
use faultline_arenas::queue::{AMOUNT, ARENA, Errand, Nodes, QUEUE, Workload, bank, short};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Entry, Role};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, ran};
use faultline_sql::{Change, Condition, Isolation, Locking, Reply, SqlError, Statement, Value};

use super::polling::{Misses, PATIENCE, POLL, Wait};
use server::Server;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "jobs-table",
    gloss: words::JOBS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &["jobs/mod.rs", "jobs/server.rs"],
    open,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "jobs-table",
    Guarantee::of(
        "No job is lost or credited twice, as job and money share a transaction.",
        "任务和入账在同一个事务里，不会丢失，也不会重复入账。",
    ),
)
.weaknesses(&[weakness(
    SpotFault::Crash(Span::s(1)),
    Machine::Worker,
    "side effect outside the transaction",
)])];

fn open(settings: &Settings) -> Simulation {
    let server =
        Server { workload: Workload::of(settings), idle: settings.time_of(&words::IDLE_TIMEOUT) };
    Nodes {
        // Jobs and accounts are in one database.
        queue: Member::new("bank", Role::Server, server),
        bank: None,
        feed: Rows { in_transaction: settings.is_at(&words::EFFECT, "in-transaction") },
        errand: Errand {
            enqueue: |top_ups| {
                let rows = top_ups.iter().map(|id| vec![i64::from(id.0).into(), "waiting".into()]);
                let rows = rows.map(|row| Statement::Insert("jobs", row));
                Message::new(Say::Query(Line::Jobs, in_one_transaction(rows)))
            },
            // A unique violation means that an earlier attempt has inserted the rows.
            is_queued: |message| {
                let known = |error: &SqlError| matches!(error, SqlError::UniqueViolation(_));
                match message.get() {
                    Some(Say::Answer(_, Reply::Error(error))) => known(error),
                    Some(Say::Answer(..)) => true,
                    _ => false,
                }
            },
        },
        others: Vec::new(),
    }
    .open(settings)
}

fn in_one_transaction(statements: impl Iterator<Item = Statement>) -> Vec<Statement> {
    let begin = std::iter::once(Statement::Begin(Isolation::ReadCommitted));
    begin.chain(statements).chain([Statement::Commit]).collect()
}

/// One of a worker's two connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Line {
    Jobs,
    /// The autocommit connection, on which every statement is its own transaction.
    Accounts,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Say {
    /// A request for new connections in place of the old ones.
    Connect,
    Connected,
    Query(Line, Vec<Statement>),
    /// The reply to a query's last statement, or to the first one that failed.
    Answer(Line, Reply),
    /// The error for a query whose connection was closed, and whose transaction was rolled back.
    Closed,
}

impl Dated for Say {}

impl Worded for Say {
    fn words(&self) -> MessageWords {
        match self {
            Say::Connect => says!("StartupMessage", "connects to {}", "连接 {}"),
            Say::Connected => {
                says!("ReadyForQuery", "accepts the connection of {}", "接受 {} 的连接")
            }
            Say::Query(_, statements) => {
                let texts: Vec<String> = statements.iter().map(Statement::to_string).collect();
                MessageWords::of(texts.join("; "), means(statements))
            }
            Say::Answer(_, reply @ Reply::Done(..)) => {
                says!("CommandComplete {reply}", "tells {} that it is done", "告诉 {} 已执行")
            }
            Say::Answer(_, reply) => reply.to_string().into(),
            Say::Closed => says!(
                "terminating connection",
                "tells {} that its transaction is gone",
                "告诉 {} 事务已不存在"
            ),
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Say::Connect => Text::new("connect", "连接"),
            Say::Query(_, statements) => match statements[..] {
                [_, Statement::Insert(..), ..] => short::TASKS,
                [_, Statement::Select(..)] => short::NEXT,
                [Statement::Update("accounts", ..)] => Text::new("credit", "入账"),
                [Statement::Update("accounts", ..), ..] => Text::new("credit, done", "入账并完成"),
                [Statement::Update(..), ..] => Text::new("done", "完成"),
                _ => Text::new("ROLLBACK", "ROLLBACK"),
            },
            Say::Answer(_, Reply::Rows(rows)) => match rows.first().and_then(|row| row.first()) {
                Some(Value::Integer(job)) => return short::task(PaymentId(*job as u32)),
                _ => short::NO_TASK,
            },
            Say::Answer(_, Reply::Error(_)) => Text::new("error", "出错"),
            Say::Answer(Line::Accounts, _) => short::CREDITED,
            Say::Connected | Say::Answer(..) => short::OK,
            Say::Closed => short::CLOSED,
        })
    }
}

fn means(statements: &[Statement]) -> Option<Text> {
    Some(match statements {
        [_, Statement::Insert(..), ..] => {
            Text::new("puts the batch into the jobs table at {}", "把这批任务写入 {} 的任务表")
        }
        [_, Statement::Select(..)] => {
            Text::new("asks {} for the first free job", "向 {} 取第一个空闲任务")
        }
        [Statement::Update("accounts", ..)] => {
            Text::new("tells {} to credit the top-up", "让 {} 为这笔充值入账")
        }
        [Statement::Update("accounts", ..), ..] => Text::new(
            "tells {} to credit the top-up and end the job, in one transaction",
            "让 {} 在同一个事务里入账并结束任务",
        ),
        [Statement::Update(..), ..] => Text::new("tells {} to end the job", "让 {} 结束任务"),
        _ => return None,
    })
}

/// The feed that takes jobs by locking their rows.
#[derive(Clone, Copy, Debug)]
struct Rows {
    in_transaction: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Client {
    step: Step,
    connection: Connection,
}

/// What a worker waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Step {
    /// The time for the next poll.
    Pause(Misses),
    Connection,
    Row(Misses),
    /// The end of its own work on the row that it has locked.
    Work,
    /// The reply to the credit. With `effect: in-transaction`, the same query ends the job.
    Credit,
    /// The reply to the query that marks the job as done, after a separate credit.
    Mark,
}

type Cx<'a, 'w> = Context<'a, 'w, Rows>;

impl Client {
    /// Counts a start of the worker, and returns its client.
    fn boot(cx: &mut Cx) -> Client {
        cx.write(|machine| machine.clock.0 += 1);
        cx.sync();
        let connection = Connection::new(Numbering::InOrder, cx.disk().clock.0);
        Client { step: Step::Pause(Misses::default()), connection }
    }

    /// Sends a request, and waits for its answer in `step`.
    fn ask(&mut self, step: Step, request: Say, cx: &mut Cx) {
        let ticket = if (self.step, step) == (Step::Connection, Step::Connection) {
            self.connection.ask_again(Wait::Answer, PATIENCE, cx)
        } else {
            self.connection.ask(Wait::Answer, PATIENCE, cx)
        };
        self.step = step;
        connection::send(QUEUE, Some(ticket), request, cx);
    }
}

impl Rows {
    fn connect(self, client: &mut Client, cx: &mut Cx) {
        client.ask(Step::Connection, Say::Connect, cx);
    }

    /// Begins a transaction, and locks the first waiting job that is not locked yet.
    fn look(self, client: &mut Client, cx: &mut Cx) {
        let misses = if let Step::Pause(misses) = client.step { misses } else { Misses::default() };
        let waiting = vec![Condition::Is("state", "waiting".into())];
        let first = Statement::Select("jobs", waiting, Locking::First);
        let begin = Statement::Begin(Isolation::ReadCommitted);
        client.ask(Step::Row(misses), Say::Query(Line::Jobs, vec![begin, first]), cx);
    }

    fn on_rows(
        self,
        client: &mut Client,
        misses: Misses,
        rows: &[Vec<Value>],
        cx: &mut Cx,
    ) -> Heard {
        if let Some(Value::Integer(job)) = rows.first().and_then(|row| row.first()) {
            client.step = Step::Work;
            return Heard::Task(PaymentId(*job as u32));
        }
        let (misses, pause) = misses.miss();
        client.step = Step::Pause(misses);
        cx.send(QUEUE, Say::Query(Line::Jobs, vec![Statement::Rollback]));
        cx.set_timer(Wait::Poll, pause);
        Heard::Nothing
    }

    fn on_answer(self, client: &mut Client, reply: &Reply, cx: &mut Cx) -> Heard {
        match (client.step, reply) {
            (Step::Row(misses), Reply::Rows(rows)) => self.on_rows(client, misses, rows, cx),
            (Step::Credit, Reply::Done(..)) => Heard::Credited,
            (Step::Mark, Reply::Done(..)) => {
                self.look(client, cx);
                Heard::Nothing
            }
            _ => Heard::Nothing,
        }
    }

    /// Drops the job and reconnects, after a time-out or a closed connection. The server rolls back what is still open.
    fn start_over(self, client: &mut Client, cx: &mut Cx) -> Heard {
        self.connect(client, cx);
        Heard::Lost
    }
}

fn mark_as_done(job: PaymentId) -> Statement {
    let row = vec![Condition::Is("id", i64::from(job.0).into())];
    Statement::Update("jobs", vec![Change::To("state", "done".into())], row)
}

impl Feed for Rows {
    type Client = Client;
    type Timer = Wait;
    type Clock = Starts;

    fn start(&self, cx: &mut Cx) -> Client {
        cx.set_timer(Wait::Poll, POLL);
        Client::boot(cx)
    }

    fn restart(&self, cx: &mut Cx) -> Client {
        let mut client = Client::boot(cx);
        self.connect(&mut client, cx);
        client
    }

    fn on_message(
        &self,
        client: &mut Client,
        _: NodeId,
        message: &Message,
        cx: &mut Cx,
    ) -> (Rule, Heard) {
        let Some((Some(ticket), answer)) = connection::read(message) else { return IGNORED };
        // Only the reply to the open request counts. A late one could name a row whose lock is already gone.
        if client.connection.take(ticket, Wait::Answer, cx).is_none() {
            return IGNORED;
        }
        match answer {
            Say::Connected => ran!(self.look(client, cx)),
            Say::Closed => ran!(self.start_over(client, cx)),
            Say::Answer(_, reply) => ran!(self.on_answer(client, reply, cx)),
            _ => IGNORED,
        }
    }

    fn credit(&self, client: &mut Client, task: PaymentId, cx: &mut Cx) -> bool {
        let account = vec![Condition::Is("owner", bank::owner(task).into())];
        let credit =
            Statement::Update("accounts", vec![Change::Plus("balance", AMOUNT.0)], account);
        let query = if self.in_transaction {
            // The credit and the end of the job commit together, so a job that is rolled back has credited nothing.
            Say::Query(Line::Jobs, vec![credit, mark_as_done(task), Statement::Commit])
        } else {
            // Mistake: the credit commits by itself. If the job is rolled back, the next worker credits it again.
            Say::Query(Line::Accounts, vec![credit])
        };
        client.ask(Step::Credit, query, cx);
        true
    }

    fn finish(&self, client: &mut Client, task: PaymentId, cx: &mut Cx) -> Option<PaymentId> {
        if self.in_transaction {
            self.look(client, cx);
        } else {
            let mark = vec![mark_as_done(task), Statement::Commit];
            client.ask(Step::Mark, Say::Query(Line::Jobs, mark), cx);
        }
        None
    }

    fn on_timer(&self, client: &mut Client, wait: Wait, cx: &mut Cx) -> (Rule, Heard) {
        match wait {
            Wait::Poll => ran!(self.look(client, cx)),
            Wait::Answer => ran!(self.start_over(client, cx)),
        }
    }
}
