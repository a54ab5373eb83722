//! The lock arena's playground: its requests, suggested faults, and each protocol's guarantee.

use crate::ledger::Claimed;
use crate::protocols::Role;
use crate::protocols::playground::{
    Deed, Further, Guarantee, Playground, REQUESTS, Request, Try, busy_workers, claiming,
    waiting_customers,
};
use crate::text::Text;

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    guarantees: GUARANTEES,
    weaknesses: super::weaknesses::WEAKNESSES,
    requests: &[Request {
        label: Text::new("Pay again", "再付一次"),
        command: "submit",
        further: Further::Retry,
    }],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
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
            text: Text::new("Lose a reply from the bank.", "丢弃银行的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            text: Text::new("Pay again before the answer has come.", "在得到响应之前再付一次。"),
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
};

const GUARANTEES: &[Guarantee] = &[
    Guarantee::none(
        "none",
        "a repeated request can charge the order twice.",
        "请求一重试，订单就可能重复扣款。",
    ),
    Guarantee::of(
        "redis",
        "With fencing tokens, no double charge unless Redis restarts.",
        "有栅栏令牌就不会重复扣款，除非 Redis 重启。",
    ),
    Guarantee::of(
        "python",
        "As safe as your Python. The example can charge twice after a pause.",
        "是否安全取决于你的 Python；自带的示例遇到暂停可能重复扣款。",
    ),
    Guarantee::of(
        "redisson",
        "Slow work keeps its lock. With fencing, no double charge unless Redis restarts.",
        "任务再慢也会续期；有栅栏令牌就不会重复扣款，除非 Redis 重启。",
    ),
    Guarantee::of(
        "redis-failover",
        "With WAIT and fencing, a failover charges nobody twice. No replica, no lock.",
        "有 WAIT 和栅栏令牌，主从切换不会重复扣款；没有从节点就拿不到锁。",
    ),
    Guarantee::of(
        "redlock",
        "One valid lease while clocks are right, but a paused holder can charge twice.",
        "时钟正常时只有一份有效租约；但持锁者暂停仍可能重复扣款。",
    ),
    Guarantee::of(
        "file",
        "With fencing tokens, no double charge, even if a stale file is taken over.",
        "有栅栏令牌，即使过期的锁文件被接管，也不会重复扣款。",
    ),
    Guarantee::of(
        "row",
        "With fencing tokens, no double charge, even if the database restarts.",
        "有栅栏令牌，即使数据库重启，也不会重复扣款。",
    ),
    Guarantee::of(
        "pessimistic",
        "With fencing tokens, no double charge, even if the holder loses its connection.",
        "有栅栏令牌，即使持锁者的连接断开，也不会重复扣款。",
    ),
    Guarantee::of(
        "optimistic",
        "No lock and no double charge, but slow workers can keep overtaking each other.",
        "不加锁也不会重复扣款；但任务较慢时可能反复冲突，谁也完不成。",
    ),
    Guarantee::of(
        "zookeeper-ephemeral",
        "A dead holder’s lock ends with its session. With fencing, no double charge.",
        "持锁者崩溃后，锁随会话过期释放；有栅栏令牌就不会重复扣款。",
    ),
    Guarantee::of(
        "zookeeper-sequential",
        "Workers get the lock in turn. With fencing, no double charge.",
        "worker 按排队顺序获得锁；有栅栏令牌就不会重复扣款。",
    ),
    Guarantee::of(
        "deadlock",
        "Wait-die prevents deadlocks, but a dead worker keeps its locks.",
        "wait-die 不会死锁；但崩溃的 worker 会一直占着锁。",
    ),
    Guarantee::of(
        "ricart-agrawala",
        "One holder at a time, without a server. One dead worker can block all.",
        "无需服务器，同一时刻只有一个持锁者；一个 worker 宕机就可能全部阻塞。",
    ),
    Guarantee::of(
        "lamport",
        "One holder at a time, if nobody crashes and no message is lost.",
        "只要没有崩溃、不丢消息，同一时刻就只有一个持锁者。",
    ),
    Guarantee::of(
        "maekawa",
        "One holder at a time by asking only a quorum, if nobody crashes.",
        "只需询问部分节点；只要没有崩溃，同一时刻就只有一个持锁者。",
    ),
    Guarantee::of(
        "etcd",
        "A dead holder’s lock ends with its lease. With fencing, no double charge.",
        "持锁者崩溃后，锁随租约到期释放；有栅栏令牌就不会重复扣款。",
    ),
    Guarantee::of(
        "scheduled",
        "A tick runs at most once, unless a server fires after the lock has ended.",
        "每次调度最多执行一次，除非有服务器在锁到期之后才触发。",
    ),
];
