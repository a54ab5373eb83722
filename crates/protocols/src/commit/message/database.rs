//! The database of the payer's bank: her account, and the table `transfers`, whose key is the transfer's id.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::event::message::{INSERTS_ROW, MARKS};
use faultline_arenas::commit::{AMOUNT, Workload, event, under_way, words};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::wire::{TransferRow, TransferSql};
use crate::commit::local::on_audit;

/// The idle time after which a transaction is rolled back, like `idle_in_transaction_session_timeout`.
const IDLE_TIMEOUT: Span = Span::s(20);

const ROW: Text = Text::new("row {}", "记录 {}");

#[derive(Clone, Debug)]
pub(super) struct PayerDatabase {
    pub(super) workload: Workload,
    pub(super) payer: Account,
}

/// The database's committed state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PayerTables {
    balance: Cents,
    transfers: LiteMap<PaymentId, TransferRow>,
}

/// The open transactions. Each has locked its row's key, and tells whether a marker waits for that lock.
type OpenTransactions = LiteMap<PaymentId, bool>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct IdleTransaction(PaymentId);

type Context<'a, 'w> = Cx<'a, 'w, PayerDatabase>;

impl Dated for PayerTables {}

impl Timed for IdleTransaction {
    fn words(&self) -> TimerWords {
        words::idle_transaction(self.0)
    }
}

impl Actor for PayerDatabase {
    type Memory = OpenTransactions;
    type Disk = PayerTables;
    type Timer = IdleTransaction;

    fn new_disk(&self) -> PayerTables {
        PayerTables { balance: self.payer.balance, transfers: LiteMap::new() }
    }

    fn boot(&self, _: &mut Context) -> OpenTransactions {
        LiteMap::new()
    }

    fn on_message(
        &self,
        open: &mut OpenTransactions,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(TransferSql::Insert(id)) => rule!(self.insert(open, from, *id, cx)),
            Some(TransferSql::Debit(id)) => rule!(self.debit(open, from, *id, cx)),
            Some(TransferSql::Select(id)) => rule!(self.select(from, *id, cx)),
            Some(TransferSql::Mark(id)) => rule!(self.mark(open, *id, cx)),
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn on_timer(
        &self,
        open: &mut OpenTransactions,
        IdleTransaction(id): IdleTransaction,
        cx: &mut Context,
    ) -> Rule {
        rule!(self.end_transaction(open, id, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |id: &PaymentId, word: Text| Row::nth(ROW, *id, word);
        let open = node.memory.into_iter().flatten().map(|(id, _)| row(id, state(None).0));
        let rows = node.disk.transfers.iter().map(|(id, stored)| row(id, state(Some(*stored)).0));
        let balance = Row::account(self.payer.owner, node.disk.balance);
        Glance::of(open, std::iter::once(balance).chain(rows))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.accounts.push(Account { balance: node.disk.balance, ..self.payer });
        score.books.opening.0 += self.payer.balance.0;
        for (id, _) in node.disk.transfers.iter().filter(|(_, row)| **row == TransferRow::Done) {
            let amount = self.workload.part(*id, node.id);
            let debit = Booking { at: node.id, amount, state: Booked::Done };
            score.books.payment(*id, AMOUNT).bookings.push(debit);
        }
        for (id, _) in node.memory.into_iter().flatten() {
            under_way(*id, node.id, score);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut card = Card::of([], [Item::amount(self.payer.owner, node.disk.balance)]);
        for id in self.workload.transfers() {
            let row = node.disk.transfers.get(&id).copied();
            let is_awaited = node.memory.and_then(|open| open.get(&id));
            if row.is_none() && is_awaited.is_none() {
                continue;
            }
            let ((word, stamp), label) = (state(row), ROW.with([id.into()]));
            card.disk.push(Slip::new(label.clone(), word, stamp).into());
            if is_awaited == Some(&true) {
                let waits = phrase!("waits for the key", "等待主键锁");
                card.memory.push(Item::fact(phrase!("marker", "回滚标记"), waits));
            }
            if row.is_none() && card.bars.is_empty() {
                card = card.bar(stamp, phrase!("{} {}", "{} {}", label, word), word.into());
            }
        }
        card.role(phrase!("database", "数据库"))
    }
}

/// Describes a committed row, or with `None` the row of an open transaction.
fn state(row: Option<TransferRow>) -> (Text, Stamp) {
    match row {
        None => (Text::new("uncommitted", "未提交"), Stamp::Tentative),
        Some(TransferRow::Done) => (Text::new("committed", "已提交"), Stamp::Done),
        Some(TransferRow::Marker) => (Text::new("marker", "回滚标记"), Stamp::Refused),
    }
}

impl PayerDatabase {
    /// Begins a transaction and inserts the transfer's row, unless the key is taken. A repeated insert continues the
    /// open transaction.
    fn insert(&self, open: &mut OpenTransactions, client: NodeId, id: PaymentId, cx: &mut Context) {
        if let Some(&row) = cx.disk().transfers.get(&id) {
            return cx.send(client, TransferSql::Duplicate(row));
        }
        if open.try_insert(id, false).is_none() {
            cx.happens(INSERTS_ROW.of([id.into()]));
        }
        cx.set_timer(IdleTransaction(id), IDLE_TIMEOUT);
        cx.send(client, TransferSql::Inserted);
    }

    /// Debits the payer and commits, if the balance is sufficient. The commit makes the row visible.
    fn debit(&self, open: &mut OpenTransactions, client: NodeId, id: PaymentId, cx: &mut Context) {
        if !open.contains_key(&id) {
            let has_committed = cx.disk().transfers.get(&id) == Some(&TransferRow::Done);
            let reply =
                if has_committed { TransferSql::Ended(true) } else { TransferSql::NoTransaction };
            return cx.send(client, reply);
        }
        let amount = self.workload.part(id, cx.me());
        let can_pay = cx.disk().balance.0 + amount.0 >= 0;
        if can_pay {
            cx.write(|tables| {
                tables.balance.0 += amount.0;
                tables.transfers.insert(id, TransferRow::Done);
            });
            cx.sync();
        }
        let verb = if can_pay { &event::APPLIES } else { &event::REFUSES };
        cx.happens(verb.of([id.into()]));
        cx.send(client, TransferSql::Ended(can_pay));
        self.end_transaction(open, id, cx);
    }

    /// Releases the key, and lets a waiting marker go on. What the transaction has not committed is gone.
    fn end_transaction(&self, open: &mut OpenTransactions, id: PaymentId, cx: &mut Context) {
        cx.cancel_timer(IdleTransaction(id));
        if open.remove(&id) == Some(true) {
            self.mark(open, id, cx);
        }
    }

    /// Reads the committed row. A plain `SELECT` neither sees an open transaction nor waits for it.
    fn select(&self, client: NodeId, id: PaymentId, cx: &mut Context) {
        let row = cx.disk().transfers.get(&id).copied();
        cx.send(client, TransferSql::Found(id, row));
    }

    /// Inserts a marker unless the row exists, and reads the row. The insert waits for an open transaction's key.
    fn mark(&self, open: &mut OpenTransactions, id: PaymentId, cx: &mut Context) {
        if let Some(is_awaited) = open.get_mut(&id) {
            *is_awaited = true;
            return;
        }
        if !cx.disk().transfers.contains_key(&id) {
            cx.write(|tables| _ = tables.transfers.insert(id, TransferRow::Marker));
            cx.sync();
            cx.happens(MARKS.of([id.into()]));
        }
        self.select(self.workload.service_of(id), id, cx);
    }
}
