//! A broker that hands out tasks and waits for acknowledgements, in the words and with the defaults of Celery with
//! Redis.
//!
//! Sources: Celery's manual, `docs/userguide/configuration.rst` (`task_acks_late`, `worker_prefetch_multiplier`) and
//! `docs/getting-started/backends-and-brokers/redis.rst` (visibility time-out).
//!
//! A worker reserves up to `prefetch` tasks. A task that is not acknowledged within the visibility time-out returns to
//! the front of the queue. Workers check for such tasks about every 100 s. They record and judge the time of a delivery
//! by their own clocks, so no task returns while no worker runs. A redelivered message keeps its delivery tag, so the
//! first acknowledgement ends it: `kombu/transport/redis.py` of kombu 5.7.0.
//!
//! # Its mistakes
//! - With any settings, `BRPOP` removes a task from Redis, and the worker records it as unacknowledged in a second
//!   request (`_brpop_read`, `QoS.append`). The task is lost if the worker dies in between, or if the reply or that
//!   second request is lost: celery/celery#4354.
//! - `acknowledge: early`, Celery's default, acknowledges a task right before it runs. If the worker dies, it is lost.
//! - `effect: unkeyed`: a task that takes longer than the visibility time-out runs twice, and is credited twice. So is
//!   one whose worker loses its connection while it runs: only that connection could acknowledge it.
//!
//! # Sharing the load
//! In `sharing`, the broker itself records each task as unacknowledged when it hands it out.
//! - `share: pull`: a worker reserves only the task that it runs.
//! - `share: round-robin`: all tasks are dealt out at once, so a slow worker holds up its whole share.
//! - `share: steal`: an idle worker takes the last task that another has reserved (Blumofe and Leiserson, "Scheduling
//!   Multithreaded Computations by Work Stealing", 1999).
//!
//! # What is not modelled
//! Retries and time limits. Here a whole worker dies. If only the child process that runs a task is killed, Celery
//! acknowledges the task even with `task_acks_late`, unless `task_reject_on_worker_lost` is on. A real worker that
//! loses Redis during a task may exit when the task is done; here it goes on.
//!
//! Most checks for overdue tasks find nothing, and are skipped. A worker checks at least every 10 minutes, and when its
//! clock is set forward. It then learns when the next task is due, and checks again within 100 s of that time. A worker
//! whose clock is wrong skips no check.

mod consumer;
mod server;
mod words;

use faultline_arenas::actor::{Member, Message};
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::dialect::Dialect;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::{ARENA, Errand, KEYED, Nodes, WORKLOAD, Workload, event, short};
use faultline_arenas::settings::{Knobs, Settings};
use faultline_arenas::simulation::Simulation;
use faultline_arenas::waste::{EventLog, Waste};
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::wording::{MessageWords, Phrase, Worded, says};
use faultline_arenas::{Entry, Role};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, Offset, Span, phrase};

use super::redis::REDIS_KEEPS_ALL;
use consumer::{Acknowledge, Consumer};
use server::Broker;

pub(crate) static ENTRIES: &[Entry] = &[
    Entry {
        arena: &ARENA,
        id: "celery",
        gloss: words::CELERY,
        knobs: Knobs { switches: &[words::ACKNOWLEDGE, KEYED], quantities: &words::QUANTITIES },
        sources: &["broker/mod.rs", "broker/consumer.rs", "broker/server.rs"],
        open: |settings| {
            let acknowledge = if settings.is_at(&words::ACKNOWLEDGE, "late") {
                Acknowledge::Late
            } else {
                Acknowledge::Early
            };
            let prefetch = settings.count_of(&words::PREFETCH) as usize;
            let keyed = settings.is_at(&KEYED, "keyed");
            let workload = Workload::of(settings);
            let visibility = settings.time_of(&words::VISIBILITY_TIMEOUT);
            let (steals, notes_tasks) = (false, true);
            let consumer =
                Consumer { workload, acknowledge, prefetch, visibility, steals, notes_tasks };
            open(settings, keyed, consumer)
        },
    },
    Entry {
        arena: &ARENA,
        id: "sharing",
        gloss: words::SHARING,
        knobs: Knobs { switches: &[words::SHARE], quantities: &WORKLOAD },
        sources: &["broker/mod.rs", "broker/consumer.rs", "broker/server.rs"],
        open: |settings| {
            // Mistake: `round-robin` prefetches without limit and never steals, so tasks wait at a slow worker.
            let prefetch = if settings.is_at(&words::SHARE, "pull") { 1 } else { usize::MAX };
            let steals = settings.is_at(&words::SHARE, "steal");
            let (workload, acknowledge) = (Workload::of(settings), Acknowledge::Late);
            let (visibility, notes_tasks) = (words::VISIBILITY, false);
            let consumer =
                Consumer { workload, acknowledge, prefetch, visibility, steals, notes_tasks };
            open(settings, true, consumer)
        },
    },
];

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "celery",
        Guarantee::of(
            "With a key, no double credit. A crash just after the fetch can still lose the job.",
            "有幂等键就不会重复入账；但刚取出任务就崩溃，任务仍可能丢失。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::Crash(Span::s(1)), Machine::Worker, "early acknowledgement")])
    .assuming(&[REDIS_KEEPS_ALL]),
    Descriptor::of(
        "sharing",
        Guarantee::of(
            "No job is lost, and a slow worker holds up only the job that it runs.",
            "任务不会丢；慢的 worker 只耽误自己手上的那一个。",
        ),
    )
    .weaknesses(&[weakness(SpotFault::CrashForGood, Machine::Worker, "uneven load")])
    .assuming(&[REDIS_KEEPS_ALL])
    .dialect(&SHARING)
    .only_costly(&["share round-robin"]),
];

