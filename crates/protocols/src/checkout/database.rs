//! The shop's PostgreSQL as a node, with the tables `orders`, `events` and `parcels`. A row of `parcels` is a parcel
//! that has left.
//!
//! A shop with an `inbox` polls it every minute. To skip the polls that would find nothing, the database wakes the
//! servers in turn while the inbox has rows.

use std::hash::{Hash, Hasher};

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::checkout::order::Status;
use faultline_arenas::checkout::wire::{Query, Response, Transaction, Unread};
use faultline_arenas::checkout::{ORDER, PRICE, SHOPS, event, laws};
use faultline_arenas::connection::{self, Ticket};
use faultline_arenas::ledger::{Booked, Booking, Cents, Score};
use faultline_arenas::wording::{Phrase, Timed, TimerWords, idle_in_transaction};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use faultline_sql::{
    Database, Isolation, Replies, Reply, Session, SqlError, Statement, Table, Value, Waits,
};
use litemap::LiteMap;

/// PostgreSQL's `idle_in_transaction_session_timeout`.
const IDLE: Span = Span::s(10);

/// The interval between polls of the inbox.
const POLL: Span = Span::s(60);

pub(super) const ORDER_42: Text = Text::new("order 42", "订单 42");
const INBOX: Text = Text::new("inbox", "收件箱");

pub(super) struct ShopDatabase {
    pub(super) has_inbox: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    database: Database,
    /// The sessions that wait for a reply.
    asked: LiteMap<Session, Option<Ticket>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stored {
    database: Database,
    /// The status that the order left in its first illegal transition, if any. It serves the laws and the display; the
    /// shop never reads it.
    gone_back_from: Option<Status>,
}

impl Dated for Stored {}

impl Stored {
    fn rows(&self, table: &str) -> impl Iterator<Item = &[Value]> {
        self.database.tables().iter().filter(move |it| it.name == table).flat_map(Table::committed)
    }

    fn status(&self) -> Option<Status> {
        Status::of(&self.rows("orders").next()?[1])
    }

    fn parcels(&self) -> usize {
        self.rows("parcels").count()
    }

    fn slips(&self) -> Vec<Slip> {
        let order = self.status().map(|it| Slip::new(ORDER_42, it.word(), it.stamp()).about(ORDER));
        let earlier = Text::new("was before", "之前是");
        let earlier = self.gone_back_from.map(|it| Slip::new(earlier, it.word(), Stamp::Wrong));
        let parcel = |nth: usize| {
            let stamp = if nth == 1 { Stamp::Done } else { Stamp::Wrong };
            Slip::new(phrase!("parcel {}", "包裹 {}", nth), Text::new("shipped", "已发出"), stamp)
        };
        order.into_iter().chain(earlier).chain((1..=self.parcels()).map(parcel)).collect()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timer {
    /// A session has been idle in its transaction for too long.
    Idle(Session),
    /// This server's turn to read the inbox.
    Poll(NodeId),
}

/// Hashes `Idle` without its tag, so that released fingerprints stay valid.
impl Hash for Timer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match self {
            Timer::Idle(session) => session.hash(state),
            Timer::Poll(shop) => ("poll", shop).hash(state),
        }
    }
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Idle(session) => idle_in_transaction(session.0),
            Timer::Poll(_) => TimerWords::new(
                "poll",
                Text::new("inbox is read", "轮询收件箱"),
                Text::new("The inbox at {it} is still not empty", "{it}的收件箱里还有回调"),
            ),
        }
    }
}

/// Lock waits with no time-out. Every transaction locks its event before its order, so none can deadlock.
struct Endless;

impl Waits for Endless {
    fn begin(&mut self, _: Session, _: Option<u64>) {}

    fn end(&mut self, _: Session) {}
}

type Context<'a, 'w> = Cx<'a, 'w, ShopDatabase>;

