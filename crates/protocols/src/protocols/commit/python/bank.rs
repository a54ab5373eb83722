//! A bank with the calls of both a saga and two-phase commit. It remembers what became of every key.

use super::wire::{KeyState, TransferMessage};
use crate::kernel::{Dated, NodeId, Rule};
use crate::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, Score};
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::{Card, Item, Slip, Stamp};
use crate::protocols::commit::local::BOOKING;
use crate::protocols::commit::{AMOUNT, SERVICE, TRANSFER, Workload, event};
use crate::protocols::connection::Ticket;
use crate::protocols::program::transfer::Operation;
use crate::protocols::wording::{Phrase, phrase};
use crate::protocols::{Glance, Never, Row};
use crate::rule;
use crate::text::Short;

/// The most keys on a bank's card.
const MOST_SHOWN: usize = 3;

pub(super) struct KeyedBank {
    pub workload: Workload,
    pub customer: Account,
    /// Whether the bank refuses to book and to prepare.
    pub refuses: bool,
}

/// Each key with its state, oldest first. A booking without a key has an entry of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Keys(Vec<(Option<String>, KeyState)>);

impl Dated for Keys {}

impl Actor for KeyedBank {
    type Memory = ();
    type Disk = Keys;
    type Timer = Never;

    fn new_disk(&self) -> Keys {
        Keys::default()
    }

    fn boot(&self, _: &mut Cx<Self>) {}

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        if let Some(TransferMessage::Call { ticket, operation, key }) = message.get() {
            return rule!(self.on_call(*ticket, *operation, key.as_ref(), cx));
        }
        Rule("ignore")
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let mut disk = vec![Row::account(self.customer.owner, self.balance(node.id, node.disk))];
        for (nth, (key, state)) in (1usize..).zip(&node.disk.0) {
            let value = phrase!("{}: {}", "{}：{}", label(key.as_ref()), state.word());
            disk.push(Row::nth(BOOKING, nth, value));
        }
        Glance { disk, ..Glance::default() }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Keys(keys) = node.disk;
        let mut disk = vec![Item::amount(self.customer.owner, self.balance(node.id, node.disk))];
        for (nth, (key, state)) in
            keys.iter().enumerate().skip(keys.len().saturating_sub(MOST_SHOWN))
        {
            let stamp = match state {
                KeyState::Prepared => Stamp::Tentative,
                KeyState::Undone | KeyState::RolledBack => Stamp::Refused,
                _ if keys[..nth].iter().any(|(_, earlier)| earlier.has_moved_money()) => {
                    Stamp::Wrong
                }
                _ => Stamp::Done,
            };
            disk.push(Slip::new(label(key.as_ref()), state.word(), stamp).about(TRANSFER).into());
        }
        let card = Card { disk, ..Card::default() };
        match keys[..] {
            [(_, state @ (KeyState::Undone | KeyState::RolledBack))] => {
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
        for (_, state) in &node.disk.0 {
            let state = match state {
                KeyState::Booked | KeyState::Committed => Booked::Done,
                KeyState::Prepared => Booked::Pending,
                KeyState::Undone | KeyState::RolledBack => continue,
            };
            score.books.payment(TRANSFER, AMOUNT).bookings.push(Booking { at, amount, state });
        }
        if node.disk.0.iter().any(|(_, state)| *state == KeyState::Prepared) {
            score.claims.push(Claim { lane: at, kind: Claimed::InDoubt, whose: SERVICE });
        }
    }
}

impl KeyedBank {
    /// Moves the key to its next state, or refuses. A repeated call changes nothing, and a rollback leaves a commit.
    fn on_call(
        &self,
        ticket: Ticket,
        operation: Operation,
        key: Option<&String>,
        cx: &mut Cx<Self>,
    ) {
        use KeyState::{Booked, Committed, Prepared, RolledBack, Undone};
        use Operation::{Commit, Credit, Debit, Prepare, Rollback, Undo};
        let Keys(mut keys) = cx.disk().clone();
        let known = keys.iter().position(|(known, _)| key.is_some() && known.as_ref() == key);
        let old = known.map(|nth| keys[nth].1);
        let accepts = !self.refuses && self.covers_one_more(cx.me(), cx.disk());
        let (new, verb) = match (operation, old) {
            (Debit | Credit, None) if accepts => (Some(Booked), Some(&event::APPLIES)),
            (Prepare, None) if accepts => (Some(Prepared), Some(&event::PROMISES)),
            (Commit, Some(Prepared)) => (Some(Committed), Some(&event::APPLIES)),
            (Undo, Some(Booked | Committed)) => (Some(Undone), Some(&event::UNDOES)),
            (Undo | Rollback, Some(Prepared)) => (Some(RolledBack), Some(&event::DROPS)),
            (Undo, None) => (Some(Undone), Some(&event::FINDS_NOTHING)),
            (Rollback, None) => (Some(RolledBack), Some(&event::FINDS_NOTHING)),
            (Undo | Rollback, _) | (_, Some(Booked | Committed)) | (Prepare, Some(Prepared)) => {
                (old, None)
            }
            _ => (None, Some(&event::REFUSES)),
        };
        if let Some(state) = new
            && new != old
        {
            match known {
                Some(nth) => keys[nth].1 = state,
                None => keys.push((key.cloned(), state)),
            }
            cx.save(Keys(keys));
        }
        if let Some(verb) = verb {
            cx.happens(verb.of([TRANSFER.into()]));
        }
        cx.send(SERVICE, TransferMessage::Reply(ticket, new));
    }

    fn balance(&self, bank: NodeId, Keys(keys): &Keys) -> Cents {
        let bookings = keys.iter().filter(|(_, state)| state.has_moved_money()).count();
        Cents(self.customer.balance.0 + self.workload.part(TRANSFER, bank).0 * bookings as i64)
    }

    /// Tells whether the balance covers all that is prepared, and one more booking.
    fn covers_one_more(&self, bank: NodeId, keys: &Keys) -> bool {
        let prepared = keys.0.iter().filter(|(_, state)| *state == KeyState::Prepared).count();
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
