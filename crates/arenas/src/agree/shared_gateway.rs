//! The first gateway, which may have many deposits. It treats each as a [`Gateway`] treats its only one.

use std::hash::{Hash, Hasher};

use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};

use super::wire::{Answer, ERRAND};
use super::{AMOUNT, FIRST_REPLICA, letter};
use crate::Glance;
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::Card;
use crate::gateway::{AskAgain, Gateway, Host, MOST_ASKS, Submit};
use crate::ledger::{PaymentId, Score, Settlement};
use crate::wording::{MessageWords, Phrase, Worded};

pub(super) struct SharedGateway {
    /// The deposits of the workload. Never empty.
    planned: Vec<Gateway>,
    first_further: PaymentId,
}

/// The command for a deposit beyond the workload, with the replica that is asked first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SubmitAt(pub(super) NodeId);

/// A value for each deposit: the planned ones, then the further ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Each<T>(Vec<T>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Deposits {
    settlements: Each<Settlement>,
    /// The replica that each further deposit goes to first.
    routes: Vec<NodeId>,
}

/// The number of requests sent so far for each open deposit.
type Asked = Each<Option<u8>>;
type Context<'a, 'w> = Cx<'a, 'w, SharedGateway>;

impl Dated for SubmitAt {}
impl Dated for Deposits {}

impl Worded for SubmitAt {
    fn words(&self) -> MessageWords {
        format!("submit deposit at replica-{}", letter(self.0.0 - FIRST_REPLICA)).into()
    }

    fn short(&self) -> Phrase {
        phrase!("a deposit", "一笔存款")
    }
}

/// Hashes a single deposit as a [`Gateway`] does, so that the fingerprints in scripts stay valid.
impl<T: Hash> Hash for Each<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match &self.0[..] {
            [only] => only.hash(hasher),
            all => all.hash(hasher),
        }
    }
}

impl Hash for Deposits {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.settlements.hash(hasher);
        self.routes.iter().for_each(|route| route.hash(hasher));
    }
}

impl Actor for SharedGateway {
    type Memory = Asked;
    type Disk = Deposits;
    type Timer = AskAgain;

    fn new_disk(&self) -> Deposits {
        let settlements = Each(vec![Settlement::NotSubmitted; self.planned.len()]);
        Deposits { settlements, routes: Vec::new() }
    }

    fn boot(&self, cx: &mut Context) -> Asked {
        let disk = cx.disk().clone();
        let all = disk.settlements.0.iter().enumerate();
        Each(
            all.map(|(nth, settlement)| self.gateway(nth, &disk).resume(*settlement, cx)).collect(),
        )
    }

    fn on_message(
        &self,
        asked: &mut Asked,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let added = message.get().map(|SubmitAt(replica)| self.add(asked, *replica, cx));
        let submit = added.map(|deposit| Message::new(Submit(ERRAND.noun, deposit)));
        let message = submit.as_ref().unwrap_or(message);
        let deposit = match (message.get(), message.get()) {
            (Some(Submit(_, deposit)), _)
            | (_, Some(Answer::Credited { deposit, .. } | Answer::Declined { deposit })) => {
                *deposit
            }
            _ => return Rule("ignore"),
        };
        let nth = self.index(deposit);
        self.gateway(nth, cx.disk()).receive(self, &mut asked.0[nth], message, cx)
    }

    fn on_timer(&self, asked: &mut Asked, timer: AskAgain, cx: &mut Context) -> Rule {
        let nth = self.index(timer.0);
        let gateway = self.gateway(nth, cx.disk());
        rule!(gateway.on_ask_again(self, &mut asked.0[nth], cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let mut all = Glance::of([], []);
        for (nth, settlement) in node.disk.settlements.0.iter().enumerate() {
            let asked = node.memory.and_then(|asked| asked.0[nth]);
            let one = self.gateway(nth, node.disk).glance_at(asked, MOST_ASKS, *settlement);
            all.memory.extend(one.memory);
            all.disk.extend(one.disk);
        }
        all
    }

    /// Shows the oldest deposit that is open, or else the latest.
    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let all = &node.disk.settlements.0;
        let open = all.iter().position(|settlement| *settlement == Settlement::Open);
        let latest = all.iter().rposition(|settlement| *settlement != Settlement::NotSubmitted);
        let nth = open.or(latest).unwrap_or(0);
        self.gateway(nth, node.disk).card_at(all[nth])
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for (nth, settlement) in node.disk.settlements.0.iter().enumerate() {
            score.books.payment(self.deposit(nth), AMOUNT).settlement = *settlement;
        }
    }
}

impl Host for SharedGateway {
    fn settle(&self, deposit: PaymentId, settlement: Settlement, cx: &mut Context) {
        cx.write(|disk| disk.settlements.0[self.index(deposit)] = settlement);
        cx.sync();
    }
}

impl SharedGateway {
    pub(super) fn new(planned: Vec<Gateway>, first_further: PaymentId) -> SharedGateway {
        SharedGateway { planned, first_further }
    }

    /// Numbers a further deposit. The write is not forced here: the submission that follows forces it.
    fn add(&self, asked: &mut Asked, replica: NodeId, cx: &mut Context) -> PaymentId {
        asked.0.push(None);
        cx.write(|disk| {
            disk.settlements.0.push(Settlement::NotSubmitted);
            disk.routes.push(replica);
        });
        self.deposit(asked.0.len() - 1)
    }

    fn deposit(&self, nth: usize) -> PaymentId {
        match self.planned.get(nth) {
            Some(gateway) => gateway.payment,
            None => PaymentId(self.first_further.0 + (nth - self.planned.len()) as u32),
        }
    }

    fn index(&self, deposit: PaymentId) -> usize {
        let further = deposit.0.checked_sub(self.first_further.0);
        let further = further.map(|nth| self.planned.len() + nth as usize);
        let found = further.or_else(|| self.planned.iter().position(|it| it.payment == deposit));
        found.expect("replicas answer the gateway that has asked")
    }

    /// Returns the [`Gateway`] that handles the `nth` deposit.
    fn gateway(&self, nth: usize, disk: &Deposits) -> Gateway {
        let Some(further) = nth.checked_sub(self.planned.len()) else {
            return self.planned[nth].clone();
        };
        let mut gateway = Gateway { payment: self.deposit(nth), ..self.planned[0].clone() };
        let first = gateway.asks.iter().position(|replica| *replica == disk.routes[further]);
        gateway.asks.rotate_left(first.unwrap_or(0));
        gateway
    }
}
