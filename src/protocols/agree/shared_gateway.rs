//! A gateway that has several deposits. It treats each as a [`Gateway`] treats its only one.

use super::call::DEPOSIT;
use super::wire::{Answer, Request};
use super::{AMOUNT, PHONE, event};
use crate::kernel::{Dated, NodeId, Rule};
use crate::ledger::{PaymentId, Score, Settlement};
use crate::protocols::Glance;
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::Card;
use crate::protocols::gateway::{AskAgain, Gateway, MOST_ASKS, Submit};
use crate::rule;

/// The card shows so many of the latest deposits.
const MOST_SLIPS: usize = 3;

/// The gateways that this node stands for. Memory and disk have an element for each.
pub(super) struct SharedGateway(pub(super) Vec<Gateway>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Settlements(Vec<Settlement>);

impl Dated for Settlements {}

/// The number of requests for each deposit that is open.
type Asked = Vec<Option<u8>>;
type Context<'a, 'w> = Cx<'a, 'w, SharedGateway>;

impl Actor for SharedGateway {
    type Memory = Asked;
    type Disk = Settlements;
    type Timer = AskAgain;

    fn new_disk(&self) -> Settlements {
        Settlements(vec![Settlement::NotSubmitted; self.0.len()])
    }

    fn boot(&self, cx: &mut Context) -> Asked {
        let mut asked = vec![None; self.0.len()];
        for (nth, gateway) in self.0.iter().enumerate() {
            if cx.disk().0[nth] == Settlement::Open {
                cx.set_timer(AskAgain(gateway.payment), gateway.patience);
                asked[nth] = Some(0);
            }
        }
        asked
    }

    fn on_message(
        &self,
        asked: &mut Asked,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get(), message.get()) {
            (Some(Submit(_, deposit)), _) => rule!(self.take_deposit(asked, *deposit, cx)),
            (
                _,
                Some(answer @ (Answer::Credited { deposit, .. } | Answer::Declined { deposit })),
            ) => {
                rule!(self.tell_customer(asked, *deposit, *answer, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, asked: &mut Asked, timer: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.ask_next_replica(asked, timer.0, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let mut all = Glance::of([], []);
        for (nth, gateway) in self.0.iter().enumerate() {
            let asked = node.memory.and_then(|asked| asked[nth]);
            let one = gateway.glance_at(asked, MOST_ASKS, node.disk.0[nth]);
            all.memory.extend(one.memory);
            all.disk.extend(one.disk);
        }
        all
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let deposits = self.0.iter().zip(&node.disk.0);
        let mut slips: Vec<_> =
            deposits.flat_map(|(gateway, settlement)| gateway.card_at(*settlement).disk).collect();
        Card::of([], slips.split_off(slips.len().saturating_sub(MOST_SLIPS)))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for (gateway, settlement) in self.0.iter().zip(&node.disk.0) {
            score.books.payment(gateway.payment, AMOUNT).settlement = *settlement;
        }
    }
}

impl SharedGateway {
    /// Writes down what the customer wants, and asks for it.
    fn take_deposit(&self, asked: &mut Asked, deposit: PaymentId, cx: &mut Context) {
        self.settle(deposit, Settlement::Open, cx);
        cx.happens(event::SUBMITS.of([deposit.into()]));
        cx.happens(DEPOSIT.asked(deposit, vec![AMOUNT.0]));
        self.ask_next_replica(asked, deposit, cx);
    }

    /// Asks the next replica, or gives up.
    fn ask_next_replica(&self, asked: &mut Asked, deposit: PaymentId, cx: &mut Context) {
        let nth = self.index(deposit);
        let (gateway, times) = (&self.0[nth], asked[nth].take().unwrap_or(0));
        if times == MOST_ASKS {
            self.settle(deposit, Settlement::GivenUp, cx);
            return cx.happens(event::GIVES_UP.of([deposit.into()]));
        }
        asked[nth] = Some(times + 1);
        let next = gateway.asks[usize::from(times) % gateway.asks.len()];
        cx.send(next, Request::Deposit(deposit));
        cx.set_timer(AskAgain(deposit), gateway.patience);
        cx.happens(event::ASKS.of([deposit.into(), next.into()]));
    }

    /// Passes the answer on to the customer, once.
    fn tell_customer(
        &self,
        asked: &mut Asked,
        deposit: PaymentId,
        answer: Answer,
        cx: &mut Context,
    ) {
        if asked[self.index(deposit)].take().is_some() {
            let is_done = matches!(answer, Answer::Credited { .. });
            let settlement = if is_done { Settlement::Acknowledged } else { Settlement::Declined };
            cx.cancel_timer(AskAgain(deposit));
            self.settle(deposit, settlement, cx);
            cx.happens(event::ACKNOWLEDGES.of([deposit.into()]));
            cx.happens(DEPOSIT.ended(deposit, is_done));
            cx.send(PHONE, answer);
        }
    }

    fn settle(&self, deposit: PaymentId, settlement: Settlement, cx: &mut Context) {
        cx.write(|disk| disk.0[self.index(deposit)] = settlement);
        cx.sync();
    }

    fn index(&self, deposit: PaymentId) -> usize {
        let found = self.0.iter().position(|gateway| gateway.payment == deposit);
        found.expect("replicas answer the gateway that has asked")
    }
}
