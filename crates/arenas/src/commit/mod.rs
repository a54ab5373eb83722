//! The Commit arena: one atomic transfer across several banks.
//!
//! A customer wants 100.00 moved from alice at one bank to bob at another. The **gateway** asks the **transfer
//! service** until it has an answer. The service and the **banks** run the protocol. An **auditor** reads the balances
//! of all banks and adds them up.
//!
//! With more than two banks, alice pays 100.00 to a customer of each other bank, in one transfer. She may make a
//! second, concurrent transfer of the same amount. It has its own gateway and, in most protocols, its own transfer
//! service, and it competes with the first transfer at the banks. [`Payers`] has other pairs of transfers.
//!
//! # What is not modelled
//! Each bank has one customer, so every bank has a part in every transfer. Which way the money goes then matters only
//! where rows are locked one after the other, as in Percolator. The other protocols have no setting for it.

pub mod audit;
pub mod call;
pub mod database;
pub mod dialect;
pub mod event;
pub mod items;
pub mod laws;
pub(super) mod playground;
pub mod python;
mod trials;
pub mod wire;
pub mod words;

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use crate::actor::{Actor, Member, Message, System};
use crate::gateway::{Gateway, Submit};
use crate::ledger::{Account, Booked, Booking, Cents, Law, Payment, PaymentId, Score, Settlement};
use crate::settings::Settings;
use crate::simulation::Simulation;
use crate::{Arena, Outcome, Role};
use audit::Auditor;
pub use laws::{ALL_LAWS, ISOLATED, LAWS};
pub use python::{program_situation, series};
pub use words::WORKLOAD;

/// The arena `commit`, for the [`Entry`](crate::Entry) of a commit protocol.
pub static ARENA: Arena = Arena {
    id: "commit",
    title: Text::new("Commit: one transfer, several banks", "提交：一笔转账，多家银行"),
    laws: &ALL_LAWS,
    verbs: event::VERBS,
    payment: Text::new("Transfer {id}", "转账 #{id}"),
    account: Text::new("{owner}", "{owner}"),
    bars: Text::new(
        "A bar shows that a bank is in doubt: it has promised to commit, and does not know the decision.",
        "横条表示银行处于未决状态（in-doubt）：它已承诺提交，但还不知道最终决定。",
    ),
    outcome,
    trials: &trials::TRIALS,
    sources: &["../gateway.rs", "audit.rs"],
};

/// The outcome of a transfer that is pending when its customer gives up. The books do not tell what blocks it.
pub const BLOCKED: Text = Text::new("blocked", "阻塞");

/// Describes the transfer's current outcome.
fn outcome(transfer: &Payment) -> Outcome {
    let done = transfer.times();
    let pending = transfer.booked(Booked::Pending).next().is_some();
    let unheard = transfer.settlement == Settlement::GivenUp;
    let is_declined = transfer.settlement == Settlement::Declined;
    let has_failed = transfer.settlement == Settlement::Failed;
    let is_refused = transfer.booked(Booked::Refused).next().is_some();
    let net: i64 = transfer.booked(Booked::Done).map(|booking| booking.amount.0).sum();
    let (text, is_bad) = match done {
        0 if has_failed => (Text::new("failed, and refunded", "失败，已退款"), false),
        1 if has_failed && pending && net < 0 => {
            (Text::new("failed, refund owed", "失败，欠款待退"), false)
        }
        1 if has_failed && pending => {
            (Text::new("stuck in its rollback", "回滚失败，卡住了"), true)
        }
        0 if pending && unheard => (BLOCKED, true),
        0 if pending && is_declined => {
            (Text::new("aborted, but a bank still waits", "已回滚，但仍有银行在等待"), false)
        }
        0 if !pending && (is_declined || is_refused) => (Text::new("aborted", "已回滚"), false),
        0 if pending || transfer.settlement == Settlement::Open => {
            (Text::new("under way", "进行中"), false)
        }
        0 => (Text::new("not done", "未执行"), false),
        2 if net < 0 => (Text::new("debited twice", "扣款两次"), true),
        3.. if net < 0 => (Text::new("debited {times} times", "扣款 {times} 次"), true),
        2 if net > 0 => (Text::new("credited twice", "入账两次"), true),
        3.. if net > 0 => (Text::new("credited {times} times", "入账 {times} 次"), true),
        2 => (Text::new("done twice", "执行了两次"), true),
        3.. => (Text::new("done {times} times", "执行了 {times} 次"), true),
        1 if laws::is_whole(transfer) => (Text::new("done", "已完成"), false),
        1 if pending && !unheard => (Text::new("half done so far", "暂时只执行了一半"), false),
        1 => (Text::new("half done", "只执行了一半"), true),
    };
    Outcome { text, is_bad }
}

/// The first transfer, which scripts call transfer 7.
pub const TRANSFER: PaymentId = PaymentId(7);
/// The id of the second transfer.
pub const SECOND: PaymentId = PaymentId(8);
pub const AMOUNT: Cents = Cents::whole(100);

