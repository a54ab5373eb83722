//! A scheduled job on several servers, modelled on ShedLock: all of them fire at 10:00 (the *tick*), and
//! only one should charge.
//!
//! There is no gateway that retries. The order is stored in the **database**, and each **worker** has a timer. The job
//! does not ask the bank whether the order is paid: like most jobs, it relies on being run once.
//!
//! Sources: ShedLock, `SqlStatementsSource`, `PostgresSqlServerTimeStatementsSource`, `LockConfiguration` and
//! the README's "Caveats"; Spring, `ReschedulingRunnable`; Laravel, `CacheSchedulingMutex`.
//! - A worker computes its wait from its own clock when it starts. Setting the clock afterwards does not
//!   move the timer.
//! - A worker that finds the lock taken skips the tick. It does not wait.
//! - Locking sets `lock_until` to now + `lockAtMostFor`, if `lock_until <= now`.
//! - Unlocking sets it to the later of now and `locked_at` + `lockAtLeastFor`, if `locked_by` is the worker.
//!
//! # The mistakes
//! - `guard: none`. A plain schedule runs on every server.
//! - `hold: until-done`, ShedLock's default. A quick job has unlocked before a server with a slow clock fires.
//! - `clock: own`, also its default. A server whose clock was set ahead takes a lock that is held.
//!
//! Even without these mistakes, a server runs the tick again if it fires after the lock has ended: after
//! both the work and `at-least`, or after `at-most`. `guard: tick-key` prevents that, too. With either
//! guard, the job never runs if the server that won the tick crashes.
//!
//! # What is not modelled
//! There is only one tick, so two ticks never overlap. The lock's row exists already. Nobody extends the lock.

mod clock;
mod database;
mod wire;
mod words;
mod worker;

use faultline_arenas::actor::{Member, Message, System};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee, shows};
use faultline_arenas::event::{Verb, verbs};
use faultline_arenas::gateway::Submit;
use faultline_arenas::ledger::{Fact, Law, Payment, Verdict};
use faultline_arenas::lock::bank::Bank;
use faultline_arenas::lock::wire::ERRAND;
use faultline_arenas::lock::workload::{WORK, WORKERS};
use faultline_arenas::lock::{self, ORDER, event, worker_letter};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::trial::Trials;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Arena, Entry, Role};
use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Link, NodeId, Span};

use database::Database;
use words::{AT_LEAST, AT_MOST, BEHIND, CLOCK, GUARD, HOLD};
use worker::Worker;

pub(super) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "scheduled",
    gloss: words::GLOSS,
    knobs: Knobs {
        switches: &[GUARD, HOLD, CLOCK],
        quantities: &[AT_LEAST, AT_MOST, BEHIND, WORKERS, WORK],
    },
    sources: &["scheduled/worker.rs", "scheduled/database.rs"],
    open,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "scheduled",
    Guarantee::of(
        "A tick runs at most once, unless a server fires after the lock has ended.",
        "每次调度最多执行一次，除非有服务器在锁到期之后才触发。",
    ),
)
.weaknesses(&[weakness(SpotFault::Pause(Span::s(40)), Machine::Worker, "unlocking too early")])
.workloads(&[
    shows("hold until-done", Law::AN_ORDER_IS_CHARGED_ONCE).with(&["behind 5s"]),
    shows("clock own", Law::AN_ORDER_IS_CHARGED_ONCE)
        .after("at 0s submit order 42\nat 1s jump worker-b +90s\nplay until 2s"),
])];

/// A variant of the arena without the gateway. It has no trials, since those of the locks need the gateway's requests.
static ARENA: Arena = Arena {
    laws: &LAWS,
    verbs: &[
        VERBS[0],
        VERBS[1],
        VERBS[2],
        &event::SUBMITS,
        &event::GRANTS,
        &event::ACQUIRES,
        &event::OUTLIVES,
        &event::CHARGES,
        &event::RECOGNISES,
        &event::DECLINES,
        &event::ABANDONS,
        &event::RELEASES,
    ],
    trials: &Trials {
        script: "at 0s submit order 42\n",
        all: &[],
        costs: None,
        ..lock::trials::TRIALS
    },
    sources: &["bank.rs"],
    ..lock::ARENA
};

const LAWS: [Law; 3] = [Law::AN_ORDER_IS_CHARGED_ONCE, Law::MONEY_IS_CONSERVED, A_TICK_RUNS];

const A_TICK_RUNS: Law = Law {
    name: "a_tick_runs",
    title: Text::new("A tick runs", "到点的任务一定执行"),
    sentence: Text::new(
        "In the end, some server has run the job and charged the order.",
        "最终，总有一台服务器执行了任务，完成扣款。",
    ),
    breach: Text::new("the job never ran", "任务始终没有执行"),
    rests_on_clocks: true,
    is_of_the_end: true,
    facts: |score, over| {
        let fact = |order: &Payment| {
            let verdict = match (order.times(), over) {
                (0, true) => Verdict::Broken,
                (0, false) => Verdict::Undecided,
                _ => Verdict::Holds,
            };
            Fact { verdict, ..Fact::new(order.id, order.times().min(1), false) }
        };
        score.books.payments.iter().filter(|it| it.amount.0 > 0).map(fact).collect()
    },
};

verbs! {
    FIRES "fires" "10:00" "10:00 到点" []
        "{who} begins the tick of 10:00" "{who}开始 10:00 的这次调度";
    SKIPS "skips" "skips" "跳过" []
        "{who} leaves this tick to another server" "{who}跳过了这次调度";
    ENDS "expires" "lock is free" "锁已空闲" []
        "{who} would now grant the lock again" "{who}现在又可以授予这把锁了";
}

const DATABASE: NodeId = NodeId(0);

/// The mechanism that keeps a second server from running the same tick.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TickGuard {
    Lock,
    Key,
    None,
}

fn open(settings: &Settings) -> Simulation {
    let workers = (1..=settings.count_of(&WORKERS) as u8).map(NodeId);
    let guard = match settings.choice_of(&GUARD) {
        "tick-key" => TickGuard::Key,
        "none" => TickGuard::None,
        _ => TickGuard::Lock,
    };
    let worker = |id: NodeId| {
        let worker = Worker {
            guard,
            tells_time: settings.is_at(&CLOCK, "own"),
            at_least: if settings.is_at(&HOLD, "at-least") {
                settings.time_of(&AT_LEAST)
            } else {
                Span::ZERO
            },
            at_most: settings.time_of(&AT_MOST),
            work: settings.time_of(&WORK),
            behind: if id == NodeId(2) { settings.time_of(&BEHIND) } else { Span::ZERO },
        };
        Member::new(format!("worker-{}", worker_letter(id)), Role::Worker, worker)
    };
    let mut members = vec![Member::new("database", Role::Server, Database { guard })];
    members.extend(workers.map(worker));
    members.push(Member::new("bank", Role::Bank, Bank { keeps_key: false }));
    let commands = vec![(DATABASE, Message::new(Submit(ERRAND.noun, ORDER)))];
    Simulation::new(System::new(settings, &LAWS, members, commands, |from, to| {
        if from.role == Role::Server || to.role == Role::Server {
            Link { delivery: Delivery::Fifo, latency: (Span::ms(1), Span::ms(2)) }
        } else {
            Link { delivery: Delivery::Unordered, latency: (Span::ms(5), Span::ms(20)) }
        }
    }))
}
