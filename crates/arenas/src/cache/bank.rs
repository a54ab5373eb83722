//! The database: alice's account, and the payments that were taken from it.

use faultline_kernel::{Dated, NodeId, Rule, phrase};

use super::wire::{Answer, For, Query};
use super::words::PAYMENT;
use super::{ALICE, PRICE, Workload, event};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Machine, Slip, Stamp};
use crate::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use crate::{Glance, Never, Row};

#[derive(Clone, Copy, Debug)]
pub(super) struct Bank {
    pub workload: Workload,
}

/// The payments that have been debited.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Payments(Vec<PaymentId>);

impl Dated for Payments {}

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Actor for Bank {
    type Memory = ();
    type Disk = Payments;
    type Timer = Never;

    fn new_disk(&self) -> Payments {
        Payments::default()
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(For(job, Query::Balance(owner))) => {
                // Only alice pays.
                let is_alice = *owner == ALICE;
                let balance =
                    if is_alice { self.balance(cx.disk()) } else { self.workload.balance };
                cx.happens(event::READS.of([]));
                cx.send(from, For(*job, Answer::Balance(balance)));
                Rule("balance")
            }
            Some(For(job, Query::Debit { payment, checks })) => {
                let answer = self.debit(*payment, *checks, cx);
                cx.send(from, For(*job, answer));
                Rule("debit")
            }
            None => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let payments = node.disk.0.iter().map(|id| Row::nth(PAYMENT, id, PRICE));
        let account = Row::account(ALICE, self.balance(node.disk));
        let others = self.workload.owners().iter().skip(1);
        let others = others.map(|it| Row::account(it, self.workload.balance));
        let disk = [account].into_iter().chain(others).chain(payments);
        Glance::of([], disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let (at, balance) = (node.id, self.balance(node.disk));
        let opening = self.workload.balance;
        score.books.opening = opening;
        score.books.accounts.push(Account { owner: ALICE, balance });
        score.books.accounts.push(Account { owner: "shop", balance: Cents(opening.0 - balance.0) });
        score.claims.push(Claim { lane: at, kind: Claimed::Shows(balance), whose: at });
        for payment in &node.disk.0 {
            let state = Booked::Done;
            let taken = Booking { at: Workload::gateway(*payment), amount: Cents(-PRICE.0), state };
            let given = Booking { at, amount: PRICE, state };
            score.books.payment(*payment, PRICE).bookings.extend([taken, given]);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut disk = vec![Item::amount(ALICE, self.balance(node.disk))];
        for (nth, payment) in (1..).zip(&node.disk.0) {
            let overdraws = PRICE.0 * nth > self.workload.balance.0;
            let stamp = if overdraws { Stamp::Wrong } else { Stamp::Done };
            disk.push(Slip::new(PAYMENT.with([payment.into()]), Cents(-PRICE.0), stamp).into());
        }
        disk.resize(1 + usize::from(self.workload.payments), Item::Space);
        Card::of([Item::Count(phrase!("reads so far", "累计读取次数"), &event::READS)], disk)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }
}

impl Bank {
    fn balance(&self, payments: &Payments) -> Cents {
        Cents(self.workload.balance.0 - PRICE.0 * payments.0.len() as i64)
    }

    fn debit(&self, payment: PaymentId, checks: bool, cx: &mut Context) -> Answer {
        let balance = self.balance(cx.disk());
        // The id is checked before the balance, so the retry of a debited payment is neither charged nor declined.
        if cx.disk().0.contains(&payment) {
            cx.happens(event::RECOGNISES.of([payment.into()]));
            return Answer::Known(balance);
        }
        // The check and the debit are one transaction, so no other payment can spend the money in between.
        if checks && balance < PRICE {
            cx.happens(event::DECLINES.of([payment.into()]));
            return Answer::NotCovered;
        }
        cx.write(|payments| payments.0.push(payment));
        // The debit is durable before the reply, so a confirmed payment survives a crash.
        cx.sync();
        cx.happens(event::CHARGES.of([payment.into()]));
        Answer::Debited(self.balance(cx.disk()))
    }
}
