//! A bank that commits its part at once. Only another transaction can undo it.

use std::fmt;

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::event::saga::{BOUNCES, CLOSES};
use faultline_arenas::commit::wire::Audit;
use faultline_arenas::commit::words::BOOKING;
use faultline_arenas::commit::{AMOUNT, FIRST_BANK, call, event, items, under_way};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};

/// An idempotency key, which ensures that a repeated request is booked only once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Key {
    pub transfer: PaymentId,
    /// The number of the attempt at the transfer.
    pub attempt: u8,
    /// Whether the request compensates an earlier booking.
    pub undo: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Request {
    /// Asks whether the balance allows this change now. The answer reserves nothing.
    Verify(Key, Cents),
    Verified(Key, bool),
    /// Asks the bank to add this amount to the account.
    Book(Key, Cents),
    /// The reply to `Book` or `PayOut`: whether the amount was booked.
    Booked(Key, bool),
    /// Asks the bank to pay a refund into the customer's new account, as the old one is closed.
    PayOut(Key, Cents),
}

impl Dated for Request {}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let undo = if self.undo { "-undo" } else { "" };
        write!(f, "{}.{}{undo}", self.transfer, self.attempt)
    }
}

impl Worded for Request {
    fn words(&self) -> MessageWords {
        match self {
            Request::Verify(key, amount) => says!(
                "POST /verify {amount} key={key}",
                "asks {} whether its balance allows it",
                "请 {} 核对余额"
            ),
            Request::Verified(key, true) => {
                says!("200 yes key={key}", "says yes to {}", "回复 {}：可以")
            }
            Request::Verified(key, false) => {
                says!("200 no key={key}", "says no to {}", "回复 {}：不行")
            }
            Request::Book(key @ Key { undo: false, .. }, amount) => {
                says!(
                    "POST /bookings {amount} key={key}",
                    "asks {} to book the amount",
                    "请 {} 记账"
                )
            }
            Request::Book(key, amount) => says!(
                "POST /bookings {amount} key={key}",
                "asks {} to reverse its booking",
                "请 {} 撤销记账"
            ),
            Request::Booked(key, true) => {
                says!("201 booked key={key}", "tells {} that it is booked", "告诉 {} 已记账")
            }
            Request::Booked(key, false) => {
                says!("402 refused key={key}", "tells {} that it refuses", "告诉 {} 拒绝记账")
            }
            Request::PayOut(key, amount) => says!(
                "POST /payouts {amount} key={key}",
                "asks {} to refund to the new account",
                "请 {} 把钱退到新账户"
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Request::Verify(..) => phrase!("enough?", "余额够吗？"),
            Request::Verified(_, true) => phrase!("yes", "可以"),
            Request::Verified(_, false) => phrase!("no", "不行"),
            Request::Book(Key { undo: true, .. }, _) => phrase!("undo", "撤销"),
            // A later attempt has a new key, so the bank treats it as a new request.
            Request::Book(key, amount) if key.attempt > 1 => {
                phrase!("{} · key {}", "{} · 键 {}", items::debit_or_credit(*amount), key)
            }
            Request::Book(_, amount) => items::debit_or_credit(*amount),
            Request::Booked(Key { undo: true, .. }, true) => phrase!("undone", "已撤销"),
            Request::Booked(_, true) => phrase!("booked", "已记账"),
            Request::Booked(_, false) => phrase!("refused", "已拒绝"),
            Request::PayOut(..) => phrase!("refund", "退款"),
        }
    }

    fn phase(&self) -> Option<Text> {
        matches!(self, Request::Book(Key { undo: true, .. }, _))
            .then_some(Text::new("Compensation", "补偿"))
    }
}

/// An amount, and the key that it was booked with.
pub(crate) const KEYED: Text = Text::new("{}, key {}", "{}，幂等键 {}");
const CLOSED: Text = Text::new("closed", "已注销");

/// The moment at which a customer's account is closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Closure {
    Never,
    Already,
    /// Right after its first debit.
    AfterDebit,
}

