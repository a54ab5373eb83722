//! Parts of cards that several nodes of the arena share.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span, phrase};

use super::ORDER;
use super::ledger::{Charge, Ledger};
use crate::card::{Card, Item, LockRecord, LockState, RecordKind, Slip, Stamp};
use crate::ledger::Cents;
use crate::wording::Phrase;

pub const NO_LOCK: Text = Text::new("no lock", "没有锁");
pub const LAST_GIVEN: Text = Text::new("last given", "已发的最新令牌");
pub const NEVER_EXPIRES: Text = Text::new("never expires", "永不过期");
pub const QUEUE: Text = Text::new("queue", "队列");
pub const WATCHES: Text = Text::new("watches", "监听");

pub fn lock(holder: Option<NodeId>, left: Option<Span>, note: Option<Phrase>) -> Item {
    Item::Lock(LockState { holder, left, note, ..LockState::default() })
}

/// Marks a card's lock as a file, a znode or a key.
pub fn recorded(card: Card, kind: RecordKind, name: impl ToString, detail: Option<Phrase>) -> Card {
    Card { lock_record: Some(LockRecord { kind, name: name.to_string(), detail }), ..card }
}

pub fn named_lock(name: Phrase, holder: Option<NodeId>, waiting: Vec<NodeId>) -> Item {
    Item::Lock(LockState { name: Some(name), holder, waiting, ..LockState::default() })
}

/// Makes a queue, unless it would be empty.
pub fn queue(label: Text, tickets: Vec<(Phrase, Option<NodeId>)>) -> Option<Item> {
    (!tickets.is_empty()).then(|| Item::Queue(label.into(), tickets))
}

/// Builds a server's card, which shows `items` in memory while the server is up, and on disk while it is down.
pub fn server(is_up: bool, items: Vec<Item>) -> Card {
    let (memory, disk) = if is_up { (items, Vec::new()) } else { (Vec::new(), items) };
    Card::of(memory, disk)
}

/// Builds the bank's card. `by` returns the worker that made a charge, if the idempotency key identifies one.
pub fn bank(ledger: &Ledger, by: &dyn Fn(&Charge) -> Option<NodeId>) -> Card {
    let mut disk = Vec::from(ledger.accounts().map(|it| Item::amount(it.owner, it.balance)));
    let charges = ledger.charges();
    for (at, charge) in charges.iter().enumerate() {
        let is_repeat = charges[..at].iter().any(|earlier| earlier.order == charge.order);
        let stamp = if is_repeat { Stamp::Wrong } else { Stamp::Done };
        let order = phrase!("order {}", "订单 {}", charge.order);
        disk.push(Slip::new(order, Cents(-charge.amount.0), stamp).by(by(charge)).into());
    }
    disk.extend((charges.len()..2).map(|_| Item::Space));
    let newest = Text::new("newest seen", "见过的最新令牌");
    disk.extend(ledger.newest_fence(ORDER).map(|fence| Item::token(newest, fence.0)));
    Card::of([], disk)
}
