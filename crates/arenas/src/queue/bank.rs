//! The bank: moves each top-up from the clearing account, where the cards' money has arrived, to its customer.

use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};

use super::wire::Credit;
use super::{AMOUNT, GATEWAY, Workload, event, short};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Slip, Stamp};
use crate::ledger::{Account, Booked, Booking, Cents, PaymentId, Score, Settlement};
use crate::{Glance, Never, Row};

const CUSTOMERS: [&str; 9] =
    ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan"];

/// The number of times each top-up was credited.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Accounts(pub Vec<u8>);

impl Dated for Accounts {}

/// Returns the customer whose account a top-up is for.
pub fn owner(top_up: PaymentId) -> &'static str {
    CUSTOMERS[top_up.0 as usize - 1]
}

impl Accounts {
    pub fn new(workload: Workload) -> Accounts {
        Accounts(workload.top_ups().map(|_| 0).collect())
    }

    /// Credits a top-up, unless the request has a key and the top-up is credited already. Returns whether it did.
    pub fn credit(&mut self, top_up: PaymentId, keyed: bool) -> bool {
        // Mistake: with `keyed` false, a retry or a redelivered task looks like a new top-up, and is credited again.
        let times = self.0.get_mut(top_up.0 as usize - 1).filter(|times| !keyed || **times == 0);
        times.map(|times| *times = times.saturating_add(1)).is_some()
    }

    /// Lists the top-ups that were credited since the state `before`.
    pub fn credited_since(&self, before: &Accounts) -> impl Iterator<Item = PaymentId> {
        let more = (1..).zip(self.0.iter().zip(&before.0)).filter(|(_, (now, then))| now > then);
        more.map(|(id, _)| PaymentId(id))
    }

    pub fn rows(&self) -> Vec<Row> {
        let balance = |(owner, times): (_, &u8)| Row::account(owner, held(*times));
        CUSTOMERS.into_iter().zip(&self.0).map(balance).collect()
    }

    /// Lists the balances for a card, and the first top-up that was credited more than once.
    pub fn items(&self) -> Vec<Item> {
        let mut items = vec![Item::amount("clearing", self.clearing())];
        items.extend(
            CUSTOMERS.iter().zip(&self.0).map(|(owner, times)| Item::amount(owner, held(*times))),
        );
        let repeated = (1..).map(PaymentId).zip(&self.0).find(|(_, times)| **times > 1);
        items.push(repeated.map_or(Item::Space, |(task, times)| {
            let credited = phrase!("credited ×{}", "入账 {} 次", times);
            Slip::new(short::task(task), credited, Stamp::Wrong).into()
        }));
        items
    }

    fn clearing(&self) -> Cents {
        Cents(self.0.iter().map(|times| AMOUNT.0 - held(*times).0).sum())
    }

    /// Reports the balances and bookings. Cards have paid for each top-up once, so a surplus or a deficit on the
    /// clearing account at the end reveals a mistake.
    pub fn report(&self, at: NodeId, score: &mut Score) {
        let paid = Cents(AMOUNT.0 * self.0.len() as i64);
        let books = &mut score.books;
        books.opening = paid;
        books.accounts.push(Account { owner: Account::CLEARING, balance: self.clearing() });
        for ((id, owner), times) in (1..).map(PaymentId).zip(CUSTOMERS).zip(&self.0) {
            books.accounts.push(Account { owner, balance: held(*times) });
            let top_up = books.payment(id, AMOUNT);
            if *times > 0 {
                top_up.settlement = Settlement::Acknowledged;
            }
            let state = Booked::Done;
            for _ in 0..*times {
                let taken = Booking { at: GATEWAY, amount: Cents(-AMOUNT.0), state };
                top_up.bookings.extend([taken, Booking { at, amount: AMOUNT, state }]);
            }
        }
    }
}

fn held(times: u8) -> Cents {
    Cents(AMOUNT.0 * i64::from(times))
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Bank {
    pub workload: Workload,
}

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Actor for Bank {
    type Memory = ();
    type Disk = Accounts;
    type Timer = Never;

    fn new_disk(&self) -> Accounts {
        Accounts::new(self.workload)
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Credit::Post { top_up, keyed }) => rule!(self.credit(from, *top_up, *keyed, cx)),
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.rows())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of([], node.disk.items())
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, score);
    }
}

impl Bank {
    /// Handles a credit request. A repeated request gets the same reply as the first.
    fn credit(&self, from: NodeId, top_up: PaymentId, keyed: bool, cx: &mut Context) {
        let mut accounts = cx.disk().clone();
        if accounts.credit(top_up, keyed) {
            // One durable write holds both the credit and its key, so no crash can separate them.
            cx.save(accounts);
            cx.happens(event::CREDITS.of([top_up.into()]));
        } else {
            cx.happens(event::RECOGNISES.of([top_up.into()]));
        }
        cx.send(from, Credit::Done(top_up));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A slow task can be redelivered without end, so the count of credits must stop at 255 instead of overflowing.
    #[test]
    fn a_top_up_can_be_credited_any_number_of_times() {
        let mut accounts = Accounts(vec![u8::MAX]);
        assert!(accounts.credit(PaymentId(1), false));
        assert_eq!(accounts.0, [u8::MAX]);
    }
}
