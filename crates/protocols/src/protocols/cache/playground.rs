//! Free play with a cached balance.

use super::words;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Guarantee, Playground, REQUESTS, Request, Try, busy_workers, waiting_customers,
};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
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
            text: Text::new(
                "Pay a second time while the first payment runs.",
                "第一笔付款还没结束，就再付一笔。",
            ),
            deed: Deed::Ask,
            targets: waiting_customers,
        },
        Try {
            text: Text::new(
                "Pause an application server in the middle of a request.",
                "让正在处理请求的应用服务器暂停。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
        Try {
            text: Text::new("Lose a reply from the database.", "丢弃数据库的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            text: Text::new("Crash the cache.", "让缓存崩溃。"),
            deed: Deed::Crash,
            targets: |world| world.nodes_as(Role::Server),
        },
    ],
};

const GUARANTEES: &[Guarantee] = &[
    Guarantee::of(
        "cached-decision",
        "No overdraft while the database decides. The cached balance can be old.",
        "由数据库判断余额就不会透支；缓存里的余额仍可能是旧的。",
    ),
    Guarantee::of(
        "cache-aside",
        "The database stays right, but a slow reader can leave an old balance in the cache.",
        "数据库不会错；但慢的读请求可能把旧余额留在缓存里。",
    ),
    Guarantee::of(
        "leases",
        "A slow reader cannot put an old balance back, unless memcached restarts.",
        "慢的读请求无法回填旧余额，除非 memcached 重启。",
    ),
    Guarantee::of(
        "stampede",
        "While its lease lasts, one reader asks the database for all.",
        "租约有效期内，只有一个读请求回源数据库。",
    ),
    Guarantee::of(
        "several-nodes",
        "When a node joins, only the keys that it takes over move.",
        "加入新节点时，只有归它负责的键会迁移。",
    ),
    Guarantee::of(
        "write-through",
        "With write-through, a confirmed payment survives a crash of the cache.",
        "使用直写时，即使缓存崩溃，已确认的付款也不会丢。",
    ),
];
