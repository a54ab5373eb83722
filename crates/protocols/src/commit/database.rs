//! The database of a bank that supports prepared transactions: one account with its lock, and a log.
//!
//! Two-phase commit, XA, three-phase commit and Paxos Commit share it. Their banks differ in who decides, and in
//! what they do while they are in doubt.

use std::fmt;

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};

use super::wire::{Audit, Request};
use super::{AMOUNT, Workload, event, items};
use crate::actor::{Actor, Cx, Message};
use crate::card::{Card, Item, LockState, Slip, Stamp};
use crate::commit::words::LOG;
use crate::event::Event;
use crate::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use crate::wording::{Phrase, Timed, TimerWords};
use crate::{Glance, Row};

/// An attempt at a transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    pub transfer: PaymentId,
    /// The number of times that the coordinator had started. It prevents the reuse of an id after a crash.
    pub epoch: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Decision {
    Commit,
    Abort,
}

/// A bank's disk. It holds both the balance and the log, so that one write changes them atomically.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    pub balance: Cents,
    records: Vec<BankLogRecord>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum BankLogRecord {
    Prepared(Transaction, Cents),
    Outcome(Transaction, Decision),
}

/// The account's lock, kept in memory: its holder, and the requests that wait for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AccountLock {
    holder: Option<Holder>,
    waiting: Vec<(NodeId, Message)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Holder {
    Auditor,
    /// A transaction that is prepared and waits for the decision.
    Prepared(Transaction),
}

/// The timer that fires when a bank in doubt has waited too long for the decision.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct InDoubtFor;

impl Dated for Database {}

impl Timed for InDoubtFor {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "in-doubt",
            Text::new("decision time-out", "等待决议超时"),
            Text::new("{it} has not heard the decision", "{it}没有收到决定"),
        )
    }
}

impl Transaction {
    pub(super) fn title(self) -> Phrase {
        Text::new("attempt {}", "尝试 {}").with([self.into()])
    }

    /// Creates the slip that shows this attempt's state.
    pub(super) fn slip(self, state: Phrase, stamp: Stamp) -> Item {
        Slip::new(self.title(), state, stamp).about(self.transfer).into()
    }
}

/// Formats the transfer and the epoch, such as `7.1`.
impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.transfer, self.epoch)
    }
}

impl BankLogRecord {
    fn transaction(&self) -> Transaction {
        match *self {
            BankLogRecord::Prepared(txn, _) | BankLogRecord::Outcome(txn, _) => txn,
        }
    }
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Decision::Commit => "COMMIT",
            Decision::Abort => "ABORT",
        })
    }
}

impl Decision {
    /// Returns the clause that describes sending this decision.
    pub fn told(self) -> Text {
        match self {
            Decision::Commit => Text::new("tells {} to commit", "通知 {} 提交"),
            Decision::Abort => Text::new("tells {} to abort", "通知 {} 回滚"),
        }
    }

    /// Returns the text of this decision's log record.
    pub fn logged(self, txn: Transaction) -> Phrase {
        let ended = match self {
            Decision::Commit => Text::new("committed {}", "已提交 {}"),
            Decision::Abort => Text::new("aborted {}", "已回滚 {}"),
        };
        ended.with([txn.into()])
    }

    /// Returns the event that a coordinator emits when it makes this decision.
    pub fn event(self, transfer: PaymentId) -> Event {
        let verb = match self {
            Decision::Commit => &event::COMMITS,
            Decision::Abort => &event::ABORTS,
        };
        verb.of([transfer.into()])
    }

    /// Returns the answer for the customer.
    pub fn answer(self, transfer: PaymentId) -> Request {
        match self {
            Decision::Commit => Request::Done(transfer),
            Decision::Abort => Request::Declined(transfer),
        }
    }

    /// Returns the item that shows this decision on the coordinator's card.
    pub(super) fn slip(self, transfer: PaymentId) -> Item {
        items::transfer(transfer, self, self.stamp())
    }

    pub(super) fn stamp(self) -> Stamp {
        if self == Decision::Commit { Stamp::Done } else { Stamp::Refused }
    }
}

impl Database {
    pub fn new(customer: &Account) -> Database {
        Database { balance: customer.balance, records: Vec::new() }
    }

