//! A branch: the bank's part of the transfer, as its database driver runs it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::words::BOOKING;
use faultline_arenas::commit::{AMOUNT, SERVICE, call, event, items};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{Timed, TimerWords, reply_timeout};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::{About, Packet};
use crate::commit::local::on_audit;

/// How long a bank waits for the coordinator's answer.
const RPC_TIMEOUT: Span = Span::s(15);
/// The delay after a conflict, before the bank asks for the global lock again.
const LOCK_RETRY: Span = Span::ms(100);
const MOST_TRIES: u8 = 3;

#[derive(Clone, Debug)]
pub(super) struct Branch {
    pub(super) customer: Account,
    /// Whether the customer's other payments bypass the global lock, and so do not wait for it.
    pub(super) spends_at_once: bool,
    /// The part of each credit that those payments take out again.
    pub(super) spends: Cents,
}

/// The row before and after the change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Images {
    before: Cents,
    after: Cents,
}

impl Images {
    /// Tells whether a row matches neither image, so that it cannot be rolled back.
    fn is_dirty(self, balance: Cents) -> bool {
        balance != self.before && balance != self.after
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Database {
    balance: Cents,
    /// The total that the customer has spent in other payments.
    spent: Cents,
    bookings: LiteMap<PaymentId, Cents>,
    undo_log: LiteMap<PaymentId, Images>,
    /// Finished transfers whose money cannot be spent yet, because another transfer holds the row's global lock.
    unspent: Vec<PaymentId>,
}

/// A local transaction that waits for the global lock. It holds the local row lock while it waits.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Open {
    xid: PaymentId,
    amount: Cents,
    tries: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct LocalSession {
    open: Option<Open>,
    /// The requests that wait for the local row lock.
    waiting: Vec<(NodeId, Message)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum BranchTimer {
    Answer,
    Retry,
}

type Context<'a, 'w> = Cx<'a, 'w, Branch>;

impl Dated for Database {}

impl Timed for BranchTimer {
    fn words(&self) -> TimerWords {
        if *self == BranchTimer::Answer {
            return reply_timeout();
        }
        TimerWords::new(
            "lock-retry",
            Text::new("global lock", "全局锁重试"),
            Text::new("{it} still has no global lock", "{it}仍未拿到全局锁"),
        )
    }
}

impl Actor for Branch {
    type Memory = LocalSession;
    type Disk = Database;
    type Timer = BranchTimer;

    fn new_disk(&self) -> Database {
        Database {
            balance: self.customer.balance,
            spent: Cents(0),
            bookings: LiteMap::new(),
            undo_log: LiteMap::new(),
            unspent: Vec::new(),
        }
    }

    fn boot(&self, _: &mut Context) -> LocalSession {
        LocalSession::default()
    }

    fn on_message(
        &self,
        connection: &mut LocalSession,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let Some(About(xid, packet)) = message.get() else {
            let balance = cx.disk().balance;
            return rule!(on_audit(from, message, balance, cx));
        };
        let is_awaited = connection.open.as_ref().is_some_and(|open| open.xid == *xid);
        match packet {
            Packet::Registered(false) if is_awaited => rule!(self.on_conflict(connection, cx)),
            Packet::TooLate if is_awaited => rule!(self.refuse(connection, cx)),
            Packet::Registered(true) => rule!(self.commit_locally(connection, *xid, cx)),
            Packet::Update(_) | Packet::Rollback if connection.open.is_some() => {
                rule!(self.wait_for_row(connection, from, message))
            }
            Packet::Update(amount) => rule!(self.update(connection, *xid, *amount, cx)),
            Packet::Commit => rule!(self.delete_undo_log(*xid, cx)),
            Packet::Rollback => rule!(self.undo(*xid, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, connection: &mut LocalSession, wait: BranchTimer, cx: &mut Context) -> Rule {
        match wait {
            BranchTimer::Answer => rule!(self.refuse(connection, cx)),
            BranchTimer::Retry => rule!(self.register(connection, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Database { balance, bookings, undo_log, .. } = node.disk;
        let mut disk = vec![Row::account(self.customer.owner, *balance)];
        disk.extend((1..).zip(bookings.values()).map(|(n, amount)| Row::nth(BOOKING, n, amount)));
        disk.extend(undo_log.iter().map(|(xid, Images { before, after })| {
            let images = Text::new("{} before, {} after", "修改前 {}，修改后 {}");
            let images = images.with([before.into(), after.into()]);
            Row::nth(Text::new("undo log of {}", "{} 的 undo log"), xid, images)
        }));
        let badge = if node.memory.is_some_and(|connection| connection.open.is_some()) {
            Some(Text::new("wants global lock", "等待全局锁"))
        } else {
            (!undo_log.is_empty()).then(|| Text::new("can still undo", "仍可回滚"))
        };
        Glance::of([], disk).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Database { balance, spent, bookings, undo_log, .. } = node.disk;
        score.books.accounts.push(Account { balance: *balance, ..self.customer });
        score.books.opening.0 += self.customer.balance.0 - spent.0;
        for (xid, amount) in bookings {
            let done = Booking { at: node.id, amount: *amount, state: Booked::Done };
            score.books.payment(*xid, AMOUNT).bookings.push(done);
        }
        if !undo_log.is_empty() {
            score.claims.push(Claim { lane: node.id, kind: Claimed::Undoable, whose: SERVICE });
        }
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        // The undo log is deleted, but the row no longer matched it.
        if step.rule == Some("undo") && step.forced && step.events.is_empty() {
            let (label, value) =
                (phrase!("not undone", "未能回滚"), phrase!("already spent", "钱已花掉"));
            return Some(Remark::lasting(label, value, Stamp::Wrong));
        }
        if self.spends_at_once && self.spends == AMOUNT { call::spending(step) } else { None }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Database { balance, spent, bookings, undo_log, .. } = node.disk;
        let mut disk = vec![Item::amount(self.customer.owner, *balance)];
        for (xid, amount) in bookings {
            disk.push(items::transfer(*xid, amount, Stamp::Done));
            if let Some(images) = undo_log.get(xid) {
                let label = phrase!("undo record", "回滚记录");
                let stamp = if images.is_dirty(*balance) { Stamp::Wrong } else { Stamp::Open };
                disk.push(Slip::new(label, format!("→ {}", images.before), stamp).into());
            }
        }
        if *spent > Cents(0) {
            let label =
                if self.spends_at_once { Text::new("dirty write", "脏写") } else { items::SPENT };
            // Spending does damage only once the transfer that brought the money is undone.
            let is_covered = spent.0 <= bookings.values().map(|it| it.0).sum();
            let stamp = if is_covered { Stamp::Done } else { Stamp::Wrong };
            disk.push(Slip::new(label, Cents(-spent.0), stamp).into());
        }
        let open = node.memory.and_then(|connection| connection.open.as_ref());
        Card::of(open.map(|it| items::transfer(it.xid, it.amount, Stamp::Tentative)), disk)
    }
}

impl Branch {
    /// Changes the row in a local transaction, if there is enough money, and asks for the global lock.
    fn update(
        &self,
        connection: &mut LocalSession,
        xid: PaymentId,
        amount: Cents,
        cx: &mut Context,
    ) {
        if cx.disk().balance.0 + amount.0 < 0 {
            cx.happens(event::REFUSES.of([xid.into()]));
            return cx.send(SERVICE, About(xid, Packet::Updated(false)));
        }
        connection.open = Some(Open { xid, amount, tries: 0 });
        self.register(connection, cx);
    }

    fn wait_for_row(&self, connection: &mut LocalSession, from: NodeId, message: &Message) {
        let waiter = (from, message.clone());
        if !connection.waiting.contains(&waiter) {
            connection.waiting.push(waiter);
        }
    }

    fn register(&self, connection: &mut LocalSession, cx: &mut Context) {
        let Some(Open { xid, tries, .. }) = &mut connection.open else { return };
        *tries += 1;
        cx.send(SERVICE, About(*xid, Packet::Register));
        cx.set_timer(BranchTimer::Answer, RPC_TIMEOUT);
    }

    /// Schedules another request for the global lock, or rolls back if no tries are left. Only conflicts are retried.
    fn on_conflict(&self, connection: &mut LocalSession, cx: &mut Context) {
        if connection.open.as_ref().is_some_and(|open| open.tries < MOST_TRIES) {
            cx.cancel_timer(BranchTimer::Answer);
            cx.set_timer(BranchTimer::Retry, LOCK_RETRY);
        } else {
            self.refuse(connection, cx);
        }
    }

    /// Rolls the local transaction back, as it has no global lock.
    fn refuse(&self, connection: &mut LocalSession, cx: &mut Context) {
        let Some(Open { xid, .. }) = connection.open else { return };
        cx.cancel_timer(BranchTimer::Answer);
        cx.happens(event::REFUSES.of([xid.into()]));
        cx.send(SERVICE, About(xid, Packet::Updated(false)));
        self.close(connection, cx);
    }

    /// Commits the change and its undo log in one local transaction.
    fn commit_locally(&self, connection: &mut LocalSession, xid: PaymentId, cx: &mut Context) {
        let Some(Open { amount, .. }) = connection.open.clone().filter(|it| it.xid == xid) else {
            return;
        };
        cx.cancel_timer(BranchTimer::Answer);
        let mut database = cx.disk().clone();
        let before = database.balance;
        let after = Cents(before.0 + amount.0);
        database.balance = after;
        database.bookings.insert(xid, amount);
        database.undo_log.insert(xid, Images { before, after });
        cx.happens(event::APPLIES.of([xid.into()]));
        if self.spends_at_once {
            self.spend(&mut database, xid, cx);
        }
        cx.save(database);
        cx.send(SERVICE, About(xid, Packet::Updated(true)));
        self.close(connection, cx);
    }

    /// Releases the local row lock, and handles the requests that waited for it.
    fn close(&self, connection: &mut LocalSession, cx: &mut Context) {
        connection.open = None;
        for (from, message) in std::mem::take(&mut connection.waiting) {
            self.on_message(connection, from, &message, cx);
        }
    }

    /// Deletes the undo log of a committed transfer, whose global lock is now free.
    fn delete_undo_log(&self, xid: PaymentId, cx: &mut Context) {
        let mut database = cx.disk().clone();
        if database.undo_log.remove(&xid).is_some() {
            database.unspent.extend((!self.spends_at_once).then_some(xid));
            self.save_and_spend(database, cx);
        }
        cx.send(SERVICE, About(xid, Packet::Ended));
    }

    /// Restores the row's before image, if the row still matches the after image. Then deletes the undo log. Changes
    /// nothing if the row matches neither image.
    fn undo(&self, xid: PaymentId, cx: &mut Context) {
        let mut database = cx.disk().clone();
        if let Some(images @ Images { before, after }) = database.undo_log.remove(&xid) {
            if images.is_dirty(database.balance) {
                cx.happens(event::FINDS_DIRTY.of([xid.into()]));
                return cx.send(SERVICE, About(xid, Packet::Unretryable));
            }
            if database.balance == after {
                database.balance = before;
                cx.happens(event::UNDOES.of([xid.into()]));
            }
            database.bookings.remove(&xid);
            self.save_and_spend(database, cx);
        }
        cx.send(SERVICE, About(xid, Packet::Ended));
    }

    /// Saves the database at the end of a branch. First runs the payments that waited for the global lock, unless another
    /// transfer holds it.
    fn save_and_spend(&self, mut database: Database, cx: &mut Context) {
        if database.undo_log.is_empty() {
            for xid in std::mem::take(&mut database.unspent) {
                self.spend(&mut database, xid, cx);
            }
        }
        cx.save(database);
    }

    /// Simulates another program that spends the money received from the transfer `xid`.
    fn spend(&self, database: &mut Database, xid: PaymentId, cx: &mut Context) {
        if database.bookings.get(&xid).is_some_and(|amount| *amount > Cents(0)) {
            database.balance.0 -= self.spends.0;
            database.spent.0 += self.spends.0;
            call::spend(xid, self.spends, cx);
        }
    }
}
