//! A bank with the calls of both a saga and two-phase commit. It remembers what became of every key.

use faultline_kernel::text::Short;
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::keys::{KeyRecord, KeyState, Keys};
use super::wire::{ServedTransfer, TransferMessage};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Slip, Stamp};
use crate::commit::words::BOOKING;
use crate::commit::{AMOUNT, SERVICE, TRANSFER, Workload, event};
use crate::connection::Ticket;
use crate::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use crate::program::transfer::Operation;
use crate::wording::Phrase;
use crate::{Glance, Never, Row};

/// The most keys on a bank's card.
const MOST_SHOWN: usize = 3;

pub(super) struct KeyedBank {
    pub workload: Workload,
    pub customer: Account,
    /// The transfers that the bank refuses to book and to prepare.
    pub refuses: Vec<PaymentId>,
    pub has_next_transfer: bool,
}

impl Actor for KeyedBank {
    type Memory = ();
    type Disk = Keys;
    type Timer = Never;

    fn new_disk(&self) -> Keys {
        Keys::default()
    }

    fn boot(&self, _: &mut Cx<Self>) {}

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        if let Some(TransferMessage::Call { ticket, operation, key, transfer }) = message.get() {
            return rule!(self.on_call(*ticket, *operation, key.as_ref(), *transfer, cx));
        }
        Rule("ignore")
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let mut disk = vec![Row::account(self.customer.owner, self.balance(node.id, node.disk))];
        for (nth, KeyRecord { key, state, .. }) in (1usize..).zip(&node.disk.0) {
            let value = phrase!("{}: {}", "{}：{}", label(key.as_ref()), state.word());
            disk.push(Row::nth(BOOKING, nth, value));
        }
        Glance { disk, ..Glance::default() }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Keys(keys) = node.disk;
        let mut disk = vec![Item::amount(self.customer.owner, self.balance(node.id, node.disk))];
        for (nth, KeyRecord { key, state, owner }) in
            keys.iter().enumerate().skip(keys.len().saturating_sub(MOST_SHOWN))
        {
            let repeats =
                |earlier: &KeyRecord| earlier.owner == *owner && earlier.state.has_moved_money();
            let stamp = match state {
                KeyState::Prepared => Stamp::Tentative,
                KeyState::Undone | KeyState::RolledBack | KeyState::Refused => Stamp::Refused,
                _ if keys[..nth].iter().any(repeats) => Stamp::Wrong,
                _ => Stamp::Done,
            };
            disk.push(Slip::new(label(key.as_ref()), state.word(), stamp).about(owner.0).into());
        }
        let card = Card { disk, ..Card::default() };
        match keys[..] {
            [KeyRecord { state: state @ (KeyState::Undone | KeyState::RolledBack), .. }] => {
                card.bar(Stamp::Refused, state.word().into(), state.word().into())
            }
            _ => card,
        }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let (at, amount) = (node.id, self.workload.part(TRANSFER, node.id));
        score.books.opening.0 += self.customer.balance.0;
        score
            .books
            .accounts
            .push(Account { balance: self.balance(at, node.disk), ..self.customer });
        for KeyRecord { state, owner, .. } in &node.disk.0 {
            let state = match state {
                KeyState::Booked | KeyState::Committed => Booked::Done,
                KeyState::Prepared => Booked::Pending,
                KeyState::Undone | KeyState::RolledBack | KeyState::Refused => continue,
            };
            score.books.payment(owner.0, AMOUNT).bookings.push(Booking { at, amount, state });
        }
        if node.disk.count(|state| state == KeyState::Prepared) > 0 {
            score.claims.push(Claim { lane: at, kind: Claimed::InDoubt, whose: SERVICE });
        }
    }
}

impl KeyedBank {
    /// Moves the key to its next state, or refuses.
    fn on_call(
        &self,
        ticket: Ticket,
        operation: Operation,
        key: Option<&String>,
        transfer: ServedTransfer,
        cx: &mut Cx<Self>,
    ) {
        let mut keys = cx.disk().clone();
        let known = keys.find(key);
        let (old, owner) =
            (known.map(|record| record.state), known.map_or(transfer, |record| record.owner));
        let accepts = !self.refuses.contains(&transfer.0) && self.covers_one_more(cx.me(), &keys);
        let (new, verb) = KeyState::after(old, operation, accepts);
        match new {
            Some(state) => keys.set(key, state, owner),
            None if self.has_next_transfer => keys.keep_refusal(operation, key, owner),
            None => {}
        }
        if keys != *cx.disk() {
            cx.save(keys);
        }
        if owner != transfer && operation.is_first_step() {
            cx.happens(event::KNOWS_KEY.of([owner.0.into()]));
        }
        if let Some(verb) = verb {
            cx.happens(verb.of([owner.0.into()]));
        }
        cx.send(SERVICE, TransferMessage::Reply(ticket, new));
    }

    fn balance(&self, bank: NodeId, keys: &Keys) -> Cents {
        let bookings = keys.count(KeyState::has_moved_money);
        Cents(self.customer.balance.0 + self.workload.part(TRANSFER, bank).0 * bookings as i64)
    }

    /// Tells whether the balance covers all that is prepared, and one more booking.
    fn covers_one_more(&self, bank: NodeId, keys: &Keys) -> bool {
        let prepared = keys.count(|state| state == KeyState::Prepared);
        self.balance(bank, keys).0 + self.workload.part(TRANSFER, bank).0 * (prepared as i64 + 1)
            >= 0
    }
}

fn label(key: Option<&String>) -> Phrase {
    match key {
        Some(key) => phrase!("key {}", "键 {}", Short(key)),
        None => phrase!("no key", "无幂等键"),
    }
}
