//! “Paxos” as many articles have it: propose, accept, done.
//!
//! A replica proposes the customer's deposit to all others, and each accepts what it is told. Nobody promises
//! anything, and one who has accepted is enough. Two customers ask two replicas, and the ledgers differ.
//!
//! This is the smallest protocol of the arena, and shows what the others are for.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::one_entry::Ledger;
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::{ARENA, NEAR, QUANTITIES, Workload, event, items, open};
use faultline_arenas::card::{Card, Machine, Slip, Stamp};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Entry, Glance, Never};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, rule};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "propose-accept",
    gloss: Text::new(
        "A replica proposes a deposit, and the others accept it. Without promises and a quorum, two proposers \
         get two results.",
        "一个副本提议一笔存款，其他副本照单接受。没有承诺，也没有多数派，两个提议者就得到两个结果。",
    ),
    knobs: Knobs { switches: &[], quantities: &QUANTITIES },
    sources: &["propose_accept.rs", "one_entry.rs"],
    open: |settings| open(settings, NEAR, || Replica(Workload::of(settings))),
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "propose-accept",
    Guarantee::none("replicas can disagree without any fault.", "即使没有故障，副本也可能不一致。"),
)
.weaknesses(&[
    weakness(SpotFault::SecondRequest, Machine::Shop, "no promise phase"),
    weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "no promise phase"),
])];

#[derive(Clone, Copy, Debug)]
struct Replica(Workload);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Packet {
    Propose { client: NodeId, deposit: PaymentId },
    Accepted { client: NodeId, deposit: PaymentId },
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        match self {
            Packet::Propose { deposit, .. } => {
                says!("Propose deposit={deposit}", "proposes a deposit to {}", "向 {} 提议一笔存款")
            }
            Packet::Accepted { deposit, .. } => {
                says!(
                    "Accepted deposit={deposit}",
                    "tells {} that it has accepted",
                    "告诉 {} 已接受"
                )
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Packet::Propose { deposit, .. } => items::plus(Request::Deposit(*deposit).short()),
            Packet::Accepted { .. } => items::ACCEPTED.into(),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Replica>;

impl Actor for Replica {
    type Memory = ();
    type Disk = Ledger;
    type Timer = Never;

    fn new_disk(&self) -> Ledger {
        Ledger::default()
    }

    fn boot(&self, _: &mut Context) {}

    fn on_message(&self, (): &mut (), from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match (message.get(), message.get()) {
            (Some(Request::Deposit(deposit)), _) => rule!(self.propose(from, *deposit, cx)),
            (Some(Request::Balance(read)), _) => rule!(self.read(from, *read, cx)),
            (_, Some(Packet::Propose { client, deposit })) => {
                rule!(self.on_propose(from, *client, *deposit, cx))
            }
            (_, Some(Packet::Accepted { client, deposit })) => {
                rule!(self.on_accepted(*client, *deposit, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], [node.disk.row()])
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let accepted = node.disk.0.map(|deposit| {
            let value = items::entry(Some(Request::Deposit(deposit)));
            Slip::new(items::ACCEPTED, value, Stamp::Done).about(deposit).into()
        });
        Card::of([], accepted)
    }
}

impl Replica {
    /// Accepts a customer's deposit, and proposes it to all other replicas.
    fn propose(&self, client: NodeId, deposit: PaymentId, cx: &mut Context) {
        self.accept(deposit, cx);
        for other in self.0.others(cx.me()) {
            cx.send(other, Packet::Propose { client, deposit });
        }
    }

    fn on_propose(&self, from: NodeId, client: NodeId, deposit: PaymentId, cx: &mut Context) {
        self.accept(deposit, cx);
        cx.send(from, Packet::Accepted { client, deposit });
    }

    fn accept(&self, deposit: PaymentId, cx: &mut Context) {
        // Mistake: no promise is checked, so any proposal overwrites the ledger, even a confirmed deposit.
        cx.write(|ledger| *ledger = Ledger(Some(deposit)));
        cx.sync();
        cx.happens(event::CREDITS.of([deposit.into()]));
    }

    /// Confirms the deposit as soon as one other replica has accepted it, without counting a majority.
    fn on_accepted(&self, client: NodeId, deposit: PaymentId, cx: &mut Context) {
        Ledger(Some(deposit)).answer(client, deposit, cx);
    }

    fn read(&self, client: NodeId, read: u8, cx: &mut Context) {
        // Mistake: it asks no other replica, so a replica that missed the deposit answers with an old balance.
        cx.disk().read(client, read, cx);
    }
}