    pub fn outcome_of(&self, txn: Transaction) -> Option<Decision> {
        self.records.iter().find_map(|record| match record {
            BankLogRecord::Outcome(known, decision) if *known == txn => Some(*decision),
            _ => None,
        })
    }

    /// Returns the transaction that is prepared and has no outcome yet.
    pub fn in_doubt(&self) -> Option<Transaction> {
        self.records.iter().find_map(|record| match record {
            BankLogRecord::Prepared(txn, _) if self.outcome_of(*txn).is_none() => Some(*txn),
            _ => None,
        })
    }

    fn end(&mut self, txn: Transaction, decision: Decision) {
        if decision == Decision::Commit {
            self.balance.0 += self.promised(txn).0;
        }
        self.records.push(BankLogRecord::Outcome(txn, decision));
    }

    fn promised(&self, txn: Transaction) -> Cents {
        let promise = self.records.iter().find_map(|record| match record {
            BankLogRecord::Prepared(known, amount) if *known == txn => Some(*amount),
            _ => None,
        });
        promise.unwrap_or_default()
    }

    /// Lists a transfer's committed bookings. If there are none, yields the prepared booking, or else the outcome of
    /// the last attempt.
    fn bookings(&self, transfer: PaymentId) -> impl Iterator<Item = (Cents, Booked)> {
        let of = |record: &BankLogRecord| match *record {
            BankLogRecord::Prepared(_, amount) => (amount, Booked::Pending),
            BankLogRecord::Outcome(txn, Decision::Commit) => (self.promised(txn), Booked::Done),
            BankLogRecord::Outcome(txn, Decision::Abort) => (self.promised(txn), Booked::Refused),
        };
        let records = || self.records.iter().filter(|it| it.transaction().transfer == transfer);
        let done: Vec<_> = records().map(of).filter(|it| it.1 == Booked::Done).collect();
        let promised = self.in_doubt().filter(|txn| txn.transfer == transfer);
        let promised = promised.map(|txn| (self.promised(txn), Booked::Pending));
        let last =
            if done.is_empty() { promised.or_else(|| records().next_back().map(of)) } else { None };
        done.into_iter().chain(last)
    }

    pub fn rows(&self, customer: &Account) -> Vec<Row> {
        let record = |(n, record): (usize, &BankLogRecord)| {
            let content = match record {
                BankLogRecord::Prepared(txn, amount) => {
                    Text::new("promised {}, {}", "已承诺 {}，{}").with([txn.into(), amount.into()])
                }
                BankLogRecord::Outcome(txn, decision) => decision.logged(*txn),
            };
            Row::nth(LOG, n, content)
        };
        let balance = Row::account(customer.owner, self.balance);
        std::iter::once(balance).chain((1..).zip(&self.records).map(record)).collect()
    }

    /// Summarises the bank's state. `account` is `None` while the bank is down.
    pub fn glance(&self, account: Option<&AccountLock>, customer: &Account) -> Glance {
        Glance {
            badge: account.and_then(AccountLock::badge).map(Phrase::from),
            busy: account.is_some_and(|account| account.in_doubt().is_some()),
            ..Glance::of(account.into_iter().flat_map(AccountLock::rows), self.rows(customer))
        }
    }

    pub fn report(&self, at: NodeId, workload: Workload, customer: &Account, score: &mut Score) {
        score.books.accounts.push(Account { balance: self.balance, ..*customer });
        score.books.opening.0 += customer.balance.0;
        for transfer in workload.transfers() {
            let bookings = self.bookings(transfer);
            let bookings = bookings.map(|(amount, state)| Booking { at, amount, state });
            score.books.payment(transfer, AMOUNT).bookings.extend(bookings);
        }
        if let Some(txn) = self.in_doubt() {
            let whose = workload.service_of(txn.transfer);
            score.claims.push(Claim { lane: at, kind: Claimed::InDoubt, whose });
        }
    }

    /// Lists the state of each attempt, oldest first.
    pub(super) fn attempts(&self) -> impl Iterator<Item = Item> {
        self.records.iter().filter_map(|record| match *record {
            BankLogRecord::Outcome(txn, decision) => {
                Some(txn.slip(decision.into(), decision.stamp()))
            }
            BankLogRecord::Prepared(txn, _) => self
                .outcome_of(txn)
                .is_none()
                .then(|| txn.slip(Text::new("prepared", "已准备").into(), Stamp::Tentative)),
        })
    }

