//! Free play with a queue.

use super::QUEUE;
use crate::kernel::NodeId;
use crate::ledger::Claimed;
use crate::protocols::playground::{Deed, Further, Playground, Request, Try, claiming};
use crate::protocols::simulation::Simulation;
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    first: ("celery", Text::new("Queue", "队列")),
    requests: &[Request {
        label: Text::new("Send the batch again", "再提交一次"),
        command: "submit",
        further: Further::Retry,
    }],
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
    delay: None,
};

fn working(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::WorksOn(_)))
}
