//! A Kafka consumer group with one partition.
//!
//! Sources: the Javadoc of `KafkaConsumer`; librdkafka, `rdkafka_cgrp.c` and `rdkafka_mock_cgrp.c`.
//! - Reading removes nothing. A consumer keeps its position in memory. The broker stores one committed offset for the
//!   group, and a new owner of the partition starts there.
//! - The group rebalances when a member joins, leaves or stops sending heartbeats. The rebalance waits for all other
//!   members: they learn of it from the reply to a heartbeat, and rejoin at their next poll. The range assignor then
//!   gives the partition to the first member by name.
//! - A member that does not poll in time leaves. Its work goes on, its commit is refused, and its next poll rejoins.
//!
//! # Why a record is delivered again
//! Processing a record and committing its offset are separate steps, and the broker sees only the commit.
//! 1. With `commit: after-work`, the consumer processes its whole batch, and only then commits (`finish` in
//!    `consumer.rs`).
//! 2. It drops out of the group before that commit is stored. Either its session expires after a crash, a pause or lost
//!    heartbeats (`on_timer` in `broker.rs`), or the batch outlasts the poll interval (`leave` in `consumer.rs`).
//! 3. The commit is never sent, or comes late and is refused (`store_offset` in `broker.rs`). So the committed offset stays
//!    before the batch.
//! 4. The next owner, which may be the same worker, starts at the committed offset (`send_assignment` in `broker.rs`).
//! 5. The log still has the records, so that owner gets them again, processed or not (`fetch` in `broker.rs`).
//!
//! The comments at those lines begin with "Redelivery". Only the idempotency key prevents a second credit
//! (`Accounts::credit` in `../bank.rs`).
//!
//! # The mistakes
//! - `effect: unkeyed`. A batch that outlasts the poll interval, or whose worker dies, is credited again by the next
//!   owner.
//! - `commit: before-work` and `commit: auto`. The offset passes records that are not done, and a crash loses them.
//!
//! # What is not modelled
//! Replication, transactions, a second partition, static members, and the protocol of KIP-848. The group begins at
//! offset 0. Joining, syncing and fetching the offset are one exchange. A consumer sends three heartbeats per session
//! time-out, and the broker replies only with errors. A request without a reply is repeated at each heartbeat.
//! The group has no leader, so a member that rejoins starts no rebalance. `UNKNOWN_MEMBER_ID` also stands for
//! `ILLEGAL_GENERATION`; a consumer rejoins after either.

mod broker;
mod consumer;
mod wire;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::queue::{self, Errand, KEYED, Nodes, WORKLOAD, Workload, event};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Arena, Entry, Role};
use faultline_kernel::Span;

use broker::KafkaBroker;
use consumer::{CommitMode, KafkaConsumer};
use wire::KafkaMessage;
use words::{BATCH, COMMIT, POLL_INTERVAL, SESSION_TIMEOUT, VERBS};

pub(super) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "kafka",
    gloss: words::GLOSS,
    knobs: Knobs {
        switches: &[COMMIT, KEYED],
        quantities: &[
            BATCH,
            POLL_INTERVAL,
            SESSION_TIMEOUT,
            WORKLOAD[0],
            WORKLOAD[1],
            WORKLOAD[2],
            WORKLOAD[3],
        ],
    },
    sources: &["kafka/consumer.rs", "kafka/broker.rs"],
    open: |settings| {
        let session = settings.time_of(&SESSION_TIMEOUT);
        let commit = match settings.choice_of(&COMMIT) {
            "before-work" => CommitMode::BeforeWork,
            "auto" => CommitMode::Auto,
            _ => CommitMode::AfterWork,
        };
        let broker = KafkaBroker {
            workload: Workload::of(settings),
            session,
            batch: settings.count_of(&BATCH) as usize,
        };
        Nodes {
            queue: Member::new("kafka", Role::Server, broker),
            feed: KafkaConsumer {
                commit,
                session,
                poll_interval: settings.time_of(&POLL_INTERVAL),
            },
            errand: Errand {
                enqueue: |top_ups| Message::new(KafkaMessage::Produce(top_ups.to_vec())),
                is_queued: |message| matches!(message.get(), Some(KafkaMessage::Produced)),
            },
            bank: Some(settings.is_at(&KEYED, "keyed")),
            others: Vec::new(),
        }
        .open(settings)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "kafka",
    Guarantee::of(
        "No record is lost. A batch may run twice, but its keys credit it once.",
        "消息不会丢；一批消息可能重复处理，但幂等键保证只入账一次。",
    ),
)
.weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "non-idempotent consumer")])
.workloads(&[shows("commit auto", Law::NO_TOP_UP_IS_LOST)
    .with(&["work 3s"])
    .under(&[Fault::Crash])
    .of(&["worker-a"])])];

/// The queue arena, with the events of a consumer group.
static ARENA: Arena = Arena {
    verbs: &[
        &event::SUBMITS,
        &event::QUEUES,
        &event::TAKES,
        &event::CREDITS,
        &event::RECOGNISES,
        &event::FINISHES,
        VERBS[0],
        VERBS[1],
        VERBS[2],
        VERBS[3],
        VERBS[4],
    ],
    ..queue::ARENA
};
