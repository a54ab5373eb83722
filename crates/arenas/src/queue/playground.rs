//! Free play with a queue.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use super::QUEUE;
use crate::ledger::Claimed;
use crate::playground::{Deed, Further, Playground, REQUESTS, Request, Try, claiming};
use crate::simulation::Simulation;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[Request {
        label: Text::new("Send the batch again", "再提交一次"),
        command: "submit",
        further: Further::Retry,
    }],
    counted_as: REQUESTS,
    has_rush_hour: false,
    tries: &[
        Try {
            id: "crash-worker",
            text: Text::new(
                "Crash a worker in the middle of its task.",
                "让正在处理任务的 worker 崩溃。",
            ),
            deed: Deed::Crash,
            targets: working,
        },
        Try {
            id: "pause-worker",
            text: Text::new(
                "Pause a worker in the middle of its task.",
                "让正在处理任务的 worker 暂停。",
            ),
            deed: Deed::Pause,
            targets: working,
        },
        Try {
            id: "lose-queue-message",
            text: Text::new("Lose a message from the queue.", "丢弃队列发出的一条消息。"),
            deed: Deed::LoseFrom,
            targets: |_| vec![QUEUE],
        },
    ],
};

fn working(world: &Simulation) -> Vec<NodeId> {
    claiming(world, |it| matches!(it, Claimed::WorksOn(_)))
}
