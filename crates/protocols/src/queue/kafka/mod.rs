//! A Kafka consumer group with one partition.
//!
//! Sources: the Javadoc of `KafkaConsumer`; librdkafka, `rdkafka_cgrp.c` and `rdkafka_mock_cgrp.c`.
//! - Reading removes nothing. A consumer's position is in its memory; the group stores one offset, where a new owner starts.
//! - The partition is dealt again when a member joins, leaves or falls silent. That waits for all other members, which
//!   hear of it by their heartbeat, and join at their next poll. The range assignor gives it to the first by name.
//! - A member that does not poll in time leaves. Its work goes on, its commit is refused, and its next poll joins again.
//!
//! # The mistakes
//! - `effect: unkeyed`. A batch that outlasts the poll interval, or whose worker dies, is credited again by the next owner.
//! - `commit: before-work` and `commit: auto`. The offset passes records that are not done, and a crash loses them.
//!
//! # What is not modelled
//! Replication, transactions, a second partition, static members, and the protocol of KIP-848. The group begins at
//! offset 0. Joining, syncing and fetching the offset are one exchange. Heartbeats come three times in a session, and
//! only their errors are answered. A request without a reply is repeated at each heartbeat.

mod broker;
mod consumer;
mod wire;
mod words;

use faultline_kernel::Span;

use super::{Errand, KEYED, Nodes, WORKLOAD, Workload, event};
use crate::actor::{Member, Message};
use crate::card::Machine;
use crate::descriptor::{Descriptor, Guarantee, shows};
use crate::fault::Fault;
use crate::ledger::Law;
use crate::settings::Knobs;
use crate::weakness::{Remedy, SpotFault, weakness};
use crate::{Arena, Entry, Role};
use broker::KafkaBroker;
use consumer::{CommitMode, KafkaConsumer};
use wire::KafkaMessage;
pub(super) use words::NOTES;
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
.weaknesses(&[weakness(
    SpotFault::Crash(Span::s(1)),
    Machine::Worker,
    &[Remedy::set(&KEYED, "unkeyed", "keyed"), Remedy::adjust(&BATCH, "10", "1")],
)])
.workloads(&[shows("commit auto", Law::NO_TOP_UP_IS_LOST)
    .with(&["work 3s"])
    .under(&[Fault::Crash])
    .of(&["worker-a"])])];

pub(super) const STORIES: &[&str] = &[include_str!("kafka.story")];

/// The arena, with the events of a group.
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
    ..super::ARENA
};
