//! The usual gateway, which also reports the transfer as pending while it keeps asking.
//!
//! Its retries are what finishes a program's transfer. Until they end, money that has left one bank is on its way.
//! The next transfer has its own gateway, which begins when the first gateway forwards its answer.

use faultline_kernel::{NodeId, Rule, Span, rule};

use crate::Glance;
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::Card;
use crate::commit::GATEWAY;
use crate::gateway::{AskAgain, Gateway, MOST_ASKS, Submit};
use crate::ledger::{Booked, Booking, Cents, Score, Settlement};

/// After the usual requests, each wait grows by this fraction. So 200 requests take six days, and all 255 two months.
const GROWTH: u64 = 24;

pub(super) struct DrivingGateway {
    pub usual: Gateway,
    pub most_asks: u8,
}

impl DrivingGateway {
    /// Asks again when the usual gateway would have given up, and waits a little longer each time.
    fn keep_asking(&self, asked: &mut u8, cx: &mut Cx<Self>) {
        self.usual.request(*asked, cx);
        *asked += 1;
        let longer = |wait: u64, _| wait + wait / GROWTH;
        let wait = (MOST_ASKS..*asked).fold(self.usual.patience.as_us(), longer);
        cx.set_timer(AskAgain(self.usual.payment), Span::ms(wait / 1_000).min(Span::LONGEST));
    }
}

impl Actor for DrivingGateway {
    type Memory = Option<u8>;
    type Disk = Settlement;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlement {
        self.usual.new_disk()
    }

    fn boot(&self, cx: &mut Cx<Self>) -> Option<u8> {
        self.usual.boot(&mut cx.for_inner())
    }

    fn on_message(
        &self,
        asked: &mut Option<u8>,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        let is_its_turn = from == GATEWAY && cx.me() != GATEWAY;
        let submit =
            is_its_turn.then(|| Message::new(Submit(self.usual.errand.noun, self.usual.payment)));
        self.usual.on_message(asked, from, submit.as_ref().unwrap_or(message), &mut cx.for_inner())
    }

    fn on_timer(&self, asked: &mut Option<u8>, timer: AskAgain, cx: &mut Cx<Self>) -> Rule {
        match asked {
            Some(times) if (MOST_ASKS..self.most_asks).contains(times) => {
                rule!(self.keep_asking(times, cx))
            }
            _ => self.usual.on_timer(asked, timer, &mut cx.for_inner()),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        self.usual.glance_at(node.memory.copied().flatten(), self.most_asks, *node.disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        self.usual.card_at(*node.disk)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let transfer = score.books.payment(self.usual.payment, self.usual.amount);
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
