//! Ways to let only one worker charge an order.

use faultline_engine::words::Text;

use crate::designs::{Design, DesignTable, Fault, Strike};

pub(super) static TABLE: DesignTable = DesignTable {
    chapter: "locks",
    gloss: Text::new(
        "Two workers share a lock whose lease or session lasts 30 s. It is kept on one server: by Redis in \
         memory, by the others on disk. Charging an order takes 2 s of work. Times run until the gateway \
         has its answer.",
        "两个 worker 共用一把锁，租约或会话超时为 30 秒。锁服务只有一台：Redis 只存内存，其余都落盘。\
         处理一个订单要 2 秒。耗时算到网关收到响应为止。",
    ),
    request: "seed least\nat 0s submit order 42",
    ends: &["acknowledges"],
    right: Text::new("charged once", "扣款一次"),
    declined: None,
    time: Text::new("in {}", "耗时 {}"),
    designs: &[
        Design {
            title: Text::new("Redis: SETNX, then EXPIRE", "Redis：先 SETNX，再 EXPIRE"),
            setup: "run lock/redis\nset fencing off\nset acquire setnx-then-expire",
            advice: Text::new(
                "Never: a crash between the two leaves the lock for ever.",
                "不要用：在两条命令之间崩溃，锁就永远不会释放。",
            ),
        },
        Design {
            title: Text::new("Redis: a lease, SET NX PX", "Redis：租约（SET NX PX）"),
            setup: "run lock/redis\nset fencing off",
            advice: Text::new(
                "When the lock only saves work, and a rare second run does no harm.",
                "适合只为避免重复劳动、偶尔多执行一次也无害的场景。",
            ),
        },
        Design {
            title: Text::new("Redis: lease and watchdog", "Redis：租约 + 看门狗"),
            setup: "run lock/redis\nset fencing off\nset watchdog on",
            advice: Text::new(
                "For the same kind of work, when you cannot tell how long it takes.",
                "同样只用于重复也无害的操作，适合耗时难以预估的场景。",
            ),
        },
        Design {
            title: Text::new("Redis: watchdog and fencing token", "Redis：看门狗 + 栅栏令牌"),
            setup: "run lock/redis\nset watchdog on",
            advice: Text::new(
                "When the resource can check tokens, and their counter is never lost (here it is in Redis).",
                "适合资源方能校验令牌的场景，前提是令牌计数器不会丢（这里它存在 Redis 里）。",
            ),
        },
        Design {
            title: Text::new("ZooKeeper: session and fencing token", "ZooKeeper：会话 + 栅栏令牌"),
            setup: "run lock/zookeeper-sequential",
            advice: Text::new(
                "When waiters should be served in order. A pause ends a session too, so it still needs the token.",
                "适合需要按顺序排队的场景。暂停同样会让会话过期，所以仍然要用令牌。",
            ),
        },
        Design {
            title: Text::new("etcd: lease and fencing token", "etcd：租约 + 栅栏令牌"),
            setup: "run lock/etcd",
            advice: Text::new(
                "As ZooKeeper, if you already run etcd. The key’s revision is the token.",
                "与 ZooKeeper 相当，适合已经在用 etcd 的场景。键的修订号就是令牌。",
            ),
        },
        Design {
            title: Text::new(
                "Database row: watchdog and fencing token",
                "数据库锁表：看门狗 + 栅栏令牌",
            ),
            setup: "run lock/row\nset watchdog on",
            advice: Text::new(
                "When you want no further server, and waiters may poll. The row’s version is the token.",
                "适合不想多维护一个组件、等待者可以轮询的场景。行的版本号就是令牌。",
            ),
        },
        Design {
            title: Text::new("Redis: lease and idempotency key", "Redis：租约 + 幂等键"),
            setup: "run lock/redis\nset fencing off\nset key per-order",
            advice: Text::new(
                "The first choice for money: the bank charges once, whoever has the lock.",
                "涉及资金时的首选：不管谁持有锁，银行都只扣一次。",
            ),
        },
    ],
    faults: [
        Fault {
            title: Text::new("A worker dies", "一个 worker 永久宕机"),
            given: "",
            strike: Strike::AtAnyStep("crash worker-a"),
        },
        Fault {
            title: Text::new("The work takes 45 s", "业务处理长达 45 秒"),
            given: "set work 45s",
            strike: Strike::Nothing,
        },
        Fault {
            title: Text::new("A worker pauses for 40 s", "一个 worker 暂停 40 秒"),
            given: "",
            strike: Strike::AtAnyStep("pause worker-a 40s"),
        },
        Fault {
            title: Text::new(
                "The work takes 20 s, and the lock server restarts",
                "业务处理 20 秒，其间锁服务重启",
            ),
            given: "set work 20s",
            strike: Strike::AtAnyStep(
                "crash redis 1s\ncrash zookeeper 1s\ncrash etcd 1s\ncrash database 1s",
            ),
        },
    ],
};
