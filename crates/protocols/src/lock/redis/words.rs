use faultline_arenas::lock::{FENCING, KEY, LEASE, WATCHDOG, with_workload};
use faultline_arenas::settings::{Quantity, Switch, choice, mistake};
use faultline_kernel::text::Text;

use crate::lock::redis_server::PERSISTENCE;

pub(super) const LOCK: Text = Text::new(
    "Whoever creates a key in Redis holds the lock. The key expires after its time to live, by Redis’ clock. \
     The holder may not notice.",
    "谁在 Redis 里创建了键，谁就持有锁。键到期自动删除，以 Redis 的时钟为准，持有者未必知道。",
);

pub(super) const SWITCHES: [Switch; 8] =
    [FENCING, KEY, RELEASE, ACQUIRE, RESULT, WATCHDOG, PERSISTENCE, RECHECK];

pub(super) const RELEASE: Switch = Switch {
    name: "release",
    title: Text::new("Release", "释放锁的方式"),
    gloss: Text::new(
        "How a worker releases the lock when it is done or gives up.",
        "worker 完成或放弃时怎样释放锁。",
    ),
    values: &[
        choice(
            "compare-and-delete",
            Text::new("compare and delete", "先比较再删除"),
            Text::new(
                "A script deletes the key only if it still holds the worker’s own token, in one step.",
                "用脚本原子地完成：键里仍是自己的标识时才删除。",
            ),
        ),
        mistake(
            "delete",
            Text::new("delete without checking", "直接删除"),
            Text::new(
                "DEL deletes the key, whoever created it. A late worker releases somebody else’s lock.",
                "DEL 不管键是谁创建的都会删掉，迟到的 worker 会释放别人的锁。",
            ),
        ),
        mistake(
            "get-then-delete",
            Text::new("GET, then DEL", "先 GET，再 DEL"),
            Text::new(
                "The worker compares by itself. The lock can change hands between the two commands.",
                "worker 在客户端比较。两条命令之间，锁可能已经易主。",
            ),
        ),
    ],
};

pub(super) const RECHECK: Switch = Switch {
    name: "recheck",
    title: Text::new("Check before charging", "扣款前再查锁"),
    gloss: Text::new(
        "Whether a worker reads the lock once more, right before it charges.",
        "扣款之前，worker 是否再查一次锁。",
    ),
    values: &[
        choice(
            "off",
            Text::new("off", "关"),
            Text::new(
                "The worker charges as soon as its work is done.",
                "worker 处理完就直接扣款。",
            ),
        ),
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "The worker gives up unless GET returns its own value. The lease can still end right after that.",
                "GET 返回的不是自己的标识，worker 就放弃。但租约仍可能在查完之后到期。",
            ),
        ),
    ],
};

pub(super) const ACQUIRE: Switch = Switch {
    name: "acquire",
    title: Text::new("Acquire", "获取锁的方式"),
    gloss: Text::new(
        "The commands by which a worker asks Redis for the lock and its time to live.",
        "worker 用哪些命令申请锁并设置过期时间。",
    ),
    values: &[
        choice(
            "set-nx-px",
            Text::new("one SET with NX and PX", "一条带 NX 和 PX 的 SET"),
            Text::new(
                "One command creates the key and sets its time to live: both or neither.",
                "一条命令同时创建键并设置过期时间：要么都成功，要么都不做。",
            ),
        ),
        mistake(
            "setnx-then-expire",
            Text::new("SETNX, then EXPIRE", "先 SETNX，再 EXPIRE"),
            Text::new(
                "If the worker crashes between the two commands, the lock never expires.",
                "如果 worker 在两条命令之间崩溃，锁就永远不会过期。",
            ),
        ),
    ],
};

pub(super) const RESULT: Switch = Switch {
    name: "result",
    title: Text::new("Reply to the request", "加锁请求的响应"),
    gloss: Text::new(
        "Whether a worker checks Redis’ reply when it asks for the lock.",
        "申请锁之后，worker 是否检查 Redis 的返回值。",
    ),
    values: &[
        choice(
            "checked",
            Text::new("checked", "检查"),
            Text::new(
                "Nil means that somebody else has the lock: the worker waits and tries again.",
                "返回值为空表示锁在别人手里：worker 稍后重试。",
            ),
        ),
        mistake(
            "ignored",
            Text::new("ignored", "不检查"),
            Text::new(
                "The worker goes ahead as if it had the lock, whatever Redis replies.",
                "不管 Redis 返回什么，worker 都当作拿到了锁继续执行。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 6] = with_workload([LEASE]);
