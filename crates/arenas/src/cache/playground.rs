//! Free play with a cached balance.

use faultline_kernel::text::Text;

use super::words;
use crate::Role;
use crate::playground::{
    Deed, Further, Playground, REQUESTS, Request, Try, busy_workers, waiting_customers,
};

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[
        Request {
            label: Text::new("Pay 80.00", "支付 80.00"),
            command: "submit",
            further: Further::Counted(&words::PAYMENTS),
        },
        Request {
            label: Text::new("Read the balance", "读取余额"),
            command: "show",
            further: Further::Counted(&words::READERS),
        },
    ],
    counted_as: REQUESTS,
    has_rush_hour: false,
    tries: &[
        Try {
            id: "pay-again",
            text: Text::new(
                "Pay a second time while the first payment runs.",
                "第一笔付款还没结束，就再付一笔。",
            ),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            id: "pause-server",
            text: Text::new(
                "Pause an application server in the middle of a request.",
                "让正在处理请求的应用服务器暂停。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
        Try {
            id: "lose-database-reply",
            text: Text::new("Lose a reply from the database.", "丢弃数据库的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            id: "crash-cache",
            text: Text::new("Crash the cache.", "让缓存崩溃。"),
            deed: Deed::Crash,
            targets: |world| world.nodes_as(Role::Server),
        },
    ],
};
