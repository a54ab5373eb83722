//! Lists of deposits, which the replicas report after every step. A list may have hundreds of entries.

use faultline_arenas::agree::AMOUNT;
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_kernel::NodeId;

/// An ordered list of deposits without duplicates. Adding takes constant time as long as their numbers rise.
#[derive(Default)]
pub(super) struct Distinct {
    pub(super) deposits: Vec<PaymentId>,
    highest: Option<PaymentId>,
}

impl Distinct {
    pub(super) fn of(deposits: Vec<PaymentId>) -> Distinct {
        Distinct { highest: deposits.iter().max().copied(), deposits }
    }

    pub(super) fn has(&self, deposit: PaymentId) -> bool {
        Some(deposit) <= self.highest && self.deposits.contains(&deposit)
    }

    pub(super) fn add(&mut self, deposit: PaymentId) {
        if !self.has(deposit) {
            self.deposits.push(deposit);
            self.highest = self.highest.max(Some(deposit));
        }
    }
}

/// Books what a replica has `credited`, and as pending what is only `known` to it.
pub(super) fn book(at: NodeId, credited: &[PaymentId], known: &[PaymentId], score: &mut Score) {
    let common = known.iter().zip(credited).take_while(|(one, other)| one == other).count();
    let waiting = known[common..].iter().filter(|deposit| !credited.contains(deposit));
    let done = credited.iter().map(|deposit| (deposit, Booked::Done));
    for (deposit, state) in done.chain(waiting.map(|deposit| (deposit, Booked::Pending))) {
        // The amount is 0, since a replica's copy of a deposit moves no money.
        let booking = Booking { at, amount: Cents(0), state };
        score.books.payment(*deposit, AMOUNT).bookings.push(booking);
    }
}
