//! The usual gateway, which also reports the transfer as pending while it keeps asking.
//!
//! Its retries are what finishes a program's transfer. Until they end, money that has left one bank is on its way.

use crate::kernel::{NodeId, Rule};
use crate::ledger::{Booked, Booking, Cents, Score, Settlement};
use crate::protocols::Glance;
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::Card;
use crate::protocols::gateway::{AskAgain, Gateway, MOST_ASKS};

pub(super) struct DrivingGateway(pub Gateway);

impl Actor for DrivingGateway {
    type Memory = Option<u8>;
    type Disk = Settlement;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlement {
        self.0.new_disk()
    }

    fn boot(&self, cx: &mut Cx<Self>) -> Option<u8> {
        self.0.boot(&mut cx.for_inner())
    }

    fn on_message(
        &self,
        asked: &mut Option<u8>,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        self.0.on_message(asked, from, message, &mut cx.for_inner())
    }

    fn on_timer(&self, asked: &mut Option<u8>, timer: AskAgain, cx: &mut Cx<Self>) -> Rule {
        self.0.on_timer(asked, timer, &mut cx.for_inner())
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        self.0.glance_at(node.memory.copied().flatten(), MOST_ASKS, *node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.0.card_at(*node.disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let transfer = score.books.payment(self.0.payment, self.0.amount);
        transfer.settlement = *node.disk;
        if transfer.settlement == Settlement::Open {
            transfer.bookings.push(Booking {
                at: node.id,
                amount: Cents(0),
                state: Booked::Pending,
            });
        }
    }
}