static SHARING: Dialect = Dialect { waste: idle_worker, ..Dialect::PLAIN };

/// Finds the first worker that ran out of tasks while another worker still had tasks waiting.
fn idle_worker(log: &EventLog<'_>) -> Option<Waste> {
    let (takes, finishes) = (log.of(&event::TAKES), log.of(&event::FINISHES));
    let &(since, node) = finishes.iter().find(|(since, worker)| {
        takes.iter().all(|(step, taker)| taker != worker || step < since)
    })?;
    let (last_take, last) = (takes.last()?.0, finishes.last()?.0);
    let is_waste = log.settings.is_at(&words::SHARE, "round-robin")
        && last > since
        && log.between(since, last_take.clamp(since, last)) >= Span::s(1);
    is_waste.then(|| {
        let idle = Span::s((log.between(since, last).as_ms() + 500) / 1_000);
        Waste {
            node,
            steps: (since, last),
            text: phrase!("idle for {}", "空闲了 {}", Phrase::Time(idle)),
        }
    })
}

fn open(settings: &Settings, keyed: bool, consumer: Consumer) -> Simulation {
    let Consumer { workload, visibility, notes_tasks, .. } = consumer;
    let broker = Broker { workload, visibility, pops: notes_tasks };
    Nodes {
        queue: Member::new("broker", Role::Server, broker),
        feed: consumer,
        errand: Errand {
            enqueue: |top_ups| Message::new(Say::Publish(top_ups.to_vec())),
            is_queued: |message| matches!(message.get(), Some(Say::Published)),
        },
        bank: Some(keyed),
        others: Vec::new(),
    }
    .open(settings)
}

/// A task with its delivery tag. An acknowledgement names both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Delivery {
    task: PaymentId,
    /// The delivery tag, which a redelivery keeps. If the batch is queued twice, the second copy has another tag.
    tag: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Say {
    Publish(Vec<PaymentId>),
    Published,
    /// A request for one more task.
    Get,
    Deliver(Delivery),
    /// A request to record a task as unacknowledged, timed by the worker's clock.
    Note(Delivery, Offset),
    Noted(Delivery),
    Ack(Delivery),
    /// A request to requeue the tasks that the worker got over a connection that it has lost.
    Requeue(Vec<Delivery>),
    /// A request to requeue the tasks that are overdue by this clock.
    Restore(Offset),
    /// The reply to `Restore`: the time until the next task is overdue, by that worker's clock.
    DueIn(Span),
    /// An idle worker's request for one of another worker's reserved tasks.
    Steal,
    Stolen(Option<Delivery>),
}

impl Dated for Say {}

impl Worded for Say {
    fn words(&self) -> MessageWords {
        match self {
            Say::Publish(tasks) => {
                let tasks: Vec<String> = tasks.iter().map(PaymentId::to_string).collect();
                MessageWords::new(
                    format!("basic.publish {}", tasks.join(" ")),
                    Text::new("puts the batch into the queue at {}", "把这批任务放入 {} 的队列"),
                )
            }
            Say::Published => {
                says!("confirmed", "tells {} that the tasks are queued", "告诉 {} 任务已入队")
            }
            Say::Get => says!("basic.get", "asks {} for a task", "向 {} 取任务"),
            Say::Deliver(Delivery { task, .. }) => {
                says!("basic.deliver {task}", "gives {} a task", "把一个任务交给 {}")
            }
            Say::Note(Delivery { task, .. }, _) => says!(
                "HSET unacked {task}",
                "enters the task as unacknowledged at {}",
                "在 {} 把任务登记为未确认"
            ),
            Say::Ack(Delivery { task, .. }) => {
                says!("basic.ack {task}", "acknowledges the task to {}", "向 {} 确认任务")
            }
            Say::Noted(_) => says!("OK", "tells {} that the task is noted", "告诉 {} 任务已登记"),
            Say::Requeue(_) => says!(
                "restore_unacked",
                "tells {} to put back the tasks of its old connection",
                "让 {} 放回旧连接上未确认的任务"
            ),
            Say::Restore(_) => says!(
                "restore_visible",
                "tells {} to put back the tasks that are overdue by the worker’s clock",
                "让 {} 放回按 worker 的时钟已经超时的任务"
            ),
            Say::DueIn(left) => says!(
                "next due in {left}",
                "tells {} when the next task is overdue",
                "告诉 {} 下一个任务何时超时"
            ),
            Say::Steal => says!("steal", "asks {} for a task to steal", "向 {} 窃取任务"),
            Say::Stolen(Some(Delivery { task, .. })) => {
                says!("stolen {task}", "gives {} its last task", "把最后一个任务让给 {}")
            }
            Say::Stolen(None) => {
                says!("nothing to steal", "has nothing to spare for {}", "没有任务可以让给 {}")
            }
        }
    }

    fn short(&self) -> Phrase {
        Phrase::from(match self {
            Say::Publish(_) => short::TASKS,
            Say::Published => short::QUEUED,
            Say::Get => short::NEXT,
            Say::Deliver(it) | Say::Stolen(Some(it)) => return short::task(it.task),
            Say::Note(it, _) => return phrase!("got {}", "收到 {}", it.task),
            Say::Ack(it) => return phrase!("ack {}", "确认 {}", it.task),
            Say::Noted(_) => short::OK,
            Say::Requeue(_) => Text::new("put back", "放回任务"),
            Say::Restore(_) => Text::new("overdue?", "有超时的吗？"),
            Say::DueIn(_) => Text::new("not yet", "还没有"),
            Say::Steal => Text::new("steal?", "窃取任务"),
            Say::Stolen(None) => short::NO_TASK,
        })
    }
}
