//! The bank as a node: it executes workers' requests against its books, and replies.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, rule};

use super::wire::{Reply, Request};
use super::{FUNDS, JobId, ORDER, PRICE, cards, event};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::Card;
use crate::ledger::{Account, Booked, Booking, PaymentId, Score};
use crate::lock::ledger::{Answer, Charge, Fence, Ledger};
use crate::wording::Phrase;
use crate::{Glance, Row};

#[derive(Clone, Copy, Debug)]
pub struct Bank {
    /// Whether all workers use one idempotency key for an order, or each attempt has its own.
    pub keeps_key: bool,
}

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Actor for Bank {
    type Memory = ();
    type Disk = Ledger;
    type Timer = crate::Never;

    fn new_disk(&self) -> Ledger {
        Ledger::new("alice", FUNDS, "shop")
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(&Request::Read { order, job, fence }) => {
                rule!(self.on_read(from, order, job, fence, cx))
            }
            Some(&Request::Charge { order, job, fence }) => {
                rule!(self.on_charge(from, order, job, fence, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let ledger = node.disk;
        let accounts =
            ledger.accounts().map(|Account { owner, balance }| Row::account(owner, *balance));
        let charges = (1..).zip(ledger.charges()).map(|(n, charge)| {
            let key = self.show_key(charge.idempotency_key);
            let mut values = vec![charge.order.into(), charge.amount.into(), key.into()];
            let made = match charge.fence {
                None => Text::new("order {}, {}, idempotency key {}", "订单 {}，{}，幂等键 {}"),
                Some(fence) => {
                    values.push(fence.0.into());
                    Text::new(
                        "order {}, {}, idempotency key {}, token {}",
                        "订单 {}，{}，幂等键 {}，令牌 {}",
                    )
                }
            };
            Row::nth(Text::new("charge {}", "第 {} 笔扣款"), n, Phrase::Words(made, values))
        });
        let newest = ledger.newest_fence(ORDER).map(|fence| {
            Row::new(Text::new("newest fencing token seen", "见过的最新栅栏令牌"), fence.0)
        });
        let disk = accounts.into_iter().chain(charges).chain(newest);
        Glance::of([], disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        cards::bank(node.disk, &|charge| {
            (!self.keeps_key).then(|| job_of(charge.idempotency_key).worker)
        })
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.opening = FUNDS;
        score.books.accounts.extend(node.disk.accounts().into_iter().cloned());
        for charge in node.disk.charges() {
            let booking = Booking { at: node.id, amount: charge.amount, state: Booked::Done };
            score.books.payment(charge.order, charge.amount).bookings.push(booking);
        }
    }
}

/// Decodes a per-attempt idempotency key into the attempt that made it.
fn job_of(key: u64) -> JobId {
    JobId { worker: NodeId((key >> 32) as u8), number: key as u32 }
}

impl Bank {
    fn key(&self, order: PaymentId, job: JobId) -> u64 {
        if self.keeps_key {
            return order.0.into();
        }
        u64::from(job.worker.0) << 32 | u64::from(job.number)
    }

    fn show_key(&self, key: u64) -> String {
        if self.keeps_key {
            return key.to_string();
        }
        job_of(key).to_string()
    }

    /// Tells a worker whether the order is paid, unless its fencing token is stale.
    fn on_read(
        &self,
        from: NodeId,
        order: PaymentId,
        job: JobId,
        fence: Option<Fence>,
        cx: &mut Context,
    ) {
        self.answer(from, job, fence, cx, |ledger| ledger.read(order, fence));
    }

    /// Handles a worker's request to charge the order.
    fn on_charge(
        &self,
        from: NodeId,
        order: PaymentId,
        job: JobId,
        fence: Option<Fence>,
        cx: &mut Context,
    ) {
        let charge = Charge { order, amount: PRICE, idempotency_key: self.key(order, job), fence };
        let before = cx.disk().times_charged(order);
        let answer = self.answer(from, job, fence, cx, |ledger| ledger.charge(charge));
        let after = cx.disk().times_charged(order);
        if after > before {
            cx.happens(event::CHARGES.of([order.into(), after.into()]));
        } else if answer == Answer::Charged {
            cx.happens(event::RECOGNISES.of([order.into()]));
        } else if answer == Answer::Declined {
            cx.happens(event::DECLINES.of([order.into()]));
        }
    }

    /// Applies `request` to the books, syncs the disk, and then sends the answer.
    fn answer(
        &self,
        from: NodeId,
        job: JobId,
        fence: Option<Fence>,
        cx: &mut Context,
        request: impl FnOnce(&mut Ledger) -> Answer,
    ) -> Answer {
        let mut answer = Answer::Declined;
        cx.write(|ledger| answer = request(ledger));
        // Sync before the reply, even for a read: a crash must forget neither a charge nor the newest token.
        cx.sync();
        if let (Answer::Stale { newest }, Some(fence)) = (answer, fence) {
            cx.happens(event::REFUSES.of([fence.into(), newest.into()]));
        }
        cx.send(from, Reply { job, answer });
        answer
    }
}