/// The customers of the banks. Alice pays, the others are paid.
pub const CUSTOMERS: [&str; 7] = ["alice", "bob", "carol", "dave", "erin", "frank", "grace"];
pub const BANKS: [&str; 7] = ["north", "south", "east", "west", "centre", "coast", "hills"];

const GATEWAY: NodeId = NodeId(0);
/// The node of the service that handles the first transfer.
pub const SERVICE: NodeId = NodeId(1);
pub const FIRST_BANK: u8 = 2;

/// Returns the next time-out of an exponential back-off, and counts the attempt in `tries`.
///
/// The time-out doubles up to the fifth attempt. After that, both the time-out and the count stay constant, so a search
/// sees that a run without progress repeats its states.
pub fn back_off(first: Span, tries: &mut u8) -> Span {
    let wait = Span::us(first.as_us() << *tries);
    *tries = (*tries + 1).min(4);
    wait
}

/// Reports that a node has yet to finish a transfer, so that its money counts as in transit.
pub fn under_way(transfer: PaymentId, at: NodeId, score: &mut Score) {
    let rest = Booking { at, amount: Cents(0), state: Booked::Pending };
    score.books.payment(transfer, AMOUNT).bookings.push(rest);
}

/// The payers and payees of the two transfers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Payers {
    /// Alice pays everybody else, in both transfers.
    Alice,
    /// Alice pays everybody else in the first transfer, and bob pays everybody else in the second.
    EachOther,
    /// Alice pays carol, and in the second transfer bob pays dave. Alice and bob share a limit: either may be
    /// overdrawn, but not both together.
    SharedLimit,
}

/// The workload's settings.
#[derive(Clone, Copy, Debug)]
pub struct Workload {
    /// The number of banks, each with one account.
    pub banks: u8,
    pub transfers: u8,
    /// The number of transfer services.
    pub services: u8,
    pub patience: Span,
    /// The opening balance of alice, and also of bob if they pay each other.
    pub funds: Cents,
    /// The payers and payees of the transfers.
    pub payers: Payers,
}

impl Workload {
    /// Reads the workload from settings that include [`WORKLOAD`].
    pub fn of(settings: &Settings) -> Workload {
        let payers = match settings.choice_of(&words::PAYERS) {
            "each-other" => Payers::EachOther,
            "shared-limit" => Payers::SharedLimit,
            _ => Payers::Alice,
        };
        let banks = settings.count_of(&words::BANKS) as u8;
        Workload {
            banks: if payers == Payers::SharedLimit { 4 } else { banks },
            transfers: settings.count_of(&words::TRANSFERS) as u8,
            services: settings.count_of(&words::TRANSFERS) as u8,
            patience: settings.time_of(&words::ASK_AGAIN),
            funds: Cents::whole(settings.count_of(&words::FUNDS) as i64),
            payers,
        }
    }

    /// Lists the banks' nodes, beginning with alice's.
    pub fn banks(self) -> impl Iterator<Item = NodeId> + Clone {
        (FIRST_BANK..FIRST_BANK + self.banks).map(NodeId)
    }

    /// Lists the one or two transfers, beginning with [`TRANSFER`].
    pub fn transfers(self) -> impl Iterator<Item = PaymentId> {
        [TRANSFER, SECOND].into_iter().take(self.transfers.into())
    }

    /// Returns the gateway that answers the transfer's customer.
    pub fn gateway_of(self, transfer: PaymentId) -> NodeId {
        if transfer == SECOND { NodeId(FIRST_BANK + self.banks) } else { GATEWAY }
    }

    /// Makes the gateway that sends a transfer's request to the nodes in `asks`.
    fn gateway(self, transfer: PaymentId, asks: Vec<NodeId>) -> Gateway {
        let parts = self.banks().map(|bank| self.part(transfer, bank).0).collect();
        Gateway {
            payment: transfer,
            amount: AMOUNT,
            asks,
            patience: self.patience,
            errand: &wire::ERRAND,
            call: Some((&call::TRANSFER, parts)),
            tells: None,
        }
    }

    /// Returns the service that runs the transfer.
    pub fn service_of(self, transfer: PaymentId) -> NodeId {
        let has_its_own = transfer == SECOND && self.services > 1;
        if has_its_own { NodeId(FIRST_BANK + self.banks + 1) } else { SERVICE }
    }

    /// Returns the id of the first node in [`Nodes::others`].
    pub fn first_other(self) -> NodeId {
        NodeId(FIRST_BANK + self.banks + self.transfers + self.services - 2)
    }

    /// Returns the payer's bank.
    pub fn payer(self, transfer: PaymentId) -> NodeId {
        let is_bob = self.payers != Payers::Alice && transfer == SECOND;
        NodeId(FIRST_BANK + u8::from(is_bob))
    }

    /// Tells whether the balance at `bank` counts towards what the payer can spend.
    pub fn spends_from(self, transfer: PaymentId, bank: NodeId) -> bool {
        bank == self.payer(transfer) || self.shares_limit(bank)
    }

