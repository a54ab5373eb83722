//! A saga: a chain of local transactions, each with a compensating transaction that undoes it.
//!
//! Source: H. Garcia-Molina, K. Salem, "Sagas", SIGMOD 1987. It runs T1, T2, … one after the other. If one is
//! refused, it runs the compensations of those before it, in reverse: …, C2, C1 (*backward recovery*).
//! C. Richardson, "Microservices Patterns", 2018, ch. 4, tells two kinds apart:
//!
//! - [`orchestrated`]: as in the paper, one node runs all steps, the saga execution component. It is the transfer
//!   service, and logs every step, so that after a crash it resumes where it stopped (*forward recovery*, with a
//!   save-point before each step).
//! - [`choreographed`]: each bank does its step when it receives the previous bank's event, and then publishes its own
//!   event.
//!
//! A saga promises no isolation. Between two steps everybody sees half of the transfer, as an audit shows.
//!
//! # Giving up
//! With a `deadline`, counted from its creation, a saga compensates every step that has begun, including the one that
//! has not answered (DTM, `trans_type_saga.go`, `prepareToCompensate`). DTM does so in reverse, so a bank that stays
//! down holds up the others. `compensation: in-parallel` is the option of Temporal's `Saga`. Each request then has a
//! connection of its own, so one can overtake another.
//!
//! # A compensation that is refused
//! The paper assumes that a compensation succeeds in the end. With `closed: alice` it cannot: her account closes right
//! after the debit, and her bank refuses the refund. No engine can mend that, so the cure is the application's own
//! ([`debt`]): it records what it owes, tells the customer so, and alerts an [`operator`].
//!
//! # The mistakes
//! - `failed-undo: swallow`. The saga drops the error, as Temporal's `Saga` does with `continueWithError`. It ends as
//!   undone, and the money is gone.
//! - `failed-undo: retry`. The saga asks for ever. DTM takes a failed compensation for an unknown result
//!   (`trans_status.go`, `getBranchResult`), and alerts nobody unless `AlertWebHook` is set.
//! - `barrier: off`. A step that arrives after its compensation is booked, and nobody undoes it.
//! - `order: credit-first`. Bob gets the money before alice has paid. If she cannot pay, it is taken back from
//!   bob, who may have spent it.
//! - `saga-log: in-memory`. After a crash the service knows nothing. The customer asks again, and the transfer begins a
//!   second time, although half of it is already done.
//! - `outbox: off`. A bank crashes after its step and before it has published that. The next bank never hears of it.
//!
//! # What is not modelled
//! Nested and parallel sagas, and save-points to roll back to. Events go straight to the subscriber, without a broker.
//! A choreographed saga has no deadline and no closed accounts. Only a refund can be refused, not the reversal of a
//! credit.

mod barrier;
pub(crate) mod choreographed;
mod debt;
mod operator;
pub(crate) mod orchestrated;
mod words;

use faultline_arenas::actor::Member;
use faultline_arenas::card::Machine;
use faultline_arenas::commit::{self, ARENA, CUSTOMERS, LAWS, Nodes, WORKLOAD, Workload};
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::{Account, Law};
use faultline_arenas::settings::{Knobs, Quantity, Settings};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Entry, Role};
use faultline_kernel::{Delivery, NodeId, Span};

use super::local::{Closure, LocalBank};
use operator::Operator;

