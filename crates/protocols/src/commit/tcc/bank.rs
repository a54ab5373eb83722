//! A bank: reserves its part of the transfer, and books or releases it later.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::words::BOOKING;
use faultline_arenas::commit::{AMOUNT, Workload, event, items};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use faultline_arenas::wording::Phrase;
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};
use litemap::LiteMap;

use super::Packet;
use crate::commit::local::on_audit;

#[derive(Clone, Debug)]
pub(super) struct Bank {
    pub(super) workload: Workload,
    pub(super) customer: Account,
    pub(super) empty_rollback: EmptyRollback,
    pub(super) confirms_once: bool,
}

/// The way in which a bank handles a Cancel for which it has reserved nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EmptyRollback {
    Recorded,
    Ignored,
    Refunded,
}

/// A bank's disk. Each request changes it in one local transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct TccLedger {
    /// The balance. It includes frozen money until that is booked, and excludes incoming money that is only reserved.
    balance: Cents,
    bookings: Vec<(PaymentId, Cents)>,
    /// The rows in `tcc_fence_log`.
    fence: LiteMap<PaymentId, FenceStatus>,
}

/// The status of a row in the fence log. The names follow Seata's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum FenceStatus {
    /// This change of the account is reserved.
    Tried(Cents),
    Committed,
    Rollbacked,
    /// Cancelled before any Try.
    Suspended,
    /// Like `Rollbacked`, but the bank refunded this amount although no Try had taken it.
    Refunded(Cents),
}

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Dated for TccLedger {}

impl FenceStatus {
    fn what(self) -> Phrase {
        match self {
            FenceStatus::Tried(amount) => {
                Text::new("TRIED, {} reserved", "TRIED，已冻结 {}").with([amount.into()])
            }
            FenceStatus::Committed => Text::new("COMMITTED", "COMMITTED，已入账").into(),
            FenceStatus::Rollbacked => Text::new("ROLLBACKED", "ROLLBACKED，已释放").into(),
            FenceStatus::Refunded(amount) => {
                Text::new("ROLLBACKED, {} given back", "ROLLBACKED，已退回 {}")
                    .with([amount.into()])
            }
            FenceStatus::Suspended => {
                Text::new("SUSPENDED: no Try will be accepted", "SUSPENDED：不再接受 Try").into()
            }
        }
    }
}

impl Actor for Bank {
    type Memory = ();
    type Disk = TccLedger;
    type Timer = Never;

    fn new_disk(&self) -> TccLedger {
        TccLedger { balance: self.customer.balance, bookings: Vec::new(), fence: LiteMap::new() }
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Packet::Try(transfer, amount)) => rule!(self.on_try(from, *transfer, *amount, cx)),
            Some(Packet::Confirm(transfer, amount)) => {
                rule!(self.on_confirm(from, *transfer, *amount, cx))
            }
            Some(Packet::Cancel(transfer)) => rule!(self.on_cancel(from, *transfer, cx)),
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let TccLedger { balance, bookings, fence } = node.disk;
        let mut disk = vec![Row::account(self.customer.owner, *balance)];
        disk.extend((1..).zip(bookings).map(|(n, (_, amount))| Row::nth(BOOKING, n, amount)));
        let fence_log = Text::new("fence log, transfer {}", "fence 表，转账 #{}");
        disk.extend(fence.iter().map(|(transfer, it)| Row::nth(fence_log, transfer, it.what())));
        let is_reserved = node.disk.reserved().next().is_some();
        Glance::of([], disk).busy_with(is_reserved.then(|| Text::new("reserved", "已冻结")))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let TccLedger { balance, bookings, fence } = node.disk;
        score.books.accounts.push(Account { balance: *balance, ..self.customer });
        score.books.opening.0 += self.customer.balance.0;
        let done = bookings.iter().map(|(transfer, amount)| (transfer, *amount, Booked::Done));
        let rest = fence.iter().filter_map(|(transfer, status)| match status {
            FenceStatus::Tried(amount) => Some((transfer, *amount, Booked::Pending)),
            FenceStatus::Rollbacked | FenceStatus::Suspended | FenceStatus::Refunded(_) => {
                Some((transfer, Cents(0), Booked::Refused))
            }
            FenceStatus::Committed => None,
        });
        for (transfer, amount, state) in done.chain(rest) {
            let booking = Booking { at: node.id, amount, state };
            score.books.payment(*transfer, AMOUNT).bookings.push(booking);
        }
        for (transfer, _) in node.disk.reserved() {
            let whose = self.workload.service_of(transfer);
            score.claims.push(Claim { lane: node.id, kind: Claimed::Reserved, whose });
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let TccLedger { balance, bookings, fence } = node.disk;
        let mut disk = vec![Item::amount(self.customer.owner, *balance)];
        if node.disk.free() != *balance {
            disk.push(Item::fact(phrase!("usable", "可用"), node.disk.free()));
        }
        for (&id, status) in fence {
            let cancel = |effect: Phrase| {
                let label = phrase!("Cancel {}", "Cancel #{}", id);
                Some(Slip::new(label, effect, Stamp::Refused).about(id).into())
            };
            disk.extend(match *status {
                FenceStatus::Tried(amount) => {
                    let label = if amount.0 < 0 {
                        phrase!("reserved", "冻结")
                    } else {
                        phrase!("incoming", "待入账")
                    };
                    let slip = Slip::new(label, Cents(amount.0.abs()), Stamp::Tentative);
                    Some(slip.by(self.workload.service_of(id)).into())
                }
                FenceStatus::Rollbacked => cancel(phrase!("released", "已释放")),
                FenceStatus::Suspended => cancel(phrase!("before Try", "空回滚")),
                FenceStatus::Refunded(amount) => {
                    Some(Slip::new(phrase!("given back", "已退回"), amount, Stamp::Wrong).into())
                }
                FenceStatus::Committed => None,
            });
            for (nth, (_, amount)) in bookings.iter().filter(|(it, _)| *it == id).enumerate() {
                let stamp = if nth == 0 { Stamp::Done } else { Stamp::Wrong };
                disk.push(items::transfer(id, amount, stamp));
            }
        }
        Card::of([], disk)
    }
}

