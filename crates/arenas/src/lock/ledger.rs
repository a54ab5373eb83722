//! The bank: the resource that every lock protects.
//!
//! It answers two requests about an order, "is it paid?" and "charge it", and stores both durably. It
//! keeps double-entry books: what a charge takes from the customer it gives to the merchant. An
//! idempotency key makes a repeated request one charge. With a fencing token, the bank refuses a
//! request if it has seen a newer token for the order (Kleppmann 2016, "How to do distributed
//! locking"). It checks the token on *reads* too: otherwise the old holder's charge could slip in
//! between the new holder's read and its charge.

use faultline_kernel::Dated;
use litemap::LiteMap;

use crate::ledger::{Account, Cents, PaymentId};

/// A fencing token: it grows with every grant of a lock, and the bank refuses older ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Fence(pub u64);

impl From<Fence> for u64 {
    fn from(fence: Fence) -> u64 {
        fence.0
    }
}
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Charge {
    pub order: PaymentId,
    pub amount: Cents,
    pub idempotency_key: u64,
    pub fence: Option<Fence>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    Paid(bool),
    /// The order was charged, now or by an earlier request with the same idempotency key.
    Charged,
    /// Refused: the bank has seen a newer fencing token for this order.
    Stale {
        newest: Fence,
    },
    /// Refused: the customer does not have the money.
    Declined,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ledger {
    customer: Account,
    merchant: Account,
    charges: Vec<Charge>,
    newest: LiteMap<PaymentId, Fence>,
}

impl Dated for Ledger {}

impl Ledger {
    /// Creates a bank with one customer, who has `funds`, and one merchant, who has nothing.
    pub fn new(customer: &'static str, funds: Cents, merchant: &'static str) -> Ledger {
        Ledger {
            customer: Account { owner: customer, balance: funds },
            merchant: Account { owner: merchant, balance: Cents(0) },
            charges: Vec::new(),
            newest: LiteMap::new(),
        }
    }

    pub fn accounts(&self) -> [&Account; 2] {
        [&self.customer, &self.merchant]
    }

    /// Returns all charges, oldest first.
    pub fn charges(&self) -> &[Charge] {
        &self.charges
    }

    pub(crate) fn newest_fence(&self, order: PaymentId) -> Option<Fence> {
        self.newest.get(&order).copied()
    }
    pub fn times_charged(&self, order: PaymentId) -> u32 {
        self.charges.iter().filter(|charge| charge.order == order).count() as u32
    }
    pub fn read(&mut self, order: PaymentId, fence: Option<Fence>) -> Answer {
        // A read records its token too. Once a new holder has read "unpaid", the old holder's charge is refused.
        match self.admit(order, fence) {
            Ok(()) => Answer::Paid(self.times_charged(order) > 0),
            Err(stale) => stale,
        }
    }

    /// Charges the customer, unless the request is a repeat, its token is stale, or the balance is too low.
    pub fn charge(&mut self, charge: Charge) -> Answer {
        // The key is checked before the token: a repeat of a booked charge succeeds even if its token is stale by now.
        if self.charges.iter().any(|made| made.idempotency_key == charge.idempotency_key) {
            return Answer::Charged;
        }
        if let Err(stale) = self.admit(charge.order, charge.fence) {
            return stale;
        }
        if self.customer.balance < charge.amount {
            return Answer::Declined;
        }
        self.customer.balance.0 -= charge.amount.0;
        self.merchant.balance.0 += charge.amount.0;
        self.charges.push(charge);
        Answer::Charged
    }

    /// Refuses a token that is older than the newest one seen for the order, and otherwise records it. A
    /// request without a token always passes.
    fn admit(&mut self, order: PaymentId, fence: Option<Fence>) -> Result<(), Answer> {
        // Mistake: with `fencing: off` there is no token, so a worker that has lost the lock can still charge.
        let Some(fence) = fence else { return Ok(()) };
        match self.newest.get(&order) {
            // An equal token passes, because one holder uses the same token for its read and its charge.
            Some(&newest) if newest > fence => Err(Answer::Stale { newest }),
            _ => {
                self.newest.insert(order, fence);
                Ok(())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ORDER: PaymentId = PaymentId(42);

    fn bank() -> Ledger {
        Ledger::new("alice", Cents::whole(250), "shop")
    }

    fn charge(idempotency_key: u64, fence: Option<u64>) -> Charge {
        Charge { order: ORDER, amount: Cents::whole(100), idempotency_key, fence: fence.map(Fence) }
    }

    #[test]
    fn the_same_request_twice_is_one_charge() {
        let mut bank = bank();
        assert_eq!(bank.charge(charge(7, None)), Answer::Charged);
        assert_eq!(bank.charge(charge(7, None)), Answer::Charged);
        assert_eq!(bank.times_charged(ORDER), 1);
    }

    #[test]
    fn two_requests_are_two_charges() {
        let mut bank = bank();
        bank.charge(charge(7, None));
        bank.charge(charge(8, None));
        assert_eq!(bank.times_charged(ORDER), 2);
        assert_eq!(bank.accounts()[0].balance, Cents::whole(50));
    }

    #[test]
    fn an_older_token_is_refused_once_a_newer_one_was_seen() {
        let mut bank = bank();
        assert_eq!(bank.read(ORDER, Some(Fence(2))), Answer::Paid(false));
        assert_eq!(bank.charge(charge(7, Some(1))), Answer::Stale { newest: Fence(2) });
        assert_eq!(bank.charge(charge(8, Some(2))), Answer::Charged);
    }

    #[test]
    fn nobody_pays_with_money_they_have_not_got() {
        let mut bank = bank();
        bank.charge(charge(1, None));
        bank.charge(charge(2, None));
        assert_eq!(bank.charge(charge(3, None)), Answer::Declined);
        assert_eq!(bank.accounts()[0].balance, Cents::whole(50));
    }
}