const WITH_DEADLINE: [Quantity; WORKLOAD.len() + 1] = {
    let mut all = [words::DEADLINE; WORKLOAD.len() + 1];
    all.split_at_mut(WORKLOAD.len()).0.copy_from_slice(&WORKLOAD);
    all
};

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "saga",
        gloss: words::ORCHESTRATED,
        knobs: Knobs {
            switches: &[
                words::ORDER,
                words::SAGA_LOG,
                words::BOB,
                words::BARRIER,
                words::COMPENSATION,
                words::CLOSED,
                words::FAILED_UNDO,
            ],
            quantities: &WITH_DEADLINE,
        },
        sources: &[
            "saga/orchestrated.rs",
            "local.rs",
            "saga/barrier.rs",
            "saga/debt.rs",
            "saga/operator.rs",
        ],
        open: |settings| {
            let service = |transfer| orchestrated::Saga::of(settings, transfer);
            let bank = |customer| local_bank(settings, customer);
            let (workload, has_barrier) =
                (Workload::of(settings), settings.is_at(&words::BARRIER, "on"));
            let mut nodes = if settings.time_of(&words::DEADLINE).is_zero() {
                Nodes::new(workload, service, bank)
            } else {
                let bank = |customer| barrier::Bank { local: bank(customer), has_barrier };
                Nodes { delivery: Delivery::Unordered, ..Nodes::new(workload, service, bank) }
            };
            if closure(settings, CUSTOMERS[0]) != Closure::Never {
                nodes.others.push(Member::new("operator", Role::Gateway, Operator { workload }));
            }
            nodes.open(settings, &LAWS)
        },
    },
    Entry {
        arena: &ARENA,
        id: "saga-choreographed",
        gloss: words::CHOREOGRAPHED,
        knobs: Knobs {
            switches: &[words::ORDER, words::OUTBOX, words::BOB],
            quantities: &WORKLOAD,
        },
        sources: &["saga/choreographed.rs", "local.rs"],
        open: |settings| {
            let workload = Workload::of(settings);
            let first = steps(settings)[0];
            let service = |transfer| choreographed::Service { workload, transfer, first };
            let bank = |customer| choreographed::Bank {
                local: local_bank(settings, customer),
                workload,
                steps: steps(settings),
                has_outbox: settings.is_at(&words::OUTBOX, "on"),
            };
            Nodes::new(workload, service, bank).open(settings, &LAWS)
        },
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "saga",
        Guarantee::of(
            "Completed or compensated once all nodes are up, but without isolation.",
            "节点恢复后，最终全部完成或全部补偿；中间状态对外可见。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Coordinator, "no saga log")])
    .workloads(&[
        shows("order credit-first", Law::NO_ACCOUNT_IS_OVERDRAWN).with(&["bob spends", "funds 50"]),
        shows("barrier off", commit::laws::DECLINED_MOVES_NOTHING)
            .with(&["deadline 1s"])
            .under(&[Fault::Delay]),
        shows("failed-undo swallow", Law::MONEY_IS_CONSERVED).with(&["closed both"]),
        shows("failed-undo retry", Law::EVERY_TRANSFER_IS_SETTLED).with(&["closed both"]),
    ]),
    Descriptor::of(
        "saga-choreographed",
        Guarantee::of(
            "Completed or compensated once all banks are up, without a coordinator.",
            "无需协调者；银行恢复后，最终全部完成或全部补偿。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Bank, "dual write")])
    .workloads(&[
        shows("order credit-first", Law::NO_ACCOUNT_IS_OVERDRAWN).with(&["bob spends", "funds 50"])
    ]),
];

/// Lists the banks in the order of the saga's steps.
fn steps(settings: &Settings) -> Vec<NodeId> {
    let mut steps: Vec<NodeId> = Workload::of(settings).banks().collect();
    if settings.is_at(&words::ORDER, "credit-first") {
        // Mistake: the payee is credited first, and can spend the money before the debit is refused.
        steps.reverse();
    }
    steps
}

fn local_bank(settings: &Settings, customer: Account) -> LocalBank {
    let (spends, closure) =
        (settings.is_at(&words::BOB, "spends"), closure(settings, customer.owner));
    LocalBank { customer, spends, overdraws: false, closure }
}

fn closure(settings: &Settings, customer: &str) -> Closure {
    match (customer, settings.choice_of(&words::CLOSED)) {
        ("alice", "alice" | "both") => Closure::AfterDebit,
        ("bob", "bob" | "both") => Closure::Already,
        _ => Closure::Never,
    }
}