#[derive(Clone, Debug)]
pub(crate) struct LocalBank {
    pub customer: Account,
    /// Whether the customer immediately spends any money received.
    pub spends: bool,
    /// Whether the bank books a debit even if it overdraws the account.
    pub overdraws: bool,
    pub closure: Closure,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Ledger {
    pub balance: Cents,
    /// The total that the customer has spent.
    spent: Cents,
    bookings: Vec<(Key, Cents)>,
}

impl Dated for Ledger {}

type Context<'a, 'w> = Cx<'a, 'w, LocalBank>;

impl Actor for LocalBank {
    type Memory = ();
    type Disk = Ledger;
    type Timer = Never;

    fn new_disk(&self) -> Ledger {
        Ledger::new(&self.customer)
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Request::Verify(key, amount)) => rule!(self.on_verify(from, *key, *amount, cx)),
            Some(Request::Book(key, amount)) => rule!(self.on_book(from, *key, *amount, cx)),
            Some(Request::PayOut(key, amount)) => rule!(self.on_payout(from, *key, *amount, cx)),
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], self.rows(node.disk))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, &self.customer, score);
    }

    /// Counts a booking request in flight as money in transit, even if its sender has crashed.
    fn report_arriving(&self, node: &Seen<'_, Self>, message: &Message, score: &mut Score) {
        if let Some(Request::Book(key, _) | Request::PayOut(key, _)) = message.get()
            && !node.disk.knows(*key)
        {
            under_way(key.transfer, node.id, score);
        }
    }

    fn remark(&self, node: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        // Only the payer's balance can fail the check.
        if step.rule == Some("on_verify") && node.id.0 == FIRST_BANK {
            let label = phrase!("saw {}", "查到 {}", node.disk.balance);
            return Some(Remark::lasting(label, phrase!("not reserved", "未冻结"), Stamp::Open));
        }
        call::spending(step)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of([], self.items(node.disk))
    }
}

impl LocalBank {
    /// Makes a bank whose customer keeps both the money and the account.
    pub(crate) fn plain(customer: Account) -> LocalBank {
        LocalBank { customer, spends: false, overdraws: false, closure: Closure::Never }
    }

    fn on_verify(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let can = cx.disk().balance.0 + amount.0 >= 0;
        cx.send(from, Request::Verified(key, can));
    }

    fn on_book(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let mut ledger = cx.disk().clone();
        let is_booked = self.book(&mut ledger, key, amount, cx);
        cx.save(ledger);
        cx.send(from, Request::Booked(key, is_booked));
    }

    /// Pays a refused refund into the customer's new account.
    fn on_payout(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let mut ledger = cx.disk().clone();
        self.pay_out(&mut ledger, key, amount, cx);
        cx.save(ledger);
        cx.send(from, Request::Booked(key, true));
    }

    /// Books a refund at most once, although the account is closed. One balance stands for the old account and the new.
    pub(crate) fn pay_out<A: Actor>(
        &self,
        ledger: &mut Ledger,
        key: Key,
        amount: Cents,
        cx: &mut Cx<'_, '_, A>,
    ) {
        LocalBank { closure: Closure::Never, ..self.clone() }.book(ledger, key, amount, cx);
    }

    /// Books `amount` at most once for `key`, and returns whether it is booked. Only a compensation may overdraw the
    /// account, unless `overdraws` is set. A closed account takes no booking.
    pub(crate) fn book<A: Actor>(
        &self,
        ledger: &mut Ledger,
        key: Key,
        amount: Cents,
        cx: &mut Cx<'_, '_, A>,
    ) -> bool {
        if ledger.knows(key) {
            return true;
        }
        if self.is_closed(ledger) || !key.undo && !self.overdraws && ledger.balance.0 + amount.0 < 0
        {
            let verb = if key.undo { &BOUNCES } else { &event::REFUSES };
            cx.happens(verb.of([key.transfer.into()]));
            return false;
        }
        ledger.bookings.push((key, amount));
        if self.spends && amount > Cents(0) && !key.undo {
            ledger.spent.0 += amount.0;
            call::spend(key.transfer, amount, cx);
        } else {
            ledger.balance.0 += amount.0;
        }
        let verb = if key.undo { &event::UNDOES } else { &event::APPLIES };
        cx.happens(verb.of([key.transfer.into()]));
        if self.is_closed(ledger) {
            cx.happens(CLOSES.of([]));
        }
        true
    }