impl Actor for ShopDatabase {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        let mut tables = vec![
            Table::new("orders", &["id", "status"], &["id"]),
            Table::new("events", &["id"], &["id"]),
            Table::new("parcels", &["order_id"], &[]),
        ];
        tables.extend(self.has_inbox.then(|| Table::new("inbox", &["id"], &["id"])));
        Stored { database: Database::new(tables, &[]), gone_back_from: None }
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        update_poll_timer(cx);
        Memory { database: cx.disk().database.clone(), asked: LiteMap::new() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let Some((ticket, query)) = connection::read(message) else { return Rule("ignore") };
        rule!(execute(memory, Session(from.0.into()), ticket, query, cx))
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Idle(session) => rule!(close_idle(memory, session, cx)),
            Timer::Poll(shop) => rule!(wake(shop, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let seen =
            |row: &[Value]| Row::new(Text::new("event", "回调记录"), format!("({})", row[0]));
        let slips = node.disk.slips().into_iter().map(|it| Row::new(it.label, it.value));
        let stored = node.disk.rows("inbox").map(|row| Row::new(INBOX, format!("({})", row[0])));
        Glance::of([], slips.chain(node.disk.rows("events").map(seen)).chain(stored))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut items: Vec<Item> = node.disk.slips().into_iter().map(Item::Slip).collect();
        // Room for the damage, so that the card does not tell how the run ends.
        items.resize(items.len().max(3), Item::Space);
        let ids_in = |table| -> Vec<(Phrase, _)> {
            let id = |row: &[Value]| (row[0].to_string().trim_matches('\'').into(), None);
            node.disk.rows(table).map(id).collect()
        };
        let ids = ids_in("events");
        items.extend(self.has_inbox.then(|| Item::Queue(INBOX.into(), ids_in("inbox"))));
        items.extend((!ids.is_empty()).then(|| Item::Queue(phrase!("ids", "已处理"), ids)));
        Card::of([], items)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let booking = |state| Booking { at: node.id, amount: Cents(0), state };
        let is_cancelled = node.disk.status().is_some_and(|it| it.stamp() == Stamp::Refused);
        let bookings = &mut score.books.payment(ORDER, PRICE).bookings;
        bookings.extend(node.disk.rows("parcels").map(|_| booking(Booked::Done)));
        bookings.extend(is_cancelled.then(|| booking(Booked::Refused)));
        score.under_way |= node.disk.rows("inbox").next().is_some();
        score.claims.extend(node.disk.gone_back_from.map(|_| laws::GONE_BACK));
    }
}

/// Executes a statement. Unless it continues a transaction, first rolls back any that the session has left open.
fn execute(
    memory: &mut Memory,
    session: Session,
    ticket: Option<Ticket>,
    query: &Query,
    cx: &mut Context,
) {
    let Memory { database, asked } = memory;
    cx.cancel_timer(Timer::Idle(session));
    asked.insert(session, ticket);
    let mut replies = Replies::new();
    if query.transaction != Transaction::Continues {
        replies = database.disconnect(&mut Endless, session);
    } else if !database.is_idle_in_transaction(session) {
        return reply(memory, vec![(session, Reply::Error(SqlError::IdleInTransaction))], cx);
    }
    if query.transaction == Transaction::Begins {
        let begun =
            database.execute(&mut Endless, session, Statement::Begin(Isolation::ReadCommitted));
        replies.extend(begun.into_iter().filter(|it| it.0 != session));
    }
    replies.extend(database.execute(&mut Endless, session, query.statement.clone()));
    reply(memory, replies, cx);
}

/// Rolls back a transaction that has been idle for too long, which releases its locks.
fn close_idle(memory: &mut Memory, session: Session, cx: &mut Context) {
    cx.happens(event::ROLLS_BACK.of([session.0.into()]));
    let replies = memory.database.disconnect(&mut Endless, session);
    reply(memory, replies, cx);
}

/// Sends the replies to the sessions that wait for them.
fn reply(memory: &mut Memory, replies: Replies, cx: &mut Context) {
    // Commits are durable before any reply, so work that the shop confirms with a 200 survives a crash.
    save(memory.database.durable(), cx);
    for (session, reply) in replies {
        if memory.database.is_idle_in_transaction(session) {
            cx.set_timer(Timer::Idle(session), IDLE);
        }
        if let Some(ticket) = memory.asked.remove(&session) {
            connection::send(NodeId(session.0 as u8), ticket, Response::Sql(reply), cx);
        }
    }
}

fn save(database: Database, cx: &mut Context) {
    let old = cx.disk().clone();
    let mut new = Stored { database, ..old };
    if let Some(status) = new.status().filter(|it| Some(*it) != old.status()) {
        let before = old.status().filter(|it| !it.leads_to(status));
        new.gone_back_from = new.gone_back_from.or(before);
        let verb = match status {
            _ if before.is_some() => &event::GOES_BACK,
            Status::Open => &event::KEEPS,
            Status::Processing => &event::PROCESSES,
            Status::Paid => &event::COMPLETES,
            Status::Cancelled => &event::CANCELS,
            Status::Refunded => &event::NOTES_REFUND,
        };
        cx.happens(verb.of([]));
    }
    if new.parcels() > old.parcels() {
        cx.happens(event::SHIPS.of([new.parcels() as u64]));
    }
    if new != old {
        cx.save(new);
        update_poll_timer(cx);
    }
}

/// Keeps a poll timer running while the inbox has rows, and cancels it once the inbox is empty.
fn update_poll_timer(cx: &mut Context) {
    let timers = SHOPS.map(Timer::Poll);
    if cx.disk().rows("inbox").next().is_none() {
        let running = timers.into_iter().find(|timer| cx.is_set(timer.clone()));
        running.into_iter().for_each(|timer| cx.cancel_timer(timer));
    } else if !timers.into_iter().any(|timer| cx.is_set(timer)) {
        cx.set_timer(Timer::Poll(SHOPS[0]), POLL);
    }
}

/// Tells a server to read the inbox, and gives the other one the next turn.
fn wake(shop: NodeId, cx: &mut Context) {
    cx.send(shop, Unread);
    cx.set_timer(Timer::Poll(SHOPS[usize::from(shop == SHOPS[0])]), POLL);
}
