//! A local transaction and an outbox: the payer's bank debits her, and writes an event for each payee's bank into a
//! table, in one transaction. A *relay* reads the table, and publishes the events.
//!
//! Sources: D. Pritchett, "BASE: An Acid Alternative", ACM Queue 2008. C. Richardson, "Transactional outbox" and
//! "Polling publisher", microservices.io. O. Dudycz, "How Postgres sequences issues can impact your messaging
//! guarantees", 2022. PostgreSQL's manual, "Sequence Manipulation Functions" and "Transaction ID and Snapshot
//! Information Functions".
//!
//! - `Service`, below: a server of the payer's bank. With two transfers there are two, on the same database.
//! - [`database`]: her account, the outbox, and the relay. The other banks consume events, each of them once.
//!
//! # The protocol
//! An event gets its number from a sequence when its row is inserted, because sequences are not transactional. The row
//! is visible once its transaction has committed. If two transactions overlap, the one with the higher number can
//! commit first, which leaves a temporary gap in the table.
//!
//! # The mistake
//! `relay: by-position`. The relay remembers the highest number that it has published, and asks for greater ones. So
//! does Kafka Connect's JDBC source in its mode `incrementing`, as do many event stores. An event that fills an earlier
//! gap is never published: alice has paid, and bob gets nothing. There are two cures. The relay marks each event as
//! sent. Or it reads no further than the oldest transaction that is still open, which `pg_snapshot_xmin` reports.
//!
//! # What is not modelled
//! PostgreSQL reports the oldest transaction's id, not its events' numbers. Ids and numbers can be in different orders,
//! so a real position must contain both. Events that are sent stay in the table, and the number of a transaction that
//! was rolled back can be reused. The relay runs beside the database. It does not look at the table while there is
//! nothing to read.

pub(crate) mod database;
mod words;

use faultline_arenas::actor::{Actor, Cx, Member, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::{ARENA, CUSTOMERS, LAWS, Nodes, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Account, Law, PaymentId};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Entry, Never, Role};
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::local::LocalBank;
use database::{Database, Relay};

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "outbox",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &WORKLOAD },
    sources: &["outbox/mod.rs", "outbox/database.rs", "local.rs"],
    open: |settings| {
        let workload = Workload::of(settings);
        let relay = match settings.choice_of(&words::RELAY) {
            "by-position" => Relay::ByPosition,
            "up-to-open" => Relay::UpToOpen,
            _ => Relay::Unsent,
        };
        let service = |transfer| Service { workload, transfer };
        let payee = LocalBank::plain;
        let mut nodes = Nodes::new(workload, service, payee);
        let payer = Account { owner: CUSTOMERS[0], balance: workload.funds };
        let database = Database { workload, payer, relay };
        nodes.banks[0] = Member::new(nodes.banks[0].name.clone(), Role::Bank, database);
        nodes.open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "outbox",
    Guarantee::of(
        "Every debit gets its credit, later but only once, when the banks are up.",
        "只要银行可用，每笔扣款最终都会入账，且只入账一次。",
    ),
)
.weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "dual write")])
.workloads(&[shows("relay by-position", Law::MONEY_IS_CONSERVED)
    .with(&["transfers 2"])
    .under(&[Fault::Pause])])];

/// An event's number.
type EventNumber = u8;

/// A server's statement to the database, or the database's reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Statement {
    /// Begins a transaction and inserts the transfer's events.
    Insert(PaymentId),
    /// The reply to `Insert`, with the number of the first event.
    Inserted(EventNumber),
    /// Debits the payer, and commits.
    Debit(PaymentId),
    /// The final reply: whether the transaction has committed.
    Ended(bool),
}

impl Dated for Statement {}

impl Worded for Statement {
    fn words(&self) -> MessageWords {
        match self {
            Statement::Insert(transfer) => says!(
                "BEGIN; INSERT INTO outbox transfer={transfer}",
                "asks {} to insert the event",
                "请 {} 插入事件"
            ),
            Statement::Inserted(number) => says!(
                "INSERTED number={number}",
                "tells {} the event’s number",
                "把事件编号告诉 {}"
            ),
            Statement::Debit(transfer) => says!(
                "UPDATE accounts; COMMIT transfer={transfer}",
                "asks {} to debit alice, and to commit",
                "请 {} 扣 alice 的款并提交"
            ),
            Statement::Ended(true) => {
                says!("COMMIT", "tells {} that it has committed", "告诉 {} 已提交")
            }
            Statement::Ended(false) => {
                says!("ROLLBACK", "tells {} that alice cannot pay", "告诉 {} alice 余额不足")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Statement::Insert(_) => phrase!("insert event", "插入事件"),
            Statement::Inserted(number) => phrase!("event {}", "事件 {}", number),
            Statement::Debit(_) => "COMMIT".into(),
            Statement::Ended(true) => phrase!("committed", "已提交"),
            Statement::Ended(false) => phrase!("rolled back", "已回滚"),
        }
    }
}

/// A stateless server. If an answer is lost, the customer retries, and the database knows what was already done.
#[derive(Clone, Copy, Debug)]
struct Service {
    workload: Workload,
    transfer: PaymentId,
}

impl Actor for Service {
    type Memory = ();
    type Disk = ();
    type Timer = Never;

    fn new_disk(&self) {}

    fn boot(&self, _: &mut Cx<'_, '_, Self>) {}

    fn on_message(
        &self,
        (): &mut (),
        _: NodeId,
        message: &Message,
        cx: &mut Cx<'_, '_, Self>,
    ) -> Rule {
        match (message.get::<Request>(), message.get::<Statement>()) {
            (Some(Request::Transfer(_)), _) => rule!(self.begin(cx)),
            (_, Some(Statement::Inserted(_))) => rule!(self.debit(cx)),
            (_, Some(Statement::Ended(committed))) => rule!(self.answer(*committed, cx)),
            _ => Rule("ignore"),
        }
    }

    fn card(&self, _: &Seen<'_, Self>) -> Card {
        Card::default()
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Worker)
    }
}

impl Service {
    fn begin(&self, cx: &mut Cx<'_, '_, Self>) {
        cx.send(database::NODE, Statement::Insert(self.transfer));
    }

    fn debit(&self, cx: &mut Cx<'_, '_, Self>) {
        cx.send(database::NODE, Statement::Debit(self.transfer));
    }

    fn answer(&self, committed: bool, cx: &mut Cx<'_, '_, Self>) {
        let answer = if committed { Request::Done } else { Request::Declined };
        cx.send(self.workload.gateway_of(self.transfer), answer(self.transfer));
    }
}
