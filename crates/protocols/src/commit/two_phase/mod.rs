//! Two-phase commit.
//!
//! Sources: J. Gray, "Notes on Data Base Operating Systems", 1978. C. Mohan, B. Lindsay, R. Obermarck,
//! "Transaction Management in the R* Distributed Database Management System", ACM TODS 11(4), 1986: the
//! rules follow it. P. Bernstein, V. Hadzilacos, N. Goodman, "Concurrency Control and Recovery in
//! Database Systems", 1987, ch. 7: cooperative termination.
//!
//! - [`coordinator`]: the transfer service. It collects the votes, decides, and announces the decision.
//! - [`subordinate`]: a bank. It votes, and waits for the decision.
//!
//! # The protocol
//! The coordinator sends PREPARE to every bank. A bank that can do its part locks the account, forces a *prepared*
//! record to its log, and votes YES. From then on it is *in doubt*: it may neither commit nor abort by itself. A bank
//! that cannot do its part votes NO, and forgets the transaction. When all have voted YES the coordinator forces a
//! *commit* record. That is the moment of decision. If a bank votes NO, or a vote is late, it aborts. Then it tells the
//! banks, except one that voted NO, waits until each has acknowledged, and forgets.
//!
//! # What is presumed
//! A bank in doubt asks the coordinator. If the coordinator does not know the transaction, it answers with the presumed
//! outcome. Banks need not force or acknowledge the presumed outcome:
//!
//! | `presume` | the coordinator forces | a bank forces | acknowledged | unknown means |
//! | --- | --- | --- | --- | --- |
//! | `nothing` | commit, abort | prepared, commit, abort | both | abort |
//! | `abort` | commit | prepared, commit | commits | abort |
//! | `commit` | collecting, commit, abort | prepared, abort | aborts | commit |
//!
//! The presumption does not cover the customer, so the coordinator also forces *abort* before it declines. The customer
//! may retry, and a coordinator that has forgotten its answer would start the transfer again.
//!
//! With `commit`, a restarted coordinator that finds *collecting* without a decision aborts.
//!
//! # The mistakes
//! - `decision-log: lazy`. The coordinator tells one bank to commit, and crashes before the record is on disk. It
//!   restarts, knows nothing, and tells the other bank to abort.
//! - `refusal-log: lazy`. With presumed abort, the coordinator tells the customer *declined*, crashes, and
//!   has forgotten it. The customer's request comes again, and the money moves.
//! - `prepare-log: lazy`. A bank votes YES, crashes, and has forgotten its promise.
//! - `in-doubt: decide-alone`. A bank has waited for long enough, and aborts. X/Open calls that a heuristic
//!   decision. If the coordinator has decided to commit, the transfer is split.
//! - `audit-reads: plain` or `snapshot`. The banks commit at different moments, and an auditor that reads between them
//!   without locks sees half a transfer. The outcome is atomic, but not isolated.
//!
//! # What no switch cures
//! All banks are prepared, the coordinator is dead, and nobody may decide. `ask-others` helps only if some bank has not
//! voted yet, or has heard the decision. Otherwise the banks ask for ever, and nothing changes. Paxos Commit is the
//! cure.
//!
//! # What is not modelled
//! PREPARE carries the work, whereas R* does the work before PREPARE. There is no tree of coordinators. Every bank
//! writes in a transfer; the read-only transaction is the audit ([`audit`](faultline_arenas::commit::audit)). Logs are never truncated, so
//! a bank can always tell what became of a transaction.

pub(crate) mod coordinator;
mod lock_free_audit;
pub(crate) mod subordinate;
mod wire;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::database::Decision;
use faultline_arenas::commit::{self, ARENA, ISOLATED, Nodes, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::Span;

use coordinator::Coordinator;
use lock_free_audit::LockFreeAuditor;
use subordinate::Subordinate;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "two-phase",
    gloss: words::GLOSS,
    knobs: Knobs { switches: &words::SWITCHES, quantities: &WORKLOAD },
    sources: &[
        "two_phase/coordinator.rs",
        "two_phase/subordinate.rs",
        "two_phase/lock_free_audit.rs",
        "database/account_lock.rs",
        "database/bank.rs",
    ],
    open: |settings| {
        let variant = Variant::of(settings);
        let bank = |customer| Subordinate { variant, customer };
        let coordinator = |_| Coordinator { variant };
        let mut nodes = Nodes::new(variant.workload, coordinator, bank);
        if !settings.is_at(&words::AUDIT_READS, "locking") {
            let takes_snapshots = settings.is_at(&words::AUDIT_READS, "snapshot");
            let auditor = LockFreeAuditor { workload: variant.workload, takes_snapshots };
            nodes.auditor = Member::new("auditor", Role::Gateway, auditor);
        }
        nodes.open(settings, &ISOLATED)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "two-phase",
    Guarantee::of(
        "All banks commit or none, but a dead coordinator can block them.",
        "各银行要么都提交，要么都不提交；但协调者宕机可能造成阻塞。",
    ),
)
.dialect(&commit::dialect::VOTING)
.weaknesses(&[
    weakness(SpotFault::CrashForGood, Machine::Coordinator, "blocking"),
    weakness(SpotFault::Crash(Span::s(40)), Machine::Bank, "unlogged vote"),
])
.workloads(&[shows("refusal-log lazy", commit::laws::DECLINED_MOVES_NOTHING)
    .under(&[Fault::Crash, Fault::Drop, Fault::Delay])
    .of(&["transfers"])])];

/// How long the coordinator waits for votes, and at first for acknowledgements.
const VOTE_TIMEOUT: Span = Span::s(3);
/// How long a bank in doubt waits before it first asks.
const DOUBT_TIMEOUT: Span = Span::s(5);

/// The variant of two-phase commit that the settings select.
#[derive(Clone, Copy, Debug)]
struct Variant {
    workload: Workload,
    presume: Presume,
    forces_decision: bool,
    /// Whether the coordinator syncs an abort before it tells the customer, even with presumed abort.
    forces_refusal: bool,
    forces_prepare: bool,
    in_doubt: InDoubt,
}

/// The outcome that the coordinator presumes for a transaction that it does not know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Presume {
    Nothing,
    Abort,
    Commit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InDoubt {
    AskOthers,
    Wait,
    DecideAlone,
}

impl Variant {
    fn of(settings: &Settings) -> Variant {
        Variant {
            workload: Workload::of(settings),
            presume: match settings.choice_of(&words::PRESUME) {
                "nothing" => Presume::Nothing,
                "commit" => Presume::Commit,
                _ => Presume::Abort,
            },
            forces_decision: settings.is_at(&words::DECISION_LOG, "forced"),
            forces_refusal: settings.is_at(&words::REFUSAL_LOG, "forced"),
            forces_prepare: settings.is_at(&words::PREPARE_LOG, "forced"),
            in_doubt: match settings.choice_of(&words::IN_DOUBT) {
                "wait" => InDoubt::Wait,
                "decide-alone" => InDoubt::DecideAlone,
                _ => InDoubt::AskOthers,
            },
        }
    }

    /// Tells whether the coordinator remembers this decision until every bank has acknowledged it.
    fn is_acknowledged(self, decision: Decision) -> bool {
        match self.presume {
            Presume::Nothing => true,
            Presume::Abort => decision == Decision::Commit,
            Presume::Commit => decision == Decision::Abort,
        }
    }
}
