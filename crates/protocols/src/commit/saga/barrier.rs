//! The bank of a saga with a deadline. A compensation may arrive before its step, or the step may never arrive.
//!
//! Source: DTM, `client/dtmcli/barrier.go`. In its own transaction, a compensation inserts a barrier row under the
//! step's unique key. If that row is new, there is nothing to undo. A late step then finds the row, and does nothing.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Slip, Stamp};
use faultline_arenas::commit::call::spending;
use faultline_arenas::commit::event;
use faultline_arenas::ledger::{Cents, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rare, Rule, phrase, rule};

use crate::commit::local::{Key, Ledger, LocalBank, Request, on_audit};

const BARRIER: Text = Text::new("barrier {}", "屏障 #{}");

pub(super) struct Bank {
    pub(super) local: LocalBank,
    pub(super) has_barrier: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tables {
    ledger: Ledger,
    /// The steps that must not run, because their compensations arrived first and inserted a barrier row.
    barred: Vec<Key>,
    /// The steps that were refused. DTM compensates such a step instead, which leaves a barrier row.
    refused: Rare<Vec<Key>>,
}

impl Dated for Tables {}

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Actor for Bank {
    type Memory = ();
    type Disk = Tables;
    type Timer = Never;

    fn new_disk(&self) -> Tables {
        Tables {
            ledger: Ledger::new(&self.local.customer),
            barred: Vec::new(),
            refused: Rare::default(),
        }
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(&Request::Book(key, amount)) if key.undo => {
                rule!(self.on_compensation(from, key, amount, cx))
            }
            Some(&Request::Book(key, amount)) => rule!(self.on_step(from, key, amount, cx)),
            Some(&Request::PayOut(key, amount)) => rule!(self.on_payout(from, key, amount, cx)),
            _ => {
                let balance = cx.disk().ledger.balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let barred = node.disk.barred.iter().map(|key| Row::nth(BARRIER, key.transfer, key));
        Glance::of([], self.local.rows(&node.disk.ledger).into_iter().chain(barred))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.ledger.report(node.id, &self.local.customer, score);
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        spending(step)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let slip = |key: &Key| {
            let label = BARRIER.with([key.transfer.into()]);
            Slip::new(label, phrase!("compensated", "已补偿"), Stamp::Refused).into()
        };
        let items = self.local.items(&node.disk.ledger).into_iter();
        Card::of([], items.chain(node.disk.barred.iter().map(slip)))
    }
}

impl Bank {
    /// Books a step, unless its compensation has left a barrier row. A step that is skipped also reports success.
    fn on_step(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        if cx.disk().barred.contains(&key) {
            cx.happens(event::BARS.of([key.transfer.into()]));
            return cx.send(from, Request::Booked(key, true));
        }
        // The saga may have ended on the first refusal, so a copy must not be booked once there is money again.
        if cx.disk().refused.0.contains(&key) {
            cx.happens(event::REFUSES.of([key.transfer.into()]));
            return cx.send(from, Request::Booked(key, false));
        }
        self.book(from, key, amount, cx);
    }

    /// Undoes the step if it was booked. Otherwise only inserts the barrier row, if barriers are on.
    fn on_compensation(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let (step, mut tables) = (Key { undo: false, ..key }, cx.disk().clone());
        if tables.ledger.knows(step) {
            return self.book(from, key, amount, cx);
        }
        // Mistake: `barrier: off` leaves no record, so the step can still arrive and be booked, and nobody undoes it.
        if self.has_barrier && !tables.barred.contains(&step) {
            // The row is on disk before the reply, because the saga does not send this compensation again afterwards.
            tables.barred.push(step);
            cx.save(tables);
        }
        cx.happens(event::FINDS_NOTHING.of([key.transfer.into()]));
        cx.send(from, Request::Booked(key, true));
    }

    /// Pays a refused refund into the customer's new account.
    fn on_payout(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let mut tables = cx.disk().clone();
        self.local.pay_out(&mut tables.ledger, key, amount, cx);
        cx.save(tables);
        cx.send(from, Request::Booked(key, true));
    }

    fn book(&self, from: NodeId, key: Key, amount: Cents, cx: &mut Context) {
        let mut tables = cx.disk().clone();
        // The booking and its key are saved in one write before the reply, so a retry cannot book twice.
        let is_booked = self.local.book(&mut tables.ledger, key, amount, cx);
        if self.has_barrier && !is_booked && !key.undo {
            tables.refused.0.push(key);
        }
        cx.save(tables);
        cx.send(from, Request::Booked(key, is_booked));
    }
}
