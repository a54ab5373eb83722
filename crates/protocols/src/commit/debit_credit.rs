//! Debit, then credit: a service without a commit protocol.
//!
//! The service debits the account at the first bank, and then credits the accounts at the others. If it crashes in
//! between, no node remembers the transfer, and 100.00 is lost. When the customer retries, the money is debited again.
//!
//! This is the arena's smallest protocol. It shows the problem that the others solve.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::commit::wire::Request as Customer;
use faultline_arenas::commit::{AMOUNT, ARENA, LAWS, Nodes, WORKLOAD, Workload, items};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Never};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, rule};

use super::local::{Key, LocalBank, Request};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "debit-credit",
    gloss: Text::new(
        "The service takes the money at one bank, then gives it at the other. A crash in between \
         loses it.",
        "转账服务先在一家银行扣款，再到另一家银行入账。如果在两步之间崩溃，这笔钱就丢了。",
    ),
    knobs: Knobs { switches: &[], quantities: &WORKLOAD },
    sources: &["debit_credit.rs", "local.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let service = |transfer| Service { workload, transfer };
        let bank = LocalBank::plain;
        Nodes::new(workload, service, bank).open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "debit-credit",
    Guarantee::none(
        "a crash can leave half a transfer, and a retry repeats it.",
        "崩溃可能让转账只做一半，重试又会重复转账。",
    ),
)
.weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "dual write")])];

#[derive(Clone, Copy, Debug)]
struct Service {
    workload: Workload,
    transfer: PaymentId,
}

type Context<'a, 'w> = Cx<'a, 'w, Service>;

impl Actor for Service {
    /// The number of transfers in progress.
    type Memory = u8;
    /// The number of attempts started, used as their id. A real service generates random ids instead.
    type Disk = u8;
    type Timer = Never;

    fn new_disk(&self) -> u8 {
        0
    }

    fn boot(&self, _: &mut Context) -> u8 {
        0
    }

    fn on_message(
        &self,
        under_way: &mut u8,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get::<Customer>(), message.get::<Request>()) {
            (Some(Customer::Transfer(_)), _) => rule!(self.debit(under_way, cx)),
            (_, Some(Request::Booked(key, true))) => {
                rule!(self.credit(under_way, *key, from, cx))
            }
            (_, Some(Request::Booked(_, false))) => rule!(self.decline(under_way, cx)),
            _ => Rule("ignore"),
        }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        // The service never retries, so an attempt whose message is lost will not go on.
        if score.under_way && node.memory.is_some_and(|under_way| *under_way > 0) {
            let rest = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(self.transfer, AMOUNT).bookings.push(rest);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of(node.memory.filter(|it| **it > 0).map(|_| items::under_way(self.transfer)), [])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Worker)
    }
}

impl Service {
    /// Starts a new attempt at the transfer: asks the first bank to debit the payer.
    fn debit(&self, under_way: &mut u8, cx: &mut Context) {
        *under_way = under_way.saturating_add(1);
        cx.write(|begun| *begun = begun.wrapping_add(1));
        cx.sync();
        let key = Key { transfer: self.transfer, attempt: *cx.disk(), undo: false };
        self.book(self.workload.banks().next(), key, cx);
    }

    /// Asks the next bank to credit its customer. After the last bank, reports that the transfer is done.
    fn credit(&self, under_way: &mut u8, key: Key, from: NodeId, cx: &mut Context) {
        let next = self.workload.banks().find(|bank| *bank > from);
        if next.is_none() {
            *under_way = under_way.saturating_sub(1);
            self.answer(Customer::Done(self.transfer), cx);
        }
        self.book(next, key, cx);
    }

    /// Declines the transfer, because alice cannot pay.
    fn decline(&self, under_way: &mut u8, cx: &mut Context) {
        *under_way = under_way.saturating_sub(1);
        self.answer(Customer::Declined(self.transfer), cx);
    }

    fn book(&self, bank: Option<NodeId>, key: Key, cx: &mut Context) {
        if let Some(bank) = bank {
            cx.send(bank, Request::Book(key, self.workload.part(self.transfer, bank)));
        }
    }

    fn answer(&self, answer: Customer, cx: &mut Context) {
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }
}