    fn is_closed(&self, ledger: &Ledger) -> bool {
        match self.closure {
            Closure::Never => false,
            Closure::Already => true,
            Closure::AfterDebit => !ledger.bookings.is_empty(),
        }
    }

    pub(crate) fn rows(&self, ledger: &Ledger) -> Vec<Row> {
        let mut rows = ledger.rows(&self.customer);
        rows.extend(
            self.is_closed(ledger).then(|| Row::new(phrase!("account status", "账户状态"), CLOSED)),
        );
        rows
    }

    /// Lists the ledger's items, and below the balance whether the account is closed or replaced.
    pub(crate) fn items(&self, ledger: &Ledger) -> Vec<Item> {
        let mut items = ledger.items(&self.customer);
        if self.is_closed(ledger) {
            let (status, stamp) = match ledger.bookings.iter().any(|(key, _)| key.undo) {
                true => (phrase!("a new one", "已换新账户"), Stamp::Done),
                false => (CLOSED.into(), Stamp::Refused),
            };
            items.insert(1, Slip::new(phrase!("account", "账户"), status, stamp).into());
        }
        items
    }
}

impl Ledger {
    pub(crate) fn new(customer: &Account) -> Ledger {
        Ledger { balance: customer.balance, spent: Cents(0), bookings: Vec::new() }
    }

    pub(crate) fn rows(&self, customer: &Account) -> Vec<Row> {
        let balance = Row::account(customer.owner, self.balance);
        let booking = |(n, (key, amount)): (usize, &(Key, Cents))| {
            Row::nth(BOOKING, n, KEYED.with([amount.into(), key.into()]))
        };
        std::iter::once(balance).chain((1..).zip(&self.bookings).map(booking)).collect()
    }

    pub(crate) fn report(&self, at: NodeId, customer: &Account, score: &mut Score) {
        let Ledger { balance, spent, bookings } = self;
        score.books.accounts.push(Account { balance: *balance, ..*customer });
        score.books.opening.0 += customer.balance.0 - spent.0;
        for (key, amount) in bookings.iter().filter(|(key, _)| !key.undo) {
            if !self.knows(Key { undo: true, ..*key }) {
                let done = Booking { at, amount: *amount, state: Booked::Done };
                score.books.payment(key.transfer, AMOUNT).bookings.push(done);
            }
        }
    }

    pub(crate) fn knows(&self, key: Key) -> bool {
        self.bookings.iter().any(|(it, _)| *it == key)
    }

    /// Lists the account, its bookings, what the customer has spent, and the compensations.
    pub(super) fn items(&self, customer: &Account) -> Vec<Item> {
        let stands = |key: &Key| !self.knows(Key { undo: true, ..*key });
        let mut all = vec![Item::amount(customer.owner, self.balance)];
        let mut compensations = Vec::new();
        for (nth, (key, amount)) in self.bookings.iter().enumerate() {
            if key.undo {
                let label = phrase!("undo {}", "撤销 {}", key.transfer);
                compensations.push(Slip::new(label, amount, Stamp::Done).into());
            } else {
                let mut earlier = self.bookings[..nth].iter();
                let is_second =
                    stands(key) && earlier.any(|(it, _)| it.transfer == key.transfer && stands(it));
                let stamp = if is_second { Stamp::Wrong } else { Stamp::Done };
                all.push(items::transfer(key.transfer, amount, stamp));
            }
        }
        if self.spent > Cents(0) {
            all.push(Item::amount(items::SPENT, self.spent));
        }
        all.append(&mut compensations);
        all
    }
}

/// Answers the auditor without taking a lock, so the balance may change before the audit ends.
pub(crate) fn on_audit<A: Actor>(
    from: NodeId,
    message: &Message,
    balance: Cents,
    cx: &mut Cx<'_, '_, A>,
) {
    match message.get() {
        Some(Audit::Read) => cx.send(from, Audit::Balance(balance)),
        Some(Audit::Done) => cx.send(from, Audit::Kept(true)),
        _ => {}
    }
}
