//! Raft: a leader orders the deposits, and the others copy its log.
//!
//! Source: D. Ongaro, J. Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)",
//! 2014; "the thesis" is D. Ongaro, "Consensus: Bridging Theory and Practice", 2014. Names are those of figure 2.
//!
//! - [`server`]: the rules for all servers, and what a server keeps.
//! - [`log`]: the persistent state.
//! - `election`: sections 5.2 and 5.4.1, and pre-vote (thesis 9.6).
//! - `replication`: sections 5.3 and 5.4.2.
//! - `clients`: section 8, with the sessions and reads of chapter 6 of the thesis.
//! - `lease`: reads that need no round of heartbeats (thesis 6.4.1).
//! - `membership`: one server is removed at a time (thesis, chapter 4).
//! - `joining`: a server joins, once it has caught up (thesis 4.2.1).
//! - `snapshot`: section 7.
//! - `transfer`: the leader hands over to another server on request (thesis 3.10).
//! - `given`: a run starts from given logs, such as those of figure 7.
//!
//! # When an entry is committed
//! All four steps are in `replication`.
//! 1. The leader writes the entry to its disk and sends it: `append`.
//! 2. A follower whose log matches up to there writes it to its disk, then replies: `on_append_entries`.
//! 3. The leader commits it once a majority has it **and** it is of the leader's current term:
//!    `advance_commit_index`. An entry of an older term is committed only with such an entry after it.
//! 4. Followers learn of the commit from `leader_commit` in a later AppendEntries: `on_append_entries`.
//!
//! A committed entry stays, because no server that lacks it can be elected: `is_up_to_date` in `election`.
//!
//! # The mistakes
//! - `vote: in-memory`. A server that restarts forgets its vote, votes again, and a term has two leaders.
//! - `up-to-date-check: off`. A server that lacks a committed entry becomes the leader, and deletes it elsewhere.
//! - `commit: older-terms-by-count`. Figure 8: an entry of an older term is on a majority, and still overwritten.
//! - `reads: leader-alone`. A leader that was replaced, and does not know it yet, answers with an old balance.
//!   `reads: lease` does the same if its clock is slow.
//! - `membership: before-own-commit`. Two leaders remove different servers, and each has a majority of the rest.
//! - `join: at-once`. A server that nobody can reach belongs to the majority. One crash more, and the ledger stops.
//! - `sessions: off`. The customer asks again, and the deposit is credited twice.
//!   `snapshots: without-sessions` does the same once a server has started from its snapshot.
//!
//! # Where it differs from the source
//! An AppendEntries carries one entry at most. Its reply says how far the logs match, as in the TLA+
//! specification of the thesis, since replies can overtake each other. An entry is applied as soon as it is
//! committed, so there is no `lastApplied`. A server that has never seen a term does not wait for a leader before
//! it starts an election. An InstallSnapshot carries the whole snapshot, and no read waits for its reply. A follower
//! that already has a snapshot's last entry keeps its own log. Any higher term restarts the election timeout, as in
//! etcd; Figure 2 restarts it only for a granted vote or the leader's message. Only with `reads: lease` does a follower
//! ignore candidates while it hears its leader (thesis 4.2.3).
//!
//! # What is not modelled
//! Joint consensus, which changes several members at once (thesis 4.3), and a second removal of a member. A leader that
//! has lost its majority does not step down by itself (CheckQuorum, thesis 6.2).

pub(crate) mod clients;
pub(crate) mod election;
mod given;
pub(crate) mod joining;
pub(crate) mod lease;
pub mod log;
pub(crate) mod membership;
pub(crate) mod replication;
pub mod server;
pub(crate) mod snapshot;
pub(crate) mod transfer;
pub mod wire;
mod words;

use faultline_arenas::Entry;
use faultline_arenas::agree::{ARENA, NEAR, Workload, open_with};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::{Action, Rng, Span, Step};

use membership::Membership;
use server::Server;
use snapshot::Snapshots;

pub static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "raft",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &words::QUANTITIES },
    sources: &[
        "raft/server.rs",
        "raft/election.rs",
        "raft/replication.rs",
        "raft/clients.rs",
        "raft/lease.rs",
        "raft/membership.rs",
        "raft/joining.rs",
        "raft/snapshot.rs",
        "raft/transfer.rs",
        "raft/log.rs",
    ],
    open,
}];

