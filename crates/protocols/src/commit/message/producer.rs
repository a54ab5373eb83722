//! The transfer service, which is the message's producer.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine, Slip, Stamp};
use faultline_arenas::commit::event::message::SENDS_COMMIT;
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::{Workload, under_way};
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::{Glance, Never};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule};

use super::DATABASE;
use super::wire::{BrokerPacket, EndTransaction, TransferRow, TransferSql};

#[derive(Clone, Copy, Debug)]
pub(super) struct TransferProducer {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    pub(super) order: SendOrder,
    pub(super) check_back: CheckBack,
}

/// The place of the send, relative to the local transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SendOrder {
    BeforeCommit,
    AfterCommit,
    Transactional,
}

/// The way in which the producer answers a check-back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CheckBack {
    Marker,
    NoRowMeansRollback,
    NoRowMeansUnknown,
}

/// A call of the producer that has no answer yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum OpenCall {
    Send,
    Insert,
    Commit,
}

type Context<'a, 'w> = Cx<'a, 'w, TransferProducer>;

impl Actor for TransferProducer {
    type Memory = Option<OpenCall>;
    type Disk = ();
    type Timer = Never;

    fn new_disk(&self) {}

    fn boot(&self, _: &mut Context) -> Option<OpenCall> {
        None
    }

    fn on_message(
        &self,
        open: &mut Option<OpenCall>,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(_)) = message.get() {
            return rule!(self.on_request(open, cx));
        }
        match (*open, message.get(), message.get()) {
            (Some(OpenCall::Send), Some(BrokerPacket::SendOk), _) => rule!(self.on_sent(open, cx)),
            (_, Some(BrokerPacket::Check(_)), _) => rule!(self.on_check(cx)),
            (_, _, Some(TransferSql::Found(_, row))) => rule!(self.answer_check(*row, cx)),
            (Some(OpenCall::Insert), _, Some(TransferSql::Inserted)) => {
                rule!(self.on_inserted(open, cx))
            }
            (Some(OpenCall::Insert | OpenCall::Commit), _, Some(TransferSql::Duplicate(row))) => {
                rule!(self.finish(open, *row == TransferRow::Done, cx))
            }
            (Some(OpenCall::Commit), _, Some(TransferSql::Ended(has_committed))) => {
                rule!(self.on_ended(open, *has_committed, cx))
            }
            (Some(OpenCall::Commit), _, Some(TransferSql::NoTransaction)) => {
                rule!(self.begin(open, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let badge = node.memory.copied().flatten().map(|call| match call {
            OpenCall::Send => Text::new("sends", "发送消息"),
            OpenCall::Insert => Text::new("inserts", "插入记录"),
            OpenCall::Commit => Text::new("commits", "提交事务"),
        });
        Glance::default().busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        if node.memory.is_some_and(Option::is_some) {
            under_way(self.transfer, node.id, score);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let is_unsent =
            self.order == SendOrder::AfterCommit && node.memory.is_some_and(Option::is_some);
        let label = phrase!("message {}", "消息 {}", self.transfer);
        let unsent = Slip::new(label, phrase!("to send", "待发送"), Stamp::Open);
        Card::of(is_unsent.then(|| unsent.into()), []).role(phrase!("producer", "生产者"))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Worker)
    }
}

impl TransferProducer {
    /// Begins the transfer, or repeats the call that has no answer.
    fn on_request(&self, open: &mut Option<OpenCall>, cx: &mut Context) {
        match *open {
            Some(call) => self.call(open, call, cx),
            None => self.begin(open, cx),
        }
    }

    /// Makes the first call. A half message is stored before the transaction begins, so no debit is without one.
    fn begin(&self, open: &mut Option<OpenCall>, cx: &mut Context) {
        let sends_first = self.order == SendOrder::Transactional;
        self.call(open, if sends_first { OpenCall::Send } else { OpenCall::Insert }, cx);
    }

    fn call(&self, open: &mut Option<OpenCall>, call: OpenCall, cx: &mut Context) {
        *open = Some(call);
        match call {
            OpenCall::Send if self.order == SendOrder::Transactional => {
                cx.send(self.broker(), BrokerPacket::SendHalf(self.transfer));
            }
            OpenCall::Send => cx.send(self.broker(), BrokerPacket::Send(self.transfer)),
            OpenCall::Insert => cx.send(DATABASE, TransferSql::Insert(self.transfer)),
            OpenCall::Commit => {
                cx.happens(SENDS_COMMIT.of([self.transfer.into()]));
                cx.send(DATABASE, TransferSql::Debit(self.transfer));
            }
        }
    }

    fn on_sent(&self, open: &mut Option<OpenCall>, cx: &mut Context) {
        match self.order {
            SendOrder::Transactional => self.call(open, OpenCall::Insert, cx),
            SendOrder::BeforeCommit => self.call(open, OpenCall::Commit, cx),
            SendOrder::AfterCommit => self.finish(open, true, cx),
        }
    }

    fn on_inserted(&self, open: &mut Option<OpenCall>, cx: &mut Context) {
        // Mistake: a message that is sent inside the transaction is no part of it. It does not wait for the commit.
        let sends_now = self.order == SendOrder::BeforeCommit;
        self.call(open, if sends_now { OpenCall::Send } else { OpenCall::Commit }, cx);
    }

    fn on_ended(&self, open: &mut Option<OpenCall>, has_committed: bool, cx: &mut Context) {
        if has_committed && self.order == SendOrder::AfterCommit {
            // Mistake: until the broker has the message, only this process knows that it is due.
            self.call(open, OpenCall::Send, cx);
        } else {
            self.finish(open, has_committed, cx);
        }
    }

    /// Tells the broker what to do with a half message, and answers the customer.
    fn finish(&self, open: &mut Option<OpenCall>, is_done: bool, cx: &mut Context) {
        *open = None;
        if self.order == SendOrder::Transactional {
            self.end_transaction(is_done, false, cx);
        }
        let answer = if is_done { Request::Done } else { Request::Declined };
        cx.send(self.workload.gateway_of(self.transfer), answer(self.transfer));
    }

    /// Asks the database about the transaction, because a restarted producer remembers nothing.
    fn on_check(&self, cx: &mut Context) {
        let marks = self.check_back == CheckBack::Marker;
        let statement = if marks { TransferSql::Mark } else { TransferSql::Select };
        cx.send(DATABASE, statement(self.transfer));
    }

    /// Answers a check-back. The broker does nothing about "unknown", so that answer is left out.
    fn answer_check(&self, row: Option<TransferRow>, cx: &mut Context) {
        // Mistake: a transaction that is still open has no visible row either, and may yet commit.
        if row.is_some() || self.check_back == CheckBack::NoRowMeansRollback {
            self.end_transaction(row == Some(TransferRow::Done), true, cx);
        }
    }

    fn end_transaction(&self, commits: bool, is_from_check: bool, cx: &mut Context) {
        let end = EndTransaction { transfer: self.transfer, commits, is_from_check };
        cx.send(self.broker(), BrokerPacket::End(end));
    }

    fn broker(&self) -> NodeId {
        self.workload.first_other()
    }
}
