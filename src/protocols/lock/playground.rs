//! Free play with a lock.

use crate::ledger::Claimed;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Playground, Request, Try, busy_workers, claiming, waiting_customers,
};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    first: ("redis", Text::new("Lock", "锁")),
    requests: &[Request {
        label: Text::new("Pay again", "再付一次"),
        command: "submit",
        further: Further::Retry,
    }],
    tries: &[
        Try {
            text: Text::new(
                "Pause the worker that holds the lock, for 40 s.",
                "让持有锁的 worker 暂停 40 秒。",
            ),
            deed: Deed::Pause,
            targets: |world| claiming(world, |it| it == Claimed::Believed),
        },
        Try {
            text: Text::new("Lose a reply from the bank.", "丢弃银行的一条答复。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            text: Text::new("Pay again before the answer has come.", "在得到答复之前再付一次。"),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            text: Text::new(
                "Pause the worker that has the order, for 40 s.",
                "让正在处理订单的 worker 暂停 40 秒。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
    ],
    delay: Some((
        Text::new(
            "Charge twice by a delay alone: slow the wire to the bank.",
            "只靠延迟造成重复扣款：让通往银行的链路变慢。",
        ),
        "run lock/redis
         set fencing off
         set ask-again 25s
         set bank-timeout 60s
         at 0s submit order 42
         at 1s slow worker-a -> bank 40s",
    )),
};
