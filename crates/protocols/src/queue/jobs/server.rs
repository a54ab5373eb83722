//! The bank's database as a node: jobs and accounts.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::queue::bank::{self, Accounts};
use faultline_arenas::queue::{AMOUNT, Workload, event, in_hand};
use faultline_arenas::wording::{self, Phrase, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};
use faultline_sql::{Database, Reply, Session, Statement, Table, Value, Waits};

use super::super::cards;
use super::{Line, Say};

const JOB: Text = Text::new("job {}", "任务 {}");

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub(super) workload: Workload,
    /// `idle_in_transaction_session_timeout`: a session that is idle in a transaction this long is rolled back and
    /// closed. Zero turns it off, as in PostgreSQL.
    pub(super) idle: Span,
}

/// The time-out for a client that is idle in a transaction.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Idle(NodeId);

impl wording::Timed for Idle {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "idle-in-transaction-",
            Text::new("session of worker-{} closed", "关闭 worker-{} 的会话"),
            Text::new(
                "worker-{} has held a row for too long without a word",
                "worker-{} 长时间占着一行却没有动静",
            ),
        )
        .of(char::from(b'a' + self.0.0.saturating_sub(2)))
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Database;
    type Disk = Database;
    type Timer = Idle;

    fn new_disk(&self) -> Database {
        let account = |id| vec![bank::owner(id).into(), 0.into()];
        let accounts = Table::new("accounts", &["owner", "balance"], &["owner"]);
        let accounts = self.workload.top_ups().map(account).fold(accounts, Table::with);
        Database::new(vec![accounts, Table::new("jobs", &["id", "state"], &["id"])], &[])
    }

    fn boot(&self, cx: &mut Context) -> Database {
        cx.disk().clone()
    }

    fn on_message(
        &self,
        database: &mut Database,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match connection::read(message) {
            Some((ticket, Say::Connect)) => rule!(connect(database, from, ticket, cx)),
            Some((ticket, Say::Query(line, statements))) => {
                rule!(self.execute(database, (from, *line), ticket, statements, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, database: &mut Database, Idle(client): Idle, cx: &mut Context) -> Rule {
        rule!(close_idle(database, client, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let jobs = node.memory.and_then(|database| table(database, "jobs"));
        let locked = jobs
            .into_iter()
            .flat_map(|jobs| jobs.committed().filter(|job| jobs.holder(&job[0]).is_some()));
        let locked = locked.map(|job| Row::nth(JOB, &job[0], Text::new("locked", "已锁定")));
        let job = |job: &[Value]| {
            let is_done = unquoted(&job[1]) == "done";
            let waiting = Text::new("waiting", "等待中");
            let state = if is_done { Text::new("done", "已完成") } else { waiting };
            Row::nth(JOB, &job[0], state)
        };
        let jobs = table(node.disk, "jobs").into_iter().flat_map(Table::committed).map(job);
        Glance::of(locked, jobs.chain(accounts(node.disk).rows()))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let locked = node.memory.and_then(|database| table(database, "jobs")).map(|jobs| {
            let ticket = |job: &[Value]| {
                let Session(worker) = jobs.holder(&job[0])?;
                Some((cards::ticket(Phrase::from(&job[0])), Some(NodeId(worker as u8))))
            };
            Item::Queue(phrase!("locked", "已锁定"), jobs.committed().filter_map(ticket).collect())
        });
        let mut disk = accounts(node.disk).items();
        disk.insert(0, cards::tasks(cards::WAITING, waiting(node.disk)));
        Card::of(locked, disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Bank)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        accounts(node.disk).report(node.id, score);
        for top_up in waiting(node.disk) {
            score.books.payment(top_up, AMOUNT).bookings.push(in_hand(node.id));
        }
    }
}

fn table<'d>(database: &'d Database, name: &str) -> Option<&'d Table> {
    database.tables().iter().find(|table| table.name == name)
}

fn unquoted(value: &Value) -> &str {
    if let Value::Text(text) = value { text } else { "" }
}

fn accounts(database: &Database) -> Accounts {
    let times = |account: &[Value]| match account[1] {
        Value::Integer(balance) => (balance / AMOUNT.0) as u8,
        _ => 0,
    };
    Accounts(
        table(database, "accounts").into_iter().flat_map(Table::committed).map(times).collect(),
    )
}

fn waiting(database: &Database) -> impl Iterator<Item = PaymentId> {
    let jobs = table(database, "jobs").into_iter().flat_map(Table::committed);
    jobs.filter_map(|job| match job[0] {
        Value::Integer(id) if unquoted(&job[1]) == "waiting" => Some(PaymentId(id as u32)),
        _ => None,
    })
}

/// Returns a client's session on one of its connections.
fn session((client, line): (NodeId, Line)) -> Session {
    Session(u32::from(client.0) + if line == Line::Accounts { 256 } else { 0 })
}

/// A handler for lock waits that does nothing, because workers skip locked rows.
struct NobodyWaits;

impl Waits for NobodyWaits {
    fn begin(&mut self, _: Session, _: Option<u64>) {}
    fn end(&mut self, _: Session) {}
}

/// Accepts a connection, and rolls back whatever the client left open on its old ones.
fn connect(database: &mut Database, from: NodeId, ticket: Option<Ticket>, cx: &mut Context) {
    hang_up(database, from, cx);
    connection::send(from, ticket, Say::Connected, cx);
}

impl Server {
    /// Executes one statement after the other, up to the first that fails.
    fn execute(
        &self,
        database: &mut Database,
        (from, line): (NodeId, Line),
        ticket: Option<Ticket>,
        statements: &[Statement],
        cx: &mut Context,
    ) {
        let begins = matches!(statements.first(), Some(Statement::Begin(_)));
        let jobs = session((from, Line::Jobs));
        if begins {
            hang_up(database, from, cx);
        } else if line == Line::Jobs && !database.is_idle_in_transaction(jobs) {
            // The transaction has ended and freed the row, so a late worker's credit on this connection must not run.
            connection::send(from, ticket, Say::Closed, cx);
            return;
        }
        let mut answer = None;
        for statement in statements {
            let session = session((from, line));
            let replies = database.execute(&mut NobodyWaits, session, statement.clone());
            answer = replies.into_iter().next().map(|(_, reply)| reply);
            if matches!(answer, Some(Reply::Error(_))) {
                break;
            }
        }
        // Commits are durable before the client hears of them.
        save(database, cx);
        if database.is_idle_in_transaction(jobs) && !self.idle.is_zero() {
            cx.set_timer(Idle(from), self.idle);
        } else {
            cx.cancel_timer(Idle(from));
        }
        if let Some(reply) = answer {
            connection::send(from, ticket, Say::Answer(line, reply), cx);
        }
    }
}

/// Writes the committed state to disk, and reports each new credit.
fn save(database: &Database, cx: &mut Context) {
    let durable = database.durable();
    if *cx.disk() == durable {
        return;
    }
    let (before, after) = (accounts(cx.disk()), accounts(&durable));
    cx.save(durable);
    for top_up in after.credited_since(&before) {
        cx.happens(event::CREDITS.of([top_up.into()]));
    }
}

/// Closes a session that was idle in a transaction for too long. The client finds out at its next query in it.
fn close_idle(database: &mut Database, client: NodeId, cx: &mut Context) {
    hang_up(database, client, cx);
}

fn hang_up(database: &mut Database, client: NodeId, cx: &mut Context) {
    cx.cancel_timer(Idle(client));
    for line in [Line::Jobs, Line::Accounts] {
        database.disconnect(&mut NobodyWaits, session((client, line)));
    }
}
