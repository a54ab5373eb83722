//! A database and a queue: a service debits alice in its database, and a message makes a consumer credit bob.
//!
//! Sources: RocketMQ 5.3.3, `DefaultMQProducerImpl`, `EndTransactionProcessor`, `TransactionalMessageServiceImpl`,
//! `AbstractSendMessageProcessor` and `BrokerConfig`. DTM, `BranchBarrier.QueryPrepared` in `barrier.go`. Django's
//! manual, "Performing actions after commit".
//!
//! - [`producer`]: the transfer service. It runs the transaction, sends the message, and answers check-backs.
//! - [`database`]: alice's account, and a table with one row for each transfer.
//! - [`broker`]: stores messages, and delivers each until it is consumed.
//! - [`consumer`]: a payee's bank. It keeps the ids of the messages that it has booked.
//!
//! # The protocol
//! RocketMQ's transactional message begins as a *half message*, which the broker stores but does not deliver. The
//! producer then runs its local transaction, and tells the broker to commit or roll back. It tells it only once, and
//! gets no answer. So the broker *checks back* on a half message that is left over, and the producer asks its database.
//!
//! A missing row can belong to a transaction that is still open, or has yet to begin. So the check-back inserts a
//! marker under the transfer's unique key, as DTM does. That waits for an open transaction, and bars a later one.
//!
//! # The mistakes
//! - `send: before-commit`. The message outlives a rollback. With `consumer: looks-for-row` it does not, but a consumer
//!   that is quicker than the commit drops the job.
//! - `send: after-commit`. A crash between the commit and the send loses the message.
//! - `check-back: no-row-means-rollback`. A slow transaction commits after its message was dropped. RocketMQ still
//!   accepts the producer's late commit, so the harm needs that to be lost too, or `immunity: on`.
//!
//! # What no switch cures
//! After its last check the broker moves the half message to a topic that no consumer reads. A person must look at it.
//!
//! # What is not modelled
//! RocketMQ scans every 30 s for half messages older than 6 s; here the first check comes as early as it can, and a
//! restart begins the wait anew. A repeated send renews a half message, where RocketMQ stores a second one. The
//! producer has no time-outs: it repeats an unanswered call when the customer asks again. There is one broker, and one
//! producer in each group.
//!
//! The consumer never reports a failure, and the broker delivers for ever. RocketMQ retries a failing consumer 16 times,
//! and then moves the message to the group's dead-letter topic. The marker waits until the open transaction ends; the
//! listing gives it a time-out, since a real client answers all checks on one thread by default.

mod broker;
mod consumer;
mod database;
mod producer;
mod wire;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ARENA, CUSTOMERS, FIRST_BANK, LAWS, Nodes, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Account, Law};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::{Delivery, NodeId, Span};

use super::local::LocalBank;
use broker::MessageBroker;
use consumer::PayeeConsumer;
use database::PayerDatabase;
use producer::{CheckBack, SendOrder, TransferProducer};

/// The payer's bank.
const DATABASE: NodeId = NodeId(FIRST_BANK);

pub(super) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "message",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &[
        "message/producer.rs",
        "message/broker.rs",
        "message/database.rs",
        "message/consumer.rs",
        "local.rs",
    ],
    open: |settings| {
        let workload = Workload::of(settings);
        let order = match settings.choice_of(&words::SEND) {
            "before-commit" => SendOrder::BeforeCommit,
            "after-commit" => SendOrder::AfterCommit,
            _ => SendOrder::Transactional,
        };
        let check_back = match settings.choice_of(&words::CHECK_BACK) {
            "no-row-means-rollback" => CheckBack::NoRowMeansRollback,
            "no-row-means-unknown" => CheckBack::NoRowMeansUnknown,
            _ => CheckBack::Marker,
        };
        let producer = |transfer| TransferProducer { workload, transfer, order, check_back };
        let consumer = |customer| PayeeConsumer {
            workload,
            bank: LocalBank::plain(customer),
            looks_for_row: settings.is_at(&words::CONSUMER, "looks-for-row"),
        };
        let mut nodes = Nodes::new(workload, producer, consumer);
        let payer = Account { owner: CUSTOMERS[0], balance: workload.funds };
        let database = PayerDatabase { workload, payer };
        nodes.banks[0] = Member::new(nodes.banks[0].name.clone(), Role::Bank, database);
        let broker = MessageBroker {
            workload,
            most_checks: settings.count_of(&words::CHECKS) as u8,
            refuses_late_commit: settings.is_at(&words::IMMUNITY, "on"),
        };
        nodes.others.push(Member::new("broker", Role::Server, broker));
        // A check-back uses another connection than the transaction that it asks about.
        nodes.delivery = Delivery::Unordered;
        nodes.open(settings, &LAWS)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "message",
    Guarantee::of(
        "A debit gets its credit once, if 15 check-backs and 16 consumer retries are enough.",
        "只要 15 次回查和 16 次消费重试够用，每笔扣款都会入账，且只入账一次。",
    ),
)
.weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "dual write")])
.workloads(&[
    shows("send before-commit", Law::MONEY_IS_CONSERVED).with(&["funds 50"]),
    shows("check-back no-row-means-rollback", Law::MONEY_IS_CONSERVED)
        .with(&["immunity on"])
        .under(&[Fault::Delay]),
])
.assuming(&[words::SYNC_FLUSH])];
