use faultline_arenas::assumption::Assumption;
use faultline_arenas::lock::{FENCING, KEY, LEASE, WATCHDOG, with_workload};
use faultline_arenas::settings::{Choice, Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::lock::redis_server::{FSYNC_ALWAYS, FSYNC_EVERYSEC, FSYNC_NO, NO_FILE, PERSISTENCE};

pub(super) const FAILOVER: Text = Text::new(
    "The same lock, in a Redis with a replica. The master replies before the replica knows of the lock. If \
     the master dies, the replica takes over with what it has.",
    "同样的锁，放在带从节点的 Redis 里。主节点不等从节点同步完就返回；主节点崩溃后，从节点带着已同步的数据接管。",
);

pub(super) const SWITCHES: [Switch; 5] = [
    WAIT,
    Switch {
        values: &[FSYNC_ALWAYS, FSYNC_EVERYSEC, FSYNC_NO, Choice { is_mistake: true, ..NO_FILE }],
        ..PERSISTENCE
    },
    FENCING,
    KEY,
    WATCHDOG,
];

pub(super) const MASTER_KEEPS_ALL: Assumption = Assumption {
    with: &["wait one-replica", "persistence fsync-always"],
    text: Text::new(
        "Assumes “appendfsync always”, which is not Redis’ default. WAIT does not survive a master that restarts empty.",
        "前提：Redis 配置了 appendfsync always（默认并非如此）。主节点一旦重启后数据为空，WAIT 也无济于事。",
    ),
};

pub(super) const WAIT: Switch = Switch {
    name: "wait",
    title: Text::new("WAIT for the replica", "用 WAIT 等待从节点"),
    gloss: Text::new(
        "Whether a worker that was granted the lock first asks if the replica has it, too.",
        "worker 拿到锁之后，是否先确认从节点也有这把锁，再继续。",
    ),
    values: &[
        choice(
            "one-replica",
            Text::new("until the replica has it", "等从节点同步"),
            Text::new(
                "The lock survives the master. But nobody gets it while there is no replica, and a \
                 replica that loses its data still loses the lock.",
                "主节点崩溃后锁还在。但没有从节点时谁也拿不到锁；从节点自己丢了数据，锁照样会丢。",
            ),
        ),
        mistake(
            "off",
            Text::new("not at all", "不等"),
            Text::new(
                "The master’s reply is enough. If it dies before the replica knows, the lock is granted \
                 again.",
                "主节点返回成功就算拿到锁。如果它在同步给从节点之前崩溃，同一把锁会再授予别人。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 7] = with_workload([LEASE, DOWN_AFTER]);

pub(super) const DOWN_AFTER: Quantity = Quantity {
    name: "down-after",
    title: Text::new("Failover after", "故障切换等待时间"),
    gloss: Text::new(
        "How long the master may be silent before the monitor promotes the replica.",
        "主节点失联多久之后，哨兵把从节点提升为主节点。",
    ),
    range: Range::Time { default: Span::s(5), least: Span::ms(100), most: Span::s(600) },
};