impl TccLedger {
    fn reserved(&self) -> impl Iterator<Item = (PaymentId, Cents)> {
        self.fence.iter().filter_map(|(transfer, status)| match status {
            FenceStatus::Tried(amount) => Some((*transfer, *amount)),
            _ => None,
        })
    }

    /// Returns the money available to other transfers: the balance minus the frozen amounts.
    fn free(&self) -> Cents {
        let frozen = self.reserved().map(|(_, amount)| amount.0.min(0));
        Cents(self.balance.0 + frozen.sum::<i64>())
    }
}

impl Bank {
    /// Reserves the amount if the funds allow it. Refuses if the fence log has a row for the transfer, so a Try
    /// succeeds at most once, and never after a recorded Cancel.
    fn on_try(&self, from: NodeId, transfer: PaymentId, amount: Cents, cx: &mut Context) {
        let ledger = cx.disk();
        let can = !ledger.fence.contains_key(&transfer) && ledger.free().0 + amount.0 >= 0;
        if can {
            write(transfer, FenceStatus::Tried(amount), cx);
            cx.happens(event::RESERVES.of([transfer.into()]));
        } else {
            cx.happens(event::REFUSES.of([transfer.into()]));
        }
        cx.send(from, Packet::Tried(transfer, can));
    }

    /// Books the reserved amount, and marks the transfer as committed in the fence log.
    fn on_confirm(&self, from: NodeId, transfer: PaymentId, amount: Cents, cx: &mut Context) {
        let is_tried = matches!(cx.disk().fence.get(&transfer), Some(FenceStatus::Tried(_)));
        if is_tried || !self.confirms_once {
            cx.write(|ledger| {
                ledger.balance.0 += amount.0;
                ledger.bookings.push((transfer, amount));
                ledger.fence.insert(transfer, FenceStatus::Committed);
            });
            cx.sync();
            cx.happens(event::APPLIES.of([transfer.into()]));
        }
        cx.send(from, Packet::Confirmed(transfer));
    }

    /// Releases the reservation. If there is none, this is an empty rollback, and the Try may still arrive.
    fn on_cancel(&self, from: NodeId, transfer: PaymentId, cx: &mut Context) {
        match cx.disk().fence.get(&transfer) {
            Some(FenceStatus::Tried(_)) => {
                write(transfer, FenceStatus::Rollbacked, cx);
                cx.happens(event::RELEASES.of([transfer.into()]));
            }
            None if self.empty_rollback == EmptyRollback::Refunded => self.give_back(transfer, cx),
            None if self.empty_rollback == EmptyRollback::Recorded => {
                write(transfer, FenceStatus::Suspended, cx);
                cx.happens(event::FENCES.of([transfer.into()]));
            }
            _ => {}
        }
        cx.send(from, Packet::Cancelled(transfer));
    }

    /// Undoes a Try that never happened: the payer gains the amount that the Try would have frozen. A payee gains
    /// nothing, because a payee's Try freezes nothing.
    fn give_back(&self, transfer: PaymentId, cx: &mut Context) {
        let frozen = -self.workload.part(transfer, cx.me()).0;
        if frozen > 0 {
            cx.write(|ledger| {
                ledger.balance.0 += frozen;
                ledger.fence.insert(transfer, FenceStatus::Refunded(Cents(frozen)));
            });
            cx.sync();
            cx.happens(event::UNDOES.of([transfer.into(), 0]));
        } else {
            write(transfer, FenceStatus::Rollbacked, cx);
            cx.happens(event::FENCES.of([transfer.into()]));
        }
    }
}

fn write(transfer: PaymentId, status: FenceStatus, cx: &mut Context) {
    cx.write(|ledger| {
        ledger.fence.insert(transfer, status);
    });
    cx.sync();
}
