//! Two-phase commit as databases run it: XA, or `PREPARE TRANSACTION`.
//!
//! Sources: PostgreSQL's manual, `PREPARE TRANSACTION` and `COMMIT PREPARED`; Citus, `transaction_recovery.c`.
//!
//! A database does not know its coordinator, so unlike a bank of [`two_phase`](super::two_phase) it asks nobody. A
//! prepared transaction keeps its locks through any crash, until some session ends it by name. The coordinator stores a
//! record for each branch in one local transaction, which is the decision. It tells each bank once. Whatever is left
//! over is ended by its recovery job.
//!
//! # The mistakes
//! - `recovery: none`. After a crash or a lost message, an account stays locked although every server is up.
//! - `recovery: ends-all`. The job finds no record of a transaction that still collects its votes, and rolls one branch
//!   back. The coordinator then commits the other.
//!
//! # What is not modelled
//! One message carries `BEGIN`, the `UPDATE` and `PREPARE TRANSACTION`. The job visits all banks at once, and omits
//! its second list where that can change nothing. Citus runs it every 60 s. Nobody ends a branch by hand.
//!
//! A branch waits for its lock until the coordinator gives up, and a decision is on disk at once. The listing needs a
//! `lock_timeout` and a stored abort in their place.

mod bank;
mod coordinator;
mod recovery;
mod wire;

use faultline_arenas::Entry;
use faultline_arenas::assumption::Assumption;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{ARENA, ISOLATED, Nodes, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::settings::{Knobs, Quantity, Range, Switch, choice, mistake};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use bank::ResourceManager;
use coordinator::TransactionManager;
use recovery::RecoveryJob;

pub(super) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "xa",
    gloss: Text::new(
        "A database keeps a prepared transaction and its locks, and asks nobody. The coordinator’s recovery job must find it, and end it.",
        "数据库会一直保留 prepared 事务和它的锁，但不会去问任何人。协调者的恢复任务必须找到它，并把它结束。",
    ),
    knobs: Knobs {
        switches: &[RECOVERY],
        quantities: &[RECOVER_EVERY, WORKLOAD[0], WORKLOAD[1], WORKLOAD[2], WORKLOAD[3]],
    },
    sources: &[
        "xa/coordinator.rs",
        "xa/recovery.rs",
        "xa/bank.rs",
        "database/account_lock.rs",
        "database/bank.rs",
    ],
    open: |settings| {
        let workload = Workload::of(settings);
        let job = (!settings.is_at(&RECOVERY, "none")).then(|| RecoveryJob {
            workload,
            every: settings.time_of(&RECOVER_EVERY),
            skips_running: settings.is_at(&RECOVERY, "skips-running"),
        });
        let bank = |customer| ResourceManager { workload, customer };
        Nodes::new(workload, |_| TransactionManager { workload, job }, bank)
            .open(settings, &ISOLATED)
    },
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "xa",
    Guarantee::of(
        "All banks commit or none. Locks stay until the coordinator’s recovery job runs.",
        "各银行要么都提交，要么都不提交；遗留的锁要等协调者的恢复任务来释放。",
    ),
)
.weaknesses(&[
    weakness(SpotFault::Crash(Span::s(1)), Machine::Coordinator, "orphaned prepared transaction"),
    weakness(SpotFault::Pause(Span::s(6)), Machine::Bank, "recovery racing with a commit"),
])
.assuming(&[NO_LATE_WORK])];

const NO_LATE_WORK: Assumption = Assumption {
    with: &["recovery skips-running"],
    text: Text::new(
        "Assumes a short lock_timeout, and a job that stores “abort” before a rollback. Otherwise late branches pile up, and a late commit can split a transfer.",
        "前提：设置了较短的 lock_timeout，且恢复任务先写回滚记录再回滚。否则超时的分支会越积越多，迟到的提交还可能让转账只做一半。",
    ),
};

const RECOVERY: Switch = Switch {
    name: "recovery",
    title: Text::new("Recovery job", "恢复任务"),
    gloss: Text::new(
        "It lists each bank’s prepared transactions, commits those with a record, and rolls back the rest.",
        "它列出各银行的 prepared 事务，有记录的提交，其余的回滚。",
    ),
    values: &[
        choice(
            "skips-running",
            Text::new("skips running ones", "跳过进行中的事务"),
            Text::new(
                "It leaves a transaction alone while the coordinator is still at it.",
                "协调者还在处理的事务，它不去碰。",
            ),
        ),
        mistake(
            "ends-all",
            Text::new("ends all it finds", "找到就结束"),
            Text::new(
                "It also rolls back a transaction that is about to be committed.",
                "连马上就要提交的事务，它也会回滚。",
            ),
        ),
        mistake(
            "none",
            Text::new("none", "没有"),
            Text::new(
                "A prepared transaction that misses its decision stays for ever.",
                "没等到决定的 prepared 事务会永远留着。",
            ),
        ),
    ],
};

const RECOVER_EVERY: Quantity = Quantity {
    name: "recover-every",
    title: Text::new("Recovery interval", "恢复间隔"),
    gloss: Text::new(
        "The time between two rounds of the recovery job.",
        "恢复任务两轮之间的时间。",
    ),
    range: Range::Time { default: Span::s(5), least: Span::s(1), most: Span::s(600) },
};
