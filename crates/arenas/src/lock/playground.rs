//! The lock arena's playground: its requests and suggested faults.

use faultline_kernel::text::Text;

use crate::Role;
use crate::ledger::Claimed;
use crate::playground::{
    Deed, Further, Playground, REQUESTS, Request, Try, busy_workers, claiming, waiting_customers,
};

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[Request {
        label: Text::new("Pay again", "再付一次"),
        command: "submit",
        further: Further::Retry,
    }],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
            id: "pause-holder",
            text: Text::new(
                "Pause the worker that holds the lock, for 40 s.",
                "让持有锁的 worker 暂停 40 秒。",
            ),
            deed: Deed::Pause,
            targets: |world| match world.dialect().unguarded {
                Some(_) => Vec::new(),
                None => claiming(world, |it| it == Claimed::Believed),
            },
        },
        Try {
            id: "lose-bank-reply",
            text: Text::new("Lose a reply from the bank.", "丢弃银行的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            id: "pay-before-answer",
            text: Text::new("Pay again before the answer has come.", "在得到响应之前再付一次。"),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            id: "pause-busy-worker",
            text: Text::new(
                "Pause the worker that has the order, for 40 s.",
                "让正在处理订单的 worker 暂停 40 秒。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
    ],
};