    /// Builds a card with the account and the state of each transfer. The stage already shows that a bank is in doubt,
    /// so the lock is added only when another node waits for it.
    pub(super) fn card(
        &self,
        account: Option<&AccountLock>,
        workload: Workload,
        customer: &Account,
    ) -> Card {
        let lock = account.and_then(|account| {
            let holder = Some(workload.service_of(account.in_doubt()?.transfer));
            let waiting = account.waiting.iter().map(|(from, _)| *from);
            let waiting: Vec<_> = waiting.filter(|from| Some(*from) != holder).collect();
            let name = Some(customer.owner.into());
            (!waiting.is_empty()).then(|| LockState {
                name,
                holder,
                waiting,
                ..LockState::default()
            })
        });
        let mut disk = vec![Item::amount(customer.owner, self.balance)];
        for transfer in workload.transfers() {
            let number = (workload.transfers > 1).then_some(transfer);
            let bookings = self.bookings(transfer).enumerate();
            disk.extend(
                bookings
                    .map(|(nth, it)| items::promise(number, it, nth > 0).about(transfer).into()),
            );
        }
        Card::of(lock.map(Item::Lock), disk)
    }
}

/// The memory of a bank that asks for the decision while it is in doubt.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bank {
    pub account: AccountLock,
    /// The counter of the bank's inquiries about the decision.
    pub inquiries: u8,
}

impl AsMut<AccountLock> for Bank {
    fn as_mut(&mut self) -> &mut AccountLock {
        &mut self.account
    }
}

impl Bank {
    /// Rebuilds the memory after a crash. A prepared transaction without an outcome is in doubt again, and the bank
    /// waits for its decision with the time-out `patience`.
    pub fn recover(
        patience: Span,
        cx: &mut Cx<impl Actor<Disk = Database, Timer = InDoubtFor>>,
    ) -> Bank {
        let account = AccountLock::recover(cx.disk());
        if account.in_doubt().is_some() {
            cx.set_timer(InDoubtFor, patience);
        }
        Bank { account, inquiries: 0 }
    }

    /// Commits or aborts the prepared transaction, and then handles the requests that waited for the lock.
    pub fn finish<A: Actor<Memory = Bank, Disk = Database, Timer = InDoubtFor>>(
        &mut self,
        actor: &A,
        (txn, decision): (Transaction, Decision),
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) {
        cx.cancel_timer(InDoubtFor);
        self.inquiries = 0;
        let waiting = self.account.finish(txn, decision, forced, cx);
        let_in(actor, self, waiting, cx);
    }
}

/// Handles the auditor's messages and ignores all others. A bank calls this after matching its own messages.
pub fn on_audit<A: Actor<Disk = Database, Memory: AsMut<AccountLock>>>(
    actor: &A,
    bank: &mut A::Memory,
    from: NodeId,
    message: &Message,
    cx: &mut Cx<'_, '_, A>,
) -> Rule {
    let account = bank.as_mut();
    match message.get() {
        Some(Audit::Read) if !account.is_free() => account.wait_for_lock(from, message),
        Some(Audit::Read) => rule!(account.on_read(from, cx)),
        Some(Audit::Done) => {
            if account.on_audited(from, cx) {
                let waiting = account.free();
                let_in(actor, bank, waiting, cx);
            }
            Rule("on_audited")
        }
        _ => Rule("ignore"),
    }
}

/// Handles the requests that waited for the lock. Once one of them locks the account, the others wait again.
pub fn let_in<A: Actor>(
    actor: &A,
    bank: &mut A::Memory,
    waiting: Vec<(NodeId, Message)>,
    cx: &mut Cx<'_, '_, A>,
) {
    for (from, message) in waiting {
        actor.on_message(bank, from, &message, cx);
    }
}

/// Logs the outcome, and syncs it if `forced` is true. A commit changes the balance in the same write.
pub fn end<A: Actor<Disk = Database>>(
    txn: Transaction,
    decision: Decision,
    forced: bool,
    cx: &mut Cx<'_, '_, A>,
) {
    cx.write(|disk| disk.end(txn, decision));
    if forced {
        cx.sync();
    }
}