fn open(settings: &Settings) -> Simulation {
    let (workload, options, logs) =
        (Workload::of(settings), Options::of(settings), settings.logs());
    let server = |nth| Server { workload, options, first_disk: given::disk(logs, nth) };
    let administration = transfer::commands(settings).chain(joining::commands(settings));
    let mut world = open_with(settings, NEAR, server, None, administration.collect());
    for (_, node) in workload.replicas().enumerate().filter(|(nth, _)| logs.of(*nth).is_down) {
        // This crash is part of the start, and no fault of the run. It cannot be refused, as the node has just started.
        let _ = world.advance(&Step::now(Action::Crash { node, keep: 0 }), &mut Rng::Least);
    }
    world
}

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "raft",
    Guarantee::of(
        "No confirmed deposit is lost, and reads are current. Progress needs a majority.",
        "已确认的存款不会丢，读到的总是最新值；多数副本可用才能推进。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::Pause(Span::s(1)), Machine::Replica, "stale read"),
    weakness(SpotFault::CrashForGood, Machine::Replica, "no deduplication"),
    weakness(SpotFault::LostMessage, Machine::Replica, "no deduplication"),
])
.by_majority()
.taking_logs(&["pre-vote off", "no-op off"])
.only_costly(&["pre-vote off"])
.workloads(&[
    shows("vote in-memory", Law::ONE_LEADER_A_TERM)
        .with(&["deposits 1"])
        .under(&[Fault::Crash, Fault::Pause]),
    shows("up-to-date-check off", Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES)
        .with(&["deposits 1"])
        .under(&[Fault::Pause, Fault::Pause]),
    shows("reads lease", Law::A_BALANCE_READ_IS_CURRENT)
        .with(&["deposits 1"])
        .under(&[Fault::Pause, Fault::Skew])
        .of(&["replica-a"]),
    shows("snapshots without-sessions", Law::A_DEPOSIT_IS_CREDITED_ONCE)
        .with(&["deposits 1"])
        .under(&[Fault::Crash, Fault::Drop])
        .of(&["replica-a"]),
    // Figure 8 of the paper.
    shows("commit older-terms-by-count", Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES)
        .with(&["deposits 1"])
        .after(
            "at 0s submit deposit 1
                when replica-a appends drop replica-a -> replica-b
                when replica-a appends drop replica-a -> replica-c
                when replica-a appends crash replica-a 1s
                when replica-b leads drop replica-b -> replica-c
                when replica-b leads crash replica-b 1500ms
                at 1620ms cut replica-a -> replica-c
                play until 1621ms",
        )
        .under(&[Fault::Crash])
        .of(&["replica-a"]),
    shows("membership before-own-commit", Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES)
        .with(&["replicas 4"])
        .after(
            "when replica-a leads cut replica-b -> replica-a
                when replica-a leaves-out cut replica-a -> replica-c 900ms
                when replica-a leaves-out cut replica-a -> replica-d 900ms
                at 600ms submit deposit 2
                play until 783ms",
        )
        .under(&[Fault::Cut])
        .of(&["replica-a"]),
    shows("join at-once", Law::EVERY_DEPOSIT_IS_SETTLED)
        .with(&["joins 1", "replicas 4", "deposits 1"])
        .after(
            "at 0s crash replica-d
                at 50ms add replica-d
                play until 360ms",
        )
        .under(&[Fault::Crash])
        .of(&["replica-a", "replica-b", "replica-c"]),
])];

/// The settings of a run: which of Raft's rules the servers keep, and which extensions they use.
#[derive(Clone, Copy, Debug)]
struct Options {
    votes_are_forced: bool,
    pre_votes: bool,
    checks_logs: bool,
    has_given_logs: bool,
    appends_no_op: bool,
    counts_own_term_only: bool,
    reads: Reads,
    membership: Membership,
    /// The number of replicas that begin outside the cluster.
    joins: u8,
    learns_first: bool,
    has_sessions: bool,
    snapshots: Snapshots,
}

/// The check that a leader makes before it answers a read: none, ReadIndex, or its lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reads {
    LeaderAlone,
    Index,
    Lease,
}

impl Options {
    fn of(settings: &Settings) -> Options {
        Options {
            votes_are_forced: settings.is_at(&words::VOTE, "on-disk"),
            pre_votes: settings.is_at(&words::PRE_VOTE, "on"),
            checks_logs: settings.is_at(&words::UP_TO_DATE_CHECK, "on"),
            has_given_logs: !settings.logs().is_empty(),
            appends_no_op: settings.is_at(&words::NO_OP, "on"),
            counts_own_term_only: settings.is_at(&words::COMMIT, "own-term"),
            reads: match settings.choice_of(&words::READS) {
                "leader-alone" => Reads::LeaderAlone,
                "lease" => Reads::Lease,
                _ => Reads::Index,
            },
            membership: match settings.choice_of(&words::MEMBERSHIP) {
                "after-own-commit" => Membership::AfterOwnCommit,
                "before-own-commit" => Membership::BeforeOwnCommit,
                _ => Membership::Fixed,
            },
            joins: settings.count_of(&words::JOINS) as u8,
            learns_first: settings.is_at(&words::JOIN, "caught-up"),
            has_sessions: settings.is_at(&words::SESSIONS, "on"),
            snapshots: match settings.choice_of(&words::SNAPSHOTS) {
                "with-sessions" => Snapshots::WithSessions,
                "without-sessions" => Snapshots::WithoutSessions,
                _ => Snapshots::Off,
            },
        }
    }
}
