//! A ledger with room for one entry, for protocols that agree on one value.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId};

use super::AMOUNT;
use super::wire::Answer;
use super::words::DEPOSIT;
use crate::Row;
use crate::actor::{Actor, Cx};
use crate::ledger::{Booked, Booking, Cents, PaymentId, Score};

/// The deposit that was chosen, as far as a replica knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ledger(pub Option<PaymentId>);

impl Dated for Ledger {}

impl Ledger {
    /// Describes the ledger as one line of the replica's state.
    pub fn row(self) -> Row {
        let entry = match self.0 {
            Some(deposit) => DEPOSIT.with([deposit.into()]),
            None => Text::new("empty", "空").into(),
        };
        Row::new(Text::new("ledger", "账本"), entry)
    }

    fn balance(self) -> Cents {
        self.0.map_or(Cents(0), |_| AMOUNT)
    }

    /// Tells a customer that the deposit is credited if it is the ledger's one entry, and declines it otherwise.
    pub fn answer<A: Actor>(self, client: NodeId, deposit: PaymentId, cx: &mut Cx<A>) {
        let balance = self.balance();
        cx.send(
            client,
            match self.0 {
                Some(chosen) if chosen == deposit => Answer::Credited { deposit, balance },
                _ => Answer::Declined { deposit },
            },
        );
    }

    /// Sends `client` the balance, as the answer to its read with the number `read`.
    pub fn read<A: Actor>(self, client: NodeId, read: u8, cx: &mut Cx<A>) {
        cx.send(client, Answer::Balance { read, balance: self.balance() });
    }

    /// Adds the decision and the booking of replica `at` to `score`. Call it from [`Actor::report`].
    pub fn report(self, at: NodeId, score: &mut Score) {
        score.decided.push((at, self.0.map(|deposit| deposit.0).into_iter().collect()));
        if let Some(deposit) = self.0 {
            let booking = Booking { at, amount: Cents(0), state: Booked::Done };
            score.books.payment(deposit, AMOUNT).bookings.push(booking);
        }
    }
}
