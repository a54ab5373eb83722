//! Free play with a queue.

use super::QUEUE;
use crate::kernel::NodeId;
use crate::ledger::Claimed;
use crate::protocols::playground::{
    Deed, Further, Guarantee, Playground, REQUESTS, Request, Try, claiming,
};
use crate::protocols::simulation::Simulation;
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
    requests: &[Request {
        label: Text::new("Send the batch again", "再提交一次"),
        command: "submit",
        further: Further::Retry,
    }],
    counted_as: REQUESTS,
    has_rush_hour: false,
    tries: &[
        Try {
            text: Text::new(
                "Crash a worker in the middle of its task.",
                "让正在处理任务的 worker 崩溃。",
            ),
            deed: Deed::Crash,
            targets: working,
        },
        Try {
            text: Text::new(
                "Pause a worker in the middle of its task.",
                "让正在处理任务的 worker 暂停。",
            ),
            deed: Deed::Pause,
            targets: working,
        },
        Try {
            text: Text::new("Lose a message from the queue.", "丢弃队列发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: |_| vec![QUEUE],
        },
    ],
};

fn working(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::WorksOn(_)))
}

const GUARANTEES: &[Guarantee] = &[
    Guarantee::of(
        "redis-list",
        "A job is credited at most once, and can be lost if its worker dies.",
        "任务最多入账一次；worker 崩溃时可能丢失。",
    ),
    Guarantee::of(
        "redis-reliable",
        "No job is lost. One may run twice, but its key credits it once.",
        "任务不会丢；可能重复执行，但幂等键保证只入账一次。",
    ),
    Guarantee::of(
        "jobs-table",
        "No job is lost or credited twice, as job and money share a transaction.",
        "任务和入账在同一个事务里，不会丢失，也不会重复入账。",
    ),
    Guarantee::of(
        "claimed-jobs",
        "No job is lost or credited twice, even if its claim runs out.",
        "即使认领过期，任务也不会丢失或重复入账。",
    ),
    Guarantee::of(
        "celery",
        "With a key, no double credit. A crash just after the fetch can still lose the job.",
        "有幂等键就不会重复入账；但刚取出任务就崩溃，任务仍可能丢失。",
    ),
    Guarantee::of(
        "sharing",
        "No job is lost, and a slow worker holds up only the job that it runs.",
        "任务不会丢；慢的 worker 只耽误自己手上的那一个。",
    ),
    Guarantee::of(
        "bullmq",
        "With a key, no double credit. A job that stalls twice is given up.",
        "有幂等键就不会重复入账；任务停滞两次就会被放弃。",
    ),
    Guarantee::of(
        "kafka",
        "No record is lost. A batch may run twice, but its keys credit it once.",
        "消息不会丢；一批消息可能重复处理，但幂等键保证只入账一次。",
    ),
];
