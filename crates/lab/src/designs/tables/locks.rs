//! Ways to let only one worker charge an order.

use crate::designs::{Design, Fault, Strike, Table};
use crate::words::Text;

pub(super) static TABLE: Table = Table {
    chapter: "locks",
    gloss: Text::new(
        "Two workers share a Redis lock with a lease of 30 s. Charging an order takes 2 s of work. Times \
         run until the gateway has its answer.",
        "两个 worker 共用一把 Redis 锁，租约 30 秒。处理一个订单要 2 秒。耗时算到网关收到响应为止。",
    ),
    request: "seed least\nat 0s submit order 42",
    ends: &["acknowledges"],
    right: Text::new("charged once", "扣款一次"),
    declined: None,
    time: Text::new("in {}", "耗时 {}"),
    designs: &[
        Design {
            title: Text::new("SETNX, then EXPIRE", "先 SETNX，再 EXPIRE"),
            setup: "run lock/redis\nset fencing off\nset acquire setnx-then-expire",
            advice: Text::new(
                "Never: a crash between the two leaves the lock for ever.",
                "不要用：在两条命令之间崩溃，锁就永远不会释放。",
            ),
        },
        Design {
            title: Text::new("A lease: SET NX PX", "租约：SET NX PX"),
            setup: "run lock/redis\nset fencing off",
            advice: Text::new(
                "When the lock only saves work, and a rare second run does no harm.",
                "适合只为避免重复劳动、偶尔多执行一次也无害的场景。",
            ),
        },
        Design {
            title: Text::new("Lease and watchdog", "租约 + 看门狗"),
            setup: "run lock/redis\nset fencing off\nset watchdog on",
            advice: Text::new(
                "For the same kind of work, when you cannot tell how long it takes.",
                "同样只用于重复也无害的操作，适合耗时难以预估的场景。",
            ),
        },
        Design {
            title: Text::new("Lease, watchdog and fencing token", "租约 + 看门狗 + 栅栏令牌"),
            setup: "run lock/redis\nset watchdog on",
            advice: Text::new(
                "When the resource can check tokens, and their counter is never lost (here it is in Redis).",
                "适合资源方能校验令牌的场景，前提是令牌计数器不会丢（这里它存在 Redis 里）。",
            ),
        },
        Design {
            title: Text::new("Lease and idempotency key", "租约 + 幂等键"),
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
                "The work takes 20 s, and Redis restarts empty",
                "业务处理 20 秒，其间 Redis 重启并丢失数据",
            ),
            given: "set work 20s",
            strike: Strike::AtAnyStep("crash redis 1s"),
        },
    ],
};
