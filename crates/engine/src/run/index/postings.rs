//! Summarises the books by node and payment, as the timeline draws them.

use faultline_arenas::ledger::{Booked, Books, PaymentId};
use faultline_kernel::NodeId;

/// A summary of one node's bookings for one payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Posting {
    pub at: NodeId,
    pub payment: PaymentId,
    /// The number of completed bookings, or 0 if the payment is only promised.
    pub times: u32,
}

pub(super) fn postings(books: &Books) -> Vec<Posting> {
    let mut postings: Vec<Posting> = Vec::new();
    for payment in &books.payments {
        let first = postings.len();
        for booking in payment.bookings.iter().filter(|it| it.state != Booked::Refused) {
            let (at, payment, times) =
                (booking.at, payment.id, u32::from(booking.state == Booked::Done));
            match postings[first..].iter_mut().find(|known| known.at == at) {
                Some(known) => known.times += times,
                None => postings.push(Posting { at, payment, times }),
            }
        }
    }
    postings
}

pub(super) fn loses_payment(before: &[Posting], after: &[Posting], node: NodeId) -> bool {
    let same = before.iter().zip(after).take_while(|(old, new)| old == new).count();
    let is_kept = |old: &Posting| {
        after[same..].iter().any(|new| (new.at, new.payment) == (node, old.payment))
    };
    before[same..].iter().any(|old| old.at == node && !is_kept(old))
}