    pub fn shares_limit(self, bank: NodeId) -> bool {
        self.payers == Payers::SharedLimit && bank.0 < FIRST_BANK + 2
    }

    /// Returns the amount that the transfer adds to the account at `bank`. It is negative for the payer.
    pub fn part(self, transfer: PaymentId, bank: NodeId) -> Cents {
        let payer = self.payer(transfer);
        let has_one_payee = self.payers == Payers::SharedLimit;
        let payees = if has_one_payee { 1 } else { self.banks - 1 };
        match bank {
            _ if bank == payer => Cents(-AMOUNT.0 * i64::from(payees)),
            _ if has_one_payee && bank.0 != payer.0 + 2 => Cents(0),
            _ => AMOUNT,
        }
    }
}

/// The nodes of a run, except the gateways. A protocol can override the defaults that [`Nodes::new`] sets.
pub struct Nodes {
    /// The settings that the nodes were made for.
    pub workload: Workload,
    /// The transfer services: one for each transfer, or one for all.
    pub services: Vec<Member>,
    /// One bank for each account, in the order of [`Workload::banks()`].
    pub banks: Vec<Member>,
    /// Further nodes of the protocol, such as acceptors. There are none by default.
    pub others: Vec<Member>,
    /// The node that reads all balances when a script asks for an audit.
    pub auditor: Member,
    /// The nodes that each transfer's gateway sends its request to. The gateway tries the next one after each time-out.
    pub asks: Vec<Vec<NodeId>>,
    /// The delivery order between the protocol's nodes. If each request has its own connection, messages can overtake
    /// each other.
    pub delivery: Delivery,
}

impl Nodes {
    /// Makes a `service` for each transfer and a `bank` for each account.
    pub fn new<S: Actor, B: Actor>(
        workload: Workload,
        service: impl Fn(PaymentId) -> S,
        bank: impl Fn(Account) -> B,
    ) -> Nodes {
        let banks = CUSTOMERS.into_iter().zip(BANKS).take(workload.banks.into());
        let member = |(owner, name)| {
            let pays = owner == CUSTOMERS[0]
                || owner == CUSTOMERS[1] && workload.payers == Payers::EachOther;
            let balance = if pays { workload.funds } else { Cents(0) };
            Member::new(format!("bank-{name}"), Role::Bank, bank(Account { owner, balance }))
        };
        let service =
            |transfer| Member::new(named("transfers", transfer), Role::Server, service(transfer));
        Nodes {
            workload,
            services: workload.transfers().take(workload.services.into()).map(service).collect(),
            banks: banks.map(member).collect(),
            others: Vec::new(),
            auditor: Member::new("auditor", Role::Gateway, Auditor { workload }),
            asks: workload.transfers().map(|it| vec![workload.service_of(it)]).collect(),
            delivery: Delivery::Fifo,
        }
    }

    /// Builds a simulation of these nodes and their gateways, judged by `laws`.
    pub fn open(mut self, settings: &Settings, laws: &'static [Law]) -> Simulation {
        let workload = self.workload;
        let gateway = |(transfer, asks)| {
            let gateway = workload.gateway(transfer, asks);
            Member::new(named("gateway", transfer), Role::Gateway, gateway)
        };
        let mut members: Vec<Member> = workload.transfers().zip(self.asks).map(gateway).collect();
        let of_the_second = [members.split_off(1), self.services.split_off(1)].concat();
        members.extend([self.services, self.banks, of_the_second, self.others].concat());
        let auditor = NodeId(members.len() as u8);
        members.push(self.auditor);
        let submit = |transfer| {
            (workload.gateway_of(transfer), Message::new(Submit(wire::ERRAND.noun, transfer)))
        };
        let mut commands: Vec<_> = workload.transfers().map(submit).collect();
        commands.insert(1, (auditor, Message::new(audit::Begin)));
        let mut system = System::new(settings, laws, members, commands, |from, to| {
            link(from, to, self.delivery)
        });
        system.dialect = &dialect::DIALECT;
        Simulation::new(system.repeating())
    }
}

/// Returns the link between two nodes. `delivery` applies between the protocol's own nodes.
fn link(from: &Member, to: &Member, delivery: Delivery) -> Link {
    let near = (Span::ms(1), Span::ms(4));
    match (from.role, to.role) {
        (Role::Gateway, Role::Server | Role::Acceptor)
        | (Role::Server | Role::Acceptor, Role::Gateway) => {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(5), Span::ms(20)) }
        }
        (Role::Gateway, _) | (_, Role::Gateway) => Link { delivery: Delivery::Fifo, latency: near },
        _ => Link { delivery, latency: near },
    }
}

/// Returns a node's name, with the suffix `-b` for the second transfer.
fn named(node: &str, transfer: PaymentId) -> String {
    if transfer == SECOND { format!("{node}-b") } else { node.into() }
}