impl AccountLock {
    /// Restores the lock of the transaction that is in doubt after a crash.
    pub fn recover(database: &Database) -> AccountLock {
        AccountLock { holder: database.in_doubt().map(Holder::Prepared), waiting: Vec::new() }
    }

    pub fn is_free(&self) -> bool {
        self.holder.is_none()
    }

    /// Returns the prepared transaction that holds the lock, if any.
    pub fn in_doubt(&self) -> Option<Transaction> {
        match self.holder {
            Some(Holder::Prepared(txn)) => Some(txn),
            _ => None,
        }
    }

    pub fn wait_for_lock(&mut self, from: NodeId, message: &Message) -> Rule {
        self.waiting.push((from, message.clone()));
        Rule("wait_for_lock")
    }

    pub(super) fn waiting(&self) -> impl Iterator<Item = &Message> {
        self.waiting.iter().map(|(_, message)| message)
    }

    pub fn retain_waiting(&mut self, keep: impl Fn(NodeId, &Message) -> bool) {
        self.waiting.retain(|(from, message)| keep(*from, message));
    }

    /// Commits or aborts the prepared transaction and releases the lock. Returns the requests that waited for the lock.
    #[must_use]
    pub fn finish<A: Actor<Disk = Database>>(
        &mut self,
        txn: Transaction,
        decision: Decision,
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) -> Vec<(NodeId, Message)> {
        end(txn, decision, forced, cx);
        cx.happens(match decision {
            Decision::Commit => event::APPLIES.of([txn.transfer.into()]),
            Decision::Abort => event::DROPS.of([txn.transfer.into()]),
        });
        self.free()
    }

    /// Releases the lock, and returns the requests that waited for it.
    #[must_use]
    pub fn free(&mut self) -> Vec<(NodeId, Message)> {
        self.holder = None;
        std::mem::take(&mut self.waiting)
    }

    /// Prepares the transaction and locks the account. Returns `false` if the balance is too low or the transaction has
    /// already ended.
    ///
    /// If `forced` is true, syncs the log record. The record must be on disk before the bank votes, or a crash could
    /// break the promise.
    pub fn promise<A: Actor<Disk = Database>>(
        &mut self,
        txn: Transaction,
        amount: Cents,
        forced: bool,
        cx: &mut Cx<'_, '_, A>,
    ) -> bool {
        let can = cx.disk().balance.0 + amount.0 >= 0 && cx.disk().outcome_of(txn).is_none();
        if can {
            cx.write(|disk| disk.records.push(BankLogRecord::Prepared(txn, amount)));
            if forced {
                cx.sync();
            }
            self.holder = Some(Holder::Prepared(txn));
            cx.happens(event::PROMISES.of([txn.transfer.into()]));
        }
        can
    }

    /// Locks the account for the auditor and sends the balance, which cannot change until the audit ends.
    pub fn on_read<A: Actor<Disk = Database>>(&mut self, from: NodeId, cx: &mut Cx<'_, '_, A>) {
        self.holder = Some(Holder::Auditor);
        let balance = cx.disk().balance;
        cx.send(from, Audit::Balance(balance));
    }

    /// Ends the audit, even if its read still waits for the lock. Returns whether the auditor holds the lock, which the
    /// caller must then release.
    pub fn on_audited<A: Actor>(&mut self, from: NodeId, cx: &mut Cx<'_, '_, A>) -> bool {
        self.waiting.retain(|(who, _)| *who != from);
        let kept = self.holder == Some(Holder::Auditor);
        cx.send(from, Audit::Kept(kept));
        kept
    }

    pub fn badge(&self) -> Option<Text> {
        Some(match self.holder? {
            Holder::Auditor => Text::new("read by the auditor", "审计员读取中"),
            Holder::Prepared(_) => Text::new("in doubt", "未决"),
        })
    }

    pub fn rows(&self) -> Vec<Row> {
        let locked = Row::new(Text::new("account", "账户"), Text::new("locked", "已锁定"));
        let locked = self.holder.map(|_| locked);
        let waits = Text::new("requests waiting for the account", "等待账户的请求");
        let waiting = (!self.waiting.is_empty()).then(|| Row::new(waits, self.waiting.len()));
        locked.into_iter().chain(waiting).collect()
    }
}
