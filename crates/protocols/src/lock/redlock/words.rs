use faultline_arenas::lock::{KEY, LEASE, with_workload};
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::text::Text;

use crate::lock::redis_server::PERSISTENCE;

pub(super) const REDLOCK: Text = Text::new(
    "Whoever gets the lock from a majority of independent masters within its lease holds it. Redlock relies \
     on clocks and on masters that do not forget, and it has no fencing token.",
    "在租约时间内从多数独立主节点拿到锁，就持有这把锁。Redlock 依赖时钟准确，也依赖主节点不丢数据，而且没有\
     栅栏令牌。",
);

pub(super) const SWITCHES: [Switch; 4] = [KEY, RESTART, CLOCK, PERSISTENCE];

pub(super) const RESTART: Switch = Switch {
    name: "restart",
    title: Text::new("A master after a crash", "主节点崩溃重启后"),
    gloss: Text::new(
        "When a master answers clients again after a crash.",
        "主节点崩溃重启后，何时重新响应客户端。",
    ),
    values: &[
        choice(
            "delayed",
            Text::new("waits for a lease", "先等一个租约时长"),
            Text::new(
                "It answers nobody until every lock that it granted before the crash has expired.",
                "等崩溃前授予的锁全部过期之后，才响应客户端。",
            ),
        ),
        mistake(
            "at-once",
            Text::new("answers at once", "立即响应"),
            Text::new(
                "It has forgotten which locks it granted, and grants them again.",
                "它忘了已经授予过的锁，又授予别人。",
            ),
        ),
    ],
};

pub(super) const CLOCK: Switch = Switch {
    name: "clock",
    title: Text::new("Clock of the masters", "主节点的时钟"),
    gloss: Text::new(
        "The clock by which the masters count times to live.",
        "主节点用哪种时钟计算键的存活时间。",
    ),
    values: &[
        choice(
            "time-of-day",
            Text::new("time of day", "系统时间"),
            Text::new(
                "Redis does it this way. If the clock is set forward, keys expire early.",
                "Redis 就是这样做的：系统时间往前一调，键就提前过期。",
            ),
        ),
        choice(
            "monotonic",
            Text::new("monotonic", "单调时钟"),
            Text::new(
                "Proposed for Redis, but never adopted. Setting the time of day changes nothing.",
                "曾有人向 Redis 提议，但没有被采用。调整系统时间对它没有影响。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 7] = with_workload([LEASE, MASTERS]);

pub(super) const MASTERS: Quantity = Quantity {
    name: "masters",
    title: Text::new("Masters", "主节点数"),
    gloss: Text::new("The number of independent masters.", "相互独立的主节点个数。"),
    range: Range::Count { default: 5, least: 3, most: 5 },
};
