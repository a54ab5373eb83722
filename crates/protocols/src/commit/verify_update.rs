//! Verify, then update: what many articles call a "distributed transaction".
//!
//! The initiator asks every bank to check its balance. If all say yes, it updates its own database, and then tells the
//! others to update theirs. A yes is not binding: no bank locks its account or logs a promise. So two transfers can
//! spend the same money, and a crash between the updates leaves a transfer half done.
//!
//! Here the initiator is the transfer service, and bank-north is its own database. It asks the banks one at a time.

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
use faultline_kernel::{NodeId, Rule, rule};

use super::local::{Key, LocalBank, Request};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "verify-update",
    gloss: Text::new(
        "Every bank compares its balance and says yes, then one after the other updates it. Nothing keeps \
         them to their yes.",
        "各家银行先核对余额并返回“可以”，然后依次更新。但这个“可以”对谁都没有约束力。",
    ),
    knobs: Knobs { switches: &[], quantities: &WORKLOAD },
    sources: &["verify_update.rs", "local.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let service = |transfer| Service { workload, transfer };
        let bank = |customer| LocalBank { overdraws: true, ..LocalBank::plain(customer) };
        Nodes::new(workload, service, bank).open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "verify-update",
    Guarantee::none("two transfers can spend the same money.", "两笔转账可能花掉同一笔钱。"),
)
.weaknesses(&[weakness(SpotFault::SecondRequest, Machine::Shop, "check-then-act race")])];

#[derive(Clone, Copy, Debug)]
struct Service {
    workload: Workload,
    transfer: PaymentId,
}

type Context<'a, 'w> = Cx<'a, 'w, Service>;

impl Actor for Service {
    /// The number of transfers in the update phase.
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
        updating: &mut u8,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get::<Customer>(), message.get::<Request>()) {
            (Some(Customer::Transfer(_)), _) => rule!(self.verify(cx)),
            (_, Some(Request::Verified(key, true))) => rule!(self.on_yes(updating, *key, from, cx)),
            (_, Some(Request::Verified(_, false))) => rule!(self.on_no(cx)),
            (_, Some(Request::Booked(key, _))) => rule!(self.on_updated(updating, *key, from, cx)),
            _ => Rule("ignore"),
        }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        // The service never retries, so an update that is lost will not happen.
        if score.under_way && node.memory.is_some_and(|updating| *updating > 0) {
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
    /// Starts a new attempt at the transfer: asks the first bank to check its balance.
    fn verify(&self, cx: &mut Context) {
        cx.write(|begun| *begun = begun.wrapping_add(1));
        cx.sync();
        let key = Key { transfer: self.transfer, attempt: *cx.disk(), undo: false };
        self.ask(self.workload.banks().next(), key, Request::Verify, cx);
    }

    /// Asks the next bank to check its balance. Once the last bank has said yes, starts the updates.
    fn on_yes(&self, updating: &mut u8, key: Key, from: NodeId, cx: &mut Context) {
        let next = self.next_bank(from);
        if next.is_some() {
            self.ask(next, key, Request::Verify, cx);
        } else {
            *updating = updating.saturating_add(1);
            self.ask(self.workload.banks().next(), key, Request::Book, cx);
        }
    }

    fn on_no(&self, cx: &mut Context) {
        self.answer(Customer::Declined(self.transfer), cx);
    }

    fn on_updated(&self, updating: &mut u8, key: Key, from: NodeId, cx: &mut Context) {
        let next = self.next_bank(from);
        if next.is_none() {
            *updating = updating.saturating_sub(1);
            self.answer(Customer::Done(self.transfer), cx);
        }
        self.ask(next, key, Request::Book, cx);
    }

    fn next_bank(&self, bank: NodeId) -> Option<NodeId> {
        self.workload.banks().find(|it| *it > bank)
    }

    fn ask(
        &self,
        bank: Option<NodeId>,
        key: Key,
        what: fn(Key, Cents) -> Request,
        cx: &mut Context,
    ) {
        if let Some(bank) = bank {
            cx.send(bank, what(key, self.workload.part(self.transfer, bank)));
        }
    }

    fn answer(&self, answer: Customer, cx: &mut Context) {
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }
}
