//! A gateway that has several deposits. It treats each as a [`Gateway`] treats its only one.

use super::wire::Answer;
use crate::kernel::{Dated, NodeId, Rule};
use crate::ledger::{PaymentId, Score, Settlement};
use crate::protocols::Glance;
use crate::protocols::actor::{Actor, Cx, Message, Seen};
use crate::protocols::card::Card;
use crate::protocols::gateway::{AskAgain, Gateway, Host, MOST_ASKS, Submit};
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
        let gateways = self.0.iter().enumerate();
        gateways.map(|(nth, gateway)| gateway.resume(cx.disk().0[nth], cx)).collect()
    }

    fn on_message(
        &self,
        asked: &mut Asked,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let deposit = match (message.get(), message.get()) {
            (Some(Submit(_, deposit)), _)
            | (_, Some(Answer::Credited { deposit, .. } | Answer::Declined { deposit })) => {
                *deposit
            }
            _ => return Rule("ignore"),
        };
        let nth = self.index(deposit);
        self.0[nth].receive(self, &mut asked[nth], message, cx)
    }

    fn on_timer(&self, asked: &mut Asked, timer: AskAgain, cx: &mut Context) -> Rule {
        let nth = self.index(timer.0);
        let gateway = &self.0[nth];
        rule!(gateway.on_ask_again(self, &mut asked[nth], cx))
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
            score.books.payment(gateway.payment, gateway.amount).settlement = *settlement;
        }
    }
}

impl Host for SharedGateway {
    fn settle(&self, deposit: PaymentId, settlement: Settlement, cx: &mut Context) {
        cx.write(|disk| disk.0[self.index(deposit)] = settlement);
        cx.sync();
    }
}

impl SharedGateway {
    fn index(&self, deposit: PaymentId) -> usize {
        let found = self.0.iter().position(|gateway| gateway.payment == deposit);
        found.expect("replicas answer the gateway that has asked")
    }
}
